/** The size of a long run, and what would make it shorter. Commands print this before they begin. */
import { rollups, sort } from "d3-array";
import { countText } from "../../result/number-text.ts";
import { planOfRung } from "../rungs.ts";
import type { Scenario } from "../scenario.ts";
import { hasOnlyCustomRequests } from "../steps.ts";
import { scale } from "../units/unit.ts";
import { coarsestWithin, type RunWindow, requestsIn, scaleLimits } from "./scale-notes.ts";

interface RunCost {
  /** Estimated number of simulated requests in one run at the scale 1/k. */
  readonly requests: number;
  readonly k: number;
  /** The coarsest scale that allows a verdict, if it is much faster. */
  readonly fasterK: number | undefined;
  /** The tightest limits on the scale, in ascending order. */
  readonly limits: readonly (readonly [cause: string, k: number])[];
  /** Whether degradation rules of services may act early at one of the two scales. */
  readonly needsConfirmation: boolean;
}

/** Number of simulated requests in a run from which a command takes minutes. */
const LONG_REQUESTS = { "one run": 10_000_000, "many runs": 500_000 };
export type Runs = keyof typeof LONG_REQUESTS;

/** A coarser scale is worth naming if it is this many times as fast. */
const SPEED_UP_MIN = 2;
const LIMITS_NAMED = 3;

/**
 * Undefined if the command is quick. Unless the window gives a scale, a file's scale that is too coarse is replaced, as in a check.
 *
 * @param variants further scenarios that the command runs at the same scale
 */
export function runCost(
  scenario: Scenario,
  window: RunWindow,
  runs: Runs,
  variants: readonly Scenario[] = [],
): RunCost | undefined {
  const realRequests = requestsIn(scenario, window);
  if (realRequests < LONG_REQUESTS[runs]) return undefined;
  const all = [scenario, ...variants].flatMap(scaleLimits);
  const coarsest = coarsestWithin(all);
  const { k = Math.min(scenario.run.scale, coarsest) } = window;
  const requests = realRequests / k;
  // One event simulates many of the gala's shakes, so their number says little about a scaled run.
  if (requests < LONG_REQUESTS[runs] || (k > 1 && !hasOnlyCustomRequests(scenario))) return undefined;
  const fasterK = coarsest >= SPEED_UP_MIN * k ? coarsest : undefined;
  const limits = rollups(all, coarsestWithin, ([cause]) => cause).filter(
    ([, most]) => most < SPEED_UP_MIN * coarsest,
  );
  return {
    requests,
    k,
    fasterK,
    limits: sort(limits, ([, most]) => most).slice(0, LIMITS_NAMED),
    needsConfirmation: (fasterK ?? k) > 1 && hasRulesForServices(scenario),
  };
}

const hasRulesForServices = (scenario: Scenario): boolean =>
  scenario.ladder.rungs
    .map((rung) => planOfRung(rung, scenario))
    .some(({ isAtEdge, watched }) => isAtEdge || watched?.kind === "service");

export function costNotes(cost: RunCost | undefined): string[] {
  if (cost === undefined) return [];
  const { requests, k, fasterK, limits, needsConfirmation } = cost;
  const faster =
    fasterK === undefined ? "" : `; --scale ${scale.print(fasterK)} is faster, and fine enough for a verdict`;
  return [
    `a run simulates about ${countText(Number(requests.toPrecision(2)))} requests at ${scale.print(k)}${faster}`,
    `the scale is limited by ${limits.map(([cause, most]) => `${cause} (${scale.print(most)})`).join(", ")}`,
    ...(needsConfirmation
      ? ["degradation rules can act too early in a scaled run, so confirm its result with --scale 1/1"]
      : []),
  ];
}
