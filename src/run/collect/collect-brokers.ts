import { sort } from "d3-array";
import { queueBrokers } from "../../model/assembly/queue-brokers.ts";
import { Steps, turnsOf } from "../../model/network/step-function.ts";
import { type BrokerCluster, UP } from "../../model/queues/broker-cluster.ts";
import type { WorldSnapshot } from "../../model/world-snapshot.ts";
import type { Result } from "../../result/result.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";

type Brokers = Pick<NonNullable<Result["books"]>[string], "brokers">;

const setsWith = ({ plan, scenario }: WorldSnapshot["params"], queue: string) =>
  plan.sets.slice(0, queuesByName(scenario.queues).get(queue)?.isShared ? 1 : undefined);

/** The brokers of an own queue, in each set in which it loses any. */
export const clustersOf = (params: WorldSnapshot["params"], queue: string): BrokerCluster[] =>
  setsWith(params, queue).flatMap(({ index }) => queueBrokers(params, queue, index)?.cluster ?? []);

/** The failovers of an own queue in any set, and the times at which it was down in all. Empty if it loses no broker. */
export function collectBrokers({ params, nowMs }: WorldSnapshot, name: string): Brokers {
  const clusters = clustersOf(params, name);
  if (clusters.length === 0) return {};
  const states = clusters.flatMap(({ outages }) => outages);
  const down = new Steps(turnsOf(states), (atMs) =>
    Number(
      clusters.length === setsWith(params, name).length && states.every((state) => state.at(atMs) !== UP),
    ),
  );
  return {
    brokers: {
      failoversMs: sort(new Set(clusters.flatMap(({ failoversMs }) => failoversMs))).filter(
        (atMs) => atMs < nowMs,
      ),
      outages: down
        .periodsOf(1)
        .flatMap(({ fromMs, toMs }) => (fromMs < nowMs ? { fromMs, toMs: Math.min(toMs, nowMs) } : [])),
    },
  };
}
