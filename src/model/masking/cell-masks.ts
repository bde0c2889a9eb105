import type { Federation } from "../../kernel/federation.ts";
import { entriesOfCells } from "../../scenario/services/cells.ts";
import type { RegionEdge } from "../assembly/region-edge.ts";
import type { WorldParams } from "../parameters/world-params.ts";

/** The only field of the mail to a router. Its int32 is the set. */
const M_IS_OUT = 0;

/** Tells the routers of all regions when health checks have taken out all servers by which requests enter a cell, and when one is back. */
export function maskCellsByChecks(
  edges: readonly RegionEdge[],
  federation: Federation,
  { scenario, regionsApartMs }: WorldParams,
): void {
  const entries = entriesOfCells(scenario);
  if (entries.length === 0) return;
  const handlers = edges.map((edge, region) => {
    const inbox = federation.inbox(region);
    const hear = (slot: number) => edge.reportChecks(inbox.arg[slot], inbox.get(slot, M_IS_OUT) === 1);
    return federation.onMessage(region, hear, "health of a cell in another region");
  });
  for (const [host, { users, sim }] of edges.entries()) {
    const { services } = users;
    if (services === undefined) continue;
    services.allOut = (service, set, isOut) => {
      if (!entries.includes(services.graph.services[service].name)) return;
      for (const [region, edge] of edges.entries())
        if (region === host) edge.reportChecks(set, isOut);
        else federation.send(host, region, sim.now + regionsApartMs, handlers[region], set, Number(isOut));
    };
  }
}
