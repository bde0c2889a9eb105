import type { Federation } from "../../kernel/federation.ts";
import { estimateLoad, type PartLoad, utilisationOf } from "../../scenario/flow/flow.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import type { Partner } from "../services/partner.ts";
import { LEAST_SHARE, PartnerShare } from "../services/partner-share.ts";
import type { IdcDistrict } from "./idc-district.ts";
import type { RegionEdge } from "./region-edge.ts";

/** Time between two announcements of a caller's demand, and delay until other callers receive them [ms]. */
const SHARE_MS = 1000;

/** An instance of a partner, and the district that calls it. */
interface Instance {
  readonly partner: Partner;
  readonly district: number;
  /** Makes the calls until now. Consumers make theirs only when something needs their state. */
  readonly catchUp?: () => void;
}

/**
 * Lets all regions, and the consumers of all queues, share the limits of their partners. Each of these callers announces its demand to the
 * others, so the shares follow the demand of a second or two ago.
 */
export function sharePartners(
  edges: readonly RegionEdge[],
  idcs: readonly IdcDistrict[],
  federation: Federation,
  params: WorldParams,
): void {
  const { scenario, startMs } = params;
  const users = scenario.regions.map((region) => region.users);
  for (const [name, { limit, pool }] of edges[0].users.partners) {
    if (limit === undefined && pool === undefined) continue;
    const kinds = (estimateLoad(scenario).partners.get(name)?.loads ?? []).flatMap(({ kind, rateRps }) =>
      rateRps > 0 ? kind : [],
    );
    const regions = edges.map((edge, district) => [
      { partner: edge.users.partners.get(name) as Partner, district },
    ]);
    if (kinds.length <= 1) {
      if (regions.length > 1) share(regions, users, federation, params);
      continue;
    }
    const queues = kinds.filter((kind) => kind !== "");
    // Shares by the demand at the peak would lose calls at the start, when nothing competes with them.
    const first = estimateLoad(scenario, { fromMs: startMs, toMs: startMs + SHARE_MS }).partners.get(
      name,
    ) as PartLoad;
    const demandOf = (caller: string) =>
      utilisationOf({ ...first, loads: first.loads.filter(({ kind }) => kind === caller) });
    const demands = [...users.map((share) => share * demandOf("")), ...queues.map(demandOf)];
    const callers = [...regions, ...queues.map((queue) => instancesOf(queue, idcs, edges.length))];
    share(
      callers,
      demands.map((demand) => Math.max(LEAST_SHARE, demand)),
      federation,
      params,
    );
  }
}

/** The instances that the consumers of a queue call, one for each set. */
const instancesOf = (queue: string, idcs: readonly IdcDistrict[], firstDistrict: number): Instance[] =>
  idcs.flatMap(({ cells }, idc) =>
    cells.flatMap(({ parts }) => {
      const partner = parts.office.books.find(({ name }) => name === queue)?.queue.partner;
      return partner === undefined
        ? []
        : { partner, district: firstDistrict + idc, catchUp: () => parts.office.catchUp() };
    }),
  );

/**
 * @param callers the instances of each caller. The first one announces the demand of all, because sets are alike
 * @param demands each caller's share of the limits until its demand is known
 */
function share(
  callers: readonly (readonly Instance[])[],
  demands: readonly number[],
  federation: Federation,
  { scenario: { lines }, startMs, endMs }: WorldParams,
): void {
  const delayMs = Math.max(SHARE_MS, ...lines.map(({ delay }) => delay));
  const listeners = callers.flatMap((instances, caller) =>
    instances.map(({ partner, district, catchUp }, place) => {
      const own = new PartnerShare(partner, caller, demands);
      const sim = federation.district(district);
      const inbox = federation.inbox(district);
      const hear = (from: number, calls: number, connections: number) => {
        catchUp?.();
        own.hear(from, calls, connections, sim.now);
      };
      const handler = federation.onMessage(
        district,
        (slot) => hear(inbox.arg[slot], inbox.get(slot, 0), inbox.get(slot, 1)),
        "partners",
      );
      return { own, caller, district, sim, catchUp, hear, handler, isFirst: place === 0 };
    }),
  );
  for (const { own, caller, district, sim, catchUp } of listeners.filter(({ isFirst }) => isFirst)) {
    const tick = sim.register(() => {
      catchUp?.();
      own.check(sim.now, SHARE_MS);
      const { wantsCalls, wantsConnections } = own;
      const atMs = sim.now + delayMs;
      for (const to of listeners)
        if (to.district === district) sim.callAt(atMs, () => to.hear(caller, wantsCalls, wantsConnections));
        else federation.send(district, to.district, atMs, to.handler, caller, wantsCalls, wantsConnections);
      if (sim.now + SHARE_MS <= endMs) sim.after(SHARE_MS, tick);
    }, "share partners");
    sim.at(startMs + SHARE_MS, tick);
  }
}
