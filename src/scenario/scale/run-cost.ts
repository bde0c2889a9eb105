/** The time of a slow command, and what would make it faster. Commands print this before they begin. */
import { sum } from "d3-array";
import { countText, durationText } from "../../result/number-text.ts";
import type { Span } from "../../result/span.ts";
import { listText } from "../../result/text/listed.ts";
import type { Scenario } from "../scenario.ts";
import { hasOnlyCustomRequests } from "../steps.ts";
import { scale } from "../units/unit.ts";
import { chooseScale } from "./chosen-scale.ts";
import { type LimitEdit, limitChain, type ScaleLimit } from "./limit-chain.ts";
import { coarsestScale, requestsIn } from "./scale-notes.ts";

/** Runs of one scenario that a command expects to make. */
export interface PlannedRuns extends Partial<Span> {
  readonly scenario: Scenario;
  readonly k: number;
  readonly runs: number;
}

/** All runs of a command. The first entry is its main scenario, whose limits the user can remove. */
export type Workload = readonly [PlannedRuns, ...PlannedRuns[]];

interface RunCost {
  /** Rough processor time of all runs [ms]. */
  readonly durationMs: number;
  readonly runs: number;
  /** Estimated number of simulated requests in one run of the main scenario, at its scale 1/k. */
  readonly requests: number;
  readonly k: number;
  /** A scale that allows a verdict, if it is much faster. */
  readonly fasterK: number | undefined;
  /** What keeps the command slow even at that scale, finest first. */
  readonly limits: readonly ScaleLimit[];
}

/** Processor time for a simulated request [ms]. Large example systems took from half as long to half as long again. */
const REQUEST_MS = 0.009;
/** A command is slow from this processor time [ms]. */
export const SLOW_MS = 180_000;
/** A coarser scale is worth naming if it is this many times as fast. */
const SPEED_UP_MIN = 2;

/** Rough processor time [ms]. One event simulates many of the gala's shakes, so their number says nothing about a scaled run. */
export const durationOf = (workload: readonly PlannedRuns[]): number =>
  sum(workload, (planned) => {
    const { scenario, k, runs } = planned;
    return k > 1 && !hasOnlyCustomRequests(scenario)
      ? 0
      : (REQUEST_MS * runs * requestsIn(scenario, planned)) / k;
  });

/** Undefined if the command is quick. */
export function runCost(workload: Workload): RunCost | undefined {
  const durationMs = durationOf(workload);
  if (durationMs < SLOW_MS) return undefined;
  const [main] = workload;
  const { scenario, k } = main;
  const realRequests = requestsIn(scenario, main);
  const wantedK = chooseScale("ask", realRequests, Number.POSITIVE_INFINITY);
  const atMainScale = workload.filter((planned) => planned.k === k);
  const scenarios = new Set(atMainScale.map((planned) => planned.scenario));
  const validK = Math.min(wantedK, ...[...scenarios].map((each) => coarsestScale(each)));
  const fasterK = validK >= SPEED_UP_MIN * k ? validK : undefined;
  const staysSlow = (durationOf(atMainScale) * k) / (fasterK ?? k) >= SLOW_MS;
  return {
    durationMs,
    runs: sum(workload, ({ runs }) => runs),
    requests: realRequests / k,
    k,
    fasterK,
    limits: staysSlow ? limitChain(scenario, wantedK / SPEED_UP_MIN) : [],
  };
}

/** "25 min", "3 h" */
export function roughDurationText(durationMs: number): string {
  const unitMs = durationMs < 5_400_000 ? 60_000 : 3_600_000;
  const count = Math.max(1, Math.round(Number((durationMs / unitMs).toPrecision(2))));
  return durationText(unitMs * count);
}

/** A note has several lines if it lists limits. */
export function costNotes(cost: RunCost | undefined): string[] {
  if (cost === undefined) return [];
  const { durationMs, runs, requests, k, fasterK, limits } = cost;
  const size = `${countText(Number(requests.toPrecision(2)))} requests at ${scale.print(k)}`;
  const work = runs === 1 ? `a run simulates ${size}` : `about ${runs} runs, each of about ${size}`;
  const faster =
    fasterK === undefined ? "" : `; --scale ${scale.print(fasterK)} is faster, and fine enough for a verdict`;
  const time = `expect roughly ${roughDurationText(durationMs)} on one core: ${work}${faster}`;
  if (limits.length === 0) return [time];
  const lines = limits.map(({ cause, k, edit }) => `  ${scale.print(k)} by ${cause}${editText(edit)}`);
  return [time, ["the scale is limited, in this order, to", ...lines].join("\n")];
}

function editText(edit: LimitEdit): string {
  switch (edit.kind) {
    case "turnOffFaults":
      return `: turn off the fault ${listText(edit.names)} (off: true)`;
    case "moveRequests":
      return `: move the ${listText(edit.names)} requests into a second file`;
    case "removeKeys":
      return `: remove its ${listText(edit.names)}`;
    case "changeKey":
      return ": change or remove this key";
    case "shrinkPools":
      return ": shrink the pools, or raise that limit";
    case "none":
      return ": simulate a shorter period (--from, --to)";
  }
}
