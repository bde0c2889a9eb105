import type { Federation } from "../../kernel/federation.ts";
import type { PrefetchReads } from "../../kernel/foresight.ts";
import type { Inbox } from "../../kernel/inbox.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import type { Directory } from "../base/mail.ts";
import {
  address,
  fromRegion,
  kindOf,
  M_BYTES,
  M_DEGRADED,
  M_FIRST,
  M_LEFT,
  M_MEMBER,
  M_MEMBERS,
  M_NUMBER,
  M_OLDEST,
  M_ON_LINE,
  M_PACKET,
  M_RECEIVED,
  M_SET,
  M_SHARES,
  M_SLOT,
  M_STATUS,
  M_TAG,
  M_UNTIL,
  M_VALUE,
  MAIL_CALL,
  MAIL_COPY,
  MAIL_ECHO,
  MAIL_FAN_OUT,
  MAIL_HANDSHAKE,
  MAIL_HANDSHAKE_BACK,
  MAIL_PROBE,
  MAIL_RECEIPT,
  MAIL_REPLY,
  MAIL_SERVICE_CALL,
  MAIL_TRIP,
  MAIL_TRIP_BACK,
  mailedPlace,
  STATUS_TOO_LATE,
  stepOf,
  toRegion,
} from "../base/mail.ts";
import type { RegionIndex, RequestSlot, SetIndex } from "../base/numbers.ts";
import type { RequestTable } from "../base/request-table.ts";
import { FIRST_OWN, SEND, SHARE } from "../base/step.ts";
import type { LinePost } from "../lines/line-post.ts";
import type { ChainCounts } from "../measure/chain-counts.ts";
import type { Showings } from "../red-packets/showings.ts";
import type { CampusGate } from "../sets/campus-gate.ts";
import type { SetCalls } from "../sets/set-calls.ts";
import type { Crowd } from "../traffic/crowd.ts";
import { CallChain, type CallChainParams, CallTrips } from "./call-trips.ts";
import type { IdleConnections } from "./idle-connections.ts";
import type { RemoteCalls } from "./remote-calls.ts";

/**
 * A region's edge as a post office. Calls and answers between the region's access servers and sets are delivered directly.
 * Messages to other regions go over the lines (`LinePost`), from edge to edge. Without faults that cut lines or campuses, a call
 * goes from the line directly to its campus. If a message is lost for good, its caller times out.
 */
export class RegionMail {
  /** Members of groups in this region who were shown a packet. */
  shown = 0;
  readonly handler: number;

  private readonly federation: Federation;
  private readonly sim: Simulation;
  readonly inbox: Inbox;
  private readonly region: RegionIndex;
  private readonly district: number;
  private readonly directory: Directory;
  readonly post: LinePost;
  private readonly campusDelayMs: number;
  private readonly trips: CallTrips;
  private readonly requests: RequestTable;
  private readonly counts: ChainCounts;
  private readonly gate: CampusGate | undefined;
  /** Only if packets shown in other regions are sent until they are received. */
  readonly showings: Showings | undefined;
  private readonly idcGone: (set: SetIndex, leftMs: number) => boolean;
  private readonly untilMs: ((slot: RequestSlot, leaveMs: number) => number) | undefined;
  private calls: SetCalls | undefined;
  private crowd: Crowd | undefined;
  private remoteCalls: RemoteCalls | undefined;

  constructor(options: {
    federation: Federation;
    region: RegionIndex;
    district: number;
    directory: Directory;
    post: LinePost;
    /** One way between the access layer and an IDC of the region [ms]. */
    campusDelayMs: number;
    chain: CallChainParams;
    /** Only if idle connections are closed. */
    connections?: IdleConnections | undefined;
    requests: RequestTable;
    /** Counts of round trips and messages. */
    counts: ChainCounts;
    /** Only if packets shown in other regions are sent until they are received. */
    showings?: Showings | undefined;
    /** Only if faults cut off campuses. */
    gate?: CampusGate | undefined;
    /** Whether a set's IDC was lost at `leftMs`. */
    idcGone: (set: SetIndex, leftMs: number) => boolean;
    /** The deadline of a request's call that leaves at `leaveMs`, if sets know deadlines [ms]. */
    untilMs?: ((slot: RequestSlot, leaveMs: number) => number) | undefined;
  }) {
    this.federation = options.federation;
    this.sim = options.federation.district(options.district);
    this.inbox = options.federation.inbox(options.district);
    this.region = options.region;
    this.district = options.district;
    this.directory = options.directory;
    this.post = options.post;
    this.campusDelayMs = options.campusDelayMs;
    this.requests = options.requests;
    this.counts = options.counts;
    this.gate = options.gate;
    this.trips = new CallTrips({
      ...options,
      chain: new CallChain(options.chain, options.requests),
      call: (slot, tag, set, leaveMs) => this.callNow(slot, tag, set, leaveMs),
      losesCall: (set, from) => this.gate?.losesCall(this.directory.setDistrict[set], from) === true,
    });
    this.idcGone = options.idcGone;
    this.showings = options.showings;
    this.untilMs = options.untilMs;
    const prefetch = answersAhead(this.inbox, this.region, this.requests);
    this.handler = this.federation.onMessage(this.district, (slot) => this.arrived(slot), "mail", prefetch);
  }

