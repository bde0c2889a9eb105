/** The demand on each size of a plan, in a layout of its other sizes. `changes/demand.ts` has the estimate. */
import { max, min, rollups, sort, sum } from "d3-array";
import { isScalingMinimum } from "../../../result/capacity/order.ts";
import type { Overrides } from "../../../result/override-path.ts";
import type { Headroom } from "../../../result/parts/headroom.ts";
import { queuesByName } from "../../../scenario/parts/queues.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { demandOn, isAdmission } from "../../changes/demand.ts";
import { enlarged } from "./enlarged.ts";
import type { AppliedDegradationRule } from "./full-answers.ts";
import { countIn, type Layout, type Layouts, TODAY } from "./layout.ts";
import type { Size } from "./sizes.ts";

const SETS = "sets.count";
const isPool = ({ key }: Size): boolean => key.endsWith(".pool");

/**
 * Today's system with each size multiplied. More sets would be another design, and larger pools may overload the service that they protect, so
 * these stay. An autoscaler runs all its servers, because their utilisation would tell nothing otherwise.
 */
export function ampleLayout(layouts: Layouts, factor: number, kept: readonly Size[] = []): Layout {
  let layout = TODAY;
  for (const size of sort(layouts.sizes, isScalingMinimum)) {
    if (size.key === SETS || isPool(size) || kept.includes(size)) continue;
    const wanted = isScalingMinimum(size)
      ? (max(layouts.limitsBeside(size), (limit) => countIn(layout, limit)) ?? 0)
      : factor * size.today;
    layout = enlarged(layouts, layout, size, wanted);
  }
  return layout;
}

export class SizeDemand {
  private readonly layouts: Layouts;
  private readonly ample: Layout;
  private readonly rooms: readonly Headroom[];
  private readonly avoided: readonly AppliedDegradationRule[];

  /**
   * @param rooms the components in a run of the ample system
   * @param avoided degradation rules whose thresholds count as saturation
   */
  constructor(
    layouts: Layouts,
    ample: Layout,
    rooms: readonly Headroom[],
    avoided: readonly AppliedDegradationRule[] = [],
  ) {
    this.layouts = layouts;
    this.ample = layouts.completed(ample);
    this.rooms = rooms.filter((room) => !isAdmission(room));
    this.avoided = avoided;
  }

  /** The demand on a size, which may depend on the other sizes of a layout: each caller has its pool, and each set its consumers. */
  of(size: Size, layout: Layout): number {
    const { ample, rooms, avoided, layouts } = this;
    const isWatched = (rule: AppliedDegradationRule) =>
      rooms.some(({ load }) => size.relieves(load) && rule.watches(load));
    const threshold = min(avoided.filter(isWatched), ({ on }) => on) ?? 1;
    const demand = demandOn(size, countIn(ample, size), rooms) / threshold;
    // The ample system has larger sets instead of more.
    const ofSets = layouts.sizes.filter(({ key }) => key.startsWith("sets."));
    const setFactor = size.key === SETS ? (max(ofSets, (one) => countIn(ample, one) / one.today) ?? 1) : 1;
    const holders = this.holdersOf(size);
    const copiesIn = (some: Layout) => sum(holders, (holder) => countIn(some, holder)) || 1;
    return (setFactor * demand * copiesIn(ample)) / copiesIn(layout);
  }

  /** The sizes of which each unit has its own count of a size. */
  private holdersOf(size: Size): Size[] {
    const { sizes, today } = this.layouts;
    const [section, name = ""] = size.key.split(".");
    if (isPool(size))
      return sizes.filter(({ key }) =>
        [`services.${name}.servers`, `services.${name}.scaling.min`].includes(key),
      );
    const isInEachSet =
      section === "queues" ? !queuesByName(today.queues).get(name)?.isShared : section === "sets";
    return isInEachSet && size.key !== SETS ? sizes.filter(({ key }) => key === SETS) : [];
  }

  /** The purchase with which each component has at most this utilisation. @param spares sizes that lose a server */
  layoutAt(utilisation: number, floor: Layout, spares: readonly Size[] = []): Layout {
    const { layouts } = this;
    let layout = floor;
    for (const size of sort(layouts.sizes, (one) => this.holdersOf(one).length > 0)) {
      const wanted = this.of(size, layout) / utilisation + (spares.includes(size) ? size.unit : 0);
      layout = enlarged(layouts, layout, size, wanted);
    }
    return layout;
  }
}

/** Applies degradation rules at any load. An ample system would not degrade, and so overstate the demand. */
export const forcedRungs = (rungs: readonly AppliedDegradationRule[]): Overrides =>
  rungs.flatMap(({ key }) => [`${key}.on=0.01%`, `${key}.off=0%`]);

/** The utilisation of a queue refers to its `allowedLag`, but a purchase has to meet its budgets. */
export const budgetedLags = ({ budgets }: Scenario): Overrides =>
  rollups(
    budgets.flatMap((budget) => (budget.figure === "queueAge" && budget.severity === "error" ? budget : [])),
    (same) => min(same, ({ max }) => max),
    ({ queue }) => queue,
  ).flatMap(([queue, ms]) => (ms ? `queues.${queue}.allowedLag=${ms}ms` : []));
