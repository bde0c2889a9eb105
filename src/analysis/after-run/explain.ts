import { verdictOf } from "../../findings/form/verdict.ts";
import { isTooCoarse } from "../../findings/judgement.ts";
import type { Result } from "../../result/result.ts";
import type { Rerun } from "../../result/schema/reruns.ts";
import type { Search } from "../../result/schema/trials.ts";
import { causesOfRun } from "../causes/causes-of-run.ts";
import { fixesOfRun } from "../fixes/fixes-of-run.ts";
import { refutedFixes } from "../fixes/tried-changes.ts";
import { hasFewEvents } from "../search/event-budget.ts";
import { memoryStore } from "../search/memory-store.ts";
import { RunLog } from "../search/run-log.ts";
import { type SearchSetup, trialsOf } from "../search/search-setup.ts";
import { Stopped } from "../search/trials.ts";
import { wentWrong } from "../search/went-wrong.ts";
import { withDecidingDefaults } from "./deciding-defaults.ts";
import { withOtherSeeds } from "./other-seeds.ts";
import { withVerdictOfSeeds } from "./verdict-of-seeds.ts";

/** The steps of an explanation, in their order. Until the last one, causes and fixes rest on one seed. */
export type Step = "verdict" | "causes" | "fixes" | "seeds";

/** What to find out about a run. */
export interface Wanted {
  /** Whether to search for causes, and to try goals, causes and fixes with other seeds. */
  readonly hasCauses: boolean;
  /** The search for some fixes gives up after a number of simulated events. The search for all fixes has no limit. */
  readonly fixes: "none" | "some" | "all";
  /** Whether to leave out the searches if the run meets all its budgets, and has many events or a chosen scale. */
  readonly skipsIfMet?: boolean;
  /** Called before each step, with all that is known by then. */
  readonly onStep?: (next: Step, known: Result) => void | Promise<void>;
}

/**
 * Adds causes and fixes to a run. The terminal, the reports and the page of `hongbao open` all call this function, so that none of them promises
 * more than another. After an abort, it returns what is known by then, marked as interrupted.
 */
export async function explain(simulated: Result, setup: SearchSetup, wanted: Wanted): Promise<Result> {
  const { hasCauses } = wanted;
  const explanation = new Explanation(simulated, setup, wanted.onStep);
  if (hasCauses) await explanation.step("verdict", () => withVerdictOfSeeds(simulated, explanation.shared));

  // Both searches start from the run and its verdict, and not from each other's results.
  const judged = explanation.known;
  const isLarge = !hasFewEvents(judged) || judged.scale.origin === "chosen";
  if (wanted.skipsIfMet && isLarge && verdictOf(judged) === "met")
    return wentWrong(judged) ? withSearch(judged, { causes: "tooLong" }) : judged;
  if (hasCauses) await explanation.step("causes", () => explanation.withCauses(judged));

  const isThorough = wanted.fixes === "all";
  // A fix for errors that only come from the scale would be a needless purchase.
  const hasFixes = isThorough || (wanted.fixes === "some" && !isTooCoarse(simulated));
  if (hasFixes) await explanation.step("fixes", () => explanation.withFixes(judged, isThorough));
  if (hasCauses) await explanation.step("seeds", () => withOtherSeeds(explanation.known, explanation.shared));
  return withRefutedFixes(explanation.known);
}

/** An explanation in progress. */
class Explanation {
  /** The run, with all that is known so far. An abort leaves this as the result. */
  known: Result;
  /** With this setup, all steps share their runs, and log them. */
  readonly shared: SearchSetup & { readonly log: RunLog };
  private readonly setup: SearchSetup;
  private readonly onStep: Wanted["onStep"];
  /** The runs of another scenario, which `--beside` has added. They are no trials of this scenario. */
  private readonly besideRuns: readonly Rerun[];

  constructor(simulated: Result, setup: SearchSetup, onStep: Wanted["onStep"]) {
    this.known = simulated;
    this.shared = { store: memoryStore(), log: new RunLog(), ...setup };
    this.setup = setup;
    this.onStep = onStep;
    this.besideRuns = simulated.reruns ?? [];
  }

  /** Takes over the result of a step, unless an abort comes before its end. */
  async step(name: Step, run: () => Promise<Result>): Promise<void> {
    const { signal } = this.setup;
    const { onStep } = this;
    if (!signal?.aborted) await onStep?.(name, this.known);
    const result = signal?.aborted ? undefined : await run().catch(unlessStopped);
    if (result === undefined || signal?.aborted) this.known = asInterrupted(this.known, name);
    else this.known = this.withEvidence(result);
  }

  async withCauses(judged: Result): Promise<Result> {
    // The deciding defaults stay known even if the search for causes is aborted.
    this.known = await withDecidingDefaults(this.known, this.setup);
    const { reruns, end } = await causesOfRun(judged, this.shared);
    const result =
      reruns.length === 0 ? this.known : { ...this.known, reruns: [...reruns, ...this.besideRuns] };
    return end ? withSearch(result, { causes: end }) : result;
  }

  async withFixes(judged: Result, isThorough: boolean): Promise<Result> {
    const { cures, search } = await fixesOfRun(judged, { ...this.shared, isThorough });
    return withSearch(cures.length === 0 ? this.known : { ...this.known, cures }, search);
  }

  /** Gives each cause (`reruns`) and fix (`cures`) the evidence from all seeds that any step has run with it. */
  private withEvidence(result: Result): Result {
    if (this.shared.log.isEmpty) return result;
    const trials = trialsOf(result, this.shared, {});
    const { reruns, cures } = result;
    const updated = { ...result };
    if (reruns)
      updated.reruns = reruns.map((run) => (this.besideRuns.includes(run) ? run : trials.withEvidence(run)));
    if (cures) updated.cures = cures.map((fix) => (fix.standby ? fix : trials.withEvidence(fix)));
    return withSearch(updated, trials.unchanged);
  }
}

function asInterrupted(result: Result, step: Step): Result {
  const search: Search = { isInterrupted: true };
  // If nothing went wrong in the run, no search for causes or fixes is missing.
  if ((step === "causes" || step === "fixes") && wentWrong(result)) search[step] = "interrupted";
  return withSearch(result, search);
}

/** Lists the fixes that other seeds have refuted first among the changes that were tried in vain. */
function withRefutedFixes(result: Result): Result {
  const refuted = refutedFixes(result, result.cures ?? []);
  if (refuted.length === 0) return result;
  return withSearch(result, { tried: [...refuted, ...(result.search?.tried ?? [])] });
}

/** Adds members to the record of how the searches went. */
const withSearch = (result: Result, members: Search = {}): Result =>
  Object.keys(members).length === 0 ? result : { ...result, search: { ...result.search, ...members } };

function unlessStopped(error: unknown): undefined {
  if (!(error instanceof Stopped)) throw error;
}
