import type { Federation } from "../../kernel/federation.ts";
import type { PrefetchReads } from "../../kernel/foresight.ts";
import type { Inbox } from "../../kernel/inbox.ts";
import {
  address,
  callOf,
  fromRegion,
  M_MEMBER,
  M_PLACE,
  M_SET,
  M_SHARES,
  M_SLOT,
  M_TAG,
  M_UNTIL,
  M_VALUE,
  MAIL_FAN_OUT,
  MAIL_REPLY,
  mailedLevels,
  mailedWait,
  placeOf,
  REPLY_WROTE_NOTHING,
  STATUS_OK,
  STATUS_PENDING,
  STATUS_SILENT,
  stepOf,
} from "../base/mail.ts";
import type { OrderNumber, RegionIndex, SetIndex, SetStatus, StepNumber } from "../base/numbers.ts";
import { packetOfOrder } from "../base/order-number.ts";
import { FIRST_OWN, GRAB, OPEN, SHARE } from "../base/step.ts";
import type { FanOut } from "../red-packets/fan-out.ts";
import type { PacketStore } from "../red-packets/storage/packet-store.ts";
import type { SetWork, Visit } from "../requests/custom/set-work.ts";
import type { SetCell } from "./set-cell.ts";
import type { SetService } from "./set-service.ts";

/** A call without an answer yet: the caller's region, request and tag. */
interface Waiting {
  from: number;
  caller: number;
  tag: number;
  set: SetIndex;
  step: StepNumber;
}

/** Entrance of an IDC: passes each call to its set, and returns the answer. */
export class SetGateway {
  /** Whether the whole IDC is lost. Then no call is answered. */
  lost = false;
  /** The region that serves these sets now, which is also the district of its edge. */
  region: RegionIndex;

  private readonly federation: Federation;
  private readonly inbox: Inbox;
  private readonly district: number;
  private readonly edgeHandler: (region: RegionIndex) => number;
  private readonly cells: readonly (SetCell | undefined)[];
  readonly service: SetService;
  /** The sets' work for requests that the scenario defines, if any. */
  readonly own: SetWork | undefined;
  private readonly fanOut: FanOut;
  private readonly campusDelayMs: number;
  /** By the number of the service's call. */
  private readonly waiting = new Map<number, Waiting>();
  readonly handler: number;

  constructor(options: {
    federation: Federation;
    /** This IDC's district and its region. */
    district: number;
    region: RegionIndex;
    /** Handler of an edge's mail, which is known once the edge is built. */
    edgeHandler: (region: RegionIndex) => number;
    /** Sets by number; undefined for sets of other IDCs. */
    cells: readonly (SetCell | undefined)[];
    service: SetService;
    fanOut: FanOut;
    campusDelayMs: number;
    /** Creates the sets' work for own requests, given whether the campus is lost and how to answer. */
    own?: ((isLost: () => boolean, answer: (visit: Visit) => void) => SetWork) | undefined;
  }) {
    this.federation = options.federation;
    this.inbox = options.federation.inbox(options.district);
    this.district = options.district;
    this.region = options.region;
    this.edgeHandler = options.edgeHandler;
    this.cells = options.cells;
    this.service = options.service;
    this.fanOut = options.fanOut;
    this.campusDelayMs = options.campusDelayMs;
    this.own = options.own?.(
      () => this.lost,
      (visit) => this.answerVisit(visit),
    );
    this.service.onAnswered = (call) => this.answered(call);
    const prefetch = callsAhead(this.inbox, this.cells);
    this.handler = this.federation.onMessage(this.district, (slot) => this.call(slot), "call", prefetch);
  }

  /** Handles a call to a set. */
  call(slot: number): void {
    if (this.lost) return;
    const { inbox } = this;
    // `| 0` marks integers for V8, which then needs no checks.
    const set = inbox.get(slot, M_SET) | 0;
    const member = inbox.get(slot, M_MEMBER) | 0;
    const cell = this.cells[set] as SetCell;
    const step = stepOf(inbox.arg[slot]);
    const value = inbox.get(slot, M_VALUE);
    const untilMs = inbox.get(slot, M_UNTIL);
    if (step >= FIRST_OWN) {
      const from = fromRegion(inbox.arg[slot]);
      const mailed = inbox.get(slot, M_PLACE);
      this.own?.begin(
        from,
        inbox.get(slot, M_SLOT),
        inbox.get(slot, M_TAG),
        set,
        member,
        value,
        placeOf(mailed),
        untilMs,
        step,
        callOf(mailed),
      );
      return;
    }
    const shares = inbox.get(slot, M_SHARES) | 0;
    this.service.serve(cell, step, value, member, shares, untilMs);
    const { status } = this.service;
    const from = fromRegion(inbox.arg[slot]);
    const caller = inbox.get(slot, M_SLOT);
    const tag = inbox.get(slot, M_TAG);
    if (status === STATUS_SILENT) return;
    if (status === STATUS_PENDING) this.waiting.set(this.service.call, { from, caller, tag, set, step });
    else {
      // After a lost answer the user repeats the call, but the group sees the packet only once.
      if (step === SHARE && status === STATUS_OK && cell.parts.packets.shareOnce(packetOfOrder(value))) {
        if (cell.degradation.isOff("share")) cell.degradation.unshown.push({ order: value, home: from });
        else this.show(cell, value, from, this.service.doneMs);
      }
      this.reply(from, caller, tag, set, step);
    }
  }

