import { TrialOutcome } from "../../../src/analysis/search/outcome.ts";
import type { Replication } from "../../../src/result/figures/figure.ts";
import type { People } from "../../../src/result/schema/people.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { ratio, runOf } from "../capacity/made-up.ts";

const REQUESTS = 100_000;

/** A scenario with the goals "a" and "b", which is never simulated. */
export const TWO_GOALS = scenarioOf(`version: 1
name: scripted
traffic: {shake: {background: [{from: "20:00", to: "21:00", rate: 1k/s}]}}
budgets: [{id: a, figure: availability, min: 99%}, {id: b, figure: availability, min: 99%}]`);

/** A value that meets a budget. */
export const MET = 1;
/** A value that misses a budget. */
export const MISSED = 0.9;
/** A value that misses a budget too narrowly for a verdict. */
export const BARELY_MISSED = 0.98999;

/** What a run shows. By default it meets both goals, and harms nobody. */
export interface Script extends Partial<People>, Pick<Replication, "caveats"> {
  readonly a?: number;
  readonly b?: number;
  /** Number of unanswered requests. */
  readonly lost?: number;
}

export const scriptedRun = (
  { a = MET, b = MET, lost = 0, caveats = [], ...people }: Script,
  seed = "1",
): Replication => ({
  ...runOf({ a: ratio(a * REQUESTS, REQUESTS), b: ratio(b * REQUESTS, REQUESTS) }),
  seed,
  caveats,
  people: { asked: { shake: REQUESTS }, unanswered: { shake: lost }, waited: {}, late: {}, ...people },
});

export const scripted = (script: Script, overrides: readonly string[] = []): TrialOutcome =>
  new TrialOutcome({ overrides, k: 1, seeds: 1 }, TWO_GOALS, [scriptedRun(script)]);
