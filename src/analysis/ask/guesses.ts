import { percentText } from "../../result/number-text.ts";
import type { Overrides } from "../../result/override-path.ts";
import { pathOf } from "../../result/override-path.ts";
import { type NumberParameter, numberParametersOf } from "../../scenario/parameters/dials.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { hasOnlyCustomRequests } from "../../scenario/steps.ts";
import { SEEDS } from "../search/base-run.ts";
import { type Screen, screenOf } from "../search/coarse-scale.ts";
import { withManySeeds } from "../search/doubts.ts";
import { lossLimitsOf } from "../search/losses.ts";
import { reducedImpacts, type TrialOutcome } from "../search/outcome.ts";
import { testedAt } from "../search/trial-records.ts";
import type { Trials } from "../search/trials.ts";
import type { AnswerDetails, Experiment } from "./answer-details.ts";

/** Each guess is multiplied and divided by this factor. */
const WIDE = 2;
/** Precision of the smallest decisive change, as a factor. */
const BRACKET_RATIO_MAX = 1.05;
/** Number of guesses whose change is confirmed at the scenario's own scale. */
const CONFIRMED_MAX = 5;
/** If a change is not confirmed, a larger one is tried, by this power. */
const FARTHER = 1.5;
/** Number of guesses in a batch. */
const BATCH = 32;
/** Runs reserved to find the smallest changes and confirm them. */
const LEFT_OVER = 150;

/** Maximum number of guesses with a sentence each. */
const LISTED_MAX = 5;

/** A guess that can decide a goal, and the smallest change that does. */
interface DecisiveGuess {
  readonly dial: NumberParameter;
  /** The factor of the change, above 1 in either direction. */
  readonly by: number;
  readonly isMore: boolean;
  readonly text: string;
  readonly overrides: Overrides;
  readonly goals: readonly string[];
  readonly outcome: TrialOutcome;
}

interface Guesses {
  readonly own: TrialOutcome;
  readonly screen: Screen;
  readonly all: number;
  /** Number of guesses that were not tried, to save time. */
  readonly untried: number;
  /** Number of guesses without any effect when halved or doubled. */
  readonly idle: number;
  /** Guesses that change a verdict with the first seed, but not clearly, or not with all seeds. */
  readonly unsure: readonly string[];
  /** Guesses that were tried, and change no verdict. */
  readonly quiet: readonly string[];
  /** The smallest change first. The first few are confirmed. */
  readonly turning: readonly DecisiveGuess[];
}

type Section = keyof Scenario;

/** Sections with facts of the scenario and decisions of a team, which are no guesses. */
const KNOWN_SECTIONS: readonly Section[] = ["run", "traffic", "faults", "actions", "costs"];
const isKnownValue = (scenario: Scenario, { path, role, mark }: NumberParameter): boolean =>
  // That a service uses the published default of a tool is a guess, and so is that the users of another system behave as WeChat's do.
  (mark === "published" &&
    !isIn(path, hasOnlyCustomRequests(scenario) ? ["services", "client"] : ["services"])) ||
  role === "decision" ||
  path.endsWith(".shards") ||
  path === "sets.count" ||
  isIn(path, KNOWN_SECTIONS);

/** Guesses about users decide goals most often, then sizes and times of parts. */
const OF_USERS: readonly Section[] = ["population", "carriers", "regions", "requests"];
const rankOf = ({ path, role }: NumberParameter): number =>
  isIn(path, OF_USERS) ? 0 : role === "size" || role === "room" ? 1 : 2;

const isIn = (path: string, sections: readonly Section[]): boolean =>
  sections.some((section) => path.startsWith(`${section}.`));

/** A guess changed in one direction: factor `low` decides no goal, factor `high` does. */
interface Candidate {
  readonly dial: NumberParameter;
  readonly isMore: boolean;
  readonly low: number;
  readonly high: number;
}

