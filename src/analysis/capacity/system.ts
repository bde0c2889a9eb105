import { greatest, range } from "d3-array";
import { isSameLoad } from "../../findings/capacity/loads.ts";
import { nounAt } from "../../findings/capacity/size-words.ts";
import { LOAD } from "../../result/capacity/axis.ts";
import type { Bottleneck, System, SystemPart } from "../../result/capacity/system.ts";
import type { Result } from "../../result/result.ts";
import type { SweepResult } from "../../result/sweep/sweep-result.ts";
import { roundFigure } from "../../result/text/round-figure.ts";
import { architectureOf, byKind } from "../../scenario/by-kind.ts";
import { billOf } from "../../scenario/parameters/bill.ts";
import { placesAt } from "../../scenario/parameters/places-at.ts";
import { curvesOf } from "../../scenario/parts/traffic.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import { answeredIn } from "../check/figures-of-runs.ts";
import type { Window } from "../execute/task.ts";
import { clusterShortageIn } from "../experiment/cluster-shortage.ts";
import type { SearchAxis } from "../search/limit/span.ts";
import type { SearchRuns } from "../search/limit/tested.ts";
import { overridesOf } from "../search/overrides.ts";
import { bottlenecksOfMiss } from "./bottleneck.ts";
import { componentLoads } from "./component-loads.ts";
import { demandOf } from "./demand.ts";
import { lostCampus } from "./failure-limits.ts";
import { caveatAt, findingsOf } from "./findings.ts";
import { lastFitting } from "./fitting-range.ts";
import { labFindings } from "./lab-findings.ts";
import { largerFor, MARGINS } from "./larger.ts";
import { fullAt, type TestedLoad } from "./parts-full.ts";
import type { SystemFindings } from "./seen.ts";
import { faultlessOverrides, type SearchContext, trialsIn, tryOnce } from "./trying.ts";

/** The limit that a search found. */
interface Limit {
  readonly axis: string;
  readonly tested: SearchRuns;
  readonly table: SweepResult;
  /** A part of the run that has shown the same limit as the whole. */
  readonly peak: Window | undefined;
  /** The largest load that meets all goals; if there is none, an end of the range. */
  readonly at: number;
  /** Whether a limit was found, and whether a value near it passed a check. */
  readonly isFound: boolean;
  readonly isProven: boolean;
  /** The tested value that the answer calls safe. */
  readonly answer: number | undefined;
  /** The budget that is missed first beyond the limit. */
  readonly first: string | undefined;
}

/** Maximum number of runs, besides those for the limit. */
export const RUNS_BESIDE = MARGINS.length + 1;

/** Factors on a size up to which connections are counted: the first that the scenario accepts. */
const ENLARGED = [100, 10, 2];

const figure = (value: number): number => roundFigure(value, "figure");

