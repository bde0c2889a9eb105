import { mergeOverrides, type Overrides } from "../../../result/override-path.ts";
import { serviceKey } from "../../../result/service-key.ts";
import { estimateLoad, utilisationOf } from "../../../scenario/flow/flow.ts";
import { extraCost, sizeParametersOf } from "../../../scenario/parameters/levers.ts";
import { SEEDS } from "../trials/base-run.ts";
import { isDatabase } from "./changes/essential-work.ts";
import type { CureSearch } from "./fix-list.ts";
import { resizeOverrides } from "./lacking.ts";
import { amountOf, BOUGHT_MAX, sizeEdit, sizeOf } from "./sizing.ts";

/** Utilisation at the peak of a service with some headroom. */
const UTILISATION_TARGET = 0.7;

/**
 * Adds the sizes that the load needs by calculation, if services are far too small for a search step by step. Databases get more cores, other
 * services more servers.
 */
export async function findNeededSizes({ trials, scenario, list }: CureSearch): Promise<void> {
  if (list.unmet.length === 0) return;
  const sizes = sizeParametersOf(scenario);
  const needed = [...estimateLoad(scenario).services].flatMap(([name, load]) => {
    const factor = utilisationOf(load) / UTILISATION_TARGET;
    const what = isDatabase(name, scenario) ? "cores" : "servers";
    const size = sizes.find(({ key }) => key === `${serviceKey(name, scenario.services?.[name])}.${what}`);
    return factor <= BOUGHT_MAX || size === undefined ? [] : [{ size, to: amountOf(size, factor) }];
  });
  if (needed.length === 0) return;
  const overrides = needed.reduce<Overrides>(
    (all, { size, to }) => mergeOverrides(all, resizeOverrides(scenario, size, to)),
    [],
  );
  const outcome = await trials.runIfAffordable({ overrides, k: list.own.trial.k, seeds: SEEDS });
  if (outcome === undefined || !list.unmet.some((goal) => list.isKept(outcome, goal))) return;
  const what = needed.map(({ size, to }) => sizeEdit(scenario, size, { ...sizeOf(size, 1), to }));
  const cost = needed.reduce<number | undefined>((sum, { size, to }) => {
    const extra = extraCost(scenario, size, to);
    return sum === undefined || extra === undefined ? undefined : sum + extra;
  }, 0);
  list.add(outcome, { what, cost: cost || undefined });
}
