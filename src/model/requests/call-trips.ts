import type { Federation } from "../../kernel/federation.ts";
import type { Directory } from "../base/mail.ts";
import {
  fromRegion,
  M_SET,
  M_SLOT,
  M_TAG,
  M_TRIPS,
  MAIL_HANDSHAKE,
  MAIL_TRIP,
  stepOf,
} from "../base/mail.ts";
import type { RegionIndex, RequestSlot, SetIndex } from "../base/numbers.ts";
import type { RequestTable } from "../base/request-table.ts";
import type { LinePost } from "../lines/line-post.ts";
import type { ChainCounts } from "../measure/chain-counts.ts";
import type { IdleConnections } from "./idle-connections.ts";

/** Where a step's logic runs, and its number of round trips to the order's data: 1 if it runs next to them. */
interface StepLogic {
  runs: "owner" | "near" | "access";
  operations: number;
}

/** Round trips and handshakes of calls between layers, as the scenario sets them. */
export interface CallChainParams {
  /** By step; for a shake, the logic that creates the order. */
  steps: readonly StepLogic[];
  /** Whether each call begins with a handshake. */
  handshake: boolean;
}

/**
 * Number of round trips before the last one, which does the work and brings the answer. These are a handshake if connections are
 * not kept open and, if the logic runs far from the order's data, all operations except the last. If the logic runs in a campus
 * near the user, the way there is a round trip, too, and all operations start there.
 *
 * With n operations, and h = 1 with a handshake, else 0, a call to another city takes:
 *
 *     logic   round trips    messages between servers  bytes over the line
 *     owner   1 + h          4 (1 + h)                 2 x service + h x 132
 *     access  n + h          4 (n + h)                 2 n x service + h x 132
 *     near    1 + h + n + h  2 (1 + h) + 6 (n + h)     2 n x service + h x 132
 *
 * Within a city a call is one round trip and two messages.
 */
export class CallChain {
  private readonly requests: RequestTable;
  /** By step: round trips before the last one, and whether the logic runs near the user. */
  private readonly before: Int32Array;
  private readonly near: Uint8Array;
  private readonly handshakes: number;

  constructor({ steps, handshake }: CallChainParams, requests: RequestTable) {
    this.requests = requests;
    this.handshakes = handshake ? 1 : 0;
    this.before = Int32Array.from(steps, ({ operations }) => operations - 1);
    this.near = Uint8Array.from(steps, ({ runs }) => (runs === "near" ? 1 : 0));
  }

  /** Whether each call begins with a handshake. */
  get alwaysShakesHands(): boolean {
    return this.handshakes === 1;
  }

  /** Round trips to the data before the last one of this request's call; 0 for a request that touches no data. */
  tripsOf(slot: RequestSlot): number {
    return this.requests.isLuckless(slot) ? 0 : this.before[this.requests.step(slot)];
  }

  /** Round trips from the access layer to logic that runs in a campus near the user. */
  tripsNear(slot: RequestSlot): number {
    return this.isNear(slot) ? 1 + this.handshakes : 0;
  }

  /** Whether the request's messages leave from a campus near the user, not from the access layer. */
  isNear(slot: RequestSlot): boolean {
    return this.near[this.requests.step(slot)] === 1 && !this.requests.isLuckless(slot);
  }
}

/**
 * Makes the round trips before the last one of a call (`CallChain`). Within the region their time is known in advance. Over a
 * line, each is one message in each direction.
 */
export class CallTrips {
  private readonly federation: Federation;
  private readonly region: RegionIndex;
  private readonly district: number;
  private readonly directory: Directory;
  private readonly post: LinePost;
  private readonly campusDelayMs: number;
  private readonly chain: CallChain;
  private readonly requests: RequestTable;
  private readonly counts: ChainCounts;
  private readonly connections: IdleConnections | undefined;
  private readonly callNow: (slot: RequestSlot, tag: number, set: SetIndex, leaveMs: number) => void;
  private readonly losesCall: (set: SetIndex, from: number) => boolean;

