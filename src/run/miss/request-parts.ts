/** Finds the components behind a missed budget on requests: those that were saturated, and those whose calls failed. See README.md. */

import { greatest, groups, mean, range, sort, sum } from "d3-array";
import { callEnds, placeIn, splitCall } from "../../result/component-id.ts";
import { endingsOf } from "../../result/figures/figure-groups.ts";
import { blockingCallees, callerOf } from "../../result/parts/bottlenecks.ts";
import { UTILISATION_CROWDED } from "../../result/parts/headroom.ts";
import { type PartLoad, partLoads, wasSaturated } from "../../result/parts/part-loads.ts";
import { refusingParts } from "../../result/parts/refused-connections.ts";
import type { Result, Step } from "../../result/result.ts";
import type { FullParts, MissPeriod } from "../../result/schema/miss.ts";
import type { Span } from "../../result/span.ts";
import { withoutUndefined } from "../../result/without-undefined.ts";
import type { ServiceWork } from "../../scenario/parts/services.ts";
import { outageEffectsOf } from "../../scenario/reasoning/flow/silence.ts";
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
/** Maximum number of saturated components that are named. */
const SATURATED_MAX = 2;

type RequestBudget = ShareBudget | LatencyBudget;

/** A component's resource, such as its cores, in the period of a miss. */
interface ResourceLoad {
  readonly load: PartLoad;
  readonly region: string | undefined;
  readonly isSaturated: boolean;
  /** The mean utilisation, and the mean share of refused requests. */
  readonly busy: number;
  readonly refused: number;
}

/**
 * The components on the path of a budget's requests that were saturated in half of a period. If there is none, a latency budget gets the
 * busiest kind of component, if that was nearly saturated. Components that wait for no other component come first.
 *
 * @param regions the regions of the users; the access servers and carriers of other regions do not serve them
 */
export function fullPartsIn(
  budget: RequestBudget,
  period: Span,
  regions: readonly string[] | undefined,
  run: ObservedRun,
): FullParts[] {
  const windows = windowsIn(run.result, period);
  const loads = loadsOnPath(budget, regions, windows, run);
  const namedLoads = loadsToName(loads, budget);

  const rows: FullParts[] = [];
  for (const [, group] of groups(loads, groupKeyOf)) {
    const [first, ...others] = group.filter((load) => namedLoads.includes(load));
    if (first !== undefined) rows.push(rowOf([first, ...others], group.length, windows, run.result));
  }
  const isWaiting = ({ family, waitsFor }: FullParts) => family === "calls" || waitsFor !== undefined;
  return sort(scarcestResources(rows), (row) => Number(isWaiting(row))).slice(0, SATURATED_MAX);
}

/** The loads of the components that a budget's requests use and wait for. */
function loadsOnPath(
  budget: RequestBudget,
  userRegions: readonly string[] | undefined,
  windows: readonly Window[],
  { world, result }: ObservedRun,
): ResourceLoad[] {
  const { scenario } = world.params;
  const dependenceOn = dependenceOf(budget, scenario);
  const usedComponents = partsBehind(budget, scenario);
  const usesSets = usedComponents === "all" || usedComponents.has(SETS);
  const placeById = new Map(result.topology.nodes.map((node) => [node.id, node.in]));

  const loads: ResourceLoad[] = [];
  for (const load of partLoads(result)) {
    const { family, mayLag } = load.kind;
    const isBackgroundWork = mayLag !== undefined;
    const isOfUnusedSet = !usesSets && (family === "sets" || family === "items");
    if (isBackgroundWork || isOfUnusedSet) continue;
    if (!servicesOf(load).every((name) => dependenceOn(name).isCalled)) continue;

    const isAtEdge = family === "clusters" || family === "carriers";
    const place = isAtEdge ? placeById.get(load.part) : placeIn(load.part);
    const region = scenario.regions.find(({ id }) => id === place)?.id;
    const servesOtherUsers = isAtEdge && userRegions !== undefined && !userRegions.includes(region ?? "");
    if (!servesOtherUsers) loads.push(resourceLoadIn(windows, load, region));
  }
  return loads;
}

/** The services and external services that a load belongs to. A call has one at each end. */
const servicesOf = ({ kind: { family }, name }: PartLoad): string[] =>
  ["services", "partners", "calls"].includes(family) ? splitCall(name) : [];

function resourceLoadIn(
  windows: readonly Window[],
  load: PartLoad,
  region: string | undefined,
): ResourceLoad {
  const busy = meanIn(windows, load.full);
  const refused = meanIn(windows, load.lost);
  const saturatedShare = sum(windows, ({ index, weight }) => (wasSaturated(load, index) ? weight : 0));
  // A component that refuses far more than it is busy is not saturated: a pool, for example, whose database is gone.
  const isSaturated = 2 * saturatedShare >= 1 && 2 * busy >= refused;
  return { load, region, isSaturated, busy, refused };
}

