import { causesOfRun, curesOfRun, withOtherSeeds } from "../../../src/ask/by-itself.ts";
import { withGoals } from "../../../src/ask/goals.ts";
import { inProcess } from "../../../src/execute/in-process.ts";
import { encodeResult } from "../../../src/result/encode.ts";
import { findingRecords } from "../../../src/result/findings/records.ts";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import type { Json } from "./reader/figures.ts";
import { falseClaims } from "./reader/read-claims.ts";

/** Reads a system with changes, as `--set` takes them. */
type Read = (set: readonly string[]) => Scenario;

/**
 * Runs a system as `hongbao run` does, and returns its `result.json`.
 *
 * @param isWhole whether to search for remedies, and to try other seeds, which takes most of the time
 */
export async function explained(read: Read, isWhole: boolean) {
  const own = await run(read([]));
  const search = {
    read: (set: readonly string[]) => withGoals(read(set)),
    window: {},
    executor: inProcess(),
  };
  const reruns = await causesOfRun(own, search);
  const found: Result = { ...own, reruns, ...(isWhole ? (await curesOfRun(own, search)).members : {}) };
  const result = isWhole ? await withOtherSeeds(found, search) : found;
  return JSON.parse(encodeResult({ ...result, findings: findingRecords(result) }));
}

/** Sentences of a `result.json` that its figures or the runs behind them refute. */
export function refuted(own: Json, read: Read): Promise<string[]> {
  const runs = new Map<string, Json>();
  return falseClaims(own, async (set, other) => {
    const key = JSON.stringify([set, other]);
    const json = runs.get(key) ?? JSON.parse(encodeResult(await run(read(set), other ?? {})));
    runs.set(key, json);
    return json;
  });
}
