import { maxIndex, mean, sum } from "d3-array";
import { latencyGrid } from "../../model/assembly/watch/latency-grid.ts";
import { ringOf } from "../../model/base/ring.ts";
import { OPEN, SEND, SHAKE } from "../../model/base/step.ts";
import { NO_SET } from "../../model/counts.ts";
import { Latencies } from "../../model/measure/latencies.ts";
import {
  COLUMN_OFFERED,
  COLUMNS,
  OUTCOME_OPENED,
  OUTCOME_SENT,
  OUTCOME_WON,
  OUTCOMES,
  RequestCounts,
} from "../../model/measure/step-counts.ts";
import { meanOf, times, totalOf } from "../../model/measure/totals.ts";
import { joinsOf } from "../../model/parameters/plan.ts";
import type { LadderSnapshot, WorldSnapshot } from "../../model/world-snapshot.ts";
import { type Join, RESULT_FORMAT, RESULT_VERSION, type Result } from "../../result/result.ts";
import { ownTimeout } from "../../scenario/patience.ts";
import { stepsOfRung } from "../../scenario/reasoning/failures/reach.ts";
import { assumptionsOf } from "../../scenario/reasoning/parameters/assumptions.ts";
import { billOf } from "../../scenario/reasoning/parameters/bill.ts";
import { coarsestScale, tooCoarseText } from "../../scenario/reasoning/scale/scale-notes.ts";
import { planOfRung } from "../../scenario/rungs.ts";
import { meanMs, timesNeeded } from "../../scenario/services/times.ts";
import { reportedSteps } from "../../scenario/steps.ts";
import { PART_WINDOW_MS, STEP_WINDOW_MS } from "../../scenario/windows.ts";
import { recordOf } from "../../scenario/write/canonical.ts";
import { WindowedCounts } from "../../stats/time-series.ts";
import { collectDatabases } from "../databases/collect-databases.ts";
import { collectSetDatabases } from "../databases/collect-set-databases.ts";
import { withFaultImpacts } from "../fault-impact.ts";
import { forgottenFaults } from "../settling/warm-up.ts";
import { withoutPackets } from "../without-packets.ts";
import { busiestDataCentres } from "./busiest-data-centres.ts";
import { collectIncidents } from "./collect-incidents.ts";
import { collectBank, collectBooks, collectMoney, collectStaleness } from "./collect-money.ts";
import { collectNeeds } from "./collect-needs.ts";
import { collectNetwork } from "./collect-network.ts";
import { collectOwn } from "./collect-own.ts";
import {
  changesOfLeaders,
  collectFailovers,
  collectParts,
  collectTimeline,
  collectTopology,
} from "./collect-parts.ts";
import { collectPeaks } from "./collect-peaks.ts";
import {
  collectHistograms,
  collectLatency,
  collectLatencySeries,
  collectStepSeries,
  collectTotals,
  collectUnanswered,
  longWaits,
  membersUnseen,
} from "./collect-steps.ts";

function collectScale({ scenario, k, fromMs }: WorldSnapshot["params"]): Result["scale"] {
  const decisive = coarsestScale(scenario);
  const notes = k > decisive ? [tooCoarseText(k, decisive)] : [];
  return { k, notes: [...notes, ...forgottenFaults(scenario, fromMs)], decisive };
}

