import type { Simulation } from "../../kernel/simulation.ts";
import { NO_NODE } from "../base/ring.ts";
import { Itinerary, type Node, PATH_END } from "./itinerary.ts";
import type { LabLink } from "./lab-link.ts";
import type { LabPackets } from "./lab-packets.ts";
import type { LabReplicaGroup } from "./lab-replica-group.ts";
import type { LabSource } from "./lab-source.ts";
import { LabStation } from "./lab-station.ts";
import type { Fate, LostHow, PassageEnd, Silence } from "./passage.ts";
import type { RequestSlots } from "./request-slots.ts";

/** The stop of a request that is between two stops. */
const BETWEEN = -1;

/** A stop on a path. */
export type Stop = LabStation | LabReplicaGroup | LabLink | LabPackets;

interface WayOptions {
  sim: Simulation;
  slots: RequestSlots;
  stops: readonly Stop[];
  sources: readonly LabSource[];
  /** A request has ended, one way or another. */
  onOver: (ending: PassageEnd) => void;
}

/** Moves requests from stop to stop, and counts them at each stop and source. */
export class LabRouter {
  private readonly sim: Simulation;
  private readonly slots: RequestSlots;
  private readonly stops: readonly Stop[];
  private readonly sources: readonly LabSource[];
  private readonly onOver: WayOptions["onOver"];
  private readonly arrivalHandler: number;
  /** The last request that ended. */
  private readonly ending: PassageEnd;
  /** By request: the fork that it is one way of, and the fork that it waits for. */
  private readonly partOf = new Map<number, Fork>();
  private readonly waitsFor = new Map<number, Fork>();

  constructor({ sim, slots, stops, sources, onOver }: WayOptions) {
    this.sim = sim;
    this.slots = slots;
    this.stops = stops;
    this.sources = sources;
    this.onOver = onOver;
    this.arrivalHandler = sim.register((request) => this.goOn(request), "arrivals at a next stop");
    this.ending = {
      source: sources[0],
      user: 0,
      number: 0,
      beganMs: 0,
      waitedMs: 0,
      attempts: 1,
      outcome: "done",
      at: "",
    };
  }

  /** Starts a request that has its slot. */
  begin(request: number, source: LabSource): void {
    this.go(request, source, source.itinerary.first, true);
  }

  /** Whether a request, or one of its ways, arrives at a stop at this instant and has not had its turn yet. */
  isArriving(request: number): boolean {
    const fork = this.waitsFor.get(request);
    if (fork === undefined) return this.slots.stop[request] === BETWEEN;
    return [...fork.out].some((way) => this.isArriving(way));
  }

  /** A request was served at a stop. */
  leave(request: number, stopNumber: number): void {
    const { slots } = this;
    const { passage, waitMs, sojournMs } = this.stops[stopNumber];
    if (slots.counts[request] === 1) passage.finish(waitMs, sojournMs);
    if (slots.isGone[request] === 1) {
      this.discard(request);
      return;
    }
    slots.waitedMs[request] = slots.waitedMs[request] + waitMs;
    this.go(request, this.sourceOf(request), slots.next[request]);
  }

  /** A stop refuses a request, and the client learns of it at once. */
  sendAway(request: number, stopNumber: number, why: LostHow): void {
    if (this.slots.counts[request] === 1) this.stops[stopNumber].passage[why]++;
    this.refuse(request, why, this.idOf(stopNumber));
  }

  /** A request ends at a stop silently: a client with a deadline still waits. */
  vanish(request: number, stopNumber: number, why: Silence): void {
    const { slots } = this;
    const { passage, waitMs } = this.stops[stopNumber];
    const isCounted = slots.counts[request] === 1;
    slots.waitedMs[request] = slots.waitedMs[request] + (why === "abandoned" ? waitMs : 0);
    if (isCounted && why === "abandoned") passage.abandon(waitMs);
    else if (isCounted) passage.lost++;
    if (this.sourceOf(request).client === undefined) this.refuse(request, why, this.idOf(stopNumber));
    else this.fallSilent(request);
  }

