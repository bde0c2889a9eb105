import { budgetIdOf } from "../../../findings/first-screen/budget-words.ts";
import { quotedList } from "../../../findings/form/cells.ts";
import { brief } from "../../../findings/form/form.ts";
import { isFact } from "../../../findings/form/tables.ts";
import type { TimelineEntry } from "../../../findings/form/timeline.ts";
import { goalFigure, needsText } from "../../../findings/form/what-if.ts";
import { explanationMarkup, notesMarkup } from "../../../report/form-markup.ts";
import { withCode } from "../../../report/markup.ts";
import { tableMarkup } from "../../../report/table-markup.ts";
import { withNbsp } from "../../../report/words.ts";
import { durationText } from "../../../result/number-text.ts";
import type { Result } from "../../../result/result.ts";
import type { Column, Line } from "../../../result/schema/form.ts";
import { usedSteps } from "../../../result/steps.ts";
import { plainText } from "../../../result/text/message.ts";
import { cellText } from "../../../result/text/report-table.ts";
import type { Findings } from "../messages.ts";
import { meaningOf } from "./changes/fixes.ts";
import { byId, fromReport, html, nothing, render, type TemplateResult } from "./dom.ts";

/** What the page knows about the newest run. */
export interface Answer {
  readonly result: Result;
  readonly findings: Findings;
  /** Whether the search for causes and fixes has ended. */
  readonly isExplained?: boolean;
  /** The run before the last change. */
  readonly earlier?: Result | undefined;
  /** Partners that a service goes on without, so that a queue could call them later. */
  readonly skipped: readonly { readonly caller: string; readonly to: string }[];
}

/** What people do with the answer. */
export interface AnswerActs {
  readonly tryFix: (set: Column["set"]) => void;
  readonly doLater: (service: string, partner: string) => void;
  readonly goWithout: (part: string) => void;
  readonly chooseGoal: (id?: string) => void;
  readonly seek: (ms: number) => void;
}

interface Shown {
  readonly answer: Answer | undefined;
  /** The description of the system, and the answer of a lab. */
  readonly paragraphs: readonly string[];
  /** The notes of `hongbao validate`. */
  readonly notes: readonly string[];
}

/** More goals that are met are folded. */
const MET_MAX = 3;
const MARKS = { met: "✓", missed: "✗", undecided: "?" };

const textOf = (text: string) => fromReport(withCode(withNbsp(text)));

/** The tab "Result": what the run showed in the words of `hongbao run`, without the verdict, which stands above the map. */
export function drawAnswer({ answer, paragraphs, notes: ofFile }: Shown, acts: AnswerActs): void {
  const notes = ofFile.filter((note) => !answer?.result.untested?.some(({ text }) => text === note));
  const ofRun = answer && notesMarkup(brief(answer.findings.form));
  render(
    html`<div id="about">${paragraphs.map((text) => html`<p>${text}</p>`)}</div>
      <div id="goals">${answer && goals(answer, acts)}</div>
      <div id="findings">${answer && findings(answer, acts)}</div>
      <div id="notes" ?hidden=${!ofRun && notes.length === 0}>
        <h2>Notes</h2>
        ${ofRun && fromReport(ofRun)}
        <ul>${notes.map((note) => html`<li>${textOf(note)}</li>`)}</ul>
      </div>
      ${answer && moments(answer, acts)}
      ${answer && latencies(answer.result)}`,
    byId("answer"),
  );
}

function goals({ result, findings }: Answer, { chooseGoal }: AnswerActs): TemplateResult {
  const rows = (result.goals ?? []).map((goal) => {
    const { isKept, isByChance } = findings.goals.find(({ id }) => id === goal.id) ?? {};
    const isDecided = findings.form.verdict !== "noVerdict" && isKept !== null && !(isKept && isByChance);
    const state = isDecided ? (isKept ? "met" : "missed") : "undecided";
    const row = html`<button type="button" class="goal ${state}" data-goal=${goal.id} title=${goal.text} @click=${() => chooseGoal(budgetIdOf(goal))}>
      <span role="img" aria-label=${state}>${MARKS[state]}</span> <span>${goal.id}</span> <b>${goalFigure(goal, goal.value)}</b> <span class="meaning">must be ${needsText(goal)}</span>
    </button>`;
    return { isMet: state === "met", row };
  });
  if (rows.length === 0)
    return html`<button type="button" @click=${() => chooseGoal()}>Add a budget (SLO)</button>`;
  const met = rows.flatMap(({ isMet, row }) => (isMet ? row : []));
  return html`${rows.flatMap(({ isMet, row }) => (isMet ? [] : row))}
    ${met.length > MET_MAX ? html`<details><summary>Budgets that are met</summary>${met}</details>` : met}`;
}