/** Finds the bottlenecks behind the goals. It needs a few more runs: with a larger layout if necessary, and without a data centre. */
export async function systemOf(searching: SearchContext, limit: Limit): Promise<System | undefined> {
  const { trials, command, plan } = searching;
  const scenario = trials.scenarioAt([]);
  const { axis, tested, table, at } = limit;
  const { values, span } = tested;
  const isOfLoad = axis === LOAD;
  const results: Result[] = [];
  const seen = await byKind<AnyScenario, Promise<SystemFindings | undefined>>(scenario, {
    architecture: async (night) => {
      // More clients that wait for their answers do not send as many more requests, so a load has no rate.
      if (isOfLoad && curvesOf(night.traffic).some(([, { closed }]) => closed !== undefined))
        return undefined;
      for (const x of values) results.push(await trials.result(overridesOf([axis], span.texts(x))));
      const last = values.findLastIndex((x) => x <= at);
      return findingsOf(night, values, results as [Result, ...Result[]], last, isOfLoad);
    },
    lab: async (lab) => labFindings(lab, values, table),
  });
  if (seen === undefined) return undefined;
  const { own, goals, needs, unlimited = [], tried, answered } = seen;
  const planned = plan === undefined ? null : spikeAt(own, plan(own));
  const firstMissed = isOfLoad ? values.find((x) => tested.breaks(x)) : undefined;
  const shortage = clusterShortageIn(firstMissed === undefined ? [] : tested.replications(firstMissed));
  const hasBottleneck = limit.isFound && shortage.clusterShortage === undefined;
  const missing = isOfLoad && hasBottleneck && results.length > 0 && (await runThatMissed(searching, limit));
  const bottlenecks = missing ? bottlenecksOfMiss(missing, limit.first ?? "") : [];
  const parts = isOfLoad
    ? partsByLoad(seen, { ...limit, isFound: hasBottleneck }, bottlenecks).map((part) =>
        withMost(searching, seen, part),
      )
    : namesIn(tried).map((name) => ({ name, full: null, size: null }));
  const wanted = (planned ?? own).load;
  const night = architectureOf(scenario);
  const runsLeft = searching.runsMax + tested.spareRuns - tested.runs;
  const caveat =
    night && limit.answer !== undefined
      ? caveatAt(night, results[values.indexOf(limit.answer)], tested.replications(limit.answer))
      : undefined;
  const faultless = faultlessOverrides(scenario, trials.setup.window);
  const hasFaults = faultless.length > 0;
  const isHopeless = !isOfLoad && values.every((x) => tested.breaks(x));
  // The order for a plan has its own sizes and failures.
  const isOrdered = night !== undefined && planned !== null;
  const atPeak = limit.peak ? { ...searching, trials: trialsIn(trials, limit.peak) } : searching;
  return {
    ...shortage,
    ...(night?.doubts?.[0] !== undefined && { doubt: night.doubts[0] }),
    own,
    plan: planned,
    goals,
    needs,
    parts,
    ...(bottlenecks.length > 0 && { bottlenecks }),
    command,
    bill: billOf(scenario) ?? null,
    ...(night && isOfLoad && { demand: demandOf(night, trials.setup.window) }),
    ...(unlimited.length > 0 && { unlimited }),
    ...(caveat !== undefined && { caveat }),
    ...(hasFaults && { hasFaults }),
    ...(night?.sets.count === 1 && { hasOneSet: true }),
    ...(hasFaults &&
      isHopeless &&
      runsLeft > 0 &&
      (await tryOnce(searching, faultless)).holds && { isMetWithoutFaults: true }),
    ...(isOfLoad ? {} : variedIn(searching, scenario, axis, span)),
    loads: tried.map((testedLoad, place) => ({
      answered: figure(answered?.[place] ?? answeredIn(tested.replications(testedLoad.load))),
      busy: parts.map(({ name }) =>
        figureOr(testedLoad.utilisations?.get(name) ?? testedLoad.parts.get(name)?.busy),
      ),
    })),
    ...(night && isOfLoad && { components: componentsAt(night, values, results, own.load, limit.answer) }),
    larger:
      isOfLoad && hasBottleneck && !(isOrdered && wanted > at)
        ? await largerFor(atPeak, seen, parts, at, wanted, runsLeft - 1)
        : null,
    lost: night && isOfLoad && !isOrdered && runsLeft > 0 ? await lostCampus(searching, night) : null,
  };
}

/** @param results a result for each tested load */
function componentsAt(
  scenario: Scenario,
  loads: readonly number[],
  results: readonly Result[],
  today: number,
  answer = Number.NaN,
): System["components"] {
  const [atToday, atLimit] = [today, answer].map(
    (load) => results[loads.findIndex((x) => isSameLoad(x, load))],
  );
  return {
    ...(atToday && { today: componentLoads(scenario, atToday) }),
    ...(atLimit && { limit: { load: answer, components: componentLoads(scenario, atLimit) } }),
  };
}

/** The first run beyond the limit in which the first budget is missed. With another seed, another component may be the busiest. */
async function runThatMissed(
  { trials }: SearchContext,
  { axis, tested, at, first }: Limit,
): Promise<Result | undefined> {
  const judged = tested.binding.find(({ id }) => id === first);
  if (judged === undefined) return undefined;
  for (const x of tested.values.filter((value) => value > at)) {
    const excessOf = (seed: number) => tested.ofSeed(judged, x, seed).plain;
    const worst = greatest(range(tested.replications(x).length), excessOf) ?? 0;
    const seed = tested.replications(x)[excessOf(0) > 0 ? 0 : worst]?.seed;
    if (seed !== undefined && excessOf(worst) > 0)
      return trials.on([], [seed]).result(overridesOf([axis], tested.span.texts(x)));
  }
  return undefined;
}

