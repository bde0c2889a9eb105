/** Connects the light components of a district to its `LightWatch`. */
import { min, sum } from "d3-array";
import { hotRowLoad, ownerLoad } from "../../../scenario/scale/light.ts";
import { resourcesOf, type ServiceResource } from "../../../scenario/scale/light-services.ts";
import type { ScaledComponent } from "../../../scenario/scale/pools.ts";
import { type LightResource, LightWatch } from "../../measure/light-watch.ts";
import type { WorldParams } from "../../parameters/world-params.ts";
import type { Services } from "../../services/services.ts";
import type { IdcDistrict } from "../idc-district.ts";
import { RegionEdge } from "../region-edge.ts";

export function watchLightComponents(district: RegionEdge | IdcDistrict, params: WorldParams): LightWatch {
  const resources = params.light.flatMap((component) => resourcesIn(district, component, params));
  return new LightWatch(district.sim, resources, params, () => district.catchUp());
}

function resourcesIn(
  district: RegionEdge | IdcDistrict,
  component: ScaledComponent,
  params: WorldParams,
): LightResource[] {
  if (district instanceof RegionEdge) {
    const { services } = district.users;
    return component.kind === "service" && services ? serviceResources(services, component, params) : [];
  }
  if (component.kind === "partitions") return ownerResources(district, component, params);
  return component.kind === "item" ? hotRowResources(district, component, params) : [];
}

function serviceResources(
  services: Services,
  { key, name }: ScaledComponent,
  { scenario }: WorldParams,
): LightResource[] {
  const service = services.graph.services.findIndex((plan) => plan.name === name);
  const estimates = resourcesOf(scenario, name);
  const { sim, servers } = services;
  const groups = services.groupsOf(service);
  const serversMs = (group: number) => servers.inUseMs(group, sim.now);
  const ofShards = (kind: ServiceResource["kind"], gauge: typeof servers.held): LightResource[] => {
    const ofKind = estimates.filter((estimate) => estimate.kind === kind);
    const [first] = ofKind;
    if (first === undefined) return [];
    return groups.map((group) => ({
      key,
      loadMax: min(ofKind, ({ loadMax }) => loadMax) ?? first.loadMax,
      usedMs: () => gauge.sumMs(group, sim.now),
      capacityMs: () => first.places * serversMs(group),
      uses: () => servers.came[group],
    }));
  };
  const pools = services.links.flatMap((link): LightResource[] => {
    const { plan, pool } = link;
    const callee = services.graph.services[plan.to].name;
    const estimate = estimates.find((one) => one.kind === "pool" && one.callee === callee);
    if (plan.from !== service || pool === undefined || estimate === undefined) return [];
    const usedMs = () => pool.inUse.sumMs(0, sim.now);
    const capacityMs = () => estimate.places * sum(groups, serversMs);
    return [{ key, loadMax: estimate.loadMax, usedMs, capacityMs, uses: () => link.tries }];
  });
  return [...ofShards("cores", servers.working), ...ofShards("threads", servers.held), ...pools];
}

/** The work that arrives counts, not the work that is done: consumers are fully busy while they drain the backlog of a lost broker. */
function ownerResources(
  { cells, sim }: IdcDistrict,
  { key, name }: ScaledComponent,
  { scenario, k }: WorldParams,
): LightResource[] {
  const { loadMax, msPerMessage } = ownerLoad(scenario, name);
  return cells
    .flatMap((cell) => cell.book(name)?.queue ?? [])
    .map((queue) => ({
      key,
      loadMax,
      usedMs: () => k * queue.published * msPerMessage,
      capacityMs: () => sim.now,
      uses: () => queue.published,
    }));
}

function hotRowResources(
  { cells, sim }: IdcDistrict,
  { key, name }: ScaledComponent,
  { scenario }: WorldParams,
): LightResource[] {
  const { loadMax } = hotRowLoad(scenario, name);
  return cells
    .flatMap(({ parts }) => parts.own?.rows ?? [])
    .filter((rows) => rows.plan.name === name)
    .map((rows) => ({
      key,
      loadMax,
      usedMs: () => rows.watchedMs,
      capacityMs: () => rows.watched * sim.now,
      uses: () => rows.watchedLocks,
    }));
}