  /** The client withdraws a request. It leaves a queue at once; elsewhere it ends after the present stop. */
  withdraw(request: number): void {
    const { slots } = this;
    slots.isGone[request] = 1;
    const fork = this.waitsFor.get(request);
    if (fork !== undefined) {
      fork.release();
      for (const way of fork.out) this.withdraw(way);
      this.discard(request);
      return;
    }
    const stop = this.stops[slots.stop[request]];
    if (!(stop instanceof LabStation) || !stop.withdraw(request)) return;
    if (slots.counts[request] === 1) stop.passage.abandon(stop.waitMs);
    this.discard(request);
  }

  /** Number of requests at each stop. One with several parallel ways counts at the stop of each. */
  present(): number[] {
    const present = this.stops.map(() => 0);
    for (const request of this.slots.taken())
      if (!this.waitsFor.has(request)) present[this.slots.stop[request]]++;
    return present;
  }

  private idOf(stopNumber: number): string {
    return this.stops[stopNumber].id;
  }

  private sourceOf(request: number): LabSource {
    return this.sources[this.slots.source[request]];
  }

  /** The turn of a request that waited between two stops. */
  private goOn(request: number): void {
    const { slots } = this;
    if (slots.isGone[request] === 1) this.discard(request);
    else this.go(request, this.sourceOf(request), slots.next[request], true);
  }

  /**
   * @param hasTurn whether it is the source's turn to arrive. If not, events of this instant that come first are let pass:
   * departures, and more urgent arrivals
   */
  private go(request: number, source: LabSource, from: number, hasTurn = false): void {
    const { arrivals } = source;
    let node = from;
    while (node !== PATH_END) {
      const step = source.itinerary.nodes[node];
      if (!hasTurn && step.kind !== "branch" && arrivals.nextTime() === arrivals.now) {
        this.slots.stop[request] = BETWEEN;
        this.slots.next[request] = node;
        arrivals.at(arrivals.now, this.arrivalHandler, request);
        return;
      }
      switch (step.kind) {
        case "visit":
          this.visit(request, step.stop, step.next);
          return;
        case "choose": {
          const place = step.choice.pick(this.slots.user[request]);
          if (place === NO_NODE) this.refuse(request, "refused", "");
          else this.visit(request, step.stops[place], step.next);
          return;
        }
        case "branch":
          node = Itinerary.draw(step);
          break;
        case "fork":
          this.fork(request, source, step);
          return;
      }
    }
    this.arriveAtEnd(request, source);
  }

  private visit(request: number, stopNumber: number, next: number): void {
    const { slots } = this;
    slots.stop[request] = stopNumber;
    slots.next[request] = next;
    const stop = this.stops[stopNumber];
    if (slots.counts[request] === 1) stop.passage.offered++;
    const why = stop.arrive(request);
    if (why !== undefined) this.sendAway(request, stopNumber, why);
  }

  /** Splits a request into parallel ways, each a request of its own. */
  private fork(request: number, source: LabSource, { to, need, next }: Node & { kind: "fork" }): void {
    const { slots } = this;
    const fork = new Fork(request, need, next);
    this.waitsFor.set(request, fork);
    const ways = to.map(() => {
      const way = slots.takeLike(request, this.sim.now);
      this.partOf.set(way, fork);
      fork.out.add(way);
      return way;
    });
    // All ways exist before the first begins, because it may be refused at once.
    for (const [i, way] of ways.entries()) this.go(way, source, to[i], true);
  }

  private arriveAtEnd(request: number, source: LabSource): void {
    const { slots } = this;
    const fork = this.partOf.get(request);
    if (fork !== undefined) {
      this.join(request, fork, source);
      return;
    }
    if (source.goesAgain()) {
      this.go(request, source, source.itinerary.first);
      return;
    }
    const ending = this.endingOf(request, source, "done", "");
    const { client } = source;
    const owner = slots.owner[request];
    // False for an attempt that its client has given up.
    const isWanted = client === undefined || client.answered(owner, request, ending);
    slots.giveBack(request, this.sim.now);
    if (isWanted) this.onOver(ending);
  }

