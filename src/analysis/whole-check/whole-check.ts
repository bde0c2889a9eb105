/** The check of one scenario. `hongbao check` reports it, and `hongbao capacity` calls nothing enough without it. */

import type { ScaleChoice } from "../check/check-report.ts";
import { LOOKS, looksUpTo } from "../check/limit.ts";
import { storingExecutor } from "../execute/storing.ts";
import { memoryStore } from "../search/memory-store.ts";
import { checkBudgets } from "./budgets.ts";
import { runsThatCount } from "./chosen-scale-runs.ts";
import { confirmPasses } from "./confirm-passes.ts";
import { ExactAllowance } from "./exact-allowance.ts";
import { type CheckedGate, withGate } from "./gate.ts";
import { withRangeEnds } from "./judging.ts";
import {
  type CheckedBudgets,
  type CheckStage,
  type CheckSubject,
  type CheckTerms,
  hasGate,
} from "./terms.ts";

export interface Checked extends CheckedBudgets {
  /** Set if hongbao chose the scale. */
  readonly chosenScale?: ScaleChoice;
  readonly gate?: CheckedGate;
}

/** The stages after the first seeds. Their runs depend on the verdicts so far. */
export const laterStages = (isGated: boolean): CheckStage[] => [
  { name: "more runs as needed" },
  ...(isGated ? [{ name: "failure gate" }] : []),
];

/** Three runs at 1/1 vary so little that they often decide a budget. */
const EXACT_SEEDS_MIN = 3;

export async function wholeCheck(subject: CheckSubject, terms: CheckTerms): Promise<Checked> {
  const allowance = new ExactAllowance();
  const checked = await budgetsOfCheck(subject, terms, allowance);
  return hasGate(subject) ? withGate(checked, subject, terms, allowance) : checked;
}

/** A whole check without its failure gate. */
export async function budgetsOfCheck(
  subject: CheckSubject,
  given: CheckTerms,
  allowance = new ExactAllowance(),
): Promise<Checked> {
  const { store, storesAll, executor, version, looks = LOOKS } = given;
  const stored = { ...given, executor: storingExecutor(executor, store ?? memoryStore(), version) };
  const terms = storesAll ? stored : given;
  const { found, cutShort, scaled, choice, settle } = await runsThatCount(subject, {
    ...terms,
    run: (one, seedsMax) =>
      checkBudgets(one, seedsMax === undefined ? terms : { ...stored, looks: looksUpTo(looks, seedsMax) }),
    scenarios: withRangeEnds(subject.scenario),
    seedsMin: EXACT_SEEDS_MIN,
    allowance,
    following: laterStages(hasGate(subject)),
  });
  const { interrupted, error, blame } = (cutShort ?? found).checked;
  const verdicts = found.checked.verdicts.map(settle);
  const settled = { ...found.checked, verdicts, interrupted, error, blame };
  return { ...(await confirmPasses(settled, scaled, terms)), ...(choice && { chosenScale: choice }) };
}
