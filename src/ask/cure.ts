import { cross, greatest, least } from "d3-array";
import { type AnswerFinding, answerRecords, findingsOn, growingIn } from "../answer/findings/answer-text.ts";
import { outlastedGoals } from "../answer/findings/goals-text.ts";
import { goalsText, isAboutGoal } from "../answer/findings/verdict-text.ts";
import { sizesText } from "../answer/sizes-text.ts";
import type { Cure } from "../result/cures.ts";
import { changesIn } from "../result/listed.ts";
import { plainText } from "../result/message.ts";
import { scenarioValue } from "../result/resolved.ts";
import type { Result } from "../result/result.ts";
import { isClearlyMore } from "../result/significance.ts";
import type { NumberParameter } from "../scenario/dials.ts";
import { sizeParametersOf } from "../scenario/levers.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { workRangeOf } from "../scenario/services/work-range.ts";
import type { AnswerDetails, Experiment } from "./answer-details.ts";
import { SEEDS } from "./base-run.ts";
import { coarseScale, finestFor } from "./coarse-scale.ts";
import { CureList, type CureSearch, type Found } from "./cures/cure-list.ts";
import { findNeededSizes } from "./cures/find-needed-sizes.ts";
import { findSettings } from "./cures/find-settings.ts";
import { findSizes, WITH_POOLS } from "./cures/find-sizes.ts";
import { addBestPair, addCheaper, addTogether, asChange, type Change, wordsOf } from "./cures/pairs.ts";
import { degradesForGood, HARMFUL_OTHERWISE, harmsQuietDay } from "./cures/quiet-day.ts";
import { ranked } from "./cures/rank.ts";
import { addSecondServers } from "./cures/second-server.ts";
import { standbyAdvice } from "./cures/standby.ts";
import { undecidedIn } from "./doubts.ts";
import { ownOutcome } from "./losses.ts";
import type { TrialOutcome } from "./outcome.ts";
import { haveSameKeys, shareKey } from "./overrides.ts";
import { settingChanges } from "./setting-changes/changes.ts";
import { changesText } from "./setting-changes/fixes.ts";
import { type Range, riskyFindings, type Settings, settings } from "./setting-ranges.ts";
import { betterValueText, rangesData, tunedChange } from "./setting-words.ts";
import { advisedAmount, type ResizeFix, sizeOf } from "./sizing.ts";
import { MOST_ANSWERED_GOAL } from "./spared.ts";
import { switchesThrown } from "./switches.ts";
import { RunLimitError, Stopped, type Trials, unlessRunLimit } from "./trials.ts";
import { wentWrong } from "./went-wrong.ts";

/** A quick search uses a scale at which it can afford this many runs. */
const RUNS = 12;
const SIZES = "larger sizes";

export interface Cures {
  readonly own: TrialOutcome;
  readonly result: Result;
  /** Best first: see `ranked`. */
  readonly cures: readonly Found[];
  /** Timeouts, retries, pools and circuit breakers with better values. */
  readonly tuned: readonly Range[];
  /** Values that meet a goal, but are never advised: more or faster retries. */
  readonly risky: Settings["risky"];
  /** Goals that no change meets. */
  readonly left: readonly string[];
  /** If no change is enough: those that were tried, in words. */
  readonly tried: readonly string[];
  /** Searches that were skipped for lack of runs, and larger sizes that help at a coarse scale but were not confirmed. */
  readonly untried: readonly string[];
  readonly maybe: readonly ResizeFix[];
}

