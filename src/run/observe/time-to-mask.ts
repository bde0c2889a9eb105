import { max, rollup } from "d3-array";
import { NEVER } from "../../model/base/never.ts";
import { masksByHand } from "../../model/faults/actions-in-force.ts";
import { COLUMN_OFFERED, COLUMNS } from "../../model/measure/step-counts.ts";
import type { PlannedSet } from "../../model/parameters/plan.ts";
import type { Span } from "../../result/span.ts";
import type { BudgetOn } from "../../scenario/budgets/budget-on.ts";
import { activeFaults, periodOfFault } from "../../scenario/names.ts";
import { setsHitBy } from "../../scenario/services/cells.ts";
import type { BudgetMeasurements, ObservedRun } from "./observed.ts";

/** The longest time from the start of a fault with this name until a set that it hits was masked. A set that joins later counts from then. */
export function observeTimeToMask(
  budget: BudgetOn<"masks">,
  run: ObservedRun,
  span: Span,
): BudgetMeasurements {
  const { scenario, plan, toMs } = run.world.params;
  const faults = activeFaults(scenario).filter(({ name, kind }) => (name ?? kind) === budget.fault);
  const masks = faults.flatMap((fault) => {
    const names = setsHitBy(fault, scenario);
    const endMs = Math.min(periodOfFault(fault).toMs, toMs);
    const sets = plan.sets.filter(({ name, joinsAtMs }) => names.includes(name) && joinsAtMs < endMs);
    return sets.map((set) => {
      const fromMs = Math.max(fault.at, set.joinsAtMs);
      return { fromMs, atMs: maskedAtMs(set, { fromMs, toMs: endMs }, run) };
    });
  });
  const tookMs = max(masks, ({ fromMs, atMs }) => Math.max(0, (atMs === NEVER ? toMs : atMs) - fromMs)) ?? 0;
  const isOpen = masks.some(({ atMs }) => atMs === NEVER);
  const hitsNoSet = faults.length > 0 && masks.length === 0;
  const isTested = !hitsNoSet && faults.every(({ at }) => at >= span.fromMs && at < toMs);
  // A mask that never came can break a maximum, but not meet it.
  const isKnown = isTested && !(isOpen && tookMs <= (budget.max ?? -1));
  return {
    span,
    parts: [{ part: "", slices: [{ kind: "level", value: isKnown ? tookMs : null, samples: 1 }] }],
  };
}

/** When the first mask of a set began that lasted into the period of a fault. Each region decides by itself, so the slowest counts. */
function maskedAtMs(set: PlannedSet, period: Span, run: ObservedRun): number {
  const masks = run.result.timeline.filter(
    ({ kind, part, untilMs }) => kind === "mask" && part === set.name && (untilMs ?? NEVER) > period.fromMs,
  );
  const byRegion = rollup(
    masks,
    ([first]) => first?.atMs,
    ({ observer }) => observer,
  );
  const regions = [...byRegion.keys(), ...regionsCalling(set, period, run)];
  const byHand = masksByHand(run.world.params.scenario, set.name).filter(({ toMs }) => toMs > period.fromMs);
  const slowestMs = max(regions, (region) => byRegion.get(region) ?? NEVER) ?? NEVER;
  return Math.min(slowestMs, ...byHand.map(({ fromMs }) => fromMs));
}

/** The regions whose users send new orders to a set, without regions that have no traffic, or are down for the whole period. */
function regionsCalling(set: PlannedSet, { fromMs, toMs }: Span, { world }: ObservedRun): string[] {
  const { scenario, plan, paths, steps } = world.params;
  const hasTraffic = (region: number) =>
    world.edges[region]?.counts.some(({ windows }) =>
      steps.some((_, step) => windows.total(step * COLUMNS + COLUMN_OFFERED) > 0),
    );
  const isDown = (region: number) =>
    paths.gone[region]?.periodsOf(1).some((gone) => gone.fromMs <= fromMs && gone.toMs >= toMs);
  const isCalling = (region: number) =>
    plan.ordersIn[region] === set.region && hasTraffic(region) && !isDown(region);
  return scenario.regions.filter(({ users }, region) => users > 0 && isCalling(region)).map(({ id }) => id);
}
