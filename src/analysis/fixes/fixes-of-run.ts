import { triedText } from "../../findings/trial-text.ts";
import type { Overrides } from "../../result/override-path.ts";
import type { Result, Tried } from "../../result/result.ts";
import { CURED_EVENTS, type Cure } from "../../result/schema/fixes.ts";
import type { Search, TriedChange } from "../../result/schema/trials.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { onsetOfLosses } from "../changes/settings/disturbed-parts.ts";
import type { Executor } from "../execute/executor.ts";
import { missedIn } from "../search/budgets.ts";
import { limitForFixes, seedsForChance } from "../search/event-budget.ts";
import { memoryStore } from "../search/memory-store.ts";
import { type SearchSetup, seedsFrom, trialsOf } from "../search/search-setup.ts";
import { Trials } from "../search/trials.ts";
import { wentWrong } from "../search/went-wrong.ts";
import { drawbackOf, effectOf } from "./drawbacks.ts";
import { type Cures, quickFixes } from "./find-fixes.ts";
import { FixList, type Found as FoundFix } from "./fix-list.ts";
import { type ResizeFix, sizeChange } from "./sizing.ts";
import { triedRecord } from "./tried-changes.ts";

/** For runs with more events, fixes are searched on the minutes in which their losses begin, and this many are confirmed on the whole run. */
const LONG = { events: 5e6, confirmed: 2 };

type Searched = Pick<Cures, "cures" | "tried" | "untried">;

interface Found {
  readonly cures: Cure[];
  /** Fixes that enlarge a single size, in the format of `--advise`. */
  readonly tries: Tried[];
  /** The members of a result that tell what the search has found, or what it has tried. */
  readonly members: Pick<Result, "cures" | "runsWithoutCure" | "changesTried">;
  readonly search: Pick<Search, "fixes" | "tried" | "untried">;
}

/**
 * Searches for changes that meet the run's missed goals.
 *
 * @param isThorough whether to search without an event budget
 */
export async function fixesOfRun(
  own: Result,
  { isThorough = false, ...given }: SearchSetup & { readonly isThorough?: boolean },
): Promise<Found> {
  const scenario = given.read([]);
  const missed = missedIn(own, scenario);
  const nothing = { cures: [], tries: [], members: {}, search: {} };
  if (missed.length === 0 && !wentWrong(own)) return nothing;
  if (own.events > CURED_EVENTS && !isThorough) return { ...nothing, search: { fixes: "tooLong" } };
  let runs = 0;
  const executor: Executor = {
    ...given.executor,
    execute: (tasks, options) => {
      runs += tasks.length;
      return given.executor.execute(tasks, options);
    },
  };
  const asked = { ...given, executor };
  const trials = trialsOf(own, asked, isThorough ? {} : limitForFixes(own));
  const isLong = own.events > LONG.events && !isThorough;
  const { cures, tried, untried } = isLong
    ? await fixesOfLongRun(own, asked, scenario)
    : await confirmedSizes(
        own,
        asked,
        scenario,
        await quickFixes(trials, scenario, seedsFrom(own, asked, 1 + seedsForChance(own))),
      );
  const tries = cures.flatMap(({ cure: { goals, unanswered, more }, outcome }): Tried[] => {
    const [{ what, from, to, isCounted } = {}, ...others] = more;
    if (what === undefined || from === undefined || to === undefined || others.length > 0) return [];
    return [
      {
        what,
        from,
        to,
        countable: isCounted === true,
        lost: unanswered,
        missed: missed.length - goals.length,
        isEnough: missed.length === goals.length,
        late: Math.round(outcome.affectedCount("late")),
      },
    ];
  });
  const records = cures.map(({ cure }) => cure);
  const members = {
    ...(records.length > 0 ? { cures: records } : runs > 0 ? { runsWithoutCure: runs } : {}),
    ...(tried.length > 0 &&
      records.every(({ standby }) => standby) && { changesTried: tried.map(triedText) }),
  };
  const fixes = isLong || untried.length > 0 ? "limited" : trials.end;
  return { cures: records, tries, members, search: { fixes, tried: [...tried], untried: [...untried] } };
}

/**
 * Tries larger sizes with other seeds, because a smaller size than necessary would be a false promise. One that is not enough is tried with more
 * headroom, or else left out. A large run affords no other seed, which the evidence of its fixes shows.
 */