  constructor(options: {
    federation: Federation;
    region: RegionIndex;
    district: number;
    directory: Directory;
    post: LinePost;
    /** One way between the access layer and an IDC of the region [ms]. */
    campusDelayMs: number;
    chain: CallChain;
    requests: RequestTable;
    counts: ChainCounts;
    /** Only for scenarios that close idle connections. */
    connections?: IdleConnections | undefined;
    /** Makes the last round trip. */
    call: (slot: RequestSlot, tag: number, set: SetIndex, leaveMs: number) => void;
    /** Whether a call from a region to a set is lost before its campus. */
    losesCall: (set: SetIndex, from: number) => boolean;
  }) {
    this.federation = options.federation;
    this.region = options.region;
    this.district = options.district;
    this.directory = options.directory;
    this.post = options.post;
    this.campusDelayMs = options.campusDelayMs;
    this.chain = options.chain;
    this.requests = options.requests;
    this.counts = options.counts;
    this.connections = options.connections;
    this.callNow = options.call;
    this.losesCall = options.losesCall;
  }

  /** Makes a call to a set from `leaveMs` on, including the round trips before the last. */
  begin(slot: RequestSlot, tag: number, set: SetIndex, leaveMs: number): void {
    const { chain, counts, campusDelayMs } = this;
    const trips = chain.tripsOf(slot) + (this.shakesHands(slot, set) ? 1 : 0);
    const near = chain.tripsNear(slot);
    const step = this.requests.step(slot);
    counts.trip(step, 1 + trips + near);
    if (near > 0) counts.hop(step, 2 * near);
    const atLogicMs = leaveMs + 2 * near * campusDelayMs;
    if (trips === 0) this.callNow(slot, tag, set, atLogicMs);
    else if (this.directory.setRegion[set] === this.region) {
      counts.hop(step, 2 * trips);
      this.callNow(slot, tag, set, atLogicMs + 2 * trips * campusDelayMs);
    } else this.send(slot, tag, set, trips, atLogicMs);
  }

  /** Whether a call begins with a handshake: every call does, or its connection was closed while idle. */
  private shakesHands(slot: RequestSlot, set: SetIndex): boolean {
    if (this.connections === undefined) return this.chain.alwaysShakesHands;
    return this.connections.use(this.requests.entry(slot), set, this.federation.district(this.district).now);
  }

  /**
   * When a message to another region leaves the edge [ms]. If the logic runs in a campus, the way out and back is
   * included here.
   */
  fromLogic(slot: RequestSlot, leaveMs: number): number {
    if (!this.chain.isNear(slot)) return leaveMs;
    this.counts.hop(this.requests.step(slot), 2);
    return leaveMs + 2 * this.campusDelayMs;
  }

  private send(slot: RequestSlot, tag: number, set: SetIndex, left: number, leaveMs: number): void {
    const to = this.directory.setRegion[set];
    // Trips beyond those that the data need are handshakes.
    const kind = left > this.chain.tripsOf(slot) ? MAIL_HANDSHAKE : MAIL_TRIP;
    const step = this.requests.step(slot);
    this.post.send(this.fromLogic(slot, leaveMs), kind, this.region, to, step, slot, tag, set, left);
  }

  /** Continues after a round trip with the next one or the last, unless the call has timed out. */
  back(inboxSlot: number, nowMs: number): void {
    const { fields } = this.federation.inbox(this.district);
    const at = inboxSlot * 8;
    const slot = fields[at + M_SLOT];
    const tag = fields[at + M_TAG];
    const set = fields[at + M_SET];
    const left = fields[at + M_TRIPS] - 1;
    if (this.requests.generation(slot) !== tag) return;
    if (left === 0) this.callNow(slot, tag, set, nowMs);
    else this.send(slot, tag, set, left, nowMs);
  }

  /** Answers a round trip of another region's logic. */
  turnBack(inboxSlot: number, kind: number, nowMs: number): void {
    const { arg, fields } = this.federation.inbox(this.district);
    const at = inboxSlot * 8;
    const from = fromRegion(arg[inboxSlot]);
    const slot = fields[at + M_SLOT];
    const tag = fields[at + M_TAG];
    const set = fields[at + M_SET];
    const left = fields[at + M_TRIPS];
    const leaveMs = nowMs + 2 * this.campusDelayMs;
    const step = stepOf(arg[inboxSlot]);
    this.counts.hop(step, 2);
    if (this.losesCall(set, from)) return;
    this.post.send(leaveMs, kind + 1, this.region, from, step, slot, tag, set, left);
  }
}
