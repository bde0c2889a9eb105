import { budgetIdOf } from "../../../findings/first-screen/budget-words.ts";
import type { AnswerFinding } from "../../../findings/run/answer-text.ts";
import { warningText } from "../../../findings/run/caveat.ts";
import { durationText } from "../../../result/number-text.ts";
import { SEEDS, SEEDS_MAX } from "../base-run.ts";
import type { DisturbanceWords } from "../disturbance-words.ts";
import { seedsToConfirm, type TrialOutcome } from "../outcome.ts";
import { heldAt, testedAt } from "../trial-records.ts";
import { type Boundary, findBoundary, twoDigits } from "./boundary.ts";

/** The search ends when the two durations at the limit differ by at most this factor. */
const BRACKET_RATIO_MAX = 1.1;
/** If chance decides whether a system collapses, a rare seed also collapses a little below the limit. The limit is then lowered by this factor. */
const MARGIN = 1.25;
/** How often a limit is lowered if more seeds do not confirm it. */
const STEPS_MAX = 6;
/** Shares of a limit that are tried, too: a goal for the time of a fault may be harder to meet in a short one. */
const SHORTER_SHARES = [1 / 2, 1 / 4, 1 / 8];

/** A fault or spike whose duration is varied within the scenario's own run. */
interface Varied {
  /** The duration in the scenario, with which the search begins, and the bounds of the search [ms]. */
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

/** Finds how long a fault or spike may last while the goals are met. */
export async function lastingLimit(varied: Varied): Promise<LastingLimit> {
  const limit = await searchLimit(varied);
  const { kept, missed } = limit;
  if (kept !== undefined || missed === undefined || hasMissedGoal(missed.outcome)) return limit;

  // Even the shortest duration leaves goals undecided. If they are undecided without the disturbance too, search again without blaming it for them.
  const undisturbed = await varied.runWithout(missed.outcome.trial.seeds);
  const close = [...new Set([...varied.close, ...undisturbed.goalsThatAre("borderline")])];
  return close.length > varied.close.length ? searchLimit({ ...varied, close }) : limit;
}

const hasMissedGoal = (outcome: TrialOutcome): boolean => outcome.goalsThatAre("missed").length > 0;

/** Finds a rough limit with few seeds, lowers it until more seeds confirm it, and then checks a few shorter durations. */
async function searchLimit(varied: Varied): Promise<LastingLimit> {
  const search = new DurationSearch(varied);
  const rough = await search.roughBoundary();
  let boundary = await search.lowerUntilConfirmed(rough);

  const isTipping = await search.isTippingAt(boundary);
  if (isTipping && boundary.holds !== null && boundary.fails !== null) {
    const withMargin = boundary.holds / MARGIN;
    if (search.isValid(withMargin))
      boundary = await search.lowerUntilConfirmed({ ...boundary, holds: withMargin });
  }

  const shorter = boundary.holds === null ? undefined : await search.missBelow(boundary.holds);
  const kept = await search.withSeveralSeeds(boundary.holds);
  const missed = await search.withSeveralSeeds(boundary.fails);
  const { close, longestMs } = varied;
  return { close, longestMs, kept, missed, shorter, isTipping, tries: search.shortestFirst() };
}

/** The steps of one search, and the durations that it has run. A *factor* is a duration, as a multiple of the first one. */
class DurationSearch {
  private readonly varied: Varied;
  private readonly firstMs: number;
  /** For each duration [ms], the trial with the most seeds. */
  private readonly tries = new Map<number, Lasting>();
  /** The outcome at the longest duration that met the goals in the rough search; undefined if that search found no limit. */
  private atRoughLimit: TrialOutcome | undefined;

  constructor(varied: Varied) {
    this.varied = varied;
    this.firstMs = firstDurationMs(varied);
  }

  /** Doubles or halves the duration until the outcome changes, then bisects. */
  async roughBoundary(): Promise<Boundary> {
    const { shortestMs, longestMs } = this.varied;
    const isFirstMet = await this.meetsGoals(1);
    const longer = doublings(longestMs / this.firstMs);
    const shorter = doublings(this.firstMs / shortestMs).map((divisor) => 1 / divisor);
    const { holds, fails } = await findBoundary(isFirstMet, (factor) => this.meetsGoals(factor), {
      up: longer.filter((factor) => this.isValid(factor)),
      down: shorter.filter((factor) => this.isValid(factor)),
      close: BRACKET_RATIO_MAX,
    });
    if (holds !== null && fails !== null) this.atRoughLimit = this.tries.get(this.msOf(holds))?.outcome;
    return { holds, fails };
  }

