import { group, sum } from "d3-array";
import type { Federation } from "../../kernel/federation.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";
import {
  estimateLoad,
  estimateLowestLoad,
  type PartLoad,
  utilisationOf,
} from "../../scenario/reasoning/flow/flow.ts";
import type { SetIndex } from "../base/numbers.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import type { Partner } from "../services/partner.ts";
import { DemandForPartner, divideLimit, LEAST_SHARE } from "../services/partner-share.ts";
import type { IdcDistrict } from "./idc-district.ts";
import type { RegionEdge } from "./region-edge.ts";

/** Fields of the mail that announces a demand. Its int32 is the caller. */
const DEMAND = { place: 0, calls: 1, connections: 2 } as const;

/** Time between two announcements of a caller's demand, and delay until other callers receive them [ms]. */
const SHARE_MS = 1000;

/** An instance of a partner, and the district that calls it. */
interface Instance {
  readonly partner: Partner;
  readonly district: number;
  /** Its expected part of the demand of its caller, relative to the other instances. */
  readonly weight: number;
  /** Makes the calls until now. Consumers make theirs only when something needs their state. */
  readonly catchUp?: () => void;
}

/**
 * Lets all regions, and the consumers of all queues, share the limits of their partners. Districts exchange only messages, so each
 * region and group of sets announces its demand to the others, and the shares follow the demand of a second or two ago.
 */
export function sharePartners(
  edges: readonly RegionEdge[],
  idcs: readonly IdcDistrict[],
  federation: Federation,
  params: WorldParams,
): void {
  const { scenario, startMs } = params;
  const users = scenario.regions.map((region) => region.users);
  const soleCallers = new Set(queuesByName(scenario.queues).keys());
  for (const [name, { limits }] of edges[0].users.partners) {
    if ((limits.limit ?? limits.pool) === undefined) continue;
    const kinds = (estimateLoad(scenario).partners.get(name)?.loads ?? []).flatMap(({ kind, rateRps }) =>
      rateRps > 0 ? kind : [],
    );
    const regions = edges.map((edge, district) => [
      { partner: edge.users.partners.get(name) as Partner, district, weight: 1 },
    ]);
    if (kinds.length <= 1) {
      if (regions.length > 1) share(regions, users, federation, params);
      continue;
    }
    const queues = kinds.filter((kind) => kind !== "");
    for (const queue of queues) soleCallers.delete(queue);
    // Shares by the demand at the peak would lose calls at the start, when nothing competes with them.
    const first = estimateLowestLoad(scenario, { fromMs: startMs, toMs: startMs + SHARE_MS }).partners.get(
      name,
    ) as PartLoad;
    const demandOf = (caller: string) =>
      utilisationOf({ ...first, loads: first.loads.filter(({ kind }) => kind === caller) });
    const demands = [...users.map((share) => share * demandOf("")), ...queues.map(demandOf)];
    const callers = [...regions, ...queues.map((queue) => instancesOf(queue, idcs, params))];
    share(
      callers,
      demands.map((demand) => Math.max(LEAST_SHARE, demand)),
      federation,
      params,
    );
  }
  for (const queue of soleCallers) {
    const instances = instancesOf(queue, idcs, params);
    if (instances.length > 1) share([instances], [1], federation, params);
  }
}

/** The instances that the consumers of a queue call, one for each group of sets; none if they call no partner with limits. */
const instancesOf = (queue: string, idcs: readonly IdcDistrict[], params: WorldParams): Instance[] =>
  idcs.flatMap(({ cells, district }) =>
    [...group(cells, (cell) => cell.book(queue)?.queue.partner?.limits)].flatMap(([limits, sets]) =>
      limits === undefined || (limits.limit ?? limits.pool) === undefined
        ? []
        : {
            partner: sets[0].book(queue)?.queue.partner as Partner,
            district,
            weight: Math.max(
              LEAST_SHARE / limits.groups,
              sum(sets, ({ parts }) => usersOf(parts.index, params)),
            ),
            // The queues of a group of several sets are never behind.
            catchUp: () => sets[0].parts.office.catchUp(),
          },
    ),
  );

