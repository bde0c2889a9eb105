import { writersOfCells } from "../../../scenario/reasoning/tested/parts-in-use.ts";
import { watchFailures } from "../../measure/set-writes.ts";
import type { WorldParams } from "../../parameters/world-params.ts";
import type { RegionEdge } from "../region-edge.ts";

/** Records when a set has no working server of a service that writes to its database, for the servers in one region, from `fromMs` on. */
export function watchWriters(
  { sim, users: { services }, calls }: RegionEdge,
  params: WorldParams,
  fromMs: number,
): void {
  if (services === undefined) return;
  const { graph, servers, firstGroup } = services;
  const writers = writersOfCells(params.scenario);
  const isWorking = (server: number) =>
    servers.state[server] === "running" &&
    !servers.isFrozen(server) &&
    !servers.isSilent(server) &&
    servers.failShare[server] < 1 &&
    params.paths.isPresent(servers.location[server], sim.now);
  const hasServer = (group: number) => servers.members[group].some(isWorking);
  calls.writes?.forEach(({ withoutWriter }, set) => {
    const groups = graph.services.flatMap((plan, service) =>
      writers.includes(plan.name) && plan.servers[set] > 0 ? firstGroup[service] + set : [],
    );
    if (groups.length > 0) watchFailures(sim, fromMs, () => groups.every(hasServer), withoutWriter);
  });
}