/** The guesses to measure first: a small error in them decides a goal. */
export async function answer({ trials, scenario }: Experiment): Promise<AnswerDetails> {
  const { own, screen, all, untried, idle, turning, unsure, quiet } = await guesses(trials, scenario);
  const listed = turning.slice(0, LISTED_MAX);
  const others = turning.slice(LISTED_MAX).map(({ dial }) => keyText(scenario, dial.path));
  const close = own.goalsThatAre("borderline");
  return {
    tone: turning.length + unsure.length + close.length + untried === 0 ? "good" : "plain",
    findings: [
      ...listed.map(({ dial, text, by, isMore, goals, outcome }, i) => {
        // Nobody can compare two distributions at a glance.
        const value = text.includes(",")
          ? `${percentText(isMore ? by - 1 : 1 - 1 / by, 2)} ${isMore ? "higher" : "lower"}`
          : `${text} instead of ${dial.text}`;
        const key = keyText(scenario, dial.path);
        const at = i === 0 ? `measure ${key} first: if it` : `if ${key}`;
        return {
          kind: "limit",
          fails: testedAt(`${at} is ${value}`, outcome, goals),
        } as const;
      }),
      { kind: "decisive", all: others },
      { kind: "unsure", all: unsure.map((path) => keyText(scenario, path)) },
      // "No verdict changes" alone would read as an all-clear.
      { kind: "missedNow", all: own.goalsThatAre("missed") },
      {
        kind: "idle",
        tried: "if you halve or double",
        all:
          // Without a goal that could be judged, nothing is known of any effect.
          quiet.length === 0 || screen.goals.length === 0
            ? []
            : [
                `any one of the ${quiet.length}${quiet.length + untried < all ? " other" : ""} assumed values${untried > 0 ? " that were tested" : ""} (one run each)`,
              ],
      },
      { kind: "close", all: close },
      {
        kind: "fixed",
        all: ["traffic", "faults", "server counts", "shard counts", "values from published sources"],
      },
      { kind: "untried", all: untried === 0 ? [] : [`${untried} more values`] },
      { kind: "unjudged", all: screen.unjudged },
    ],
    tries: [
      { what: "unchanged", outcome: own },
      ...listed.map(({ dial, text, outcome }) => ({ what: `${dial.path}: ${text}`, outcome })),
    ],
    more: {
      guesses: {
        all,
        ...(untried === 0 ? {} : { untried }),
        idle,
        quiet: [...quiet],
        ...(unsure.length > 0 && { unsure: [...unsure] }),
        turning: turning.map(({ dial, text, by, goals, overrides }) => ({
          key: dial.path,
          meaning: dial.meaning,
          from: dial.text,
          to: text,
          by,
          goals: [...goals],
          set: [...overrides],
        })),
      },
    },
  };
}

/** Keys by which an entry of a list is known. */
const NAMING_KEYS = ["call", "part", "publish", "request"];

/** "services.web.does.1.times (call: users)". Nobody knows a step by its number. */
function keyText(scenario: Scenario, path: string): string {
  let value: unknown = scenario;
  let name = "";
  for (const step of path.split(".")) {
    const isEntry = Array.isArray(value);
    value = Reflect.get(Object(value), step);
    const entry = Object(value);
    const key = isEntry && NAMING_KEYS.find((one) => typeof entry[one] === "string");
    if (key) name = ` (${key === "part" ? "feature" : key}: ${entry[key]})`;
  }
  return `${path}${name}`;
}