/** The share of all users that a set has at the start. */
function usersOf(set: SetIndex, { scenario, plan, startMs }: WorldParams): number {
  const { region, joinsAtMs } = plan.sets[set];
  if (joinsAtMs > startMs) return 0;
  const present = plan.sets.filter((other) => other.region === region && other.joinsAtMs <= startMs);
  return (
    sum(scenario.regions, ({ users }, home) => (plan.ordersIn[home] === region ? users : 0)) / present.length
  );
}

/** An instance with the number of its caller, and its place among that caller's instances. */
interface Member extends Instance {
  readonly caller: number;
  readonly place: number;
}

/**
 * @param callers the instances of each caller: a region, or the consumers of a queue
 * @param demands each caller's share of the limits until its demand is known
 */
function share(
  callers: readonly (readonly Instance[])[],
  demands: readonly number[],
  federation: Federation,
  { scenario: { lines }, startMs, endMs }: WorldParams,
): void {
  const delayMs = Math.max(SHARE_MS, ...lines.map(({ delay }) => delay));
  const expected = callers.map((instances, caller) => {
    const weights = sum(instances, ({ weight }) => weight);
    return instances.map(({ weight }) => demands[caller] * (weight / weights));
  });
  const members = callers.flatMap((instances, caller) =>
    instances.map((instance, place): Member => ({ ...instance, caller, place })),
  );
  const listeners = Array.from(
    group(members, ({ district }) => district),
    ([district, here]) => listen(district, here, expected, federation),
  );
  for (const { partner, caller, place, district, catchUp } of members) {
    const sim = federation.district(district);
    const demand = new DemandForPartner(partner, expected[caller][place]);
    const tick = sim.register(() => {
      catchUp?.();
      demand.update(sim.now, SHARE_MS);
      const { calls, connections } = demand;
      const atMs = sim.now + delayMs;
      for (const to of listeners)
        if (to.district === district) sim.callAt(atMs, () => to.hear(caller, place, calls, connections));
        else federation.send(district, to.district, atMs, to.handler, caller, place, calls, connections);
      if (sim.now + SHARE_MS <= endMs) sim.after(SHARE_MS, tick);
    }, "share partners");
    sim.at(startMs + SHARE_MS, tick);
  }
}

/** Lets the instances in a district follow the announced demands. All districts hear an announcement at the same moment. */
function listen(
  district: number,
  here: readonly Member[],
  expected: readonly (readonly number[])[],
  federation: Federation,
) {
  const sim = federation.district(district);
  const inbox = federation.inbox(district);
  const allCalls = expected.map((groups) => [...groups]);
  const allConnections = expected.map((groups) => [...groups]);
  const heard = expected.map(() => 0);
  const divide = () => {
    const limits = divideLimit(allCalls);
    const pools = divideLimit(allConnections);
    for (const { partner, caller, place, catchUp } of here) {
      catchUp?.();
      partner.limits.shareLimit(limits[caller].share, limits[caller].ofGroups[place], sim.now);
      partner.limits.sharePool(pools[caller].share, pools[caller].ofGroups[place], sim.now);
    }
  };
  const hear = (caller: number, place: number, calls: number, connections: number) => {
    allCalls[caller][place] = calls;
    allConnections[caller][place] = connections;
    // One division is enough for all groups of a caller.
    if (++heard[caller] % expected[caller].length === 0) divide();
  };
  const handler = federation.onMessage(
    district,
    (slot) =>
      hear(
        inbox.arg[slot],
        inbox.get(slot, DEMAND.place),
        inbox.get(slot, DEMAND.calls),
        inbox.get(slot, DEMAND.connections),
      ),
    "partners",
  );
  divide();
  return { district, hear, handler };
}
