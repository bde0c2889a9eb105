import { groups, least, sort, sum } from "d3-array";
import { isClearlyMore } from "../../../result/derived/significance.ts";
import { combined, sizesOf } from "../../changes/change.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import { keyOf, shareKey } from "../../search/overrides.ts";
import { type Trials, unlessRunLimit } from "../../search/trials.ts";
import { addedBurden, burdenOf, type Candidate, candidatesFor } from "./candidates.ts";
import { bestFirst, type Design, isCloser, isProgress, shortfallOf } from "./design.ts";
import { reduced } from "./reduce.ts";
import { Situations } from "./situations.ts";

/** Maximum number of steps, beside one for each situation. */
const STEPS = 4;
/** Number of changes that are tried with a second one, if no single change helps. */
const PAIRED = 2;
/** Maximum number of seeds that become situations. */
const REFUTATIONS = 2;
/** Factor within which the smallest sufficient number of a change is found, by default. */
const PRECISION = 1.2;

export interface LoopTerms {
  /** The changes to begin with; by default none. */
  readonly start?: readonly Candidate[];
  /** After this many runs the loop tries no further change. It still reduces and confirms the changes that it has. */
  readonly runsMax: number;
  /** Number of seeds that confirm a design. */
  readonly seeds: number;
  /** Whether a change may be added to those that are made. Without this test, the loop only reduces and confirms its start. */
  readonly allows?: (change: Candidate, made: readonly Candidate[]) => boolean;
  /** Whether a design is worth the runs that reduce and confirm it; by default any that helps. */
  readonly isWanted?: (design: Design) => boolean;
  /** Changes that are known to help. They are tried first. */
  readonly known?: readonly Candidate[];
  /** A coarser scale 1/k at which changes are tried before they are confirmed. */
  readonly k?: number;
  readonly precision?: number | undefined;
}

/**
 * Searches for changes that together meet the budgets of these trials, or come closest. It takes the best safe change, reads the symptoms
 * of the changed runs, and so on. Undefined if nothing helps.
 */
export async function findDesign(trials: Trials, terms: LoopTerms): Promise<Design | undefined> {
  const loop = new Loop(trials, terms);
  await loop.search().catch(unlessRunLimit);
  return loop.best && loop.isWanted(loop.best) ? loop.best : undefined;
}

/** 2 if a budget is clearly met, 1 if narrowly, and otherwise 0. */
const certaintyOf = (outcome: TrialOutcome, goal: string): number =>
  outcome.stateOf(goal) === "kept" ? 2 - Number(outcome.isClose(goal)) : 0;

const errorsOf = ({ outcomes }: Design): number =>
  sum(outcomes, (outcome) => outcome.affectedCount("unanswered"));

const keyOfDesign = ({ changes }: Design): string => keyOf(combined(changes).overrides);

class Loop {
  /** The last design that was found safe. It remains if the trials run out of runs. */
  best: Design | undefined;
  private situations = new Situations();
  private readonly trials: Trials;
  private readonly terms: LoopTerms;
  private readonly lastRun: number;

  constructor(trials: Trials, terms: LoopTerms) {
    this.trials = trials;
    this.terms = terms;
    this.lastRun = trials.runs + terms.runsMax;
  }

  async search(): Promise<void> {
    const { k: askedK } = this.trials.setup.window;
    const { k = askedK, start = [], allows, precision = PRECISION } = this.terms;
    this.situations = await Situations.at(this.trials, k);
    let changes = start;
    for (let refuted = 0; ; refuted++) {
      const first = (await this.situations.run(changes)) as Design;
      const grown = allows ? await this.grown(first) : first;
      changes = grown.changes;
      if (!this.isWanted(grown)) return;
      const best = await reduced(this.situations, grown, {
        precision,
        isCoarse: k > askedK && refuted === 0,
      });
      this.best = best;
      // A refutation is of use only if the loop can answer it with a further change, or with a larger value.
      const canImprove = allows !== undefined || keyOfDesign(best) !== keyOfDesign(grown);
      if (!canImprove || refuted === REFUTATIONS || !this.isWanted(best)) return;
      const refuting = await this.refutingSeed(best);
      if (refuting === undefined) return;
      this.situations = await this.situations.with(refuting);
    }
  }

  isWanted(design: Design): boolean {
    return design.changes.length > 0 && this.terms.isWanted?.(design) !== false;
  }

