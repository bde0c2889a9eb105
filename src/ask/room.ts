import { budgetFigures } from "../check/figures-of-runs.ts";
import { isJudged, type Limit } from "../check/limit.ts";
import { unsettledIn } from "../result/figures/unsettled.ts";
import type { AnswerFinding } from "../result/findings/answer-text.ts";
import { budgetIdOf } from "../result/first/goal-words.ts";
import { listText } from "../result/listed.ts";
import { REPORTED_MIN } from "../result/loss-windows.ts";
import { factorText, percentText } from "../result/number-text.ts";
import { limitsOf } from "../scenario/budgets/limits-of.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { type AnswerDetails, type Experiment, testedAt } from "./answer-details.ts";
import { SEEDS } from "./base-run.ts";
import { type Bracket, bracketOf } from "./limit/bracket.ts";
import { findEdge } from "./limit/edge.ts";
import { searchNear } from "./limit/search.ts";
import { SearchAxis } from "./limit/span.ts";
import { SearchRuns } from "./limit/tested.ts";
import { lossesOf, lossesOfOne } from "./losses.ts";
import type { TrialOutcome } from "./outcome.ts";
import type { Overrides } from "./overrides.ts";
import { faultsUnderSuspicion } from "./suspects.ts";
import type { Trials } from "./trials.ts";

/** The limit is first estimated at a scale this many times as coarse, to this precision. */
const COARSER = 4;
const GUESSED = 1.1;
/** Loads to try first: up to 8 times the current load, and down to an eighth. */
const MOST = 8;
const LOADS = { up: [1.2, 1.6, 2.5, 4, MOST], down: [1 / 1.2, 1 / 1.6, 1 / 2.5, 1 / 4, 1 / MOST] };
/** The limit is interpolated between two loads that are this close. */
const CLOSE = 0.03;
/** If several goals are missed above the limit, the two loads are brought closer this many times at most, to find those that are missed first. */
const HALVINGS = 2;

/** A limit this close to the current load counts as equal. */
const NEAR = 0.05;
/** A limit whose interval is wider than this share is shown as a range. */
const ROUGH = 0.1;

/** The headroom of the load, as a multiple of the current one. */
interface Room {
  /** Between the largest load at which all goals are met and the smallest at which one is missed. */
  readonly limit: Bracket | undefined;
  /** The goals that are missed at the lowest load that misses any. */
  readonly first?: readonly string[];
  /** Why there is no verdict beyond the limit, if that is the reason. */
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
  /** The outcome at the current load. */
  readonly own: TrialOutcome;
}

/** How much the load can grow, with the scenario's faults, and without them if there are any. */
export async function answer({ trials, scenario }: Experiment): Promise<AnswerDetails> {
  const { fromMs, toMs } = trials.setup.window;
  const faults = faultsUnderSuspicion(scenario, fromMs, toMs).flatMap(({ sets }) => sets);
  const [as, without] = await Promise.all([
    roomOf(trials, scenario, []),
    faults.length === 0 ? undefined : roomOf(trials, scenario, faults),
  ]);
  const warnings = scenario.budgets.flatMap(({ id, severity }) => (severity === "warn" ? [`“${id}”`] : []));
  const apart =
    warnings.length === 0
      ? []
      : [`apart from ${listText(warnings)}, which only ${warnings.length === 1 ? "warns" : "warn"}`];
  const [unseen = [], unseenWithout = []] = [as, without].map((room) => room?.own.goalsThatAre("unseen"));
  return {
    tone: toneOf(as),
    findings: [
      ...findingsOf(as, apart[0]),
      ...(without === undefined ? [] : findingsOf(without, ["without the faults", ...apart].join(", and "))),
      { kind: "unseen", all: unseen },
      {
        kind: "unseen",
        tried: " without the faults",
        all: unseenWithout.filter((goal) => !unseen.includes(goal)),
      },
    ],
    tries: [
      { what: "as it was", outcome: as.own },
      ...(without === undefined ? [] : [{ what: "without its faults", outcome: without.own }]),
    ],
    more: { room: { as: roomData(as), without: without === undefined ? null : roomData(without) } },
  };
}

