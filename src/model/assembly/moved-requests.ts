import { range } from "d3-array";
import type { Federation } from "../../kernel/federation.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import { usersEnteringAt } from "../places/moved-users.ts";
import { MovedRequests } from "../requests/custom/moved-requests.ts";
import type { RegionEdge } from "./region-edge.ts";

/** Lets own requests follow their users, if any users move. */
export function moveRequests(
  edges: readonly RegionEdge[],
  federation: Federation,
  params: WorldParams,
): void {
  const regions = range(edges.length);
  if (regions.every((home) => usersEnteringAt(params, home, home).isConstant)) return;
  const shares = regions.map((home) => regions.map((host) => usersEnteringAt(params, host, home)));
  // Users come over the internet, so the lines give only the distance, and their faults do not matter.
  const delaysMs = regions.map((home) =>
    regions.map((host) => Math.max(0, params.paths.between(home, host).usualMs)),
  );
  const handlers: number[] = [];
  for (const { region, journey, users } of edges) {
    if (users.own === undefined) continue;
    const moved = new MovedRequests({
      federation,
      region,
      journey,
      owner: users.own,
      shares,
      delaysMs,
      apartMs: params.regionsApartMs,
      handlerOf: (host) => handlers[host],
    });
    handlers[region] = moved.handler;
    journey.travellers = moved;
    users.own.moved = moved;
  }
}
