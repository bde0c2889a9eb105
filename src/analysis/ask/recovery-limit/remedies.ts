import { sort } from "d3-array";
import { isWithin } from "../../../findings/causes/tried.ts";
import type { Overrides } from "../../../result/override-path.ts";
import type { Result } from "../../../result/result.ts";
import { extraCost } from "../../../scenario/reasoning/parameters/levers.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { changeText, sizesOf } from "../../changes/change.ts";
import { type Condition, needsHardware } from "../../changes/condition.ts";
import { resizeOverrides, undersizedParameters } from "../../changes/lacking.ts";
import type { SettingChange } from "../../changes/settings/change.ts";
import { settingChanges } from "../../changes/settings/changes.ts";
import { conditionOf } from "../../fixes/sizing.ts";

/** A change that may move the limit of recovery. */
export interface Remedy {
  /** Text that fits after "with". */
  readonly what: string;
  /** What must be true for it, and the scenario does not say. */
  readonly condition?: Condition | undefined;
  readonly overrides: Overrides;
  readonly isFree: boolean;
  /** Whether operators make it when the disturbance begins. */
  readonly isAction?: boolean;
  /** Additional cost by the scenario's prices, if it has any. */
  readonly cost: number | undefined;
}

/** Saturated sizes are enlarged by this factor. */
const MORE = 2;

/**
 * Settings and spares, then larger sizes for parts that were saturated while the system was down, then actions of operators.
 *
 * @param down a run of the search, which has other times than the scenario
 * @param own the scenario's own run
 */
export function remediesFor(scenario: Scenario, down: Result, own: Result): Remedy[] {
  // The search sets traffic, faults and the times of actions itself, which would undo a change of them.
  const changes = settingChanges(scenario, down).filter(
    ({ overrides }) => !overrides.some((set) => /^(traffic\.|faults\b|actions=)/.test(set)),
  );
  const actions = settingChanges(scenario, own)
    .filter(({ overrides }) => overrides.every((set) => set.startsWith("actions=")))
    .map(remedyOf)
    .map((remedy) => ({
      ...remedy,
      what: `${remedy.what} (for as long as the incident lasts)`,
      isAction: true,
    }));
  // If a part of a change is enough, the whole change is not advised.
  const hasPart = ({ overrides }: SettingChange) =>
    changes.some((other) => isWithin({ set: other.overrides }, { set: overrides }));
  const settings = sort(sort(changes, hasPart).map(remedyOf), ({ isFree }) => !isFree);
  const paid = undersizedParameters(scenario, down).flatMap(([lever]) => {
    if (lever === undefined) return [];
    const to = MORE * lever.count;
    return [
      {
        what: `twice the ${lever.what}`,
        condition: conditionOf(scenario, lever),
        overrides: resizeOverrides(scenario, lever, to),
        isFree: false,
        cost: extraCost(scenario, lever, to),
      },
    ];
  });
  return [...settings, ...paid, ...actions].filter(({ overrides }) => overrides.length > 0);
}

const remedyOf = ({ what, condition, overrides, cost }: SettingChange): Remedy => ({
  what: changeText({ what }),
  condition,
  overrides,
  isFree: cost === undefined && sizesOf({ what }).length === 0 && !needsHardware(condition),
  cost,
});
