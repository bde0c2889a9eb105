import type { Executor } from "../execute/executor.ts";
import { rerunsOf } from "../result/ask/reruns-of.ts";
import { CURED_EVENTS, type Cure } from "../result/cures.ts";
import type { Rerun } from "../result/reruns.ts";
import type { Result, Tried } from "../result/result.ts";
import { seedsOf } from "../result/seeds.ts";
import { coarsestScale } from "../scenario/scale-notes.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { trialRecord } from "./answer-details.ts";
import { type Cures, cure } from "./cure.ts";
import { CureList, type Found as FoundCure } from "./cures/cure-list.ts";
import { why } from "./find-causes.ts";
import { missedIn } from "./goals.ts";
import { memoryStore } from "./memory-store.ts";
import type { TrialOutcome } from "./outcome.ts";
import type { Overrides } from "./overrides.ts";
import { type SearchSetup, trialsOf } from "./search-setup.ts";
import { onsetOfLosses } from "./setting-changes/trouble.ts";
import { Sizing } from "./sizing.ts";
import { faultsUnderSuspicion } from "./suspects.ts";
import { RunFailed, RunLimitError, Stopped, Trials } from "./trials.ts";
import { wentWrong } from "./went-wrong.ts";
import { triesOf } from "./why.ts";

/** Budget of events to search for causes: a run without each of at most three faults, and one more, or about two seconds of work. */
const WHY = { faultsMax: 3, events: 3e6 };
/** Budget of events to search for fixes: a multiple of the run's own, or some seconds of work. */
const CURE = { times: 7, events: 6e6 };
/** For runs with more events, fixes are searched on the minutes in which their losses begin, and this many are confirmed on the whole run. */
const LONG = { events: 5e6, confirmed: 2 };

/** Maximum number of events of both searches. Most need far fewer. */
export const searchedEvents = ({ events }: Result): number =>
  Math.max(WHY.events, (1.5 + WHY.faultsMax) * events) + Math.max(CURE.events, CURE.times * events);

/** Searches for causes after a failed run, within its event budget. `hongbao ask why` searches longer and is more certain. */
export async function causesOfRun(own: Result, asked: SearchSetup): Promise<Rerun[]> {
  const scenario = asked.read([]);
  if (!wentWrong(own) || own.scale.k > coarsestScale(scenario)) return [];
  const { fromMs, toMs } = own.clock;
  const faults = Math.min(WHY.faultsMax, faultsUnderSuspicion(scenario, fromMs, toMs).length);
  const eventsMax = Math.max(WHY.events, (1.5 + faults) * own.events);
  try {
    const found = await why(trialsOf(own, asked, { eventsMax }), scenario, true);
    if (found.suspects.length === 0) return [];
    return rerunsOf({ tries: triesOf(found).map((attempt) => trialRecord(attempt, () => "")) }, own);
  } catch (error) {
    // If a rerun fails, no cause is reported.
    if ([RunLimitError, Stopped, RunFailed].some((kind) => error instanceof kind)) return [];
    throw error;
  }
}

interface Found {
  readonly cures: Cure[];
  /** Fixes that enlarge a single size, in the format of `--advise`. */
  readonly tries: Tried[];
  /** The members of a result that tell what the search has found, or what it has tried. */
  readonly members: Pick<Result, "cures" | "runsWithoutCure" | "changesTried">;
}

/**
 * Searches for changes that meet the run's missed goals.
 *
 * @param isThorough whether to search without an event budget
 */
export async function curesOfRun(
  own: Result,
  { isThorough = false, ...given }: SearchSetup & { readonly isThorough?: boolean },
): Promise<Found> {
  const scenario = given.read([]);
  const missed = missedIn(own, scenario);
  if ((missed.length === 0 && !wentWrong(own)) || (own.events > CURED_EVENTS && !isThorough))
    return { cures: [], tries: [], members: {} };
  let runs = 0;
  const executor: Executor = {
    ...given.executor,
    execute: (tasks, options) => {
      runs += tasks.length;
      return given.executor.execute(tasks, options);
    },
  };
  const asked = { ...given, executor };
  const { cures, tried } =
    own.events > LONG.events && !isThorough
      ? await curesOfLongRun(own, asked, scenario)
      : await confirmedSizes(
          own,
          asked,
          scenario,
          await cure(trialsOf(own, asked, isThorough ? {} : limitFor(own)), scenario, true),
        );
  const tries = cures.flatMap(({ cure: { goals, unanswered, more }, outcome }): Tried[] => {
    const [{ what, from, to, isCounted } = {}, ...others] = more;
    if (what === undefined || from === undefined || to === undefined || others.length > 0) return [];
    return [
      {
        ...{ what, from, to, countable: isCounted === true, lost: unanswered },
        ...{ missed: missed.length - goals.length, isEnough: missed.length === goals.length },
        late: Math.round(outcome.people("late")),
      },
    ];
  });
  const records = cures.map(({ cure }) => cure);
  const members = {
    ...(records.length > 0 ? { cures: records } : runs > 0 ? { runsWithoutCure: runs } : {}),
    ...(tried.length > 0 ? { changesTried: [...tried] } : {}),
  };
  return { cures: records, tries, members };
}