/** Creates the Result of a finished simulation. Districts are merged in a fixed order. */
export function collect(
  world: WorldSnapshot,
  incompleteBecause: readonly string[],
  version: string,
  withAssumptions = true,
): Result {
  const { params } = world;
  const { scenario } = params;
  const { counts, latencies } = mergeEdges(world);
  const beside = { waited: longWaits(latencies, params), unseen: membersUnseen(world) };
  const databases = collectDatabases(world);
  const ofDatabases = databases.length > 0 && {
    databases: Object.fromEntries(databases.map(({ name, totals }) => [name, totals])),
  };
  const parts = collectParts(world, databases);
  const ownParts = collectOwn(world);
  const failovers = collectFailovers(world);
  const changes = changesOfLeaders(failovers);
  const complete = incompleteBecause.length === 0;
  const costs = billOf(scenario);
  const series: Result["series"] = {
    fromMs: params.fromMs,
    stepWindowMs: STEP_WINDOW_MS,
    partWindowMs: PART_WINDOW_MS,
    steps: collectStepSeries(counts, params),
    unanswered: collectUnanswered(counts, params, complete),
    latency: collectLatencySeries(latencies, params, world.nowMs),
    parts,
  };
  const totals = collectTotals(counts, beside, params.steps, params.k);
  const result: Result = {
    format: RESULT_FORMAT,
    version: RESULT_VERSION,
    engine: { name: "hongbao", version },
    kind: "architecture",
    scenario: { ...recordOf(scenario), assumptions: withAssumptions ? assumptionsOf(scenario) : [] },
    seed: params.seed,
    scale: collectScale(params),
    // The caller adds the command.
    command: "",
    clock: { start: scenario.run.from, fromMs: params.fromMs, toMs: params.toMs, endedMs: world.nowMs },
    complete,
    incompleteBecause: [...incompleteBecause],
    events: world.eventsFired,
    ...(scenario.requests === undefined
      ? {}
      : { steps: reportedSteps(scenario).map((step) => ({ ...step, ...ownTimeout(scenario, step.name) })) }),
    totals,
    simulated: collectTotals(counts, beside, params.steps, 1),
    latencyMs: collectLatency(latencies, params.steps),
    histograms: collectHistograms(latencies, params.steps),
    headline: collectHeadline(world, counts),
    curvePeakRps: collectPeaks(world),
    series,
    timeline: collectTimeline(world, failovers, databases),
    money: collectMoney(world),
    books: collectBooks(world),
    ...collectBank(world),
    ...ownParts,
    ...ofDatabases,
    ...collectSetDatabases(world),
    grabs: collectGrabs(world),
    ladder: collectLadder(world, totals),
    staleness: collectStaleness(world, databases),
    caches: collectCaches(world),
    ...(changes.length > 0 ? { failovers: changes } : {}),
    ...collectLater(world, counts),
    ...collectBreakers(world),
    ...collectJoins(world, parts),
    network: collectNetwork(world, parts),
    ...collectNeeds(world, { ...ownParts, ...ofDatabases, parts }),
    ...(costs === undefined ? {} : { costs }),
    topology: { ...collectTopology(world), ...busiestDataCentres(world) },
  };
  const incidents = collectIncidents(world, result);
  return withoutPackets(withFaultImpacts(world, { ...result, incidents }, counts, latencies, databases));
}

/** The counts and latencies of all edges. */
function mergeEdges({ params, edges }: WorldSnapshot): { counts: RequestCounts; latencies: Latencies } {
  const counts = new RequestCounts(STEP_WINDOW_MS, params.steps.length);
  const latencies = new Latencies(latencyGrid(params));
  for (const edge of edges) {
    for (const edgeCounts of edge.counts) counts.merge(edgeCounts);
    for (const edgeLatencies of edge.latencies) latencies.merge(edgeLatencies);
  }
  return { counts, latencies };
}

/** The figures that were published about the 2015 gala. */
function collectHeadline(world: WorldSnapshot, counts: RequestCounts): Result["headline"] {
  const { k, fromMs } = world.params;
  const shakes = counts.windows.column(SHAKE * COLUMNS + COLUMN_OFFERED).map((count) => k * count);
  const first = Math.floor(fromMs / counts.windows.windowMs);
  const peak = first + Math.max(0, maxIndex(shakes.subarray(first)));
  const { won: wonPackets, personal } = world.params.scenario.packets;
  const won = k * outcome(counts, SHAKE, OUTCOME_WON);
  const sent = k * outcome(counts, SEND, OUTCOME_SENT);
  /** Winners and senders receive the shares that they keep without opening them. */
  const kept = won * wonPackets.kept + sent * personal.kept;
  return {
    shakes: shakes.reduce((sum, count) => sum + count, 0),
    peakSecondRps: shakes[peak] ?? 0,
    peakSecondAtMs: peak * counts.windows.windowMs,
    bestMinute: bestMinute(shakes),
    packetsWon: won,
    packetsDue: k * counts.windows.total(counts.wins * COLUMNS + COLUMN_OFFERED),
    packetsSent: won + sent,
    packetsReceived: kept + k * outcome(counts, OPEN, OUTCOME_OPENED),
    accessLoadRps: accessLoad(world, peak),
  };
}

function outcome(counts: RequestCounts, step: number, which: number): number {
  return counts.outcomes[step * OUTCOMES.length + which] as number;
}

function bestMinute(shakes: Float64Array): number {
  let sum = 0;
  let best = 0;
  for (let second = 0; second < shakes.length; second++) {
    sum += shakes[second] as number;
    if (second >= 60) sum -= shakes[second - 60] as number;
    if (sum > best) best = sum;
  }
  return best;
}