  private async grown(start: Design): Promise<Design> {
    let now = start;
    for (let step = 0; now.open > 0 && step < STEPS + this.situations.all.length; step++) {
      const { best, tried } = await this.step(now);
      // A budget that is only undecided is not worth the runs of a detour.
      const next = best ?? (now.distance > 0 ? await this.detour(now, tried) : undefined);
      if (next === undefined) break;
      now = next;
      this.best = next;
    }
    return now;
  }

  /**
   * Adds one change. Changes that demand more are tried only if no other one helps. A change replaces an earlier one of the same key.
   *
   * @param toBeat the design on which the step has to improve
   */
  private async step(now: Design, toBeat = now): Promise<{ best?: Design; tried: Design[] }> {
    const tried: Design[] = [];
    const candidates = this.mayGoOn() ? await this.candidates(now) : [];
    const byBurden = groups(candidates, (change) => addedBurden(now.changes, change));
    for (const [, alike] of sort(byBurden, ([burden]) => burden)) {
      for (const change of alike) {
        const others = now.changes.filter(({ overrides }) => !shareKey(overrides, change.overrides));
        const next = this.mayGoOn() ? await this.situations.run([...others, change]) : undefined;
        if (next?.open === 0 && (await this.situations.isSafe(next))) return { best: next, tried };
        if (next !== undefined) tried.push(next);
      }
      for (const best of bestFirst(tried))
        if (isProgress(toBeat, best) && (await this.situations.isSafe(best))) return { best, tried };
    }
    return { tried };
  }

  private mayGoOn(): boolean {
    if (this.trials.runs < this.lastRun) return true;
    this.trials.noteLimit();
    return false;
  }

  /** The changes for the situations that still need one. */
  private async candidates({ changes, outcomes }: Design): Promise<Candidate[]> {
    const { overrides } = combined(changes);
    const found = [...(this.terms.known ?? [])];
    for (const [i, { trials, unchanged }] of this.situations.all.entries())
      if (shortfallOf(unchanged, outcomes[i] as TrialOutcome).open > 0)
        found.push(...(await candidatesFor(trials, changes)));
    const isNew = (change: Candidate) => change.overrides.some((set) => !overrides.includes(set));
    const distinct = groups(found, (change) => keyOf(change.overrides)).flatMap(
      ([, same]) => least(same, burdenOf) ?? [],
    );
    return distinct.filter((change) => isNew(change) && this.terms.allows?.(change, changes));
  }

  /**
   * Two steps, if no single one helps. A second change may make up for the drawback of a first one, or remove the next bottleneck behind a larger
   * size. Or the design's first change stands in the way, as a small pool does once its calls are fast.
   */
  private async detour(now: Design, tried: readonly Design[]): Promise<Design | undefined> {
    const promising = tried.filter(
      (next) =>
        isProgress(now, next) ||
        isCloser(now, next) ||
        isClearlyMore(errorsOf(now), errorsOf(next), this.trials.setup.window.k) ||
        next.changes.slice(-1).flatMap(sizesOf).length > 0,
    );
    const starts = bestFirst(promising)
      .slice(0, PAIRED)
      .map(({ changes }) => changes);
    for (const changes of now.changes.length > 1 ? [now.changes.slice(1), ...starts] : starts) {
      const start = this.mayGoOn() ? await this.situations.run(changes) : undefined;
      const best = start && (await this.step(start, now)).best;
      if (best !== undefined) return best;
    }
    return undefined;
  }

  /** The trials of a seed that meets a budget less clearly than the first situation does, at the scale that was asked for. */
  private async refutingSeed({ changes, outcomes }: Design): Promise<Trials | undefined> {
    const { overrides } = combined(changes);
    const { trials } = this;
    const wanted = this.situations.first.unchanged.goalsThatAre("missed");
    const first = outcomes[0] as TrialOutcome;
    const met = wanted.filter((goal) => certaintyOf(first, goal) > 0);
    for (const seed of met.length === 0 ? [] : trials.setup.seeds.slice(0, this.terms.seeds)) {
      // Too small a size would be a false promise, so the limit on events does not apply to other seeds.
      const ofSeed = (seed === trials.setup.seeds[0] ? trials : trials.withoutEventLimit).on([], [seed]);
      const outcome = await ofSeed.runOne({ overrides, k: trials.setup.window.k, seeds: 1 });
      if (met.every((goal) => certaintyOf(outcome, goal) >= certaintyOf(first, goal))) continue;
      // The loop has failed to satisfy this seed already.
      return outcomes.some((known) => outcome.isSameAs(known)) ? undefined : ofSeed;
    }
    return undefined;
  }
}
