import { durationText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { duration } from "../../scenario/units/unit.ts";
import type { SettingChange } from "./change.ts";

/** A hold that is too short is tried this many times as long. */
const LONGER = 3;

/** Items whose holds expired before users came to keep their units, with the time of the hold [ms]. */
export const shortHolds = ({ items = {} }: Scenario, result: Result): { item: string; hold: number }[] =>
  Object.entries(items).flatMap(([item, { hold }]) =>
    hold === undefined || (result.items?.[item]?.tooLate ?? 0) === 0 ? [] : { item, hold },
  );

export const longerHolds = (scenario: Scenario, result: Result): SettingChange[] =>
  shortHolds(scenario, result).map(({ item, hold }) => ({
    what: `holding ${item} for ${durationText(LONGER * hold)} instead of ${durationText(hold)}`,
    sets: [`items.${item}.hold=${duration.print(LONGER * hold)}`],
    condition: `other users may wait that long for ${item} that nobody pays for`,
  }));
