import type { Simulation } from "../../kernel/simulation.ts";
import type { LabScenario } from "../../scenario/lab/lab-scenario.ts";
import { everyStep } from "../../scenario/lab/path.ts";
import type { ChoosableStations } from "./choice.ts";
import { Itinerary } from "./itinerary.ts";
import { LabClock } from "./lab-clock.ts";
import { LabLink } from "./lab-link.ts";
import { LabPackets } from "./lab-packets.ts";
import { LabReplicaGroup } from "./lab-replica-group.ts";
import { LabSet } from "./lab-set.ts";
import { LabSource } from "./lab-source.ts";
import { LabStation } from "./lab-station.ts";
import type { PassageEnd } from "./passage.ts";
import { RequestSlots } from "./request-slots.ts";
import { LabRouter, type Stop } from "./way.ts";

interface LabWorldOptions {
  /** First width of the windows of the time series [ms]; default 1. */
  windowMs?: number;
  /** Called when a request begins, with its source and its number in the order of beginning. */
  onBeginning?: ((source: LabSource, number: number, nowMs: number) => void) | undefined;
  /** Called when a request ends. The record is reused for the next. */
  onEnding?: ((ending: PassageEnd, nowMs: number) => void) | undefined;
}

/** By stop: requests there at a moment, and how many of those that count have arrived so far. */
interface Checkpoint {
  atMs: number;
  stops: readonly { id: string; present: number; offered: number }[];
}

/**
 * One replication of a lab: sources send requests along their paths of stations, replica groups, links and packets.
 *
 * Requests are numbered as they begin. The first `warmup` do not count; the next `requests` do. Time averages run from
 * the moment the first of these begins (0 without a warm-up) to that when the first after them does. Sources then go
 * on until all that count have ended, so that the last of them meet the same traffic as the first.
 */
export class LabWorld {
  readonly stations: readonly LabStation[];
  readonly replicaGroups: readonly LabReplicaGroup[];
  readonly links: readonly LabLink[];
  readonly packets: readonly LabPackets[];
  readonly sources: readonly LabSource[];
  /** Simulated time that counts [ms]. */
  countedMs = 0;
  /** Time series, up to the end of the time that counts. */
  readonly quantities: readonly Quantity[];
  readonly samples: LabSampler;

  /** Levels when half of the requests that count have begun, and when all have: they show whether queues grow. */
  readonly checkpoints: Checkpoint[] = [];

  /** The stops of paths: stations, replica groups, links, packets. */
  private readonly stops: readonly Stop[];
  private readonly sim: LabClock["ends"];
  private readonly slots = new RequestSlots();
  private readonly way: LabRouter;
  private readonly warmup: number;
  private readonly requests: number;
  private begun = 0;
  private underWay = 0;
  private countingSinceMs = 0;

  private readonly onBeginning: LabWorldOptions["onBeginning"];
  private readonly onEnding: LabWorldOptions["onEnding"];

  constructor(
    scenario: LabScenario,
    seed: string,
    { windowMs = 1, onBeginning, onEnding }: LabWorldOptions = {},
  ) {
    this.onBeginning = onBeginning;
    this.onEnding = onEnding;
    const clock = new LabClock(scenario);
    this.sim = clock.ends;
    this.warmup = scenario.run.warmup;
    this.requests = scenario.run.requests;
    const { stations, replicaGroups, links, packets } = this.makeStops(scenario, seed, clock);
    this.stations = stations;
    this.replicaGroups = replicaGroups;
    this.links = links;
    this.packets = packets;
    this.stops = [...stations, ...replicaGroups, ...links, ...packets];
    this.sources = this.makeSources(scenario, seed, clock);
    const { sim, slots, stops, sources } = this;
    this.way = new LabRouter({ sim, slots, stops, sources, onOver: (ending) => this.over(ending) });
    this.quantities = quantitiesOf(this);
    const reads = this.quantities.map(({ read }) => read);
    this.samples = new LabSampler(clock.boundaries, reads, windowMs);
    if (this.warmup === 0) this.beginCounting();
  }

  /** All stops of paths. Each reports the end of a request's visit with its index. */
  private makeStops(scenario: LabScenario, seed: string, clock: LabClock) {
    const { slots: requests } = this;
    const classes = 1 + Math.max(...scenario.sources.map(({ priority }) => priority));
    const mayWithdraw = scenario.sources.some(({ client }) => client?.withdraw === true);
    let stops = 0;
    const nextStop = () => {
      const stop = stops++;
      return {
        onDone: (request: number) => this.way.leave(request, stop),
        onAbandoned: (request: number) => this.way.vanish(request, stop, "abandoned"),
        onLost: (request: number) => this.way.vanish(request, stop, "lost"),
        onShed: (request: number) => this.way.sendAway(request, stop, "shed"),
        onRefused: (request: number) => this.way.sendAway(request, stop, "refused"),
      };
    };
    const onRings = stationsOnRings(scenario.sources);
    const stations = scenario.stations.map((plan) => {
      const isOnRing = onRings.includes(plan.id);
      return new LabStation({ clock, plan, classes, seed, requests, mayWithdraw, isOnRing, ...nextStop() });
    });
    const replicaGroups = scenario.replicaGroups.map(
      (plan) => new LabReplicaGroup({ clock, plan, seed, requests, ...nextStop() }),
    );
    const links = scenario.links.map((plan) => new LabLink({ clock, plan, seed, ...nextStop() }));
    const packets = scenario.sets.flatMap((plan) => {
      const set = new LabSet({ sim: clock.databases, plan, seed });
      return plan.packets.map(
        (packetsPlan) => new LabPackets({ clock, seed, requests, set, plan: packetsPlan, ...nextStop() }),
      );
    });
    return { stations, replicaGroups, links, packets };
  }