async function roomOf(trials: Trials, scenario: Scenario, also: Overrides): Promise<Room> {
  const { load: ownLoad = 1 } = scenario.traffic;
  const { k: asked } = trials.setup.window;
  const trialAt = (x: number, k: number, seeds: number) => {
    const sets = x === 1 ? also : [...also, `traffic.load=${textOf(x * ownLoad)}`];
    return { sets, k, seeds };
  };
  const first = (await trials.run([trialAt(1, asked, 1)])) as [TrialOutcome];
  const isGood = first[0].goalsThatAre("missed").length === 0;
  const until = lossesOfOne(first[0].goalsThatAre("missed"), scenario, first[0]);
  const [own] = isGood
    ? first
    : ((await trials.run([{ ...trialAt(1, asked, SEEDS), until }])) as [TrialOutcome]);
  const missed = own.goalsThatAre("missed");
  const [least] = missed.length === 0 ? [] : await trials.run([trialAt(1 / MOST, asked, 1)]);
  const never = missed.filter((goal) => least?.stateOf(goal) === "missed" && !least.isClose(goal));
  // Less load is no easier for a goal on the rate of answers.
  const ofRate = never.filter((goal) => figureOf(goal, scenario) === "goodput");
  const byChance = [...own.readings.keys()].filter(
    (goal) => !never.includes(goal) && isDecidedByFew(goal, scenario, own),
  );
  const needingLoad = (least?.goalsThatAre("missed") ?? []).filter(
    (goal) => !missed.includes(goal) && figureOf(goal, scenario) === "goodput",
  );
  const known = { never, ofRate, needingLoad, byChance, own };
  const leftOut = [...never, ...needingLoad, ...byChance, ...own.goalsThatAre("unseen")].map((id) =>
    budgetIdOf({ id }),
  );
  const limits = limitsOf(scenario).filter(({ id }) => !leftOut.includes(id));
  if (!limits.some((limit) => limit.severity === "error" && isJudged(limit)))
    return { ...known, limit: undefined, beyond: undefined };

  const runsAt = (k: number, limits: readonly Limit[], isComplete = false) =>
    new SearchRuns(spanOf(1 / MOST, MOST), limits, Number.POSITIVE_INFINITY, async (wanted) => {
      const outcomes = await trials.run(
        wanted.map(({ x, seeds }) => {
          const losses = lossesOf(scenario, own, x).filter(({ goal }) =>
            limits.some(({ id }) => id === goal),
          );
          return { ...trialAt(x, k, seeds), until: isComplete ? [] : losses };
        }),
      );
      return outcomes.map(({ replications }) => [...replications]);
    });
  const k = own.isQuick ? asked : COARSER * asked;
  const [coarse] = (await trials.run([trialAt(1, k, 1)])) as [TrialOutcome];
  const seenAlike = limits.filter(({ id }) => coarse.stateOf(id) === own.stateOf(id));
  const guess = await guessed(runsAt(k, seenAlike));
  const tested = runsAt(asked, limits);
  const found = await searchNear(tested, guess, { seeds: SEEDS, close: CLOSE });
  if (typeof found === "string") {
    const first = tested.broken(1 / MOST).map(({ id }) => id);
    return { ...known, first, limit: undefined, beyond: found === "all hold" ? "most" : "least" };
  }
  const bracket = bracketOf(tested, found.good, found.bad);
  // A run that ends early shows only one missed goal.
  const complete = runsAt(asked, limits, true);
  const bad = await lowestMiss(complete, found);
  const brokenFirst = complete.broken(bad).map(({ id }) => id);
  const open = unsettledIn(budgetFigures(complete.replications(bad), brokenFirst[0] ?? ""));
  // There is no figure to interpolate to if a queue grows without limit.
  const sure = Math.floor(100 * bracket.good) / 100;
  const limit = open === undefined ? bracket : { ...bracket, at: sure, low: Math.min(bracket.low, sure) };
  return { ...known, limit, first: brokenFirst, why: open?.why, beyond: undefined };
}

const figureOf = (goal: string, { budgets }: Scenario) =>
  budgets.find(({ id }) => id === budgetIdOf({ id: goal }))?.figure;

const isDecidedByFew = (goal: string, scenario: Scenario, own: TrialOutcome): boolean =>
  figureOf(goal, scenario) === "availability" &&
  (own.stateOf(goal) !== "kept" || own.isClose(goal)) &&
  own.people("unanswered") > 0 &&
  own.people("unanswered") < REPORTED_MIN * own.trial.k;

