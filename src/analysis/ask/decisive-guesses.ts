import type { Overrides } from "../../result/override-path.ts";
import { pathOf } from "../../result/override-path.ts";
import { type NumberParameter, numberParametersOf } from "../../scenario/reasoning/parameters/dials.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { hasOnlyCustomRequests } from "../../scenario/steps.ts";
import { SEEDS } from "../search/base-run.ts";
import { type Screen, screenOf } from "../search/coarse-scale.ts";
import { withManySeeds } from "../search/doubts.ts";
import { lossLimitsOf } from "../search/losses.ts";
import { reducedImpacts, type TrialOutcome } from "../search/outcome.ts";
import type { Trials } from "../search/trials.ts";

/** Each guess is multiplied and divided by this factor. */
const FACTOR_MAX = 2;
/** Precision of the smallest decisive change, as a factor. */
const BRACKET_RATIO_MAX = 1.05;
/** Number of guesses whose change is confirmed at the scenario's own scale. */
const CONFIRMED_MAX = 5;
/** If a change is not confirmed, its factor is raised to this power. */
const WIDENING_POWER = 1.5;
/** Number of changes that are run together. */
const BATCH_SIZE = 32;
/** Runs reserved to find the smallest changes and confirm them. */
const RESERVED_RUNS = 150;

/** A guess, multiplied or divided by `factor`. */
interface Change {
  readonly parameter: NumberParameter;
  readonly isIncrease: boolean;
  /** Above 1 in either direction. */
  readonly factor: number;
  /** A smaller factor that is known to change no verdict. */
  readonly safeFactor: number;
}

/** The smallest change of a guess that changes the verdict on some budgets. */
export interface DecisiveChange extends Change {
  /** The changed value in words. */
  readonly text: string;
  readonly overrides: Overrides;
  readonly budgets: readonly string[];
  readonly outcome: TrialOutcome;
}

export interface GuessSearch {
  readonly unchanged: TrialOutcome;
  /** The coarse scale of the search (`k`), the unchanged run at that scale (`as`), and the budgets that it can judge (`goals`). */
  readonly screen: Screen;
  /** The smallest change first. The first few are confirmed. */
  readonly decisive: readonly DecisiveChange[];
  /** The keys of guesses that change a verdict with the first seed, but not clearly, or not with all seeds. */
  readonly unsure: readonly string[];
  /** The keys of guesses that change no verdict. */
  readonly indecisive: readonly string[];
  /** Numbers of guesses: all, those that were not tried to save time, and those that do not change the run at all. */
  readonly counts: { readonly all: number; readonly untried: number; readonly withoutEffect: number };
}

interface TriedChange {
  readonly change: Change;
  readonly outcome: TrialOutcome;
}

/** Runs changes at the coarse scale. */
interface CoarseRuns {
  readonly run: (changes: readonly Change[], seeds: number) => Promise<TriedChange[]>;
  readonly canAfford: (changes: readonly Change[]) => Promise<boolean>;
  readonly changesVerdict: (tried: TriedChange) => boolean;
}

/**
 * A *guess* is a number in the scenario that is assumed rather than known or chosen, such as a service time. Doubles and halves each guess
 * alone, in cheap runs. Where that changes a verdict, bisects for the smallest such change, and confirms the few smallest at the full scale.
 */
