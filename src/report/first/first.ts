import { findingsOf } from "../../answer/findings/findings.ts";
import { aboutOf } from "../../answer/first/about.ts";
import { faultGroupsOf } from "../../answer/first/fault-groups.ts";
import { brief, explanationOf } from "../../answer/form/form.ts";
import { titleOf } from "../../answer/form/title.ts";
import { judgementOf } from "../../answer/judgement.ts";
import { answerHeader } from "../answer.ts";
import { linesMarkup, notesMarkup } from "../form-markup.ts";
import { html, type Markup } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import { changeAnswer } from "../sections/changes.ts";
import { judge } from "../sections/judgement.ts";
import { sentence } from "../sentence.ts";
import type { View } from "../view.ts";
import { goals } from "./goals.ts";
import { money } from "./money.ts";
import { next } from "./next.ts";
import { parts } from "./parts.ts";
import { picture } from "./picture.ts";
import { published } from "./published.ts";
import { requests } from "./requests.ts";
import { isOnRun, why } from "./why.ts";

const NAME_MAX = 120;
const ABOUT_MAX = 400;
/**
 * The first page: the answer, one picture, the causes, and the goals.
 *
 * @param map the map of the system, which stands below the headline
 */
export function first(view: View, map?: Markup): Markup {
  const { result, clock, seeds } = view;
  const { tone } = judgementOf(result);
  const findings = findingsOf(result);
  const faults = faultGroupsOf(result);
  // An answer to `cure` has its own fixes.
  const hasCure = view.answers.some(({ question }) => question === "cure");
  const form = explanationOf(result, hasCure ? ["why"] : ["why", "help"]);
  const main = brief(form);
  const notes = form.notes.filter(
    (one) => isOnRun(one) || (one.level === "warning" && main.notes.includes(one)),
  );
  const lines = main.lines.filter(({ kind }) => kind !== "tried" && kind !== "untried");
  const { before } = view;
  const top =
    before === undefined
      ? html`<header class="top"><p class="kicker"><b>A simulation:</b> <bdi>${shorten(result.scenario.name, NAME_MAX)}</bdi>, ${clock.date()}. <bdi>${shorten(aboutOf(result), ABOUT_MAX)}</bdi></p>
<h1 class="headline ${tone}">${sentence(titleOf(result), 200)}</h1>
${seeds.length === 0 ? null : html`<p class="stand">${sentence(judge(view), 200)}.</p>`}${linesMarkup({ tone, lines })}${notesMarkup({ ...main, notes })}${published(view)}</header>`
      : answerHeader(
          changeAnswer(before, view),
          html`Compared: <bdi>${shorten(result.scenario.name, NAME_MAX)}</bdi>, A before a change, B after it`,
        );
  return html`${top}
${map}
${picture(view, findings, faults)}
${why(view, form)}${next(view)}
<div class="below">${goals(view, faults, findings)}${money(view)}${requests(view)}${parts(view)}</div>`;
}
