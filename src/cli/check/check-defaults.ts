import {
  decidingDefaults,
  type MissedBudget,
  withDefaultsIn,
} from "../../analysis/after-run/deciding-defaults.ts";
import type { CheckedScenario, Judged } from "../../analysis/check/check-report.ts";
import type { CheckTerms } from "../../analysis/whole-check/terms.ts";
import { traitsOf } from "../../result/figures/budget-figures.ts";
import type { Overrides } from "../../result/override-path.ts";
import { liftedDefaultsOf } from "../../scenario/reasoning/parameters/lifted-defaults.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { isArchitecture, readChanged, type Subject } from "../subject.ts";

/** Adds to each budget whose estimate is beyond its limit the defaults without which it is met, with the seed that the check shows. */
export async function withDefaultsOfCheck(
  checked: CheckedScenario,
  subject: Subject,
  { executor, signal }: Pick<CheckTerms, "executor" | "signal">,
): Promise<CheckedScenario> {
  const { verdicts, events, seeds, interrupted, error } = checked;
  const { scenario, window } = subject;
  const missed = verdicts.flatMap((judged) => missedIn(judged, scenario.budgets[judged.budget]?.figure));
  if (!isArchitecture(subject) || missed.length === 0 || interrupted || error !== null) return checked;
  const defaults = liftedDefaultsOf(subject.scenario, subject.source.tree);
  const read = (overrides: Overrides): Scenario => readChanged<Scenario>(subject, overrides);
  const setup = { defaults, read, window, executor, signal };
  const found = await decidingDefaults(missed, events / seeds.length, setup);
  return { ...checked, verdicts: verdicts.map((judged) => withDefaultsIn(found, judged)) };
}

/** A budget that expects a failure is left out: it is missed because the metric is too good. */
function missedIn({ id, max, min, verdict, estimate, worst, seen }: Judged, figure = ""): MissedBudget[] {
  if (verdict === "pass" || estimate === null || worst === null) return [];
  const isTooBad = (value: number) =>
    traitsOf({ figure })?.better === "more" ? value < (min ?? value) : value > (max ?? value);
  return isTooBad(estimate) && isTooBad(worst.value)
    ? [{ id, max, min, seed: seen?.seed ?? worst.seed }]
    : [];
}
