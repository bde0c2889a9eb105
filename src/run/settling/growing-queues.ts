import { stuckQueues } from "../../result/parts/stuck-queues.ts";
import type { Result } from "../../result/result.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { queueOverload } from "./overload.ts";

/**
 * The queues whose backlogs keep growing: the run shows it, or their steady traffic exceeds their capacity. No budget needs to cover them.
 * A queue that drains after a spike is not among them.
 */
export function growingQueues(scenario: Scenario, result: Result): string[] {
  const overloaded = Object.keys(scenario.queues).filter((queue) =>
    queueOverload(queue, scenario, result.clock),
  );
  return [...new Set([...overloaded, ...stuckQueues(result)])];
}
