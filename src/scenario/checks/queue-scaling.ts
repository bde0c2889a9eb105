import { contradiction, type Finding } from "../finding.ts";
import { setCount } from "../names.ts";
import { CONSUMERS_MAX, firstConsumers, ownQueues, type QueueSpec, queuesByName } from "../parts/queues.ts";
import type { Scenario } from "../scenario.ts";
import { NO_LIMIT } from "../units/unit.ts";

/** An autoscaler of consumers begins with a number of them, and its limits count like that number. */
export function checkQueueScaling(scenario: Scenario): Finding[] {
  return ownQueues(scenario.queues).flatMap(([name, written]) => {
    const spec = queuesByName(scenario.queues).get(name) as QueueSpec;
    const { scaling, isShared } = spec;
    if (scaling === undefined) return [];
    const consumers = ["queues", name, "consumers"];
    const pathOf = (...keys: string[]) => ["queues", name, "scaling", ...keys];
    if (firstConsumers(spec) >= NO_LIMIT)
      return contradiction(consumers, "the number of consumers with which `scaling` begins", [pathOf()]);
    const total = (["min", "max"] as const).find((end) => typeof written.scaling?.[end] === "object");
    if (total !== undefined && !isShared)
      return contradiction(pathOf(total), "a number for each set, or `consumers` as {all: N}, too", [
        consumers,
      ]);
    if (scaling.max < scaling.min)
      return contradiction(pathOf("max"), `at least \`min\`, which is ${scaling.min}`, [pathOf("min")]);
    const most = CONSUMERS_MAX * setCount(scenario);
    return scaling.max <= most
      ? []
      : contradiction(pathOf("max"), `at most ${most} consumers, ${CONSUMERS_MAX} for each set`);
  });
}
