import { queuesByName } from "../../../scenario/parts/queues.ts";
import { hasOnlyCustomRequests } from "../../../scenario/steps.ts";
import { NO_LIMIT } from "../../../scenario/units/unit.ts";
import { DemandMeter } from "../../measure/needs.ts";
import { counterIncrease } from "../../measure/part-series.ts";
import type { WorldParams } from "../../parameters/world-params.ts";
import { UNLIMITED } from "../../services/graph.ts";
import type { Partner } from "../../services/partner.ts";
import type { IdcDistrict } from "../idc-district.ts";
import { RegionEdge } from "../region-edge.ts";

/** The demand for parts of a district that the scenario does not limit. */
export function needsOf(district: RegionEdge | IdcDistrict, { scenario, k }: WorldParams): DemandMeter {
  const needs = new DemandMeter(k);
  if (scenario.defaults !== "neutral" && !hasOnlyCustomRequests(scenario)) return needs;
  const now = () => district.sim.now;
  const each = (key: string, total: () => number, factor = () => k) => {
    const grown = counterIncrease(total);
    needs.watch(key, () => factor() * grown());
  };
  const ofPartner = (name: string, partner: Partner | undefined) => {
    const { connections, limit } = scenario.partners?.[name] ?? {};
    if (partner !== undefined && connections === undefined && limit === undefined)
      each(`partners.${name}.limit`, () => partner.calls);
  };
  if (district instanceof RegionEdge) {
    for (const [name, partner] of district.users.partners) ofPartner(name, partner);
    coresOf(needs, district);
    return needs;
  }
  const { logic, storage } = scenario.sets;
  const specs = queuesByName(scenario.queues);
  for (const cell of district.cells) {
    const { parts } = cell;
    // A part slowed down by a fault needs more database capacity.
    const slowed = () => k * cell.slowness;
    // The number of workers, if set, limits the database.
    const isOpen = storage.workers === undefined;
    if (isOpen && storage.commits === NO_LIMIT)
      each("sets.storage.commits", () => parts.commits.arrived, slowed);
    if (isOpen && storage.reads === undefined) each("sets.storage.reads", () => parts.reads.fetches, slowed);
    if (logic.servers === NO_LIMIT) each("sets.logic.servers", () => parts.logic.busyMs(now()) / 1000);
    for (const { name, queue } of parts.office.books) {
      const spec = specs.get(name);
      if (spec?.consumers === NO_LIMIT)
        each(`queues.${name}.consumers`, () => queue.consumers.workedMs(now()) / 1000);
      ofPartner(spec?.calls ?? "", queue.partner);
    }
  }
  return needs;
}

/** Measures the cores in use per server, for services without `cores`. */
function coresOf(needs: DemandMeter, { users: { services }, sim }: RegionEdge): void {
  services?.graph.services.forEach((plan, service) => {
    if (plan.partner !== undefined || plan.cores < UNLIMITED) return;
    const { servers } = services;
    plan.servers.forEach((_, shard) => {
      const group = services.firstGroup[service] + shard;
      const worked = counterIncrease(() => servers.working.sumMs(group, sim.now));
      const there = counterIncrease(() => servers.inUseMs(group, sim.now));
      needs.watch(`${services.databases[service] ? "databases" : "services"}.${plan.name}.cores`, () => {
        const workedMs = worked();
        const thereMs = there();
        return thereMs > 0 ? workedMs / thereMs : 0;
      });
    });
  });
}
