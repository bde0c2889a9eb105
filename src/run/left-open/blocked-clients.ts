/** Closed clients send nothing while they wait, so an outage that blocks them for good costs only one request for each. */
import { sum } from "d3-array";
import type { RequestCounts } from "../../model/measure/step-counts.ts";
import { LONG_MS } from "../../result/derived/loss-windows.ts";
import { significantCount } from "../../result/derived/significance.ts";
import type { Figure } from "../../result/figures/figure.ts";
import { countText } from "../../result/number-text.ts";
import type { Step } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { inStepWindows } from "../../scenario/budgets/budget-span.ts";
import { curvesOf, isOfClosedClients } from "../../scenario/parts/traffic.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { STEP_WINDOW_MS } from "../../scenario/windows.ts";
import { type ObservedRun, slicesOf } from "../observe/observed.ts";
import { countIn, outcomesIn, stepName } from "../observe/request-outcomes.ts";
import { type Source, withBadSamples } from "./doubt.ts";
import { requestsBehind } from "./requests-behind.ts";

/** Simulated clients that wait from the same second until the traffic ends, and get no answer. */
interface Blocked extends Span {
  readonly clients: number;
}

/** The requests that blocked clients did not send may all be bad. Without a period, a budget must also hold in a longer run, in which they never send. */
export const unsentRequests: Source = (budget, figure, run) => {
  const kinds = blockedKinds(budget, figure, run).map((kind) => ({
    ...kind,
    rate: sendingRate(kind.step, run),
  }));
  if (kinds.length === 0) return undefined;
  const hasPeriod = "when" in budget && budget.when !== undefined;
  const counted = (one: Blocked) => (hasPeriod ? one : { ...one, fromMs: figure.fromMs });
  const unsentIn = (slice: Span) =>
    sum(kinds, ({ blocked, rate }) => rate * waitedMs(blocked.map(counted), slice));
  return { why: blockedText(kinds, run), worst: withBadSamples(budget, figure, unsentIn), isForGood: true };
};

/** For figures that samples do not bound. */
export const blockedClients: Source = (budget, figure, run) => {
  const kinds = blockedKinds(budget, figure, run);
  return kinds.length === 0 ? undefined : { why: blockedText(kinds, run), isForGood: true };
};

function blockedText(kinds: ReturnType<typeof blockedKinds>, { result }: ObservedRun): string {
  const all = result.scale.k * sum(kinds, ({ blocked }) => sum(blocked, ({ clients }) => clients));
  return `closed-loop clients send nothing while they wait, and ${countText(significantCount(all, result.scale.k))} of them never got a response: give their requests a short \`timeout\``;
}

function blockedKinds(budget: Budget, figure: Figure, run: ObservedRun) {
  const { counts, steps } = requestsBehind(budget, figure, run);
  return steps
    .filter((step) => isOfClosedClients(run.world.params.scenario, stepName(step, run.world)))
    .map((step) => ({ step, blocked: blockedIn(counts, step, run) }))
    .filter(({ blocked }) => waitedMs(blocked, figure) > 0);
}

/** A request blocks its client if it outlasts the run and all usual answers, or fails after the traffic with a very long timeout. */
function blockedIn(
  counts: readonly RequestCounts[],
  step: number,
  { world, result }: ObservedRun,
): Blocked[] {
  const { fromMs, toMs } = inStepWindows(world.params);
  const slowestMs = result.latencyMs[stepName(step, world) as Step].client.max ?? 0;
  const after = countIn(counts, [step], { fromMs: toMs, toMs: Number.POSITIVE_INFINITY });
  let failedAfter = after.ended - after.answered;
  return slicesOf({ fromMs, toMs }, STEP_WINDOW_MS)
    .reverse()
    .flatMap((second) => {
      const { refused, failed, unended } = outcomesIn(counts, [step], second);
      // Counts do not tell which requests failed after the traffic, so these are taken to be the newest.
      const late = Math.min(failedAfter, refused + failed - unended);
      failedAfter -= late;
      const clients =
        (world.nowMs - second.toMs > slowestMs ? unended : 0) +
        (toMs - second.toMs > Math.max(LONG_MS, slowestMs) ? late : 0);
      return clients > 0 ? { fromMs: second.toMs, toMs, clients } : [];
    });
}

const waitedMs = (blocked: readonly Blocked[], span: Span): number =>
  sum(
    blocked,
    ({ clients, fromMs, toMs }) =>
      clients * Math.max(0, Math.min(toMs, span.toMs) - Math.max(fromMs, span.fromMs)),
  );

/** Requests of a kind that a client sends while it is not blocked [1/ms]. A request without clients of its own follows those of others. */
function sendingRate(step: number, run: ObservedRun): number {
  const { edges, params } = run.world;
  const { traffic } = params.scenario;
  const counts = edges.flatMap((edge) => edge.counts);
  const span = inStepWindows(params);
  const curves = new Map(curvesOf(traffic));
  const written =
    curves.get(stepName(step, run.world))?.closed?.clients ??
    sum(curves.values(), ({ closed }) => closed?.clients);
  const blocked = blockedIn(counts, step, run);
  const all = Math.max(
    (written * (traffic.load ?? 1)) / params.k,
    sum(blocked, ({ clients }) => clients),
  );
  return (
    outcomesIn(counts, [step], span).offered / (all * (span.toMs - span.fromMs) - waitedMs(blocked, span))
  );
}