/** Shakes that a real server got in the peak second: mean, least and most of all simulated servers. */
function accessLoad(world: WorldSnapshot, second: number): Result["headline"]["accessLoadRps"] {
  // Servers of a region without users have speed 0.
  const servers = world.edges
    .flatMap(({ access }) => access.servers.filter(({ speed }) => speed > 0))
    .map(({ speed, shakes }) => ({ speed, shakes: shakes ? WindowedCounts.of(shakes).at(0, second) : 0 }));
  const loads = servers.map(({ speed, shakes }) => shakes / speed);
  if (loads.length === 0) return { mean: null, min: null, max: null };
  const weight = servers.reduce((sum, { speed }) => sum + speed, 0);
  const total = servers.reduce((sum, { shakes }) => sum + shakes, 0);
  return { mean: total / weight, min: Math.min(...loads), max: Math.max(...loads) };
}

type Rung = NonNullable<Result["ladder"]>[number];

/** The effect of each rung, multiplied by k: first the ladders of sets and services, then those of the access servers. */
function collectLadder(world: WorldSnapshot, totals: Result["totals"]): Rung[] {
  const { k, scenario } = world.params;
  const cells = world.idcs.flatMap((idc) => idc.cells);
  const ofServices = world.edges.map((edge) => edge.serviceLadders);
  const setRungs = scenario.ladder.rungs.map((spec, rung): Rung => {
    const { isAtEdge, parts } = planOfRung(spec, scenario);
    const timesLeftOut = k * sum([...cells, ...ofServices], ({ touched }) => touched[rung]);
    // A request may lack a part in several calls and attempts, but has one response.
    const steps = parts.length === 0 ? [] : stepsOfRung(spec, scenario);
    const responses = steps.length === 0 ? Infinity : sum(steps, (step) => totals[step].answered.degraded);
    const partMs = mean(parts, ({ step }) => timesNeeded(scenario, meanMs).ofWork(step.does ?? [])) ?? 0;
    return {
      where: isAtEdge ? "services" : "sets",
      rung: spec.name,
      gives: spec.gives,
      ...rungEffect(
        [...cells.map((cell) => cell.parts.ladder), ...ofServices.flatMap(({ ladders }) => ladders)],
        rung,
      ),
      savedMs: k * sum(cells, (cell) => cell.savedMs[rung]) + timesLeftOut * partMs,
      requests: Math.min(timesLeftOut, responses),
    };
  });
  const ladders = world.edges.map((edge) => edge.accessLadder);
  const accessRungs = scenario.ladder.access.rungs.map(({ name, gives }, rung) => ({
    where: "access" as const,
    rung: name,
    gives,
    ...rungEffect(
      ladders.map(({ ladder }) => ladder),
      rung,
    ),
    savedMs: k * ladders.reduce((sum, { rungs }) => sum + (gives === "pictures" ? rungs.savedMs : 0), 0),
    requests:
      k *
      ladders.reduce(
        (sum, { rungs }) =>
          sum + (gives === "pictures" ? rungs.degraded : rungs.refused - rungs.refusedInWarmUp),
        0,
      ),
  }));
  return [...setRungs, ...accessRungs];
}

function rungEffect(ladders: readonly LadderSnapshot[], rung: number) {
  return {
    parts: ladders.filter((ladder) => (ladder.taken[rung] as number) > 0).length,
    taken: ladders.reduce((sum, ladder) => sum + (ladder.taken[rung] as number), 0),
    heldMs: ladders.reduce((sum, ladder) => sum + (ladder.heldMs[rung] as number), 0),
  };
}

/** Reads answered by the caches of all sets, and reads of the databases, multiplied by k. */
function collectCaches({ counts, idcs, params }: WorldSnapshot): NonNullable<Result["caches"]> {
  const { waitedMs, ...caches } = totalOf(
    counts.flatMap(({ sets }) => sets.map((set) => set.caches)),
    NO_SET.caches,
  );
  const longest = idcs.flatMap(({ cells }) => cells.map(({ parts }) => parts.reads.waitMaxMs));
  return {
    ...times(params.k, caches),
    waitMeanMs: meanOf(waitedMs, caches.databaseReads),
    waitMaxMs: caches.databaseReads === 0 ? null : Math.max(...longest),
  };
}

/** The counts of all sets' grab engines, multiplied by k. */
function collectGrabs({ counts, params }: WorldSnapshot): NonNullable<Result["grabs"]> {
  const { k, scenario } = params;
  const sets = counts.flatMap((district) => district.sets);
  const { countersRead, withoutCache, emptied, emptiedFen, luckiestFen, lockWaitMs, ...grabs } = totalOf(
    sets.map((set) => set.grabs),
    NO_SET.grabs,
  );
  const flushed = sets.flatMap(({ flush }) => flush ?? []);
  const { commits, tookMs } = totalOf(flushed);
  return {
    engine: scenario.sets.grab.engine,
    ...times(k, grabs),
    ...(countersRead + withoutCache === 0 ? {} : times(k, { countersRead, withoutCache })),
    lockWaitMeanMs: meanOf(k * lockWaitMs, k * grabs.lockWaits),
    ...(flushed.length === 0 ? {} : { flushMeanMs: meanOf(tookMs, commits) }),
    luckiest: times(k, { packets: emptied, ofFen: emptiedFen, fen: luckiestFen }),
  };
}

