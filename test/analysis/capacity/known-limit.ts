import { findLimit } from "../../../src/analysis/capacity/find-limit.ts";
import type { SearchContext } from "../../../src/analysis/capacity/trying.ts";
import type { Job } from "../../../src/analysis/execute/finish.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import type { TaskOutcome, Window } from "../../../src/analysis/execute/task.ts";
import { Trials } from "../../../src/analysis/search/trials.ts";
import type { CapacityResult } from "../../../src/result/capacity/capacity-result.ts";
import { seedsOf } from "../../../src/result/seeds.ts";
import type { FinishedOutcome } from "../../../src/result/sweep/finished-run.ts";
import { limitsOf } from "../../../src/scenario/budgets/limits-of.ts";
import { parseRange } from "../../../src/scenario/units/range.ts";
import { lab } from "../../run/lab/lab-text.ts";

export const SERVERS = 40;
export const MAX_WAIT_S = 0.5;

/** M/M/40 with a limit of 500 ms on the p99 of the wait. */
export function desk(requests: number, set: readonly string[] = []) {
  return lab(
    `
run: {requests: ${requests}, warmup: 2k, replications: 5}
sources: [{id: users, arrivals: {poisson: 30/s}, path: [desk]}]
stations: [{id: desk, servers: ${SERVERS}, service: {exponential: 1s}}]
budgets: [{id: wait, of: desk, figure: wait.p99, max: 500ms}, {id: slow, of: users, figure: response.p99, max: 5500ms}]
`,
    [...set],
  );
}

/** Erlang C: the share of customers of M/M/c that wait, at an offered load a < c. */
export function erlangC(c: number, a: number): number {
  let b = 1;
  for (let i = 1; i <= c; i++) b = (a * b) / (i + a * b);
  return b / (1 - (a / c) * (1 - b));
}

/** The rate at which a hundredth waits longer than the limit: C(c, a) exp(-(c - a) t) = 1 %. */
export function exactRate(): number {
  let low = 1;
  let high = SERVERS - 1e-9;
  for (let i = 0; i < 100; i++) {
    const a = (low + high) / 2;
    if (erlangC(SERVERS, a) * Math.exp(-(SERVERS - a) * MAX_WAIT_S) > 0.01) high = a;
    else low = a;
  }
  return low;
}

/** A search in this process that keeps its runs in memory. */
export async function searched(
  path: string,
  range: string,
  scenario: (set: string[]) => ReturnType<typeof desk>,
  {
    seed = "capacity",
    runsMax = 39,
    kept = new Map<string, FinishedOutcome>(),
    onFinding = (_: string): void => {},
  } = {},
): Promise<CapacityResult> {
  const parsed = parseRange(range);
  if (parsed === undefined || "why" in parsed) throw new Error(range);
  return findLimit(path, parsed, searchingIn(scenario, seed, runsMax, kept, onFinding));
}

/** A search whose runs are done in this process, and kept in memory. */
export function searchingIn(
  scenario: (set: string[]) => ReturnType<typeof desk>,
  seed: string,
  runsMax: number,
  kept = new Map<string, FinishedOutcome>(),
  onFinding = (_: string): void => {},
): SearchContext {
  const store = {
    has: async ({ key }: Job) => kept.has(key),
    keep: async (key: string, outcome: Exclude<TaskOutcome, { kind: "skipped" }>) =>
      void kept.set(key, outcome),
    read: async (key: string) => kept.get(key),
    result: async () => undefined,
  };
  const night = {
    overrides: [],
    read: (overrides: readonly string[]) => scenario([...overrides]),
    window: {},
    seeds: seedsOf(seed, runsMax),
  };
  return {
    trials: new Trials<Window>(night, { version: "1.0.0", store, executor: inProcess(), onFinding }),
    limits: limitsOf(scenario([])),
    runsMax,
    flags: [],
    command: "hongbao capacity",
  };
}