function loadsToName(loads: readonly ResourceLoad[], budget: RequestBudget): ResourceLoad[] {
  const saturated = loads.filter(({ isSaturated }) => isSaturated);
  // A component that is only busy makes requests wait, but loses none.
  if (saturated.length > 0 || !isOfLatency(budget)) return saturated;
  const busiestKind = greatest(loads, ({ busy }) => busy)?.load.kind;
  return loads.filter(({ load, busy }) => load.kind === busiestKind && busy >= UTILISATION_CROWDED);
}

/** The access servers, carriers or sets of a region share a row. Any other component has its own. */
function groupKeyOf({ load, region }: ResourceLoad): string {
  const { family } = load.kind;
  const sharesRow = ["clusters", "carriers", "sets"].includes(family);
  return JSON.stringify([family, load.kind.metric, sharesRow ? null : load.name, region]);
}

/** @param groupSize the number of similar components, saturated or not */
function rowOf(
  loads: readonly [ResourceLoad, ...ResourceLoad[]],
  groupSize: number,
  windows: readonly Window[],
  result: Result,
): FullParts {
  const [{ load, region }] = loads;
  const fromWindow = windows[0]?.index ?? 0;
  const toWindow = (windows.at(-1)?.index ?? 0) + 1;
  const callees = blockingCallees(result, callerOf(load.kind, load.name), [fromWindow, toWindow], region);
  return withoutUndefined({
    family: load.kind.family,
    metric: load.kind.metric,
    parts: loads.map((resource) => resource.load.part),
    of: groupSize,
    region,
    busy: mean(loads, ({ busy }) => busy) ?? 0,
    refused: mean(loads, ({ refused }) => refused) ?? 0,
    waitsFor: callees.at(-1)?.to,
  });
}

/** A component that refuses requests counts as saturated in all of its resources. This keeps the busiest, which is the scarce one. */
function scarcestResources(rows: readonly FullParts[]): FullParts[] {
  const busiestFirst = sort(rows, ({ busy, refused }) => -busy - refused);
  const isSameComponent = (a: FullParts, b: FullParts) => a.family === b.family && a.parts[0] === b.parts[0];
  return busiestFirst.filter((row) => busiestFirst.find((other) => isSameComponent(other, row)) === row);
}

/** The component on the path of a budget's requests that refused the largest share of connections in a period. */
export function noConnectionIn(
  budget: RequestBudget,
  period: Span,
  { world, result }: ObservedRun,
): MissPeriod["noConnection"] {
  const windows = windowsIn(result, period);
  const dependenceOn = dependenceOf(budget, world.params.scenario);
  const refusing = refusingParts(result)
    .filter(({ name }) => dependenceOn(name).isCalled)
    .map(({ part, shares }) => ({ part, share: meanIn(windows, shares) }))
    .filter(({ share }) => share > NOTABLE);
  return greatest(refusing, ({ share }) => share);
}

/**
 * Where a budget's requests were lost in a period: at the deepest call that failed, or else for the main reason.
 *
 * @param badRequests those of the period, in real-world units
 */
export function lostIn(
  budget: ShareBudget,
  period: Span,
  badRequests: number,
  saturated: readonly FullParts[],
  run: ObservedRun,
): MissPeriod["lost"] {
  const call = deepestFailingCall(failedCallsIn(budget, period, run), badRequests);
  if (call !== undefined) return { by: "call", name: call.name, share: call.share };

  const errorsByReason = errorsByReasonOf(budget, run);
  const errors = sum(errorsByReason, ([, count]) => count);
  const [reason = "", errorsOfReason = 0] = greatest(errorsByReason, ([, count]) => count) ?? [];
  if (2 * errorsOfReason <= errors) return undefined;
  // Reasons are counted only for the whole run. They describe a period only if that has about the same errors as the run.
  const describesPeriod = badRequests >= MOST_OF_A_MISS * errors && errors >= MOST_OF_A_MISS * badRequests;
  const repeatsSaturatedRow =
    reason.startsWith("refused.") && saturated.some(({ refused }) => refused > NOTABLE);
  if (!describesPeriod || repeatsSaturatedRow || reason === "failed.service") return undefined;
  return { by: "reason", name: reason, share: errorsOfReason / errors };
}

interface FailedCall {
  readonly name: string;
  readonly caller: string;
  readonly callee: string;
  /** The share of the calls that failed, and their number. */
  readonly share: number;
  readonly failures: number;
}