/** Changes that meet missed goals, cheapest first, in the words of the run's report. */
export async function answer({ trials, scenario }: Experiment): Promise<AnswerDetails> {
  const { own, result, cures: all, tuned, risky, left, tried, untried, maybe } = await cure(trials, scenario);
  const cures = all.filter(
    (found, at) =>
      !all.some((other) => hasSmallerSize(other, found)) &&
      !all.slice(0, at).some((earlier) => isRepeatOf(result, earlier, found)),
  );
  const missed = own.goalsThatAre("missed");
  const shown = cures.filter((found) => isShown(result, found));
  const perhaps = [
    ...maybe.flatMap(({ goals }) => goals),
    ...shown.flatMap(({ cure, outcome }) => [
      ...[...cure.goals, ...(cure.unconfirmedGoals ?? [])],
      ...outcome.goalsThatAre("edge"),
      ...missed.filter((goal) => isAboutGoal(cure.unsettled, goal)),
    ]),
  ];
  const never = missed.filter((goal) => !perhaps.includes(goal) && !own.isUnprovable(goal));
  const told = cures.map(({ cure }) => plainText(sizesText(cure.more)));
  const isUntold = (way: ResizeFix) => !told.includes(moreText(way));
  const findings: AnswerFinding[] = [
    // After a fix, this sentence would seem to be about the fix.
    growingIn(result, missed),
    ...cures.flatMap((found) =>
      remedyOf(result, { ...found, others: (found.others ?? []).filter(isUntold) }),
    ),
    ...maybe.map(({ goals, ...way }) => {
      const at = `in a first run with ${moreText(way)}`;
      return {
        kind: "limit",
        fails: { at, missed: [], met: missed.filter((goal) => goals.includes(goal)) },
      } as const;
    }),
    { kind: "unmet", all: cures.some(({ cure }) => cure.standby !== undefined) ? [] : never },
    { kind: "outlasted", all: outlastedGoals(result, never) },
    // A retry that is advised for a part's errors must not be advised against as well.
    ...riskyFindings(
      risky.filter(({ set }) => !shown.some(({ cure }) => shareKey(cure.set, [set]))),
      left,
    ),
    { kind: "unprovable", all: left.filter((goal) => own.isUnprovable(goal)) },
    ...undecidedIn(own),
    { kind: "unseen", all: own.goalsThatAre("unseen") },
    { kind: "tried", all: tried },
    { kind: "untried", all: untried },
  ];
  const hasHarmWithinGoals =
    missed.length + cures.length === 0 && own.isShort && trials.hasRunsToSpare && wentWrong(result);
  const fixesOfHarm = (hasHarmWithinGoals ? await quickCures(trials) : []).filter((found) =>
    isShown(result, found),
  );
  return {
    tone: missed.length === 0 ? "good" : "plain",
    findings,
    beyondGoals: fixesOfHarm.flatMap((found) => remedyOf(result, found)),
    tries: [{ what: "as it was", outcome: own }, ...[...shown, ...fixesOfHarm].map(tryOf)],
    more: {
      ...(untried.length === 0 ? {} : { untried: [...untried] }),
      ...(tuned.length === 0 ? {} : { settings: rangesData(tuned) }),
      cures: cures.filter(({ cure: { goals } }) => goals.length > 0).map(dataOf),
    },
  };
}

/** More seeds may have refuted a fix, which then has no sentence. */
const isShown = (result: Result, found: Found): boolean =>
  found.cure.standby === undefined && remedyOf(result, found).length > 0;

/** What a change would do, and other sizes that do as much. */
export function remedyOf(
  result: Result,
  { cure, others = [] }: Pick<Found, "cure" | "others">,
): AnswerFinding[] {
  const found = findingsOn("help", { ...result, cures: [cure] });
  const all = (cure.goals.length === 0 ? [] : others).map(
    (way) =>
      `about ${moreText(way)}${minimumText(result, way)}${way.condition === undefined ? "" : ` (if ${way.condition})`}`,
  );
  return found.length === 0 ? [] : [...found, { kind: "alike", all, tried: goalsText(cure.goals) }];
}

/** A scaling rule would stop the added servers again. */
const minimumText = (result: Result, { levers }: ResizeFix): string =>
  levers.some(
    ({ key, name = "" }) => key.endsWith(".servers") && scenarioValue(result, "services", name, "scaling"),
  )
    ? " (as the autoscaler’s minimum)"
    : "";

export const tryOf = ({ cure, outcome }: Found): AnswerDetails["tries"][number] => ({
  what: `${/^\w+ing /.test(wordsOf(cure)) ? "by" : "with"} ${wordsOf(cure)}`,
  outcome,
});