  /** Lowers the limit in growing steps until many seeds meet the goals. `holds` becomes null if they never do. */
  async lowerUntilConfirmed(boundary: Boundary): Promise<Boundary> {
    let { holds, fails } = boundary;
    for (let step = 1; holds !== null; step++) {
      if (await this.meetsGoals(holds, this.confirmingSeeds())) break;
      fails = holds;
      const lower = holds / BRACKET_RATIO_MAX ** step;
      const canLower = step < STEPS_MAX && this.msOf(lower) < this.msOf(holds) && this.isValid(lower);
      holds = canLower ? lower : null;
    }
    return { holds, fails };
  }

  /** Whether, at any duration, one seed meets a goal by far and another misses it by far. */
  async isTippingAt({ holds, fails }: Boundary): Promise<boolean> {
    const outcomes = this.outcomes();
    if (holds !== null && fails !== null) {
      // The duration beyond the limit may have had only one seed so far, which cannot show that seeds differ.
      const seeds = this.confirmingSeeds() === SEEDS_MAX ? SEEDS_MAX : SEEDS;
      outcomes.push(await this.varied.run(this.msOf(fails), seeds));
    }
    return outcomes.some((outcome) => outcome.isTipping);
  }

  /** The longest of a few durations below the limit that misses a goal nevertheless. */
  async missBelow(limit: number): Promise<Lasting | undefined> {
    const factors = SHORTER_SHARES.map((share) => share * limit).filter((factor) => this.isValid(factor));
    const misses: Lasting[] = [];
    for (const factor of factors) {
      if (await this.meetsGoals(factor)) continue;
      const lasting = await this.withSeveralSeeds(factor);
      if (lasting !== undefined && hasMissedGoal(lasting.outcome)) misses.push(lasting);
    }
    return misses[0];
  }

  /** A duration that was run. It is repeated if it had only one seed. */
  async withSeveralSeeds(factor: number | null): Promise<Lasting | undefined> {
    if (factor === null) return undefined;
    const lasting = this.tries.get(this.msOf(factor));
    return lasting?.outcome.trial.seeds === 1 ? this.run(lasting.ms, SEEDS) : lasting;
  }

  isValid(factor: number): boolean {
    return this.varied.isValid?.(this.msOf(factor)) ?? true;
  }

  shortestFirst(): Lasting[] {
    return [...this.tries.values()].sort((a, b) => a.ms - b.ms);
  }

  private async meetsGoals(factor: number, seeds = SEEDS): Promise<boolean> {
    const { close } = this.varied;
    // One seed is enough to find a goal that is clearly missed.
    const { outcome: firstSeed } = await this.run(this.msOf(factor), 1);
    if (firstSeed.goalsThatAre("missed").some((goal) => !close.includes(goal))) return false;
    const { outcome } = await this.run(this.msOf(factor), seeds);
    const hasMeasuredGoal = outcome.goalsThatAre("unseen").length < outcome.readings.size;
    return unmetIn(outcome, close).length === 0 && hasMeasuredGoal;
  }

  private confirmingSeeds(): number {
    const { atRoughLimit } = this;
    if (atRoughLimit === undefined) return SEEDS;
    if (!this.varied.hasRunsToSpare) return seedsToConfirm(atRoughLimit, []);
    // The quantiles of a small system scatter so widely that eight runs may all be lucky.
    return atRoughLimit.isQuick ? SEEDS_MAX : seedsToConfirm(atRoughLimit, this.outcomes());
  }

  private async run(ms: number, seeds: number): Promise<Lasting> {
    const lasting = { ms, outcome: await this.varied.run(ms, seeds) };
    const seedsSoFar = this.tries.get(ms)?.outcome.trial.seeds ?? 0;
    if (seeds >= seedsSoFar) this.tries.set(ms, lasting);
    return lasting;
  }

  /** The duration is rounded as it will be printed, so that a reader can repeat its run. */
  private msOf(factor: number): number {
    const { shortestMs, longestMs } = this.varied;
    return twoDigits(Math.max(shortestMs, Math.min(longestMs, factor * this.firstMs)));
  }

