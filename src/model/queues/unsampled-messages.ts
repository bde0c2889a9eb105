import type { RandomStream } from "../../kernel/random.ts";
import type { Span } from "../../result/span.ts";
import {
  inOpenCalls,
  type QueueLoad,
  retriesOf,
  type WaitingMessages,
  waitingForConsumers,
  waitingForRetries,
} from "../../scenario/scale/waiting-messages.ts";
import { NEVER } from "../base/never.ts";
import type { Path } from "../network/paths.ts";
import type { Brokers } from "./brokers.ts";
import type { MessageQueueOptions } from "./queue-options.ts";

/** The rate of messages is measured over this time [ms], or over this many messages if they take less. */
const RATE_MS = 10_000;
const RATE_MESSAGES = 256;
/** After this many mean gaps without a message, the traffic has ended. Chance causes such a pause less than once in a hundred. */
const ENDED_GAPS = 5;

/** What a queue's consumers do: work, finish their messages and take no more, or vanish with their data centre. */
export type ConsumersState = "working" | "stopped" | "lost";

/**
 * A message that waits in a queue when an outage begins, if only for a retry, ages until the outage ends. At scale 1/k, such a message is
 * rarely among the simulated ones, so the other k - 1 in k are drawn here. They count only for the queue's age.
 */
export class UnsampledMessages {
  /** When the oldest stranded message was published [ms]; `NEVER` without one. */
  oldestMs = NEVER;
  private readonly options: MessageQueueOptions;
  private readonly brokers: Brokers | undefined;
  private readonly stream: RandomStream;
  /** By broker: whether its messages stand still, and when the oldest was published [ms]. */
  private readonly outages: { isOn: boolean; publishedMs: number }[];
  private readonly retries: ReturnType<typeof retriesOf>;
  /** A ring of the last arrivals [ms]. */
  private readonly arrivalsMs = new Float64Array(RATE_MESSAGES);
  private arrivals = 0;
  private firstArrivalMs = NEVER;
  /** For messages that a cut path has caught on their way: when each was published, and when it arrives. */
  private readonly inTransit: Span[] = [];

  constructor(options: MessageQueueOptions, brokers: Brokers | undefined, stream: RandomStream) {
    this.options = options;
    this.brokers = brokers;
    this.stream = stream;
    this.retries = retriesOf(options);
    this.outages = Array.from({ length: brokers?.options.count ?? 1 }, () => ({
      isOn: false,
      publishedMs: NEVER,
    }));
  }

  noteArrival(nowMs: number): void {
    if (this.arrivals === 0) this.firstArrivalMs = nowMs;
    this.arrivalsMs[this.arrivals++ % RATE_MESSAGES] = nowMs;
  }

  /** The longest time that retries add to the age of any of the k - 1 real messages beside a simulated one [ms]. A short run has too few to show it. */
  drawRetriedAgeMs(): number {
    const position = this.stream.exponential(1) / (this.options.k - 1);
    let ageMs = 0;
    for (const { share, pauseMs } of this.retries) {
      if (position >= share) break;
      ageMs += this.options.serviceMs.sample(this.stream) + pauseMs;
    }
    return ageMs;
  }

  /** Strands or releases messages, after the consumers or a broker have stopped or resumed. */
  follow(state: ConsumersState, consumers: number, messageMs: number): void {
    const load = { ratePerMs: this.options.k * this.simulatedPerMs(), consumers, messageMs };
    for (const [broker, outage] of this.outages.entries()) {
      const isOn = state !== "working" || this.brokers?.isUp(broker) === false;
      if (isOn === outage.isOn) continue;
      outage.isOn = isOn;
      outage.publishedMs = isOn ? this.drawStranded(broker, state, load) : NEVER;
    }
    const nowMs = this.options.simulation.now;
    const caught = this.inTransit.filter(({ fromMs, toMs }) => fromMs <= nowMs && nowMs < toMs);
    this.oldestMs = Math.min(
      ...this.outages.map(({ publishedMs }) => publishedMs),
      ...caught.map(({ fromMs }) => fromMs),
    );
  }

  /**
   * A publisher that goes down keeps the messages that were on their way. Each simulated message shortly before a cut of its path stands for
   * real ones that may be among them. Returns when such a message was published and arrives; undefined if there is no further one.
   */
  drawInTransit(path: Path, sentMs: number): Span | undefined {
    const cutMs = path.untilMs(sentMs);
    if (cutMs === NEVER) return undefined;
    const windowMs = Math.min(RATE_MS, cutMs - this.firstArrivalMs);
    if (cutMs - sentMs > windowMs || !path.works(sentMs) || path.works(cutMs)) return undefined;
    const delayMs = path.at(sentMs);
    const count = ((this.options.k - 1) * delayMs) / windowMs;
    if (this.stream.exponential(1) >= count) return undefined;
    const caught = { fromMs: cutMs - delayMs, toMs: path.arrivalMs(cutMs) };
    if (this.inTransit.some(({ fromMs, toMs }) => fromMs === caught.fromMs && toMs === caught.toMs))
      return undefined;
    this.inTransit.push(caught);
    return caught;
  }

  /** When the oldest message was published that the outage of a broker's messages strands now [ms]. */
  private drawStranded(broker: number, state: ConsumersState, load: QueueLoad): number {
    const { options, brokers } = this;
    if (load.ratePerMs === 0) return NEVER;
    const inCalls = state === "lost" && options.begin !== undefined ? inOpenCalls(options, load) : [];
    const retriedMs = this.drawOldest([...waitingForRetries(options, load), ...inCalls]);
    const untriedMs = this.drawOldest([waitingForConsumers(options, load)]);
    // Publishers send the messages that a crashed broker had not flushed to another broker.
    const isSentAgain =
      state === "working" &&
      brokers?.hasCrashed(broker) === true &&
      untriedMs > brokers.flushedMs(options.simulation.now);
    return isSentAgain ? retriedMs : Math.min(retriedMs, untriedMs);
  }

  /** When the oldest of a broker's share of some messages was published [ms]. Each sort arrives as a Poisson process. */
  private drawOldest(sorts: readonly WaitingMessages[]): number {
    const { k, simulation } = this.options;
    const share = (1 - 1 / k) / this.outages.length;
    let oldestMs = NEVER;
    for (const { count, fromAgeMs, toAgeMs } of sorts) {
      const position = this.stream.exponential(1) / (share * count);
      if (position < 1)
        oldestMs = Math.min(oldestMs, simulation.now - toAgeMs + position * (toAgeMs - fromAgeMs));
    }
    return oldestMs;
  }

  private simulatedPerMs(): number {
    const nowMs = this.options.simulation.now;
    const knownMs = this.arrivalsMs.slice(0, this.arrivals).sort();
    if (knownMs.length === 0) return 0;
    const fromMs = Math.max(knownMs[0], nowMs - RATE_MS);
    const recent = knownMs.filter((atMs) => atMs > fromMs).length;
    const ratePerMs = recent === 0 ? 0 : recent / (nowMs - fromMs);
    const silenceMs = nowMs - knownMs[knownMs.length - 1];
    return silenceMs * ratePerMs > ENDED_GAPS ? 0 : ratePerMs;
  }
}
