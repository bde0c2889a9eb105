import { aboutOf } from "../../findings/first-screen/about.ts";
import { countIn, quotedList } from "../../findings/form/cells.ts";
import { finerCommand } from "../../findings/form/commands.ts";
import { namesPart } from "../../findings/form/miss-rows.ts";
import { titleOf } from "../../findings/form/title.ts";
import { peakText, verdictOf } from "../../findings/form/verdict.ts";
import { availabilityOf } from "../../result/derived/unanswered.ts";
import { percentText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import type { Explanation, Line, Note } from "../../result/schema/form.ts";
import { msg, plainText, type Sentence, sumAt, withText } from "../../result/text/message.ts";
import { checkAnswer } from "../check/check-answer.ts";
import { linesMarkup, notesMarkup } from "../form-markup.ts";
import { html, type Markup } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import { judge } from "../sections/judgement.ts";
import { sentence } from "../sentence.ts";
import type { View } from "../view.ts";
import { counted } from "../words.ts";
import { published } from "./published.ts";
import { isOnRun, tryLink } from "./why.ts";

const NAME_MAX = 120;
const TEXT_MAX = 400;
/** A longer headline gets smaller letters, so that it fits on a line. */
const HEADLINE_MAX = 48;

export const scenarioName = ({ result }: View): Markup =>
  html`<bdi>${shorten(result.scenario.name, NAME_MAX)}</bdi>`;

/** Whether a line belongs on the first screen: a goal that is not met, its deciding defaults, its main causes (or else the full part) and fixes, and an outage without an end. */
export function isOnTop({ verdict, tone, columns, lines }: Explanation, line: Line): boolean {
  const column = columns.find(({ id }) => id === line.column);
  if (line.kind === "incomplete" || line.kind === "default" || line.isOpenEnded) return true;
  if (line.kind === "goals") return verdict === "missed" || verdict === "undecided";
  if (verdict === "met" && tone !== "bad") return false;
  if (namesPart(line))
    return (
      !columns.some(({ kind }) => kind === "cause" || kind === "tooSmall") && isFirstOfItsKind(lines, line)
    );
  if (column === undefined) return line.kind === "notFound" && !line.isDetail;
  return !column.isDetail && ["cause", "tooSmall", "remedy"].includes(column.kind);
}

const isFirstOfItsKind = (lines: readonly Line[], line: Line): boolean =>
  lines.find(({ kind }) => kind === line.kind) === line;

/** A warning about a cause or a fix stays with its line. */
export const isWarningOn = (lines: readonly Line[], { level, columns }: Note): boolean =>
  level === "warning" && lines.some(({ column = "" }) => columns.includes(column));

/** Below several missed goals, a cause of only some of them would be taken for the cause of all. */
function scopeOf({ rows, columns }: Explanation, { kind, column }: Line): Markup | null {
  const at = columns.findIndex(({ id }) => id === column);
  const missed = rows.filter(({ cells }) => cells[0]?.state === "missed");
  const goals = missed.flatMap(({ about = "", cells }) => (cells[at]?.state === "met" ? about : []));
  const isPartial =
    (kind === "cause" || kind === "tooSmall") && goals.length > 0 && goals.length < missed.length;
  return isPartial ? html`<span class="muted">; explains <bdi>${quotedList(goals)}</bdi></span>` : null;
}

/** @param form the answer, with only the lines for the first screen */
export function header(view: View, form: Explanation): Markup {
  const { result, clock, seeds } = view;
  const { length: warnings } = form.notes.filter((note) => note.level === "warning" && isOnRun(note));
  const finer = finerCommand(result);
  const lead = finer
    ? html`The errors and delays below may only come from the scale. ${finer.label}: <code><bdi>${finer.command}</bdi></code>`
    : sentence(leadOf(result));
  // The headline has the number of goals already.
  const lines = form.lines.map((line) =>
    line.kind === "goals" ? { ...line, text: quotedList(line.goals ?? []) } : line,
  );
  return html`<header class="top"><p class="kicker"><b>A simulation: ${scenarioName(view)},</b> ${clock.date()}. <bdi>${shorten(aboutOf(result), TEXT_MAX)}</bdi></p>
${headline(view, form)}
<p class="stand">${lead}${seeds.length > 0 && html` ${sentence(judge(view), TEXT_MAX)}.`}${warnings > 0 && html` <a href="#impact"><bdi>${counted(warnings, "warning")}</bdi></a>`}</p>
${linesMarkup({ ...form, lines }, (line) => html`${scopeOf(form, line)}${tryLink(form, line)}`)}${notesMarkup({ ...form, notes: form.notes.filter((note) => isWarningOn(lines, note)) })}${published(view)}</header>`;
}

/** A check has more seeds than the run, and tests failures. So its verdict is the headline, unless everything passed. */
function headline({ result, budgets: verdicts, gate: failures }: View, form: Explanation): Markup {
  const title = titleOf(result);
  if ([...verdicts, ...(failures?.verdicts ?? [])].every(({ verdict }) => verdict === "pass"))
    return html`<h1 class="headline ${form.tone}${plainText(title).length > HEADLINE_MAX ? " long" : ""}">${stressed(title, form)}</h1>`;
  const check = checkAnswer([{ name: result.scenario.name, error: null, verdicts, failures }]);
  return html`<h1 class="headline ${check.tone} long">${check.tone === "bad" ? html`<em>The check fails.</em>` : html`<em class="late">Check:</em>`} <bdi>${check.headline}</bdi></h1>
<p class="stand"><bdi>${check.details.join(" ")}</bdi> The run on this page: ${sentence(title, TEXT_MAX)}.</p>`;
}

/** Colours the count of goals, with which a verdict begins. Without goals, or if met goals hide an impact, it colours the count of the impact. */
function stressed(title: Sentence, { verdict, tone }: Explanation): Markup[] {
  const isOfImpact = verdict === "noGoals" || (verdict === "met" && tone === "bad");
  const at = isOfImpact ? title.findIndex((part) => typeof part === "object" && "value" in part) : 0;
  return title.map((part, i) =>
    i === at && verdict !== "noVerdict"
      ? html`<em${verdict === "undecided" && html` class="late"`}>${sentence([part])}</em>`
      : sentence([part], TEXT_MAX),
  );
}

function leadOf(result: Result): Sentence {
  const offered = sumAt(result, "totals", "*", "offered");
  if (offered.value === 0) return ["The system received no requests."];
  const answered = withText(availabilityOf(result), percentText);
  // Without faults, the headline of met goals has the peak.
  const peak =
    (result.incidents ?? []).length === 0 && verdictOf(result) === "met"
      ? []
      : msg`, with ${peakText(result)}`;
  return msg`The system received ${countIn(result, offered)} requests${peak}. Its availability was ${answered}.`;
}
