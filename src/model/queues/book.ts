import { sum } from "d3-array";
import type { Simulation } from "../../kernel/simulation.ts";
import { BROKERS_MAX } from "../../scenario/parts/queues.ts";
import { NO_LIMIT } from "../../scenario/units/unit.ts";
import { NEVER } from "../base/never.ts";
import type { BrokerCluster } from "./broker-cluster.ts";
import type { MessageCentre } from "./message-centre.ts";
import type { MessageQueue } from "./queue.ts";
import type { Reconciliation } from "./reconciliation.ts";

/** In place of a broker: the message has yet to cross the lines from another region. */
const ON_LINES = BROKERS_MAX;

/** A publisher has a send buffer for each broker, because only messages to one broker arrive in order. */
const sendBufferOf = (publisher: number, broker: number): number => publisher * (BROKERS_MAX + 1) + broker;

/**
 * A book of a set: the messages owed, the queue that delivers them, and the reconciliation that finds missing
 * messages.
 */
export class Book {
  readonly name: string;
  readonly centre: MessageCentre;
  readonly queue: MessageQueue;
  readonly passes: readonly Reconciliation[];
  /** Whether publishers reject requests while the queue is full, or keep their messages for later. */
  readonly refusesWhenFull: boolean;
  /** Whether publishers wait for the brokers, and these if any ever fails. */
  private readonly confirms: boolean;
  private readonly cluster: BrokerCluster | undefined;
  private readonly simulation: Simulation;
  private readonly publishHandler: number;
  private readonly arrivalHandler: number;
  private readonly crossedHandler: number;
  private stops = 0;
  /** Real consumers in all sites of the queue, whether each site takes part, and whether no consumer is left. */
  private consumers: number;
  private sites: readonly boolean[] = [true];
  private isDeserted = false;
  /** Messages that were published a second time, because a retry was not recognised. */
  publishedTwice = 0;
  /** Publications that were rejected because the queue was full. */
  refused = 0;
  /** Publications that no broker confirmed in time, and until when the last of them would have had to wait [ms]. */
  unconfirmed = 0;
  blockedUntilMs = Number.NEGATIVE_INFINITY;
  /** With `confirms`: messages from other regions, and those that have waited noticeably for a busy line or are still on the lines. */
  overLines = 0;
  heldUpOnLines = 0;

  constructor(parts: {
    name: string;
    centre: MessageCentre;
    queue: MessageQueue;
    passes: readonly Reconciliation[];
    refusesWhenFull: boolean;
    cluster?: BrokerCluster | undefined;
    confirms?: boolean | undefined;
    consumers: number;
    simulation: Simulation;
  }) {
    const { centre, queue, simulation } = parts;
    this.name = parts.name;
    this.centre = centre;
    this.queue = queue;
    this.passes = parts.passes;
    this.refusesWhenFull = parts.refusesWhenFull;
    this.confirms = parts.confirms === true;
    this.cluster = this.confirms ? parts.cluster : undefined;
    this.simulation = simulation;
    this.consumers = parts.consumers;
    this.arrivalHandler = simulation.register(
      (buffer) => queue.publishBuffered(buffer),
      `${queue.name} arrival`,
    );
    this.crossedHandler = simulation.register(
      (publisher) => this.crossed(publisher),
      `${queue.name} from afar`,
    );
    this.publishHandler = simulation.register(
      (claim) => queue.publish(simulation.now, claim, centre.userOf(claim)),
      `${queue.name} publish`,
    );
  }

  /** Publishes at atMs a message that credits amountFen to a user. */
  owe(atMs: number, amountFen: number, user: number): void {
    this.simulation.post(atMs, this.publishHandler, this.centre.owe(atMs, atMs, amountFen, user));
  }

  /** Publishes a message of the set's own requests at atMs. */
  send(atMs: number, user: number, about: number): void {
    this.receive(0, user, about, atMs, atMs, atMs);
  }

