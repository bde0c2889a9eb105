import type { RandomStream } from "../../kernel/random.ts";
import type { AirPath } from "../base/numbers.ts";
import { type Impairment, Impairments } from "../network/impairments.ts";
import { Link } from "../network/link.ts";
import {
  furtherRoundsMs,
  RETRANSMIT_MAX_MS,
  RETRANSMIT_MIN_MS,
  retransmissionMs,
} from "../network/retransmission.ts";
import { ACCESS_TYPES, type AccessType } from "./access-type.ts";
import { AirPathMix, accessOf, halfMsOf } from "./air-path.ts";

/** Quantile at which an unbounded distribution of round trip times is cut off. */
const ROUND_TRIP_QUANTILE_MAX = 1 - 1e-9;

export interface CarrierEntryParams {
  /** Names the entry in errors and results: "sz/mobile". */
  name: string;
  /** Number of users by access type (`ACCESS_TYPES`), in any unit: see `entryWeights`. */
  weights: readonly number[];
  /** By access type. All entries share these objects. */
  access: readonly AccessType[];
  /** Round trip time between the carrier's network and the access cluster [ms]. */
  cityRtt: number;
  /** Capacity of the real entry, shared by all its users. */
  uplink: { bandwidth: number; buffer: number };
  downlink: { bandwidth: number; buffer: number };
  /** Number of real attempts that a simulated attempt stands for. */
  scaleK: number;
  /** Whether TCP sends again what a full link drops, and slows down under congestion; default: no. */
  resends?: boolean;
}

/** The way of messages while an entry is down: the entry of another carrier, and the links between the carriers. */
export interface Detour {
  through: CarrierEntry;
  up: Link;
  down: Link;
  /** Additional delay and loss on the detour. */
  longWay: Impairment;
}

/** A carrier's share of WiFi users, and of users of cellular networks, 0..1. */
interface CarrierShares {
  wifi: number;
  cellular: number;
}

/**
 * Users of an entry by access type: WiFi users enter through the fixed-line carrier, cellular clients through their
 * own carrier.
 */
export function entryWeights(mix: readonly number[], shares: CarrierShares): number[] {
  return mix.map((share, type) => share * (ACCESS_TYPES[type] === "wifi" ? shares.wifi : shares.cellular));
}

/**
 * Where the users of one carrier enter a region:
 *
 *     client -- access network (WiFi, 4G, ...) -- uplink and downlink, shared by all users -- city network -- access server
 *
 * Each request draws an *air path*: its type of access network and half of a round trip time, packed into one number
 * (`air-path.ts`). Both directions take that half, so their sum has exactly the type's distribution. A message that the access
 * network loses is delayed by the retransmission timeout R, then by 2R, 4R and so on: on average by q/(1-2q) R at a loss rate q.
 * Losses by congestion add further delays of this kind. An attempt fails only if the entry is down, or if a link is full and nothing
 * `resends`. On the way up, the access network comes before the link, so messages reach link and access servers in the order of time.
 *
 * A message that finds the radio asleep also waits until the radio is awake (`wakeMs`).
 *
 * While an entry is down, its users enter through another carrier once their clients have found it. They use the
 * links between the carriers and those of that entry.
 */
export class CarrierEntry {
  readonly name: string;
  readonly uplink: Link;
  readonly downlink: Link;
  /** One-way delay between the carrier's network and the access cluster [ms]. */
  readonly cityHalfMs: number;
  /** Attempts and responses that an outage lost. */
  lostByOutage = 0;
  /** Messages that congestion delays for longer than their users wait. */
  tooLate = 0;
  /**
   * Messages in the access network in both directions, including those lost later, and how many of them were sent more
   * than once there.
   */
  aired = 0;
  retransmitted = 0;
  /**
   * Messages for which the state of the radio is known, if radios sleep, and how many of them waited for the radio.
   */
  radios = 0;
  woken = 0;
  /** The detour while the entry is down; undefined without a detour. */
  detour: Detour | undefined;
  /** Share of the messages that are lost on the air at least once. */
  readonly resentShare: number;
  /** Maximum time in the access network of messages that it does not lose [ms]. */
  readonly onceMaxMs: number;
  /** Whether any radio of this entry sleeps. */
  readonly radiosSleep: boolean;

