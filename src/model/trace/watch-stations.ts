import {
  type AccessServer,
  type AccessVerdict,
  VERDICT_ACCEPTED,
  VERDICT_SKIPPED,
} from "../access/access-server.ts";
import type { RegionEdge } from "../assembly/region-edge.ts";
import { around } from "../measure/around.ts";
import { addTraceEvent, addTraceSpan, type Draft, msText, type Turn } from "./story-book.ts";

/** Rounding errors of summed times are smaller than this [ms]. */
const TICK_MS = 1e-6;

/** Records the carriers' work for a request. */
export function watchCarriers(edge: RegionEdge, turn: Turn): void {
  for (const entry of edge.entries) {
    around(entry, "sendOverUplink", (go, nowMs, bytes) => {
      const draft = turn.draft;
      const clearMs = go();
      turn.uplinkMs = clearMs - nowMs;
      if (draft === undefined) return clearMs;
      addTraceSpan(draft, nowMs, "air", airText(draft, nowMs - draft.atMs));
      if (clearMs < Number.POSITIVE_INFINITY)
        addTraceSpan(draft, clearMs, entry.uplink.name, `passes ${bytes} bytes`);
      return clearMs;
    });
    let sentMs = 0;
    around(entry.downlink, "send", (go) => {
      sentMs = go();
      return sentMs;
    });
    const tellWayBack = (readMs: number, leaveMs: number, aheadMs: number, bytes: number): number => {
      const draft = turn.draft;
      if (draft === undefined) return readMs;
      if (leaveMs > draft.atMs + TICK_MS)
        addTraceSpan(draft, leaveMs, "access server", "forwards the response");
      draft.atMs = leaveMs;
      if (readMs === Number.POSITIVE_INFINITY) {
        dropped(draft, "downlink");
        return readMs;
      }
      addTraceSpan(draft, sentMs + aheadMs, entry.downlink.name, `passes ${bytes} bytes`);
      addTraceSpan(draft, sentMs + aheadMs + entry.cityHalfMs, "city network", "on the way to the antenna");
      addTraceSpan(draft, readMs, "air", airText(draft, readMs - draft.atMs));
      return readMs;
    };
    around(entry, "sendResponse", (go, nowMs, _airPath, bytes, _stream, aheadMs = 0) =>
      tellWayBack(go(), nowMs + aheadMs, aheadMs, bytes),
    );
    around(entry, "sendDrawnResponse", (go, _airMs, nowMs, bytes, aheadMs) =>
      tellWayBack(go(), nowMs + aheadMs, aheadMs, bytes),
    );
  }
}

/** Records the way of clients in the data centre, who use no carrier. */
export function watchDirectEntry({ journey }: RegionEdge, turn: Turn): void {
  const { direct } = journey.parts;
  if (direct === undefined) return;
  const where = "data centre network";
  around(direct, "sendOverUplink", (go, nowMs) => {
    if (turn.draft !== undefined) addTraceSpan(turn.draft, nowMs, where, "on the way to the access server");
    return go();
  });
  around(direct, "sendResponse", (go, nowMs, _airPath, _bytes, _stream, aheadMs = 0) => {
    const readMs = go();
    if (turn.draft === undefined) return readMs;
    addTraceSpan(turn.draft, nowMs + aheadMs, "access server", "forwards the response");
    addTraceSpan(turn.draft, readMs, where, "on the way to the client");
    return readMs;
  });
}

const REFUSES = "refuses the request: overload control, or a full queue";
const SKIPS = "skips the request: the client will have given up by then";

function verdictText(verdict: AccessVerdict): string {
  return verdict === VERDICT_SKIPPED ? SKIPS : REFUSES;
}

/** Records the access servers' work for a request. */
export function watchServers(edge: RegionEdge, turn: Turn): void {
  const lanes = new Set<AccessServer>(edge.access.clusters.flatMap(({ lanes }) => lanes));
  for (const lane of lanes) {
    around(lane, "work", (go, nowMs) => {
      const draft = turn.draft;
      const waitedMs = lane.waitSumMs;
      const verdict = go();
      if (draft === undefined) return verdict;
      const enteredMs = nowMs + turn.uplinkMs;
      addTraceSpan(draft, enteredMs, "city network", "on the way to the access server");
      const name = serverName(lane, edge.name);
      if (verdict !== VERDICT_ACCEPTED) addTraceEvent(draft, enteredMs, name, verdictText(verdict));
      else {
        const text = `waits ${msText(lane.waitSumMs - waitedMs)} for a worker, is served`;
        addTraceSpan(draft, lane.departureMs + turn.uplinkMs, name, text);
      }
      return verdict;
    });
    watchWorkers(lane, serverName(lane, edge.name), turn);
  }
}

/** Records the work of a server whose workers wait with their requests. */
function watchWorkers(lane: AccessServer, name: string, turn: Turn): void {
  around(lane, "checkOverload", (go, enteredMs) => {
    const verdict = go();
    const { draft } = turn;
    if (draft === undefined) return verdict;
    addTraceSpan(draft, enteredMs, "city network", "on the way to the access server");
    if (verdict !== VERDICT_ACCEPTED) addTraceEvent(draft, enteredMs, name, REFUSES);
    return verdict;
  });
  around(lane, "refuseForFullQueue", (go, enteredMs) => {
    if (turn.draft !== undefined) addTraceEvent(turn.draft, enteredMs, name, REFUSES);
    return go();
  });
  around(lane, "checkWait", (go, nowMs) => {
    const verdict = go();
    const { draft } = turn;
    if (draft === undefined) return verdict;
    if (nowMs > draft.atMs + TICK_MS) addTraceSpan(draft, nowMs, name, "all its workers are busy");
    if (verdict !== VERDICT_ACCEPTED) addTraceEvent(draft, nowMs, name, verdictText(verdict));
    return verdict;
  });
  around(lane, "compute", (go) => {
    const doneMs = go();
    if (turn.draft !== undefined) addTraceSpan(turn.draft, doneMs, name, "a worker accepts the request");
    return doneMs;
  });
}

/** Records that a carrier's link lost a message. */
export function dropped(draft: Draft | undefined, way: string): void {
  if (draft !== undefined)
    addTraceEvent(
      draft,
      draft.atMs,
      `${draft.carrier} ${way}`,
      "drops the message: its buffer is full, or the carrier has an outage",
    );
}

/** The name of an access server. A simulated server that stands for several clusters gets a general name. */
function serverName({ name }: AccessServer, region: string): string {
  return name.includes("+") ? `${region} access server` : name;
}

/** Explains the time that a message spent in the access network. */
function airText({ access, airMs }: Draft, tookMs: number): string {
  const moreMs = tookMs - airMs;
  return moreMs < 0.05
    ? access
    : `${access}: ${msText(airMs)}, and ${msText(moreMs)} for congestion or retransmission`;
}
