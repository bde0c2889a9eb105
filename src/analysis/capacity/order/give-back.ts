import { groups } from "d3-array";
import type { Overrides } from "../../../result/override-path.ts";
import { busyOf } from "../../changes/demand.ts";
import { type PlacedServers, serversOverride } from "./layout.ts";
import type { Outcome } from "./outcome.ts";
import type { Purchases } from "./purchases.ts";
import type { Size } from "./size.ts";

/**
 * So few servers that the planned traffic would saturate them. A plan only adds capacity, so from there it finds the servers that are needed.
 * A single server for each service would be too few, because a plan buys only a few times the capacity that it starts with.
 *
 * @param today the outcome of today's system at the planned traffic
 */
export function fewestServers({ simulator, layouts }: Purchases, today: Outcome): Overrides {
  // A scaling rule gives servers back by itself.
  const fixed = layouts.sizes.filter(({ scales }) => scales === undefined);
  return groups(fixed, ({ key }) => key).flatMap(([key, sizes]) => {
    const places = sizes.flatMap((size) => shrunk(size, busyOf(size, today.rooms)));
    if (places.every((place) => place.servers >= place.today)) return [];
    const override = serversOverride(simulator.read([]), key, places);
    // A fault may name more servers than are left.
    return simulator.trials.isValid([override]) ? override : [];
  });
}

/** A share of the servers in each place. Each place and each shard keeps a server. */
function shrunk({ places = [], unit }: Size, share: number): PlacedServers[] {
  const step = Math.ceil(unit / places.length);
  return places.map((place) => {
    const servers = step * Math.max(1, Math.floor((share * place.today) / step));
    return { ...place, servers: Math.min(place.today, servers) };
  });
}
