import type { NumberParameter } from "../../scenario/reasoning/parameters/dials.ts";
import { sizeParametersOf } from "../../scenario/reasoning/parameters/levers.ts";
import { unlessRunLimit } from "../search/trials.ts";
import { addFix } from "./add-fix.ts";
import type { FixSearch } from "./fix-list.ts";
import { type Settings, settings } from "./setting-ranges.ts";
import { tunedChange } from "./setting-words.ts";

/** Tries many values of timeouts, retries, pools and breakers. For long runs, and beside a free fix, only for goals without any other fix. */
export async function findValues(search: FixSearch): Promise<Settings | undefined> {
  const { trials, scenario, list } = search;
  const isForAll = list.own.isQuick && list.found.every(({ cure }) => cure.more.length > 0);
  const saving = list.missed.filter((goal) => isForAll || list.open.includes(goal));
  if (saving.length === 0) return undefined;
  const sizes = new Set(sizeParametersOf(scenario).map(({ key }) => key));
  const isSetting = ({ path }: NumberParameter) => !sizes.has(path);
  const values = await settings(trials, scenario, { isSetting, saving }).catch(unlessRunLimit);
  if (values === undefined) list.untried.add("values");
  for (const range of values?.ranges ?? [])
    if (range.better !== undefined)
      await addFix(search, [{ ...tunedChange(scenario, range), overrides: range.better.overrides }]);
  return values;
}
