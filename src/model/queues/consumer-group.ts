import { sort } from "d3-array";
import { NOBODY, WaitingLines } from "../../kernel/waiting-lines.ts";
import { NO_LIMIT } from "../../scenario/units/unit.ts";
import { NEVER } from "../base/never.ts";
import type { ConsumerImpairment } from "./consumers.ts";
import type { MessageQueueOptions } from "./queue-options.ts";

/** One consumer. It works on one message at a time. */
export class Consumer {
  readonly number: number;
  /** Number of faults that hit it, and of those that have killed or frozen it. */
  faults = 0;
  kills = 0;
  freezes = 0;
  slower = 1;
  /** When its session ends unless it thaws [ms], and whether the broker has dropped it for that. */
  sessionEndMs = Number.POSITIVE_INFINITY;
  isDropped = false;
  /** Whether it gets messages, and whether it waits for its turn to get the next ones. */
  isMember = false;
  isInTurn = false;
  /** Whether it has begun a batch, which no further message can join. */
  isInBatch = false;
  /** Whether it has begun with its first message, and whether that work has ended while it was frozen. */
  isWorking = false;
  hasResult = false;
  /** Whether it waits for the response to a call, and from when on a slowdown lengthens that wait [ms]. */
  isCalling = false;
  slowSinceMs = -0;
  /** The event that ends its own work, and the `slower` with which that event was scheduled. */
  endEvent = -0;
  scheduledSlower = 1;

  constructor(number: number) {
    this.number = number;
  }
}

function effectOf({ frozen, slower }: ConsumerImpairment): "freezes" | "kills" | "slows" {
  if (frozen === true) return "freezes";
  return slower === undefined ? "kills" : "slows";
}

const endsBy = ({ at = 0, for: lengthMs = NEVER }: ConsumerImpairment, nowMs: number): boolean =>
  at + lengthMs <= nowMs;

const unlimitedOr = (consumers: number): number =>
  consumers >= NO_LIMIT ? Number.POSITIVE_INFINITY : consumers;

/** The only line of `turns`. */
const TURNS = 0;

/** Which consumers a broker knows, which of them read partitions while others stand by, and whose turn it is. */
export class ConsumerGroup {
  /** Each consumer that the queue ever had. */
  readonly all: Consumer[] = [];
  /** The consumers that get messages. */
  members: Consumer[] = [];
  readonly hasOwners: boolean;
  private isAllFrozen = false;
  /** Number of consumers, and the maximum number of members. */
  private size = 0;
  private readonly membersMax: number;
  /** Members that have room for messages, in the order in which they get them. */
  private readonly turns = new WaitingLines(1);
  /** The consumers that each fault hits; undefined if it hits all, including later ones. */
  private readonly impairments = new Map<ConsumerImpairment, ReadonlySet<Consumer> | undefined>();

  constructor({ readBy, partitions, consumersMax = NO_LIMIT }: MessageQueueOptions) {
    this.hasOwners = readBy === "owner";
    this.membersMax = this.hasOwners ? partitions : unlimitedOr(consumersMax);
  }

  /** Whether a new consumer starts when none has room. */
  get canGrow(): boolean {
    return this.isUnlimited && !this.isAllFrozen;
  }

  get isUnlimited(): boolean {
    return Math.min(this.size, this.membersMax) === Number.POSITIVE_INFINITY;
  }

  /** Sets the number of consumers. `regroup` must follow. */
  resize(consumers: number): void {
    this.size = unlimitedOr(consumers);
  }

  /** Chooses the members anew: the first consumers that the broker takes for alive. */
  regroup(): void {
    const { all } = this;
    const size = this.isUnlimited ? all.length : this.size;
    for (const consumer of this.members) consumer.isMember = false;
    this.members = [];
    for (let number = 0; number < size && this.members.length < this.membersMax; number++) {
      const consumer = all[number] ?? this.add();
      consumer.isMember = consumer.kills === 0 && !consumer.isDropped;
      if (consumer.isMember) this.members.push(consumer);
    }
    for (const consumer of all) if (!consumer.isMember) this.leaveTurn(consumer);
  }

  /** A text that changes whenever a consumer joins or leaves, even one that only stands by. */
  get membership(): string {
    const absent = this.all.slice(0, this.size).filter(({ kills, isDropped }) => kills > 0 || isDropped);
    return `${this.size} without ${absent.map(({ number }) => number)}`;
  }

  /** Starts another consumer of an unlimited group. */
  addMember(): Consumer {
    const consumer = this.add();
    consumer.isMember = true;
    this.members.push(consumer);
    return consumer;
  }

  /** The member that gets the next batch of a reader; undefined if none has room. */
  next(reader: number): Consumer | undefined {
    if (this.hasOwners) return this.members[reader]?.isInTurn ? this.members[reader] : undefined;
    const first = this.turns.first(TURNS);
    return first === NOBODY ? undefined : this.all[first];
  }

  joinTurn(consumer: Consumer): void {
    if (consumer.isInTurn || !consumer.isMember) return;
    consumer.isInTurn = true;
    this.turns.join(TURNS, consumer.number);
  }

  leaveTurn(consumer: Consumer): void {
    if (!consumer.isInTurn) return;
    consumer.isInTurn = false;
    this.turns.leave(TURNS, consumer.number);
  }

  /**
   * Begins a fault. It hits consumers that no lasting fault has hit, and members before consumers that stand by. A fault that ends now
   * passes its consumers on, preferably to a fault of its own kind.
   */
  impair(impairment: ConsumerImpairment, nowMs: number): void {
    const { all } = this;
    const count = impairment.consumers;
    while (count !== undefined && all.length < Math.min(this.size, count)) this.add();
    const candidates = sort(
      all.slice(0, this.size),
      (consumer) => this.impairmentsOf(consumer).some((other) => !endsBy(other, nowMs)),
      (consumer) =>
        !this.impairmentsOf(consumer).some(
          (other) => effectOf(other) === effectOf(impairment) && endsBy(other, nowMs),
        ),
      (consumer) => !this.impairmentsOf(consumer).some((other) => endsBy(other, nowMs)),
      ({ isMember }) => !isMember,
    );
    this.impairments.set(impairment, count === undefined ? undefined : new Set(candidates.slice(0, count)));
    this.examineAll();
  }

  mend(impairment: ConsumerImpairment): void {
    this.impairments.delete(impairment);
    this.examineAll();
  }

  private examineAll(): void {
    this.isAllFrozen = [...this.impairments].some(
      ([{ frozen }, hit]) => frozen === true && hit === undefined,
    );
    for (const consumer of this.all) this.examine(consumer);
  }

  private impairmentsOf(consumer: Consumer): ConsumerImpairment[] {
    return [...this.impairments].flatMap(([impairment, hit]) =>
      hit?.has(consumer) === false ? [] : impairment,
    );
  }

  private examine(consumer: Consumer): void {
    const own = this.impairmentsOf(consumer);
    consumer.faults = own.length;
    consumer.freezes = own.filter((impairment) => effectOf(impairment) === "freezes").length;
    consumer.kills = own.filter((impairment) => effectOf(impairment) === "kills").length;
    consumer.slower = own.reduce((product, { slower = 1 }) => product * slower, 1);
  }

  private add(): Consumer {
    const consumer = new Consumer(this.all.length);
    this.all.push(consumer);
    if (this.impairments.size > 0) this.examine(consumer);
    return consumer;
  }
}