/** Requests that got the answer "later", multiplied by k; empty if there were none. */
function collectLater(world: WorldSnapshot, offered: RequestCounts): Pick<Result, "later"> {
  const { counts, params } = world;
  const { k } = params;
  const sets = totalOf(
    counts.flatMap((district) => district.sets.map((set) => set.later)),
    NO_SET.later,
  );
  const { withoutPage, readAgain, ...withPage } = times(k, sets);
  const { byAccess, answered } = times(k, totalOf(counts.flatMap(({ edge }) => edge?.later ?? [])));
  const stopped = answeredAtOnce(world);
  const later = {
    withPage,
    withoutPage,
    byAccess,
    ...(stopped > 0 ? { byBreaker: stopped } : {}),
    readAgain,
    cameBack: k * (offered.offeredAgain[OPEN] as number),
    answered,
  };
  const pages = Object.values(withPage).reduce((sum, count) => sum + count, 0);
  return pages + withoutPage + byAccess + stopped + readAgain > 0 ? { later } : {};
}

/** The circuit breakers that opened or were open, multiplied by k; empty if the scenario has none. */
function collectBreakers({ counts, edges, params }: WorldSnapshot): Pick<Result, "breakers"> {
  if (params.scenario.network.breakers === undefined) return {};
  const breakers = edges.flatMap(({ name, breakers }, region) =>
    (counts[region]?.edge?.breakers ?? []).flatMap(({ opened, reopened, openMs, ...calls }, i) =>
      opened + openMs > 0
        ? [{ from: name, to: breakers[i]?.part ?? "", opened, reopened, openMs, ...times(params.k, calls) }]
        : [],
    ),
  );
  return { breakers };
}

/** Requests answered at once because a breaker was open, multiplied by k. */
function answeredAtOnce({ counts, params }: WorldSnapshot): number {
  const breakers = counts.flatMap(({ edge }) => edge?.breakers ?? []);
  return params.k * breakers.reduce((sum, { answeredAtOnce }) => sum + answeredAtOnce, 0);
}

type Parts = Result["series"]["parts"];

/** The share of new orders that joining sets got, and the share that they should get; by region, then by time. */
function collectJoins(world: WorldSnapshot, parts: Parts): Pick<Result, "joins"> {
  const { scenario, startMs } = world.params;
  const joins = scenario.regions.flatMap(({ id }, region) => {
    const sets = world.plan.sets.filter((set) => set.region === region);
    const joins = joinsOf(sets, startMs).filter(({ atMs }) => atMs < world.nowMs);
    let before = sets.filter(({ joinsAtMs }) => joinsAtMs <= startMs).length;
    return joins.map(({ atMs, count }, i): Join => {
      const names = sets.slice(0, before + count).map(({ name }) => name);
      const fullAtMs = atMs + scenario.sets.health.ramp;
      const { virtualNodes } = scenario.sets.ring;
      const join = {
        region: id,
        atMs,
        sets: names.slice(before),
        before,
        fullAtMs,
        theory: count / (before + count),
        ringShare: ringOf(before + count, virtualNodes).shareFrom(before),
        newOrdersShare: shareOfNew(world, parts, names, before, fullAtMs, joins[i + 1]?.atMs),
      };
      before += count;
      return join;
    });
  });
  return joins.length > 0 ? { joins } : {};
}

/** Share of new orders created by the sets from `first` on, in whole windows between two joins. */
function shareOfNew(
  { params }: WorldSnapshot,
  parts: Parts,
  names: readonly string[],
  first: number,
  fromMs: number,
  nextMs = params.toMs,
): number | null {
  const window = (ms: number) => (ms - params.fromMs) / PART_WINDOW_MS;
  const created = names.map((name) =>
    (parts.sets?.[name]?.createsRps ?? [])
      .slice(Math.max(0, Math.ceil(window(fromMs))), Math.max(0, Math.floor(window(nextMs))))
      .reduce<number>((sum, rate) => sum + (rate ?? 0), 0),
  );
  const sum = (rates: readonly number[]) => rates.reduce((total, rate) => total + rate, 0);
  const all = sum(created);
  return all > 0 ? sum(created.slice(first)) / all : null;
}
