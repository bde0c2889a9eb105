/** Connects the light components of a district to its `LightWatch`. */
import { ownerLoad } from "../../../scenario/scale/light.ts";
import type { ScaledComponent } from "../../../scenario/scale/pools.ts";
import { type LightResource, LightWatch } from "../../measure/light-watch.ts";
import type { WorldParams } from "../../parameters/world-params.ts";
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
  if (district instanceof RegionEdge) return [];
  return ownerResources(district, component, params);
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
