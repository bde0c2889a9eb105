import { windowsWithLosses } from "../../../result/derived/loss-windows.ts";
import { takesCampuses } from "../../../result/fault-traits.ts";
import type { Result } from "../../../result/result.ts";
import { activeFaults } from "../../../scenario/names.ts";
import type { Fault, Scenario } from "../../../scenario/scenario.ts";

/** Losses this long after the end of a fault are not those of requests that began before it. */
const LATER_MS = 20_000;

/** The end of the first of some faults after which requests were lost while its part needed time to return. */
export function slowReturnMs(
  scenario: Scenario,
  result: Result,
  isOfPart: (fault: Fault) => boolean,
  takesMs: number,
): number | undefined {
  return activeFaults(scenario)
    .flatMap((fault) =>
      fault.for !== undefined && (takesCampuses(fault.kind) || isOfPart(fault)) ? fault.at + fault.for : [],
    )
    .find((backMs) =>
      windowsWithLosses(result).some(({ atMs }) => atMs >= backMs + LATER_MS && atMs < backMs + takesMs),
    );
}
