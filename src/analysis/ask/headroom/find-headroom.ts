import { budgetIdOf } from "../../../findings/first-screen/budget-words.ts";
import { REPORTED_MIN } from "../../../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../../../result/derived/losses.ts";
import type { Replication } from "../../../result/figures/figure.ts";
import { unsettledIn } from "../../../result/figures/unsettled.ts";
import type { Overrides } from "../../../result/override-path.ts";
import { limitedQueue } from "../../../run/queues-behind.ts";
import { countsRequests } from "../../../scenario/budgets/counts-requests.ts";
import { limitsOf } from "../../../scenario/budgets/limits-of.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { budgetFigures } from "../../check/figures-of-runs.ts";
import type { Limit } from "../../check/limit.ts";
import { SEEDS } from "../../search/base-run.ts";
import type { GoalState } from "../../search/budgets.ts";
import { findBoundary, twoDigits } from "../../search/limit/boundary.ts";
import { bracketOf } from "../../search/limit/bracket.ts";
import { type LoadLimit, testedLimit } from "../../search/limit/load-limit.ts";
import { searchNear } from "../../search/limit/search.ts";
import { SearchAxis } from "../../search/limit/span.ts";
import { SearchRuns } from "../../search/limit/tested.ts";
import { lossesOfOne, lossLimitsOf } from "../../search/losses.ts";
import { seedsToConfirm, type TrialOutcome } from "../../search/outcome.ts";
import type { Trials } from "../../search/trials.ts";

/** The limit is first estimated at a scale this many times as coarse, to this precision. */
const COARSER = 4;
const GUESSED = 1.1;
/** Loads to try first: up to 8 times the current load, and down to an eighth. */
export const MOST = 8;
const LOADS = { up: [1.2, 1.6, 2.5, 4, MOST], down: [1 / 1.2, 1 / 1.6, 1 / 2.5, 1 / 4, 1 / MOST] };
/** The limit is interpolated between two loads that are this close. */
const BRACKET_SHARE_MAX = 0.03;
/** If several goals are missed above the limit, the two loads are brought closer this many times at most, to find those that are missed first. */
const HALVINGS = 2;

/** Factor between the loads at which an impact without a goal is looked for. */
const UNCOVERED_STEP = 1.25;

/** Share of the load at which a system is run again, to test whether it is at its limit. */
const LOWER = 0.8;
/** At the `LOWER` load, a system at its limit has less than this share of its errors. */
const FEWER = 0.25;

/** Up to this load, the limit itself may be why seeds disagree at the current one. */
const AMPLE = 1.15;

/** The headroom of the load, as a multiple of the current one. */
export interface Room {
  /** Number of runs that confirmed the limit, if some seeds miss a goal by far near it. */
  readonly tippingRuns?: number;
  /** Between the largest load at which all goals are met and the smallest at which one is missed. */
  readonly limit: LoadLimit | undefined;
  /** The goals that are missed at the lowest load that misses any. */
  readonly first?: readonly string[];
  /** Those of them on which seeds disagree well above the limit, too. */
  readonly unclear?: readonly string[];
  /** Goals that chance decides far below the limit, too. */
  readonly close: readonly string[];
  /** A load below the limit that misses goals nevertheless, as with a scaling rule that stops too many servers. */
  readonly gap?: { readonly load: number; readonly missed: readonly string[] };
  /** An impact without a goal at a load that meets the goals, as clauses ("most answers are degraded"), and the lowest tested load with it. */
  readonly uncovered?: { readonly load: number; readonly impacts: readonly UncoveredImpact[] };
  /** An impact without a goal at the current load, if that load meets the goals. */
  readonly uncoveredNow: readonly UncoveredImpact[];
  /** The loads that the answer names, as they were run. */
  readonly shown?: readonly { readonly load: number; readonly outcome: TrialOutcome }[];
  /** The outcome at the lowest load, if it was run. */
  readonly least: TrialOutcome | undefined;
  /** Why there is no verdict at `unsafe`, if that is the reason. */
  readonly why?: string | undefined;
  /** Without a limit: whether all goals are met at the largest load tried, or not even at the smallest. */
  readonly beyond: "most" | "least" | undefined;
  /** Goals that are missed at any load. */
  readonly never: readonly string[];
  /** Goals in `never` that demand a rate of answers. */
  readonly ofRate: readonly string[];
  /** Goals on a rate of answers that are met now, and would limit a search for a lower load. */
  readonly needingLoad: readonly string[];
  /** Goals that a few requests decide, so that any load meets or misses them by chance. */
  readonly byChance: readonly string[];
  /** The goals that decide the limit. */
  readonly judged: readonly string[];
  /** The outcome at the current load. */
  readonly own: TrialOutcome;
}

