import { group, sum } from "d3-array";
import { budgetFigure } from "../../result/figures/budget-figures.ts";
import type { Figure } from "../../result/figures/figure.ts";
import { durationText } from "../../result/number-text.ts";
import { mergedSpans, type Span } from "../../result/span.ts";
import { inStepWindows } from "../../scenario/budgets/budget-span.ts";
import { reachOfSteps } from "../../scenario/failures/reach.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { withErrors } from "../left-open/doubt.ts";
import { requestsBehind } from "../left-open/requests-behind.ts";
import type { ObservedRun } from "../observe/observed.ts";
import { outcomesIn, stepName } from "../observe/request-outcomes.ts";
import type { AssumptionSource } from "./source.ts";

/** With `whenFull: wait`, a pool treats a refused connection like a busy one. Most real pools pass the error on. */
export const waitingPool: AssumptionSource = (budget, figure, run) =>
  poolsOf(budget, run).flatMap(({ from, to, key, outages }) => {
    if (outages.length === 0) return [];
    const errorsIn = during(outages, answeredRequests([from, to], budget, figure, run));
    return {
      key: `${key}.whenFull`,
      text: `the pool of ${from} lets calls wait while ${to} is down or being promoted, as HikariCP does`,
      advice: `With node-postgres or PgBouncer, these calls fail at once. To test that, set ${key}.whenFull=fail.`,
      worst: withErrors(budget, figure, errorsIn),
    };
  });

/** A pool does not know that a database in another region is down, so its calls fail instead of waiting, and leave their threads free. */
export const failingRemotePool: AssumptionSource = (budget, figure, run) =>
  poolsOf(budget, run).flatMap(({ from, to, key, refusals }) => {
    if (refusals.length === 0) return [];
    const errorsIn = during(refusals, answeredRequests([from], budget, figure, run));
    return {
      key: `${key}.whenFull`,
      text: `calls of ${from} fail at once while ${to} refuses connections in another region`,
      advice: `${key}.whenFull has no effect on these calls. HikariCP lets them wait, which can occupy all threads of ${from}. To test that, run the same fault with ${to} in the region of ${from}.`,
      worst: withErrors(budget, figure, errorsIn),
    };
  });

/** Limits a count of requests to some periods. */
const during =
  (periods: readonly Span[], countIn: (period: Span) => number) =>
  (slice: Span): number =>
    sum(periods, ({ fromMs, toMs }) =>
      countIn({ fromMs: Math.max(fromMs, slice.fromMs), toMs: Math.min(toMs, slice.toMs) }),
    );

/** A file with a `poolTimeout` that can never expire probably describes two separate limits. */
export const shortenedPoolWait: AssumptionSource = (budget, figure, run) =>
  poolsOf(budget, run).flatMap(({ from, to, key, timedOut }) => {
    const { timeout, poolTimeout } = run.world.params.scenario.services?.[from]?.calls[to] ?? {};
    if (timedOut === 0 || timeout === undefined || poolTimeout === undefined || poolTimeout < timeout)
      return [];
    if (answeredRequests([from], budget, figure, run)(figure) === 0) return [];
    return {
      key: `${key}.timeout`,
      text: `${from} waits at most ${durationText(timeout)} for a connection to ${to}, although its poolTimeout is ${durationText(poolTimeout)}`,
      advice: `The timeouts of most drivers, such as socketTimeout, begin after that wait. If yours does, set ${key}.timeout=${(poolTimeout + timeout) / 1000}s.`,
    };
  });

/** The pools of all regions together; none for a budget that is not about requests. */
function poolsOf(budget: Budget, { world }: ObservedRun) {
  if (budgetFigure(budget.figure)?.tells === undefined) return [];
  const byKey = group(
    world.edges.flatMap(({ services }) => services?.pools ?? []),
    ({ from, to }) => `services.${from}.calls.${to}`,
  );
  return Array.from(byKey, ([key, pools]) => ({
    ...(pools[0] as (typeof pools)[number]),
    key,
    timedOut: sum(pools, ({ timedOut }) => timedOut),
    outages: mergedSpans(pools.flatMap(({ outageWaits }) => outageWaits.map(inStepWindows))),
    refusals: mergedSpans(pools.flatMap(({ remoteRefusals }) => remoteRefusals.map(inStepWindows))),
  }));
}

/** Counts the figure's requests that began in a period, use all of some services, and succeeded. */
function answeredRequests(services: readonly string[], budget: Budget, figure: Figure, run: ObservedRun) {
  const { counts, steps } = requestsBehind(budget, figure, run);
  const reach = reachOfSteps(run.world.params.scenario);
  const using = steps.filter((step) =>
    services.every((service) => reach.get(stepName(step, run.world))?.uses.has(service)),
  );
  return (period: Span): number => {
    const { full, degraded } = outcomesIn(counts, using, inStepWindows(period));
    return full + degraded;
  };
}
