import { memberId } from "../../result/component-id.ts";
import type {
  AirPath,
  OrderNumber,
  RegionIndex,
  RequestSlot,
  SetIndex,
  StepNumber,
} from "../base/numbers.ts";
import { packetOfOrder, setOfOrder } from "../base/order-number.ts";
import { FIRST_OWN, SEND, SHAKE } from "../base/step.ts";
import { ACCESS_TYPES } from "../carriers/access-type.ts";
import { accessOf, airPathOf } from "../carriers/air-path.ts";
import { around } from "../measure/around.ts";
import { COLUMN_DEGRADED, FAILURES, OUTCOMES, REFUSERS, type RequestCounts } from "../measure/step-counts.ts";
import { ENDING_OK } from "../services/link.ts";
import { CALLER_OUTSIDE } from "../services/tasks.ts";
import type { World } from "../world.ts";
import { MailWitness } from "./mail-witness.ts";
import { watchSets } from "./set-witness.ts";
import {
  addTraceEvent,
  addTraceSpan,
  type Draft,
  type DraftOf,
  type TraceRecorder,
  Turn,
} from "./story-book.ts";
import { dropped, watchCarriers, watchDirectEntry, watchServers } from "./watch-stations.ts";

/**
 * Records a world's requests from now on. Tracing changes no random number and no event, so the result has the same
 * bytes. The world must run on one thread, and must not have run yet.
 */
export function recordTraces(world: World, book: TraceRecorder): void {
  const draftOf: DraftOf = (region, slot, tag) => edges[region]?.draftOf(slot, tag);
  const edges = world.edges.map((_, region) => new EdgeWitness(world, region, book, draftOf));
  for (const idc of world.idcs) watchSets(world, idc, book, draftOf);
}

/**
 * Records what happens to requests at a region's edge: client, carrier, access servers, calls to sets and back.
 *
 * The journey sets the current request. All work of links and servers until it returns belongs to that request.
 */
class EdgeWitness {
  private readonly world: World;
  private readonly region: RegionIndex;
  private readonly book: TraceRecorder;
  private readonly drafts = new Map<number, Draft>();
  /** Tags of all calls made for a request in progress, by its slot. */
  private readonly tags = new Map<number, Set<number>>();
  private readonly turn = new Turn();

  constructor(world: World, region: RegionIndex, book: TraceRecorder, draftOf: DraftOf) {
    this.world = world;
    this.region = region;
    this.book = book;
    this.watchRequests();
    this.watchJourney();
    watchCarriers(this.edge, this.turn);
    watchDirectEntry(this.edge, this.turn);
    watchServers(this.edge, this.turn);
    this.watchServices();
    this.watchShakes();
    // Calls are wrapped last, so that their tags are stored before other parts record them.
    new MailWitness(world, region, draftOf);
    this.watchCalls();
  }

  /** The story of the request that made the call with this tag; undefined if it is not traced, or ended long ago. */
  draftOf(slot: RequestSlot, tag: number): Draft | undefined {
    return this.tags.get(slot)?.has(tag) === true ? this.drafts.get(slot) : undefined;
  }

  private get edge() {
    return this.world.edges[this.region];
  }

  private watchRequests(): void {
    const { requests } = this.edge;
    around(requests, "setFirstMs", (go, slot, ms) => {
      go();
      const step = requests.step(slot);
      const returned = requests.isBack(slot) ? this.drafts.get(slot) : undefined;
      if (returned !== undefined) addTraceSpan(returned, ms, "client", "waits until its user comes back");
      // A user who shakes again does so during the turn of the shake that failed, but begins a new story.
      const loose = step === SHAKE && this.turn.draft?.beganMs === ms ? this.turn.draft : returned;
      const draft = loose ?? (this.book.follows(step, ms) ? this.begin(step, slot, ms) : undefined);
      if (draft !== undefined) this.drafts.set(slot, draft);
    });
    around(requests, "attempt", (go, slot, ms) => {
      go();
      const draft = this.drafts.get(slot);
      if (draft === undefined || draft.attempts >= requests.attempts(slot)) return;
      draft.attempts = requests.attempts(slot);
      addTraceEvent(draft, ms, "client", `sends attempt ${draft.attempts}`);
    });
    around(requests, "setOrder", (go, slot, order) => {
      go();
      const draft = this.drafts.get(slot);
      if (draft !== undefined) draft.order = this.orderOf(requests.step(slot), order);
    });
    around(requests, "leave", (go, slot) => {
      const next = go();
      const draft = this.drafts.get(slot);
      // Servers may still work on the attempt, which was recorded in advance. For the user it ends here.
      this.drafts.delete(slot);
      this.tags.delete(slot);
      if (draft === undefined) return next;
      const nowMs = this.edge.sim.now;
      if (nowMs > draft.atMs) addTraceSpan(draft, nowMs, "access server", "is still waiting for a response");
      draft.atMs = nowMs;
      this.drafts.set(next, draft);
      return next;
    });
    around(requests, "comeBack", (go, slot) => {
      const next = go();
      const draft = this.drafts.get(slot);
      this.drafts.delete(slot);
      this.tags.delete(slot);
      if (draft === undefined) return next;
      addTraceEvent(draft, draft.atMs, "client", SEEN.refused("later"));
      draft.attempts = 0;
      this.drafts.set(next, draft);
      return next;
    });
    around(requests, "free", (go, slot) => {
      go();
      const draft = this.drafts.get(slot);
      if (draft === undefined) return;
      this.drafts.delete(slot);
      this.tags.delete(slot);
      // Requests of the warm-up are not counted, and their end is not recorded.
      this.book.close(draft);
    });
  }

