import { aboutOf } from "../../answer/first/about.ts";
import { brief } from "../../answer/form/form.ts";
import { titleOf } from "../../answer/form/title.ts";
import { peakText } from "../../answer/form/verdict.ts";
import type { Explanation, Line } from "../../result/form.ts";
import { dividedBy, msg, plainText, type Sentence, sumAt, withText } from "../../result/message.ts";
import { percentText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import { linesMarkup } from "../form-markup.ts";
import { html, type Markup } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import { judge } from "../sections/judgement.ts";
import { sentence } from "../sentence.ts";
import type { View } from "../view.ts";
import { counted } from "../words.ts";
import { published } from "./published.ts";
import { tryLink } from "./why.ts";

const NAME_MAX = 120;
const TEXT_MAX = 400;
/** A longer headline gets smaller letters, so that it fits on a line. */
const HEADLINE_MAX = 48;

export const scenarioName = ({ result }: View): Markup =>
  html`<bdi>${shorten(result.scenario.name, NAME_MAX)}</bdi>`;

/** Whether a line belongs on the first screen: a goal that is not met, its main causes and fixes, and an outage without an end. */
export function isOnTop({ verdict, tone, columns }: Explanation, line: Line): boolean {
  const column = columns.find(({ id }) => id === line.column);
  if (line.kind === "incomplete" || line.isOpenEnded) return true;
  if (line.kind === "goals") return verdict === "missed" || verdict === "undecided";
  if (verdict === "met" && tone !== "bad") return false;
  if (column === undefined) return line.kind === "notFound" && !line.isDetail;
  return !column.isDetail && ["cause", "tooSmall", "remedy"].includes(column.kind);
}

/** @param form the answer, with only the lines for the first screen */
export function header(view: View, form: Explanation): Markup {
  const { result, clock, seeds } = view;
  const title = titleOf(result);
  const { length: warnings } = brief(form).notes.filter(({ level }) => level === "warning");
  // With a verdict, the title begins with the count of goals.
  const stressed = form.verdict === "noVerdict" || form.verdict === "noGoals" ? 0 : 1;
  return html`<header class="top"><p class="kicker"><b>A simulation: ${scenarioName(view)},</b> ${clock.date()}. <bdi>${shorten(aboutOf(result), TEXT_MAX)}</bdi></p>
<h1 class="headline ${form.tone}${plainText(title).length > HEADLINE_MAX ? " long" : ""}"><em>${sentence(title.slice(0, stressed))}</em>${sentence(title.slice(stressed), TEXT_MAX)}</h1>
<p class="stand">${sentence(leadOf(result))}${seeds.length > 0 && html` ${sentence(judge(view), TEXT_MAX)}.`}${warnings > 0 && html` <a href="#harm"><bdi>${counted(warnings, "warning")}</bdi></a>`}</p>
${linesMarkup(form, (line) => tryLink(form, line))}${published(view)}</header>`;
}

function leadOf(result: Result): Sentence {
  const offered = sumAt(result, "totals", "*", "offered");
  if (offered.value === 0) return ["The system got no requests."];
  const answered = withText(dividedBy(sumAt(result, "totals", "*", "answered", "*"), offered), percentText);
  return msg`The system got ${peakText(result)}. It answered ${answered} of all requests.`;
}