  private outcomes(): TrialOutcome[] {
    return [...this.tries.values()].map(({ outcome }) => outcome);
  }
}

/** The scenario's duration within the bounds of the search, doubled until it is valid. */
function firstDurationMs({ ownMs, shortestMs, longestMs, isValid = () => true }: Varied): number {
  const wantedMs = Math.max(shortestMs, Math.min(ownMs, longestMs));
  const candidatesMs = [1, ...doublings(longestMs / wantedMs)].map((factor) => factor * wantedMs);
  return candidatesMs.find((ms) => isValid(twoDigits(ms))) ?? wantedMs;
}

/** 2, 4, 8, and so on, up to this factor. */
const doublings = (factorMax: number): number[] =>
  Array.from({ length: Math.ceil(Math.log2(factorMax)) }, (_, i) => Math.min(factorMax, 2 ** (i + 1)));

/**
 * The limit in words, then its caveats and the goals that it says nothing about.
 *
 * @param given a condition under which all this holds
 */
export function lastingFindings(
  words: DisturbanceWords,
  limit: LastingLimit,
  given?: string,
): AnswerFinding[] {
  const { kept, missed, shorter, close } = limit;
  const base: { kind: "limit"; given?: string } = { kind: "limit" };
  if (given) base.given = given;
  const missAt = (at: string, { outcome }: Lasting) => testedAt(at, outcome, unmetIn(outcome, close));
  if (kept === undefined) {
    if (missed === undefined) return [];
    return [{ ...base, fails: missAt(`even if ${words.lasts} only ${timeOf(missed)}`, missed) }];
  }

  const unmetGoals = missed ? unmetIn(missed.outcome, close) : [];
  let holds = heldAt(limitText(words, limit, kept), [kept.outcome], close);
  // If only goals that chance decides set the limit, naming the met goals would suggest that it is their limit.
  const isOfCloseGoals =
    close.length > 0 && missed !== undefined && unmetGoals.every((goal) => close.includes(goal));
  if (isOfCloseGoals) holds = { ...holds, met: [] };

  const findings: AnswerFinding[] = [];
  if (missed === undefined) findings.push({ ...base, holds });
  else findings.push({ ...base, holds, fails: missAt(`with a duration of ${timeOf(missed)}`, missed) });
  findings.push(...caveatsOfLimit(limit, kept, unmetGoals));
  if (shorter)
    findings.push({ ...base, fails: missAt(`if ${words.lasts} only ${timeOf(shorter)}`, shorter) });
  findings.push({ kind: "unseen", all: kept.outcome.goalsThatAre("unseen") });
  if (close.length > 0)
    findings.push({ ...base, fails: { at: `even without ${words.one}`, missed: [], undecided: close } });
  return findings;
}

const timeOf = ({ ms }: Lasting): string => durationText(ms, 2);

/** "if db stays slow for up to 40 s" */
function limitText(
  { lasts }: DisturbanceWords,
  { missed, shorter, longestMs }: LastingLimit,
  kept: Lasting,
): string {
  const text = shorter ? `if ${lasts} ${timeOf(kept)}` : `if ${lasts} up to ${timeOf(kept)}`;
  if (missed) return text;
  const bound = kept.ms < twoDigits(longestMs) ? "tested" : "that fits into the run";
  return `${text}, the longest duration ${bound}`;
}

/** A finding with an empty list `all` is not printed. */
function caveatsOfLimit(
  { close, isTipping }: LastingLimit,
  kept: Lasting,
  unmetGoals: readonly string[],
): AnswerFinding[] {
  const { outcome } = kept;
  const tried = `with a duration of ${timeOf(kept)}`;
  const isOfWarnings = unmetGoals.every((goal) => outcome.isOnlyWarning(goal));
  const warningBudgets = isOfWarnings ? [...new Set(unmetGoals.map((id) => budgetIdOf({ id })))] : [];
  const findings: AnswerFinding[] = [{ kind: "limitingWarning", all: warningBudgets }];

  const caveat = warningText(outcome.caveats);
  if (caveat !== undefined) findings.push({ kind: "caveat", run: `the run ${tried}`, caveat });
  const newlyClose = isTipping ? [] : outcome.closeGoals.filter((goal) => !close.includes(goal));
  findings.push({ kind: "narrow", all: newlyClose, tried });
  if (isTipping) findings.push({ kind: "tipping", runs: outcome.replications.length });
  return findings;
}