/** A part whose size is limited by the connections that its servers open. */
function withMost({ trials }: SearchContext, seen: SystemFindings, part: SystemPart): SystemPart {
  const { size } = part;
  if (size === null || !size.isCounted) return part;
  const overridesFor = (count: number) => seen.resized(size.key, count);
  const times = ENLARGED.find((factor) => trials.isValid(overridesFor(factor * size.count)));
  if (times === undefined) return part;
  const range = { low: size.count, high: times * size.count, step: 1, whole: true, text: String };
  const { fits, bound } = lastFitting(range, (count) =>
    architectureOf(trials.scenarioAt(overridesFor(count))),
  );
  return bound === undefined ? part : { ...part, size: { ...size, most: { count: fits, why: bound } } };
}

const figureOr = (value: number | undefined): number | null => (value === undefined ? null : figure(value));

const spikeAt = (own: System["own"], load: number): System["own"] => ({
  load: figure(load),
  perSecond: figure((own.perSecond * load) / own.load),
});

/** Today's number of the varied parts, and the cost of one more; empty if they cannot be counted. */
function variedIn(
  { trials }: SearchContext,
  scenario: AnyScenario,
  axis: string,
  span: SearchAxis,
): Pick<System, "varied"> {
  if (nounAt(axis) === undefined) return {};
  const [of = "", id = "", ...rest] = axis.split(".");
  // Elements of a list are found by their ids.
  const own = placesAt(scenario, axis);
  const places = own.length > 0 ? own : placesAt(scenario, [of, "*", ...rest].join("."), id);
  const today = places.reduce((sum, { value }) => sum + value, 0);
  const [low, high] = [span.low, span.last].map(
    (x) => billOf(trials.scenarioAt(overridesOf([axis], span.texts(x))))?.total,
  );
  const each = low === undefined || high === undefined ? 0 : (high - low) / (span.last - span.low);
  return today > 0 ? { varied: { today, each: each > 0 ? figure(each) : null } } : {};
}

const namesIn = (tried: readonly TestedLoad[]): string[] => [
  ...new Set(tried.flatMap(({ parts, utilisations }) => [...parts.keys(), ...(utilisations?.keys() ?? [])])),
];

/** The parts with the loads at which they are full, in ascending order after the bottlenecks. The first determines the limit, unless it was full before. */
function partsByLoad(
  { tried, sizeOf }: SystemFindings,
  { at, isFound, isProven }: Limit,
  bottlenecks: readonly Bottleneck[],
): SystemPart[] {
  const rankOf = ({ name }: SystemPart) => (bottlenecks.some(({ part }) => part === name) ? 0 : 1);
  const atLimit = tried.findLast(({ load }) => load <= at)?.parts;
  const busyOf = (name = "") => atLimit?.get(name)?.busy;
  const parts = namesIn(tried)
    .map((name): SystemPart => {
      const full = fullAt(name, tried, at);
      return { name, full: full && { ...full, load: figure(full.load) }, size: sizeOf(name) };
    })
    .sort(
      (a, b) =>
        rankOf(a) - rankOf(b) ||
        (a.full?.load ?? Number.POSITIVE_INFINITY) - (b.full?.load ?? Number.POSITIVE_INFINITY) ||
        (busyOf(b.name) ?? 0) - (busyOf(a.name) ?? 0) ||
        (a.name < b.name ? -1 : 1),
    );
  const [first] = parts;
  const { busy = 1, utilisation = busy, when } = atLimit?.get(first?.name ?? "") ?? {};
  if (first?.full && isFound && first.full.load >= figure(at))
    first.full = {
      load: figure(at),
      how: isProven ? "proven" : "seen",
      busy: figure(utilisation),
    };
  if (first?.full && when) first.full.when = when;
  return parts;
}
