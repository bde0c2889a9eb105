import { groups, least, sort, sum } from "d3-array";
import { isClearlyMore } from "../../../result/derived/significance.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { combined } from "../../changes/change.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import { keyOf, shareKey } from "../../search/overrides.ts";
import { type Trials, unlessRunLimit } from "../../search/trials.ts";
import { isRegression } from "../drawbacks.ts";
import { changesDisturbance, degradesForGood, worsensQuietDay } from "../quiet-day.ts";
import { failsAlone } from "../setting-fixes.ts";
import { addedBurden, burdenOf, type Candidate, candidatesFor, isSize } from "./candidates.ts";
import { bestFirst, changeOf, type Design, isAsGood, isCloser, isProgress, shortfallOf } from "./design.ts";

/** Maximum number of steps, beside one for each situation. */
const STEPS = 4;
/** Number of changes that are tried with a second one, if no single change helps. */
const PAIRED = 2;
/** Maximum number of seeds that become situations. */
const REFUTATIONS = 2;

export interface LoopTerms {
  /** After this many runs the loop tries no further change. It still reduces and confirms the changes that it has. */
  readonly runsMax: number;
  /** Number of seeds that confirm a design. */
  readonly seeds: number;
  /** Whether a change may be added to those that are made. */
  readonly allows: (change: Candidate, made: readonly Candidate[]) => boolean;
  /** Whether a design is worth the runs that reduce and confirm it; by default any that helps. */
  readonly isWanted?: (design: Design) => boolean;
  /** Changes that another search has found and tuned. They are tried first. */
  readonly known?: readonly Candidate[];
  /** A coarser scale 1/k at which changes are tried before they are confirmed. */
  readonly k?: number;
}

/** A single run in which a design has to meet the budgets: that of the first seed, or of a seed that has refuted an earlier design. */
interface Situation {
  readonly trials: Trials;
  readonly unchanged: TrialOutcome;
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

const isClearlyMet = (outcome: TrialOutcome | undefined, goal: string): boolean =>
  outcome?.stateOf(goal) === "kept" && !outcome.isClose(goal);

const errorsOf = ({ outcomes }: Design): number =>
  sum(outcomes, (outcome) => outcome.affectedCount("unanswered"));

class Loop {
  /** The last design that was found safe. It remains if the trials run out of runs. */
  best: Design | undefined;
  private readonly situations: Situation[] = [];
  private readonly trials: Trials;
  private readonly terms: LoopTerms;
  private readonly lastRun: number;

  constructor(trials: Trials, terms: LoopTerms) {
    this.trials = trials;
    this.terms = terms;
    this.lastRun = trials.runs + terms.runsMax;
  }

  async search(): Promise<void> {
    const { window } = this.trials.setup;
    await this.addSituation(this.trials.in({ ...window, k: this.terms.k ?? window.k }));
    let changes: readonly Candidate[] = [];
    for (let refuted = 0; ; refuted++) {
      const grown = await this.grown((await this.run(changes)) as Design);
      changes = grown.changes;
      if (!this.isWanted(grown)) return;
      const reduced = await this.reduced(grown);
      const refuting = refuted < REFUTATIONS && this.isWanted(reduced) && (await this.refutingSeed(reduced));
      if (!refuting) return;
      await this.addSituation(refuting);
    }
  }

  isWanted(design: Design): boolean {
    return design.changes.length > 0 && this.terms.isWanted?.(design) !== false;
  }

  private async addSituation(trials: Trials): Promise<void> {
    const unchanged = await trials.runOne({ overrides: [], k: trials.setup.window.k, seeds: 1 });
    this.situations.push({ trials, unchanged });
  }

  /** Undefined if the changes are invalid in some situation. */
  private async run(changes: readonly Candidate[]): Promise<Design | undefined> {
    const { overrides } = combined(changes);
    if (!this.situations.every(({ trials }) => trials.isValid(overrides))) return undefined;
    const runs = [];
    for (const { trials, unchanged } of this.situations) {
      const outcome = await trials.runOne({ ...unchanged.trial, overrides });
      runs.push({ outcome, ...shortfallOf(unchanged, outcome) });
    }
    return {
      changes,
      outcomes: runs.map(({ outcome }) => outcome),
      open: sum(runs, ({ open }) => open),
      distance: sum(runs, ({ distance }) => distance),
      impact: sum(runs, ({ impact }) => impact),
    };
  }

