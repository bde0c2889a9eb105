import type { Federation } from "../../kernel/federation.ts";
import { PartnerShare } from "../service/partner-share.ts";
import type { RegionEdge } from "./region-edge.ts";
import type { WorldParams } from "./world-params.ts";

/** Time between two announcements of a region's demand, and delay until other regions receive them [ms]. */
const SHARE_MS = 1000;

/**
 * Lets the callers of all regions share the limits of their partners. Each region announces its demand to the others,
 * so the shares follow the demand of a second or two ago.
 */
export function sharePartners(
  edges: readonly RegionEdge[],
  federation: Federation,
  { scenario: { regions, lines }, startMs, endMs }: WorldParams,
): void {
  const users = regions.map((region) => region.users);
  const shares = edges.map((edge, region) =>
    [...edge.users.partners.values()]
      .filter(({ pool, limit }) => pool !== undefined || limit !== undefined)
      .map((partner) => new PartnerShare(partner, region, users)),
  );
  if (edges.length === 1 || shares[0].length === 0) return;
  const delayMs = Math.max(SHARE_MS, ...lines.map(({ delay }) => delay));
  const handlers = edges.map((edge, region) => {
    const { inbox } = edge.mail;
    return federation.onMessage(
      region,
      (slot) =>
        shares[region][inbox.arg[slot]].hear(
          inbox.from[slot],
          inbox.get(slot, 0),
          inbox.get(slot, 1),
          edge.sim.now,
        ),
      "partners",
    );
  });
  edges.forEach(({ sim }, region) => {
    const tick = sim.register(() => {
      shares[region].forEach((share, partner) => {
        share.look(sim.now, SHARE_MS);
        const { wantsCalls, wantsConnections } = share;
        sim.callAt(sim.now + delayMs, () => share.hear(region, wantsCalls, wantsConnections, sim.now));
        for (const [to, handler] of handlers.entries())
          if (to !== region)
            federation.send(region, to, sim.now + delayMs, handler, partner, wantsCalls, wantsConnections);
      });
      if (sim.now + SHARE_MS <= endMs) sim.after(SHARE_MS, tick);
    }, "share partners");
    sim.at(startMs + SHARE_MS, tick);
  });
}
