import type { CheckedScenario, Judged } from "../../analysis/check/check-report.ts";
import { budgetIdOf } from "../../findings/first-screen/budget-words.ts";
import { canonicalJson, type Json } from "../../result/json/canonical-json.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { measuresOf } from "../../scenario/budgets/measures-of.ts";
import type { Scenario } from "../../scenario/scenario.ts";

const OUTDATED = "the check judged this budget with another limit or metric than this run. Repeat the check";

const OF_PART = "the check judged another period than this run. Repeat it with the same --from and --to";

/** The verdicts of a check, or "undecided" if it covered a part of the run that is not the period of a result. */
export function unlessOfOtherPeriod({ period, verdicts }: CheckedScenario, clock: Span): Judged[] {
  // A run begins on a whole second.
  const isSame =
    period === undefined || (Math.abs(period.fromMs - clock.fromMs) < 1000 && period.toMs === clock.toMs);
  return isSame ? verdicts : verdicts.map((judged) => ({ ...judged, verdict: "undecided", why: OF_PART }));
}

/** A stored verdict, or "undecided" if a result defines the budget of that id differently. */
export function unlessOutdated(judged: Judged, { resolved }: Result["scenario"]): Judged {
  const scenario = resolved as unknown as Scenario;
  const budget = scenario.budgets?.find(
    ({ id, severity }) => id === budgetIdOf(judged) && severity !== "off",
  );
  if (budget === undefined || judged.change !== undefined) return judged;
  const { max = null, min = null } = budget;
  const { measures } = judged;
  const isSame =
    max === judged.max &&
    min === judged.min &&
    (measures === undefined ||
      canonicalJson(measures as Json) === canonicalJson(measuresOf(budget, scenario) as Json));
  return isSame ? judged : { ...judged, verdict: "undecided", why: OUTDATED };
}
