/** Doubts about commits of sets that need a replica in another region. The simulation does not let them wait for the line's bandwidth. */

import { max, range, sum } from "d3-array";
import { isOn } from "../../result/figures/budget-figures.ts";
import { countsErrors } from "../../result/figures/figure-groups.ts";
import { durationText } from "../../result/number-text.ts";
import { mergedSpans, type Span } from "../../result/span.ts";
import type { BudgetOn } from "../../scenario/budgets/budget-on.ts";
import { isOnLostWrites } from "../../scenario/budgets/lost-writes.ts";
import { commitsOfRequest } from "../../scenario/reasoning/flow/commits-of-request.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { STEP_WINDOW_MS } from "../../scenario/windows.ts";
import { isKeptWell } from "../budgets.ts";
import type { ObservedRun } from "../observe/observed.ts";
import { outcomesIn } from "../observe/request-outcomes.ts";
import { partsBehind, SETS } from "../parts-behind.ts";
import { reachesEnd, type Source, withErrors, withLevel } from "./doubt.ts";
import { requestsBehind } from "./requests-behind.ts";

/** Stalls of less than this share of a period do not move a metric that counts no requests. */
const NEGLIGIBLE = 0.01;

const overlapMs = (a: Span, b: Span): number =>
  Math.max(0, Math.min(a.toMs, b.toMs) - Math.max(a.fromMs, b.fromMs));

const doubtAbout = (what: string) => ({
  why: `commits of sets ${what} for the line to a replica, and the simulation does not add this wait to them: give the line more bandwidth, or keep \`sets.storage.write\` replicas in the set's region`,
});

const waitsBehind = (budget: Budget, { world }: ObservedRun) => {
  const waits = world.edges.flatMap(({ commitWaits }) => commitWaits);
  if (waits.length === 0) return [];
  const parts = partsBehind(budget, world.params.scenario);
  return parts === "all" || parts.has(SETS) ? waits : [];
};

/** Overdue commits keep their threads and locks, so at worst every request of that time is an error. */
export const overdueCommits: Source = (budget, figure, run) => {
  const stalls = waitsBehind(budget, run)
    .flatMap((waits) => waits.stalls)
    .filter((stall) => overlapMs(stall, figure) > 0);
  if (stalls.length === 0) return undefined;
  const spans = mergedSpans(stalls);
  const stalledMs = sum(spans, (span) => overlapMs(span, figure));
  const longestMs = max(spans, ({ fromMs, toMs }) => toMs - fromMs) ?? 0;
  const { toMs: trafficEndMs } = run.world.params;
  const isUnended =
    reachesEnd(budget, figure, run) &&
    spans.some(({ fromMs, toMs }) => trafficEndMs < toMs + STEP_WINDOW_MS && toMs - fromMs > STEP_WINDOW_MS);
  const doubt = doubtAbout(`would have queued during ${durationText(stalledMs, 2)}`);
  const errorsIn = (slice: Span) =>
    Math.ceil(
      Math.max(
        requestsDuring(spans, slice, requestsBehind(budget, figure, run)),
        sum(stalls, (stall) => (stall.commits * overlapMs(stall, slice)) / (stall.toMs - stall.fromMs)),
      ),
    );
  if (countsErrors(budget) || isOn(budget, "response time", "quantile"))
    return { ...doubt, worst: withErrors(budget, figure, errorsIn) };
  if (isOn(budget, "responses", "rate"))
    return { ...doubt, worst: withErrors(budget, figure, (slice) => run.result.scale.k * errorsIn(slice)) };
  if (isOn(budget, "responses", "duration")) {
    const noticed = spans.filter(({ fromMs, toMs }) => toMs - fromMs > (1 - budget.good) * STEP_WINDOW_MS);
    const endMs = max(noticed, ({ toMs }) => toMs) ?? 0;
    return isUnended
      ? doubt
      : { ...doubt, worst: withLevel(figure, (ms) => Math.max(ms, endMs - figure.fromMs)) };
  }
  if (isOn(budget, ["write outage", "replica lag"]))
    return isUnended ? doubt : { ...doubt, worst: withLevel(figure, (ms) => ms + longestMs) };
  const isNegligible = longestMs < STEP_WINDOW_MS && stalledMs < NEGLIGIBLE * (figure.toMs - figure.fromMs);
  // A commit that still waits is not acknowledged, so it cannot be lost.
  return isOnLostWrites(budget) || isNegligible ? undefined : doubt;
};

/** A latency must leave room for the waits of commits that are not overdue. */
export const slowerCommits: Source<BudgetOn<"response time">> = (budget, figure, run) => {
  const waitMs =
    max(waitsBehind(budget, run), ({ shortWaitsMs }) =>
      max(shortWaitsMs.slice(Math.floor(figure.fromMs / 1000), Math.ceil(figure.toMs / 1000))),
    ) ?? 0;
  if (waitMs === 0 || budget.max === undefined) return undefined;
  const limitMs = budget.max - waitMs * commitsOfRequest(run.world.params.scenario, budget.step);
  return limitMs > 0 && isKeptWell({ ...budget, max: limitMs }, figure)
    ? undefined
    : doubtAbout(`would each have waited up to ${durationText(waitMs, 2)}`);
};

function requestsDuring(
  spans: readonly Span[],
  slice: Span,
  { counts, steps }: ReturnType<typeof requestsBehind>,
): number {
  return sum(spans, (span) => {
    const firstMs = STEP_WINDOW_MS * Math.floor(Math.max(span.fromMs, slice.fromMs) / STEP_WINDOW_MS);
    return sum(range(firstMs, Math.min(span.toMs, slice.toMs), STEP_WINDOW_MS), (fromMs) => {
      const window = { fromMs, toMs: fromMs + STEP_WINDOW_MS };
      return (outcomesIn(counts, steps, window).offered * overlapMs(span, window)) / STEP_WINDOW_MS;
    });
  });
}