  private async grown(start: Design): Promise<Design> {
    let now = start;
    for (let step = 0; now.open > 0 && step < STEPS + this.situations.length; step++) {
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
        const next = this.mayGoOn() ? await this.run([...others, change]) : undefined;
        if (next?.open === 0 && (await this.isSafe(next))) return { best: next, tried };
        if (next !== undefined) tried.push(next);
      }
      for (const best of bestFirst(tried))
        if (isProgress(toBeat, best) && (await this.isSafe(best))) return { best, tried };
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
    for (const [i, { trials, unchanged }] of this.situations.entries())
      if (shortfallOf(unchanged, outcomes[i] as TrialOutcome).open > 0)
        found.push(...(await candidatesFor(trials, changes)));
    const isNew = (change: Candidate) => change.overrides.some((set) => !overrides.includes(set));
    const distinct = groups(found, (change) => keyOf(change.overrides)).flatMap(
      ([, same]) => least(same, burdenOf) ?? [],
    );
    return distinct.filter((change) => isNew(change) && this.terms.allows(change, changes));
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
        next.changes.slice(-1).some(isSize),
    );
    const starts = bestFirst(promising)
      .slice(0, PAIRED)
      .map(({ changes }) => changes);
    for (const changes of now.changes.length > 1 ? [now.changes.slice(1), ...starts] : starts) {
      const start = this.mayGoOn() ? await this.run(changes) : undefined;
      const best = start && (await this.step(start, now)).best;
      if (best !== undefined) return best;
    }
    return undefined;
  }

  private async isSafe({ changes, outcomes }: Design): Promise<boolean> {
    const { refuses } = changeOf(changes);
    for (const [i, { trials, unchanged }] of this.situations.entries()) {
      const outcome = outcomes[i] as TrialOutcome;
      if (isRegression(unchanged, outcome, refuses) || degradesForGood(outcome, await trials.result()))
        return false;
    }
    const { trials, unchanged } = this.situations[0] as Situation;
    for (const change of changes) if (await failsAlone(trials, change, unchanged)) return false;
    const lasting = combined(changes.filter(({ overrides }) => !changesDisturbance(overrides))).overrides;
    const scenario = trials.scenarioAt([]) as Scenario;
    return lasting.length === 0 || !(await worsensQuietDay({ trials, scenario }, lasting, unchanged.trial.k));
  }

  /** The design with the mildest value of each change that does as much, and without needless changes. */
  private async reduced(grown: Design): Promise<Design> {
    let best = grown;
    const replace = async (change: Candidate, by: readonly Candidate[]) => {
      const next = await this.run(best.changes.flatMap((one) => (one === change ? by : one)));
      if (next === undefined || !isAsGood(next, grown) || !(await this.isSafe(next))) return false;
      best = next;
      this.best = next;
      return true;
    };
    this.best = grown;
    const heaviestFirst = () => sort(best.changes, (change) => -burdenOf(change));
    for (const change of heaviestFirst())
      if (!(await replace(change, [])))
        for (const milder of change.milder?.() ?? []) if (await replace(change, [milder])) break;
    return best;
  }

  /** The trials of a seed that does not clearly meet a budget which the design has met so far, at the scale that was asked for. */
  private async refutingSeed({ changes, outcomes }: Design): Promise<Trials | undefined> {
    const { overrides } = combined(changes);
    const { trials } = this;
    const wanted = this.situations[0]?.unchanged.goalsThatAre("missed") ?? [];
    const met = wanted.filter((goal) => isClearlyMet(outcomes[0], goal));
    for (const seed of met.length === 0 ? [] : trials.setup.seeds.slice(0, this.terms.seeds)) {
      const ofSeed = trials.on([], [seed]);
      const outcome = await ofSeed.runOne({ overrides, k: trials.setup.window.k, seeds: 1 });
      if (met.every((goal) => isClearlyMet(outcome, goal))) continue;
      // The loop has failed to satisfy this seed already.
      return outcomes.some((known) => outcome.isSameAs(known)) ? undefined : ofSeed;
    }
    return undefined;
  }
}