  private readonly access: readonly AccessType[];
  private readonly resends: boolean;
  /** Losses of the access types, copied for speed. */
  private readonly loss: Float64Array;
  private readonly impairments = new Impairments();
  /** Share of the capacity that is available in the evening. */
  private eveningShare = 1;
  private outages = 0;
  private detourFromMs = 0;
  /** Air paths of all attempts, of attempts that the access network does not lose, and of those that it loses. */
  private readonly airPaths: AirPathMix;
  private readonly airPathsOnce: AirPathMix;
  private readonly airPathsLost: AirPathMix;
  /** Current effects of congestion: whether there are any, additional loss, additional one-way delay [ms]. */
  private impaired = false;
  private extraLoss = -0;
  private extraHalfMs = -0;

  constructor(params: CarrierEntryParams) {
    const { name, weights, access, scaleK } = params;
    if (weights.length !== access.length || !(scaleK >= 1)) {
      throw new RangeError(`${name}: needs a weight for each of ${access.length} access types`);
    }
    const link = (direction: string, link: { bandwidth: number; buffer: number }): Link =>
      new Link({ name: `${name} ${direction}`, ...link, scaleK });
    this.name = name;
    this.access = access;
    this.resends = params.resends ?? false;
    this.loss = Float64Array.from(access, (type) => type.loss);
    this.radiosSleep = access.some((type) => type.sleep !== undefined);
    this.cityHalfMs = params.cityRtt / 2;
    this.uplink = link("uplink", params.uplink);
    this.downlink = link("downlink", params.downlink);
    const mix = (share: (loss: number) => number) =>
      weights.map((weight, type) => weight * share(access[type].loss));
    const lost = mix((loss) => loss);
    const sum = (shares: readonly number[]) => shares.reduce((total, share) => total + share, 0);
    this.airPaths = new AirPathMix(weights, access, name);
    this.airPathsOnce = new AirPathMix(
      mix((loss) => 1 - loss),
      access,
      name,
    );
    this.airPathsLost = sum(lost) > 0 ? new AirPathMix(lost, access, name) : this.airPaths;
    this.resentShare = sum(lost) / sum(weights);
    const inUse = access.filter((_, type) => weights[type] > 0);
    this.onceMaxMs = Math.max(...inUse.map((type) => type.rttMs(ROUND_TRIP_QUANTILE_MAX))) / 2;
  }

  /** Whether the entry is down. */
  get isOut(): boolean {
    return this.outages > 0;
  }

  /** Share of the capacity that is available now, 0..1. */
  get capacityShare(): number {
    return this.impairments.capacityShare * this.eveningShare;
  }

  /** Whether congestion affects messages now. */
  get isImpaired(): boolean {
    return this.impaired;
  }

  /** Draws a request's air path. Takes one random number. */
  draw(stream: RandomStream): AirPath {
    return this.airPaths.airPathAt(stream.uniform());
  }

  /** The air path for a uniform draw, of an attempt that the access network loses (`resent`) or does not lose. */
  airPathAt(draw: number, resent: boolean): AirPath {
    return (resent ? this.airPathsLost : this.airPathsOnce).airPathAt(draw);
  }

  /** How long a message with this air path and outcome spends in the access network [ms]. */
  airMs(airPath: AirPath, resent: boolean, stream: RandomStream): number {
    const halfMs = halfMsOf(airPath);
    if (!resent) return halfMs;
    const type = accessOf(airPath);
    const draw = stream.uniform() * this.loss[type];
    return halfMs + this.access[type].retransmissionMs(draw, stream);
  }

