/** With `poolTo: server`, a server has only as many open calls as its callers have connections to it. Further calls go to other servers. */
import { sum } from "d3-array";
import type { ServiceLink } from "../link.ts";
import type { SampleHost } from "./sample-host.ts";

type Host = Pick<SampleHost, "graph" | "servers" | "firstGroup" | "k">;

/** The connections that all real callers of a link have to one real server; Infinity without pools to each server. */
export function connectionsToEach({ graph, servers, firstGroup, k }: Host, { plan }: ServiceLink): number {
  if (!plan.poolToEachServer) return Number.POSITIVE_INFINITY;
  const caller = graph.services[plan.from];
  let callers = 0;
  let shards = 0;
  for (let shard = 0; shard < caller.servers.length; shard++) {
    callers += servers.serving.value[firstGroup[plan.from] + shard];
    if (caller.servers[shard] > 0) shards++;
  }
  const callingShare = caller.isInCells && graph.services[plan.to].isInCells ? 1 / shards : 1;
  return (plan.pool / (plan.mergedPools ?? 1)) * callingShare * callers * caller.size * k;
}

/** The calls that may be open at a real server of a service. */
export function openCallsMaxOf(host: SampleHost, service: number): number {
  const { health } = host.graph.services[service];
  const isInUse = ({ plan, calls }: ServiceLink, link: number) =>
    plan.to === service && link !== health?.link && (plan.from >= 0 || calls > 0);
  const links = host.links().filter(isInUse);
  return sum(links, (link) => connectionsToEach(host, link)) || Number.POSITIVE_INFINITY;
}
