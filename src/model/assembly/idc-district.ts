import { compileDistribution } from "../../kernel/compile-distribution.ts";
import { GOLDEN, QuasiRandomDraws } from "../../kernel/even-draws.ts";
import type { Federation } from "../../kernel/federation.ts";
import { openStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import { Histogram } from "../../stats/histogram.ts";
import { FaultSchedule } from "../base/fault-schedule.ts";
import type { RegionIndex } from "../base/numbers.ts";
import { type PlaceInLoad, SharedLoad } from "../base/shared-load.ts";
import { LadderCheck, takeRungsByHand } from "../degradation/ladder-check.ts";
import { watchFailures } from "../measure/set-writes.ts";
import type { TimelineLog } from "../measure/timeline.ts";
import type { PlannedIdc } from "../parameters/plan.ts";
import { keptShares, type WorldParams } from "../parameters/world-params.ts";
import { setsAsPublisher } from "../places/queue-places.ts";
import { isServedAt } from "../places/set-places.ts";
import { FanOut } from "../red-packets/fan-out.ts";
import { SetWork, type Visit } from "../requests/custom/set-work.ts";
import type { PartnerLimits } from "../services/partner-limits.ts";
import type { SetCell } from "../sets/set-cell.ts";
import { SetGateway } from "../sets/set-gateway.ts";
import { SetService } from "../sets/set-service.ts";
import { callsOfCampus } from "./consumer-calls.ts";
import { makeConfirmations } from "./make-confirmations.ts";
import { makeSetCell } from "./set-cells.ts";
import type { SharedQueues } from "./shared-queues.ts";

interface IdcOptions {
  params: WorldParams;
  federation: Federation;
  /** Index of the IDC over all regions, and its district. */
  index: number;
  district: number;
  /** Handler of a region's edge, which is built later. */
  edgeHandler: (region: RegionIndex) => number;
  /** Handler for calls of a region's services by consumers, which is built later. */
  consumerHandler: (region: RegionIndex) => number;
  sharedQueues: SharedQueues;
  timeline: TimelineLog;
}

/** An IDC, one district: the sets that live in it. */
export class IdcDistrict {
  readonly idc: PlannedIdc;
  readonly sim: Simulation;
  readonly schedule: FaultSchedule;
  readonly cells: readonly SetCell[];
  readonly door: SetGateway;
  readonly timeline: TimelineLog;
  /** The number of the district, which is also the campus' location. */
  readonly district: number;
  private readonly alike: AlikeSets;
  /** Age of the data that stale reads returned [ms]. */
  staleness = new Histogram();

  constructor(options: IdcOptions) {
    const { params, federation, index, district } = options;
    const { scenario, plan, seed } = params;
    this.idc = plan.idcs[index];
    this.district = district;
    this.sim = federation.district(district);
    this.schedule = new FaultSchedule(this.sim);
    this.timeline = options.timeline;
    const own = plan.sets.filter(({ idc }) => idc === index);
    this.alike = new AlikeSets(own.length);
    const callForConsumer = callsOfCampus(
      federation,
      district,
      params.paths,
      options.consumerHandler,
      () => cells,
    );
    const campusLimits = new Map<string, PartnerLimits>();
    const cells: (SetCell | undefined)[] = plan.sets.map((set) =>
      set.idc === index
        ? makeSetCell({
            ...this.alike.placeOf(own.indexOf(set)),
            params,
            set,
            sim: this.sim,
            staleness: this.staleness,
            timeline: this.timeline,
            callForConsumer,
            campusLimits,
          })
        : undefined,
    );
    this.cells = cells.filter((cell) => cell !== undefined);
    const { group } = scenario.packets;
    this.door = new SetGateway({
      federation,
      district,
      region: this.idc.region,
      edgeHandler: options.edgeHandler,
      cells,
      service: new SetService(this.sim, this.cells, keptShares(scenario, params.steps.length)),
      fanOut: new FanOut({
        ...group,
        users: scenario.regions.map(({ users }) => users),
        size: compileDistribution(group.members),
        sizeDraws: new QuasiRandomDraws(params.k, GOLDEN, openStream(seed, `group-sizes/${this.idc.id}`)),
        stream: openStream(seed, `groups/${this.idc.id}`),
      }),
      campusDelayMs: scenario.network.campusDelay,
      own: this.ownWork(options, cells),
    });
  }

  /** Begins the measured time after the warm-up. */
  beginCounting(): void {
    this.staleness = new Histogram();
    for (const cell of this.cells) cell.beginCounting(this.staleness);
  }

  /** How the sets process the scenario's own requests; undefined without own requests. */
  private ownWork({ params, district, sharedQueues }: IdcOptions, cells: readonly (SetCell | undefined)[]) {
    const { own, seed, salt } = params;
    if (own === undefined || this.cells.length === 0) return undefined;
    const { program } = own;
    const outbox = sharedQueues.outboxOf(district);
    const publisher = setsAsPublisher(district);
    const stream = openStream(seed, `own/${this.idc.id}`);
    const confirmations = makeConfirmations(params, outbox, cells);
    return (isLost: () => boolean, answer: (visit: Visit) => void) =>
      new SetWork({
        sim: this.sim,
        program,
        cells,
        isLost,
        answer,
        outbox,
        confirmations,
        publisher,
        stream,
        salt,
      });
  }

  /** Starts the sets' regular tasks: load measurements, expiry, reconciliation. */
  start(params: WorldParams): void {
    const { ladder, regions } = params.scenario;
    const { every: everyMs, catchUp: catchUpMs } = ladder;
    const checks = this.cells.map((cell) => new LadderCheck(cell, this.sim, params));
    const showChecks = Math.max(1, Math.round(catchUpMs / everyMs));
    const region = (regions[this.idc.region] as { id: string }).id;
    for (const cell of this.cells)
      takeRungsByHand(params.scenario, region, this.schedule, cell.degradation, cell.parts.ladder);
    const tick = this.sim.register(() => {
      const nowMs = this.sim.now;
      this.alike.check(this.cells, nowMs);
      this.cells.forEach((cell, i) => {
        // A refund is a write, too, so it waits until the database is up.
        if (!this.door.lost && !cell.databaseFaults.isDown) cell.parts.engine.expireUntil(nowMs);
        const check = checks[i];
        check.take(everyMs);
        cell.degradation.updateRules(nowMs, check.logicUtilisation, check.utilisation, check.figures);
        this.door.showLate(cell, nowMs, showChecks);
      });
      if (nowMs + everyMs <= params.endMs) this.sim.after(everyMs, tick);
    }, "ladder");
    this.sim.after(everyMs, tick);
    for (const { parts } of this.cells)
      for (const { passes } of parts.office.books) for (const pass of passes) pass.start(params.endMs);
  }

  /** Records when the database of each set accepts no writes, from `fromMs` on. */
  watchDatabases(params: WorldParams, fromMs: number): void {
    const { sim, district } = this;
    for (const { parts, databaseFaults } of this.cells) {
      const acceptsWrites = () =>
        isServedAt(params, district, sim.now) &&
        !databaseFaults.isDown &&
        parts.replicas.acceptsWritesAt(sim.now);
      watchFailures(
        sim,
        Math.max(fromMs, params.plan.sets[parts.index].joinsAtMs),
        acceptsWrites,
        databaseFaults.failures,
      );
    }
  }

  /** Updates the books of all sets to the current time. */
  catchUp(): void {
    for (const { parts } of this.cells) parts.office.catchUp();
  }

  /** Number of events of the sets' books, which the district does not count. */
  get bookEvents(): number {
    return this.cells.reduce((sum, { parts }) => sum + parts.office.sim.eventsFired, 0);
  }

  /** Sets the region that serves these sets from now on; undefined: they are down, and answer no call. */
  serveIn(region: RegionIndex | undefined): void {
    this.door.lost = region === undefined;
    if (region !== undefined) this.door.region = region;
    else for (const { parts } of this.cells) parts.engine.databaseFailed();
  }

  /** Whether all credits and records are written, and all packets shown. */
  atRest(): boolean {
    return this.cells.every(
      ({ parts, degradation }) =>
        degradation.unshown.length === 0 &&
        parts.office.books.every(({ centre }) => centre.isRightAt(this.sim.now)),
    );
  }
}

/** For about this long, a set's share of new orders determines its share of the work [ms]. */
const FOLLOWS_MS = 20_000;
/** A set whose share of new orders halves within this time has been masked, or is returning [ms]. */
const TURNS_MS = 5_000;
/** How long a set must be free of errors before it shares load estimates with the other sets again [ms]. */
const APART_MS = 10_000;
/**
 * A mask moves only a scenario's requests with `home: new`, so the set's other visits hide it. A cumulative sum (Page 1954) tests whether the
 * set gets `ratio` times its share of these requests. Chance reaches `proves` about once in 10,000 requests.
 */
const SHUNNED = { ratio: 1 / 4, proves: 9 };

/** The sets of a campus that behave alike, and the share of the total work that each has at scale 1/k. */
class AlikeSets {
  private readonly logic: SharedLoad;
  private readonly commits: SharedLoad;
  /**
   * By set: orders created in total, recently and since the last update; failed calls; until when it is handled
   * separately [ms].
   */
  private readonly created: Float64Array;
  private readonly recent: Float64Array;
  private readonly newest: Float64Array;
  private readonly failedCalls: Float64Array;
  private readonly apartUntilMs: Float64Array;
  /** By set: the visits of requests with `home: new` at the last update, and the evidence that it lacks them. */
  private readonly newVisits: Float64Array;
  private readonly evidence: Float64Array;
  private readonly logicWeights: Float64Array;
  private readonly commitWeights: Float64Array;
  private checkedMs = 0;

  constructor(sets: number) {
    this.logic = new SharedLoad(sets);
    this.commits = new SharedLoad(sets);
    this.created = new Float64Array(sets);
    this.recent = new Float64Array(sets);
    this.newest = new Float64Array(sets);
    this.failedCalls = new Float64Array(sets);
    this.apartUntilMs = new Float64Array(sets);
    this.newVisits = new Float64Array(sets);
    this.evidence = new Float64Array(sets);
    this.logicWeights = new Float64Array(sets);
    this.commitWeights = new Float64Array(sets);
  }

  /** The positions of a set in the loads of its campus. */
  placeOf(part: number): { logicLoad: PlaceInLoad; commitLoad: PlaceInLoad } {
    return { logicLoad: this.logic.placeOf(part), commitLoad: this.commits.placeOf(part) };
  }

  /** Updates the shares from the sets' figures since the last call. */
  check(cells: readonly SetCell[], nowMs: number): void {
    const { created, recent, newest, failedCalls, apartUntilMs } = this;
    const recentFades = Math.exp((this.checkedMs - nowMs) / FOLLOWS_MS);
    const newestFades = Math.exp((this.checkedMs - nowMs) / TURNS_MS);
    this.checkedMs = nowMs;
    let recentSum = 0;
    let newestSum = 0;
    let newVisits = 0;
    for (let set = 0; set < cells.length; set++) {
      const cell = cells[set];
      const more = cell.created - created[set];
      created[set] = cell.created;
      recentSum += recent[set] = recent[set] * recentFades + more;
      newestSum += newest[set] = newest[set] * newestFades + more;
      newVisits += cell.newVisits - this.newVisits[set];
    }
    const halved = newestSum / recentSum / 2;
    for (let set = 0; set < cells.length; set++) {
      const cell = cells[set];
      const failed = cell.unavailable + cell.expired;
      const isShunned = this.testShunned(set, cell, (newVisits * recent[set]) / recentSum || 0);
      const turns = isShunned || newest[set] < halved * recent[set];
      if (failed > failedCalls[set] || cell.isImpaired || turns) apartUntilMs[set] = nowMs + APART_MS;
      failedCalls[set] = failed;
      const { overload, writes } = cell.parts;
      const weight = nowMs < apartUntilMs[set] ? 0 : recent[set];
      // Requests that a set rejects at once cause no work.
      this.logicWeights[set] = weight * (1 - overload.rejectShare);
      this.commitWeights[set] = this.logicWeights[set] * (1 - writes.rejectShare);
    }
    this.logic.deal(this.logicWeights);
    this.commits.deal(this.commitWeights);
  }

  /** Compares a set's new visits since the last update with the expected number. Returns whether it lacks most of them. */
  private testShunned(set: number, { newVisits }: SetCell, expected: number): boolean {
    const { ratio, proves } = SHUNNED;
    const gain = expected * (1 - ratio) + (newVisits - this.newVisits[set]) * Math.log(ratio);
    this.newVisits[set] = newVisits;
    this.evidence[set] = Math.min(proves, Math.max(0, this.evidence[set] + gain));
    return this.evidence[set] === proves;
  }
}
