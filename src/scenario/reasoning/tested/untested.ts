import type { Span } from "../../../result/span.ts";
import { provokedBudgets } from "../../budgets/provoked.ts";
import { isActiveFault, isWithin, periodOfFault } from "../../names.ts";
import { faultText } from "../../parts/faults.ts";
import type { Budget, Fault, Scenario } from "../../scenario.ts";
import { gapOfFault } from "./fault-gaps.ts";
import { gapOfFigure } from "./figure-gaps.ts";
import { type Gap, gapUnless } from "./gaps.ts";
import { partsInUse, requestsSent } from "./parts-in-use.ts";

/** A fault that acts on nothing, or a budget whose figure cannot move. */
export type Untested = Gap & { readonly path: string; readonly fault?: Fault; readonly budget?: Budget };

/** All that a scenario seems to test, but does not. @param simulated faults outside this period do not count */
export function untestedIn(
  scenario: Scenario,
  simulated: Span = { fromMs: scenario.run.begin, toMs: scenario.run.to },
): Untested[] {
  const use = partsInUse(scenario);
  return [
    ...scenario.faults.flatMap((fault, i) => {
      const gap =
        isActiveFault(fault) &&
        overlaps(fault, simulated) &&
        (gapOfFault(fault, use) ?? withoutTraffic(fault, scenario));
      return gap ? [{ ...gap, path: `faults.${i}`, fault }] : [];
    }),
    ...scenario.budgets.flatMap((budget, i) => {
      const gap = budget.severity !== "off" && gapOfFigure(budget, use);
      return gap ? [{ ...gap, path: `budgets.${i}`, budget }] : [];
    }),
  ];
}

const withoutTraffic = (fault: Fault, scenario: Scenario): Gap | undefined =>
  gapUnless(
    gapOfFault(fault, partsInUse(scenario, requestsSent(scenario))) === undefined,
    "the request types that it affects are not sent in the run",
    "`traffic` for one of them",
  );

const overlaps = (fault: Fault, period: Span): boolean =>
  isWithin(fault.at, periodOfFault(fault).toMs, period);

/** Whether a budget over `period` cannot pass because of this: it limits the figure, overlaps the fault, or is about the time after it. */
export function bearsOn({ fault, budget: own }: Untested, budget: Budget, period: Span): boolean {
  if (fault === undefined) return own === budget;
  const named = "fault" in budget ? budget.fault : "when" in budget ? budget.when?.after : undefined;
  return overlaps(fault, period) || named === (fault.name ?? fault.kind);
}

/** "faults.0 (line cut) acts on nothing: …" */
export function untestedText({ path, fault, budget, why, key, isPartial }: Untested): string {
  const subject = fault === undefined ? budget?.figure : faultText(fault);
  const wholeGap = fault === undefined ? "tests nothing" : "has no effect";
  return `${path} (${subject}) ${isPartial ? "is incomplete" : wholeGap}: ${why}. The scenario needs ${key}`;
}

/** A gate may provoke a budget in place of a written fault. If it does not, the verdict has the note. */
export function notesOnUntested(scenario: Scenario): string[] {
  const byGate = scenario.failures && scenario.faults.length === 0 ? provokedBudgets(scenario) : [];
  return untestedIn(scenario).flatMap((gap) =>
    gap.budget && byGate.includes(gap.budget) ? [] : untestedText(gap),
  );
}
