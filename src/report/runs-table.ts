import { max } from "d3-array";
import { present } from "../findings/form/cells.ts";
import { isFact } from "../findings/form/tables.ts";
import { isSubRow, verdictInRuns } from "../findings/form/what-if.ts";
import { ROUGH_MARK, scaledCountText } from "../result/derived/significance.ts";
import type { Cell, Column, Explanation, Row } from "../result/schema/form.ts";
import { capitalised } from "../result/text/message.ts";
import { countWithDigits } from "../result/text/people-text.ts";
import { html, type Markup } from "./markup.ts";
import { wholeSentence as text } from "./sentence.ts";
import { tableMarkup } from "./table-markup.ts";
import { withNbsp } from "./words.ts";

/** A column of the table. The form has it as a row, and each run as a column. */
interface Metric {
  readonly name: string;
  readonly detail?: string | undefined;
  readonly cellOf: (run: Column, at: number) => Markup;
}

const VERDICT_MARKS = { met: "✓", missed: "✕", undecided: "?", unknown: "" };

const isCause = ({ kind }: Column): boolean => ["cause", "tooSmall", "harmless"].includes(kind);

/**
 * A row for each run: the run itself, those without a cause, and those with a change.
 *
 * @param link returns the link that tries these overrides
 */
export function runsTable(form: Explanation, link?: (set: Column["set"]) => Markup): Markup | null {
  const { columns: runs } = form;
  if (runs.length < 2) return null;
  const budgets = budgetMetrics(form);
  const metrics = [...errorMetrics(form), ...budgets, ...countMetrics(form, budgets.length > 0)];
  const best = runs.find(({ kind }) => kind === "remedy");
  return html`<div class="trials">${tableMarkup({
    caption: "Each row is a separate simulation. Its numbers are from the first seed.",
    style: "of-runs",
    columns: ["Run", ...metrics.map(({ name }) => name)],
    heads: [html`Run`, ...metrics.map(({ name, detail }) => html`${text(name)}${small(detail)}`)],
    rows: runs.map((run, at) => [
      runHead(form, run, at > 0 ? link?.(run.set) : undefined),
      ...metrics.map(({ cellOf }) => cellOf(run, at)),
    ]),
    marks: runs.map((run) => ({ tone: run === best ? "good" : undefined })),
    notes: present([runs.some(({ k }) => k !== runs[0]?.k) && "~ estimated from a run at a coarser scale"]),
  })}</div>`;
}

const small = (words: string | false | undefined): Markup | null =>
  words ? html`<small>${text(withNbsp(words))}</small>` : null;

/** The name of a run, and those facts about it that its cells do not show. */
function runHead({ lines }: Explanation, { id, kind, title, set }: Column, link?: Markup): Markup {
  const own = lines.filter(({ column }) => column === id);
  const { label = "Now", text: name = title } = own.find((line) => !isFact(line)) ?? {};
  const facts = own
    .filter((line) => isFact(line) && line.goals === undefined)
    .map(
      (fact) => html`<small data-fact="${fact.kind}"><b>${text(fact.label)}:</b> ${text(fact.text)}</small>`,
    );
  const keys = kind === "remedy" && set.map((one) => html`<code>${text(one)}</code>`);
  return html`<div data-run="${kind}"><b>${text(label)}</b> <div>${text(name)}${link}${keys}${facts}</div></div>`;
}

/** Whether the run of a cause leaves out no other cause, so that its difference from the first run is the effect of that cause. */
const isAlone = ({ columns }: Explanation, run: Column): boolean =>
  !columns.some(
    (other) => other !== run && isCause(other) && other.set.every((one) => run.set.includes(one)),
  );

/** Beside the name of a cause, a bare number would read as the value with that cause. */
const without = (form: Explanation, run: Column): string | false =>
  isCause(run) && (isAlone(form, run) ? "without it" : run.title);

const isErrors = ({ kind, about }: Row): boolean => kind === "unanswered" && about === undefined;

/** The bar of a cause shows the errors that it causes. Other bars show all errors of their runs. */
const errorMetrics = (form: Explanation): Metric[] =>
  form.rows.filter(isErrors).map(({ cells }) => ({
    name: "Errors",
    cellOf: (run, at) => {
      const { value = 0, text: count = "-" } = cells[at] ?? {};
      const bar = (errors: number) =>
        html`<svg aria-hidden="true" height="10" width="${((100 * errors) / (max(cells, (cell) => cell.value) || 1)).toFixed(1)}%"></svg>`;
      const caused = (cells[0]?.value ?? 0) - value;
      if (!isCause(run)) return html`<b>${text(count)}</b>${bar(value)}`;
      if (caused <= 0 || !isAlone(form, run)) return html`${text(count)}${small(without(form, run))}`;
      const digits = scaledCountText(caused, run.k, (n) => countWithDigits(n, run.k > 1 ? 2 : 3));
      // Two runs also differ by chance, so the errors of all causes need not add up.
      const mark = digits.startsWith(ROUGH_MARK) ? "" : "about ";
      return html`<b>${text(`causes ${mark}${digits}`)}</b>${bar(caused)}<small>${text(count)} without it</small>`;
    },
  }));

/** The budgets that some run misses or leaves undecided. */
const budgetMetrics = (form: Explanation): Metric[] =>
  form.rows
    .filter(({ cells }) => cells.some(({ state }) => state === "missed" || state === "undecided"))
    .map(({ about, cells }) => {
      const figures = form.rows.find((row) => row.kind === "figure" && row.about === about);
      return {
        name: `“${about}”`,
        detail: figures?.label,
        cellOf: (run, at) =>
          html`${verdictCell(cells.some(isUnclear), cells[at], figures?.cells[at])}${small(without(form, run))}`,
      };
    });

const isUnclear = ({ state, seeds }: Cell): boolean =>
  state === "undecided" || Object.values(seeds ?? {}).filter(Boolean).length > 1;

/** @param hasRuns whether to count the runs. If seeds disagree, rows with equal values but fewer seeds can have another verdict */
function verdictCell(hasRuns: boolean, verdict: Cell = { text: "-" }, figure?: Cell): Markup {
  const { state = "unknown" } = verdict;
  const words = verdictInRuns(verdict);
  const hasValue = figure?.value !== undefined;
  return html`<b class="cell-${state}" title="${words}">${VERDICT_MARKS[state]}\u00a0${text(hasValue ? figure.text : words)}</b>${small(hasValue && hasRuns && words)}`;
}

/** Further counts: those that a fix or an option raises, sales, and, without a budget to show a gain, those that some run halves. */
function countMetrics(form: Explanation, hasBudgets: boolean): Metric[] {
  const isOffered = (run?: Column) => run?.kind === "remedy" || (run?.kind === "rejected" && !run.isDetail);
  const isRaised = ({ cells }: Row) => cells.some(({ isMore }, at) => isMore && isOffered(form.columns[at]));
  // Only counts have `isMore`.
  const isHalved = ({ cells }: Row) =>
    cells.some(({ isMore, value = 0 }) => isMore === false && 2 * value < (cells[0]?.value ?? 0));
  return form.rows
    .filter((row) => !isErrors(row))
    .filter((row) => row.kind === "kept" || isRaised(row) || (!hasBudgets && !isSubRow(row) && isHalved(row)))
    .map((row) => ({
      name: isSubRow(row) ? `Errors ${row.label}` : capitalised(row.label),
      cellOf: (run, at) =>
        html`<span class="cell-${row.cells[at]?.isMore ? "more" : "plain"}">${text(row.cells[at]?.text)}</span>${small(without(form, run))}`,
    }));
}