  private makeSources(scenario: LabScenario, seed: string, clock: LabClock): LabSource[] {
    const ids = this.stops.map(({ id }) => id);
    const stopOf = (id: string) => ids.indexOf(id);
    const among = (stops: readonly number[]) => choosable(stops.map((i) => this.stations[i]));
    const usersAreTold = asksForUsers(scenario);
    return scenario.sources.map(
      (plan, i) =>
        new LabSource({
          clock,
          plan,
          load: scenario.traffic?.load ?? 1,
          itinerary: new Itinerary({ plan, seed, stopOf, among }),
          seed,
          requests: this.warmup + this.requests,
          usersAreTold,
          onRequest: (user) => this.begin(i, user),
          onAttempt: (request, user, counts) => this.attempt(i, request, user, counts),
          onLost: (ending) => this.over(ending),
          onWithdrawn: (request) => this.way.withdraw(request),
          isArriving: (request) => this.way.isArriving(request),
        }),
    );
  }

  /** Whether the time that counts is over, and all requests that count have ended with the reads of their writes. */
  get finished(): boolean {
    if (this.begun <= this.warmup + this.requests || this.underWay > 0) return false;
    return this.replicaGroups.every(({ pendingReads }) => pendingReads === 0);
  }

  /**
   * Whether the lab is too overloaded for all counted requests to end: since the last of them began, more requests have begun than in
   * the whole run before.
   */
  get stuck(): boolean {
    return this.underWay > 0 && this.begun > 2 * (this.warmup + this.requests) + STUCK_SPARE;
  }

  /** Whether the sources ended before the run was complete: no event is left. */
  get dry(): boolean {
    return this.sim.pending === this.samples.pending && !this.finished;
  }

  /** Requests that count and have not ended. */
  get inFlight(): number {
    return this.underWay;
  }

  /** Ends the time that counts of a run whose sources have ended, at its last departure. */
  endDry(): void {
    this.endCounting(this.slots.givenBackMs);
  }

  /** Requests begun so far, of those that count and the warm-up's. */
  get progress(): number {
    return Math.min(this.begun, this.warmup + this.requests);
  }

  get nowMs(): number {
    return this.sim.now;
  }

  get eventsFired(): number {
    return this.sim.eventsFired;
  }

  /** Simulates until ms; false if `pause`, which is called now and then, stopped it earlier. */
  runUntil(ms: number, pause?: () => boolean): boolean {
    return this.sim.runUntil(ms, pause);
  }

  private begin(sourceNumber: number, user: number): void {
    const number = this.begun++;
    if (number === this.warmup && this.warmup > 0) this.beginCounting();
    if (number === this.warmup + (this.requests >> 1)) this.addCheckpoint();
    if (number === this.warmup + this.requests) {
      this.addCheckpoint();
      this.endCounting(this.sim.now);
    }
    const counts = number >= this.warmup && number < this.warmup + this.requests;
    const source = this.sources[sourceNumber];
    source.begun++;
    this.onBeginning?.(source, number, this.sim.now);
    if (counts) {
      this.underWay++;
      source.passage.offered++;
    }
    if (source.client !== undefined) {
      source.client.begin(number, user, counts);
      return;
    }
    const slot = this.slots.take(sourceNumber, source.priority, user, counts, this.sim.now);
    this.slots.number[slot] = number;
    this.way.begin(slot, source);
  }

  private attempt(sourceNumber: number, request: number, user: number, counts: boolean): void {
    const source = this.sources[sourceNumber];
    const slot = this.slots.take(sourceNumber, source.priority, user, counts, this.sim.now);
    this.slots.owner[slot] = request;
    const identity = source.client?.identityOf(request);
    this.slots.attempt[slot] = identity && { of: identity, grabs: 0 };
    this.slots.number[slot] = source.client?.numberOf(request) ?? 0;
    source.client?.sent(request, slot);
    this.way.begin(slot, source);
  }

  private over(ending: PassageEnd): void {
    const { source, number, outcome, waitedMs } = ending;
    const { passage } = source;
    const counts = number >= this.warmup && number < this.warmup + this.requests;
    const responseMs = this.sim.whole(this.sim.now - ending.beganMs);
    if (counts) this.underWay--;
    if (outcome === "done") {
      source.done++;
      source.blocks.add(number, responseMs);
      if (counts) passage.finish(waitedMs, responseMs);
    } else if (counts && outcome === "abandoned") passage.abandon(waitedMs);
    else if (counts) passage[outcome]++;
    this.onEnding?.(ending, this.sim.now);
    source.ended(ending.user);
  }

