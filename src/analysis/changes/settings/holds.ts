import { durationText } from "../../../result/number-text.ts";
import type { Result } from "../../../result/result.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { duration } from "../../../scenario/units/unit.ts";
import { onlyIf } from "../condition.ts";
import type { SettingChange } from "./change.ts";

/** A hold that is too short is tried these many times as long. The longer it is, the fewer units are sold for a while. */
const LONGER = [2, 3];

/** Items whose holds expired before users came to keep their units, with the time of the hold [ms]. */
export const shortHolds = ({ items = {} }: Scenario, result: Result): { item: string; hold: number }[] =>
  Object.entries(items).flatMap(([item, { hold }]) =>
    hold === undefined || (result.items?.[item]?.tooLate ?? 0) === 0 ? [] : { item, hold },
  );

export const longerHolds = (scenario: Scenario, result: Result): SettingChange[] =>
  shortHolds(scenario, result).flatMap(({ item, hold }) =>
    LONGER.map((factor) => ({
      what: `reserving ${item} for ${durationText(factor * hold)} instead of ${durationText(hold)}`,
      overrides: [`items.${item}.hold=${duration.print(factor * hold)}`],
      condition: onlyIf("mayStayReserved", item, factor * hold),
    })),
  );
