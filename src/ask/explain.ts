import type { Result } from "../result/result.ts";
import { causesOfRun, curesOfRun } from "./by-itself.ts";
import { memoryStore } from "./memory-store.ts";
import { withOtherSeeds } from "./other-seeds.ts";
import type { SearchSetup } from "./search-setup.ts";
import { withVerdictOfSeeds } from "./verdict-of-seeds.ts";

/** The steps of an explanation, in their order. Until the last one, causes and fixes rest on one seed. */
type Step = "verdict" | "causes" | "fixes" | "seeds";

/** What to find out about a run. */
export interface Wanted {
  /** Whether to search for causes, and to try goals, causes and fixes with other seeds. */
  readonly hasCauses: boolean;
  /** The search for some fixes gives up after some seconds. The search for all fixes has no limit. */
  readonly fixes: "none" | "some" | "all";
  /** Called before each step, with all that is known by then. */
  readonly onStep?: (next: Step, known: Result) => void | Promise<void>;
}

/**
 * Adds causes and fixes to a run. The terminal, the reports and the page of `hongbao open` all call this function, so that none of them promises
 * more than another. After an abort, it returns what is known by then.
 */
export async function explain(simulated: Result, setup: SearchSetup, wanted: Wanted): Promise<Result> {
  const { hasCauses, fixes, onStep } = wanted;
  const search = { store: memoryStore(), ...setup };
  let known = simulated;
  await step("verdict", hasCauses, () => withVerdictOfSeeds(simulated, search));
  const judged = known;
  await step("causes", hasCauses, async () => {
    const reruns = await causesOfRun(judged, search);
    return reruns.length === 0 ? known : { ...known, reruns: [...reruns, ...(known.reruns ?? [])] };
  });
  await step("fixes", fixes !== "none", async () => {
    const isThorough = fixes === "all";
    const { members, tries } = await curesOfRun(judged, { ...search, isThorough });
    return { ...known, ...members, ...(isThorough && { advice: { tries } }) };
  });
  await step("seeds", hasCauses, () => withOtherSeeds(known, search));
  return known;

  async function step(name: Step, isWanted: boolean, find: () => Promise<Result>): Promise<void> {
    if (!isWanted || setup.signal?.aborted) return;
    await onStep?.(name, known);
    const found = await find();
    if (!setup.signal?.aborted) known = found;
  }
}