/** Finds the headroom of a variant of the scenario, without the goals in `close`. */
export async function roomOf(
  trials: Trials,
  scenario: Scenario,
  also: Overrides,
  close: readonly string[] = [],
): Promise<Room> {
  const { load: ownLoad = 1 } = scenario.traffic;
  const { k: asked } = trials.setup.window;
  const trialAt = (x: number, k: number, seeds: number) => {
    const overrides = x === 1 ? also : [...also, `traffic.load=${textOf(x * ownLoad)}`];
    return { overrides, k, seeds };
  };
  const first = await trials.runOne(trialAt(1, asked, 1));
  const isGood = first.goalsThatAre("missed").length === 0;
  const until = lossesOfOne(first.goalsThatAre("missed"), scenario, first);
  const own = isGood ? first : await trials.runOne({ ...trialAt(1, asked, SEEDS), until });
  const missed = own.goalsThatAre("missed");
  const [least] = missed.length === 0 ? [] : await trials.run([trialAt(1 / MOST, asked, SEEDS)]);
  const never = missed.filter((goal) => least?.stateOf(goal) === "missed");
  // Less load is no easier for a goal on the rate of answers.
  const ofRate = never.filter((goal) => figureOf(goal, scenario) === "goodput");
  const ofFew = [...own.readings.keys()].filter(
    (goal) => !never.includes(goal) && isDecidedByFew(goal, scenario, own),
  );
  // A few losses that end at a slightly lower load are no chance: the current load is at the limit.
  const [lower] = ofFew.length === 0 ? [] : await trials.run([trialAt(LOWER, asked, own.seedsAtLimit)]);
  const isAtLimit =
    lower !== undefined && lower.affectedCount("unanswered") < FEWER * own.affectedCount("unanswered");
  const byChance = ofFew.filter((goal) => !isAtLimit || lower.stateOf(goal) !== "kept");
  const needingLoad = (least?.goalsThatAre("missed") ?? []).filter(
    (goal) => !missed.includes(goal) && figureOf(goal, scenario) === "goodput",
  );
  const leftOut = [...never, ...needingLoad, ...byChance, ...close, ...own.goalsThatAre("unseen")].map((id) =>
    budgetIdOf({ id }),
  );
  const limits = limitsOf(scenario).filter(({ id }) => !leftOut.includes(id));
  const judged = [...own.readings.keys()].filter((id) =>
    limits.some((limit) => limit.id === budgetIdOf({ id }) && limit.severity === "error"),
  );
  const uncoveredNow = missed.length === 0 ? uncoveredImpact(scenario, own) : [];
  const known = { never, ofRate, needingLoad, byChance, close, judged, own, least, uncoveredNow };
  if (judged.length === 0) return { ...known, limit: undefined, beyond: undefined };

  const runsAt = (k: number, limits: readonly Limit[], isComplete = false) =>
    new SearchRuns(spanOf(1 / MOST, MOST), limits, Number.POSITIVE_INFINITY, async (wanted) => {
      const outcomes = await trials.run(
        wanted.map(({ x, seeds }) => {
          const losses = lossLimitsOf(scenario, own, x).filter(({ goal }) =>
            limits.some(({ id }) => id === goal),
          );
          return { ...trialAt(x, k, seeds), until: isComplete ? [] : losses };
        }),
      );
      return outcomes.map(({ replications }) => [...replications]);
    });
  const k = own.isQuick ? asked : COARSER * asked;
  const coarse = await trials.runOne(trialAt(1, k, 1));
  const seenAlike = limits.filter(({ id }) => coarse.stateOf(id) === own.stateOf(id));
  const guess = await guessed(runsAt(k, seenAlike));
  const tested = runsAt(asked, limits);
  const found = await searchNear(tested, guess, { seeds: SEEDS, close: BRACKET_SHARE_MAX });
  const outcomeAt = async (x: number, seeds: number) => trials.runOne(trialAt(x, asked, seeds));
  const uncoveredBelow = async (load: number): Promise<NonNullable<Room["uncovered"]>> => {
    const impacts = uncoveredImpact(scenario, await outcomeAt(load, 1)).filter(
      (impact) => !uncoveredNow.some((now) => now.kind === impact.kind && now.of.join() === impact.of.join()),
    );
    const next = Math.max(1, twoDigits(load / UNCOVERED_STEP));
    const lower = impacts.length > 0 && load > 1 ? await uncoveredBelow(next) : undefined;
    return lower !== undefined && lower.impacts.length >= impacts.length ? lower : { load, impacts };
  };
  const confirming: TrialOutcome[] = [];
  const goalsOtherThan = async (state: GoalState, goals: readonly string[], x: number, seeds: number) => {
    const outcome = await outcomeAt(x, seeds);
    confirming.push(outcome);
    return goals.filter((goal) => ![state, "unseen"].includes(outcome.stateOf(goal)));
  };
  const easier = judged.filter((goal) => figureOf(goal, scenario) !== "goodput");
  // Headroom promises the current load, too, which only one seed may have run.
  const hasHeadroom = found === "all hold" || (typeof found !== "string" && found.good > AMPLE);
  const unclearNow = hasHeadroom ? await goalsOtherThan("kept", easier, 1, own.seedsAtLimit) : [];
  if (unclearNow.length > 0) return roomOf(trials, scenario, also, [...close, ...unclearNow]);
  if (typeof found === "string") {
    const first = tested.broken(1 / MOST).map(({ id }) => id);
    if (found === "all hold")
      return {
        ...known,
        limit: undefined,
        beyond: "most",
        shown: [{ load: MOST, outcome: await outcomeAt(MOST, 1) }],
        uncovered: await uncoveredBelow(MOST),
      };
    const [least] = await trials.run([trialAt(1 / MOST, asked, SEEDS)]);
    return { ...known, first, least, limit: undefined, beyond: "least" };
  }
  const bracket = bracketOf(tested, found.good, found.bad);
  // A run that ends early shows only one missed goal.
  const complete = runsAt(asked, limits, true);
  const bad = await lowestMiss(complete, found);
  const broken = complete.breaks(bad) ? complete.broken(bad) : tested.broken(found.bad);
  const brokenFirst = broken.map(({ id }) => id);
  const whyOpen = (runs: readonly Replication[]) =>
    unsettledIn(budgetFigures(runs, brokenFirst[0] ?? ""))?.why;
  const isOpen = whyOpen(complete.replications(bad)) !== undefined;
  // There is no figure to interpolate to if a queue grows without limit.
  const sure = Math.floor(100 * bracket.good) / 100;
  const near = isOpen
    ? { ...bracket, at: sure, low: Math.min(bracket.low, sure), error: undefined }
    : bracket;
  const seedsAbove = near.error === undefined ? own.seedsAtLimit : SEEDS;
  const seedsBelow = seedsToConfirm(own, trials.hasRunsToSpare ? [await outcomeAt(found.bad, SEEDS)] : []);
  const {
    limit: wide,
    unclearBelow,
    unclear,
  } = await testedLimit({ ...near, low: Math.max(1 / MOST, near.low) }, found.bad, {
    unmet: (x) => goalsOtherThan("kept", easier, x, seedsBelow),
    unmissed: (x) => goalsOtherThan("missed", brokenFirst, x, seedsAbove),
  });
  if (unclearBelow.length > 0) return roomOf(trials, scenario, also, [...close, ...unclearBelow]);
  // A miss just above the current load would leave open what the user's own run has shown.
  const isMissedNow =
    (wide.about ?? 0) < 1 &&
    wide.safe < 1 &&
    brokenFirst.every((goal) => [...missed, ...own.missedInRun].includes(goal));
  const limit = isMissedNow ? { ...wide, unsafe: Math.min(1, wide.unsafe) } : wide;
  const unclearAbove =
    limit.unsafe < wide.unsafe ? brokenFirst.filter((goal) => !missed.includes(goal)) : unclear;
  const above = await outcomeAt(limit.unsafe, seedsAbove);
  const why = brokenFirst.some((goal) => above.missedInRun.includes(goal))
    ? undefined
    : whyOpen(above.replications);
  // The search has tried the loads from the current one upwards, but not those far below.
  const half = twoDigits(Math.min(1, limit.low) / 2);
  const missedBy = async (seeds: number) =>
    (await outcomeAt(half, seeds)).goalsThatAre("missed").filter((goal) => easier.includes(goal));
  const missedBelow = limit.at < 1 && (await missedBy(1)).length > 0 ? await missedBy(SEEDS) : [];
  return {
    ...known,
    limit,
    first: brokenFirst,
    unclear: unclearAbove,
    why,
    beyond: undefined,
    uncovered: await uncoveredBelow(limit.safe),
    shown: [
      { load: limit.safe, outcome: await outcomeAt(limit.safe, 1) },
      { load: limit.unsafe, outcome: above },
    ],
    ...(seedsBelow > own.seedsAtLimit &&
      confirming.some(({ isTipping }) => isTipping) && { tippingRuns: seedsBelow }),
    ...(missedBelow.length > 0 && { gap: { load: half, missed: missedBelow } }),
  };
}

