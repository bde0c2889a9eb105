/** Runs the `hongbao check` that an answer prints. Nothing is called enough without it. */

import type { Overrides } from "../../result/override-path.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { scaleFor } from "../../scenario/reasoning/scale/command-scale.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import type { Policy } from "../check/check-report.ts";
import type { Window } from "../execute/task.ts";
import { leftToGate } from "../experiment/left-to-gate.ts";
import { RunFailed, Stopped, type Trials } from "../search/trials.ts";
import { isAlwaysAffordable } from "../whole-check/exact-allowance.ts";
import type { CheckSubject, CheckVerdict } from "../whole-check/terms.ts";
import { budgetsOfCheck, type Checked, wholeCheck } from "../whole-check/whole-check.ts";

const USUAL_POLICY: Policy = { failOn: "error", onUndecided: "fail" };

/** A window at the scale 1/k. It names the scale only if that is another one, so that equal runs have equal keys. */
export const windowAt = (window: Window, { run }: Scenario, k: number): Window =>
  k === (window.k ?? run.scale) ? window : { ...window, k };

/** The scale at which the check of a scenario begins. Its command names the scale of the search only if that is not open. */
export function scaleOfCheck(
  { setup }: Trials<Window>,
  anyScenario: AnyScenario,
): Pick<CheckSubject, "window" | "isScaleChosen"> {
  const { window, isScaleOpen } = setup;
  const scenario = architectureOf(anyScenario);
  if (scenario === undefined) return { window };
  const { k: _, ...period } = window;
  const request = { scenario, window: isScaleOpen ? period : window, isStatedInFile: !isScaleOpen };
  const { window: checked, isScaleChosen } = scaleFor("checkOfAnswer", request);
  return { window: windowAt(window, scenario, checked.k ?? scenario.run.scale), isScaleChosen };
}

/** The chosen scale of a check that is too large for a search to confirm at 1/1. Its command has to state that scale. */
export function unconfirmedScale(
  trials: Trials<Window>,
  scenario: Scenario,
  checkedK?: number,
): number | undefined {
  const { window, isScaleChosen } = scaleOfCheck(trials, scenario);
  const k = checkedK ?? window.k ?? 1;
  return isScaleChosen && k > 1 && !isAlwaysAffordable(scenario, window) ? k : undefined;
}

/** The check of a search's scenario with overrides. Its runs are stored with the others. @throws Stopped, RunFailed */
export async function printedCheck(
  searched: Trials<Window>,
  overrides: Overrides,
  part: "budgets" | "budgets and gate",
): Promise<Checked> {
  const trials = searched.on(overrides);
  const { setup, options } = trials;
  const [seed] = setup.seeds;
  const withSeed = (scenario: AnyScenario) =>
    seed === undefined || seed === scenario.run.seed
      ? scenario
      : ({ ...scenario, run: { ...scenario.run, seed } } as AnyScenario);
  const scenario = withSeed(trials.scenarioAt([]));
  const subject = { ...setup, ...scaleOfCheck(trials, scenario), scenario, acceptsLargeEstimates: true };
  const checked = await (part === "budgets" ? budgetsOfCheck : wholeCheck)(subject, {
    ...options,
    signal: options.signal ?? new AbortController().signal,
    storesAll: true,
    policy: USUAL_POLICY,
    // A search has many checks, so it only tells what its forecast has left out.
    announce: async (text, durationMs) =>
      durationMs === undefined ? undefined : options.onFurtherCost?.(text),
    beginStages: () => {},
    commandOf: () => "",
  });
  if (checked.interrupted) throw new Stopped();
  if (checked.error !== null) throw new RunFailed(checked.error, checked.blame);
  return checked;
}

/** The required budgets that do not pass, split into those that the file's own runs decide, and those that its gate does. */
export function notPassedIn(
  { verdicts }: Checked,
  anyScenario: AnyScenario,
): Record<"ofRuns" | "ofGate", CheckVerdict[]> {
  const scenario = architectureOf(anyScenario);
  const left = scenario ? leftToGate(scenario) : [];
  const open = verdicts.filter(({ verdict, severity }) => severity === "error" && verdict !== "pass");
  const ofGate = open.filter(({ id, replay }) => replay !== undefined || left.includes(id));
  return { ofRuns: open.filter((verdict) => !ofGate.includes(verdict)), ofGate };
}

/** The failures and budgets that do not pass the gate of a check. */
export function openInGate(checked: Checked, scenario: AnyScenario): Pick<CheckVerdict, "id" | "verdict">[] {
  const rows = checked.gate?.rows.map(({ entry, verdict }) => ({ ...verdict, id: entry.failure.id })) ?? [];
  return [...rows.filter(({ verdict }) => verdict !== "pass"), ...notPassedIn(checked, scenario).ofGate];
}
