import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import type { Overrides } from "../../result/override-path.ts";
import { type Option, optionsOf, survivingOption } from "./options.ts";

interface OptionToWrite {
  readonly purpose: "recommended" | "survives";
  readonly letter: string;
  readonly changes: Overrides;
}

/** The options of a plan that get a scenario file: the recommended one, and the one that survives a failure. Today's system needs none. */
export function optionsToWrite(result: CapacityResult): OptionToWrite[] {
  const { order } = result;
  const found = optionsOf(result);
  if (order === undefined || found?.advised === undefined) return [];
  const { all, advised } = found;
  const toWrite = (purpose: OptionToWrite["purpose"], option: Option): OptionToWrite => {
    const { sets = [] } = order.choices[all.indexOf(option)] ?? order.redesign ?? {};
    return { purpose, letter: option.letter, changes: sets };
  };
  const surviving = survivingOption(found);
  const options = [toWrite("recommended", advised)];
  if (surviving !== undefined && surviving !== advised) options.push(toWrite("survives", surviving));
  return options.filter(({ changes }) => changes.length > 0);
}
