import { countText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import { busyCores, busyPlaces, estimateLoad } from "../../scenario/flow/flow.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type ServiceSpec, serverCount } from "../../scenario/services/work.ts";

/** The most servers that a rule which measures cores wants for this number of busy cores. Any other rule may want any number. */
export function serversWanted(
  { regions }: Scenario,
  { scaling, shards, cores }: ServiceSpec,
  busy: number,
): number {
  const each = scaling?.request ?? cores;
  if (scaling?.by !== "cores" || each === undefined) return Number.POSITIVE_INFINITY;
  // Each shard in each region rounds its number of servers up.
  return Math.max(scaling.min, Math.ceil(busy / each / scaling.target)) + shards * regions.length - 1;
}

/**
 * Services whose scaling rule has yet to stop servers, and will then leave too few threads for the traffic of the run's end. Waiting threads use
 * no cores, so a rule that measures cores does not see them.
 */
export function harmfulScaleDowns(scenario: Scenario, { clock, timeline }: Result) {
  return Object.entries(scenario.services ?? {}).flatMap(([name, service]) => {
    const { scaling, threads } = service;
    if (scaling?.by !== "cores" || threads === "none") return [];
    if (timeline.some(({ kind, part }) => kind === "action" || (kind === "scale" && part === name)))
      return [];
    const load = estimateLoad(scenario, { fromMs: clock.toMs - 1, toMs: clock.toMs }).services.get(name);
    if (load === undefined) return [];
    const kept = serversWanted(scenario, service, busyCores(load));
    const needed = Math.ceil(busyPlaces(load) / threads);
    return kept < needed && needed <= serverCount(service, scenario) ? [{ name, kept, needed }] : [];
  });
}

export const scaleDownMessage = (scenario: Scenario, result: Result): string | undefined =>
  harmfulScaleDowns(scenario, result).map(
    ({ name, kept, needed }) =>
      `${name} needs the threads of ${countText(needed)} servers, and its scaling rule will keep at most ${countText(kept)} after the run`,
  )[0];
