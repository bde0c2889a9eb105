import { aloneText } from "../../findings/first-screen/alone-text.ts";
import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import { commandOn } from "../../findings/first-screen/next-question.ts";
import { scenarioList } from "../../result/resolved.ts";
import type { Goal } from "../../result/result.ts";
import { figureText, limitText, sliceText } from "../../result/text/figure-text.ts";
import {
  type FormattedNumber,
  msg,
  type Sentence,
  sumAt,
  withText,
  withTimeText,
} from "../../result/text/message.ts";
import { firstRows, type ReportTable, type Tone } from "../../result/text/report-table.ts";
import { verdictDetails, verdictTable } from "../../result/text/verdict-table.ts";
import { gateAnswer } from "../check/gate-answer.ts";
import { gateRows } from "../check/verdict-rows.ts";
import { html, type Markup } from "../markup.ts";
import { folded, tableMarkup } from "../table-markup.ts";
import type { View } from "../view.ts";

const ROWS_MAX = 30;

/** Missed goals come first, then those without a verdict. */
const ORDER = [false, null, true];

function styleOf({ isKept, severity }: Goal): readonly [verdict: string, tone: Tone] {
  if (isKept === null) return ["? undecided", "warn"];
  return isKept ? ["✓ met", "good"] : ["✗ missed", severity === "error" ? "bad" : "warn"];
}

/** The scenario's budgets beside the figures of this run; nothing if it has no budgets. */
export function goals({ result }: View): Markup | null {
  const all = (result.goals ?? [])
    .map((goal, place) => ({ goal, place }))
    .toSorted((a, b) => ORDER.indexOf(a.goal.isKept) - ORDER.indexOf(b.goal.isKept));
  if (all.length === 0) return null;
  const table: ReportTable = {
    caption: "The budgets in this run",
    columns: ["in this run", "budget", "value", "limit", "metric"],
    rows: all.map(({ goal, place }) => {
      const { id, unit, max, min, text, unsettled } = goal;
      const value = (figure: number) => figureText(figure, unit, max, min);
      const limit = sumAt(result, "goals", place, max === null ? "min" : "max");
      return [
        styleOf(goal)[0],
        id,
        goal.value === null ? "no data" : [withText(sumAt(result, "goals", place, "value"), value)],
        [withText(limit, () => limitText(max, min, unit))],
        msg`${{ name: text }}${{ name: doubtText(goal) }}${goal.alone === undefined ? "" : msg`; ${aloneText(result, goal)}`}${worst(result, goal, place, value)}${unsettled === undefined ? "" : msg`; a longer run may differ: ${{ name: unsettled }}`}`,
      ];
    }),
    marks: all.map(({ goal }) => ({ tone: styleOf(goal)[1] })),
  };
  return tableMarkup(firstRows(table, ROWS_MAX));
}

/** Why the value alone does not give the verdict; "" if it does. */
function doubtText({ isTooClose, fewSamples, missedIn }: Goal): string {
  if (missedIn !== undefined) return `; missed in ${missedIn.runs} of ${missedIn.of} runs`;
  if (fewSamples !== undefined) return `; too few simulated samples (${fewSamples}) for a verdict`;
  return isTooClose ? "; too close to its limit to decide in one run" : "";
}

/** The worst minute of a missed goal, or the worst slice if its budget judges slices. */
function worst(
  result: View["result"],
  { id, isKept, worst: of, value, max }: Goal,
  place: number,
  text: (figure: number) => string,
): Sentence {
  // If some slices may be bad, the worst one may not be the value that is judged.
  const isWorse = of !== null && (max === null ? of.value < (value ?? 0) : of.value > (value ?? 0));
  if (isKept !== false || !isWorse) return [];
  const path = ["goals", place, "worst"] as const;
  return msg`; worst ${sliceOf(result, id)}: ${withText(sumAt(result, ...path, "value"), text)} at ${withTimeText(result, sumAt(result, ...path, "atMs"))}`;
}

/** "minute", or the length of the budget's slices: "second", "10 s". */
function sliceOf(result: View["result"], goalId: string): FormattedNumber | string {
  const budgets = scenarioList(result, "budgets");
  const at = budgets.findIndex(({ id }) => id === budgetIdOf({ id: goalId }));
  const each = sumAt(result, "scenario", "resolved", "budgets", at, "slices", "each");
  return each.value === 0 ? "minute" : withText(each, sliceText);
}

/** The verdicts of a check on the scenario's budgets, or how to get them; and the goals in this run. */
export function budgets(view: View): Markup {
  const { goals: all = [], clock } = view.result;
  const basis = all.length === 0 ? "The scenario has no budgets." : "This is one run with one seed.";
  const { gate } = view;
  const failures = gate && html`<p><b>${gateAnswer([gate]).headline}</b></p>${gateRows(gate)}`;
  const caption = `Result of the check${gate ? ", without failures" : ""}`;
  const verdicts =
    view.budgets.length > 0
      ? tableMarkup(
          verdictTable(caption, view.budgets, verdictDetails({ start: clock.start, verdicts: view.budgets })),
        )
      : html`<p>${basis} <code>${commandOn(view.result, "check")}</code> runs as many seeds as a verdict needs.</p>`;
  return html`${failures}${verdicts}${folded(all.length === 1 ? "The budget in this run" : `All ${all.length} budgets in this run`, goals(view))}`;
}
