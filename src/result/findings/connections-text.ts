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

/** Why more servers do harm, if these overrides keep an autoscaler at its minimum, or raise the limit that its new servers run into. */
export function refusedServersText(result: Result, set: readonly string[]): Sentence[] {
  for (const from of Object.keys(result.services ?? {})) {
    const min = scenarioValue(result, "services", from, "scaling", "min");
    const timeline = result.timeline.filter(({ part }) => part === from);
    const [to] = connectionRefusers({ ...result, timeline });
    const isAfterScaleUp =
      timeline.find(({ kind }) => kind === "scale" || kind === "connections")?.kind === "scale";
    const change = set.length === 1 ? set.join() : "";
    const isOfScaling =
      change === `services.${from}.scaling.max=${min}` || change.startsWith(`services.${to}.maxConnections=`);
    if (to !== undefined && isOfScaling && isAfterScaleUp)
      return [
        msg`The autoscaler added servers of ${{ name: from }}, and some of them got no connection to ${{ name: to }}.`,
      ];
  }
  return [];
}