  noteUnconfirmed(user: number, arrivalMs: number): void {
    this.unconfirmed++;
    this.blockedUntilMs = Math.max(this.blockedUntilMs, this.storedMs(user, arrivalMs));
  }

  /** When the queue has a message that reaches its brokers at arrivalMs [ms]. */
  private storedMs(user: number, arrivalMs: number): number {
    return this.cluster?.storedMs(user, arrivalMs) ?? arrivalMs;
  }

  /**
   * Owes a message of a publisher elsewhere from sentMs on. It is due at dueMs, and waits at the publisher if it arrives later. If arrivalMs
   * is Infinity, it waits for `arrive`.
   */
  receive(
    publisher: number,
    user: number,
    about: number,
    sentMs: number,
    dueMs: number,
    arrivalMs: number,
  ): void {
    const claim = this.centre.owe(sentMs, dueMs, 0, user, publisher);
    this.centre.setAbout(claim, about);
    if (arrivalMs === NEVER) {
      this.queue.bufferMessage(sendBufferOf(publisher, ON_LINES), dueMs, claim, user);
      if (!this.confirms) return;
      this.overLines++;
      this.heldUpOnLines++;
    } else if (this.storedMs(user, arrivalMs) <= dueMs)
      this.simulation.post(dueMs, this.publishHandler, claim);
    else this.holdUntilStored(publisher, dueMs, claim, user, arrivalMs);
  }

  /** The oldest message of a publisher on the lines arrives at atMs. */
  arrive(publisher: number, atMs: number, wasHeldUp: boolean): void {
    if (this.confirms && !wasHeldUp) this.heldUpOnLines--;
    this.simulation.post(atMs, this.crossedHandler, publisher);
  }

  private crossed(publisher: number): void {
    const buffer = sendBufferOf(publisher, ON_LINES);
    if (this.cluster === undefined) this.queue.publishBuffered(buffer);
    else
      this.queue.takeBuffered(buffer, (dueMs, claim, user) =>
        this.holdUntilStored(publisher, dueMs, claim, user, this.simulation.now),
      );
  }

  private holdUntilStored(publisher: number, dueMs: number, claim: number, user: number, arrivalMs: number) {
    const buffer = sendBufferOf(publisher, this.cluster?.brokerOf(user, arrivalMs) ?? 0);
    const storedMs = this.storedMs(user, arrivalMs);
    this.queue.bufferMessage(buffer, dueMs, claim, user);
    if (storedMs < NEVER) this.simulation.post(storedMs, this.arrivalHandler, buffer);
  }

  /** Sets the number of real consumers in all sites together. */
  setConsumers(consumers: number): void {
    this.consumers = consumers;
    this.placeConsumers(this.sites);
  }

  /** Sets which of the queue's sites take part. Consumers go to all sites in turn, and nobody replaces those of a lost one. */
  placeConsumers(sites: readonly boolean[]): void {
    this.sites = sites;
    const working = sum(sites, (isThere, site) =>
      isThere ? Math.ceil((this.consumers - site) / sites.length) : 0,
    );
    if (working > 0) this.queue.setConsumers(this.consumers === NO_LIMIT ? NO_LIMIT : working);
    if (this.isDeserted === (working === 0)) return;
    this.isDeserted = working === 0;
    if (this.isDeserted) this.stopConsumers();
    else this.resumeConsumers();
  }

  /** Whether the queue rejects a publication because it is full. Counts the rejection. */
  refuses(): boolean {
    if (!this.refusesWhenFull || !this.queue.reportsFull) return false;
    this.refused++;
    return true;
  }

  /** Stops the queue's consumers. Calls may overlap: each needs its own call of `resumeConsumers`. */
  stopConsumers(): void {
    if (this.stops++ === 0) this.queue.stopConsumers(this.isDeserted ? "lost" : "stopped");
  }

  /** Ends one of the stops. The consumers resume after the last. */
  resumeConsumers(): void {
    if (--this.stops === 0) this.queue.resumeConsumers();
  }
}
