import { groups, min, sum } from "d3-array";
import { compileDistribution } from "../../../kernel/compile-distribution.ts";
import { oncePer } from "../../../result/once-per.ts";
import type { Span } from "../../../result/span.ts";
import { architectureOf } from "../../by-kind.ts";
import { homesOfSets } from "../../names.ts";
import { curvesOf } from "../../parts/traffic.ts";
import { serversByCarrier } from "../../places/campus-weights.ts";
import type { AnyScenario, Scenario } from "../../scenario.ts";
import { hasCells } from "../../services/shards.ts";
import { hasOnlyCustomRequests } from "../../steps.ts";
import { duration, scale } from "../../units/unit.ts";
import { connectionDemands, exceedsLimit } from "../flow/connections.ts";
import { busyCores, estimateLoad, inPlaces, type LoadEstimate } from "../flow/flow.ts";
import { requestsInBusiestSecond } from "../flow/rates.ts";
import { withSteadyTraffic } from "../flow/steady.ts";
import { coarsestScaleOfLinks } from "../tested/links.ts";
import { partsInUse } from "../tested/parts-in-use.ts";
import { ofConnections } from "./connections.ts";
import { ofDegradation, ofOtherTriggers } from "./degradation.ts";
import { withDormantWork } from "./dormant-work.ts";
import { ofItems } from "./hot-rows.ts";
import { ofLag } from "./lag.ts";
import { ofLinkBursts } from "./link-bursts.ts";
import { ofMasks } from "./masks.ts";
import { ofOverloads } from "./overloads.ts";
import { ofTransactions, ofWinLimit } from "./packets.ts";
import { ofPartners } from "./partners.ts";
import type { ExplainedLimit, ScaledComponent } from "./pools.ts";
import { hasSpare, type NamedLimits, placesFor, placesForNoLoss, ROUNDED_MIN, WHOLE_MIN } from "./pools.ts";
import { ofQueues, ofSingleConsumers } from "./queues.ts";
import { realSizeLimit } from "./real-size.ts";
import { ofServerFaults } from "./server-faults.ts";
import { ofServices, ofZones } from "./services.ts";
import { ofPoolInEachSet, ofSetData, QUERIES_MIN } from "./set-data.ts";
import { ofStalls } from "./stalls.ts";

/** Notes on parts of a scenario for which the scale is too coarse; none for a lab, which has no scale. */
export function notesOnScale(scenario: AnyScenario, k?: number): string[] {
  const architecture = architectureOf(scenario);
  if (architecture === undefined) return [];
  const ofPackets = hasOnlyCustomRequests(architecture)
    ? []
    : [...fetchNotes(architecture, k), ...maskNotes(architecture, k)];
  return [...scaleNotes(architecture, k), ...ofPackets];
}

/** Minimum mean size of simulated access servers, each of which stands for all servers of a carrier in a region [servers]. */
const SERVER_MIN = 0.1;
/** Assumed capacity of a set without a limit [commits/s]. */
const COMMITS_USUAL = 12_000;
/** Minimum capacity of a simulated set [requests/s]. */
const REQUESTS_MIN = 30;
/** Minimum `applyRate` of a simulated replica [1/s]. A backlog of twelve simulated writes counts as chance, and then lasts 120 ms at most. */
const APPLIED_MIN = 100;

/**
 * The coarsest scale at which a verdict is valid: the simulated share of each part is large enough to have the same load as at a finer
 * scale (docs/evidence/scale.md has the study). At a coarser scale, chance dominates.
 */
export const coarsestScale = (scenario: Scenario): number => coarsestWithin(scaleLimits(scenario));

export function coarsestWithin(all: readonly NamedLimits[]): number {
  const coarsest = Math.min(...all.map(([, limits]) => Math.min(...limits)));
  // A round number is easier to type.
  return Math.max(1, coarsest > 100 ? 10 * Math.floor(coarsest / 10) : Math.floor(coarsest));
}

/** All limits on the scale. A cause may occur several times. */
export function scaleLimits(scenario: Scenario): NamedLimits[] {
  const { limits, realSizes } = scaleRules(scenario);
  return limits.map((named) => {
    const [, asPart, component] = named;
    if (component === undefined) return named;
    const { k, why, region } = realSizes.get(component.key) as ExplainedLimit;
    const place = region === undefined ? "" : ` in ${region}`;
    return [`${component.key}${place}: ${why}`, asPart.map((ofPart) => Math.max(ofPart, k)), component];
  });
}

