import { compileDistribution } from "../../kernel/compile-distribution.ts";
import type { Distribution } from "../../kernel/distribution.ts";
import { openStream, type RandomStream } from "../../kernel/random.ts";
import { Table } from "../../kernel/table.ts";
import { GilbertElliott } from "../../model/network/gilbert-elliott.ts";
import { Link } from "../../model/network/link.ts";
import { RETRANSMISSIONS_MAX, retransmissionMs } from "../../model/network/retransmission.ts";
import type { LabLinkPlan } from "../../scenario/lab/lab-scenario.ts";
import { FutureFigures } from "../overload/future-figures.ts";
import type { LabClock } from "./lab-clock.ts";
import { type LostHow, RequestStats, replaceByGrowth } from "./passage.ts";

interface LabLinkOptions {
  clock: LabClock;
  plan: LabLinkPlan;
  seed: string;
  /** A message has arrived at the other end. */
  onDone: (request: number) => void;
  /** A message that would have arrived now is lost. */
  onLost: (request: number) => void;
}

/** Counts of a link, from the start or over some time. */
interface LinkCounts {
  done: number;
  /** Time spent transmitting [ms]. */
  busyMs: number;
  /** Messages sent over a link that can lose them, those lost, and runs of losses. */
  messages: number;
  lost: number;
  bursts: number;
}

/** By request: when it was sent, how long it waited [ms], and how often it was sent again. */
class SentTable extends Table {
  protected sentMs = new Float64Array(this.room);
  protected waitedMs = new Float64Array(this.room);
  protected sentAgain = new Uint8Array(this.room);
}

/** A link as a stop on a path, with its losses. Each request is one message. */
export class LabLink extends SentTable {
  readonly id: string;
  /** Statistics of the messages that count. */
  readonly passage = new RequestStats();
  /** Wait and time from sending to arrival of the message reported last [ms]. */
  waitMs = 0;
  sojournMs = 0;
  /** Counts over the measured time. */
  readonly counted: LinkCounts;

  private readonly sim: LabClock["ends"];
  private readonly link: Link;
  private readonly delayMs: number;
  private readonly message: Distribution;
  private readonly stream: RandomStream;
  private readonly losses: Losses | undefined;
  /** Longest wait that a message may find [ms]. */
  private readonly bufferMs: number;
  private readonly waitingMax: number;
  /** Ends of transmissions [ms], kept only if the number of waiting messages is limited. */
  private readonly ends = new FutureFigures();
  private readonly arrivedHandler: number;
  private readonly transitHandler: number;
  private readonly onDone: (request: number) => void;
  private readonly onLost: (request: number) => void;
  private done = 0;

  constructor({ clock: { ends: sim }, plan, seed, onDone, onLost }: LabLinkOptions) {
    super(64);
    this.id = plan.id;
    this.sim = sim;
    this.onDone = onDone;
    this.delayMs = plan.delay;
    this.bufferMs = plan.buffer ?? Number.POSITIVE_INFINITY;
    // This class checks the buffer itself, after rounding to ticks.
    const buffer = Number.POSITIVE_INFINITY;
    this.link = new Link({ name: plan.id, bandwidth: plan.bandwidth, buffer });
    this.waitingMax = plan.queueMax ?? Number.POSITIVE_INFINITY;
    this.message = compileDistribution(plan.message);
    this.stream = openStream(seed, `messages/${plan.id}`);
    const losses = new Losses(plan, openStream(seed, `losses/${plan.id}`));
    this.losses = plan.loss > 0 || plan.bursts !== undefined ? losses : undefined;
    this.arrivedHandler = sim.register((request) => this.arrived(request), `${plan.id} arrivals`);
    this.transitHandler = sim.register((request) => this.transit(request, losses), `${plan.id} losses`);
    this.onLost = onLost;
    this.counted = this.counts();
  }

