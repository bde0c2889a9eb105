import { sum } from "d3-array";
import { countText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import { totalOf } from "../../scenario/parts/access.ts";
import {
  busyCores,
  busyPlaces,
  estimateLowestLoad,
  type LoadEstimate,
} from "../../scenario/reasoning/flow/flow.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { groupCount } from "../../scenario/services/shards.ts";
import { type ServiceSpec, serverCount } from "../../scenario/services/work.ts";
import type { Doubt } from "../left-open/doubt.ts";
import { isHelped } from "./helped.ts";

/** The most servers that a rule which measures cores wants for this number of busy cores. Any other rule may want any number. */
export function serversWanted(
  scenario: Scenario,
  { scaling, shards, cores }: ServiceSpec,
  busy: number,
): number {
  const each = scaling?.request ?? cores;
  if (scaling?.by !== "cores" || each === undefined) return Number.POSITIVE_INFINITY;
  // Each shard in each region rounds its number of servers up.
  return (
    Math.max(totalOf(scaling.min), Math.ceil(busy / each / scaling.target)) +
    groupCount({ shards }, scenario) -
    1
  );
}

const JUST_BEFORE_MS = 60_000;

/**
 * Services whose scaling rule has yet to stop servers, and will then leave too few threads for the traffic of the run's end. Waiting threads use
 * no cores, so a rule that measures cores does not see them.
 */
export function prematureScaleDowns(scenario: Scenario, { clock, timeline }: Result) {
  let flow: LoadEstimate | undefined;
  return Object.entries(scenario.services ?? {}).flatMap(([name, service]) => {
    const { scaling, threads } = service;
    if (scaling?.down?.select === "disabled") return [];
    if (scaling?.by !== "cores" || threads === "none" || isHelped(name, scenario)) return [];
    flow ??= estimateLowestLoad(scenario, { fromMs: clock.toMs - 1, toMs: clock.toMs });
    const load = flow.services.get(name);
    if (load === undefined) return [];
    const kept = serversWanted(scenario, service, busyCores(load));
    const needed = Math.ceil(busyPlaces(load) / threads);
    // Requests have had no time to pile up behind a server that was stopped just before the end.
    const earlier = timeline.filter(({ atMs }) => atMs < clock.toMs - JUST_BEFORE_MS);
    const added = Math.max(serversAdded(timeline, name), serversAdded(earlier, name));
    const running = serverCount(service, scenario) + added;
    return kept < needed && needed <= running ? [{ name, kept, needed }] : [];
  });
}

/** The servers that the scaling rule of a service has started, less the servers that it has stopped. */
const serversAdded = (timeline: Result["timeline"], name: string): number =>
  sum(timeline, ({ part, servers = 0 }) => (part === name ? servers : 0));

export const scaleDownDoubt = (scenario: Scenario, result: Result): Doubt | undefined =>
  prematureScaleDowns(scenario, result).map(({ name, kept, needed }) => ({
    why: `${name} needs the threads of ${countText(needed)} servers, and its scaling rule will keep at most ${countText(kept)} after the run`,
    about: [name],
  }))[0];
