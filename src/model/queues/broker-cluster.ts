import { bisectRight, range, sort } from "d3-array";
import type { Span } from "../../result/span.ts";
import type { QueueSpec } from "../../scenario/parts/queues.ts";
import { NEVER } from "../base/never.ts";
import { during, Steps, turnsOf } from "../network/step-function.ts";
import { scattered } from "../services/scattered.ts";
import { partitionOfUser } from "./partitions.ts";

/** States of a broker, and of the partitions that it serves. A broker that hangs keeps its connections and its memory. */
export const UP = 0;
export const HUNG = 1;
export const CRASHED = 2;

/** From this number of brokers on, a queue without partitions needs a majority of them. Two are a pair with a standby. */
const QUORUM_MIN = 3;

/**
 * When the brokers of a queue serve it, during the whole run. A queue without partitions has one leader. Otherwise each of the first
 * brokers leads some partitions, and gets them back when it returns. With `minInsyncReplicas`, every broker has a copy of each partition, and
 * writes wait for all copies that seem to be in sync, as in Kafka with acks=all.
 */
export class BrokerCluster {
  /** By first leader: the state of its partitions. */
  readonly outages: readonly Steps[];
  /** When a broker takes over from another [ms]. */
  readonly failoversMs: number[] = [];
  /** The periods in which a broker is lost, but the others have not noticed that yet. */
  readonly undetectedLosses: readonly Span[];
  private readonly spec: QueueSpec;
  private readonly routing: Parameters<typeof partitionOfUser>[0];
  private readonly states: readonly Steps[];
  private readonly needsMajority: boolean;
  /** By first leader: the broker that leads its partitions. */
  private readonly leaders: Steps[] = [];

  /** @param states by broker */
  constructor(spec: QueueSpec, states: readonly Steps[]) {
    const hasPartitions = spec.consumersMax !== undefined;
    this.spec = spec;
    this.routing = { ...spec, ordered: spec.order === "user" };
    this.states = states;
    this.needsMajority = !hasPartitions && states.length >= QUORUM_MIN;
    this.undetectedLosses = states
      .flatMap((state) => new Steps(turnsOf([state]), (atMs) => (state.at(atMs) === UP ? 0 : 1)).periodsOf(1))
      .map(({ fromMs, toMs }) => ({ fromMs, toMs: Math.min(toMs, fromMs + spec.brokers.failover) }));
    const leading = hasPartitions ? Math.min(spec.partitions, states.length) : 1;
    this.outages = range(leading).map((first) => this.follow(first, hasPartitions));
  }

  /** The periods in which the number of living brokers passes a test. */
  periodsWith(test: (living: number) => boolean): Span[] {
    return new Steps(turnsOf(this.states), (atMs) => Number(test(this.livingAt(atMs).length))).periodsOf(1);
  }

  private livingAt(atMs: number): number[] {
    return range(this.states.length).filter((broker) => this.states[broker].at(atMs) === UP);
  }

  /** Follows the leaders of some partitions through the run, and returns the state of these partitions. */
  private follow(first: number, returns: boolean): Steps {
    const { states } = this;
    const { failover, minInsyncReplicas } = this.spec.brokers;
    const needed = this.needsMajority ? Math.floor(states.length / 2) + 1 : (minInsyncReplicas ?? 1);
    const waitsForCopy = during(minInsyncReplicas === undefined ? [] : this.undetectedLosses);
    const timesMs = sort(new Set(turnsOf(states).flatMap((atMs) => [atMs, atMs + failover])));
    /** By number of `timesMs` that have passed. The moments of an outage share their record, because its end decides its state. */
    const moments = [{ leader: first, outage: { state: UP } }];
    let lostMs = NEVER;
    for (const atMs of timesMs) {
      let { leader, outage } = moments[moments.length - 1];
      const living = this.livingAt(atMs);
      const canServe = living.length >= needed;
      if (returns && living.includes(first)) leader = first;
      lostMs = living.includes(leader) ? NEVER : Math.min(lostMs, atMs);
      if (canServe && atMs >= lostMs + failover) {
        leader = living.find((broker) => broker > leader) ?? living[0];
        lostMs = NEVER;
        outage.state = CRASHED;
        this.failoversMs.push(atMs);
      }
      if (canServe && lostMs === NEVER && waitsForCopy.at(atMs) === 0) outage = { state: UP };
      else if (outage.state === UP) outage = { state: HUNG };
      if (states[leader].at(atMs) === CRASHED) outage.state = CRASHED;
      moments.push({ leader, outage });
    }
    const momentAt = (atMs: number) => moments[bisectRight(timesMs, atMs)];
    this.leaders.push(new Steps(timesMs, (atMs) => momentAt(atMs).leader));
    return new Steps(timesMs, (atMs) => momentAt(atMs).outage.state);
  }

  /**
   * The broker to which a publisher sends a user's message. That is the leader, except in a cluster with a majority: its clients are spread
   * over all brokers that they take for alive.
   */
  brokerOf(user: number, atMs: number): number {
    if (!this.needsMajority) return this.leaders[this.firstLeaderOf(user)].at(atMs);
    const { states } = this;
    const { sessionTimeout = NEVER } = this.spec;
    const usual = scattered(user) % states.length;
    for (let step = 0; step < states.length; step++) {
      const broker = (usual + step) % states.length;
      const state = states[broker].at(atMs);
      if (state === UP || (state === HUNG && atMs < states[broker].sinceMs(atMs) + sessionTimeout))
        return broker;
    }
    return usual;
  }

  /** Whether a message that is sent at atMs reaches a broker, so that it may be stored after its publisher has given up. */
  accepts(user: number, atMs: number): boolean {
    return this.states[this.brokerOf(user, atMs)].at(atMs) !== CRASHED;
  }

  /** When the queue stores a user's message whose publisher tries from atMs on [ms]; Infinity if never. */
  storedMs(user: number, atMs: number): number {
    const outage = this.outages[this.firstLeaderOf(user)];
    if (this.needsMajority) {
      const entry = this.states[this.brokerOf(user, atMs)];
      return nextUpMs(outage, entry.at(atMs) === HUNG ? nextUpMs(entry, atMs) : atMs);
    }
    let storedMs = nextUpMs(outage, atMs);
    if (storedMs === atMs || this.routing.ordered === true) return storedMs;
    // The publisher turns to another partition, at once if it has noticed the loss before.
    const { publishTimeout } = this.spec.brokers;
    const turnMs = atMs < outage.sinceMs(atMs) + publishTimeout ? atMs + publishTimeout : atMs;
    for (const other of this.outages) storedMs = Math.min(storedMs, nextUpMs(other, turnMs));
    return storedMs;
  }

  private firstLeaderOf(user: number): number {
    return this.outages.length === 1 ? 0 : partitionOfUser(this.routing, user) % this.outages.length;
  }
}

/** The first time from atMs on at which a state is UP [ms]; Infinity if never. */
function nextUpMs({ fromMs, values }: Steps, atMs: number): number {
  for (let i = bisectRight(fromMs, atMs) - 1; i < values.length; i++)
    if (values[i] === UP) return Math.max(atMs, fromMs[i]);
  return NEVER;
}
