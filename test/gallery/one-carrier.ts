import { readFileSync } from "node:fs";
import { range } from "d3-array";
import type { Result } from "../../src/result/result.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";

const ONE_CARRIER = readFileSync(new URL("one-carrier.yaml", import.meta.url), "utf8");

/** Runs of the night's congested carrier alone at scale 1/k, with the seeds from 1 on. */
export async function oneCarrierRuns(k: number, seeds: number): Promise<Result[]> {
  const results: Result[] = [];
  for (const seed of range(1, seeds + 1))
    results.push(await run(scenarioOf(ONE_CARRIER, [`run.scale=1/${k}`, `run.seed=${seed}`])));
  return results;
}
