import { greatest, sort, sum } from "d3-array";
import { oncePerResult } from "../findings/once.ts";
import { unqualified } from "../result/component-id.ts";
import { withFacts } from "../result/derived/event-facts.ts";
import { scenarioList } from "../result/resolved.ts";
import type { Result } from "../result/result.ts";
import { serversOf } from "../result/servers.ts";

/** The number of servers from a moment on, with those that are still starting. */
export interface ServerCount {
  readonly atMs: number;
  readonly count: number;
}

/** The servers of a service in all regions together: at the start, and after each change by an operator or a scaling rule. */
export function serverCounts(result: Result, service: string): readonly ServerCount[] {
  const known = knownOf(result);
  const counts = known.get(service) ?? countsOf(result, service);
  known.set(service, counts);
  return counts;
}

/** The map asks again for each moment of its playback. */
const knownOf = oncePerResult((_: Result) => new Map<string, ServerCount[]>());

function countsOf(result: Result, service: string): ServerCount[] {
  const initial = serversOf(result, service).count;
  // Events count simulated servers. At a coarse scale, each of them stands for several.
  const each = initial / Math.max(1, Math.round(initial / result.scale.k));
  const scalings = result.timeline.filter(
    ({ kind, part }) => kind === "scale" && unqualified(part) === service,
  );
  const actions = scenarioList(result, "actions")
    .filter(({ set, off }) => off !== true && set === `services.${service}.servers`)
    .map(({ at, for: length = Infinity, to }) => ({
      fromMs: Number(at),
      toMs: Number(at) + Number(length),
      count: Number(to),
    }));

  const countAt = (ms: number): number => {
    const inForce = actions.filter(({ fromMs, toMs }) => fromMs <= ms && ms < toMs);
    const { count = initial, fromMs = 0 } = greatest(inForce.reverse(), (action) => action.fromMs) ?? {};
    const since = scalings.filter(({ atMs }) => fromMs <= atMs && atMs <= ms);
    return Math.round(count + each * sum(since, (event) => withFacts(event).servers));
  };
  const moments = [
    ...scalings.map(({ atMs }) => atMs),
    ...actions.flatMap(({ fromMs, toMs }) => [fromMs, toMs]),
  ];
  const changes = sort(new Set(moments.filter((ms) => ms < result.clock.toMs)));
  return [{ atMs: 0, count: initial }, ...changes.map((atMs) => ({ atMs, count: countAt(atMs) }))];
}
