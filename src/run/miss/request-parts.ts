import { greatest, groups, mean, range, rollups, sort, sum } from "d3-array";
import { callEnds, placeIn, splitCall } from "../../result/component-id.ts";
import { blockingCallees, callerOf } from "../../result/parts/bottlenecks.ts";
import { UTILISATION_CROWDED } from "../../result/parts/headroom.ts";
import { type PartLoad, partLoads, wasSaturated } from "../../result/parts/part-loads.ts";
import { refusingParts } from "../../result/parts/refused-connections.ts";
import type { Result, Step } from "../../result/result.ts";
import type { FullParts, MissPeriod } from "../../result/schema/miss.ts";
import type { Span } from "../../result/span.ts";
import { outageEffectsOf } from "../../scenario/flow/silence.ts";
import type { ServiceWork } from "../../scenario/parts/services.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { namesOf } from "../../scenario/steps.ts";
import type { ShareBudget } from "../observe/observe-requests.ts";
import type { ObservedRun } from "../observe/observed.ts";
import type { LatencyBudget } from "../observe/unanswered.ts";
import { partsBehind, SETS } from "../parts-behind.ts";
import { isOfLatency } from "./request-budget.ts";

/** A share that is most of a miss. */
export const MOST_OF_A_MISS = 0.8;
/** A smaller share of failed calls is left out. */
const NOTABLE = 0.01;
/** A call is named only if it failed at least this often for each bad request. Some failures come after the period. */
const FAILURES_MIN = 1 / 3;
const FULL_MAX = 2;

/** The windows of parts in a period, each with the share of the period that lies in it. */
function windowsIn(
  { series }: Result,
  { fromMs, toMs }: Span,
): { at: number; weight: number; isWhole: boolean }[] {
  const [from = 0, to = 0] = [fromMs, toMs].map((ms) => (ms - series.fromMs) / series.partWindowMs);
  return range(Math.floor(from), Math.ceil(to)).map((at) => ({
    at,
    weight: (Math.min(to, at + 1) - Math.max(from, at)) / (to - from),
    isWhole: from <= at && at + 1 <= to,
  }));
}

/** The mean of a series over a period, without the windows that have no value. */
function meanIn(windows: ReturnType<typeof windowsIn>, values: readonly (number | null)[] = []): number {
  const known = windows.filter(({ at }) => (values[at] ?? null) !== null);
  return sum(known, ({ at, weight }) => weight * (values[at] ?? 0)) / (sum(known, (one) => one.weight) || 1);
}

function stepsOf(budget: ShareBudget | LatencyBudget, scenario: Scenario): readonly Step[] {
  if (isOfLatency(budget)) return [budget.step];
  return budget.steps === "won" || budget.steps === "packets" ? [] : namesOf(budget.steps, scenario);
}

/** Returns how a budget's requests depend on a service or partner. Nothing is known of the gala's own steps, so they depend on all. */
function dependenceOf(budget: ShareBudget | LatencyBudget, scenario: Scenario) {
  const works = stepsOf(budget, scenario).map((step) => scenario.requests?.[step]?.does);
  const effectOf = outageEffectsOf(scenario);
  return (part: string): { isCalled: boolean; isNeeded: boolean } => {
    if (works.length === 0 || works.includes(undefined)) return { isCalled: true, isNeeded: true };
    const effects = works
      .map((does) => effectOf(part)(does as readonly ServiceWork[]))
      .filter(({ needed }) => needed > 0);
    return { isCalled: effects.length > 0, isNeeded: effects.some(({ fails }) => fails) };
  };
}

/** The services and partners that a part of a series belongs to: both ends of a call. */
const calledIn = ({ kind: { family }, name }: Pick<PartLoad, "kind" | "name">): string[] =>
  ["services", "partners", "calls"].includes(family) ? splitCall(name) : [];

/**
 * The parts on the way of a budget's requests that were saturated in half of a period; for a latency without any, the busiest part, if it was
 * crowded. Parts that wait for no other part come first.
 *
 * @param regions the regions of the users; the access servers and carriers of other regions do not serve them
 */