  /**
   * Shows packets that were postponed by the ladder, once it gives the step back. Each check shows a part, so that all are shown
   * after the given number of `checks`.
   */
  showLate(cell: SetCell, nowMs: number, checks: number): void {
    const { degradation } = cell;
    if (degradation.unshown.length === 0 || this.lost) return;
    if (degradation.isOff("share")) degradation.showAtOnce = 0;
    else {
      if (degradation.showAtOnce === 0)
        degradation.showAtOnce = Math.ceil(degradation.unshown.length / checks);
      for (const { order, home } of degradation.unshown.splice(0, degradation.showAtOnce))
        this.show(cell, order, home, nowMs);
      if (degradation.unshown.length === 0) degradation.showAtOnce = 0;
    }
  }

  /** Answers a call that waited in the database, unless the IDC is lost. */
  private answered(call: number): void {
    const { from, caller, tag, set, step } = this.waiting.get(call) as Waiting;
    this.waiting.delete(call);
    if (!this.lost) this.reply(from, caller, tag, set, step);
  }

  private answerVisit({
    from,
    caller,
    tag,
    set,
    step,
    value,
    status,
    degraded,
    doneMs,
    confirmedMs,
    hasWritten,
  }: Visit): void {
    const wait = confirmedMs > doneMs ? +mailedWait(confirmedMs - doneMs) : 0;
    const flags = Number(degraded) + (status === STATUS_OK && !hasWritten ? REPLY_WROTE_NOTHING : 0);
    this.send(from, caller, tag, set, step, value, status, flags + wait, doneMs);
  }

  /** Sends the answer that `service` has prepared. */
  reply(from: number, caller: number, tag: number, set: SetIndex, step: StepNumber): void {
    const { value, status, degraded, doneMs } = this.service;
    this.send(from, caller, tag, set, step, value, status, degraded ? 1 : 0, doneMs);
  }

  private send(
    from: number,
    caller: number,
    tag: number,
    set: SetIndex,
    step: StepNumber,
    value: number,
    status: SetStatus,
    flags: number,
    doneMs: number,
  ): void {
    this.federation.send(
      this.district,
      this.region,
      doneMs + this.campusDelayMs,
      this.edgeHandler(this.region),
      address(MAIL_REPLY, this.region, from, step),
      caller,
      tag,
      set,
      value,
      status,
      flags + mailedLevels((this.cells[set] as SetCell).levelsRefused),
      doneMs,
    );
  }

  /** Shows a packet, shared by a user of region `home`, to its group, region by region. Members are numbered consecutively. */
  private show(cell: SetCell, order: OrderNumber, home: number, atMs: number): void {
    const { packets } = cell.parts;
    const slot = packets.find(packetOfOrder(order));
    // A postponed packet may have expired.
    if (slot < 0 || !packets.isLive(slot, atMs)) return;
    const left = packets.shares(slot) - packets.granted(slot);
    this.fanOut.draw(left, home);
    const { members } = this.fanOut;
    let first = 0;
    for (let region = 0; region < members.length; region++) {
      const count = members[region];
      if (count > 0) {
        this.federation.send(
          this.district,
          this.region,
          atMs + this.campusDelayMs,
          this.edgeHandler(this.region),
          address(MAIL_FAN_OUT, this.region, region, SHARE),
          order,
          count,
          first,
        );
      }
      first += count;
    }
  }
}

/** Prefetches the packets of the next calls, and the shares of those that are opened. */
function callsAhead(inbox: Inbox, cells: readonly (SetCell | undefined)[]): PrefetchReads {
  const packetsOf = (slot: number): PacketStore =>
    (cells[inbox.get(slot, M_SET) | 0] as SetCell).parts.packets;
  /** By call: the first share of its packet, or -1. */
  let claims = new Int32Array(64);
  return (slots, count) => {
    if (claims.length < count) claims = new Int32Array(2 * count);
    for (let i = 0; i < count; i++) {
      const slot = slots[i];
      const step = stepOf(inbox.arg[slot]);
      const ref = packetOfOrder(inbox.get(slot, M_VALUE));
      claims[i] = step === GRAB || step === OPEN ? packetsOf(slot).prefetch(ref, step === OPEN) : -1;
    }
    for (let i = 0; i < count; i++) {
      const claim = claims[i];
      if (claim >= 0) packetsOf(slots[i]).claimed.prefetch(claim);
    }
  };
}