  /** Sets the receivers of answers, of shown packets, and of calls between services, during set-up. */
  deliverTo(calls: SetCalls, crowd: Crowd | undefined, remoteCalls: RemoteCalls | undefined): void {
    this.calls = calls;
    this.crowd = crowd;
    this.remoteCalls = remoteCalls;
  }

  /** Makes a call to a set, from leaveMs on. */
  call(slot: RequestSlot, tag: number, set: SetIndex, leaveMs: number): void {
    this.trips.begin(slot, tag, set, leaveMs);
  }

  private callNow(slot: RequestSlot, tag: number, set: SetIndex, leaveMs: number): void {
    const { requests, directory, federation } = this;
    const to = directory.setRegion[set];
    const order = requests.order(slot);
    const member = requests.member(slot);
    // The gala's probe is a send without a packet: the set writes, but creates nothing. Other probes do the work of their request.
    const isBareWrite = requests.isProbe(slot) && requests.step(slot) < FIRST_OWN;
    const step = isBareWrite ? SEND : requests.step(slot);
    const isOwn = step >= FIRST_OWN;
    const value = isBareWrite ? 0 : order >= 0 ? order : isOwn ? 0 : requests.amountFen(slot);
    const shares = isBareWrite
      ? 0
      : isOwn
        ? mailedPlace(requests.place(slot), requests.call(slot))
        : requests.shares(slot);
    const untilMs = this.untilMs === undefined ? Number.POSITIVE_INFINITY : this.untilMs(slot, leaveMs);
    if (to === this.region) {
      this.counts.hop(step);
      if (this.gate?.losesCall(directory.setDistrict[set], this.gate.callerOf(slot))) return;
      federation.send(
        this.district,
        directory.setDistrict[set],
        leaveMs + this.campusDelayMs,
        directory.setHandler[set],
        address(MAIL_CALL, this.region, to, step),
        slot,
        tag,
        set,
        value,
        member,
        untilMs,
        shares,
      );
    } else
      this.post.send(
        this.trips.fromLogic(slot, leaveMs),
        MAIL_CALL,
        this.region,
        to,
        step,
        slot,
        tag,
        set,
        value,
        member,
        untilMs,
        shares,
      );
  }

  /** Handles a message in the inbox. */
  arrived(slot: number): void {
    const { arg: addresses, fields, from } = this.inbox;
    const arg = addresses[slot];
    const kind = kindOf(arg);
    const nowMs = this.sim.now;
    if (kind === MAIL_COPY) {
      this.post.relayLoad(toRegion(arg), fields[slot * 8 + M_BYTES]);
      return;
    }
    if (kind === MAIL_PROBE || kind === MAIL_ECHO) {
      this.post.probeArrived(slot);
      return;
    }
    const hop = from[slot];
    // Edges are the first districts, so a message from an edge has come over a line.
    const fromIdc = hop >= this.directory.edgeDistrict.length;
    if (fromIdc) {
      this.counts.hop(stepOf(arg));
      if (this.gate?.losesAnswer(hop, this.receiverOf(slot, this.gate))) {
        this.post.lost(kind, fields[slot * 8 + M_MEMBERS], toRegion(arg), hop);
        return;
      }
    } else if (fields[slot * 8 + M_ON_LINE] < 0) {
      this.post.sendAgain(this.inbox, slot);
      return;
    } else {
      const sentMs = fields[slot * 8 + M_ON_LINE];
      if (this.post.died(hop, arg, sentMs, nowMs, fields[slot * 8 + M_MEMBERS])) return;
    }
    if (toRegion(arg) !== this.region) this.passOn(slot, fromIdc, nowMs);
    else if (kind === MAIL_CALL) this.forward(slot, nowMs);
    else if (kind === MAIL_REPLY) this.answer(slot, nowMs);
    else if (kind === MAIL_TRIP || kind === MAIL_HANDSHAKE) this.trips.turnBack(slot, kind, nowMs);
    else if (kind === MAIL_TRIP_BACK || kind === MAIL_HANDSHAKE_BACK) this.trips.back(slot, nowMs);
    else if (kind >= MAIL_SERVICE_CALL) this.remoteCalls?.arrived(slot);
    else if (kind === MAIL_RECEIPT) this.showings?.received(fields[slot * 8 + M_RECEIVED]);
    else this.show(slot, nowMs);
  }