/** The components of which a k-th would be too little. */
function tooSmallAt(scenario: Scenario, k: number): ScaledComponent[] {
  if (k === 1) return [];
  const tooSmall = scaleRules(scenario).limits.flatMap(([, asPart, component]) =>
    component && k > Math.min(...asPart) ? component : [],
  );
  return [...new Map(tooSmall.map((component) => [component.key, component])).values()];
}

/** The names of the services and databases that are sampled at the scale 1/k. */
export const sampledServices = (scenario: Scenario, k: number): string[] =>
  tooSmallAt(scenario, k).map(({ name }) => name);

interface ScaleRules {
  readonly limits: readonly NamedLimits[];
  /** By a component's key: the coarsest scale at which it may keep its real size. */
  readonly realSizes: ReadonlyMap<string, ExplainedLimit>;
}

/** Each run needs its scenario's rules several times. */
const scaleRules = oncePer((scenario: Scenario): ScaleRules => {
  const limits = limitsIfAllScaled(scenario);
  const realSizes = new Map<string, ExplainedLimit>();
  for (const [, , component] of limits)
    if (component !== undefined && !realSizes.has(component.key))
      realSizes.set(component.key, realSizeLimit(scenario, component));
  return { limits, realSizes };
});

/** The limits if no component kept its real size. */
export function limitsIfAllScaled(scenario: Scenario): NamedLimits[] {
  const { applyRate = Number.POSITIVE_INFINITY } = scenario.sets.storage;
  const servers = serversByCarrier(scenario)
    .filter((region) => sum(region) > 0)
    .flat();
  const packetRules = hasOnlyCustomRequests(scenario) ? [] : [ofPackets, ofTransactions, ofWinLimit];
  return [
    ["access.servers", [sum(servers) / servers.length / SERVER_MIN]],
    ["sets.storage.commits", ofCommits(scenario)],
    ["sets.storage.applyRate", [applyRate / APPLIED_MIN]],
    ["packets", packetRules.flatMap((rule) => rule(scenario))],
    ...[...new Set([scenario, withDormantWork(scenario)])].flatMap(ofLoads),
    ["a budget on lag", ofLag(scenario)],
    ["closed clients", ofClosedClients(scenario)],
    ...ofServerFaults(scenario),
    ...ofStalls(scenario),
    ["a fault of single consumers", ofSingleConsumers(scenario)],
    ["the masking of sets", ofMasks(scenario)],
    ["a degradation rule without `on`", ofOtherTriggers(scenario)],
    ["sets.logic.overload", ofSetAdmission(scenario)],
    ["access.overload", ofAccessAdmission(scenario)],
    ["lines and carriers", [coarsestScaleOfLinks(scenario)]],
    ["a short overload of a line or carrier", ofLinkBursts(scenario)],
  ];
}

/** Under `defaults: neutral`, sets with a high limit or none only need this many simulated requests in all, unless they are busy [1/s]. */
const LARGE_SETS_RPS = 50;

function ofCommits(scenario: Scenario): number[] {
  const isNeutral = scenario.defaults === "neutral" && hasOnlyCustomRequests(scenario);
  const ofRequests = isNeutral ? requestsInBusiestSecond(scenario) / LARGE_SETS_RPS : 0;
  return [
    Math.min(scenario.sets.storage.commits / QUERIES_MIN, Math.max(COMMITS_USUAL / QUERIES_MIN, ofRequests)),
  ];
}

/** Limits that depend on how busy components are. */
function ofLoads(scenario: Scenario): NamedLimits[] {
  const flow = estimateLoad(scenario);
  return [
    ...ofConnections(scenario, flow),
    ...[ofOwnRequests, ofServices, ofReplicas, ofPartners, ofQueues].flatMap((rule) => rule(scenario, flow)),
    ...ofZones(scenario),
    ...ofOverloads(scenario),
    ["access.workers", ofWorkers(scenario, flow)],
    ["a load near the threshold of a degradation rule", ofDegradation(scenario, flow)],
  ];
}

/** The replica of a named database treats no backlog as chance. So its lag is right only far from saturation. */
function ofReplicas({ databases = {} }: Scenario, flow: LoadEstimate): NamedLimits[] {
  return Object.entries(databases).map(([name, { replicas }]) => {
    const { writesRps = 0 } = flow.databases.get(name) ?? {};
    const rates = replicas.flatMap(({ applyRate }) => applyRate ?? []);
    return [`databases.${name}.replicas`, rates.map((rate) => Math.abs(rate - writesRps) / APPLIED_MIN)];
  });
}