  private begin(step: StepNumber, slot: RequestSlot, ms: number): Draft {
    const { requests } = this.edge;
    const draft = this.draft(step, requests.entry(slot), requests.airPath(slot), ms);
    draft.order = this.orderOf(step, requests.order(slot));
    return draft;
  }

  private draft(step: StepNumber, entry: number, airPath: AirPath, beganMs: number): Draft {
    const access = ACCESS_TYPES[accessOf(airPath)];
    const draft = this.book.begin({
      step: this.world.params.steps[step] as string,
      region: this.edge.name,
      carrier: access === undefined ? memberId(this.edge.name, "direct") : this.edge.entries[entry].name,
      access: access ?? "direct",
      order: null,
      sets: [],
      beganMs,
      endedMs: beganMs,
      attempts: 1,
      ending: undefined,
      because: "",
      hops: [],
      atMs: beganMs,
      owed: 0,
      calledMs: beganMs,
      airMs: airPath - airPathOf(accessOf(airPath), 0),
    });
    addTraceEvent(draft, beganMs, "client", "sends attempt 1");
    return draft;
  }

  private orderOf(step: StepNumber, order: OrderNumber): Draft["order"] {
    if (order < 0) return null;
    const set = this.setName(setOfOrder(order));
    return step < FIRST_OWN ? { set, packet: packetOfOrder(order) } : { set };
  }

  private setName(set: SetIndex): string {
    return this.world.plan.sets[set]?.name;
  }

  private watchJourney(): void {
    const { journey, tallies } = this.edge;
    const draftAt = (slot: RequestSlot) => this.drafts.get(slot);
    around(journey, "crossUplink", (go, slot) => this.turn.of(draftAt(slot), go));
    around(journey, "reachAccessServer", (go, slot, nowMs, clearMs) => {
      const draft = draftAt(slot);
      if (draft !== undefined && clearMs > draft.atMs)
        addTraceSpan(draft, clearMs, `${draft.carrier} uplink`, "waits for the link");
      this.turn.uplinkMs = clearMs - nowMs;
      this.turn.of(draft, go);
    });
    around(journey, "waitInUplink", (go, slot, clearMs) => {
      if (clearMs === Number.POSITIVE_INFINITY) dropped(draftAt(slot), "uplink");
      this.turn.of(draftAt(slot), go);
    });
    around(journey, "endWithoutServer", (go, slot, enteredMs) => {
      const draft = draftAt(slot);
      if (draft !== undefined) addTraceSpan(draft, enteredMs, "city network", "reaches no access server");
      this.turn.of(draft, go);
    });
    around(journey, "turnAway", (go, slot) => this.turn.of(draftAt(slot), go));
    around(journey, "startOnWorker", (go, slot) => this.turn.of(draftAt(slot), go));
    around(journey.responses, "answer", (go, slot) => this.turn.of(draftAt(slot), go));
    around(journey.responses, "refuse", (go, slot) => this.turn.of(draftAt(slot), go));
    around(journey.responses, "fail", (go, slot) => this.turn.of(draftAt(slot), go));
    around(journey.responses, "handleMissedResponse", (go, slot) => this.turn.of(draftAt(slot), go));
    around(journey.attempts, "unanswered", (go, slot, why) => {
      const draft = draftAt(slot);
      if (draft !== undefined)
        addTraceEvent(
          draft,
          draft.atMs,
          "client",
          `gets no response to attempt ${draft.attempts} in time (${FAILURES[why]})`,
        );
      this.turn.of(draft, go);
    });
    around(journey, "sendRetry", (go, slot, atMs) => {
      const draft = draftAt(slot);
      if (draft !== undefined) addTraceSpan(draft, atMs, "client", "pauses before the next attempt");
      go();
    });
    for (const counts of tallies.countsOf()) this.watchEndings(counts);
    for (const answers of new Set(tallies.answers.flat())) {
      around(answers, "answered", (go, column, outcome, _firstMs, ms) => {
        go();
        this.ended(column === COLUMN_DEGRADED ? "degraded" : "full", OUTCOMES[outcome] as string, ms);
      });
    }
  }

  private watchEndings(counts: RequestCounts): void {
    around(counts, "refused", (go, _step, by, _askedMs, ms) => {
      go();
      this.ended("refused", REFUSERS[by] as string, ms);
    });
    around(counts, "failed", (go, _step, why, _askedMs, ms) => {
      go();
      this.ended("failed", FAILURES[why] as string, ms);
    });
  }

