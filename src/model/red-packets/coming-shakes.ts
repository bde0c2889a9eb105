import type { Distribution } from "../../kernel/distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";
import type { AirPath } from "../base/numbers.ts";
import { accessOf } from "../carriers/air-path.ts";
import type { CarrierEntry } from "../carriers/carrier.ts";
import type { Client } from "../traffic/client.ts";
import type { Phase } from "../traffic/curve.ts";
import type { Population } from "../traffic/population.ts";
import type { TransitArrivals } from "../traffic/transit-arrivals.ts";

/** Fields of a shake: when it reaches the carrier, when it left its client, and when the client gives up [ms]. */
const AT_MS = 0;
export const SENT_MS = 1;
export const DEADLINE_MS = 2;
/** Carrier entry, user, air path, and the user's pause before the shake [ms]. */
export const ENTRY = 3;
export const USER = 4;
export const AIR_PATH = 5;
export const RESTED_MS = 6;
/** Uniform draw for the choice of a server, the server's work, and the answer's time on the air [ms]. */
export const CHOICE = 7;
export const WORK_MS = 8;
export const BACK_MS = 9;
/** Whether the radio network repeats the shake, the answer, or both (bits). */
export const RETRANSMITTED = 10;
export const SHAKE_RETRANSMITTED = 1;
export const ANSWER_RETRANSMITTED = 2;

/** The users of one carrier entry who shake their phones. */
export interface Shakers {
  arrivals: TransitArrivals;
  population: Population;
  /** Draws the players of each round. */
  stream: RandomStream;
}

interface ComingShakesOptions {
  shakers: readonly Shakers[];
  entries: readonly CarrierEntry[];
  /** Rounds. Each has different players. */
  phases: readonly Phase[];
  /** Times at which the pause between a user's shakes changes; default none. */
  gaps?: readonly ShakeGap[] | undefined;
  client: Client;
  /** An access server's work for a shake [ms]. */
  service: Distribution;
  /** Random stream for the network and server times of each shake. */
  stream: RandomStream;
}

/** The pause between a user's shakes from `atMs` on [ms]. */
export interface ShakeGap {
  atMs: number;
  gapMs: number;
}

const FIELDS = 12;
/** Number of shakes drawn at a time. */
const BLOCK = 128;
const LENGTH = BLOCK * FIELDS;
/** Capacity in blocks: the current one, and blocks drawn in advance. */
const BLOCKS = 8;

/**
 * A region's next shakes, in the order in which they reach the carrier, with their users and random draws. No event changes them,
 * so they are drawn in blocks, which keeps the data in the cache, or even earlier when a thread is idle (`drawAhead`). Some draws
 * remain unused, for example if a shake is rejected.
 */
export class ComingShakes {
  /** A ring of blocks. The next shake's fields begin at `row`. */
  readonly fields = new Float64Array(BLOCKS * LENGTH);
  row = 0;

  private readonly shakers: readonly Shakers[];
  private readonly entries: readonly CarrierEntry[];
  private readonly phases: readonly Phase[];
  private readonly gaps: readonly ShakeGap[];
  private readonly client: Client;
  private readonly service: Distribution;
  private readonly stream: RandomStream;
  /** By carrier entry: time of its first shake that is not in a block yet [ms]. */
  private readonly nextMs: Float64Array;
  /** The next round and the next change of the pause, and when the first of them begins [ms]. */
  private phase = 0;
  private gap = 0;
  private turnMs = Number.POSITIVE_INFINITY;
  /** End of the current block, and the number of later blocks drawn. */
  private end = 0;
  private ahead = 0;
  /** Number of blocks started. */
  private blocks = 0;

  constructor(options: ComingShakesOptions) {
    this.shakers = options.shakers;
    this.entries = options.entries;
    this.phases = options.phases;
    this.gaps = options.gaps ?? [];
    this.client = options.client;
    this.service = options.service;
    this.stream = options.stream;
    this.nextMs = new Float64Array(this.shakers.length);
    this.fields[AT_MS] = Number.POSITIVE_INFINITY;
  }

  /** Prepares the first shake after fromMs. */
  start(fromMs: number): void {
    this.startPhase();
    this.phase = this.phases.filter((phase) => phase.fromMs < fromMs).length;
    this.waitForTurn();
    this.shakers.forEach(({ arrivals }, entry) => {
      this.nextMs[entry] = arrivals.next();
    });
    this.turnTo(0);
  }

