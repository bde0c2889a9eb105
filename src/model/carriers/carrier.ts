import type { RandomStream } from "../../kernel/random.ts";
import type { AirPath } from "../base/numbers.ts";
import { Link } from "../network/link.ts";
import {
  furtherRoundsMs,
  RETRANSMIT_MAX_MS,
  RETRANSMIT_MIN_MS,
  retransmissionMs,
} from "../network/retransmission.ts";
import { turnsOf } from "../network/step-function.ts";
import { ACCESS_TYPES, type AccessType } from "./access-type.ts";
import { AirPathMix, accessOf, halfMsOf } from "./air-path.ts";
import { ENTRY_DOWN, ENTRY_UP, type EntryConditions, entryConditions } from "./entry-conditions.ts";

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
  tcpResendsDrops?: boolean;
  /** Default: no faults. */
  conditions?: EntryConditions;
}

/** The way of messages while an entry is down: the entry of another carrier, and the links between the carriers. */
export interface Detour {
  through: CarrierEntry;
  up: Link;
  down: Link;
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
 * (`air-path.ts`). Both directions take that half, so their sum has exactly the type's distribution. On the way up, the access
 * network comes before the link, so messages reach link and access servers in the order of time.
 *
 * A message can be lost in two places:
 *
 * - The access network loses it, and it is *retransmitted*. That only delays it: by the retransmission timeout R, then by 2R, 4R
 *   and so on, on average by q/(1-2q) R at a loss rate q. Losses by congestion add further delays of this kind.
 * - A full link *drops* it. With `tcpResendsDrops`, TCP *resends* it after a pause. Otherwise the attempt fails.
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
  readonly conditions: EntryConditions;
  /** One-way delay between the carrier's network and the access cluster [ms]. */
  readonly cityHalfMs: number;
  /** Attempts and responses that an outage lost. */
  lostByOutage = 0;
  /** Messages that congestion delays for longer than their users wait. */
  tooLate = 0;
  /** Messages in the access network, in both directions, including those that are dropped later. */
  airMessages = 0;
  /** Messages that the access network or congestion lost at least once. */
  retransmittedMessages = -0;
  /** Messages for which the radio's state was checked, if radios sleep. */
  radioChecks = 0;
  /** Messages that had to wake the radio. */
  radioWakeUps = 0;
  /** The detour while the entry is down; undefined without a detour. */
  detour: Detour | undefined;
  /** Share of the messages that the access network loses at least once. */
  readonly retransmittedShare: number;
  /** Maximum time in the access network of a message that is not retransmitted [ms]. */
  readonly losslessAirMaxMs: number;
  /** Whether any radio of this entry sleeps. */
  readonly radiosSleep: boolean;

  private readonly access: readonly AccessType[];
  private readonly tcpResendsDrops: boolean;
  /** Losses of the access types, copied for speed. */
  private readonly loss: Float64Array;
  private state = ENTRY_UP;
  /** Air paths of all attempts, of attempts that the access network does not lose, and of those that it loses. */
  private readonly airPaths: AirPathMix;
  private readonly airPathsLossless: AirPathMix;
  private readonly airPathsRetransmitted: AirPathMix;
  /** Whether congestion adds loss or delay now. */
  private impaired = false;
  /** The loss, and the one-way delay [ms], that congestion adds. Starting at -0 makes V8 store fractions here without allocating. */
  private extraLoss = -0;
  private extraHalfMs = -0;