/** Finds which assumed values could decide a goal, each alone, and the smallest change that does. Searches with one seed and confirms with several. */
async function guesses(trials: Trials, scenario: Scenario): Promise<Guesses> {
  const own = await trials.runOne({ overrides: [], k: trials.setup.window.k, seeds: SEEDS });
  const screen = await screenOf(trials, own);
  const until = lossLimitsOf(scenario, own).filter(({ goal }) => own.stateOf(goal) === "kept");
  const coarse = (all: readonly Candidate[], seeds: number) =>
    all.map((candidate) => ({ overrides: overridesOf(candidate), k: screen.k, seeds, until }));
  const coarsely = (all: readonly Candidate[], seeds: number) => trials.run(coarse(all, seeds));
  const changesGoals = (outcome: TrialOutcome) => changedGoals(outcome, screen.as, screen.goals).length > 0;

  const guessed = numberParametersOf(scenario)
    .filter((dial) => !isKnownValue(scenario, dial))
    .sort((a, b) => rankOf(a) - rankOf(b))
    .flatMap((dial) =>
      [true, false].flatMap((isMore): Candidate[] => {
        const candidate = { dial, isMore, low: 1, high: WIDE };
        const overrides = overridesOf(candidate);
        return overrides.length > 0 && trials.isValid(overrides) ? [candidate] : [];
      }),
    );
  const tried: { one: Candidate; outcome: TrialOutcome }[] = [];
  while (tried.length < guessed.length) {
    const batch = guessed.slice(tried.length, tried.length + BATCH);
    if (tried.length > 0 && !(await trials.affords(coarse(batch, 1), LEFT_OVER))) break;
    const outcomes = await coarsely(batch, 1);
    tried.push(...batch.map((candidate, i) => ({ one: candidate, outcome: outcomes[i] as TrialOutcome })));
  }

  const seen = tried.filter(({ outcome }) => changesGoals(outcome)).map(({ one }) => one);
  const turned = tried.filter(({ outcome }) =>
    screen.goals.some((goal) => outcome.stateOf(goal) === "kept" && screen.as.stateOf(goal) !== "kept"),
  );
  const sure = await coarsely(seen, SEEDS);
  let open = await nearest(seen.filter((_, i) => changesGoals(sure[i] as TrialOutcome)));
  const turning: DecisiveGuess[] = [];
  while (turning.length < CONFIRMED_MAX && open.length > 0) {
    const next = open.slice(0, CONFIRMED_MAX - turning.length);
    open = open.slice(next.length);
    const found = await Promise.all(next.map(confirmed));
    turning.push(...found.filter((candidate) => candidate !== undefined));
  }
  const rest = await coarsely(open, 1);
  const notFelt = new Set(guessed.map(({ dial }) => dial));
  for (const { one, outcome } of tried) if (!outcome.isSameAs(screen.as)) notFelt.delete(one.dial);
  const untried = new Set(guessed.slice(tried.length).map(({ dial }) => dial));
  const suspected = new Set([...seen, ...turned.map(({ one }) => one)].map(({ dial }) => dial));
  const told = [...turning, ...open].map(({ dial }) => dial);
  return {
    own,
    screen,
    quiet: [...new Set(guessed.map(({ dial }) => dial))].flatMap((dial) =>
      untried.has(dial) || suspected.has(dial) ? [] : [dial.path],
    ),
    unsure: [...suspected].flatMap((dial) => (told.includes(dial) ? [] : [dial.path])),
    all: new Set(guessed.map(({ dial }) => dial)).size,
    untried: untried.size,
    idle: [...notFelt].filter((dial) => !untried.has(dial)).length,
    turning: [
      ...turning.sort((a, b) => a.by - b.by),
      ...open.map((candidate, i) =>
        decisiveGuess(
          candidate,
          rest[i] as TrialOutcome,
          changedGoals(rest[i] as TrialOutcome, screen.as, screen.goals),
        ),
      ),
    ],
  };

  /** Sorts candidates by their smallest decisive change, which is measured only for those that may be among the first few. */
  async function nearest(all: readonly Candidate[]): Promise<Candidate[]> {
    const ranked = firstOfEach([...all].sort((a, b) => a.high - b.high));
    const last = ranked[CONFIRMED_MAX - 1]?.high ?? WIDE;
    const halfway = (candidate: Candidate) => ({
      ...candidate,
      high: Math.sqrt(candidate.low * candidate.high),
    });
    const isOpen = (one: Candidate) =>
      one.low < last && one.high / one.low > BRACKET_RATIO_MAX && trials.isValid(overridesOf(halfway(one)));
    const wide = all.filter(isOpen);
    const between = wide.map(halfway);
    if (between.length === 0) return ranked;
    const outcomes = await coarsely(between, 1);
    const closer = between.map((candidate, i) => {
      const { high } = wide[i] as Candidate;
      return changesGoals(outcomes[i] as TrialOutcome)
        ? candidate
        : { ...candidate, low: candidate.high, high };
    });
    return nearest([...all.filter((candidate) => !isOpen(candidate)), ...closer]);
  }

  /** Confirms a change at the scenario's own scale with several seeds, if necessary a larger one. */
  async function confirmed(candidate: Candidate): Promise<DecisiveGuess | undefined> {
    const first = await trials.runOne({ overrides: overridesOf(candidate), k: own.trial.k, seeds: SEEDS });
    const meetsGoal = changedGoals(first, own, screen.goals).some((goal) => first.stateOf(goal) === "kept");
    const outcome = meetsGoal ? await withManySeeds(trials, own, first) : first;
    const goals = changedGoals(outcome, own, screen.goals);
    if (goals.length > 0) return decisiveGuess(candidate, outcome, goals);
    if (candidate.high >= WIDE) return undefined;
    const farther = { ...candidate, high: Math.min(WIDE, candidate.high ** FARTHER) };
    return confirmed(trials.isValid(overridesOf(farther)) ? farther : { ...candidate, high: WIDE });
  }
}

const changedBy = ({ dial, isMore, high }: Candidate) => dial.times(isMore ? high : 1 / high);

const overridesOf = (candidate: Candidate): Overrides => changedBy(candidate)?.overrides ?? [];

function decisiveGuess(candidate: Candidate, outcome: TrialOutcome, goals: readonly string[]): DecisiveGuess {
  const { text = "", overrides = [] } = changedBy(candidate) ?? {};
  return {
    dial: candidate.dial,
    by: candidate.high,
    isMore: candidate.isMore,
    text,
    overrides,
    outcome,
    goals,
  };
}

/** Goals whose outcome changed clearly between met and missed. */
function changedGoals(outcome: TrialOutcome, before: TrialOutcome, goals: readonly string[]): string[] {
  // Requests that fail are not slow, and publish no late messages.
  const losesMore = reducedImpacts(outcome, before).includes("unanswered");
  return goals.filter((goal) => {
    const now = outcome.stateOf(goal);
    const isMet = now === "kept" && !outcome.isClose(goal) && !losesMore;
    return (isMet || now === "missed") && now !== before.stateOf(goal);
  });
}

/** Keeps the first change of each guess. Shares of one whole count as one guess. */
function firstOfEach(found: readonly Candidate[]): Candidate[] {
  const pathsOf = (candidate: Candidate) => overridesOf(candidate).map(pathOf).sort().join();
  const seen = new Set<string>();
  return found.filter((candidate) => {
    const whole = pathsOf(candidate);
    const isFirst = !seen.has(whole);
    seen.add(whole);
    return isFirst;
  });
}