  /** One way of a fork is done. */
  private join(way: number, fork: Fork, source: LabSource): void {
    this.discard(way);
    if (fork.isOver) return;
    if (--fork.need === 0) this.go(this.wakeFor(fork, way), source, fork.next);
    else this.waitForRest(fork, way);
  }

  /** Lets an undecided fork wait after the end of `way`. If only silent ways remain, its request falls silent, too. */
  private waitForRest(fork: Fork, way: number): void {
    if (fork.out.size === 0) this.fallSilent(this.wakeFor(fork, way));
  }

  /** A request ends unserved, and the client knows. */
  private refuse(request: number, why: LostHow | Silence, at: string): void {
    const { slots } = this;
    const fork = this.partOf.get(request);
    if (fork !== undefined || slots.isGone[request] === 1) {
      this.discard(request);
      if (fork === undefined || fork.isOver) return;
      if (fork.isHopeless) this.refuse(this.wakeFor(fork, request), why, at);
      else this.waitForRest(fork, request);
      return;
    }
    const { client } = this.sourceOf(request);
    const ending = this.endingOf(request, this.sourceOf(request), why, at);
    const owner = slots.owner[request];
    slots.giveBack(request, this.sim.now);
    if (client === undefined) this.onOver(ending);
    else if (why === "refused" || why === "shed") client.refused(owner, request, why, at);
  }

  /** A request ends unserved, and the client does not know. */
  private fallSilent(request: number): void {
    const fork = this.partOf.get(request);
    if (fork === undefined) {
      this.sourceOf(request).client?.fellSilent(this.slots.owner[request], request);
      this.discard(request);
      return;
    }
    this.discard(request);
    fork.silent++;
    if (!fork.isOver) this.waitForRest(fork, request);
  }

  private endingOf(request: number, source: LabSource, outcome: Fate, at: string): PassageEnd {
    const { ending, slots } = this;
    ending.source = source;
    ending.user = slots.user[request];
    ending.number = slots.number[request];
    ending.beganMs = slots.beganMs[request];
    ending.waitedMs = slots.waitedMs[request];
    ending.attempts = 1;
    ending.outcome = outcome;
    ending.at = at;
    return ending;
  }

  /** Returns the request of a fork that `way` has just decided. The wait of that way becomes the wait of the request. */
  private wakeFor(fork: Fork, way: number): number {
    const request = fork.release();
    this.slots.waitedMs[request] += this.slots.waitedMs[way];
    this.waitsFor.delete(request);
    return request;
  }

  /** Frees a slot without telling the client. */
  private discard(request: number): void {
    this.partOf.get(request)?.out.delete(request);
    this.partOf.delete(request);
    this.waitsFor.delete(request);
    this.slots.giveBack(request, this.sim.now);
  }
}

/** No request. */
const NONE = -1;

/** A request that waits for some or all of its parallel ways. */
class Fork {
  /** How many more ways must be done. */
  need: number;
  /** The node where the request then continues. */
  readonly next: number;
  /** The ways that are not done. */
  readonly out = new Set<number>();
  /** Number of ways that ended silently, for which the client still waits. */
  silent = 0;
  /** The request that waits; NONE once it has continued or ended. */
  private waits: number;

  constructor(request: number, need: number, next: number) {
    this.waits = request;
    this.need = need;
    this.next = next;
  }

  /** Whether nobody waits for the remaining ways. */
  get isOver(): boolean {
    return this.waits === NONE;
  }

  /** Whether the client knows that too few ways are left to succeed. */
  get isHopeless(): boolean {
    return this.out.size + this.silent < this.need;
  }

  /** Ends the waiting, and returns the request that waited. */
  release(): number {
    const request = this.waits;
    this.waits = NONE;
    return request;
  }
}