  constructor(params: CarrierEntryParams) {
    const { name, weights, access, scaleK } = params;
    if (weights.length !== access.length || !(scaleK >= 1)) {
      throw new RangeError(`${name}: needs a weight for each of ${access.length} access types`);
    }
    this.conditions = params.conditions ?? entryConditions({ congestions: [], outages: [] });
    const makeLink = (direction: string, size: { bandwidth: number; buffer: number }): Link =>
      new Link({ name: `${name} ${direction}`, ...size, scaleK, capacity: this.conditions.capacity });
    this.name = name;
    this.access = access;
    this.tcpResendsDrops = params.tcpResendsDrops ?? false;
    this.loss = Float64Array.from(access, (type) => type.loss);
    this.radiosSleep = access.some((type) => type.sleep !== undefined);
    this.cityHalfMs = params.cityRtt / 2;
    this.uplink = makeLink("uplink", params.uplink);
    this.downlink = makeLink("downlink", params.downlink);
    const weightsTimes = (share: (loss: number) => number) =>
      weights.map((weight, type) => weight * share(access[type].loss));
    const lostWeights = weightsTimes((loss) => loss);
    const sum = (shares: readonly number[]) => shares.reduce((total, share) => total + share, 0);
    this.airPaths = new AirPathMix(weights, access, name);
    this.airPathsLossless = new AirPathMix(
      weightsTimes((loss) => 1 - loss),
      access,
      name,
    );
    this.airPathsRetransmitted =
      sum(lostWeights) > 0 ? new AirPathMix(lostWeights, access, name) : this.airPaths;
    this.retransmittedShare = sum(lostWeights) / sum(weights);
    const inUse = access.filter((_, type) => weights[type] > 0);
    this.losslessAirMaxMs = Math.max(...inUse.map((type) => type.rttMs(ROUND_TRIP_QUANTILE_MAX))) / 2;
  }

  /** Whether congestion affects messages now. */
  get isImpaired(): boolean {
    return this.impaired;
  }

  /** Draws a request's air path. Takes one random number. */
  draw(stream: RandomStream): AirPath {
    return this.airPaths.airPathAt(stream.uniform());
  }

  /** The air path for a uniform draw, of an attempt that the access network loses (`isRetransmitted`) or does not lose. */
  airPathAt(draw: number, isRetransmitted: boolean): AirPath {
    return (isRetransmitted ? this.airPathsRetransmitted : this.airPathsLossless).airPathAt(draw);
  }

  // A message's *air time* is its time in the access network: half a round trip, plus retransmissions. The three methods for it
  // differ in who draws whether the message is lost, and only the first counts the message.

  /** For a message that is sent now: draws whether it is lost, counts it, and returns its air time [ms]. */
  drawAndCountAirMs(airPath: AirPath, stream: RandomStream): number {
    const type = accessOf(airPath);
    const halfMs = halfMsOf(airPath);
    const lossDraw = stream.uniform();
    const isRetransmitted = lossDraw < this.loss[type];
    this.countMessage(isRetransmitted);
    return isRetransmitted ? halfMs + this.access[type].retransmissionMs(lossDraw, stream) : halfMs;
  }

  /** For a message that is prepared in advance: its air time, given the caller's uniform random number for its loss [ms]. */
  airMsForLossDraw(airPath: AirPath, lossDraw: number, stream: RandomStream): number {
    const halfMs = halfMsOf(airPath);
    if (!this.isRetransmitted(airPath, lossDraw)) return halfMs;
    return halfMs + this.access[accessOf(airPath)].retransmissionMs(lossDraw, stream);
  }

  /** For a message that is prepared in advance: its air time, given that the caller has decided whether it is lost [ms]. */
  airMsForOutcome(airPath: AirPath, isRetransmitted: boolean, stream: RandomStream): number {
    const halfMs = halfMsOf(airPath);
    if (!isRetransmitted) return halfMs;
    const type = accessOf(airPath);
    const lossDraw = stream.uniform() * this.loss[type];
    return halfMs + this.access[type].retransmissionMs(lossDraw, stream);
  }

  /** Whether the access network loses a message at least once. `lossDraw` is the message's uniform random number. */
  isRetransmitted(airPath: AirPath, lossDraw: number): boolean {
    return lossDraw < this.loss[accessOf(airPath)];
  }

  /** Counts a message in the access network. A message that was prepared in advance is counted when it is really sent. */
  countMessage(isRetransmitted: boolean): void {
    this.airMessages++;
    if (isRetransmitted) this.retransmittedMessages++;
  }

  /**
   * How long a message on this air path waits for its radio after idleMs without traffic [ms]; 0, without a random draw,
   * while the radio is awake.
   */
  wakeMs(airPath: AirPath, idleMs: number, stream: RandomStream): number {
    const ms = this.access[accessOf(airPath)].wakeMs(idleMs, stream);
    this.radioChecks++;
    if (ms > 0) this.radioWakeUps++;
    return ms;
  }

