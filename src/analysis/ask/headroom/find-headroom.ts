/** Finds the highest load at which a scenario meets its budgets: by the search of `hongbao capacity`, without the budgets that no load decides. */
import type { Exclusion } from "../../../result/capacity/exclusion.ts";
import type { Searched } from "../../capacity/find-limit.ts";
import { searchLargestLoad } from "../../capacity/find-load.ts";
import { atMostWork } from "../../capacity/most-work.ts";
import { RUNS, SPARE_RUNS } from "../../capacity/run-limits.ts";
import { firstMissedAfter } from "../../capacity/search.ts";
import { SEEDS } from "../../search/base-run.ts";
import type { Bracket } from "../../search/limit/bracket.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import { type BudgetChoice, chooseBudgets } from "./choose-budgets.ts";
import { runAt, type Variant } from "./load-runs.ts";
import {
  type ImpactsAtLoad,
  lowestLoadWithImpacts,
  type UncoveredImpact,
  uncoveredImpacts,
} from "./uncovered-impact.ts";

export interface TestedLoad {
  readonly load: number;
  readonly outcome: TrialOutcome;
  /** Set if the load misses no budget, but a queue keeps growing. */
  readonly exclusion: Exclusion | undefined;
}

/** The highest load that has passed a check; if the search found no limit, the highest that it ran. */
export interface SafeLoad extends TestedLoad {
  /** Impacts without a budget that it has and the current load has not. */
  readonly uncovered: ImpactsAtLoad;
}

export interface LoadLimit {
  readonly kind: "limit";
  readonly limit: Pick<Bracket, "at" | "low" | "high"> & { readonly isLeap: boolean };
  /** The budgets that are missed first as the load grows. */
  readonly firstMissed: readonly string[];
  /** Undefined if no load near the limit passes a check, or there is a `gap`. */
  readonly safe: SafeLoad | undefined;
  readonly unsafe: TestedLoad;
  /** The number of seeds at the safe load, if some seeds collapse near the limit and others do not. */
  readonly tippingRuns: number | undefined;
  /** A load far below the limit that misses budgets nevertheless, as with a scaling rule that stops too many servers. */
  readonly gap: TestedLoad | undefined;
}

type SearchResult =
  | { readonly kind: "no budget to judge"; readonly safe?: undefined }
  | { readonly kind: "met at highest load"; readonly safe: SafeLoad }
  | { readonly kind: "unproven"; readonly safe?: undefined; readonly budgets: readonly string[] }
  | { readonly kind: "no load meets"; readonly safe?: undefined; readonly firstMissed: readonly string[] }
  | { readonly kind: "queue grows at any load"; readonly safe?: undefined; readonly lowestTested: TestedLoad }
  | LoadLimit;

export type LoadHeadroom = BudgetChoice &
  SearchResult & {
    /** Impacts without a budget at the current load; empty if that load misses a budget anyway. */
    readonly uncoveredNow: readonly UncoveredImpact[];
  };

export async function findHeadroom(variant: Variant): Promise<LoadHeadroom> {
  const choice = await chooseBudgets(variant);
  const { current, judged, limits } = choice;
  const isMissedNow = current.goalsThatAre("missed").length > 0;
  const uncoveredNow = isMissedNow ? [] : uncoveredImpacts(variant.scenario, current);
  if (judged.length === 0) return { ...choice, uncoveredNow, kind: "no budget to judge" };
  const trials = variant.trials.on(variant.overrides);
  const spareRuns = trials.hasRunsToSpare ? SPARE_RUNS : 0;
  const context = { trials, limits, runsMax: RUNS, spareRuns, flags: [], command: "" };
  const searched = await searchLargestLoad(undefined, atMostWork(context), false);
  return { ...choice, uncoveredNow, ...(await resultOf(variant, searched, uncoveredNow)) };
}

/** Reads a search, whose values are those of `traffic.load`. */
async function resultOf(
  variant: Variant,
  { tested, outcome: { status, bracket, proven, gap, isCollapsing } }: Searched,
  uncoveredNow: readonly UncoveredImpact[],
): Promise<SearchResult> {
  const own = variant.scenario.traffic.load ?? 1;
  const brokenAt = (value: number) => tested.broken(value).map(({ id }) => id);
  const testedLoad = async (value: number, seeds: number): Promise<TestedLoad> => ({
    load: value / own,
    outcome: await runAt(variant, value / own, seeds),
    exclusion: tested.exclusionAt(value),
  });
  const safeLoad = async (value: number): Promise<SafeLoad> => ({
    ...(await testedLoad(value, 1)),
    uncovered: await lowestLoadWithImpacts(variant, value / own, uncoveredNow),
  });
  if (status === "all hold") {
    // Few seeds have run each load, and a budget may fail with some seeds at any load.
    const { open = [] } = (await tested.confirm?.(own)) ?? {};
    if (open.length === 0) return { kind: "met at highest load", safe: await safeLoad(tested.span.last) };
    return { kind: "unproven", budgets: open.map(({ id }) => id) };
  }
  if (bracket === undefined) {
    const lowest = firstMissedAfter(tested, 0) ?? 0;
    if (tested.exclusionAt(lowest) === undefined)
      return { kind: "no load meets", firstMissed: brokenAt(lowest) };
    return { kind: "queue grows at any load", lowestTested: await testedLoad(lowest, 1) };
  }

  const { at, low, high, error, first, good, bad } = bracket;
  const missed = firstMissedAfter(tested, proven?.x ?? good) ?? bad;
  return {
    kind: "limit",
    limit: { at: Math.min(at, missed) / own, low: low / own, high: high / own, isLeap: error === undefined },
    firstMissed: [...new Set([...(first === undefined ? [] : [first]), ...brokenAt(missed)])],
    safe: proven && (await safeLoad(proven.x)),
    unsafe: await testedLoad(missed, Math.max(SEEDS, tested.replications(missed).length)),
    tippingRuns: isCollapsing ? proven?.seeds : undefined,
    gap: gap === undefined ? undefined : await testedLoad(gap, SEEDS),
  };
}