function dataOf({ cure: { goals, set, cost }, way }: Found) {
  const more = (way?.levers ?? []).map((lever) => ({
    ...{ key: lever.key, from: lever.count, to: advisedAmount(lever, way?.factor ?? 1) },
  }));
  return { goals, set, more, cost: cost ?? null };
}

/** Whether a cure names less of the sizes of a later one as its equivalent, and does as much. Two numbers for one effect would puzzle a reader. */
function hasSmallerSize({ others = [], cure }: Found, later: Found): boolean {
  const keysOf = ({ levers }: Pick<ResizeFix, "levers">) => levers.map(({ key }) => key).join();
  const { way } = later;
  return (
    way !== undefined &&
    others.some((other) => keysOf(other) === keysOf(way) && other.factor < way.factor) &&
    later.cure.goals.every((goal) => cure.goals.includes(goal)) &&
    2 * later.cure.unanswered >= cure.unanswered
  );
}

/** Whether a cure sets the same keys as an earlier one to other values, and all of its other sentences are the same. */
function isRepeatOf(result: Result, earlier: Found, later: Found): boolean {
  if (!haveSameKeys(earlier.cure.set.toSorted(), later.cure.set.toSorted()) || !isShown(result, earlier))
    return false;
  const effectOf = ({ cure }: Found) =>
    remedyOf(result, { cure: { ...cure, what: "", more: [] } })
      .flatMap(answerRecords)
      .map(({ text }) => text)
      .join("\n");
  return effectOf(earlier) === effectOf(later);
}

const moreText = ({ levers, factor }: Pick<ResizeFix, "levers" | "factor">): string =>
  plainText(sizesText(levers.map((lever) => sizeOf(lever, factor))));

/**
 * Finds changes that meet the missed goals. It tries changes without a price in the order of an experienced engineer, then a multiple of every
 * size that was too small; from these it finds the fewest sizes, and the smallest sufficient value. Last come prepared switches and other
 * settings. A change with a condition gets one without a condition beside it. If a coarse scale shows no fix, but larger sizes help at the
 * scenario's own scale, the search is repeated there. Out of runs, it reports what it found and what it skipped.
 *
 * @param isQuick whether to find a single fix for each goal, among saturated parts only
 * @param isOnTop whether the scenario has a fix of another search already. Such a search starts no further one.
 */