  /** The additional delay by congestion [ms]; 0, without a random draw, if there is none. */
  congestionMs(nowMs: number, airPath: AirPath, bytes: number, stream: RandomStream): number {
    if (!this.impaired) return 0;
    const access = this.access[accessOf(airPath)];
    const draw = stream.uniform();
    const { extraLoss } = this.conditions;
    let delayMs = this.extraHalfMs;
    if (draw < this.extraLoss) {
      // The access network loses its share of these messages independently, and has counted that share.
      this.retransmittedMessages += 1 - access.loss;
      delayMs += retransmissionMs(access.retransmit, extraLoss, draw, nowMs);
    }
    if (this.tcpResendsDrops) {
      const roundTripMs = 2 * (halfMsOf(airPath) + this.cityHalfMs + this.extraHalfMs);
      delayMs += furtherRoundsMs(bytes, extraLoss, roundTripMs, access.retransmit, stream, nowMs + delayMs);
    }
    // The message in the other direction is delayed, too.
    if (delayMs + this.extraHalfMs > access.giveUpMs) this.tooLate++;
    return delayMs;
  }

  // The links

  /**
   * When TCP resends a message that was first sent at `firstMs`, and has been dropped at `nowMs`; Infinity if never [ms]. The pauses
   * double. A connection through an entry that is down is broken permanently.
   */
  tcpResendMs(airPath: AirPath, firstMs: number, nowMs: number): number {
    if (!this.tcpResendsDrops || this.state === ENTRY_DOWN) return Number.POSITIVE_INFINITY;
    const sentMs = Math.max(firstMs, nowMs);
    const firstPauseMs = Math.max(RETRANSMIT_MIN_MS, this.access[accessOf(airPath)].retransmit);
    return sentMs + Math.min(RETRANSMIT_MAX_MS, firstPauseMs + (sentMs - firstMs));
  }

  /**
   * A message from a client reaches the uplink at nowMs. Returns when it has passed the uplink [ms]; Infinity if it
   * is lost.
   */
  sendOverUplink(nowMs: number, bytes: number): number {
    if (this.state === ENTRY_UP) return this.uplink.send(nowMs, bytes);
    if (this.state === ENTRY_DOWN) return this.loseToOutage();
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
    const airMs = this.drawAndCountAirMs(airPath, stream);
    const delayMs = airMs + this.congestionMs(nowMs, airPath, bytes, stream);
    return sentMs + aheadMs + this.cityHalfMs + delayMs;
  }

  /** Like `sendResponse`, without congestion, and with `airMs` in the access network, which was drawn in advance. */
  sendDrawnResponse(airMs: number, nowMs: number, bytes: number, aheadMs: number): number {
    return this.sendOverDownlink(nowMs, bytes) + aheadMs + this.cityHalfMs + airMs;
  }

  // Faults

  /** The times at which `update` must be called [ms]. */
  get turnsMs(): number[] {
    const { state, extraRttMs, extraLoss } = this.conditions;
    return turnsOf([state, extraRttMs, extraLoss]);
  }

  /** Copies the current conditions, so that messages need not look them up. */
  update(nowMs: number): void {
    const { state, extraRttMs, extraLoss } = this.conditions;
    this.state = state.at(nowMs) | 0;
    this.extraHalfMs = extraRttMs.at(nowMs) / 2;
    this.extraLoss = extraLoss.at(nowMs);
    this.impaired = this.extraHalfMs > 0 || this.extraLoss > 0;
  }

  /** Sends a response. Returns when it has passed the downlink [ms]; Infinity if it is lost. */
  private sendOverDownlink(nowMs: number, bytes: number): number {
    if (this.state === ENTRY_UP) return this.downlink.send(nowMs, bytes);
    if (this.state === ENTRY_DOWN) return this.loseToOutage();
    const { down, through } = this.detour as Detour;
    return sendOverBoth(through.downlink, down, nowMs, bytes);
  }

  private loseToOutage(): number {
    this.lostByOutage++;
    return Number.POSITIVE_INFINITY;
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