function uncoveredImpact({ budgets, requests = {} }: Scenario, outcome: TrialOutcome): UncoveredImpact[] {
  const { late = {}, messages = 0 } = outcome.peopleBySeed[0] ?? {};
  const least = Math.max(REPORTED_MIN * outcome.trial.k, LOSS_SHARES.some * messages);
  const hasGoal = (queue: string) => budgets.some((budget) => limitedQueue(budget) === queue);
  const queues = Object.keys(late).filter((queue) => (late[queue] ?? 0) > least && !hasGoal(queue));
  const isDegraded = outcome.totalOf("degraded") > LOSS_SHARES.most * outcome.affectedCount("asked");
  const steps = Object.keys(requests);
  const isNoticed = outcome.goalsThatAre("missed").some((goal) => outcome.isOf("availability", goal));
  // A goal on all requests hides the losses of a rare kind.
  const failing = steps.filter(
    (step) =>
      steps.length > 1 &&
      !isNoticed &&
      requests[step]?.core !== false &&
      outcome.affectedCount("unanswered", step) >=
        Math.max(REPORTED_MIN * outcome.trial.k, LOSS_SHARES.many * outcome.affectedCount("asked", step)) &&
      !budgets.some((budget) => countsRequests(budget) && String(budget.steps) === step),
  );
  const areMost = failing.every(
    (step) =>
      outcome.affectedCount("unanswered", step) > LOSS_SHARES.most * outcome.affectedCount("asked", step),
  );
  const impacts: UncoveredImpact[] = [];
  if (failing.length > 0) impacts.push({ kind: "unanswered", of: failing, areMost });
  if (queues.length > 0) impacts.push({ kind: "late", of: queues });
  if (isDegraded) impacts.push({ kind: "degraded", of: [] });
  return impacts;
}