const ofClosedClients = ({ traffic }: Scenario): number[] =>
  curvesOf(traffic).flatMap(([, { closed }]) =>
    closed === undefined ? [] : ((traffic.load ?? 1) * closed.clients) / WHOLE_MIN,
  );

/** Maximum time that a simulated set may need for the simultaneous grabs of an average group [ms]. */
const GROUP_MS = 400;
/** Maximum share of the members' median reaction time that these grabs may take, because quick members arrive closer together. */
const GROUP_SHARE_OF_REACTION = 0.1;

/** Limits from packets, which are simulated with their whole group: even a set with less than one simulated server gets all its grabs. */
function ofPackets({ sets: { logic }, packets: { group, reaction } }: Scenario): number[] {
  const { mean } = compileDistribution(logic.serviceTime);
  const grabs = Math.min(group.max, compileDistribution(group.members).mean) * group.taking;
  const reactionMs = Math.round(compileDistribution(reaction).quantile(0.5));
  const groupMs = Math.min(GROUP_MS, GROUP_SHARE_OF_REACTION * reactionMs);
  return [
    (logic.servers * 1000) / mean / REQUESTS_MIN,
    (logic.servers * groupMs) / mean / Math.max(1, grabs),
  ];
}

/** Limit from workers of access servers that wait with their requests, which are like threads of a service. */
function ofWorkers({ access: { workers }, regions }: Scenario, { access }: LoadEstimate): number[] {
  const load = inPlaces(access);
  if (load === 0) return [];
  if (!hasSpare(workers, load)) return [1];
  return [access.places / regions.length / placesFor(load)];
}

/** Overload controls that count requests, which includes those that wait for calls if workers block. */
const COUNTING_CONTROLS = ["concurrencyLimit", "adaptiveLimit", "gradient", "boundedQueue"];

/** A token bucket that fills within this time hides no overload [ms]. */
const REFILL_MS = 200;

/**
 * Limits from the overload control of access servers. Its places and its burst do not follow the size of a simulated server, so each
 * cluster needs servers of about the real size.
 */
function ofAccessAdmission(scenario: Scenario): number[] {
  const { blocking, overload } = scenario.access;
  const isBucket = overload.kind === "tokenBucket";
  if (!isBucket && !(blocking && COUNTING_CONTROLS.includes(overload.kind))) return [];
  const refills = isBucket ? (overload.rate * REFILL_MS) / 1000 / overload.burst : 0;
  const byRegion = serversByCarrier(scenario);
  return scenario.regions.flatMap(({ campuses }, region) =>
    (byRegion[region] ?? []).flatMap((servers) =>
      servers > 0 ? Math.max(servers / campuses.length / ROUNDED_MIN, servers * refills) : [],
    ),
  );
}

/** Minimum size of a simulated bucket or queue. It refuses 2 % of the requests by chance at full load, and hardly any at 90 %. */
const BUFFER_MIN = 25;
/** Assumed load of a set's concurrency limit. */
const LIMIT_LOAD = 0.7;

/** Limits from a set's overload control, whose places shrink with the scale. Only the gala's requests arrive evenly enough for that. */
function ofSetAdmission(scenario: Scenario): number[] {
  const { overload } = scenario.sets.logic;
  if (!hasCells(scenario) && !(hasOnlyCustomRequests(scenario) && partsInUse(scenario).visitsSets)) return [];
  if (overload.kind === "tokenBucket") return [overload.burst / BUFFER_MIN];
  if (overload.kind === "boundedQueue") return [overload.length / BUFFER_MIN];
  if (overload.kind === "concurrencyLimit") return [overload.limit / placesForNoLoss(LIMIT_LOAD)];
  return overload.kind === "adaptiveLimit" || overload.kind === "gradient" ? [1] : [];
}

/** Whether servers may get no connection. How many these are depends on whole servers, so a coarser scale shows something else. */
export const lacksConnections = (scenario: Scenario, flow = estimateLoad(scenario)): boolean =>
  connectionDemands(scenario, flow).some(exceedsLimit);

/** Limits from the parts that the scenario's requests share: logic servers and the databases of sets. */
function ofOwnRequests(scenario: Scenario, flow: LoadEstimate): NamedLimits[] {
  const { requests = {}, sets } = scenario;
  if (Object.keys(requests).length === 0) return [];
  const { logic } = flow;
  const longestMs = Math.max(...logic.loads.map(({ workMs }) => workMs));
  return [
    [logic.key, ofPoolInEachSet(scenario, sets.logic.servers, longestMs, busyCores(logic) / logic.cores)],
    ...ofSetData(scenario, flow),
    ...ofItems(scenario),
  ];
}