  /** Counts a message in the access network, and draws its time there: half a round trip, plus retransmissions [ms]. */
  crossAccessNetwork(airPath: AirPath, stream: RandomStream): number {
    const type = accessOf(airPath);
    const halfMs = halfMsOf(airPath);
    const lossDraw = stream.uniform();
    const isResent = lossDraw < this.loss[type];
    this.count(isResent);
    return isResent ? halfMs + this.access[type].retransmissionMs(lossDraw, stream) : halfMs;
  }

  /** Whether the access network loses a message at least once. `lossDraw` is the message's uniform random number. */
  isResent(airPath: AirPath, lossDraw: number): boolean {
    return lossDraw < this.loss[accessOf(airPath)];
  }

  /** The time of `crossAccessNetwork` for a message that is drawn in advance [ms]. Call `count` if the message is really sent. */
  accessMs(airPath: AirPath, lossDraw: number, stream: RandomStream): number {
    const halfMs = halfMsOf(airPath);
    if (!this.isResent(airPath, lossDraw)) return halfMs;
    return halfMs + this.access[accessOf(airPath)].retransmissionMs(lossDraw, stream);
  }

  /**
   * How long a message on this air path waits for its radio after idleMs without traffic [ms]; 0, without a random draw,
   * while the radio is awake.
   */
  wakeMs(airPath: AirPath, idleMs: number, stream: RandomStream): number {
    const ms = this.access[accessOf(airPath)].wakeMs(idleMs, stream);
    this.radios++;
    if (ms > 0) this.woken++;
    return ms;
  }

  /** Counts a message in the access network. `resent` means that it was sent more than once there. */
  count(resent: boolean): void {
    this.aired++;
    if (resent) this.retransmitted++;
  }

  /** The additional delay by congestion [ms]; 0, without a random draw, if there is none. */
  congestionMs(airPath: AirPath, bytes: number, stream: RandomStream): number {
    if (!this.impaired) return 0;
    const access = this.access[accessOf(airPath)];
    const draw = stream.uniform();
    let delayMs = this.extraHalfMs;
    if (draw < this.extraLoss) {
      this.retransmitted++;
      delayMs += retransmissionMs(access.retransmit, this.extraLoss, draw);
    }
    if (this.resends) {
      const roundTripMs = 2 * (halfMsOf(airPath) + this.cityHalfMs + this.extraHalfMs);
      delayMs += furtherRoundsMs(bytes, this.extraLoss, roundTripMs, access.retransmit, stream);
    }
    // The message in the other direction is delayed, too.
    if (delayMs + this.extraHalfMs > access.giveUpMs) this.tooLate++;
    return delayMs;
  }

  /**
   * When TCP repeats a message that was first sent at `firstMs`, and has been dropped at `nowMs`; Infinity if never [ms]. The pauses
   * double. A connection through an entry that is down is broken permanently.
   */
  resendMs(airPath: AirPath, firstMs: number, nowMs: number): number {
    if (!this.resends || (this.outages > 0 && !this.takesDetour(nowMs))) return Number.POSITIVE_INFINITY;
    const sentMs = Math.max(firstMs, nowMs);
    const firstPauseMs = Math.max(RETRANSMIT_MIN_MS, this.access[accessOf(airPath)].retransmit);
    return sentMs + Math.min(RETRANSMIT_MAX_MS, firstPauseMs + (sentMs - firstMs));
  }

  /**
   * A message from a client reaches the uplink at nowMs. Returns when it has passed the uplink [ms]; Infinity if it
   * is lost.
   */
  sendOverUplink(nowMs: number, bytes: number): number {
    if (this.outages === 0) return this.uplink.send(nowMs, bytes);
    if (!this.takesDetour(nowMs)) return this.lose();
    const { up, through } = this.detour as Detour;
    return sendOverBoth(up, through.uplink, nowMs, bytes);
  }