export async function findDecisiveGuesses(trials: Trials, scenario: Scenario): Promise<GuessSearch> {
  const unchanged = await trials.runOne({ overrides: [], k: trials.setup.window.k, seeds: SEEDS });
  const screen = await screenOf(trials, unchanged);
  const coarse = coarseRuns(trials, scenario, unchanged, screen);
  const changes = widestChanges(trials, scenario);
  const tried = await tryWhileAffordable(coarse, changes);

  const suspected = tried.filter(coarse.changesVerdict).map(({ change }) => change);
  const repeated = (await coarse.run(suspected, SEEDS))
    .filter(coarse.changesVerdict)
    .map(({ change }) => change);
  const pending = await smallestFirst(trials, coarse, repeated);
  const decisive: DecisiveChange[] = [];
  while (decisive.length < CONFIRMED_MAX && pending.length > 0) {
    const batch = pending.splice(0, CONFIRMED_MAX - decisive.length);
    const confirmed = await Promise.all(
      batch.map((change) => confirm(trials, change, unchanged, screen.goals)),
    );
    decisive.push(...confirmed.filter((change) => change !== undefined));
  }
  decisive.sort((a, b) => a.factor - b.factor);
  for (const { change, outcome } of await coarse.run(pending, 1))
    decisive.push(decisiveChange(change, outcome, changedVerdicts(outcome, screen.as, screen.goals)));

  const meetsAnotherBudget = ({ outcome }: TriedChange) =>
    screen.goals.some((budget) => outcome.stateOf(budget) === "kept" && screen.as.stateOf(budget) !== "kept");
  const doubtful = guessesOf([...suspected, ...tried.filter(meetsAnotherBudget).map(({ change }) => change)]);
  const untried = guessesOf(changes.slice(tried.length));
  const fullyTried = guessesOf(changes).filter((guess) => !untried.includes(guess));
  const withEffect = guessesOf(
    tried.filter(({ outcome }) => !outcome.isSameAs(screen.as)).map(({ change }) => change),
  );
  return {
    unchanged,
    screen,
    decisive,
    unsure: keysExcept(doubtful, guessesOf(decisive)),
    indecisive: keysExcept(fullyTried, doubtful),
    counts: {
      all: fullyTried.length + untried.length,
      untried: untried.length,
      withoutEffect: keysExcept(fullyTried, withEffect).length,
    },
  };
}

const guessesOf = (changes: readonly Change[]): NumberParameter[] => [
  ...new Set(changes.map(({ parameter }) => parameter)),
];

const keysExcept = (guesses: readonly NumberParameter[], excluded: readonly NumberParameter[]): string[] =>
  guesses.filter((guess) => !excluded.includes(guess)).map(({ path }) => path);

function coarseRuns(trials: Trials, scenario: Scenario, unchanged: TrialOutcome, screen: Screen): CoarseRuns {
  // A run ends early once it has too many errors for a budget that is met now.
  const until = lossLimitsOf(scenario, unchanged).filter(({ goal }) => unchanged.stateOf(goal) === "kept");
  const trialsOf = (changes: readonly Change[], seeds: number) =>
    changes.map((change) => ({ overrides: overridesOf(change), k: screen.k, seeds, until }));
  return {
    run: async (changes, seeds) => {
      const outcomes = await trials.run(trialsOf(changes, seeds));
      return changes.map((change, i) => ({ change, outcome: outcomes[i] as TrialOutcome }));
    },
    canAfford: (changes) => trials.affords(trialsOf(changes, 1), RESERVED_RUNS),
    changesVerdict: ({ outcome }) => changedVerdicts(outcome, screen.as, screen.goals).length > 0,
  };
}

/** Each guess doubled and halved, where the scenario stays valid. */
function widestChanges(trials: Trials, scenario: Scenario): Change[] {
  return guessesIn(scenario)
    .flatMap((parameter) =>
      [true, false].map((isIncrease) => ({ parameter, isIncrease, factor: FACTOR_MAX, safeFactor: 1 })),
    )
    .filter((change) => overridesOf(change).length > 0 && trials.isValid(overridesOf(change)));
}

/** The first batch always runs. */
async function tryWhileAffordable(coarse: CoarseRuns, changes: readonly Change[]): Promise<TriedChange[]> {
  const tried: TriedChange[] = [];
  while (tried.length < changes.length) {
    const batch = changes.slice(tried.length, tried.length + BATCH_SIZE);
    if (tried.length > 0 && !(await coarse.canAfford(batch))) break;
    tried.push(...(await coarse.run(batch, 1)));
  }
  return tried;
}

/** Bisects the factors of all changes side by side, and sorts by them. A change is left as it is once it cannot be among the first few. */
async function smallestFirst(
  trials: Trials,
  coarse: CoarseRuns,
  changes: readonly Change[],
): Promise<Change[]> {
  const ranked = firstOfEachGuess(changes.toSorted((a, b) => a.factor - b.factor));
  const factorToBeat = ranked[CONFIRMED_MAX - 1]?.factor ?? FACTOR_MAX;
  const halfway = (change: Change) => ({ ...change, factor: Math.sqrt(change.safeFactor * change.factor) });
  const imprecise = changes.filter(
    (change) =>
      change.safeFactor < factorToBeat &&
      change.factor / change.safeFactor > BRACKET_RATIO_MAX &&
      trials.isValid(overridesOf(halfway(change))),
  );
  if (imprecise.length === 0) return ranked;
  const midpoints = await coarse.run(imprecise.map(halfway), 1);
  const narrowed = midpoints.map((midpoint, i) =>
    coarse.changesVerdict(midpoint)
      ? midpoint.change
      : { ...(imprecise[i] as Change), safeFactor: midpoint.change.factor },
  );
  return smallestFirst(trials, coarse, [
    ...changes.filter((change) => !imprecise.includes(change)),
    ...narrowed,
  ]);
}

