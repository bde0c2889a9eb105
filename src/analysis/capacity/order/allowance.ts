/** Limits the search for a plan's other options, so that a plan with long runs ends. */
import { sum } from "d3-array";
import type { Order, OtherOption } from "../../../result/capacity/order.ts";
import { requestsIn } from "../../../scenario/scale/scale-notes.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { Job } from "../../execute/finish.ts";
import type { Task } from "../../execute/task.ts";
import { windowOf } from "../../search/base-run.ts";
import type { RunOptions } from "./progress.ts";

/** The smallest value of `--runs` that is suggested. It is enough for the other options of most plans. */
const SUGGESTED_RUNS_MIN = 400;

class AllowanceSpent extends Error {}

/** Estimated number of simulated requests of a run. They stand for its events, which are known only after the run. */
function simulatedRequests(task: Task): number {
  const scenario = task.scenario as Scenario;
  const { k, fromMs, toMs } = windowOf(scenario, task);
  return requestsIn(scenario, { fromMs, toMs }) / k;
}

/**
 * The work that the other options may take together. A run is charged before it begins, also if it is stored. So a search is cut short exactly
 * if all its runs would cost too much, whatever their order, and whatever an earlier command has finished.
 */
export class Allowance {
  private readonly recommendation: ReadonlyMap<string, Task>;
  private readonly runsMin: number;
  private requestsLeft: number;
  private readonly paidKeys = new Set<string>();
  private readonly cutShort: OtherOption[] = [];

  /**
   * @param recommendation the runs that the recommendation took, by their keys
   * @param runsMin a number of runs like the first of these that is allowed in any case
   */
  constructor(recommendation: ReadonlyMap<string, Task>, runsMin: number) {
    this.recommendation = recommendation;
    this.runsMin = runsMin;
    const requests = [...recommendation.values()].map(simulatedRequests);
    this.requestsLeft = Math.max(sum(requests), runsMin * (requests[0] ?? 0));
  }

  /** The options that were cut short. */
  get notSearched(): Order["notSearched"] {
    if (this.cutShort.length === 0) return undefined;
    const allowedRuns = Math.max(this.runsMin, this.recommendation.size);
    return { options: [...this.cutShort], runs: Math.max(SUGGESTED_RUNS_MIN, 2 * allowedRuns) };
  }

  /** The result of a search; undefined if it was cut short. Searches must not overlap, because each gets what the earlier ones have left. */
  async spendOn<Found>(
    option: OtherOption,
    search: (options: RunOptions) => Promise<Found>,
    options: RunOptions,
  ): Promise<Found | undefined> {
    const { store } = options;
    const charging: RunOptions["store"] = {
      read: (key) => store.read(key),
      result: (key) => store.result(key),
      keep: (key, outcome) => store.keep(key, outcome),
      has: async (job) => {
        this.charge(job);
        return store.has(job);
      },
    };
    try {
      return await search({ ...options, store: charging });
    } catch (error) {
      if (!(error instanceof AllowanceSpent)) throw error;
      this.cutShort.push(option);
      return undefined;
    }
  }

  private charge({ key, task }: Job): void {
    if (this.recommendation.has(key)) return;
    if (!this.paidKeys.has(key)) this.requestsLeft -= simulatedRequests(task);
    this.paidKeys.add(key);
    if (this.requestsLeft < 0) throw new AllowanceSpent();
  }
}
