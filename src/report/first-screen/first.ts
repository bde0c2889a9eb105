import { explanationOf } from "../../findings/form/form.ts";
import { withoutNeedlessIds } from "../../findings/form/without-ids.ts";
import { findingsOf } from "../../findings/run/findings.ts";
import { answerHeader } from "../answer.ts";
import { html, type Markup } from "../markup.ts";
import { withGoalStrips } from "../missed/budget-strip.ts";
import { changeAnswer } from "../sections/changes.ts";
import { stripsOf } from "../strips/choose.ts";
import { stripsMarkup } from "../strips/strips-markup.ts";
import type { View } from "../view.ts";
import { goals } from "./budgets.ts";
import { header, isOnTop, isWarningOn, scenarioName } from "./header.ts";
import { impact } from "./impact.ts";
import { next } from "./next.ts";
import { parts } from "./parts.ts";
import { requests } from "./requests.ts";
import { why } from "./why.ts";

/** `live/player.js` shows these controls. */
const PLAYER = {
  slider: html`<input type="range" id="slider" aria-label="Time of day" hidden><output id="cursor-time" for="slider" aria-hidden="true"></output>`,
  buttons: html`<div class="player" id="player" role="group" aria-label="Playback of the run" hidden><button type="button" id="play">Play</button><span>Drag the time to see the system below.</span></div>`,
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
  const ofRun = withoutNeedlessIds(
    explanationOf(result, hasCure ? ["why"] : ["why", "help"], { hasAllRuns: true }),
  );
  // The note "gate" advises the check whose verdict the page has.
  const form = {
    ...ofRun,
    notes: ofRun.notes.filter(({ code }) => code !== "gate" || view.gate === undefined),
  };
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
          html`Comparison: ${scenarioName(view)}, before a change (A) and after it (B)`,
        );
  return html`${top}
${stripsMarkup(before === undefined ? withGoalStrips(view.recorded, run) : run, view.clock, map && { ...PLAYER, map })}
${impact(result, rest)}${why(view, rest, onTop)}${next(view)}
<div class="below">${goals(view, run.faults, findingsOf(result, ["why"]))}${requests(view)}${parts(view)}</div>`;
}