export async function cure(
  trials: Trials,
  scenario: Scenario,
  isQuick = false,
  isOnTop = false,
): Promise<Cures> {
  const { k: asked } = trials.setup.window;
  const result = await trials.result();
  const own = await ownOutcome(trials, scenario);
  const list = new CureList(own, result, isQuick);
  const { missed } = list;
  const factorMax = isQuick ? finestFor(trials, RUNS) / asked : undefined;
  const coarse = await coarseScale(trials, own, missed, factorMax);
  const search: CureSearch = { trials, scenario, list, coarse, isQuick };
  const standbysFor = await standbyAdvice(search, result);
  const untried: string[] = [];
  let tuned: readonly Range[] = [];
  let risky: Settings["risky"] = [];
  const steps = [
    {
      what: "rules, limits and smaller answers",
      // Time-outs and queues for the most work that measurements allow are safe for less.
      find: () => findSettings(search, settingChanges(workRangeOf(scenario)?.ends[1] ?? scenario, result)),
    },
    { what: SIZES, find: () => findSizes(search, result).then(() => addSecondServers(search, result)) },
    ...(scenario.switches === undefined
      ? []
      : [
          {
            what: "prepared switches",
            find: () => findSettings(search, switchesThrown(scenario, result, trials.setup.window)),
          },
        ]),
    { what: "other time-outs, retries, pools and breakers", find: tryAllValues },
  ];
  for (const { what, find } of steps) {
    // Goals that are met only with a condition are worth one more search: larger sizes need none.
    const isAllMet = what !== SIZES && list.left.length === 0;
    if (isAllMet && !list.open.includes(MOST_ANSWERED_GOAL)) list.open = [];
    // A setting that halves the losses does not make more servers needless.
    const isOutageLeft = list.left.some((goal) => own.isOf("availability", goal));
    if (what === SIZES && isOutageLeft && !isQuick)
      list.open = [...new Set([...list.open, MOST_ANSWERED_GOAL])];
    if (list.open.length === 0 && isQuick) break;
    if (untried.length === 0)
      try {
        await find();
        continue;
      } catch (error) {
        if (!(error instanceof RunLimitError || (isQuick && error instanceof Stopped))) throw error;
      }
    untried.push(what);
  }
  if (list.unmet.length > 0) await findNeededSizes(search);
  if (!isQuick && own.isShort && untried.length === 0) await addCuresOfRun(search);
  const hasNoFix = list.found.length === 0;
  await addUnconditional(search);
  await addBoth(search, isOnTop);
  if (!isOnTop && own.isShort) await addForMessages(search);
  if (!isQuick && own.isShort && untried.length === 0) {
    for (const first of partialFixes(list)) await addOnTop(search, first);
    // One of these pairs may leave only a goal that a third change meets.
    await addBoth(search, true);
    await addBestPair(search);
    await addCheaper(search);
  }
  const cures = await ranked(search);
  const { left } = list;
  // Without a complete search, something may still help.
  const isOutageLeft =
    !isQuick &&
    left.some((goal) => own.isOf("availability", goal)) &&
    cures.every(({ cure }) => 2 * cure.unanswered > own.people("unanswered"));
  if ((hasNoFix || isOutageLeft) && untried.length === 0)
    cures.push(
      ...(await standbysFor(left)).map((one) =>
        hasNoFix ? one : { ...one, cure: { ...one.cure, missed: left } },
      ),
    );
  const hasFix = (goal: string) => cures.some(({ cure }) => cure.goals.includes(goal));
  const refuted = cures
    .filter(
      (found) =>
        !isQuick && found.cure.unconfirmedGoals?.some((goal) => !hasFix(goal)) && !isShown(result, found),
    )
    .map(({ cure }) => `${wordsOf(cure)} (fails with other random numbers)`);
  const isOpen = ({ goals }: ResizeFix) => untried.length > 0 && goals.some((goal) => left.includes(goal));
  return {
    own,
    result,
    cures,
    maybe: list.maybe.filter(isOpen),
    tuned,
    risky,
    left,
    untried,
    tried:
      hasNoFix || (left.length > 0 && !isQuick) || refuted.length > 0
        ? [...refuted, ...(await triedBeside(search, cures))]
        : isQuick
          ? []
          : rejectedParts(list, cures),
  };

  /** Tries many values. For long runs, only for goals without any other fix. */
  async function tryAllValues(): Promise<void> {
    const isFree = ({ cure }: Found) => cure.more.length === 0;
    const isThorough = own.isQuick && !list.found.some(isFree);
    const saving = isThorough ? missed : missed.filter((goal) => list.open.includes(goal));
    if (saving.length === 0 || isQuick) return;
    const sizes = new Set(sizeParametersOf(scenario).map(({ key }) => key));
    const isSetting = ({ path }: NumberParameter) => !sizes.has(path);
    ({ ranges: tuned, risky } = await settings(trials, scenario, { isSetting, saving }));
    list.tried.add("other values of the time-outs, retries, pools or breakers that the scenario has");
    for (const range of tuned) {
      if (range.better === undefined) continue;
      if (await harmsQuietDay(search, range.better.sets, coarse))
        list.tried.add(`${betterValueText(range)} (${HARMFUL_OTHERWISE})`);
      else list.add(range.better.outcome, tunedChange(scenario, range));
    }
  }
}