/**
 * Tries larger sizes with other seeds, because a smaller size than necessary would be a false promise. One that is not enough is tried with more
 * headroom, or else left out.
 */
async function confirmedSizes(
  own: Result,
  asked: SearchSetup,
  scenario: Scenario,
  { own: unchanged, cures, tried }: Cures,
): Promise<Pick<Cures, "cures" | "tried">> {
  const { k } = own.scale;
  const seeds = seedsOf(own.seed, unchanged.seedsAtLimit);
  const others = trialsOf(own, asked, {}, seeds.slice(1));
  const isEnough = async (set: Overrides, goals: readonly string[], isLast = false) => {
    const [outcome] = await others.run([{ sets: set, k, seeds: seeds.length - 1 }]);
    return goals.every(
      (goal) => outcome?.stateOf(goal) !== "missed" && (isLast || outcome?.stateOf(goal) !== "edge"),
    );
  };
  const confirmed: FoundCure[] = [];
  for (const one of cures) {
    const { cure, way } = one;
    if (cure.more.length === 0 || (await isEnough(cure.set, cure.goals, way === undefined)))
      confirmed.push(one);
    else if (way !== undefined) {
      const trials = trialsOf(own, asked, {});
      const list = new CureList(unchanged, own, true);
      const size = new Sizing(trials, scenario, unchanged, list.isKept);
      const factor = HEADROOM * way.factor;
      const levers = way.levers.map((lever) => ({
        ...lever,
        factorMax: HEADROOM * (lever.factorMax ?? way.factor),
      }));
      const sets = size.setsOf(levers, factor);
      if (!(await isEnough(sets, cure.goals, true))) continue;
      const [outcome] = (await trials.run([{ sets, k, seeds: 1 }])) as [TrialOutcome];
      list.add(
        outcome,
        { ...cure, ...size.recordOf({ levers, factor }, way.factor) },
        { ...one, way: { ...way, levers, factor } },
      );
      confirmed.push(...list.found);
    }
  }
  return { cures: confirmed, tried };
}

/** Factor on a size that was not enough with other seeds. */
const HEADROOM = 1.25;

const limitFor = (own: Result) => ({
  eventsMax: Math.max(CURE.events, CURE.times * own.events),
  eventsForOwn: own.events,
});

/** Searches on the minutes in which the losses begin, and confirms the best fixes on the whole run. */
async function curesOfLongRun(
  own: Result,
  asked: SearchSetup,
  scenario: Scenario,
): Promise<Pick<Cures, "cures" | "tried">> {
  const { k } = own.scale;
  const window = { ...onsetOfLosses(scenario, own), k };
  const start = new Trials(
    { sets: [], read: asked.read, seeds: [own.seed], window },
    { version: "", store: asked.store ?? memoryStore(), executor: asked.executor, signal: asked.signal },
  );
  const begins = await start.result();
  const { cures, tried } = await cure(
    trialsOf(begins, { ...asked, window }, limitFor(begins)),
    scenario,
    true,
  );
  const standbys = cures.filter(({ cure }) => cure.standby !== undefined);
  if (standbys.length > 0) return { cures: standbys, tried };
  const trials = trialsOf(own, asked, {});
  const [unchanged] = (await trials.run([{ sets: [], k, seeds: 1 }])) as [TrialOutcome];
  const list = new CureList(unchanged, own, true);
  for (const { cure, place } of cures.slice(0, LONG.confirmed)) {
    const outcome = await trials.runIfAffordable({ sets: cure.set, k, seeds: 1 });
    if (outcome !== undefined && list.open.some((goal) => list.isKept(outcome, goal)))
      list.add(outcome, cure, { place });
  }
  return { cures: list.found, tried };
}
