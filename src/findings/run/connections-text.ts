import { connectionRefusers } from "../../result/parts/bottlenecks.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { serversInOverride, serversOf } from "../../result/servers.ts";
import { msg, type Sentence } from "../../result/text/message.ts";

/** Whether calls that time out keep their connections, so that their pool opens further ones. */
export function keepsConnections(result: Result, from: string, to: string): boolean {
  const term = (key: string) => scenarioValue(result, "services", from, "calls", to, key);
  return term("pool") !== undefined && term("timeout") !== undefined && term("cancel") !== true;
}

/** Why a part runs out of connections although the pools of its callers are small, if these overrides raise its limit. */
export function keptConnectionsText(result: Result, set: readonly string[]): Sentence[] {
  const [, to = ""] = /^(?:services|databases)\.([^.]+)\.maxConnections=[^,]+$/.exec(set.join()) ?? [];
  const { incidents = [], timeline } = result;
  const first = timeline.find(
    (event) => event.kind === "connections" && connectionRefusers({ ...result, timeline: [event] })[0] === to,
  );
  const firstMs = first?.atMs ?? Number.POSITIVE_INFINITY;
  const update = incidents.find(
    ({ part, atMs, updatedAfterMs }) =>
      part === first?.part && atMs <= firstMs && firstMs < atMs + (updatedAfterMs ?? 0),
  );
  if (update !== undefined)
    return [msg`during the update, both old and new servers of ${{ name: update.part }} hold connections`];
  const from = Object.keys(result.services ?? {}).find((name) => keepsConnections(result, name, to));
  return from === undefined || !incidents.some(({ part, atMs }) => part === to && atMs <= firstMs)
    ? []
    : [
        msg`a call from ${{ name: from }} that times out keeps its connection, and the pool opens another one`,
      ];
}

/**
 * Why more servers make things worse, if these overrides raise the limit that an autoscaler's new servers run into, or keep the autoscaler at its minimum.
 * Of two such causes, the limit has the sentence.
 */
export function refusedServersText(result: Result, [change = "", ...others]: readonly string[]): Sentence[] {
  const [, name, key, value = ""] =
    /^(?:services|databases)\.([^.]+)\.(scaling\.max|maxConnections)=(.+)/.exec(change) ?? [];
  if (name === undefined || others.length > 0) return [];
  const isLimitTried = (to: string) =>
    result.reruns?.some(({ set }) => set.length === 1 && set[0]?.includes(`.${to}.maxConnections=`));
  const isMinimum = serversInOverride(value) === serversOf(result, name).scaling?.min;
  const isAbout = (from: string, to: string) =>
    key === "maxConnections" ? to === name : from === name && isMinimum && !isLimitTried(to);
  const [from, to] =
    Object.keys(result.services ?? {})
      .map((from) => [from, refuserAfterScaleUp(result, from)] as const)
      .find(([from, to]) => to !== undefined && isAbout(from, to)) ?? [];
  return from === undefined || to === undefined
    ? []
    : [
        msg`the autoscaler added servers of ${{ name: from }}, and some of them got no connection to ${{ name: to }}`,
      ];
}

/** The part that refused connections to a service only after the service had been scaled. */
function refuserAfterScaleUp(result: Result, service: string): string | undefined {
  const timeline = result.timeline.filter(({ part }) => part === service);
  const first = timeline.find(({ kind }) => kind === "scale" || kind === "connections");
  return first?.kind === "scale" ? connectionRefusers({ ...result, timeline })[0] : undefined;
}
