import type { IdcDistrict } from "../assembly/idc-district.ts";
import {
  fromRegion,
  M_SLOT,
  M_TAG,
  STATUS_LATER,
  STATUS_OK,
  STATUS_PENDING,
  STATUS_TOO_LATE,
  STATUS_UNAVAILABLE,
} from "../base/mail.ts";
import { around } from "../measure/around.ts";
import { GRAB_OUTCOME, type GrabOutcome } from "../red-packets/storage/grab-engine.ts";
import {
  REQUEST_VERB_KEEP,
  REQUEST_VERB_LOGIC,
  REQUEST_VERB_PUBLISH,
  REQUEST_VERB_TAKE,
} from "../requests/custom/program.ts";
import { READ_SOURCE, type ReadSource } from "../sets/read-path.ts";
import type { SetCell } from "../sets/set-cell.ts";
import { callNumber } from "../sets/set-service.ts";
import type { World } from "../world.ts";
import {
  addTraceEvent,
  addTraceSpan,
  type Draft,
  type DraftOf,
  msText,
  type TraceRecorder,
} from "./story-book.ts";

const OUTCOME_WORDS = new Map<number, string>(
  Object.entries(GRAB_OUTCOME).map(([word, number]) => [number, word]),
);
const SOURCE_WORDS = ["the cache", "the backup cache", "a replica", "the primary", "nobody"];

/** Work of a set for a request that the scenario defines. Reads and commits are recorded elsewhere. */
const VERBS: Readonly<Record<number, string>> = {
  [REQUEST_VERB_LOGIC]: "continues its work",
  [REQUEST_VERB_TAKE]: "is asked for a unit",
  [REQUEST_VERB_KEEP]: "is asked to keep the unit",
  [REQUEST_VERB_PUBLISH]: "publishes messages",
};

/** Records the work of an IDC's sets: logic servers, the packet's queue, the database, reads, and the credit. */
export function watchSets(world: World, idc: IdcDistrict, book: TraceRecorder, draftOf: DraftOf): void {
  const { door } = idc;
  const district = world.edges.length + world.idcs.indexOf(idc);
  /** The request that is being served, and those that wait in a database, by call number. */
  let served: Draft | undefined;
  const pending = new Map<number, Draft>();

  const serve = (draft: Draft | undefined, go: () => void): void => {
    served = draft;
    go();
    served = undefined;
  };
  around(door, "call", (go, slot) => {
    const inbox = world.federation.inbox(district);
    const from = fromRegion(inbox.arg[slot]);
    const draft = draftOf(from, inbox.get(slot, M_SLOT), inbox.get(slot, M_TAG));
    if (draft !== undefined) addTraceSpan(draft, idc.sim.now, `to ${idc.idc.id}`, "data centre network");
    if (draft !== undefined && door.lost)
      addTraceEvent(draft, idc.sim.now, idc.idc.id, "the data centre is down: there is no response");
    serve(draft, go);
    if (draft !== undefined && !door.lost && door.service.status === STATUS_PENDING)
      pending.set(door.service.call, draft);
  });
  around(door, "reply", (go, from, caller, tag, set) => {
    const draft = draftOf(from, caller, tag);
    const { doneMs } = door.service;
    const name = world.plan.sets[set]?.name;
    if (draft !== undefined) {
      const down = idc.cells.some((cell) => cell.parts.index === set && cell.databaseFaults.isDown);
      if ((door.service.status === STATUS_UNAVAILABLE || door.service.status === STATUS_LATER) && down)
        addTraceEvent(draft, doneMs, `${name} database`, "is down");
      draft.atMs = Math.max(draft.atMs, doneMs);
    }
    go();
  });
  if (door.own !== undefined)
    around(door.own, "perform", (go, visit, cell, verb) => {
      const draft = draftOf(visit.from, visit.caller, visit.tag);
      const does = VERBS[verb];
      if (draft !== undefined && does !== undefined && !visit.isQueued)
        addTraceEvent(draft, visit.doneMs, cell.parts.name, does);
      serve(draft, go);
      if (draft !== undefined) draft.atMs = Math.max(draft.atMs, visit.doneMs);
    });
  for (const cell of idc.cells) {
    for (const watch of [watchLogic, watchDatabase, watchPacket, watchReads]) watch(cell, () => served);
    watchWallet(cell, book, () => served);
    around(cell.parts.engine, "onSettled", (go, ticket, outcome) => {
      const call = callNumber(cell, ticket);
      const draft = pending.get(call);
      pending.delete(call);
      if (draft !== undefined) {
        const { doneAtMs } = cell.parts.engine;
        addTraceSpan(
          draft,
          doneAtMs,
          `${cell.parts.name} database`,
          `${OUTCOME_WORDS.get(outcome)}, after waiting for other transactions`,
        );
      }
      serve(draft, go);
    });
  }
}

