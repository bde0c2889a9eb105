import { mapId } from "../../result/component-id.ts";
import { countText } from "../../result/number-text.ts";
import { isBuiltIn, queuesByName } from "../parts/queues.ts";
import type { PartsInUse } from "../tested/parts-in-use.ts";
import { NO_LIMIT } from "../units/unit.ts";
import { MODES } from "./modes.ts";
import type { Part } from "./part.ts";
import { failoverMs } from "./place-parts.ts";
import { queueName } from "./reach.ts";

/** One consumer of each own queue that gets messages. Those of the gala are too many to be simulated one by one. */
export function consumerParts({ scenario, queues }: PartsInUse): Part[] {
  return [...queuesByName(scenario.queues)].flatMap(([queue, spec]): Part[] => {
    if (isBuiltIn(queue, spec) || !queues.has(queue)) return [];
    const { spareConsumers = 0, sessionTimeout = 0, visibilityTimeout = 0 } = spec;
    const all = spec.consumers + spareConsumers;
    const some = all < NO_LIMIT ? `One of ${countText(all)} consumers` : "One consumer";
    return [
      {
        group: "consumer",
        part: queue,
        title: `${all === 1 ? "The only consumer" : some} of ${queue}`,
        owner: mapId("queues", queue),
        reachedAs: [queueName(queue)],
        share: all === 1 ? 1 : 0,
        takeoverMs: failoverMs(Math.max(sessionTimeout, visibilityTimeout)),
        modes: MODES.consumer,
        targets: [{ queue, consumers: 1 }],
      },
    ];
  });
}