/** Impact, causes and fixes, with buttons that try the changes. */
function findings(answer: Answer, acts: AnswerActs): TemplateResult {
  const { form } = answer.findings;
  const main = brief(form);
  const omitted = ["goals", "noVerdict", ...(answer.isExplained ? [] : ["notSearched"])];
  const details = form.lines.filter(({ isDetail }) => isDetail);
  const notes = form.notes.filter((one) => !main.notes.includes(one));
  const list = (lines: readonly Line[]) =>
    html`<dl class="form-lines">${lines.map(
      (
        line,
        i,
      ) => html`${line.label === lines[i - 1]?.label ? nothing : html`<dt class=${isFact(line) ? "fact" : ""}>${line.label}</dt>`}
        <dd data-line=${line.kind}>${textOf(cellText(line.text))}${buttons(answer, line, acts)}</dd>`,
    )}</dl>`;
  return html`${list(main.lines.filter(({ kind }) => !omitted.includes(kind)))}
    <details ?hidden=${details.length + form.rows.length + notes.length === 0}>
      <summary>${form.rows.length > 0 ? "All changes that were simulated" : "Details"}</summary>
      ${list(details)}${fromReport(explanationMarkup({ ...form, lines: form.lines.filter(({ column }) => column !== undefined), notes }))}
    </details>`;
}

function buttons(
  { result, findings: { form }, skipped }: Answer,
  { kind, column, about: [part = ""] = [] }: Line,
  acts: AnswerActs,
): unknown {
  const button = (label: string, act: () => void) =>
    html` <button type="button" class="try" @click=${act}>${label}</button>`;
  if (kind === "reduced")
    return skipped.map(({ caller, to }) =>
      button(`Call ${to} later, through a queue`, () => acts.doLater(caller, to)),
    );
  // A standby may be for several parts, or for all databases.
  if (kind === "standby" && result.incidents?.some((fault) => fault.part === part))
    return button(`Respond without ${part}`, () => acts.goWithout(part));
  if (kind !== "remedy" && kind !== "rejected") return nothing;
  const set = form.columns.find(({ id }) => id === column)?.set ?? [];
  return html`. <span class="meaning">${meaningOf(set)}</span>${button("Try it", () => acts.tryFix(set))}`;
}

/** The names that the file gives the faults of an entry. People know their own faults by them. */
function faultNames(result: Result, { event, atMs, part }: TimelineEntry): string {
  if (event !== "fault") return "";
  const simultaneous = (result.incidents ?? []).filter((incident) => incident.atMs === atMs);
  const ofPart = simultaneous.filter((incident) => incident.part === part);
  const names = (ofPart.length > 0 ? ofPart : simultaneous).map(({ name }) => name);
  return quotedList([...new Set(names.filter(Boolean))]);
}

function moments({ result, findings }: Answer, { seek }: AnswerActs): TemplateResult {
  const { timeline } = findings.form;
  const item = (entry: TimelineEntry) => {
    const { at, atMs, label, text } = entry;
    return html`<li>${at ? html`<button type="button" class="text-button" @click=${() => seek(atMs)}>${at.text}</button>` : html`<span></span>`}<span><b>${label} ${faultNames(result, entry)}</b> ${textOf(plainText(text))}</span></li>`;
  };
  return html`<h2 ?hidden=${timeline.length === 0}>Timeline</h2>
    <ol id="moments">${timeline.map(item)}</ol>`;
}

function latencies(result: Result): TemplateResult {
  const rows = usedSteps(result).map((step) => {
    const { p50, p90, p99 } = result.latencyMs[step].client;
    return [step, ...[p50, p90, p99].map((ms) => (ms === null ? "-" : durationText(ms)))];
  });
  return html`<h2>Latency of successful requests, at the client</h2>
    <div id="latency" class="form-table">${fromReport(tableMarkup({ caption: "", columns: ["Request type", "p50", "p90", "p99"], rows }))}</div>`;
}