/** A load that misses a single goal, if there is one between these two, or else the lowest tested one that misses any. */
async function lowestMiss(
  tested: SearchRuns,
  { good, bad }: { readonly good: number; readonly bad: number },
): Promise<number> {
  let [met, missed] = [good, bad];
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
  const { holds, fails } = await findEdge(await isHeld(1), isHeld, { ...LOADS, close: GUESSED });
  return Math.sqrt((holds ?? 1 / MOST) * (fails ?? MOST));
}

const textOf = (load: number): string => String(Number(load.toPrecision(4)));

function spanOf(low: number, high: number): SearchAxis {
  return new SearchAxis({ low, high, step: undefined, whole: false, text: textOf });
}

function toneOf({ never, byChance, limit, beyond }: Room): AnswerDetails["tone"] {
  if (never.length > 0) return "bad";
  if (byChance.length > 0) return "warn";
  if (limit === undefined) return beyond === "most" ? "good" : "bad";
  return isAtOwn(limit) ? "warn" : limit.at >= 1 ? "good" : "bad";
}

/** Goals that are missed at any load, then the limit of the others. */
function findingsOf(
  { never, ofRate, needingLoad, byChance, limit, first = [], beyond, why, own }: Room,
  given?: string,
): AnswerFinding[] {
  const common = {
    kind: "limit",
    ...(given && { given }),
    isOfOthers: never.length + needingLoad.length + byChance.length + own.goalsThatAre("unseen").length > 0,
  } as const;
  const least = "even at an eighth of the current load";
  const isMetNow = first.length > 0 && first.every((goal) => own.stateOf(goal) === "kept");
  const atAny = never.filter((goal) => !ofRate.includes(goal));
  return [
    ...(atAny.length === 0 ? [] : [{ ...common, fails: { at: least, missed: atAny } }]),
    ...(ofRate.length === 0 ? [] : [{ ...common, fails: { at: "at the current load", missed: ofRate } }]),
    ...(byChance.length === 0
      ? []
      : [
          { ...common, fails: { at: "at the current load", missed: [], undecided: byChance } },
          { kind: "byChance", all: byChance } as const,
        ]),
    ...(beyond === "least"
      ? [
          // A low load may have too few requests for a verdict.
          {
            ...common,
            fails:
              first.length > 0
                ? {
                    at: isMetNow ? "at an eighth of the current load, though not at the current one" : least,
                    missed: first,
                  }
                : testedAt("at the current load", own),
          },
        ]
      : []),
    ...(beyond === "most" ? [{ ...common, holds: `even at ${MOST} times the current load` }] : []),
    ...(limit === undefined
      ? []
      : [
          {
            ...{ ...common, holds: limitWords(limit) },
            ...(first.length > 0 && { fails: { at: "above that", missed: first, ...(why && { why }) } }),
          },
        ]),
    { kind: "needingLoad", all: needingLoad },
  ];
}

/** Whether the limit may be on either side of the current load. */
const isAtOwn = ({ at, low, high }: Pick<Bracket, "at" | "low" | "high">): boolean =>
  low < 1 && high > 1 && Math.abs(at - 1) < NEAR;

/** "with about 17 % more load", "at up to about 91 % of the current load"; if it is less certain, "with 27 to 46 % more load". */
function limitWords({ at, low, high }: Bracket): string {
  const percent = (share: number) => percentText(share, 2);
  const times = (factor: number) => factorText(Math.max(0, factor), 2);
  if (isAtOwn({ at, low, high })) return "up to about the current load";
  if (high - low > ROUGH * at)
    return low > 1 && high < 2
      ? `with ${percent(low - 1).replace(/ %$/, "")} to ${percent(high - 1)} more load`
      : `at up to ${times(low)} to ${times(high)} times the current load`;
  if (at < 1) return `at up to about ${percent(at)} of the current load`;
  return at < 2
    ? `with about ${percent(at - 1)} more load`
    : `at up to about ${times(at)} times the current load`;
}

const roomData = ({ limit, first = [], never }: Room) => ({
  ...{ factor: limit?.at ?? null, low: limit?.low ?? null, high: limit?.high ?? null },
  ...{ first: first[0] ?? null, never: [...never] },
});
