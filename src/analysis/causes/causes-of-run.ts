import { rerunsOf } from "../../result/ask/reruns-of.ts";
import type { Result } from "../../result/result.ts";
import type { Rerun } from "../../result/schema/reruns.ts";
import type { SearchEnd } from "../../result/schema/trials.ts";
import { coarsestScale } from "../../scenario/reasoning/scale/scale-notes.ts";
import { faultsUnderSuspicion } from "../changes/suspects/suspects.ts";
import { eventsForCauses } from "../search/event-budget.ts";
import { type SearchSetup, trialsOf } from "../search/search-setup.ts";
import { trialRecord } from "../search/trial-records.ts";
import { RunFailed, RunLimitError } from "../search/trials.ts";
import { wentWrong } from "../search/went-wrong.ts";
import { why } from "./find-causes.ts";
import { triesOf } from "./tries.ts";

/** Searches for causes after a failed run, within its event budget. `hongbao ask why` searches longer and is more certain. */
export async function causesOfRun(
  own: Result,
  asked: SearchSetup,
): Promise<{ reruns: Rerun[]; end?: SearchEnd }> {
  const scenario = asked.read([]);
  if (!wentWrong(own)) return { reruns: [] };
  if (own.scale.k > coarsestScale(scenario)) return { reruns: [], end: "tooCoarse" };
  const faults = faultsUnderSuspicion(scenario, own.clock.fromMs, own.clock.toMs).length;
  const trials = trialsOf(own, asked, { eventsMax: eventsForCauses(own, faults) });
  try {
    const found = await why(trials, scenario, true);
    const tries = (found.suspects.length === 0 ? [] : triesOf(found)).map((one) =>
      trialRecord(one, () => ""),
    );
    return { reruns: rerunsOf(tries), end: trials.end };
  } catch (error) {
    if (error instanceof RunLimitError) return { reruns: [], end: "limited" };
    if (error instanceof RunFailed) return { reruns: [], end: "failed" };
    throw error;
  }
}
