import { MESSAGE_FIELDS } from "../../kernel/inbox.ts";
import {
  fromRegion,
  kindOf,
  M_SLOT,
  M_STATUS,
  M_TAG,
  MAIL_CALL,
  MAIL_HANDSHAKE,
  MAIL_HANDSHAKE_BACK,
  MAIL_REPLY,
  MAIL_TRIP,
  MAIL_TRIP_BACK,
  STATUS_GIVEN_UP,
  STATUS_LATER,
  STATUS_NONE_LEFT,
  STATUS_NOT_THERE,
  STATUS_OK,
  STATUS_PACKET_BUSY,
  STATUS_SET_BUSY,
  STATUS_TOO_LATE,
  STATUS_UNAVAILABLE,
  toRegion,
} from "../base/mail.ts";
import type { RegionIndex, SetStatus } from "../base/numbers.ts";
import type { Line } from "../lines/line.ts";
import { around } from "../measure/around.ts";
import type { World } from "../world.ts";
import { addTraceEvent, addTraceSpan, type Draft, type DraftOf } from "./story-book.ts";

/** Meaning of a set's answer, by status. */
const SAYS: Readonly<Record<number, string>> = {
  [STATUS_OK]: "done",
  [STATUS_NONE_LEFT]: "nothing is left",
  [STATUS_NOT_THERE]: "the requested item no longer exists",
  [STATUS_SET_BUSY]: "the set is overloaded",
  [STATUS_PACKET_BUSY]: "too many of the packet's openings are in the database",
  [STATUS_UNAVAILABLE]: "the database is unavailable",
  [STATUS_LATER]: "the database is unavailable: come back later, nothing is lost",
  [STATUS_GIVEN_UP]: "a degradation rule has turned this request type off",
  [STATUS_TOO_LATE]: "the set skips the call: the caller has timed out by then",
};

/** Purpose of a round trip before the call itself, and its part in the campus. */
const TRIPS: Readonly<Record<number, string>> = {
  [MAIL_TRIP]: "asks for an operation on the order's data",
  [MAIL_HANDSHAKE]: "opens a connection",
};
const TURNS: Readonly<Record<number, string>> = {
  [MAIL_TRIP_BACK]: "data centre network, to the order's data and back",
  [MAIL_HANDSHAKE_BACK]: "data centre network, to the other data centre and back",
};
const AWAY: readonly number[] = [MAIL_CALL, MAIL_TRIP, MAIL_HANDSHAKE];
const BACK: readonly number[] = [MAIL_REPLY, MAIL_TRIP_BACK, MAIL_HANDSHAKE_BACK];

/** Records calls and answers in a region's mail: their lines, losses and results. */
export class MailWitness {
  private readonly world: World;
  private readonly region: RegionIndex;
  private readonly of: DraftOf;
  /** The request of the current message, and when the message leaves [ms]. */
  private current: Draft | undefined;
  private leaveMs = 0;
  private onLine = false;
  /** Description of the time between the edge and its campuses. */
  private onCampus = "data centre network";

  constructor(world: World, region: RegionIndex, draftOf: DraftOf) {
    this.world = world;
    this.region = region;
    this.of = draftOf;
    this.watchLines();
    this.watchArrivals();
    this.watchCampuses();
  }

  private get edge() {
    return this.world.edges[this.region];
  }

  private carry(draft: Draft | undefined, go: () => void): void {
    const before = this.current;
    this.current = draft;
    go();
    this.current = before;
  }

