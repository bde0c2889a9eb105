import { max, min } from "d3-array";
import { callEnds } from "../../result/component-id.ts";
import { lastPartWindow, partWindowAt } from "../../result/derived/last-window.ts";
import { LOSS_SHARES, lossShareText } from "../../result/derived/losses.ts";
import type { Values } from "../../result/parts/utilisation.ts";
import { scenarioList, scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { msg, type Sentence, type SourcedNumber, sumAt, withText } from "../../result/text/message.ts";

/** Threads must stay blocked for this many windows after a fault, or they may only be working off a backlog. */
const WINDOWS_MIN = 3;
/** Threads count as blocked if their share exceeds twice the usual share by this much. */
const SHARE_MARGIN = 0.1;

/** The calls from one component to another. */
interface Call {
  /** "web > store" */
  readonly id: string;
  readonly caller: string;
  readonly callee: string;
  /** For each time window, the share of the caller's threads that wait in these calls. */
  readonly threadsShare: Values;
}

/** Warns of threads that a fault has blocked permanently. Requests may still succeed, until the next fault blocks the other threads. */
export function blockedThreadsText(result: Result): Sentence | undefined {
  for (const call of callsOf(result)) {
    const share = shareStillBlocked(result, call);
    if (share === undefined) continue;
    return msg`${withText(share, lossShareText)} of the threads of ${{ name: call.caller }} were still blocked on ${{ name: call.callee }}`;
  }
  return undefined;
}

/** The last share of threads in a call, if it stays far higher after the call's faults than before them. Otherwise undefined. */
function shareStillBlocked(result: Result, call: Call): SourcedNumber | undefined {
  const { clock, incidents = [] } = result;
  const faults = incidents.filter(({ part }) => part === call.callee || part === call.id);
  if (faults.length === 0) return undefined;
  const startMs = Math.min(...faults.map(({ atMs }) => atMs));
  const endMs = Math.max(...faults.map(({ untilMs }) => untilMs ?? clock.toMs));
  const sharesBefore = call.threadsShare.slice(0, Math.max(0, partWindowAt(result, startMs)));
  const usualShare = max(sharesBefore, Number) ?? 1;

  const windows = windowsToCheck(result, call, endMs);
  if (windows === undefined) return undefined;
  const sharesAfter = call.threadsShare.slice(windows.from, windows.to);
  const isBlocked = (min(sharesAfter, Number) ?? 0) > SHARE_MARGIN + 2 * usualShare;
  if (!isBlocked || sharesAfter.length < windows.countMin) return undefined;
  const lastWindow = windows.from + sharesAfter.length - 1;
  return sumAt(result, "series", "parts", "calls", call.id, "threadsShare", lastWindow);
}

/** The windows in which threads should be free again, and how many of them are needed as evidence. Undefined if none can tell. */
function windowsToCheck(result: Result, { caller, callee, threadsShare }: Call, faultEndMs: number) {
  const trafficEndMs = result.clock.toMs;
  const trafficEndWindow = partWindowAt(result, trafficEndMs);
  if (faultEndMs < trafficEndMs) {
    // Calls that are lost never return, so no backlog can explain their threads.
    const countMin = neverReturn(result, caller, callee) ? 1 : WINDOWS_MIN;
    return { from: partWindowAt(result, faultEndMs) + 1, to: trafficEndWindow, countMin };
  }
  // The fault does not end. Unless a timeout frees the threads, look at the last window, when all users have given up.
  if (timeoutMs(result, caller, callee) < trafficEndMs) return undefined;
  return { from: Math.max(trafficEndWindow, threadsShare.length - 1), to: threadsShare.length, countMin: 1 };
}

/** Explains why an outage outlasts some faults, if they lose calls that block most threads of a caller until the traffic ends. */
export function endlessCallsText(result: Result, faultIndexes: readonly number[]): Sentence[] {
  const faultyParts = faultIndexes.map((index) => result.incidents?.[index]?.part);
  const call = callsOf(result).find(({ id, caller, callee, threadsShare }) => {
    const isFaulty = faultyParts.includes(id) || faultyParts.includes(callee);
    const hasTimeout = Number.isFinite(timeoutMs(result, caller, callee));
    const blocksMostThreads = Number(threadsShare[lastPartWindow(result)]) > LOSS_SHARES.most;
    return isFaulty && losesCallsTo(result, callee) && !hasTimeout && blocksMostThreads;
  });
  if (call === undefined) return [];
  return [
    msg`calls from ${{ name: call.caller }} to ${{ name: call.callee }} have no timeout, so each call without a response blocks a thread permanently`,
  ];
}

/** Whether a fault loses calls that no timeout ends within the run. */
export const neverReturn = (result: Result, caller: string, callee: string): boolean =>
  losesCallsTo(result, callee) && timeoutMs(result, caller, callee) >= result.clock.toMs;

/** Whether the scenario has a fault that leaves calls to a component without any response. */
const losesCallsTo = (result: Result, callee: string): boolean =>
  scenarioList(result, "faults").some((fault) => {
    const isOnCallee = [fault.partner, fault.service, fault.to].includes(callee);
    const lostShare = Number(fault.silent ?? fault.loss);
    return fault.off !== true && isOnCallee && lostShare > 0;
  });

/** The timeout of the call itself, or else that of the external service (`partners`) that it calls. */
const timeoutMs = (result: Result, caller: string, callee: string): number =>
  Number(
    scenarioValue(result, "services", caller, "calls", callee, "timeout") ??
      scenarioValue(result, "partners", callee, "timeout") ??
      Number.POSITIVE_INFINITY,
  );

const callsOf = ({ series }: Result): Call[] =>
  Object.entries(series.parts.calls ?? {}).map(([id, { threadsShare = [] }]) => {
    const [caller = "", callee = ""] = callEnds(id);
    return { id, caller, callee, threadsShare };
  });
