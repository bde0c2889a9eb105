/** The check of one scenario. `hongbao check` reports it, and `hongbao capacity` calls nothing enough without it. */

import type { ScaleChoice } from "../check/check-report.ts";
import { storingExecutor } from "../execute/storing.ts";
import { checkBudgets } from "./budgets.ts";
import { runsThatCount } from "./chosen-scale-runs.ts";
import { confirmPasses } from "./confirm-passes.ts";
import { type CheckedGate, withGate } from "./gate.ts";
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

export async function wholeCheck(subject: CheckSubject, terms: CheckTerms): Promise<Checked> {
  const checked = await budgetsOfCheck(subject, terms);
  return hasGate(subject) ? withGate(checked, subject, terms) : checked;
}

/** A whole check without its failure gate. */
export async function budgetsOfCheck(subject: CheckSubject, given: CheckTerms): Promise<Checked> {
  const { store, storesAll, executor, version } = given;
  const terms =
    store && storesAll ? { ...given, executor: storingExecutor(executor, store, version) } : given;
  const { found, choice } = await runsThatCount(
    subject,
    (scaled, isProvisional) => checkBudgets(scaled, terms, isProvisional),
    terms,
    laterStages(hasGate(subject)),
  );
  return { ...(await confirmPasses(found.checked, subject, terms)), ...(choice && { chosenScale: choice }) };
}
