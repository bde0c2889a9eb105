import { budgetIdOf } from "../../../findings/first-screen/budget-words.ts";
import type { AnswerFinding } from "../../../findings/run/answer-text.ts";
import { warningText } from "../../../findings/run/caveat.ts";
import { durationText } from "../../../result/number-text.ts";
import { SEEDS, SEEDS_MAX } from "../base-run.ts";
import type { DisturbanceWords } from "../disturbance-words.ts";
import { seedsToConfirm, type TrialOutcome } from "../outcome.ts";
import { heldAt, testedAt } from "../trial-records.ts";
import { findBoundary, twoDigits } from "./boundary.ts";

/** The search ends when the two durations at the limit differ by at most this factor. */
const BRACKET_RATIO_MAX = 1.1;
/** Where chance decides whether a system collapses, it rarely does so a little below the limit, too. So the limit is lowered by this factor. */
const MARGIN = 1.25;
/** How often a limit is lowered if more seeds do not confirm it. */
const STEPS_MAX = 6;
/** Shares of a limit that are tried, too: a goal for the time of a fault may be harder to meet in a short one. */
const SHORTER = [1 / 2, 1 / 4, 1 / 8];

/** A fault or spike whose duration is varied within the scenario's own run. */
interface Varied {
  /** The durations to begin with and to stay between [ms]. */
  readonly ownMs: number;
  readonly shortestMs: number;
  readonly longestMs: number;
  /** Goals that chance decides even without the disturbance. They limit its duration only if they are clearly missed. */
  readonly close: readonly string[];
  readonly hasRunsToSpare: boolean;
  readonly isValid?: (lastsMs: number) => boolean;
  readonly run: (lastsMs: number, seeds: number) => Promise<TrialOutcome>;
  readonly runWithout: (seeds: number) => Promise<TrialOutcome>;
}

/** A duration that was run [ms]. */
interface Lasting {
  readonly ms: number;
  readonly outcome: TrialOutcome;
}

/** How long a disturbance may last until a goal is missed. Each duration was run with several seeds, exactly as it is printed. */
export interface LastingLimit extends Pick<Varied, "close" | "longestMs"> {
  /** The longest duration that meets the goals, and the next one, which does not. */
  readonly kept: Lasting | undefined;
  readonly missed: Lasting | undefined;
  /** A duration below `kept` that misses a goal nevertheless. */
  readonly shorter: Lasting | undefined;
  /** Whether, at some duration, one seed meets a goal by far and another seed misses it by far. */
  readonly isTipping: boolean;
  /** All durations that were run, the shortest first. */
  readonly tries: readonly Lasting[];
}

/** Goals that are missed, or that have become undecided. */
export const unmetIn = (outcome: TrialOutcome, close: readonly string[]): string[] => [
  ...outcome.goalsThatAre("missed"),
  ...outcome.goalsThatAre("borderline").filter((goal) => !close.includes(goal)),
];

/** The limit of a disturbance. If chance decides goals at its shortest duration, more seeds may show that it decides them without the disturbance, too. */
export async function lastingLimit(varied: Varied): Promise<LastingLimit> {
  const limit = await searchLimit(varied);
  const { kept, missed } = limit;
  if (kept !== undefined || missed?.outcome.goalsThatAre("missed").length !== 0) return limit;
  const without = await varied.runWithout(missed.outcome.trial.seeds);
  const close = [...new Set([...varied.close, ...without.goalsThatAre("borderline")])];
  return close.length > varied.close.length ? searchLimit({ ...varied, close }) : limit;
}