/** The request that a set serves now; undefined if it is not traced. */
type ServedRequest = () => Draft | undefined;

function watchLogic(cell: SetCell, served: ServedRequest): void {
  const { grays, logic, name } = cell.parts;
  around(cell, "admitRequest", (go, nowMs) => {
    const waitMs = logic.backlogMs(nowMs);
    const admission = go();
    const draft = served();
    if (draft === undefined) return admission;
    const wait = msText(waitMs);
    const outcome =
      admission === STATUS_OK
        ? `waits ${wait} for a server, is served`
        : admission === STATUS_TOO_LATE
          ? `skips the call: after a wait of ${wait}, the caller will have timed out`
          : `refuses the call: overload control, at a wait of ${wait}`;
    addTraceSpan(draft, cell.readyMs, `${name} logic`, outcome);
    return admission;
  });
  around(grays, "fails", (go) => {
    const fails = go();
    const draft = served();
    if (fails && draft !== undefined)
      addTraceEvent(draft, cell.readyMs, name, "fails without a visible reason (a gray failure)");
    return fails;
  });
}

function watchDatabase(cell: SetCell, served: ServedRequest): void {
  const { replicas, commits, name } = cell.parts;
  around(commits, "arrive", (go, nowMs, atMs = nowMs) => {
    const startMs = go();
    const draft = served();
    if (draft !== undefined && startMs > atMs) {
      draft.atMs = atMs;
      addTraceSpan(draft, startMs, `${name} database`, "waits for its turn to commit");
    }
    return startMs;
  });
  around(replicas, "write", (go, nowMs) => {
    const doneMs = go();
    const draft = served();
    if (draft === undefined) return doneMs;
    if (doneMs === Number.POSITIVE_INFINITY)
      addTraceEvent(draft, nowMs, `${name} database`, "too few replicas can acknowledge");
    else addTraceSpan(draft, doneMs, `${name} database`, "commits; enough replicas have acknowledged");
    return doneMs;
  });
}

function watchPacket(cell: SetCell, served: ServedRequest): void {
  const { engine, name } = cell.parts;
  const traced = (call: string, outcome: GrabOutcome): GrabOutcome => {
    const draft = served();
    if (draft === undefined) return outcome;
    const waits = outcome === GRAB_OUTCOME.pending;
    const outcomeText = waits ? "waits for other transactions in the database" : OUTCOME_WORDS.get(outcome);
    addTraceSpan(draft, waits ? draft.atMs : engine.doneAtMs, `${name} packet`, `${call}: ${outcomeText}`);
    return outcome;
  };
  around(engine, "create", (go) => traced("create", go()));
  around(engine, "grab", (go) => traced("grab", go()));
  around(engine, "open", (go) => traced("open", go()));
}

function watchReads(cell: SetCell, served: ServedRequest): void {
  const { reads, name } = cell.parts;
  const readFrom = (source: ReadSource): ReadSource => {
    const draft = served();
    if (draft === undefined) return source;
    const old = reads.stale ? ", which lacks the latest write" : "";
    if (source === READ_SOURCE.none)
      addTraceEvent(draft, draft.atMs, `${name} reads`, "no response: the details are left out");
    else
      addTraceSpan(
        draft,
        reads.doneAtMs,
        `${name} reads`,
        `reads the details from ${SOURCE_WORDS[source]}${old}`,
      );
    return source;
  };
  let isPartOfRead = false;
  around(reads, "readCaches", (go) => (isPartOfRead ? go() : readFrom(go())));
  around(reads, "read", (go) => {
    isPartOfRead = true;
    const source = go();
    isPartOfRead = false;
    return readFrom(source);
  });
}

/** Adds the credit to a request's story, until the amount is in the wallet. */
function watchWallet(cell: SetCell, book: TraceRecorder, served: ServedRequest): void {
  const { centre } = cell.wallet;
  const { name } = cell.parts;
  const claims = new Map<number, Draft>();
  around(centre, "owe", (go, openedMs, _publishedMs, amountFen) => {
    const claim = go();
    const draft = served();
    if (draft === undefined) return claim;
    claims.set(claim, draft);
    draft.owed++;
    draft.hops.push({
      fromMs: openedMs,
      toMs: openedMs,
      where: `${name} wallet queue`,
      what: `a message is published: ${(amountFen / 100).toFixed(2)} yuan are owed`,
    });
    return claim;
  });
  around(centre, "credit", (go, claim, atMs, repaired) => {
    const openedMs = centre.openedAtMs(claim);
    const first = go();
    const draft = claims.get(claim);
    if (!first || draft === undefined) return first;
    claims.delete(claim);
    draft.owed--;
    draft.hops.push({
      fromMs: openedMs,
      toMs: atMs,
      where: `${name} wallet`,
      what: `the amount is in the wallet${repaired === true ? ", found missing by the reconciliation" : ""}`,
    });
    book.close(draft);
    return first;
  });
}
