import { clustersOf } from "../collect/collect-brokers.ts";
import { outagesBehind, queuesBehind } from "../queues-behind.ts";
import type { Source } from "./doubt.ts";

/** Without `minInsyncReplicas`, partitions work while any broker lives. Kafka usually needs two of three. */
export const lostMajority: Source = (budget, figure, run) => {
  const queue = queuesBehind(budget, run).find((one) => {
    const { consumersMax, brokers } = one.spec;
    if (consumersMax === undefined || brokers.minInsyncReplicas !== undefined) return false;
    const periods = clustersOf(run.world.params, one.name).flatMap((cluster) =>
      cluster.periodsWith((living) => living > 0 && 2 * living < brokers.count),
    );
    return outagesBehind(periods, one, figure, run).length > 0;
  });
  return (
    queue && {
      why: `${queue.name} has most of its brokers down, and the scenario does not say how many a write needs: set \`queues.${queue.name}.brokers.minInsyncReplicas\` to Kafka's min.insync.replicas, which is usually 2`,
      about: [queue.name],
    }
  );
};