/** The changes that were tried and are not advised. Without a note, a reader would take a change that helps for useless. */
async function triedBeside(
  { trials, list, isQuick }: CureSearch,
  cures: readonly Found[],
): Promise<string[]> {
  const { tried, partial, sizesTried, own, missed } = list;
  const isAdvised = (what: string) =>
    cures.some(
      ({ cure }) =>
        cure.what === what ||
        changesIn(cure.what ?? "").includes(what) ||
        cure.more.some((size) => what.replace(WITH_POOLS, "").endsWith(` ${size.what}`)),
    );
  const all = [...tried].filter((what) => !isAdvised(what));
  const helpful = new Map(partial.flatMap(({ what, helps }) => (helps.length > 0 ? [[what, helps]] : [])));
  for (const [what, sets] of sizesTried) {
    if (isQuick || cures.length === 0 || !trials.hasRunsToSpare || !all.includes(what)) continue;
    const outcome = await trials.runIfAffordable({ sets, k: own.trial.k, seeds: 1 });
    const helps = [...missed, MOST_ANSWERED_GOAL].filter((goal) => outcome && list.isKept(outcome, goal));
    if (helps.length > 0) helpful.set(what, helps);
  }
  return all.map((what) => {
    const helps = helpful.get(what);
    if (cures.length === 0 || helps === undefined) return what;
    const goals = missed.filter((goal) => helps.includes(goal));
    // Beside "no fix was found", a change that helps with that goal would seem to be its fix.
    const unsure = goals.filter((goal) => list.left.includes(goal));
    if (unsure.length > 0)
      return `${what} (met ${goalsText(unsure)} in a first run, but that was not confirmed)`;
    if (goals.length === 0) return `${what} (reduces the harm)`;
    const isWeaker = list.left.length > 0 || cures.some(({ cure }) => cure.goals.length > goals.length);
    return `${what} (${isWeaker ? "helps only" : "also helps"} with ${goalsText(goals)})`;
  });
}

/** Changes that are advised only together with another one, with the harm that they do alone. The other change would seem needless. */
const rejectedParts = ({ rejected }: CureList, cures: readonly Found[]): string[] =>
  [...rejected].flatMap(([what, text]) =>
    cures.some(({ cure }) => cure.what?.endsWith(` and ${what}`)) ? [text] : [],
  );

/** A change brings goals closer if it leaves less than this share of their distance from their limits. */
const CLOSER = 0.95;

/** Changes to go on from, one without a condition and one with a condition: the change that spares most requests, or else comes closest. */
const partialFixes = ({ found, partial }: CureList): Change[] =>
  [false, true].flatMap((hasCondition): Change | Change[] => {
    const fits = ({ condition }: Pick<Cure, "condition">) => (condition !== undefined) === hasCondition;
    const best = least(
      found.filter(({ cure }) => fits(cure)),
      ({ outcome }) => outcome.people("unanswered") + outcome.people("late"),
    );
    const closest = least(partial.filter(fits), ({ distance }) => distance);
    if (best !== undefined || closest === undefined || !(closest.distance < CLOSER)) return best?.cure ?? [];
    return asChange(closest);
  });

/** The cures of a quick search; none if it runs out of runs. If a search on top of a fix is stopped, that fix is not lost. */
async function quickCures(trials: Trials, isOnTop = false): Promise<readonly Found[]> {
  const found = await cure(trials, trials.scenarioAt([]) as Scenario, true, isOnTop).catch((error) =>
    isOnTop && error instanceof Stopped ? undefined : unlessRunLimit(error),
  );
  return found?.cures ?? [];
}

/** If goals are left, adds the fixes that `hongbao run` finds for them with its one seed. A longer search must not know less. */
async function addCuresOfRun({ trials, list }: CureSearch): Promise<void> {
  const isLeft = (goal: string) =>
    list.left.includes(goal) && !list.found.some(({ outcome }) => outcome.stateOf(goal) === "edge");
  if (!list.missed.some(isLeft)) return;
  for (const { cure, place } of await quickCures(trials.on([], trials.setup.seeds.slice(0, 1)))) {
    if (!cure.goals.some(isLeft)) continue;
    const outcome = await trials.runIfAffordable({
      sets: cure.set,
      k: list.own.trial.k,
      seeds: list.own.seedsAtLimit,
    });
    if (outcome !== undefined) list.add(outcome, cure, { place });
  }
}

/** If goals are left, searches again on top of a change, because two troubles may need two fixes. */
async function addOnTop(search: CureSearch, first: Change): Promise<void> {
  const { list } = search;
  // If all fixes of a goal have a condition, two changes without one are news.
  const onlyIf = list.missed.filter(
    (goal) => !list.found.some(({ cure }) => isPlain(cure) && cure.goals.includes(goal)),
  );
  const left = list.left.length === 0 && isPlain(first) ? onlyIf : list.left;
  if (left.length > 0) await addFor(search, first, left);
}

