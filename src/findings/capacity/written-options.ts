import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import type { Overrides } from "../../result/override-path.ts";
import { cellOf, type Option, optionsOf } from "./options.ts";

interface OptionToWrite {
  readonly purpose: "recommended" | "survives";
  readonly letter: string;
  readonly changes: Overrides;
}

/** The options of a plan that get a scenario file: the recommended one, and the one that survives a failure. Today's system needs none. */
export function optionsToWrite(result: CapacityResult): OptionToWrite[] {
  const { order } = result;
  const { all, advised } = optionsOf(result) ?? {};
  if (order === undefined || all === undefined || advised === undefined) return [];
  const toWrite = (purpose: OptionToWrite["purpose"], option: Option): OptionToWrite => {
    const { sets = [] } = order.choices[all.indexOf(option)] ?? order.redesign ?? {};
    return { purpose, letter: option.letter, changes: sets };
  };
  const surviving = all.slice(all.indexOf(advised)).find((one) => cellOf(one, "failure")?.verdict === "met");
  const options = [toWrite("recommended", advised)];
  if (surviving !== undefined && surviving !== advised) options.push(toWrite("survives", surviving));
  return options.filter(({ changes }) => changes.length > 0);
}