/** A run uses a finer scale by itself if it takes at most this many times as long. */
export const SLOWDOWN_MAX = 4;

/** A run with this many simulated requests takes seconds, so it gets whatever scale it needs. */
const AFFORDABLE_REQUESTS = 1_000_000;

/** The scale 1/k and the period of a run, where they differ from the file's. */
export type RunWindow = Partial<Span> & { readonly k?: number };

/** Estimated number of real requests in a period of the run. */
export function requestsIn(scenario: Scenario, window: Partial<Span>): number {
  const { fromMs = scenario.run.begin, toMs = scenario.run.to } = window;
  return (requestsInBusiestSecond(withSteadyTraffic(scenario, { fromMs, toMs })) * (toMs - fromMs)) / 1000;
}

/** The finest scale 1/k at which a run is quick enough to use that scale without being asked to. */
export function finestAffordableScale(scenario: Scenario, window: RunWindow): number {
  const { k = scenario.run.scale } = window;
  return Math.max(
    1,
    Math.ceil(Math.min(k / SLOWDOWN_MAX, requestsIn(scenario, window) / AFFORDABLE_REQUESTS)),
  );
}

export const affordsScale = (scenario: Scenario, finer: number, window: RunWindow): boolean =>
  finer >= finestAffordableScale(scenario, window);

/** The coarsest valid scale, if the run's scale is too coarse for a verdict and the run can afford the change; otherwise undefined. */
export function finerScale(scenario: Scenario, window: RunWindow = {}): number | undefined {
  const { k = scenario.run.scale } = window;
  const coarsest = coarsestScale(scenario);
  if (k <= coarsest) return undefined;
  // A given scale was chosen for its speed, or is that of a run to compare with, so it changes only a little.
  const isAffordable =
    window.k === undefined ? affordsScale(scenario, coarsest, window) : k <= SLOWDOWN_MAX * coarsest;
  return isAffordable ? coarsest : undefined;
}

/** A note if the scale is too coarse for a verdict. */
export function scaleNotes(scenario: Scenario, k: number = scenario.run.scale): string[] {
  const coarsest = coarsestScale(scenario);
  return k <= coarsest ? [] : [tooCoarseText(k, coarsest)];
}

export function tooCoarseText(k: number, decisive: number): string {
  return `scale ${scale.print(k)} is too coarse for a verdict, because random noise dominates its metrics: use ${scale.print(decisive)}`;
}

/** A note if a simulated message stands for more messages than consumers may prefetch. */
export function fetchNotes({ queues, run }: Scenario, k: number = run.scale): string[] {
  const { consumers, prefetch } = queues.wallet;
  if (prefetch === undefined || consumers * prefetch >= k) return [];
  const held = consumers * prefetch;
  return [
    `at scale ${scale.print(k)}, a simulated wallet message represents more than the ${held} messages that a set's consumers may prefetch, ` +
      `so they prefetch too many: for prefetch: ${prefetch}, use ${scale.print(held)} or finer`,
  ];
}

/**
 * A note if a single packet could get a set masked. A packet's group is simulated completely, but meets only 1/k of a campus's capacity.
 * While its sets process W ms of simultaneous grabs, a share 1 - timeout / W of their calls times out. If this share exceeds
 * `sets.health.failures`, they are masked.
 */
export function maskNotes(
  { regions, sets, packets, network, run }: Scenario,
  k: number = run.scale,
): string[] {
  const { max, taking } = packets.group;
  const { failures, maskedMax } = sets.health;
  const grabs = Math.round(max * taking);
  const byCampus = groups(homesOfSets({ regions, sets }).slice(0, sets.count), (home) => home);
  const setsPerCampus = min(byCampus, ([, there]) => there.length) ?? 1;
  const workMs =
    (grabs * compileDistribution(sets.logic.serviceTime).mean) / sets.logic.servers / setsPerCampus;
  const allowedMs = network.callTimeout / (1 - failures);
  if (workMs * k <= allowedMs || maskedMax === 0 || workMs === Number.POSITIVE_INFINITY) return [];
  const allowedK = Math.floor(allowedMs / workMs);
  const finer =
    allowedK < 1 ? "no scale avoids this" : `to avoid this, use ${scale.print(allowedK)} or finer`;
  return [
    `at scale ${scale.print(k)}, the ${grabs} grabs of a group of ${max} are ${((workMs * k) / 1000).toFixed(1)} s of work for a data centre, ` +
      `but calls time out after ${duration.print(network.callTimeout)}, so a single packet may get its sets masked: ${finer}`,
  ];
}