/** The calls that failed notably in a period, and whose failure counts against the budget. */
function failedCallsIn(budget: ShareBudget, period: Span, { world, result }: ObservedRun): FailedCall[] {
  const windows = windowsIn(result, period);
  const wholeWindows = windows.filter(({ isWhole }) => isWhole);
  const dependenceOn = dependenceOf(budget, world.params.scenario);
  const needsFullResponse = "answers" in budget && budget.answers === "full";

  const calls: FailedCall[] = [];
  for (const [name, { failShare, callsRps }] of Object.entries(result.series.parts.calls ?? {})) {
    // Calls outside the period dilute its first and last window. But calls that time out may fail only in the last.
    const share = Math.max(meanIn(wholeWindows, failShare), meanIn(windows, failShare));
    const [caller = "", callee = ""] = callEnds(name);
    if (share <= NOTABLE || !dependenceOn(caller).isCalled) continue;
    // An optional call that fails only degrades the response.
    const { isCalled, isNeeded } = dependenceOn(callee);
    if (!(needsFullResponse ? isCalled : isNeeded)) continue;
    const failedRps = sum(windows, ({ index }) => (failShare?.[index] ?? 0) * (callsRps?.[index] ?? 0));
    calls.push({ name, caller, callee, share, failures: (failedRps * result.series.partWindowMs) / 1000 });
  }
  return calls;
}

/** Among the calls whose callee failed often enough, the worst one whose callee makes no such call itself. */
function deepestFailingCall(calls: readonly FailedCall[], badRequests: number): FailedCall | undefined {
  const failuresAt = (callee: string) => sum(calls, (call) => (call.callee === callee ? call.failures : 0));
  const failing = calls.filter(({ callee }) => failuresAt(callee) >= FAILURES_MIN * badRequests);
  const deepest = failing.filter(({ callee }) => failing.every(({ caller }) => caller !== callee));
  return greatest(deepest, ({ share }) => share);
}

/** The errors of the whole run that count against a budget, by reasons such as "failed.timeout". */
function errorsByReasonOf(
  budget: ShareBudget,
  { world, result }: ObservedRun,
): [reason: string, count: number][] {
  const counts = new Map<string, number>();
  for (const step of stepsOf(budget, world.params.scenario))
    for (const ending of endingsOf(budget))
      for (const [cause, count] of Object.entries(result.totals[step][ending])) {
        const reason = `${ending}.${cause}`;
        counts.set(reason, (counts.get(reason) ?? 0) + (count ?? 0));
      }
  return [...counts];
}

/** A time window of the components' series that overlaps a period. */
interface Window {
  readonly index: number;
  /** The share of the period that lies in the window. */
  readonly weight: number;
  readonly isWhole: boolean;
}

function windowsIn({ series }: Result, { fromMs, toMs }: Span): Window[] {
  const from = (fromMs - series.fromMs) / series.partWindowMs;
  const to = (toMs - series.fromMs) / series.partWindowMs;
  return range(Math.floor(from), Math.ceil(to)).map((index) => ({
    index,
    weight: (Math.min(to, index + 1) - Math.max(from, index)) / (to - from),
    isWhole: from <= index && index + 1 <= to,
  }));
}

/** The mean of a series over a period, without the windows that have no value. */
function meanIn(windows: readonly Window[], values: readonly (number | null)[] = []): number {
  const windowsWithValue = windows.filter(({ index }) => (values[index] ?? null) !== null);
  const totalWeight = sum(windowsWithValue, ({ weight }) => weight);
  return sum(windowsWithValue, ({ index, weight }) => weight * (values[index] ?? 0)) / (totalWeight || 1);
}

function stepsOf(budget: RequestBudget, scenario: Scenario): readonly Step[] {
  if (isOfLatency(budget)) return [budget.step];
  return budget.steps === "won" || budget.steps === "packets" ? [] : namesOf(budget.steps, scenario);
}

/** Returns whether a budget's requests call a service, and whether they fail without it. */
function dependenceOf(budget: RequestBudget, scenario: Scenario) {
  const works = stepsOf(budget, scenario).map((step) => scenario.requests?.[step]?.does);
  const effectOf = outageEffectsOf(scenario);
  // The calls of the gala's built-in request types are not listed, so these may depend on any service.
  const isUnknown = works.length === 0 || works.includes(undefined);
  return (service: string): { isCalled: boolean; isNeeded: boolean } => {
    if (isUnknown) return { isCalled: true, isNeeded: true };
    const effects = works
      .map((work) => effectOf(service)(work as readonly ServiceWork[]))
      .filter(({ needed }) => needed > 0);
    return { isCalled: effects.length > 0, isNeeded: effects.some(({ fails }) => fails) };
  };
}
