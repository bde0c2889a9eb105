import { connectionDemands, exceedsLimit } from "../../scenario/reasoning/flow/connections.ts";
import { estimateLoad } from "../../scenario/reasoning/flow/flow.ts";
import { demandText } from "../../scenario/reasoning/notes/notes-on-connections.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Range } from "../../scenario/units/range.ts";

/** The part of a range in which all connections can be opened, and the reason for its end. */
interface FittingRange {
  readonly range: Range;
  readonly bound?: string;
}

/**
 * Cuts a range of whole numbers, such as servers, where their callers open more connections than a service takes. A search assumes that
 * more is better, but beyond that number more servers make things worse.
 */
export function fittingRange(range: Range, scenarioAt: (value: number) => Scenario): FittingRange {
  if (!range.whole) return { range };
  const { fits, bound } = lastFitting(range, scenarioAt);
  // A search needs two values.
  const high = Math.max(fits, range.low + (range.step ?? 1));
  return bound === undefined ? { range } : { range: { ...range, high }, bound };
}

/** The first service whose callers open more connections than the service takes. */
export const excessDemand = (scenario: Scenario) =>
  connectionDemands(scenario, estimateLoad(scenario)).find(exceedsLimit);

/** The last value of a range with which all connections can be opened, or its first value, and the reason why larger values fail. */
export function lastFitting(
  range: Range,
  scenarioAt: (value: number) => Scenario | undefined,
): { readonly fits: number; readonly bound?: string } {
  const demandAt = (value: number) => {
    const scenario = scenarioAt(value);
    return scenario && excessDemand(scenario);
  };
  const step = range.step ?? 1;
  const steps = Math.floor((range.high - range.low) / step);
  const valueAt = (place: number) => range.low + place * step;
  let fits = -1;
  let lacks = steps;
  let beyond = demandAt(valueAt(steps));
  // A value that does not change the number of connections, such as the minimum of a scaling rule, has no such end.
  if (beyond === undefined || (steps > 0 && beyond.open === demandAt(range.low)?.open))
    return { fits: valueAt(steps) };
  while (lacks - fits > 1) {
    const middle = Math.floor((fits + lacks) / 2);
    const demand = demandAt(valueAt(middle));
    if (demand === undefined) fits = middle;
    else [lacks, beyond] = [middle, demand];
  }
  return { fits: valueAt(Math.max(0, fits)), bound: demandText(beyond) };
}
