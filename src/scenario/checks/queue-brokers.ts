import { contradiction, type Finding } from "../finding.ts";
import { queuesByName } from "../parts/queues.ts";
import type { Scenario } from "../scenario.ts";

/** Only a queue with partitions has in-sync replicas, and no more than it has brokers. */
export function checkQueueBrokers({ queues }: Scenario): Finding[] {
  return [...queuesByName(queues)].flatMap(([name, { consumersMax, brokers }]) => {
    const { count, minInsyncReplicas } = brokers;
    if (minInsyncReplicas === undefined) return [];
    const path = ["queues", name, "brokers", "minInsyncReplicas"];
    if (consumersMax === undefined)
      return contradiction(
        path,
        "a queue with `partitions`; a queue without them needs most of its brokers",
        [["queues", name, "partitions"]],
      );
    return minInsyncReplicas > count
      ? contradiction(path, `at most ${count}, the number of brokers`, [["queues", name, "brokers", "count"]])
      : [];
  });
}
