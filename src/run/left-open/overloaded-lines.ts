/** Doubts about calls on an overloaded line. Real connections share it, and waste it on responses that they never finish. */

import { sum } from "d3-array";
import { withoutPlace } from "../../result/component-id.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import type { Figure } from "../../result/figures/figure.ts";
import type { Span } from "../../result/span.ts";
import type { BudgetOn } from "../../scenario/budgets/budget-on.ts";
import { crossingsInUse, joins, partsInUse } from "../../scenario/reasoning/tested/parts-in-use.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { isKeptWell } from "../budgets.ts";
import type { ObservedRun } from "../observe/observed.ts";
import { outcomesIn, stepName } from "../observe/request-outcomes.ts";
import { type Source, withBadSamples, withErrors } from "./doubt.ts";
import { requestsBehind } from "./requests-behind.ts";

/** Real TCP had up to this multiple of the simulated errors, and of the median latency (docs/evidence/test-systems.md). */
const REAL_FACTOR = 3;

interface Overload {
  readonly line: string;
  /** Simulated messages that full buffers dropped in a slice of time. */
  readonly dropsIn: (slice: Span) => number;
}

/** The drops of the lines that a budget's requests use; undefined if its period has none. */
function overloadBehind(budget: Budget, figure: Figure, run: ObservedRun): Overload | undefined {
  const { scenario, k } = run.world.params;
  const { parts, fromMs, partWindowMs } = run.result.series;
  if (scenario.network.resend !== "tcp") return undefined;
  const windowAt = (ms: number) => Math.max(0, (ms - fromMs) / partWindowMs);
  const countIn = (counts: readonly (number | null)[], slice: Span) =>
    sum(counts.slice(Math.floor(windowAt(slice.fromMs)), Math.ceil(windowAt(slice.toMs)))) / k;
  const dropping = Object.entries(parts.lines ?? {})
    .map(([direction, { lostFullCount = [] }]) => ({ line: withoutPlace(direction), counts: lostFullCount }))
    .filter(({ counts }) => countIn(counts, figure) > 0);
  if (dropping.length === 0) return undefined;

  const types = requestsBehind(budget, figure, run).steps.map((step) => stepName(step, run.world));
  const use = partsInUse(scenario, types);
  const { calls } = crossingsInUse(use);
  const used = dropping.filter(({ line }) =>
    scenario.lines.some(({ id, between }) => id === line && joins(calls, between, use)),
  );
  const [first] = used;
  return first && { line: first.line, dropsIn: (slice) => sum(used, ({ counts }) => countIn(counts, slice)) };
}

const whyOf = ({ line }: Overload): string =>
  `line ${line} was overloaded, and real calls would fare worse on it than simulated ones: give it more bandwidth`;

/** Errors may be several times as many. Only a request whose message was dropped can become one. */
export const errorsOnLines: Source = (budget, figure, run) => {
  const overload = overloadBehind(budget, figure, run);
  if (overload === undefined) return undefined;
  const { counts, steps } = requestsBehind(budget, figure, run);
  const weight = isOn(budget, "responses", "rate") ? run.result.scale.k : 1;
  const furtherErrorsIn = (slice: Span) =>
    weight *
    Math.ceil(Math.min(overload.dropsIn(slice), (REAL_FACTOR - 1) * outcomesIn(counts, steps, slice).failed));
  return { why: whyOf(overload), worst: withErrors(budget, figure, furtherErrorsIn) };
};

/** Calls may take several times as long. That matters only if enough of them met the overload. */
export const waitsOnLines: Source<BudgetOn<"response time">> = (budget, figure, run) => {
  const overload = overloadBehind(budget, figure, run);
  if (overload === undefined || budget.max === undefined) return undefined;
  if (isKeptWell({ ...budget, max: budget.max / REAL_FACTOR }, figure)) return undefined;
  return {
    why: whyOf(overload),
    worst: withBadSamples(budget, figure, (slice) => Math.ceil(overload.dropsIn(slice))),
  };
};