/** An impact that misses no goal. */
export interface UncoveredImpact {
  readonly kind: "unanswered" | "late" | "degraded";
  /** The kinds of requests, or the queues. */
  readonly of: readonly string[];
  readonly areMost?: boolean;
}

const figureOf = (goal: string, { budgets }: Scenario) =>
  budgets.find(({ id }) => id === budgetIdOf({ id: goal }))?.figure;

const isDecidedByFew = (goal: string, scenario: Scenario, own: TrialOutcome): boolean =>
  figureOf(goal, scenario) === "availability" &&
  (own.stateOf(goal) !== "kept" || own.isClose(goal)) &&
  own.unsettled === undefined &&
  own.affectedCount("unanswered") > 0 &&
  own.affectedCount("unanswered") < REPORTED_MIN * own.trial.k;

/** A load that misses a single goal, if there is one between these two, or else the lowest tested one that misses any. */
async function lowestMiss(
  tested: SearchRuns,
  { good, bad }: { readonly good: number; readonly bad: number },
): Promise<number> {
  let met = good;
  let missed = bad;
  await tested.test([bad], SEEDS);
  for (let i = 0; i < HALVINGS && tested.broken(missed).length > 1; i++) {
    const middle = tested.span.middle(met, missed);
    await tested.test([middle], SEEDS);
    if (tested.breaks(middle)) missed = middle;
    else met = middle;
  }
  return missed;
}

/** Estimates the limit: upwards if all goals are met at the current load, else downwards. */
async function guessed(tested: SearchRuns): Promise<number> {
  const isHeld = async (x: number) => {
    await tested.test([x], 1);
    return tested.holds(x);
  };
  const { holds, fails } = await findBoundary(await isHeld(1), isHeld, { ...LOADS, close: GUESSED });
  return Math.sqrt((holds ?? 1 / MOST) * (fails ?? MOST));
}

const textOf = (load: number): string => String(Number(load.toPrecision(4)));

function spanOf(low: number, high: number): SearchAxis {
  return new SearchAxis({ low, high, step: undefined, whole: false, text: textOf });
}
