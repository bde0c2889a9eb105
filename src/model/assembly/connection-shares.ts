import { sum } from "d3-array";
import type { Federation } from "../../kernel/federation.ts";
import type { RegionIndex } from "../base/numbers.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import type { ConnectionLimit } from "../services/connection-limit.ts";
import type { Services } from "../services/services.ts";

/** Time between two announcements of a region's connections [ms]. */
const ANNOUNCE_MS = 1000;

/** The only field of an announcement and of its answer. Their int32 is the shard. */
const M_CONNECTIONS = 0;

/**
 * Lets `maxConnections` count the pools of other regions, idle connections included. Each region announces how many connections its
 * callers want. The region with the servers keeps as many open as it can, and answers how many the callers may have.
 *
 * @param regions the services of each region
 */
export function shareConnections(
  regions: readonly Services[],
  federation: Federation,
  { regionsApartMs, startMs, endMs }: WorldParams,
): void {
  const send = (from: number, to: number, handler: number, shard: number, connections: number) =>
    federation.send(from, to, regions[from].sim.now + regionsApartMs, handler, shard, connections);
  const listen = (hear: (region: RegionIndex, from: number, shard: number, connections: number) => void) =>
    regions.map((_, region) => {
      const inbox = federation.inbox(region);
      return federation.onMessage(
        region,
        (slot) => hear(region, inbox.from[slot], inbox.arg[slot], inbox.get(slot, M_CONNECTIONS)),
        "connections of another region",
      );
    });

  for (const [service, { maxConnections, linkFromAfar, servers }] of regions[0]?.graph.services.entries() ??
    []) {
    if (maxConnections === undefined || linkFromAfar === undefined) continue;
    const limits = regions.map(
      ({ calls }) => calls.limits.find((limit) => limit.service === service) as ConnectionLimit,
    );
    /** By called region, shard and calling region. Each region uses only its own part. */
    const wanted = regions.map(() => servers.map(() => regions.map(() => 0)));
    const answers = listen((region, host, shard, allowed) => {
      if (host === regions[region].crossings?.hostOf(service, shard)) limits[region].allow(shard, allowed);
    });
    const announcements = listen((region, from, shard, connections) => {
      const all = wanted[region][shard];
      all[from] = connections;
      const { kept, free } = limits[region].keepForOthers(shard, sum(all));
      const granted = Math.min(connections, Math.max(0, kept - sum(all.slice(0, from))));
      send(region, from, answers[from], shard, granted + free);
    });
    for (const [region, { sim, crossings }] of regions.entries()) {
      const tick = sim.register(() => {
        for (const shard of servers.keys())
          for (const host of crossings?.hostsOf(service, shard) ?? []) {
            const isInUse = host === crossings?.hostOf(service, shard);
            send(region, host, announcements[host], shard, isInUse ? limits[region].wanted(shard) : 0);
          }
        if (sim.now + ANNOUNCE_MS <= endMs) sim.after(ANNOUNCE_MS, tick);
      }, "announce connections");
      sim.at(startMs, tick);
    }
  }
}
