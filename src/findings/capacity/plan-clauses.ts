/** The clauses of `facts.ts` that only a capacity plan (an `Order`) has. */
import { type CaseResult, caseResultOf, isDegraded, type Order } from "../../result/capacity/order.ts";
import { countText, durationText, percentText } from "../../result/number-text.ts";
import { listText } from "../../result/text/listed.ts";
import { missText } from "./advice.ts";
import { cellFrom } from "./options.ts";
import { letterAt, quotedText, visibleShareText } from "./order-table.ts";

/** What is lacking if no purchase serves a purpose. */
const UNMET = {
  minimum: "meets the budgets",
  reserve: "has the headroom",
  survives: "survives a failure",
  fullAnswers: "avoids degradation",
} as const;

/** "no tested purchase survives a failure", and why the largest purchase that was tried does not. */
export function unmetText(order: Order, unmet: Order["unmet"][number]): string {
  const { purpose, cell, full: saturatedComponent, clusterShortage } = unmet;
  const opening = `no tested purchase ${UNMET[purpose]}`;
  if (clusterShortage !== undefined)
    return `${opening}, because ${clusterShortage}. Raise that key, and plan again`;

  const missTextOf = (caseResult: CaseResult) => missText(order, cellFrom(caseResult), "the largest");
  const reason =
    purpose === "fullAnswers" && isDegraded(cell)
      ? `${visibleShareText(cell.degraded ?? 0)} of responses stay degraded`
      : missTextOf(cell);
  // The reason is not repeated if the report already gives it for the recommended option.
  const recommendedCell = caseResultOf(order.choices[order.recommended ?? 0], cell.case);
  const isRepetition = recommendedCell !== undefined && missTextOf(recommendedCell) === reason;
  const text = isRepetition ? opening : `${opening}: ${reason}`;
  return saturatedComponent === null ? text : `${text}. Still saturated: ${saturatedComponent}`;
}

/** The scale that confirmed the recommendation, and the options that have only passed at the coarse scale of the search. */
export function confirmationClauses({ choices, recommended }: Order): string[] {
  if (recommended === null) return [];
  // Only a confirmed cell records its scale 1/k.
  const options = choices.map((choice, index) => ({
    letter: letterAt(index),
    cell: caseResultOf(choice, "planned"),
  }));
  const k = options[recommended]?.cell?.k;
  if (k === undefined) return [];
  const clauses = [`option ${letterAt(recommended)} was checked at the scale 1/${k}`];
  const unconfirmedOptions = options
    .filter(({ cell }) => cell?.verdict === "met" && cell.k === undefined)
    .map(({ letter }) => `option ${letter}`);
  if (unconfirmedOptions.length > 0)
    clauses.push(
      `not confirmed: ${listText(unconfirmedOptions)}. A budget that is close to its limit may still be missed, so run an option’s check before you buy it`,
    );
  return clauses;
}

export function testedFailureClauses({ failures, gate, recommended }: Order): string[] {
  const { count, tested, isEachCampus } = failures;
  const gateFailures = gate?.others ?? [];
  const clauses: string[] = [];
  if (count === 0) clauses.push("the options were not tested with failures");
  if (tested.length > 0)
    clauses.push(
      `tested only with ${isEachCampus ? "the loss of one data centre at a time" : quotedText(tested, tested.length)}`,
    );
  if (gateFailures.length > 0)
    clauses.push(
      `for the failure gate, option ${letterAt(recommended ?? 0)} was also tested with ${listText(gateFailures, gateFailures.length)}`,
    );
  return clauses;
}

/** The processing time on which a plan depends most, and an option that is enough only if that time is shorter. */
export function keyInputClauses({ assumption, choices, reserve, recommended }: Order): string[] {
  if (recommended === null || assumption === null) return [];
  const { key, meanMs, mark, source } = assumption;
  const origin = mark === "yours" ? "in your file" : `a default: ${source}`;
  const clauses = [`measure \`${key}\` (${workText(meanMs)}, ${origin})`];
  const indexIfFaster = choices.findIndex((choice) => caseResultOf(choice, "lessWork")?.verdict === "met");
  if (indexIfFaster >= 0 && caseResultOf(choices[indexIfFaster], "planned")?.verdict !== "met")
    clauses.push(
      `if processing is ${percentText(reserve)} faster, option ${letterAt(indexIfFaster)} handles the plan`,
    );
  return clauses;
}

/** "170 µs", "50 ms" */
const workText = (ms: number): string => (ms < 1 ? `${countText(1000 * ms)} µs` : durationText(ms));
