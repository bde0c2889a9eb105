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
const STATUS_TEXTS: Readonly<Record<number, string>> = {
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
const TRIP_PURPOSES: Readonly<Record<number, string>> = {
  [MAIL_TRIP]: "asks for an operation on the order's data",
  [MAIL_HANDSHAKE]: "opens a connection",
};
const TRIP_CAMPUS_TEXTS: Readonly<Record<number, string>> = {
  [MAIL_TRIP_BACK]: "data centre network, to the order's data and back",
  [MAIL_HANDSHAKE_BACK]: "data centre network, to the other data centre and back",
};
const OUTBOUND_KINDS: readonly number[] = [MAIL_CALL, MAIL_TRIP, MAIL_HANDSHAKE];
const RETURN_KINDS: readonly number[] = [MAIL_REPLY, MAIL_TRIP_BACK, MAIL_HANDSHAKE_BACK];

/** Records calls and answers in a region's mail: their lines, losses and results. */
export class MailWitness {
  private readonly world: World;
  private readonly region: RegionIndex;
  private readonly draftOf: DraftOf;
  /** The request of the current message, and when the message leaves [ms]. */
  private current: Draft | undefined;
  private leaveMs = 0;
  /** Whether a line has taken the current message. */
  private isOnLine = false;
  /** Description of the time between the edge and its campuses. */
  private campusText = "data centre network";

  constructor(world: World, region: RegionIndex, draftOf: DraftOf) {
    this.world = world;
    this.region = region;
    this.draftOf = draftOf;
    this.watchDepartures();
    this.watchLines();
    this.watchArrivals();
    this.watchCampuses();
  }

  private get edge() {
    return this.world.edges[this.region];
  }

  /** Runs `go` with a request as the owner of the current message, because lines do not know whose messages they carry. */
  private carry(draft: Draft | undefined, go: () => void): void {
    const before = this.current;
    this.current = draft;
    go();
    this.current = before;
  }

  /** Records messages that leave for another region, for the first time or again. */
  private watchDepartures(): void {
    const { post } = this.edge.mail;
    const place = `${this.edge.name} edge`;
    const traceDeparture = (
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
      this.isOnLine = false;
      this.campusText = TRIP_CAMPUS_TEXTS[kind] ?? "data centre network";
      const draft = this.draftOfMessage(kind, from, to, slot, tag);
      if (draft === undefined) return this.carry(undefined, go);
      const purpose = TRIP_PURPOSES[kind];
      if (purpose !== undefined && from === this.region)
        addTraceEvent(draft, Math.max(draft.atMs, leaveMs), place, purpose);
      this.carry(draft, go);
      const destination = this.world.edges[to]?.name;
      if (!this.isOnLine)
        addTraceEvent(draft, leaveMs, place, `finds no line to ${destination}: the message is lost`);
    };
    around(post, "sendAgain", (go, { arg, fields }, slot) => {
      const [caller, tag] = [M_SLOT, M_TAG].map((field) => fields[slot * MESSAGE_FIELDS + field]);
      const draft = this.draftOfMessage(
        kindOf(arg[slot]),
        fromRegion(arg[slot]),
        toRegion(arg[slot]),
        caller,
        tag,
      );
      if (draft !== undefined)
        addTraceSpan(draft, this.edge.sim.now, place, "waits until TCP sends it again");
      go();
    });
    around(post, "send", traceDeparture);
    around(post, "relay", traceDeparture);
  }

  /** Records how long a message is on a line, or why it is lost there. */
  private watchLines(): void {
    const { post } = this.edge.mail;
    const lines = new Set<Line>(this.edge.ways.flatMap((way) => way?.lines ?? []));
    for (const line of lines)
      around(line, "send", (go, nowMs) => {
        const draft = this.current;
        const before = { lostByCut: line.lostByCut, lostByFull: line.lostByFull };
        const dueMs = go();
        this.isOnLine = true;
        if (draft === undefined) return dueMs;
        const { leaveMs } = this;
        if (leaveMs > draft.atMs) addTraceSpan(draft, leaveMs, `${this.edge.name} edge`, this.campusText);
        const loss = this.lossText(line, before, dueMs);
        if (loss !== undefined) addTraceEvent(draft, leaveMs, line.name, loss);
        else addTraceSpan(draft, dueMs + (leaveMs - nowMs), line.name, "queueing and propagation delay");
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

  /** Why the message that a line has just taken is lost, judged by the line's counts before; undefined if it is on its way. */
  private lossText(
    line: Line,
    before: Pick<Line, "lostByCut" | "lostByFull">,
    dueMs: number,
  ): string | undefined {
    if (line.lostByCut > before.lostByCut) return "is cut: the message is lost";
    if (line.lostByFull > before.lostByFull) return "has a full buffer: the message is lost";
    if (dueMs === Number.POSITIVE_INFINITY) return "loses the message";
    const usesTcp = this.edge.mail.post.resends !== undefined;
    return usesTcp && line.nextCutMs(this.leaveMs) < dueMs ? "is cut while the message is on it" : undefined;
  }

  private watchArrivals(): void {
    const { mail, calls, requests } = this.edge;
    around(mail, "arrived", (go, slot) => {
      const inbox = this.world.federation.inbox(this.region);
      const arg = inbox.arg[slot];
      const caller = inbox.get(slot, M_SLOT);
      const tag = inbox.get(slot, M_TAG);
      const draft = this.draftOfMessage(kindOf(arg), fromRegion(arg), toRegion(arg), caller, tag);
      const comesBack = kindOf(arg) === MAIL_REPLY && toRegion(arg) === this.region;
      if (comesBack && inbox.get(slot, M_STATUS) === STATUS_TOO_LATE)
        this.traceResponse(draft, STATUS_TOO_LATE);
      this.carry(draft, go);
    });
    // A message that is lost on the last part counts as arrived, and the caller learns nothing.
    around(calls, "answered", (go, _nowMs, slot, tag, status) => {
      const draft = this.draftOf(this.region, slot, tag);
      if (requests.generation(slot) === tag) this.traceResponse(draft, status);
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

  private traceResponse(draft: Draft | undefined, status: SetStatus): void {
    if (draft !== undefined)
      addTraceSpan(
        draft,
        this.edge.sim.now,
        "back at the edge",
        `the response says "${STATUS_TEXTS[status]}"`,
      );
  }

  /** Records messages between this region's edge and its campuses, which a fault may lose. */
  private watchCampuses(): void {
    const { mail, gate } = this.edge;
    around(mail, "call", (go, slot, tag) => this.carry(this.draftOf(this.region, slot, tag), go));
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

  /** The trace of a message. It belongs to the calling region: the sender of a call, or the receiver of a response. */
  private draftOfMessage(
    kind: number,
    from: number,
    to: number,
    slot: number,
    tag: number,
  ): Draft | undefined {
    if (OUTBOUND_KINDS.includes(kind)) return this.draftOf(from, slot, tag);
    return RETURN_KINDS.includes(kind) ? this.draftOf(to, slot, tag) : undefined;
  }
}
