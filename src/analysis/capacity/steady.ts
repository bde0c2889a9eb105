import { LOAD } from "../../result/capacity/axis.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { activeActions, activeFaults } from "../../scenario/names.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { peakOf } from "../experiment/peaks.ts";
import { secondsText } from "../experiment/runs.ts";
import { fitsWindows } from "../experiment/window-budgets.ts";
import { SEEDS, windowOf } from "../search/base-run.ts";
import { overridesOf } from "../search/overrides.ts";
import { demandOf } from "./demand.ts";
import { findLimit } from "./find-limit.ts";
import { ABOVE_FULL, aroundFull, EVENTS_MAX, loadWhenFull } from "./guess-limit.ts";
import { FURTHER, loadsBetween, runsIn, TIMES_MAX, usualLoads } from "./load-range.ts";
import { peakWindow } from "./peak.ts";
import { type SearchContext, trialsIn } from "./trying.ts";

/** Whether every part of a run is like the others, and its goals mean the same in each. Scaling rules and retried calls have a memory. */
function isSteady(scenario: Scenario, { trials }: SearchContext): boolean {
  const whole = windowOf(scenario, trials.setup.window);
  const peak = peakOf(scenario, whole);
  const hasMemory = Object.values(scenario.services ?? {}).some(
    ({ scaling, calls }) => scaling !== undefined || Object.values(calls).some((terms) => terms?.retries),
  );
  return (
    activeFaults(scenario).length + activeActions(scenario).length === 0 &&
    peak.perSecond > 0 &&
    peak.fromMs <= whole.fromMs &&
    peak.toMs >= whole.toMs &&
    !hasMemory &&
    scenario.budgets.every(
      (budget) =>
        budget.severity === "off" || (fitsWindows(budget) && !("slices" in budget && budget.slices)),
    )
  );
}

/** The limit of a steady system, from the start of its run, and confirmed by one whole run. Undefined if that saves little, or fails. */
export async function steadyLimit(searching: SearchContext): Promise<CapacityResult | undefined> {
  const { trials, spareRuns, flags, plan } = searching;
  const scenario = architectureOf(trials.scenarioAt([]));
  if (scenario === undefined || !spareRuns || !isSteady(scenario, searching)) return undefined;
  const { own } = usualLoads(scenario, plan);
  const whole = runsIn(loadsBetween(own / 2, TIMES_MAX * own), searching);
  const today = whole.span.snap(own);
  await whole.test([today], 1);
  if (!whole.holds(today)) return undefined;
  const full = await loadWhenFull(searching, whole, today);
  const events = ((whole.replications(today)[0]?.events ?? 0) * full) / today;
  const highest = FURTHER * ABOVE_FULL * full;
  const overridesAt = (load: number) => overridesOf([LOAD], whole.span.texts(whole.span.snap(load)));
  if (full > whole.span.last || events > EVENTS_MAX || !trials.isValid(overridesAt(highest)))
    return undefined;
  const window = peakWindow(trials.scenarioAt(overridesAt(full)) as Scenario, trials.setup.window);
  if (window === trials.setup.window) return undefined;

  const { fromMs = 0, toMs = 0 } = window;
  const others = flags.filter((flag, i) => flag !== "--to" && flags[i - 1] !== "--to");
  const short = {
    ...searching,
    trials: trialsIn(trials, window),
    flags: [...others, "--to", secondsText(toMs)],
  };
  const range = loadsBetween(own / 2, highest);
  const tested = runsIn(range, short);
  await tested.test([today], 1);
  const guess = await aroundFull(short, tested, today, full);
  const found = guess && (await findLimit(LOAD, range, short, SEEDS, { range, tested, guess }));
  if (!found?.proven) return undefined;

  const { proven, system } = found;
  await whole.test([proven.at.number], 1);
  if (!whole.holds(proven.at.number)) return undefined;
  // The busiest second of a short run is less busy.
  const { needs = [] } = await trials.result(overridesOf([LOAD], [proven.at.text]));
  return {
    ...found,
    proven: { ...proven, firstMs: toMs - fromMs },
    ...(system && { system: { ...system, needs, demand: demandOf(scenario, trials.setup.window) } }),
  };
}