  private addCheckpoint(): void {
    const present = this.way.present();
    const stops = this.stops.map(({ id, passage: { offered } }, i) => ({
      id,
      present: present[i] ?? 0,
      offered,
    }));
    this.checkpoints.push({ atMs: this.sim.now, stops });
  }

  private beginCounting(): void {
    this.countingSinceMs = this.sim.now;
    for (const part of [...this.stops, ...this.sources]) part.beginCounting();
  }

  private endCounting(atMs: number): void {
    this.samples.stop();
    this.countedMs = atMs - this.countingSinceMs;
    for (const part of [...this.stops, ...this.sources]) part.endCounting();
  }
}

/** Spare requests, because a few of a short run may stay for long. */
const STUCK_SPARE = 100_000;

/** Whether any part of a lab needs to know a request's user. */
function asksForUsers({ stations, sources }: LabScenario): boolean {
  return (
    stations.some(({ overload, choose }) => overload !== undefined || choose === "ring") ||
    stationsOnRings(sources).length > 0
  );
}

/** The ids of the stations that paths choose by a ring. */
const stationsOnRings = (sources: LabScenario["sources"]): string[] =>
  sources
    .flatMap(({ path }) => everyStep(path))
    .flatMap(({ choose, of = [] }) => (choose === "ring" ? of : []));

function choosable(stations: readonly LabStation[]): ChoosableStations {
  return {
    length: stations.length,
    get masked() {
      return stations.reduce((sum, { isMasked }) => sum + (isMasked ? 1 : 0), 0);
    },
    isMasked: (place) => stations[place]?.isMasked === true,
    presentAt: (place) => stations[place]?.present ?? 0,
  };
}

/** If there would be more windows than this, ten become one. */
const WINDOWS_MAX = 500;
const COARSER = 10;

/**
 * Counters and integrals of a lab, read at the boundaries of windows: what they grow by is what happened in each. Windows
 * become ten times as long whenever there would be more than 500, so that a run of any length has 50 to 500.
 */
class LabSampler {
  /** By quantity: its value at each boundary, from time 0 on. */
  readonly atBoundaries: readonly number[][];

  private readonly sim: Simulation;
  private readonly read: readonly (() => number)[];
  private readonly tick: number;
  private nextEvent = 0;
  private stopped = false;
  private widthMs: number;

  constructor(sim: Simulation, read: readonly (() => number)[], windowMs: number) {
    this.sim = sim;
    this.read = read;
    this.widthMs = windowMs;
    this.atBoundaries = read.map(() => []);
    this.tick = sim.register(() => this.sample(), "samples");
    this.sample();
  }

  get windowMs(): number {
    return this.widthMs;
  }

  /** Its own pending events. */
  get pending(): number {
    return this.stopped ? 0 : 1;
  }

  /** Ends the series. */
  stop(): void {
    this.sim.cancel(this.nextEvent);
    this.stopped = true;
  }

  private sample(): void {
    const [first = []] = this.atBoundaries;
    this.read.forEach((read, i) => void this.atBoundaries[i]?.push(read()));
    if (first.length > WINDOWS_MAX) {
      this.widthMs *= COARSER;
      for (const atBoundaries of this.atBoundaries) {
        const kept = atBoundaries.filter((_, i) => i % COARSER === 0);
        atBoundaries.splice(0, atBoundaries.length, ...kept);
      }
    }
    // Computed from the boundary's number: a sum of widths would add up rounding errors.
    this.nextEvent = this.sim.at(first.length * this.widthMs, this.tick);
  }
}

/** A total that grows with time: a count, or the integral of a level. */
export interface Quantity {
  of: string;
  name: QuantityName;
  /** The value of a growth of 1 a millisecond. Counts are given a second. */
  perMs: number;
  /** Its value now. */
  read: () => number;
}

type QuantityName = "offered" | "attempts" | "done" | "waiting" | "busy";

/** The time series of a lab: goodput and offered load of sources, levels of stations, use of links. */
function quantitiesOf({
  sources,
  stations,
  replicaGroups,
  links,
}: Pick<LabWorld, "sources" | "stations" | "replicaGroups" | "links">): Quantity[] {
  const total = (perMs: number) => (of: string, name: QuantityName, read: () => number) => ({
    of,
    name,
    perMs,
    read,
  });
  const count = total(1000);
  const level = total(1);
  return [
    ...sources.flatMap((source) => [
      count(source.id, "offered", () => source.begun),
      count(source.id, "attempts", () => source.attempts),
      count(source.id, "done", () => source.done),
    ]),
    ...stations.flatMap((station) => [
      level(station.id, "waiting", () => station.levels().waitingMs),
      level(station.id, "busy", () => station.levels().busyMs),
      count(station.id, "done", () => station.levels().done),
    ]),
    ...replicaGroups.map((group) => count(group.id, "done", () => group.done)),
    ...links.flatMap((link) => [
      level(link.id, "busy", () => link.counts().busyMs),
      count(link.id, "done", () => link.counts().done),
    ]),
  ];
}
