import { min } from "d3-array";
import { hasTrait } from "../../../result/fault-traits.ts";
import { isOn } from "../../../result/figures/budget-figures.ts";
import { timedQueue } from "../../../result/figures/target.ts";
import { durationText } from "../../../result/number-text.ts";
import { isActiveFault } from "../../../scenario/names.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { duration } from "../../../scenario/units/unit.ts";
import { onlyIf } from "../condition.ts";
import { segmentOf } from "../suspects/suspects.ts";
import type { SettingChange } from "./change.ts";

/** Consumers that start again sooner, if they stand still for longer than a goal lets messages wait. No number of consumers meets that goal. */
export const shorterStops = (scenario: Scenario): SettingChange[] =>
  scenario.faults.flatMap((fault, place) => {
    if (!hasTrait(fault, "stops consumers") || !isActiveFault(fault) || fault.for === undefined) return [];
    if (fault.slower !== undefined) return [];
    const allowedMs = min(scenario.budgets, (budget) =>
      isOn(budget, "message age") && timedQueue(budget) === fault.queue ? budget.max : undefined,
    );
    if (allowedMs === undefined || fault.for < allowedMs) return [];
    const stopMs = allowedMs / 2;
    return {
      what: `restarting the consumers of ${fault.queue} after ${durationText(stopMs)} instead of ${durationText(fault.for)}`,
      overrides: [`faults.${segmentOf(scenario, place)}.for=${duration.print(stopMs)}`],
      condition: onlyIf("isNoticed", stopMs),
    };
  });
