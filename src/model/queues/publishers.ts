import { NEVER } from "../base/never.ts";
import { CombinedChance } from "./chance.ts";
import type { QueueParts } from "./consumers.ts";
import type { Spill } from "./spill.ts";

interface PublisherParts extends Pick<QueueParts, "options" | "counts" | "ages" | "partitions" | "brokers"> {
  isFull(): boolean;
  /** Hands a message to the queue. */
  accept: (publishedMs: number, message: number, partition: number) => void;
}

/** The publishers' end of a queue. They keep a message on their disks while the queue is full, or no broker takes the message. */
export class Publishers {
  /** Chance that a message is lost in transit. */
  readonly loss: CombinedChance;
  /** Messages that were published while the queue was full; undefined if the queue always makes room. */
  readonly spill: Spill | undefined;
  private readonly parts: PublisherParts;
  /** Messages that were sent to a lost broker, until their `publishTimeout`; undefined if brokers never fail. */
  private readonly unanswered: Spill | undefined;
  /** By broker: its messages that wait until a broker takes them. */
  private readonly stranded: readonly Spill[];
  private readonly timeoutHandler: number;
  private readonly refillHandler: number;
  private isRefillDue = false;

  constructor(parts: PublisherParts) {
    const { options, ages, brokers } = parts;
    const { simulation, name } = options;
    this.parts = parts;
    this.loss = new CombinedChance(options.loss);
    this.spill =
      options.depthMax === undefined || options.whenFull === "dropOldest" ? undefined : ages.addBuffer();
    this.unanswered = brokers && ages.addBuffer();
    this.stranded = Array.from({ length: brokers?.options.count ?? 0 }, () => ages.addBuffer());
    this.timeoutHandler = simulation.register(() => {
      this.unanswered?.giveBack(this.strand);
      this.refill();
    }, `${name} publish timeout`);
    this.refillHandler = simulation.register(() => {
      this.isRefillDue = false;
      this.refill();
    }, `${name} room`);
  }

  publish(publishedMs: number, message: number, user: number): void {
    const { spill } = this;
    const { counts } = this.parts;
    const mustSpill = spill !== undefined && (this.parts.isFull() || this.nextBuffer() !== undefined);
    counts.published++;
    if (mustSpill) {
      counts.spilled++;
      counts.onDisk++;
      spill.keep(publishedMs, message, user);
    } else this.send(publishedMs, message, user);
  }

  /** Keeps a message that a lost broker has not acknowledged, to send it again. */
  republish(publishedMs: number, message: number, partition: number): void {
    const { options, counts } = this.parts;
    const { simulation, brokers, ordered } = options;
    counts.onDisk++;
    // An ordered message waits for its own broker, so that no later message overtakes it.
    if (ordered === true) this.strand(publishedMs, message, partition);
    else {
      this.unanswered?.keep(publishedMs, message, partition);
      simulation.post(simulation.now + (brokers?.publishTimeout ?? 0), this.timeoutHandler);
    }
  }

  /** Publishers learn at once that the queue has room, or a broker again. */
  scheduleRefill(): void {
    if (this.isRefillDue || this.nextBuffer() === undefined) return;
    const { simulation } = this.parts.options;
    this.isRefillDue = true;
    simulation.post(simulation.now, this.refillHandler);
  }

  /** Sends the kept messages for which the queue has a broker and room. */
  private refill(): void {
    const { parts, spill } = this;
    for (let buffer = this.nextBuffer(); buffer !== undefined; buffer = this.nextBuffer()) {
      if (spill !== undefined && parts.isFull()) return;
      parts.counts.onDisk--;
      buffer.giveBack(buffer === spill ? this.send : parts.accept);
    }
  }

  /** The buffer whose first message is sent next; undefined if no message can be sent. */
  private nextBuffer(): Spill | undefined {
    const { stranded, spill } = this;
    if (this.parts.counts.onDisk === 0) return undefined;
    let next: Spill | undefined;
    for (let broker = 0; broker < stranded.length; broker++)
      if (stranded[broker].oldestMs < (next?.oldestMs ?? NEVER) && this.hasBroker(broker))
        next = stranded[broker];
    return next ?? (spill !== undefined && spill.size > 0 ? spill : undefined);
  }

  /** Whether a broker takes the messages of a partition. Any broker does, unless they must stay in order. */
  private hasBroker(partition: number): boolean {
    const { brokers, options } = this.parts;
    return brokers === undefined || (options.ordered === true ? brokers.isUp(partition) : brokers.isAnyUp);
  }

  /** Sends a message for the first time. */
  private readonly send = (publishedMs: number, message: number, user: number): void => {
    const { options, counts, ages, partitions, brokers } = this.parts;
    if (this.loss.value > 0 && options.stream.chance(this.loss.value)) {
      ages.noteAge(options.simulation.now - publishedMs);
      counts.lost++;
      return;
    }
    const partition = partitions.choose(user);
    // With `confirms`, the publisher's wait for a lost broker is simulated outside the queue (confirmations.ts).
    if (
      brokers?.isLossUnnoticed(partition, options.simulation.now) &&
      !options.ordered &&
      !options.confirms
    ) {
      counts.republished++;
      this.republish(publishedMs, message, partition);
    } else if (brokers === undefined || (this.hasBroker(partition) && this.strandedOf(partition).size === 0))
      this.parts.accept(publishedMs, message, partition);
    else {
      counts.onDisk++;
      this.strand(publishedMs, message, partition);
    }
  };

  private readonly strand = (publishedMs: number, message: number, partition: number): void =>
    this.strandedOf(partition).keep(publishedMs, message, partition);

  private strandedOf(partition: number): Spill {
    return this.stranded[partition % this.stranded.length];
  }
}
