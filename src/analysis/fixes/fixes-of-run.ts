import type { Result } from "../../result/result.ts";
import { CURED_EVENTS, type Cure } from "../../result/schema/fixes.ts";
import type { Search, TriedChange } from "../../result/schema/trials.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { onsetOfLosses } from "../changes/settings/disturbed-parts.ts";
import { missedIn } from "../search/budgets.ts";
import { limitForFixes, seedsForChance } from "../search/event-budget.ts";
import { memoryStore } from "../search/memory-store.ts";
import { type SearchSetup, seedsFrom, trialsOf } from "../search/search-setup.ts";
import { Trials } from "../search/trials.ts";
import { wentWrong } from "../search/went-wrong.ts";
import { drawbackOf, effectOf } from "./drawbacks.ts";
import { type Cures, quickFixes } from "./find-fixes.ts";
import { FixList } from "./fix-list.ts";
import { triedRecord } from "./tried-changes.ts";

/** In a run with more events, fixes are searched only in the minutes in which the errors begin. */
const LONG_RUN_EVENTS = 5e6;
/** Number of these fixes that are then confirmed on the whole run. */
const CONFIRMED_MAX = 2;

/** The fixes ("cures") that a search has found, the other changes that it has tried, and the kinds that it had no runs for. */
type Findings = Pick<Cures, "cures" | "tried" | "untried">;

/** What the search for fixes adds to the result of a run. */
interface FixReport {
  readonly cures: Cure[];
  readonly search: Pick<Search, "fixes" | "tried" | "untried">;
}

/**
 * Searches for changes that meet the missed goals of a finished run.
 *
 * @param isThorough whether to search without a limit on events
 */
export async function fixesOfRun(
  run: Result,
  { isThorough = false, ...setup }: SearchSetup & { readonly isThorough?: boolean },
): Promise<FixReport> {
  const scenario = setup.read([]);
  const missedGoals = missedIn(run, scenario);
  const emptyReport = { cures: [], search: {} };
  if (missedGoals.length === 0 && !wentWrong(run)) return emptyReport;
  if (run.events > CURED_EVENTS && !isThorough) return { ...emptyReport, search: { fixes: "tooLong" } };

  const trials = trialsOf(run, setup, isThorough ? {} : limitForFixes(run));
  const isLong = run.events > LONG_RUN_EVENTS && !isThorough;
  const {
    cures: fixes,
    tried,
    untried,
  } = isLong
    ? await fixesOfLongRun(run, setup, scenario)
    : await quickFixes(trials, scenario, seedsFrom(run, setup, 1 + seedsForChance(run)));
  const end = isLong || untried.length > 0 ? "limited" : trials.end;
  return {
    cures: fixes.map(({ cure }) => cure),
    search: { fixes: end, tried: [...tried], untried: [...untried] },
  };
}

/** Searches in the minutes in which the errors begin, and confirms the best fixes on the whole run. */
async function fixesOfLongRun(run: Result, setup: SearchSetup, scenario: Scenario): Promise<Findings> {
  const atOnset = await fixesAtOnset(run, setup, scenario);
  const { untried } = atOnset;
  // A run of some minutes says nothing about the goals and counts of the whole run.
  const tried = atOnset.tried.map(({ evidence, ...change }): TriedChange => ({ ...change, meets: [] }));
  const standbys = atOnset.cures.filter(({ cure }) => cure.standby !== undefined);
  if (standbys.length > 0) return { cures: standbys, tried, untried };

  const { k } = run.scale;
  const trials = trialsOf(run, setup, {});
  const unchanged = await trials.runOne({ overrides: [], k, seeds: 1 });
  const list = new FixList(unchanged, run);
  for (const fix of atOnset.cures.slice(0, CONFIRMED_MAX)) {
    if (list.open.length === 0) break;
    const { change, cure: record, place } = fix;
    const outcome = await trials.runOne({ overrides: change.overrides, k, seeds: 1 });
    const meetsOpenGoal = list.aimsMetBy(outcome).some((aim) => list.open.includes(aim));
    if (meetsOpenGoal && list.add(outcome, { ...change, fitsOnlyThis: record.fitsOnlyThis }, { place }))
      continue;
    const effect = effectOf(unchanged, outcome, drawbackOf(unchanged, outcome, change.refuses));
    tried.push(triedRecord(trials, { change, k, effect }));
  }
  return { cures: list.found, tried, untried };
}

/** Simulates only the minutes in which the errors begin, and searches for fixes of that short run. */
async function fixesAtOnset(run: Result, setup: SearchSetup, scenario: Scenario): Promise<Findings> {
  const { read, store = memoryStore(), executor, signal } = setup;
  const onset = onsetOfLosses(scenario, run);
  const window = { ...onset, k: run.scale.k, hasShortWarmUp: onset.fromMs > run.clock.fromMs };
  const onsetTrials = new Trials(
    { overrides: [], read, seeds: [run.seed], window },
    { version: "", store, executor, signal },
  );
  const shortRun = await onsetTrials.result();
  return quickFixes(trialsOf(shortRun, { ...setup, window }, limitForFixes(shortRun)), scenario);
}
