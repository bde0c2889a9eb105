import { msg, type Sentence } from "../message.ts";
import { connectionRefusers } from "../parts/bottlenecks.ts";
import { scenarioValue } from "../resolved.ts";
import type { Result } from "../result.ts";

/** Why a part in trouble can run out of connections although the pools of its callers are small, if these overrides raise its limit. */
export function keptConnectionsText(result: Result, set: readonly string[]): Sentence[] {
  const [, to = ""] = /^services\.([^.]+)\.maxConnections=[^,]+$/.exec(set.join()) ?? [];
  const from = Object.keys(result.services ?? {}).find((name) => {
    const term = (key: string) => scenarioValue(result, "services", name, "calls", to, key);
    return term("pool") !== undefined && term("timeout") !== undefined && term("cancel") !== true;
  });
  return from === undefined || !result.incidents?.some(({ part }) => part === to)
    ? []
    : [
        msg`A call from ${{ name: from }} that times out keeps its connection, and the pool opens another one.`,
      ];
}

/** Why more servers do harm, if these overrides keep an autoscaler at its minimum. */
export function refusedServersText(result: Result, set: readonly string[]): Sentence[] {
  const [, from, max] = /^services\.([^.]+)\.scaling\.max=(\d+)$/.exec(set.join()) ?? [];
  if (from === undefined || Number(max) !== scenarioValue(result, "services", from, "scaling", "min"))
    return [];
  const [to] = connectionRefusers({
    ...result,
    timeline: result.timeline.filter(({ part }) => part === from),
  });
  return to === undefined
    ? []
    : [msg`With the scale-up, some servers of ${{ name: from }} got no connection to ${{ name: to }}.`];
}