const isPlain = (change: Change): boolean => change.condition === undefined;

/** Adds a change together with a second one for these goals, which a quick search finds on top of the first one. */
async function addFor(search: CureSearch, first: Change, left: readonly string[]): Promise<void> {
  const { trials, list } = search;
  const isLeft = (goal: string) => left.includes(goal);
  const cures = (await quickCures(trials.on(first.set), true)).filter(
    ({ cure }) => list.left.length > 0 || isPlain(cure),
  );
  const second = greatest(
    cures.filter(({ cure }) => cure.goals.some(isLeft)),
    ({ cure }) => 2 * cure.goals.filter(isLeft).length + Number(cure.condition === undefined),
  );
  if (second === undefined || shareKey(first.set, second.cure.set)) return;
  // The first change may be needless then, and do harm of its own.
  const { own, missed } = list;
  const alone = await trials.runIfAffordable({
    sets: second.cure.set,
    k: own.trial.k,
    seeds: own.seedsAtLimit,
  });
  const isEnough = alone !== undefined && missed.every((goal) => list.isKept(alone, goal));
  if (isEnough && list.add(alone, second.cure, second.way && { way: second.way })) return;
  await addTogether(search, first, second.cure, (outcome) => outcome.goalsThatAre("kept").some(isLeft));
}

/** More answered requests publish more messages. If a queue then loses more of them, adds the fix together with one for the queue. */
async function addForMessages(search: CureSearch): Promise<void> {
  const { own, found } = search.list;
  const lost = own.totalOf("missing");
  const first = found.find(({ cure }) => isPlain(cure))?.cure;
  if (first === undefined || !isClearlyMore(first.missing ?? 0, lost, own.trial.k)) return;
  const second = (await quickCures(search.trials.on(first.set), true)).find(({ cure }) => isPlain(cure));
  const isEnough = (both: TrialOutcome) =>
    both.totalOf("missing") <= lost && first.goals.every((goal) => both.stateOf(goal) === "kept");
  if (second !== undefined) await addTogether(search, first, second.cure, isEnough);
}

/** If no change meets all missed goals, but two share them, tries both together. */
async function addBoth(search: CureSearch, isOnTop: boolean): Promise<void> {
  const { found, missed, areAll } = search.list;
  const cures = found.map(({ cure }) => cure).filter(({ condition }) => condition === undefined);
  if (cures.some(({ goals }) => areAll(goals))) return;
  // Together, two changes may also meet a goal that one of them meets only with some seeds.
  const goalsOf = ({ goals, closeGoals = [], unconfirmedGoals = [] }: Cure) => [
    ...goals,
    ...closeGoals,
    ...unconfirmedGoals,
  ];
  const [first, second] =
    [cures, found.map(({ cure }) => cure)]
      .flatMap((seconds) => cross(cures, seconds))
      .find(([a, b]) => ![a, b].some((one) => areAll(goalsOf(one))) && areAll([a, b].flatMap(goalsOf))) ?? [];
  if (first === undefined || second === undefined) return;
  const before = found.length;
  await addTogether(search, first, second, (outcome) => areAll(outcome.goalsThatAre("kept")));
  // A change that answers more requests also publishes more messages, for which the other change was too small.
  const answering = least([first, second], ({ unanswered }) => unanswered) ?? first;
  const left = missed.filter((goal) => !answering.goals.includes(goal));
  if (found.length === before && !isOnTop) await addFor(search, answering, left);
}

/** If there is no cure without a condition, adds the change without one that spares most requests. */
async function addUnconditional(search: CureSearch): Promise<void> {
  const { trials, list, coarse } = search;
  const { found, sparing, own } = list;
  for (const { changes, sets } of list.isAboutLosses ? sparing : []) {
    if (found.some(({ cure }) => cure.condition === undefined)) return;
    const outcome = await trials.runIfAffordable({ sets, k: own.trial.k, seeds: SEEDS });
    if (outcome === undefined || degradesForGood(outcome, await trials.result())) continue;
    if (!(await harmsQuietDay(search, sets, coarse)))
      list.add(outcome, { what: changesText(changes) }, { place: 0 });
  }
}
