import { max } from "d3-array";
import { mergeOverrides, type Overrides } from "../../result/override-path.ts";
import { serviceKey } from "../../result/service-key.ts";
import { isDatabase } from "../../scenario/databases/is-database.ts";
import { estimateLoad, utilisationOf } from "../../scenario/flow/flow.ts";
import { extraCost, sizeParametersOf } from "../../scenario/parameters/levers.ts";
import { curvesOf, isOfClosedClients } from "../../scenario/parts/traffic.ts";
import { resizeOverrides } from "../changes/lacking.ts";
import { SEEDS } from "../search/base-run.ts";
import type { FixSearch } from "./fix-list.ts";
import { amountOf, BOUGHT_MAX, sizeEdit, sizeOf } from "./sizing.ts";

/** Utilisation at the peak of a service with some headroom. */
const UTILISATION_TARGET = 0.7;

/** Precision of the search for smaller sizes, as a factor. */
const CLOSE = 1.06;

/**
 * Adds the sizes that the load needs by calculation, if services are far too small for a search step by step. Databases get more cores, other
 * services more servers.
 */
export async function findNeededSizes({ trials, scenario, list }: FixSearch): Promise<void> {
  if (list.unmet.length === 0) return;
  const sizes = sizeParametersOf(scenario);
  const needed = [...estimateLoad(scenario).services].flatMap(([name, load]) => {
    const factor = utilisationOf(load) / UTILISATION_TARGET;
    const what = isDatabase(name, scenario) ? "cores" : "servers";
    const size = sizes.find(({ key }) => key === `${serviceKey(name, scenario.services?.[name])}.${what}`);
    return factor <= BOUGHT_MAX || size === undefined ? [] : [{ size, factor }];
  });
  const amountsAt = (factorMax: number) =>
    needed.map(({ size, factor }) => ({ size, to: amountOf(size, Math.min(factor, factorMax)) }));
  const runAt = (factorMax: number) => {
    const overrides = amountsAt(factorMax).reduce<Overrides>(
      (all, { size, to }) => mergeOverrides(all, resizeOverrides(scenario, size, to)),
      [],
    );
    return trials.runIfAffordable({ overrides, k: list.own.trial.k, seeds: SEEDS });
  };
  let enough = max(needed, ({ factor }) => factor);
  let outcome = enough === undefined ? undefined : await runAt(enough);
  const goals = list.unmet.filter((goal) => outcome && list.isKept(outcome, goal));
  if (enough === undefined || outcome === undefined || goals.length === 0) return;

  // Closed clients send as fast as they get responses, so the calculation is only an upper bound for them.
  const isClosed = curvesOf(scenario.traffic).some(([step]) => isOfClosedClients(scenario, step));
  let tooFew = 1;
  while (isClosed && enough > CLOSE * tooFew) {
    const factor: number = Math.sqrt(enough * tooFew);
    const smaller = await runAt(factor);
    if (smaller === undefined) break;
    if (goals.every((goal) => list.isKept(smaller, goal))) [enough, outcome] = [factor, smaller];
    else tooFew = factor;
  }
  const amounts = amountsAt(enough);
  const what = amounts.map(({ size, to }) =>
    sizeEdit(scenario, size, { ...sizeOf(size, 1), to, tooFew: Math.min(to, amountOf(size, tooFew)) }),
  );
  const cost = amounts.reduce<number | undefined>((sum, { size, to }) => {
    const extra = extraCost(scenario, size, to);
    return sum === undefined || extra === undefined ? undefined : sum + extra;
  }, 0);
  list.add(outcome, { what, cost: cost || undefined });
}
