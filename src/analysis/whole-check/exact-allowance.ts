import { worldOptionsOf } from "../../run/run-options.ts";
import { requestsIn } from "../../scenario/reasoning/scale/scale-notes.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { EXACT_REQUESTS } from "../check/exact-verdict.ts";
import type { Task } from "../execute/task.ts";

type Period = Pick<Task, "fromMs" | "toMs" | "hasShortWarmUp">;

/** The time that a run simulates, with its warm-up. */
export function simulatedSpan(scenario: Scenario, period: Period): { fromMs: number; toMs: number } {
  const { fromMs = 0, toMs = scenario.run.to, warmUpMs = 0 } = worldOptionsOf(scenario, period);
  return { fromMs: fromMs - warmUpMs, toMs };
}

/** Number of requests of a run at 1/1, with its warm-up. It is calculated from the file, so every machine agrees. */
export const exactRequests = (scenario: Scenario, period: Period): number =>
  requestsIn(scenario, simulatedSpan(scenario, period));

export const isAlwaysAffordable = (scenario: Scenario, period: Period): boolean =>
  exactRequests(scenario, period) <= EXACT_REQUESTS.always;

/** The requests that a check may still simulate at 1/1 to confirm its verdicts. Stored runs count, too, so that a store changes no verdict. */
export class ExactAllowance {
  private left = EXACT_REQUESTS.all;

  /** Number of further runs of this size that are allowed. */
  runsOf(requests: number): number {
    return Math.max(0, Math.floor(this.left / requests));
  }

  spend(requests: number): void {
    this.left -= requests;
  }

  get isExceeded(): boolean {
    return this.left < 0;
  }
}
