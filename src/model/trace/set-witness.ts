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

/**
 * Traces the work of a data centre's sets: logic servers, the packet's queue, the database, reads, and the credit. These components do not
 * know which request they work for. So each way into a set notes the request's trace, its `Draft`, as `served` while the work is done.
 */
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
    if (draft === undefined) return serve(undefined, go);
    addTraceSpan(draft, idc.sim.now, `to ${idc.idc.id}`, "data centre network");
    if (door.lost)
      addTraceEvent(draft, idc.sim.now, idc.idc.id, "the data centre is down: there is no response");
    serve(draft, go);
    if (!door.lost && door.service.status === STATUS_PENDING) pending.set(door.service.call, draft);
  });
  around(door, "reply", (go, from, caller, tag, set) => {
    const draft = draftOf(from, caller, tag);
    if (draft !== undefined) traceReply(draft, idc, set);
    go();
  });
  if (door.own !== undefined)
    around(door.own, "perform", (go, visit, cell, verb) => {
      const draft = draftOf(visit.from, visit.caller, visit.tag);
      if (draft === undefined) return serve(undefined, go);
      const text = VERBS[verb];
      if (text !== undefined && !visit.isQueued) addTraceEvent(draft, visit.doneMs, cell.parts.name, text);
      serve(draft, go);
      draft.atMs = Math.max(draft.atMs, visit.doneMs);
    });
  for (const cell of idc.cells) {
    for (const watch of [watchLogic, watchDatabase, watchPacket, watchReads]) watch(cell, () => served);
    watchWallet(cell, book, () => served);
    around(cell.parts.engine, "onSettled", (go, ticket, outcome) => {
      const call = callNumber(cell, ticket);
      const draft = pending.get(call);
      pending.delete(call);
      const { engine, name } = cell.parts;
      const text = `${OUTCOME_WORDS.get(outcome)}, after waiting for other transactions`;
      if (draft !== undefined) addTraceSpan(draft, engine.doneAtMs, `${name} database`, text);
      serve(draft, go);
    });
  }
}

/** Moves a trace on to the set's reply, and says if the database is down. */
function traceReply(draft: Draft, { door, cells }: IdcDistrict, set: number): void {
  const { status, doneMs } = door.service;
  const cell = cells.find(({ parts }) => parts.index === set);
  const hasFailed = status === STATUS_UNAVAILABLE || status === STATUS_LATER;
  if (hasFailed && cell?.databaseFaults.isDown)
    addTraceEvent(draft, doneMs, `${cell.parts.name} database`, "is down");
  draft.atMs = Math.max(draft.atMs, doneMs);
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
    addTraceSpan(draft, cell.readyMs, `${name} logic`, admissionText(admission, msText(waitMs)));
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

function admissionText(status: number, wait: string): string {
  if (status === STATUS_OK) return `waits ${wait} for a server, is served`;
  if (status === STATUS_TOO_LATE)
    return `skips the call: after a wait of ${wait}, the caller will have timed out`;
  return `refuses the call: overload control, at a wait of ${wait}`;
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
    const staleText = reads.stale ? ", which lacks the latest write" : "";
    if (source === READ_SOURCE.none)
      addTraceEvent(draft, draft.atMs, `${name} reads`, "no response: the details are left out");
    else
      addTraceSpan(
        draft,
        reads.doneAtMs,
        `${name} reads`,
        `reads the details from ${SOURCE_WORDS[source]}${staleText}`,
      );
    return source;
  };
  // `read` calls `readCaches`, and must be traced only once.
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
    const isFirstCredit = go();
    const draft = claims.get(claim);
    if (!isFirstCredit || draft === undefined) return isFirstCredit;
    claims.delete(claim);
    draft.owed--;
    draft.hops.push({
      fromMs: openedMs,
      toMs: atMs,
      where: `${name} wallet`,
      what: `the amount is in the wallet${repaired === true ? ", found missing by the reconciliation" : ""}`,
    });
    book.close(draft);
    return isFirstCredit;
  });
}
