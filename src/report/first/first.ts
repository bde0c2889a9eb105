import { findingsOf } from "../../answer/findings/findings.ts";
import { brief, explanationOf } from "../../answer/form/form.ts";
import { isMissRow } from "../../answer/form/miss-rows.ts";
import type { Explanation, Line } from "../../result/form.ts";
import { answerHeader } from "../answer.ts";
import { linesMarkup, notesMarkup } from "../form-markup.ts";
import { html, type Markup } from "../markup.ts";
import { withGoalStrips } from "../missed/goal-strip.ts";
import { changeAnswer } from "../sections/changes.ts";
import { stripsOf } from "../strips/choose.ts";
import { stripsMarkup } from "../strips/strips-markup.ts";
import type { View } from "../view.ts";
import { goals } from "./goals.ts";
import { header, isOnTop, isWarningOn, scenarioName } from "./header.ts";
import { next } from "./next.ts";
import { parts } from "./parts.ts";
import { requests } from "./requests.ts";
import { isOnRun, why } from "./why.ts";

/** `live/player.js` shows these controls. */
const PLAYER = {
  slider: html`<input type="range" id="slider" aria-label="Time of day" hidden><output id="cursor-time" for="slider" aria-hidden="true"></output>`,
  buttons: html`<div class="player" id="player" role="group" aria-label="Playback of the run" hidden><button type="button" id="play">Play</button><span>Drag the time: the map below follows.</span></div>`,
};

/**
 * The first page: the answer, the strips, the warnings, the causes, and the goals. Each line of the answer stands once.
 *
 * @param map the map of the system, which follows the strips
 */
export function first(view: View, map?: Markup): Markup {
  const { result, before } = view;
  const run = stripsOf(view.recorded, { before: before?.recorded });
  // An answer to `cure` has its own fixes.
  const hasCure = view.answers.some(({ question }) => question === "cure");
  const form = explanationOf(result, hasCure ? ["why"] : ["why", "help"]);
  const onTop = before === undefined ? form.lines.filter((line) => isOnTop(form, line)) : [];
  const rest = {
    ...form,
    lines: form.lines.filter((line) => !onTop.includes(line)),
    notes: form.notes.filter((note) => !isWarningOn(onTop, note)),
  };
  const top =
    before === undefined
      ? header(view, { ...form, lines: onTop })
      : answerHeader(
          changeAnswer(before, view),
          html`Compared: ${scenarioName(view)}, A before a change, B after it`,
        );
  return html`${top}
${stripsMarkup(before === undefined ? withGoalStrips(view.recorded, run) : run, view.clock, map && { ...PLAYER, map })}
${harm(rest)}${why(view, rest)}${next(view)}
<div class="below">${goals(view, run.faults, findingsOf(result, ["why"]))}${requests(view)}${parts(view)}</div>`;
}

/** The harm of the whole run, and the warnings about it. */
function harm(form: Explanation): Markup {
  const isHarm = (line: Line) =>
    !["why", "help"].includes(line.question) && !["goals", "miss"].includes(line.kind) && !isMissRow(line);
  const notes = form.notes.filter(isOnRun);
  const hasWarnings = notes.some(({ level }) => level === "warning");
  return html`<section id="harm" aria-labelledby="harm-title"><h2 id="harm-title">${hasWarnings ? "Harm and warnings" : "The whole run"}</h2>
<div>${linesMarkup({ ...form, lines: brief(form).lines.filter(isHarm) })}${notesMarkup({ ...form, notes })}</div></section>`;
}