/** Shares of one whole change the same keys, and so count as one guess. */
function firstOfEachGuess(changes: readonly Change[]): Change[] {
  const changedKeys = changes.map((change) => overridesOf(change).map(pathOf).sort().join());
  return changes.filter((_, i) => changedKeys.indexOf(changedKeys[i] as string) === i);
}

/** Confirms a change at the scenario's own scale with several seeds, and if necessary a larger one; undefined if even the largest changes no verdict. */
async function confirm(
  trials: Trials,
  change: Change,
  unchanged: TrialOutcome,
  judged: readonly string[],
): Promise<DecisiveChange | undefined> {
  let outcome = await trials.runOne({ overrides: overridesOf(change), k: unchanged.trial.k, seeds: SEEDS });
  const meetsAnotherBudget = changedVerdicts(outcome, unchanged, judged).some(
    (budget) => outcome.stateOf(budget) === "kept",
  );
  if (meetsAnotherBudget) outcome = await withManySeeds(trials, unchanged, outcome);
  const budgets = changedVerdicts(outcome, unchanged, judged);
  if (budgets.length > 0) return decisiveChange(change, outcome, budgets);
  if (change.factor >= FACTOR_MAX) return undefined;
  const larger = { ...change, factor: Math.min(FACTOR_MAX, change.factor ** WIDENING_POWER) };
  const next = trials.isValid(overridesOf(larger)) ? larger : { ...change, factor: FACTOR_MAX };
  return confirm(trials, next, unchanged, judged);
}

const changedValue = ({ parameter, isIncrease, factor }: Change) =>
  parameter.times(isIncrease ? factor : 1 / factor);

const overridesOf = (change: Change): Overrides => changedValue(change)?.overrides ?? [];

function decisiveChange(change: Change, outcome: TrialOutcome, budgets: readonly string[]): DecisiveChange {
  const { text = "", overrides = [] } = changedValue(change) ?? {};
  return { ...change, text, overrides, outcome, budgets };
}

/** The budgets that have become missed, or clearly met. */
function changedVerdicts(outcome: TrialOutcome, before: TrialOutcome, budgets: readonly string[]): string[] {
  // More errors can meet a budget on latency or lag, because failed requests are not slow and publish no messages. That does not count.
  const hasMoreErrors = reducedImpacts(outcome, before).includes("unanswered");
  return budgets.filter((budget) => {
    const state = outcome.stateOf(budget);
    const isClearlyMet = state === "kept" && !outcome.isClose(budget) && !hasMoreErrors;
    return (isClearlyMet || state === "missed") && state !== before.stateOf(budget);
  });
}

type Section = keyof Scenario;

/** Sections with facts of the scenario and decisions of a team. */
const KNOWN_SECTIONS: readonly Section[] = ["run", "traffic", "faults", "actions", "costs"];
const USER_SECTIONS: readonly Section[] = ["population", "carriers", "regions", "requests"];

/** The guesses of a scenario, those first that decide budgets most often: about users, then the sizes of components. */
function guessesIn(scenario: Scenario): NumberParameter[] {
  const rankOf = ({ path, role }: NumberParameter) => {
    if (isIn(path, USER_SECTIONS)) return 0;
    return role === "size" || role === "room" ? 1 : 2;
  };
  return numberParametersOf(scenario)
    .filter((parameter) => isGuess(parameter, scenario))
    .sort((a, b) => rankOf(a) - rankOf(b));
}

function isGuess({ path, role, mark }: NumberParameter, scenario: Scenario): boolean {
  const isDecision = role === "decision" || path.endsWith(".shards") || path === "sets.count";
  if (isDecision || isIn(path, KNOWN_SECTIONS)) return false;
  if (mark !== "published") return true;
  // That a service uses the published default of a tool is a guess, and so is that the users of another system behave as WeChat's do.
  return isIn(path, hasOnlyCustomRequests(scenario) ? ["services", "client"] : ["services"]);
}

const isIn = (path: string, sections: readonly Section[]): boolean =>
  sections.some((section) => path.startsWith(`${section}.`));
