import { stuckQueues } from "../../result/parts/stuck-queues.ts";
import type { Result } from "../../result/result.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { backlogUntilScaled } from "./later-consumers.ts";
import { queueOverload } from "./overload.ts";

/**
 * The queues whose backlogs keep growing: the run shows it, or their steady traffic exceeds their capacity. No budget needs to cover them.
 * A queue that drains after a spike, or that waits for its autoscaler, is not among them.
 */
export function growingQueues(scenario: Scenario, result: Result): string[] {
  const overloaded = Object.keys(scenario.queues).filter((queue) =>
    queueOverload(queue, scenario, result.clock),
  );
  const stuck = stuckQueues(result).filter((queue) => !backlogUntilScaled(scenario, queue, result));
  return [...new Set([...overloaded, ...stuck])];
}