  /** The location that a message from a set goes to. */
  private receiverOf(slot: number, gate: CampusGate): number {
    const arg = this.inbox.arg[slot];
    const isForRequest = kindOf(arg) === MAIL_REPLY && toRegion(arg) === this.region;
    return isForRequest ? gate.callerOf(this.inbox.get(slot, M_SLOT)) : toRegion(arg);
  }

  /** Forwards a message to another region, from an IDC of this region or on a detour through it. */
  private passOn(slot: number, fromIdc: boolean, nowMs: number): void {
    const { fields, arg, from: senders } = this.inbox;
    const address = arg[slot];
    const at = slot * 8;
    const kind = kindOf(address);
    const from = fromRegion(address);
    const to = toRegion(address);
    const step = stepOf(address);
    const f0 = fields[at];
    const f1 = fields[at + 1];
    const f2 = fields[at + 2];
    const f3 = fields[at + 3];
    const f4 = fields[at + 4];
    const f5 = fields[at + 5];
    const f6 = fields[at + 6];
    if (fromIdc && kind === MAIL_FAN_OUT && this.showings !== undefined) this.showings.send(to, f0, f1, f2);
    else if (fromIdc) this.post.send(nowMs, kind, from, to, step, f0, f1, f2, f3, f4, f5, f6);
    else
      this.post.relay(
        nowMs,
        kind,
        from,
        to,
        step,
        f0,
        f1,
        f2,
        f3,
        f4,
        f5,
        f6,
        fields[at + M_ON_LINE],
        senders[slot],
      );
  }

  /** Forwards a call from another region's access layer to the set's IDC. */
  private forward(slot: number, nowMs: number): void {
    const { fields, arg } = this.inbox;
    const at = slot * 8;
    const set = fields[at + M_SET];
    this.counts.hop(stepOf(arg[slot]));
    if (this.gate?.losesCall(this.directory.setDistrict[set], fromRegion(arg[slot]))) return;
    this.federation.send(
      this.district,
      this.directory.setDistrict[set],
      nowMs + this.campusDelayMs,
      this.directory.setHandler[set],
      arg[slot],
      fields[at + M_SLOT],
      fields[at + M_TAG],
      set,
      fields[at + M_VALUE],
      fields[at + M_MEMBER],
      fields[at + M_UNTIL],
      fields[at + M_SHARES],
    );
  }

  private answer(slot: number, nowMs: number): void {
    const { fields } = this.inbox;
    const at = slot * 8;
    if (this.idcGone(fields[at + M_SET], fields[at + M_LEFT])) return;
    const status = fields[at + M_STATUS] | 0;
    const caller = fields[at + M_SLOT] | 0;
    const tag = fields[at + M_TAG] | 0;
    if (status === STATUS_TOO_LATE) {
      if (this.requests.generation(caller) !== tag) return;
      // The set replies at once, so the reply left when the call arrived.
      if ((this.untilMs?.(caller, nowMs) ?? nowMs) < fields[at + M_LEFT]) this.calls?.expired(caller);
      else this.calls?.overdue(caller);
      return;
    }
    this.calls?.answered(nowMs, caller, tag, status, fields[at + M_VALUE], fields[at + M_DEGRADED]);
  }

  private show(slot: number, nowMs: number): void {
    const { fields, arg } = this.inbox;
    const at = slot * 8;
    const from = fromRegion(arg[slot]);
    if (this.showings !== undefined && from !== this.region) {
      const number = fields[at + M_NUMBER];
      this.post.send(nowMs, MAIL_RECEIPT, this.region, from, SHARE, number);
      if (!this.showings.isNew(from, number, fields[at + M_OLDEST])) return;
    }
    const members = fields[at + M_MEMBERS] | 0;
    this.shown += members;
    (this.crowd as Crowd).show(fields[at + M_PACKET], members, fields[at + M_FIRST] | 0);
  }
}

/** Prefetches the requests that the next messages answer. */
function answersAhead(inbox: Inbox, region: RegionIndex, requests: RequestTable): PrefetchReads {
  return (slots, count) => {
    const { arg, fields } = inbox;
    let answered = 0;
    for (let i = 0; i < count; i++) {
      const slot = slots[i];
      const address = arg[slot];
      if (kindOf(address) === MAIL_REPLY && toRegion(address) === region)
        slots[answered++] = fields[(slot << 3) | M_SLOT];
    }
    requests.prefetch(slots, answered);
  };
}
