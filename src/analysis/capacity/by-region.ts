import { max, rollup, sum } from "d3-array";
import { placeIn } from "../../result/component-id.ts";
import type { Overrides } from "../../result/override-path.ts";
import { headroomByPart } from "../../result/parts/headroom.ts";
import type { Result } from "../../result/result.ts";
import { inRegion, type SizeParameter } from "../../scenario/parameters/levers.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/**
 * The servers that each region needs if the busiest region grows by a factor. A region with idle servers gets fewer, or none. Undefined unless the
 * scenario has a number of servers for each region.
 *
 * @param result a run that meets all goals
 */
export function grownByRegion(
  scenario: Scenario,
  result: Result,
  lever: SizeParameter,
  factor: number,
): { readonly count: number; readonly overrides: Overrides } | undefined {
  // A region that takes over in a fault needs its servers for that time.
  const rooms = headroomByPart(result, () => true).filter(
    ({ load }) => load.kind.family === "services" && load.name === lever.name,
  );
  const busy = rollup(
    rooms,
    (some) => max(some, ({ full }) => full.value) ?? 0,
    ({ load }) => placeIn(load.part) ?? "",
  );
  const busiest = max(busy.values()) ?? 0;
  if (busiest === 0 || [...busy.keys()].some((region) => inRegion(scenario, lever, region) === lever))
    return undefined;
  const grown = [...busy].flatMap(([region, share]) => {
    const { count } = inRegion(scenario, lever, region);
    const needed = Math.ceil((count * factor * share) / busiest);
    return needed > count ? { added: needed - count, set: `${lever.key}.${region}=${needed}` } : [];
  });
  return { count: lever.count + sum(grown, ({ added }) => added), overrides: grown.map(({ set }) => set) };
}
