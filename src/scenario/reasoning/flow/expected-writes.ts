import { mean, range } from "d3-array";
import type { Span } from "../../../result/span.ts";
import type { Scenario } from "../../scenario.ts";
import { estimateLowestLoad } from "./flow.ts";

/** The rate of writes is sampled once in this time [ms], but at most this often. */
const STEP_MS = 1000;
const SAMPLES_MAX = 30;

/** The number of writes to a database that the traffic asks for in a period. */
export function expectedWrites(scenario: Scenario, database: string, { fromMs, toMs }: Span): number {
  const lengthMs = Math.min(toMs, scenario.run.to) - fromMs;
  if (!(lengthMs > 0)) return 0;
  const samples = Math.min(SAMPLES_MAX, Math.ceil(lengthMs / STEP_MS));
  const rateRps = mean(range(samples), (i) => {
    const atMs = fromMs + ((i + 0.5) * lengthMs) / samples;
    return estimateLowestLoad(scenario, { fromMs: atMs, toMs: atMs + 1 }).databases.get(database)?.writesRps;
  });
  return ((rateRps ?? 0) * lengthMs) / 1000;
}