  /**
   * A response leaves the access cluster at nowMs. Returns when it reaches the client [ms]; Infinity if it is lost. If
   * it leaves `aheadMs` later, the current queue of the downlink is used as an estimate.
   */
  sendResponse(nowMs: number, airPath: AirPath, bytes: number, stream: RandomStream, aheadMs = 0): number {
    const sentMs = this.sendOverDownlink(nowMs, bytes);
    if (sentMs === Number.POSITIVE_INFINITY) return sentMs;
    const accessMs = this.crossAccessNetwork(airPath, stream);
    const delayMs = accessMs + this.congestionMs(airPath, bytes, stream);
    return sentMs + aheadMs + this.cityHalfMs + delayMs;
  }

  /** Like `sendResponse`, without congestion, and with `airMs` in the access network, which was drawn in advance. */
  sendDrawnResponse(airMs: number, nowMs: number, bytes: number, aheadMs: number): number {
    return this.sendOverDownlink(nowMs, bytes) + aheadMs + this.cityHalfMs + airMs;
  }

  /** Congestion begins: less capacity, more delay, more loss. */
  impair(nowMs: number, impairment: Impairment): void {
    this.impairments.add(impairment);
    this.impairmentsChanged(nowMs);
  }

  /** Congestion ends. `impairment` must be the object that was passed to `impair`. */
  unimpair(nowMs: number, impairment: Impairment): void {
    this.impairments.remove(impairment);
    this.impairmentsChanged(nowMs);
  }

  /** Sets the share of the capacity (> 0) that is available in the evening, before other impairments. */
  setEvening(nowMs: number, capacityShare: number): void {
    if (capacityShare === this.eveningShare) return;
    this.eveningShare = capacityShare;
    this.capacityChanged(nowMs);
  }

  /**
   * Takes the entry down until `restore` is called for each outage. From detourFromMs on, users take the detour
   * through another carrier.
   */
  fail(detourFromMs = Number.POSITIVE_INFINITY): void {
    // Users who have found the detour keep using it.
    if (this.outages === 0) this.detourFromMs = detourFromMs;
    this.outages++;
  }

  restore(): void {
    this.outages--;
  }

  private takesDetour(nowMs: number): boolean {
    return this.detour !== undefined && nowMs >= this.detourFromMs && !this.detour.through.isOut;
  }

  /** Sends a response. Returns when it has passed the downlink [ms]; Infinity if it is lost. */
  private sendOverDownlink(nowMs: number, bytes: number): number {
    if (this.outages === 0) return this.downlink.send(nowMs, bytes);
    if (!this.takesDetour(nowMs)) return this.lose();
    const { down, through } = this.detour as Detour;
    return sendOverBoth(through.downlink, down, nowMs, bytes);
  }

  private lose(): number {
    this.lostByOutage++;
    return Number.POSITIVE_INFINITY;
  }

  private capacityChanged(nowMs: number): void {
    this.uplink.setCapacityShare(nowMs, this.capacityShare);
    this.downlink.setCapacityShare(nowMs, this.capacityShare);
  }

  private impairmentsChanged(nowMs: number): void {
    this.capacityChanged(nowMs);
    this.extraHalfMs = this.impairments.extraRttMs / 2;
    this.extraLoss = 1 - this.impairments.survival;
    this.impaired = this.extraHalfMs > 0 || this.extraLoss > 0;
  }
}

/**
 * Sends a message over two links, one after the other. The current queue of the second link is used as an estimate.
 * Returns Infinity if either link drops the message.
 */
function sendOverBoth(first: Link, second: Link, nowMs: number, bytes: number): number {
  const firstEndMs = first.send(nowMs, bytes);
  return firstEndMs === Number.POSITIVE_INFINITY
    ? firstEndMs
    : second.send(nowMs, bytes) + (firstEndMs - nowMs);
}
