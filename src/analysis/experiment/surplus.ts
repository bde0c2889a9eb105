/**
 * A file may begin with more servers or consumers than its autoscaler keeps. A failure early in the run would meet these as spares, although
 * they are gone a few minutes later.
 */
import type { Overrides } from "../../result/override-path.ts";
import { serversWanted } from "../../run/settling/scale-down.ts";
import { type ServerCounts, serversOverride, totalOf } from "../../scenario/parts/access.ts";
import { consumersOverride, firstConsumers, queuesByName } from "../../scenario/parts/queues.ts";
import { busyCores, estimateLoad } from "../../scenario/reasoning/flow/flow.ts";
import { neededAtPeak } from "../../scenario/reasoning/sheet/needed-consumers.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/** Overrides that leave out the first servers and consumers which not even the peak needs. */
export const withoutSurplus = (scenario: Scenario): Overrides => [
  ...withoutSurplusServers(scenario),
  ...withoutSurplusConsumers(scenario),
];

const withoutSurplusServers = (scenario: Scenario): Overrides =>
  Object.entries(scenario.services ?? {}).flatMap(([name, service]) => {
    const { servers, scaling } = service;
    if (servers === undefined || scaling === undefined || scaling.down?.select === "disabled") return [];
    const load = estimateLoad(scenario).services.get(name);
    const kept = load === undefined ? totalOf(servers) : serversWanted(scenario, service, busyCores(load));
    if (kept >= totalOf(servers)) return [];
    return `services.${name}.servers=${serversOverride(reducedTo(kept, servers, scaling.min))}`;
  });

/** Each place keeps its share, rounded up, and its own minimum. */
function reducedTo(total: number, servers: ServerCounts, min: ServerCounts): ServerCounts {
  if (typeof servers === "number") return total;
  const places = Object.entries(servers).map(([place, count]) => {
    const least = typeof min === "number" ? 0 : (min[place] ?? 0);
    return [place, Math.max(least, Math.ceil((count * total) / totalOf(servers)))];
  });
  return Object.fromEntries(places);
}

const withoutSurplusConsumers = (scenario: Scenario): Overrides =>
  [...queuesByName(scenario.queues)].flatMap(([name, spec]) => {
    if (spec.scaling === undefined) return [];
    const kept = Math.max(spec.scaling.min, neededAtPeak(scenario, name, spec));
    return kept < firstConsumers(spec) ? `queues.${name}.consumers=${consumersOverride(spec, kept)}` : [];
  });