async function confirmedSizes(
  own: Result,
  asked: SearchSetup,
  scenario: Scenario,
  { own: unchanged, cures, tried, untried }: Cures,
): Promise<Searched> {
  const { k } = own.scale;
  const seeds = seedsFrom(own, asked, Math.min(unchanged.seedsAtLimit, 1 + seedsForChance(own)));
  if (seeds.length === 1) return { cures, tried, untried };
  const others = trialsOf(own, asked, {}, seeds.slice(1));
  const isEnough = async (set: Overrides, goals: readonly string[], isLast = false) => {
    const outcome = await others.runOne({ overrides: set, k, seeds: seeds.length - 1 });
    return goals.every(
      (goal) => outcome.stateOf(goal) !== "missed" && (isLast || outcome.stateOf(goal) !== "borderline"),
    );
  };
  const trials = trialsOf(own, asked, {});
  const withHeadroom = async (found: FoundFix, fitted: ResizeFix): Promise<FoundFix | undefined> => {
    const list = new FixList(unchanged, own);
    const levers = fitted.levers.map((lever) => ({
      ...lever,
      factorMax: HEADROOM * (lever.factorMax ?? fitted.factor),
    }));
    const way = { ...fitted, levers, factor: HEADROOM * fitted.factor };
    const change = sizeChange(scenario, way, fitted.factor);
    if (!(await isEnough(change.overrides, found.cure.goals, true))) return undefined;
    const outcome = await trials.runOne({ overrides: change.overrides, k, seeds: 1 });
    list.addAgain(outcome, { ...found, change }, { ...found, way });
    return list.found[0];
  };
  const confirmed: FoundFix[] = [];
  const refuted: TriedChange[] = [];
  for (const one of cures) {
    const { change, cure, way, outcome } = one;
    const isSafe = cure.more.length === 0 || (await isEnough(cure.set, cure.goals, way === undefined));
    const safe = isSafe ? one : way && (await withHeadroom(one, way));
    if (safe !== undefined) confirmed.push(safe);
    else
      refuted.push(
        triedRecord(trials, {
          change,
          k,
          effect: effectOf(unchanged, outcome, { kind: "failsWithOtherSeeds" }),
        }),
      );
  }
  return { cures: confirmed, tried: [...refuted, ...tried], untried };
}

/** Factor on a size that was not enough with other seeds. */
const HEADROOM = 1.25;

/** Searches on the minutes in which the losses begin, and confirms the best fixes on the whole run. */
async function fixesOfLongRun(own: Result, asked: SearchSetup, scenario: Scenario): Promise<Searched> {
  const { k } = own.scale;
  const onset = onsetOfLosses(scenario, own);
  const window = { ...onset, k, hasShortWarmUp: onset.fromMs > own.clock.fromMs };
  const start = new Trials(
    { overrides: [], read: asked.read, seeds: [own.seed], window },
    { version: "", store: asked.store ?? memoryStore(), executor: asked.executor, signal: asked.signal },
  );
  const begins = await start.result();
  const { cures, untried, ...atOnset } = await quickFixes(
    trialsOf(begins, { ...asked, window }, limitForFixes(begins)),
    scenario,
  );
  // A run of some minutes says nothing about the goals and counts of the whole run.
  const tried = atOnset.tried.map(({ evidence, ...change }): TriedChange => ({ ...change, meets: [] }));
  const standbys = cures.filter(({ cure }) => cure.standby !== undefined);
  if (standbys.length > 0) return { cures: standbys, tried, untried };
  const trials = trialsOf(own, asked, {});
  const unchanged = await trials.runOne({ overrides: [], k, seeds: 1 });
  const list = new FixList(unchanged, own);
  list.aimAtLosses();
  for (const found of cures.slice(0, LONG.confirmed)) {
    if (list.open.length === 0) break;
    const { change, place } = found;
    const outcome = await trials.runOne({ overrides: change.overrides, k, seeds: 1 });
    if (list.open.some((goal) => list.isKept(outcome, goal)) && list.addAgain(outcome, found, { place }))
      continue;
    const effect = effectOf(unchanged, outcome, drawbackOf(unchanged, outcome, change.refuses));
    tried.push(triedRecord(trials, { change, k, effect }));
  }
  return { cures: list.found, tried, untried };
}
