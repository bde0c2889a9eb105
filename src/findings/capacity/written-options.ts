import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import type { Overrides } from "../../result/override-path.ts";
import { cellOf, type Option, optionsOf, survivingOption } from "./options.ts";

interface OptionToWrite {
  readonly purpose: "recommended" | "not-passed" | "survives";
  readonly letter: string;
  readonly changes: Overrides;
}

/** The options of a plan that get a scenario file: the recommended one, and the one that survives a failure. Today's system needs none. */
export function optionsToWrite(result: CapacityResult): OptionToWrite[] {
  const { order } = result;
  const options = optionsOf(result);
  const best = options?.advised ?? options?.purchase;
  if (order === undefined || options === undefined || best === undefined) return [];
  const toWrite = (purpose: OptionToWrite["purpose"], option: Option): OptionToWrite => {
    // A change of design follows the choices.
    const { sets = [] } = order.choices[options.all.indexOf(option)] ?? order.redesign ?? {};
    return { purpose, letter: option.letter, changes: sets };
  };
  const { advised, isGateOpen, isWithoutFaults, isConditional } = options;
  const hasPassed = cellOf(advised, "planned")?.verdict === "met" && !isGateOpen && !isWithoutFaults;
  const wanted = [toWrite(hasPassed && !isConditional ? "recommended" : "not-passed", best)];
  const surviving = survivingOption(options);
  if (surviving !== undefined && surviving !== options.advised && !isConditional)
    wanted.push(toWrite("survives", surviving));
  return wanted.filter(({ changes }) => changes.length > 0);
}
