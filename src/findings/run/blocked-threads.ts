import { max, min } from "d3-array";
import { callEnds } from "../../result/component-id.ts";
import { lastPartWindow } from "../../result/derived/last-window.ts";
import { LOSS_SHARES, lossShareText } from "../../result/derived/losses.ts";
import { scenarioList, scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { msg, type Sentence, sumAt, withText } from "../../result/text/message.ts";

/** Minimum number of windows after a fault. */
const WINDOWS_MIN = 3;
/** Share of the threads by which each window must exceed twice the usual share. */
const SHARE_MIN = 0.1;

const timeoutMs = (result: Result, from: string, to: string): number =>
  Number(
    scenarioValue(result, "services", from, "calls", to, "timeout") ??
      scenarioValue(result, "partners", to, "timeout") ??
      Number.POSITIVE_INFINITY,
  );

const losesCalls = (result: Result, part: string): boolean =>
  scenarioList(result, "faults").some(
    ({ off, partner, service, to, silent, loss }) =>
      off !== true && [partner, service, to].includes(part) && Number(silent ?? loss) > 0,
  );

/** Whether a fault loses calls that no timeout ends. */
export const neverReturn = (result: Result, from: string, to: string): boolean =>
  losesCalls(result, to) && timeoutMs(result, from, to) >= result.clock.toMs;

/** Threads that a fault has blocked for good, because their calls have no timeout. Requests may be fine, until the next fault takes the rest. */
export function blockedThreadsText(result: Result): Sentence | undefined {
  const { series, clock, incidents = [] } = result;
  const partWindowAt = (ms: number) => Math.floor((ms - series.fromMs) / series.partWindowMs);
  const end = partWindowAt(clock.toMs);
  for (const [call, { threadsShare = [] }] of Object.entries(series.parts.calls ?? {})) {
    const [from = "", to = ""] = callEnds(call);
    const faults = incidents.filter(({ part }) => part === to || part === call);
    const overMs = max(faults, ({ untilMs }) => untilMs ?? clock.toMs);
    if (overMs === undefined) continue;
    const before = threadsShare.slice(0, Math.max(0, partWindowAt(min(faults, ({ atMs }) => atMs) ?? 0)));
    // A fault without an end has blocked threads for good if they are still blocked when the last user has given up.
    const isEndless = overMs >= clock.toMs;
    if (isEndless && timeoutMs(result, from, to) < clock.toMs) continue;
    const first = isEndless ? Math.max(end, threadsShare.length - 1) : partWindowAt(overMs) + 1;
    const after = threadsShare.slice(first, isEndless ? undefined : end);
    const isBlocked = (min(after, Number) ?? 0) > SHARE_MIN + 2 * (max(before, Number) ?? 1);
    // Calls that are lost never return, so no backlog can explain their threads.
    const areLost = neverReturn(result, from, to);
    if (after.length < (isEndless || areLost ? 1 : WINDOWS_MIN) || !isBlocked) continue;
    const share = sumAt(result, "series", "parts", "calls", call, "threadsShare", first + after.length - 1);
    return msg`${withText(share, lossShareText)} of the threads of ${{ name: from }} were still blocked on ${{ name: to }}`;
  }
  return undefined;
}

/** Why an outage outlasts these faults, if they lose calls that block most threads of a caller until the traffic ends. */
export function endlessCallsText(result: Result, faults: readonly number[]): Sentence[] {
  const parts = faults.map((place) => result.incidents?.[place]?.part);
  const [call] =
    Object.entries(result.series.parts.calls ?? {}).find(([id, { threadsShare = [] }]) => {
      const [from = "", to = ""] = callEnds(id);
      const isEndless = losesCalls(result, to) && !Number.isFinite(timeoutMs(result, from, to));
      const isBlocked = Number(threadsShare[lastPartWindow(result)]) > LOSS_SHARES.most;
      return (parts.includes(id) || parts.includes(to)) && isEndless && isBlocked;
    }) ?? [];
  if (call === undefined) return [];
  const [from = "", to = ""] = callEnds(call);
  return [
    msg`calls from ${{ name: from }} to ${{ name: to }} have no timeout, so each call without a response blocks a thread permanently`,
  ];
}