  private watchLines(): void {
    const { post } = this.edge.mail;
    const leaves = (
      go: () => void,
      leaveMs: number,
      kind: number,
      from: number,
      to: number,
      _step: number,
      slot = 0,
      tag = 0,
    ) => {
      this.leaveMs = leaveMs;
      this.onLine = false;
      const draft = this.byKind(kind, from, to, slot, tag);
      const asks = TRIPS[kind];
      if (draft !== undefined && asks !== undefined && from === this.region)
        addTraceEvent(draft, Math.max(draft.atMs, leaveMs), `${this.edge.name} edge`, asks);
      this.onCampus = TURNS[kind] ?? "data centre network";
      this.carry(draft, go);
      const there = this.world.edges[to]?.name;
      if (draft !== undefined && !this.onLine)
        addTraceEvent(
          draft,
          leaveMs,
          `${this.edge.name} edge`,
          `finds no line to ${there}: the message is lost`,
        );
    };
    around(post, "sendAgain", (go, { arg, fields }, slot) => {
      const [caller, tag] = [M_SLOT, M_TAG].map((field) => fields[slot * MESSAGE_FIELDS + field]);
      const draft = this.byKind(kindOf(arg[slot]), fromRegion(arg[slot]), toRegion(arg[slot]), caller, tag);
      if (draft !== undefined)
        addTraceSpan(draft, this.edge.sim.now, `${this.edge.name} edge`, "waits until TCP sends it again");
      go();
    });
    around(post, "send", leaves);
    around(post, "relay", leaves);
    const lines = new Set<Line>(this.edge.ways.flatMap((way) => way?.lines ?? []));
    for (const line of lines)
      around(line, "send", (go, nowMs) => {
        const draft = this.current;
        const { lostByCut, lostByFull } = line;
        const dueMs = go();
        this.onLine = true;
        if (draft === undefined) return dueMs;
        if (this.leaveMs > draft.atMs)
          addTraceSpan(draft, this.leaveMs, `${this.edge.name} edge`, this.onCampus);
        if (line.lostByCut > lostByCut)
          addTraceEvent(draft, this.leaveMs, line.name, "is cut: the message is lost");
        else if (line.lostByFull > lostByFull)
          addTraceEvent(draft, this.leaveMs, line.name, "has a full buffer: the message is lost");
        else if (dueMs === Number.POSITIVE_INFINITY)
          addTraceEvent(draft, this.leaveMs, line.name, "loses the message");
        else if (post.resends !== undefined && line.nextCutMs(this.leaveMs) < dueMs)
          addTraceEvent(draft, this.leaveMs, line.name, "is cut while the message is on it");
        else addTraceSpan(draft, dueMs + (this.leaveMs - nowMs), line.name, "queueing and propagation delay");
        return dueMs;
      });
    around(post, "died", (go, _hop, _line, sentMs, nowMs) => {
      const died = go();
      if (died && this.current !== undefined)
        addTraceEvent(
          this.current,
          nowMs,
          "line",
          `was cut ${(nowMs - sentMs).toFixed(1)} ms after the message left`,
        );
      return died;
    });
  }

  private watchArrivals(): void {
    const { mail, calls, requests } = this.edge;
    around(mail, "arrived", (go, slot) => {
      const inbox = this.world.federation.inbox(this.region);
      const arg = inbox.arg[slot];
      const caller = inbox.get(slot, M_SLOT);
      const tag = inbox.get(slot, M_TAG);
      const draft = this.byKind(kindOf(arg), fromRegion(arg), toRegion(arg), caller, tag);
      const comesBack = kindOf(arg) === MAIL_REPLY && toRegion(arg) === this.region;
      if (comesBack && inbox.get(slot, M_STATUS) === STATUS_TOO_LATE) this.says(draft, STATUS_TOO_LATE);
      this.carry(draft, go);
    });
    // A message that is lost on the last part counts as arrived, and the caller learns nothing.
    around(calls, "answered", (go, _nowMs, slot, tag, status) => {
      const draft = this.of(this.region, slot, tag);
      if (requests.generation(slot) === tag) this.says(draft, status);
      else if (draft !== undefined)
        addTraceSpan(
          draft,
          this.edge.sim.now,
          "back at the edge",
          "the response is too late: the caller has timed out",
        );
      go();
    });
  }

  private says(draft: Draft | undefined, status: SetStatus): void {
    if (draft !== undefined)
      addTraceSpan(draft, this.edge.sim.now, "back at the edge", `the response says "${SAYS[status]}"`);
  }

  /** Records messages between this region's edge and its campuses, which a fault may lose. */
  private watchCampuses(): void {
    const { mail, gate } = this.edge;
    around(mail, "call", (go, slot, tag) => this.carry(this.of(this.region, slot, tag), go));
    if (gate === undefined) return;
    const recordLoss = (campus: number, lost: boolean, what: string): boolean => {
      const draft = this.current;
      const { id } = this.world.idcs[campus - this.world.edges.length].idc;
      if (lost && draft !== undefined)
        addTraceEvent(draft, Math.max(draft.atMs, this.edge.sim.now), id, what);
      return lost;
    };
    around(gate, "losesCall", (go, campus) => recordLoss(campus, go(), "is cut off: calls are lost"));
    around(gate, "losesAnswer", (go, campus) => recordLoss(campus, go(), "is cut off: responses are lost"));
  }

  private byKind(kind: number, from: number, to: number, slot: number, tag: number): Draft | undefined {
    if (AWAY.includes(kind)) return this.of(from, slot, tag);
    return BACK.includes(kind) ? this.of(to, slot, tag) : undefined;
  }
}