  /** When the next shake reaches the carrier [ms]; Infinity when there is none. */
  get atMs(): number {
    return this.fields[this.row + AT_MS];
  }

  /** Carrier entry, sending time [ms] and air path of the next shake. */
  get entry(): number {
    return this.fields[this.row + ENTRY];
  }

  get sentMs(): number {
    return this.fields[this.row + SENT_MS];
  }

  get airPath(): AirPath {
    return this.fields[this.row + AIR_PATH];
  }

  /** Number of shakes before the next one. */
  get passed(): number {
    return this.blocks === 0 ? 0 : this.blocks * BLOCK - (this.end - this.row) / FIELDS;
  }

  /** Moves on to the shake after the next. */
  advance(): void {
    this.row += FIELDS;
    if (this.row === this.end) this.turnTo(this.end % this.fields.length);
  }

  /** Draws one block in advance; false if the ring is full. */
  drawAhead(): boolean {
    if (this.ahead === BLOCKS - 1) return false;
    this.draw((this.end + this.ahead * LENGTH) % this.fields.length);
    this.ahead++;
    return true;
  }

  /** Makes the block that begins at `first` the current one. */
  private turnTo(first: number): void {
    if (this.ahead === 0) this.draw(first);
    else this.ahead--;
    this.row = first;
    this.end = first + LENGTH;
    this.blocks++;
  }

  private draw(first: number): void {
    const end = first + LENGTH;
    const drawn = this.fillArrivals(first, end);
    this.prepare(first, drawn);
    for (let row = drawn; row < end; row += FIELDS) this.fields[row + AT_MS] = Number.POSITIVE_INFINITY;
  }

  /** Fills a block with arrivals. Returns where they end. */
  private fillArrivals(first: number, end: number): number {
    const { fields, nextMs, shakers } = this;
    for (const { population } of shakers) population.prefetch(BLOCK / shakers.length);
    for (let row = first; row < end; row += FIELDS) {
      let entry = 0;
      let atMs = nextMs[0];
      for (let other = 1; other < nextMs.length; other++) {
        const otherMs = nextMs[other];
        if (otherMs < atMs) {
          entry = other;
          atMs = otherMs;
        }
      }
      if (atMs === Number.POSITIVE_INFINITY) return row;
      while (atMs > this.turnMs) this.turn();
      const { arrivals, population } = shakers[entry];
      fields[row + AT_MS] = atMs;
      fields[row + ENTRY] = entry;
      fields[row + SENT_MS] = arrivals.sentMs;
      fields[row + AIR_PATH] = arrivals.airPath;
      fields[row + RETRANSMITTED] = arrivals.isRetransmitted ? SHAKE_RETRANSMITTED : 0;
      fields[row + USER] = population.next(atMs);
      fields[row + RESTED_MS] = population.restedMs;
      nextMs[entry] = arrivals.next();
    }
    return end;
  }

  /** Draws network and server times for the shakes from `first` up to `end`. */
  private prepare(first: number, end: number): void {
    const { fields, client, entries, service, stream } = this;
    for (let row = first; row < end; row += FIELDS) {
      const carrier = entries[fields[row + ENTRY]];
      const airPath = fields[row + AIR_PATH];
      fields[row + DEADLINE_MS] = client.deadlineMs(fields[row + SENT_MS], accessOf(airPath));
      fields[row + CHOICE] = stream.uniform();
      fields[row + WORK_MS] = service.sample(stream);
      const lossDraw = stream.uniform();
      fields[row + BACK_MS] = carrier.airMsForLossDraw(airPath, lossDraw, stream);
      if (carrier.isRetransmitted(airPath, lossDraw))
        fields[row + RETRANSMITTED] = fields[row + RETRANSMITTED] + ANSWER_RETRANSMITTED;
    }
  }

  /** Starts the next round, or changes the pause between shakes. */
  private turn(): void {
    const gap = this.gaps[this.gap];
    if (gap?.atMs === this.turnMs) {
      for (const { population } of this.shakers) population.setShakeGap(gap.gapMs);
      this.gap++;
    } else {
      this.startPhase();
      this.phase++;
    }
    this.waitForTurn();
  }

  private waitForTurn(): void {
    this.turnMs = Math.min(
      this.phases[this.phase]?.fromMs ?? Number.POSITIVE_INFINITY,
      this.gaps[this.gap]?.atMs ?? Number.POSITIVE_INFINITY,
    );
  }

  /** Draws the players of the next round. */
  private startPhase(): void {
    for (const { population, stream } of this.shakers) population.startPhase(stream);
  }
}
