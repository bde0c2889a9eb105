import { verdictOf } from "../../findings/form/verdict.ts";
import { isTooCoarse } from "../../findings/judgement.ts";
import type { Result } from "../../result/result.ts";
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
  const { hasCauses, fixes, onStep } = wanted;
  const shared = { store: memoryStore(), log: new RunLog(), ...setup };
  // The run of another scenario, which `--beside` has added, is no trial of this one.
  const { reruns: beside = [] } = simulated;
  let known = simulated;
  await step("verdict", hasCauses, () => withVerdictOfSeeds(simulated, shared));
  const judged = known;
  const isLarge = !hasFewEvents(judged) || judged.scale.origin === "chosen";
  if (wanted.skipsIfMet && isLarge && verdictOf(judged) === "met")
    return wentWrong(judged) ? withSearch(judged, { causes: "tooLong" }) : judged;
  await step("causes", hasCauses, async () => {
    known = await withDecidingDefaults(known, setup);
    const { reruns, end } = await causesOfRun(judged, shared);
    const found = reruns.length === 0 ? known : { ...known, reruns: [...reruns, ...beside] };
    return withSearch(found, end && { causes: end });
  });
  // A fix for errors that only come from the scale would be a needless purchase.
  const hasFixes = fixes === "all" || (fixes === "some" && !isTooCoarse(simulated));
  await step("fixes", hasFixes, async () => {
    const isThorough = fixes === "all";
    const { members, tries, search } = await fixesOfRun(judged, { ...shared, isThorough });
    return withSearch({ ...known, ...members, ...(isThorough && { advice: { tries } }) }, search);
  });
  await step("seeds", hasCauses, () => withOtherSeeds(known, shared));
  const refuted = refutedFixes(known, known.cures ?? []);
  return refuted.length === 0
    ? known
    : withSearch(known, { tried: [...refuted, ...(known.search?.tried ?? [])] });

  async function step(name: Step, isWanted: boolean, find: () => Promise<Result>): Promise<void> {
    if (!isWanted) return;
    if (!setup.signal?.aborted) await onStep?.(name, known);
    const found = setup.signal?.aborted ? undefined : await find().catch(unlessStopped);
    const isSearch = (name === "causes" || name === "fixes") && wentWrong(known);
    known =
      found === undefined || setup.signal?.aborted
        ? withSearch(known, { isInterrupted: true, ...(isSearch && { [name]: "interrupted" }) })
        : withEvidence(found);
  }

  function withEvidence(result: Result): Result {
    if (shared.log.isEmpty) return result;
    const trials = trialsOf(result, shared, {});
    const reruns = result.reruns?.map((one) => (beside.includes(one) ? one : trials.withEvidence(one)));
    const cures = result.cures?.map((one) => (one.standby ? one : trials.withEvidence(one)));
    return withSearch({ ...result, ...(reruns && { reruns }), ...(cures && { cures }) }, trials.unchanged);
  }
}

const withSearch = (result: Result, more: Search = {}): Result =>
  Object.keys(more).length === 0 ? result : { ...result, search: { ...result.search, ...more } };

function unlessStopped(error: unknown): undefined {
  if (!(error instanceof Stopped)) throw error;
}
