import type { Executor } from "../execute/executor.ts";
import { rerunsOf } from "../result/ask/reruns-of.ts";
import { CURED_EVENTS, type Cure } from "../result/cures.ts";
import { hasRetries } from "../result/findings/caveat.ts";
import { comparisonOf } from "../result/findings/finding.ts";
import { findingsOf, firstFindings } from "../result/findings/findings.ts";
import { hasLastingOutage } from "../result/findings/harms.ts";
import type { Rerun } from "../result/reruns.ts";
import type { Result, Tried } from "../result/result.ts";
import { seedsOf } from "../result/seeds.ts";
import { coarsestScale } from "../scenario/scale-notes.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { trialRecord } from "./answer-details.ts";
import { SEEDS_MAX } from "./base-run.ts";
import { type Cures, cure } from "./cure.ts";
import { CureList, type Found as FoundCure } from "./cures/cure-list.ts";
import { withUnluckySeed } from "./doubts.ts";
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
import { seedsForChance } from "./verdict-of-seeds.ts";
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

/** Number of other seeds with which the first causes and the first fix are tried again, by the events of the run: larger systems get fewer. */
const OTHER_SEEDS = [
  { events: 5e4, seeds: 2 },
  { events: 6e5, seeds: 1 },
];

/** Number of other seeds for the fix of an outage that lasts to the end. Chance often decides whether a system collapses. */
const AFTER_COLLAPSE = 3;
/** Number of other seeds for the cause of a collapse, and for a fix that meets a goal which chance decides without the cause, too. */
const IN_DOUBT = 6;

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

/** Tries the causes and fixes that a reader sees first with other seeds, too. */
export async function withOtherSeeds(own: Result, asked: SearchSetup): Promise<Result> {
  const usual = OTHER_SEEDS.find(({ events }) => own.events <= events)?.seeds ?? 0;
  // The report shows all fixes, and after a collapse any of them may have been lucky.
  const fixes = (hasLastingOutage(own) ? findingsOf : firstFindings)(own, ["help"]);
  const shown = [...firstFindings(own, ["why"]), ...fixes].flatMap(
    (finding) => comparisonOf(finding)?.set.join(" ") ?? [],
  );
  const trials = trialsOf(own, asked, {}, seedsOf(own.seed, SEEDS_MAX).slice(1));
  const tried = async <One extends Rerun | Cure>(one: One, seeds: number, k = own.scale.k): Promise<One> => {
    if (usual === 0 || !shown.includes(one.set.join(" "))) return one;
    const before = await trials.runIfAffordable({ sets: [], k, seeds });
    const after = await trials.runIfAffordable({ sets: one.set, k, seeds });
    const others = (before && after?.beside(before)) ?? [];
    return others.length === 0 ? one : { ...one, others };
  };
  const hasCollapsed = hasLastingOutage(own);
  // A fault may only have set off a collapse that retries also bring about by themselves.
  const forCauses =
    hasCollapsed && hasRetries(own) ? Math.max(usual, Math.min(IN_DOUBT, seedsForChance(own))) : usual;
  const reruns =
    own.reruns && (await Promise.all(own.reruns.map((rerun) => tried(rerun, forCauses, rerun.k))));
  const shaky = (reruns ?? []).flatMap(({ missed, others = [] }) =>
    others.flatMap((other) => other.missed ?? []).filter((goal) => !missed.includes(goal)),
  );
  const seedsFor = ({ goals }: Cure) =>
    goals.some((goal) => shaky.includes(goal)) ? IN_DOUBT : hasCollapsed ? AFTER_COLLAPSE : usual;
  // A fix is held to as many seeds as a run with that fix would be.
  const confirmed = async (cure: Cure): Promise<Cure> => {
    const found = await tried(cure, seedsFor(cure));
    if (found === cure || cure.goals.length + (cure.closeGoals?.length ?? 0) === 0) return found;
    const first = await trials.runIfAffordable({ sets: cure.set, k: own.scale.k, seeds: 1 });
    // A fix that only just prevents a collapse has a flawless run, or else the whole collapse.
    const isInDoubt =
      hasCollapsed || cure.fitsOnlyThis || cure.closeGoals?.length || cure.caveat || first?.mayBeLucky;
    if (!isInDoubt && !own.goals?.some(({ id }) => cure.goals.includes(id))) return found;
    // A run without the collapse has far fewer events.
    const seeds = 1 + seedsForChance(first?.replications[0] ?? own);
    const all = trialsOf(own, asked, {}, seedsOf(own.seed, SEEDS_MAX));
    const kept = own.goals?.flatMap(({ id, isKept }) => (isKept === true ? id : [])) ?? [];
    return (await withUnluckySeed(all, found, { kept }, seeds))?.cure ?? found;
  };
  const cures = own.cures && (await Promise.all(own.cures.map(confirmed)));
  return { ...own, ...(reruns && { reruns }), ...(cures && { cures }) };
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