export function fullPartsIn(
  budget: ShareBudget | LatencyBudget,
  period: Span,
  regions: readonly string[] | undefined,
  { world, result }: ObservedRun,
): FullParts[] {
  const { scenario } = world.params;
  const windows = windowsIn(result, period);
  const dependsOn = dependenceOf(budget, scenario);
  const behind = partsBehind(budget, scenario);
  const needsSets = behind === "all" || behind.has(SETS);
  const placeOf = new Map(result.topology.nodes.map((node) => [node.id, node.in]));
  const loads = partLoads(result).flatMap((load) => {
    const { kind, part } = load;
    const isAtEdge = kind.family === "clusters" || kind.family === "carriers";
    const place = isAtEdge ? placeOf.get(part) : placeIn(part);
    const region = scenario.regions.find(({ id }) => id === place)?.id;
    const isOnTheWay =
      kind.mayLag === undefined &&
      (needsSets || !["sets", "items"].includes(kind.family)) &&
      calledIn(load).every((name) => dependsOn(name).isCalled) &&
      !(isAtEdge && regions?.includes(region ?? "") === false);
    if (!isOnTheWay) return [];
    const busy = meanIn(windows, load.full);
    const refused = meanIn(windows, load.lost);
    const saturated = sum(windows, ({ at, weight }) => (wasSaturated(load, at) ? weight : 0));
    // A part that refuses far more than it is busy is not full: a pool, for example, whose database is gone.
    return { load, region, isFull: 2 * saturated >= 1 && 2 * busy >= refused, busy, refused };
  });
  // A part that is only busy makes requests wait, but loses none.
  const busiest = isOfLatency(budget) ? greatest(loads, ({ busy }) => busy) : undefined;
  const isNamed = loads.some(({ isFull }) => isFull)
    ? (one: (typeof loads)[number]) => one.isFull
    : (one: (typeof loads)[number]) =>
        one.load.kind === busiest?.load.kind && one.busy >= UTILISATION_CROWDED;
  const span = [windows[0]?.at ?? 0, (windows.at(-1)?.at ?? 0) + 1] as const;
  const isAlone = ({ kind }: PartLoad) => !["clusters", "carriers", "sets"].includes(kind.family);
  const keyOf = ({ load, region }: (typeof loads)[number]) =>
    JSON.stringify([load.kind.family, load.metric, isAlone(load) && load.name, region]);
  const found = groups(loads, keyOf).flatMap(([, alike]): FullParts | [] => {
    const full = alike.filter(isNamed);
    const [first] = full;
    if (first === undefined) return [];
    const { load, region } = first;
    const waitsFor = blockingCallees(result, callerOf(load.kind, load.name), span, region).at(-1)?.to;
    return {
      family: load.kind.family,
      metric: load.metric,
      parts: full.map((one) => one.load.part),
      of: alike.length,
      ...(region !== undefined && { region }),
      busy: mean(full, ({ busy }) => busy) ?? 0,
      refused: mean(full, ({ refused }) => refused) ?? 0,
      ...(waitsFor !== undefined && { waitsFor }),
    };
  });
  // A part that refuses requests counts as saturated in all of its resources, of which the busiest is the scarce one.
  const fullest = sort(found, ({ busy, refused }) => -busy - refused).filter(
    (one, _, all) =>
      all.find((other) => other.family === one.family && other.parts[0] === one.parts[0]) === one,
  );
  const isWaiting = ({ family, waitsFor }: FullParts) => family === "calls" || waitsFor !== undefined;
  return sort(fullest, (one) => Number(isWaiting(one))).slice(0, FULL_MAX);
}

/** The part on the way of a budget's requests that refused the largest share of connections in a period. */
export function noConnectionIn(
  budget: ShareBudget | LatencyBudget,
  period: Span,
  { world, result }: ObservedRun,
): MissPeriod["noConnection"] {
  const windows = windowsIn(result, period);
  const dependsOn = dependenceOf(budget, world.params.scenario);
  const refusing = refusingParts(result).flatMap(({ part, name, shares }) => {
    const share = meanIn(windows, shares);
    return share > NOTABLE && dependsOn(name).isCalled ? { part, share } : [];
  });
  return greatest(refusing, ({ share }) => share);
}

/**
 * Where a budget's requests were lost in a period: at the deepest call that failed, or else for the main reason.
 *
 * @param count the bad requests of the period, in real-world units
 */
export function lostIn(
  budget: ShareBudget,
  period: Span,
  count: number,
  full: readonly FullParts[],
  { world, result }: ObservedRun,
): MissPeriod["lost"] {
  const { scenario } = world.params;
  const windows = windowsIn(result, period);
  const dependsOn = dependenceOf(budget, scenario);
  const whole = windows.filter(({ isWhole }) => isWhole);
  const counts = "answers" in budget && budget.answers === "full" ? "isCalled" : "isNeeded";
  const calls = Object.entries(result.series.parts.calls ?? {}).flatMap(([name, { failShare, callsRps }]) => {
    const [from = "", to = ""] = callEnds(name);
    // Calls outside the period dilute its first and last window. But calls that time out may fail only in the last.
    const share = Math.max(meanIn(whole, failShare), meanIn(windows, failShare));
    const failedRps = sum(windows, ({ at }) => (failShare?.[at] ?? 0) * (callsRps?.[at] ?? 0));
    return share > NOTABLE && dependsOn(from).isCalled && dependsOn(to)[counts]
      ? { name, from, to, share, failures: (failedRps * result.series.partWindowMs) / 1000 }
      : [];
  });
  const failing = calls.filter(
    ({ to }) => sum(calls, (call) => (call.to === to ? call.failures : 0)) >= FAILURES_MIN * count,
  );
  const deepest = greatest(
    failing.filter(({ to }) => failing.every(({ from }) => from !== to)),
    ({ share }) => share,
  );
  if (deepest !== undefined) return { by: "call", name: deepest.name, share: deepest.share };

  const ends = (["refused", "failed"] as const).filter((how) =>
    [how, "availability"].includes(budget.figure),
  );
  const reasons = rollups(
    stepsOf(budget, scenario).flatMap((step) =>
      ends.flatMap((how) =>
        Object.entries(result.totals[step][how]).map(([why, lost]) => ({ name: `${how}.${why}`, lost })),
      ),
    ),
    (some) => sum(some, ({ lost }) => lost),
    ({ name }) => name,
  );
  const all = sum(reasons, ([, lost]) => lost);
  const [name = "", most = 0] = greatest(reasons, ([, lost]) => lost) ?? [];
  // Only the whole run has reasons, so they describe only a period whose bad requests are about the same as the run's losses.
  const isOfPeriod = count >= MOST_OF_A_MISS * all && all >= MOST_OF_A_MISS * count;
  const isTold = name.startsWith("refused.") && full.some(({ refused }) => refused > NOTABLE);
  return isOfPeriod && 2 * most > all && !isTold && name !== "failed.service"
    ? { by: "reason", name, share: most / all }
    : undefined;
}
