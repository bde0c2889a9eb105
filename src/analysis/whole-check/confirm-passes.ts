/** Makes the runs that confirm the passes of a whole check. `check/confirmation.ts` has the rules. The trials of a search do without them. */

import { sum } from "d3-array";
import { asksForGood, type Replication } from "../../result/figures/figure.ts";
import { mergeOverrides, type Overrides } from "../../result/override-path.ts";
import { mergedAssumptions } from "../../result/schema/verdict-assumption.ts";
import { seedsOf } from "../../result/seeds.ts";
import { budgetSpan, isMisfit } from "../../scenario/budgets/budget-span.ts";
import { limitsOf } from "../../scenario/budgets/limits-of.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { InputError } from "../../scenario/input-error.ts";
import { durationOf } from "../../scenario/reasoning/scale/run-cost.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import { levelOf } from "../check/check-report.ts";
import {
  afterLongerRuns,
  afterUsualValues,
  appliesToLongerRuns,
  lengthFactor,
  usualOverrides,
} from "../check/confirmation.ts";
import { Decision } from "../check/decide.ts";
import { budgetFigures } from "../check/figures-of-runs.ts";
import { type Limit, LOOKS, REPLICATIONS_MIN } from "../check/limit.ts";
import { replicate } from "../execute/replicate.ts";
import type { Window } from "../execute/task.ts";
import { lastingUntil } from "../experiment/traffic.ts";
import { LONG_MS, longerRunsText } from "./exact-texts.ts";
import type { CheckedBudgets, CheckSubject, CheckTerms, CheckVerdict } from "./terms.ts";

interface Confirmation extends Pick<CheckTerms, "looks" | "executor" | "signal" | "announce"> {
  readonly scenario: Scenario;
  /** Reads the scenario with further overrides. */
  read(overrides: Overrides): Scenario;
  readonly window: Window;
  /** The runs behind the verdicts. */
  readonly runs: readonly Replication[];
}

/**
 * Withholds each pass that does not hold in longer runs, or with the usual value of a key that it assumes. A check that has failed needs neither.
 * These runs have the subject's scale, even if the verdicts are from 1/1.
 */
export async function confirmPasses(
  checked: CheckedBudgets,
  subject: CheckSubject,
  terms: CheckTerms,
): Promise<CheckedBudgets> {
  const scenario = architectureOf(subject.scenario);
  const hasFailed = checked.verdicts.some(
    (judged) => judged.verdict === "fail" && levelOf(judged, terms.policy) === "error",
  );
  if (scenario === undefined || hasFailed) return checked;
  const read = (more: Overrides) => subject.read(mergeOverrides(subject.overrides, more)) as Scenario;
  const setup = { ...terms, scenario, read, window: subject.window, runs: checked.replications };
  return withLongerRuns(await withUsualValues(checked, setup), setup);
}

const passesOf = ({ verdicts }: CheckedBudgets): CheckVerdict[] =>
  verdicts.filter(({ verdict }) => verdict === "pass");

async function withUsualValues(checked: CheckedBudgets, setup: Confirmation): Promise<CheckedBudgets> {
  const passes = passesOf(checked).filter((pass) => usualOverrides([pass]).length > 0);
  if (passes.length === 0) return checked;
  const decision = new Decision(limitsFor(passes, setup.scenario), setup.looks);
  const { runs, spent } = await runVariant(checked, () => usualOverrides(passes), decision, setup);
  const verdicts = checked.verdicts.map((judged) => {
    if (!passes.includes(judged)) return judged;
    const other = decision.all.find(({ id }) => id === judged.id);
    return afterUsualValues(
      judged,
      other && { ...other, ...mergedAssumptions(budgetFigures(runs, other.id)) },
    );
  });
  const lackingKeys = verdicts.flatMap(({ id, verdict }) =>
    verdict !== "pass" && passes.some((pass) => pass.id === id) ? id : [],
  );
  return { ...checked, ...spent, verdicts, lackingKeys };
}

async function withLongerRuns(checked: CheckedBudgets, setup: Confirmation): Promise<CheckedBudgets> {
  const { scenario, read, window } = setup;
  const factor = lengthFactor(setup.runs);
  const passes = passesOf(checked).filter((pass) =>
    canWorsen(scenario.budgets[pass.budget] as Budget, setup),
  );
  if (factor === undefined || passes.length === 0) return checked;
  const { fromMs = scenario.run.begin, toMs: endMs = scenario.run.to } = window;
  const lengthMs = factor * (endMs - fromMs);
  const toMs = fromMs + lengthMs;
  const usual = { k: scenario.run.scale, ...window, scenario, runs: REPLICATIONS_MIN };
  const durationMs = factor * durationOf([usual]);
  if (durationMs >= LONG_MS) await setup.announce(longerRunsText(factor, durationMs), durationMs);
  const decision = new Decision(limitsFor(passes, scenario), LOOKS, { rareSeeds: "none" });
  const { runs, spent } = await runVariant(
    checked,
    () => lastingUntil({ scenarioAt: read }, toMs),
    decision,
    {
      ...setup,
      window: { ...window, toMs },
    },
  );
  const verdicts = checked.verdicts.map((judged) =>
    passes.includes(judged)
      ? afterLongerRuns(judged, setup.runs, { runs, verdicts: decision.all }, lengthMs)
      : judged,
  );
  return { ...checked, ...spent, verdicts };
}

/** Whether a budget asks for good behaviour, in a period that grows with the run. */
function canWorsen(budget: Budget, { scenario, runs }: Confirmation): boolean {
  const figure = runs[0]?.budgets.find((measured) => measured.figure === budget.figure);
  if (figure === undefined || !asksForGood(figure, budget) || !appliesToLongerRuns(budget)) return false;
  const endIf = (to: number) => {
    const span = budgetSpan("when" in budget ? budget.when : undefined, {
      ...scenario,
      run: { ...scenario.run, to },
    });
    return isMisfit(span) ? 0 : span.toMs;
  };
  return endIf(2 * scenario.run.to) > endIf(scenario.run.to);
}

/** The limits of a scenario, of which only those of some passes are judged. */
const limitsFor = (passes: readonly CheckVerdict[], scenario: Scenario): Limit[] =>
  limitsOf(scenario).map((limit, index) =>
    passes.some(({ budget }) => budget === index) ? limit : { ...limit, severity: "off" },
  );

/** Runs a variant until a decision ends. The decision has no verdicts if the variant is invalid, as a run beyond the limit on its size is. */
async function runVariant(
  { events, error: earlierError }: CheckedBudgets,
  overridesOf: () => Overrides,
  decision: Decision,
  { scenario: { run }, read, window, executor, signal }: Confirmation,
) {
  if (earlierError !== null) return { runs: [], spent: {} };
  try {
    const task = { scenario: read(overridesOf()), k: run.scale, ...window };
    const seeds = (wanted: number) => seedsOf(run.seed, wanted);
    const { replications, ...ending } = await replicate(task, seeds, decision, executor, { signal });
    const spent = { ...ending, events: events + sum(replications, (replication) => replication.events) };
    return { runs: replications, spent };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { runs: [], spent: {} };
  }
}