  /** A message is sent now; refused when the buffer is full. */
  arrive(request: number): LostHow | undefined {
    const { sim, link, ends } = this;
    const bytes = this.message.sample(this.stream);
    if (this.waitingMax < Number.POSITIVE_INFINITY) {
      ends.takeUntil(sim.now);
      if (ends.pending > this.waitingMax) return "refused";
    }
    const waitMs = sim.whole(link.backlogMs(sim.now));
    if (waitMs > this.bufferMs) return "refused";
    const endMs = sim.whole(link.send(sim.now, bytes));
    if (this.waitingMax < Number.POSITIVE_INFINITY) ends.add(endMs, 0);
    if (request >= this.room) this.moveInto(new SentTable(2 * request));
    this.sentMs[request] = sim.now;
    this.waitedMs[request] = waitMs;
    this.sentAgain[request] = 0;
    sim.at(
      endMs + this.delayMs,
      this.losses === undefined ? this.arrivedHandler : this.transitHandler,
      request,
    );
    return undefined;
  }

  /** A message reaches the end of the link, unless it is lost. */
  private transit(request: number, losses: Losses): void {
    const times = this.sentAgain[request];
    const delayMs = losses.delayMs(times);
    if (delayMs === 0) this.arrived(request);
    else if (delayMs === Number.POSITIVE_INFINITY) this.onLost(request);
    else if (!losses.asksAgain) this.sim.after(delayMs, this.arrivedHandler, request);
    else {
      this.sentAgain[request] = times + 1;
      this.sim.after(delayMs, this.transitHandler, request);
    }
  }

  beginCounting(): void {
    Object.assign(this.counted, this.counts());
  }

  endCounting(): void {
    replaceByGrowth(this.counted, this.counts());
  }

  /** Counts since the start. */
  counts(): LinkCounts {
    const { messages = 0, lost = 0, bursts = 0 } = this.losses ?? {};
    return { done: this.done, busyMs: this.link.busyMs(this.sim.now), messages, lost, bursts };
  }

  private arrived(request: number): void {
    this.done++;
    this.waitMs = this.waitedMs[request];
    this.sojournMs = this.sim.whole(this.sim.now - this.sentMs[request]);
    this.onDone(request);
  }
}

/** Decides which messages a link loses, and whether it sends them again. */
class Losses {
  /** Messages sent so far, those lost, and runs of losses. */
  messages = 0;
  lost = 0;
  bursts = 0;

  private readonly loss: number;
  private readonly bursty: GilbertElliott | undefined;
  private readonly retransmitMs: number | undefined;
  private readonly stream: RandomStream;
  private lastWasLost = false;

  constructor({ loss, bursts, retransmit }: LabLinkPlan, stream: RandomStream) {
    this.loss = loss;
    this.bursty = bursts && new GilbertElliott(bursts);
    this.bursty?.settle(stream);
    this.retransmitMs = retransmit;
    this.stream = stream;
  }

  /**
   * Extra delay of a message that was retransmitted `times` times so far [ms]: 0 if it is not lost now, Infinity if it
   * never arrives. If losses come in bursts (`asksAgain`), the retransmission may be lost as well: call this again then.
   */
  delayMs(times: number): number {
    const { stream, loss, bursty, retransmitMs } = this;
    const u = stream.uniform();
    const lost = bursty?.loses(stream) === true || u < loss;
    this.note(lost);
    if (!lost) return 0;
    if (retransmitMs === undefined || times === RETRANSMISSIONS_MAX) return Number.POSITIVE_INFINITY;
    return bursty === undefined ? retransmissionMs(retransmitMs, loss, u) : retransmitMs * 2 ** times;
  }

  /** Whether each retransmission is drawn by itself, because losses come in bursts. */
  get asksAgain(): boolean {
    return this.bursty !== undefined;
  }

  private note(lost: boolean): void {
    this.messages++;
    if (lost) {
      this.lost++;
      if (!this.lastWasLost) this.bursts++;
    }
    this.lastWasLost = lost;
  }
}
