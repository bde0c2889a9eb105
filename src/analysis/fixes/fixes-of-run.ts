import type { Overrides } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import { CURED_EVENTS, type Cure } from "../../result/schema/fixes.ts";
import type { Search, TriedChange } from "../../result/schema/trials.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { onsetOfLosses } from "../changes/settings/disturbed-parts.ts";
import { missedIn } from "../search/budgets.ts";
import { limitForFixes, seedsForChance } from "../search/event-budget.ts";
import { memoryStore } from "../search/memory-store.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import { type SearchSetup, seedsFrom, trialsOf } from "../search/search-setup.ts";
import { Trials } from "../search/trials.ts";
import { wentWrong } from "../search/went-wrong.ts";
import { drawbackOf, effectOf } from "./drawbacks.ts";
import { type Cures, quickFixes } from "./find-fixes.ts";
import { FixList, type Found } from "./fix-list.ts";
import { sizeChange } from "./sizing.ts";
import { triedRecord } from "./tried-changes.ts";

/** In a run with more events, fixes are searched only in the minutes in which the errors begin. */
const LONG_RUN_EVENTS = 5e6;
/** Number of these fixes that are then confirmed on the whole run. */
const CONFIRMED_MAX = 2;
/** Factor on a size that was not enough with other seeds. */
const HEADROOM = 1.25;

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
  let findings: Findings;
  if (isLong) findings = await fixesOfLongRun(run, setup, scenario);
  else {
    const unconfirmed = await quickFixes(trials, scenario, seedsFrom(run, setup, 1 + seedsForChance(run)));
    findings = await withConfirmedSizes(run, setup, scenario, unconfirmed);
  }

  const { cures: fixes, tried, untried } = findings;
  const end = isLong || untried.length > 0 ? "limited" : trials.end;
  return {
    cures: fixes.map(({ cure }) => cure),
    search: { fixes: end, tried: [...tried], untried: [...untried] },
  };
}

/** What is needed to confirm the sizes of a run with other seeds. */
interface SeedCheck {
  readonly run: Result;
  readonly scenario: Scenario;
  readonly unchanged: TrialOutcome;
  /** Trials with the run's own seed. */
  readonly trials: Trials;
  readonly runWithOtherSeeds: (overrides: Overrides) => Promise<TrialOutcome>;
}

/**
 * Runs the fixes that enlarge sizes with other seeds, because too small a size would be a false promise. A fix that fails moves to the list of
 * tried changes. A large run affords no other seed, which the evidence of its fixes shows.
 */
async function withConfirmedSizes(
  run: Result,
  setup: SearchSetup,
  scenario: Scenario,
  findings: Cures,
): Promise<Findings> {
  const { own: unchanged, cures: fixes, tried, untried } = findings;
  const { k } = run.scale;
  const otherSeeds = seedsFrom(run, setup, Math.min(unchanged.seedsAtLimit, 1 + seedsForChance(run))).slice(
    1,
  );
  if (otherSeeds.length === 0) return findings;
  const otherTrials = trialsOf(run, setup, {}, otherSeeds);
  const runWithOtherSeeds = (overrides: Overrides) =>
    otherTrials.runOne({ overrides, k, seeds: otherSeeds.length });
  const trials = trialsOf(run, setup, {});

  const confirmed: Found[] = [];
  const refuted: TriedChange[] = [];
  for (const fix of fixes) {
    const safeFix = await confirmedFix({ run, scenario, unchanged, trials, runWithOtherSeeds }, fix);
    if (safeFix === undefined) {
      const effect = effectOf(unchanged, fix.outcome, { kind: "failsWithOtherSeeds" });
      refuted.push(triedRecord(trials, { change: fix.change, k, effect }));
    } else confirmed.push(safeFix);
  }
  return { cures: confirmed, tried: [...refuted, ...tried], untried };
}

/**
 * The fix as it is, if other seeds meet its goals, or else with more headroom. An undecided goal is accepted only if there is no larger size to try.
 * Undefined if the goals are missed.
 */
async function confirmedFix(check: SeedCheck, fix: Found): Promise<Found | undefined> {
  const { cure: record, way: resize } = fix;
  if (record.more.length === 0) return fix;
  const statesWith = async (overrides: Overrides) => {
    const outcome = await check.runWithOtherSeeds(overrides);
    return record.goals.map((goal) => outcome.stateOf(goal));
  };
  const states = await statesWith(record.set);
  if (resize === undefined) return states.includes("missed") ? undefined : fix;
  if (!states.includes("missed") && !states.includes("borderline")) return fix;

  const sizes = resize.levers.map((size) => ({
    ...size,
    factorMax: HEADROOM * (size.factorMax ?? resize.factor),
  }));
  const largerResize = { ...resize, levers: sizes, factor: HEADROOM * resize.factor };
  const change = sizeChange(check.scenario, largerResize, resize.factor);
  if ((await statesWith(change.overrides)).includes("missed")) return undefined;

  // An empty list checks the larger sizes for drawbacks, and writes their record.
  const outcome = await check.trials.runOne({ overrides: change.overrides, k: check.run.scale.k, seeds: 1 });
  const list = new FixList(check.unchanged, check.run);
  list.addAgain(outcome, { ...fix, change }, { ...fix, way: largerResize });
  return list.found[0];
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
  list.aimAtLosses();
  for (const fix of atOnset.cures.slice(0, CONFIRMED_MAX)) {
    if (list.open.length === 0) break;
    const { change, place } = fix;
    const outcome = await trials.runOne({ overrides: change.overrides, k, seeds: 1 });
    const meetsOpenGoal = list.open.some((goal) => list.isKept(outcome, goal));
    const isAdded = meetsOpenGoal && list.addAgain(outcome, fix, { place });
    if (isAdded) continue;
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