  private ended(ending: NonNullable<Draft["ending"]>, because: string, ms: number): void {
    const draft = this.turn.draft;
    if (draft === undefined) return;
    draft.ending = ending;
    draft.because = because;
    draft.endedMs = ms;
    if (ms > draft.atMs) addTraceSpan(draft, ms, "client", "waits until it gives up");
    addTraceEvent(draft, ms, "client", SEEN[ending](because));
  }

  /**
   * A shake without a win has no request record. It is handled in one call, and all recorded work in that call belongs
   * to it.
   */
  private watchShakes(): void {
    const { shakes } = this.edge;
    if (shakes === undefined) return;
    around(shakes, "take", (go) => {
      const { entry, sentMs, airPath } = shakes.coming;
      const draft = this.book.follows(SHAKE, sentMs) ? this.draft(SHAKE, entry, airPath, sentMs) : undefined;
      this.turn.of(draft, () => {
        this.turn.uplinkMs = 0;
        go();
      });
      // A shake with a request record ends when the record is freed.
      if (draft?.ending !== undefined) this.book.close(draft);
    });
  }

  /** Records each attempt of each call between services for a request. */
  private watchServices(): void {
    const { sim, users } = this.edge;
    const { services } = users;
    if (services === undefined) return;
    const { tasks } = services;
    const drafts = new Map<number, Draft>();
    // Calls of partners have tasks, too, so they are recorded with all other calls.
    around(services, "callPartner", () => undefined);
    around(services.calls, "attempt", (go, task) => {
      const caller = tasks.caller[task];
      const draft = caller === CALLER_OUTSIDE ? this.drafts.get(tasks.slot[task]) : drafts.get(caller);
      if (draft === undefined) drafts.delete(task);
      else drafts.set(task, draft);
      go();
    });
    around(services.calls, "close", (go, task, link, _caller, ending) => {
      const draft = drafts.get(task);
      drafts.delete(task);
      go();
      if (draft === undefined || draft.ending !== undefined) return;
      const what = ending === ENDING_OK ? "responds" : FAILS[ending];
      draft.hops.push({ fromMs: tasks.calledMs[task], toMs: sim.now, where: link.name, what });
      draft.atMs = Math.max(draft.atMs, sim.now);
    });
  }

  private watchCalls(): void {
    const { calls, mail, requests, breakers } = this.edge;
    around(calls, "create", (go, slot, nowMs) => {
      const draft = this.drafts.get(slot);
      if (draft !== undefined && requests.step(slot) === SEND)
        addTraceSpan(draft, nowMs, "bank", "takes the payment");
      this.turn.of(draft, go);
    });
    around(mail, "call", (go, slot, tag, set, leaveMs) => {
      const draft = this.drafts.get(slot);
      if (draft === undefined) {
        go();
        return;
      }
      const tags = this.tags.get(slot) ?? new Set();
      this.tags.set(slot, tags.add(tag));
      const name = this.setName(set);
      const again = draft.sets.length === 0 ? "" : `, call ${draft.sets.length + 1}`;
      draft.sets.push(name);
      draft.calledMs = leaveMs;
      addTraceEvent(draft, leaveMs, "access server", `calls ${name}${again}`);
      go();
    });
    if (breakers !== undefined)
      around(breakers, "admits", (go, set, nowMs) => {
        const admitted = go();
        const { draft } = this.turn;
        if (!admitted && draft !== undefined)
          addTraceEvent(
            draft,
            Math.max(draft.atMs, nowMs),
            "access server",
            `does not call ${this.setName(set)}: its circuit breaker is open`,
          );
        return admitted;
      });
    around(calls, "overdue", (go, slot) => {
      const draft = this.drafts.get(slot);
      if (draft !== undefined) {
        const nowMs = this.edge.sim.now;
        const what = `waits for ${draft.sets.at(-1)}, until the call's deadline`;
        draft.hops.push({ fromMs: draft.calledMs, toMs: nowMs, where: "access server", what });
        // The set may still work on the call, which was recorded in advance. For the user it ends here.
        draft.atMs = nowMs;
      }
      this.turn.of(draft, go);
    });
  }
}

/** How an attempt of a call between services ends, by number. */
const FAILS: readonly string[] = [
  "responds",
  "refuses the request",
  "does not respond in time",
  "is not called: no connection is free",
  "is stopped by its caller: the circuit breaker is open, or the call is no longer needed",
  "is not reached: the server is down",
  "responds with an error",
];

/** The result that the user sees. */
const SEEN: Readonly<Record<NonNullable<Draft["ending"]>, (because: string) => string>> = {
  full: (said) => `reads the response: ${said}`,
  degraded: (said) => `reads the response, which lacks some features: ${said}`,
  refused: (by) => (by === "later" ? "is asked to come back later" : `shows an error: refused by ${by}`),
  failed: (why) => `shows an error (reason: ${why})`,
};