/** Doubles or halves the duration until the outcome changes, then bisects. */
async function searchLimit(varied: Varied): Promise<LastingLimit> {
  const { ownMs, shortestMs, longestMs, close, isValid = () => true, run } = varied;
  const wantedMs = Math.max(shortestMs, Math.min(ownMs, longestMs));
  const starts = [1, ...powers(longestMs / wantedMs)].map((factor) => factor * wantedMs);
  const firstMs = starts.find((ms) => isValid(twoDigits(ms))) ?? wantedMs;
  const msOf = (factor: number) => twoDigits(Math.max(shortestMs, Math.min(longestMs, factor * firstMs)));
  const tries = new Map<number, Lasting>();
  const tried = async (ms: number, seeds: number): Promise<Lasting> => {
    const found = { ms, outcome: await run(ms, seeds) };
    if (seeds >= (tries.get(ms)?.outcome.trial.seeds ?? 0)) tries.set(ms, found);
    return found;
  };
  const isKept = async (factor: number, seeds = SEEDS) => {
    // One seed is enough to find a goal that is clearly missed.
    const { outcome: first } = await tried(msOf(factor), 1);
    if (first.goalsThatAre("missed").some((goal) => !close.includes(goal))) return false;
    const { outcome } = await tried(msOf(factor), seeds);
    return (
      unmetIn(outcome, close).length === 0 && outcome.goalsThatAre("unseen").length < outcome.readings.size
    );
  };
  const allowed = (factors: number[]) => factors.filter((factor) => isValid(msOf(factor)));
  let { holds, fails } = await findBoundary(await isKept(1), isKept, {
    up: allowed(powers(longestMs / firstMs)),
    down: allowed(powers(firstMs / shortestMs).map((factor) => 1 / factor)),
    close: BRACKET_RATIO_MAX,
  });
  const outcomes = () => [...tries.values()].map(({ outcome }) => outcome);
  const atLimit = holds !== null && fails !== null && tries.get(msOf(holds))?.outcome;
  const seeds = () => {
    if (!atLimit) return SEEDS;
    if (!varied.hasRunsToSpare) return seedsToConfirm(atLimit, []);
    // The quantiles of a small system scatter so widely that eight runs may all be lucky.
    return atLimit.isQuick ? SEEDS_MAX : seedsToConfirm(atLimit, outcomes());
  };
  const lowerUntilKept = async (first: number): Promise<number | null> => {
    let at = first;
    for (let step = 1; !(await isKept(at, seeds())); step++) {
      const next = at / BRACKET_RATIO_MAX ** step;
      fails = at;
      if (step === STEPS_MAX || msOf(next) >= msOf(at) || !isValid(msOf(next))) return null;
      at = next;
    }
    return at;
  };
  if (holds !== null) holds = await lowerUntilKept(holds);
  // The first seed alone may have ended the search, and shows no scatter.
  const beyond =
    holds === null || fails === null
      ? []
      : [await run(msOf(fails), seeds() === SEEDS_MAX ? SEEDS_MAX : SEEDS)];
  const isTipping = [...outcomes(), ...beyond].some((outcome) => outcome.isTipping);
  if (isTipping && holds !== null && fails !== null && isValid(msOf(holds / MARGIN)))
    holds = await lowerUntilKept(holds / MARGIN);
  const confirmed = (factor: number | null) => {
    const known = factor === null ? undefined : tries.get(msOf(factor));
    return known?.outcome.trial.seeds === 1 ? tried(known.ms, SEEDS) : known;
  };
  let shorter: Lasting | undefined;
  for (const factor of holds === null ? [] : allowed(SHORTER.map((share) => share * holds))) {
    const found = (await isKept(factor)) ? undefined : await confirmed(factor);
    if (found?.outcome.goalsThatAre("missed").length) shorter ??= found;
  }
  return {
    close,
    longestMs,
    kept: await confirmed(holds),
    missed: await confirmed(fails),
    shorter,
    isTipping,
    tries: [...tries.values()].sort((a, b) => a.ms - b.ms),
  };
}

/** 2, 4, 8, and so on, up to this factor. */
const powers = (most: number): number[] =>
  Array.from({ length: Math.ceil(Math.log2(most)) }, (_, i) => Math.min(most, 2 ** (i + 1)));

/** The limit in words, then the goals that it says nothing about. */
export function lastingFindings(
  { one, lasts }: DisturbanceWords,
  limit: LastingLimit,
  given?: string,
): AnswerFinding[] {
  const { kept, missed, shorter, close, longestMs } = limit;
  const time = ({ ms }: Lasting) => durationText(ms, 2);
  const common = { kind: "limit", ...(given && { given }) } as const;
  const failing = (at: string, { outcome }: Lasting) => testedAt(at, outcome, unmetIn(outcome, close));
  if (kept === undefined)
    return missed ? [{ ...common, fails: failing(`even if ${lasts} only ${time(missed)}`, missed) }] : [];
  const caveat = warningText(kept.outcome.caveats);
  // The limit of a goal that chance decides would read as the limit of the goals that are met.
  const isOfCloseGoals =
    close.length > 0 &&
    missed !== undefined &&
    unmetIn(missed.outcome, close).every((goal) => close.includes(goal));
  const unmet = missed ? unmetIn(missed.outcome, close) : [];
  const isOfWarnings = unmet.every((goal) => kept.outcome.isOnlyWarning(goal));
  const end = kept.ms < twoDigits(longestMs) ? "tested" : "that fits into the run";
  const at = `if ${lasts} ${shorter ? "" : "up to "}${time(kept)}${missed ? "" : `, the longest duration ${end}`}`;
  return [
    {
      ...common,
      holds: { ...heldAt(at, [kept.outcome], close), ...(isOfCloseGoals && { met: [] }) },
      ...(missed && { fails: failing(`with a duration of ${time(missed)}`, missed) }),
    },
    { kind: "limitingWarning", all: isOfWarnings ? [...new Set(unmet.map((id) => budgetIdOf({ id })))] : [] },
    ...(caveat === undefined
      ? []
      : [{ kind: "caveat", run: `the run with a duration of ${time(kept)}`, caveat } as const]),
    {
      kind: "narrow",
      all: limit.isTipping ? [] : kept.outcome.closeGoals.filter((goal) => !close.includes(goal)),
      tried: `with a duration of ${time(kept)}`,
    },
    ...(limit.isTipping ? [{ kind: "tipping", runs: kept.outcome.replications.length } as const] : []),
    ...(shorter ? [{ ...common, fails: failing(`if ${lasts} only ${time(shorter)}`, shorter) }] : []),
    { kind: "unseen", all: kept.outcome.goalsThatAre("unseen") },
    ...(close.length === 0
      ? []
      : [{ ...common, fails: { at: `even without ${one}`, missed: [], undecided: close } }]),
  ];
}
