import { mapId } from "../../../result/component-id.ts";
import { countText } from "../../../result/number-text.ts";
import { hasOwners, isBuiltIn, mostConsumers, queuesByName } from "../../parts/queues.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import type { PartsInUse } from "../tested/parts-in-use.ts";
import { MODES } from "./modes.ts";
import type { Part } from "./part.ts";
import { failoverMs } from "./place-parts.ts";
import { queueCopies } from "./queue-copies.ts";
import { queueName } from "./reach.ts";

/** One consumer of each own queue that gets messages, in each set. Those of the gala are too many to be simulated one by one. */
export function consumerParts({ scenario, queues }: PartsInUse): Part[] {
  return [...queuesByName(scenario.queues)].flatMap(([queue, spec]): Part[] => {
    if (isBuiltIn(queue, spec) || !queues.has(queue)) return [];
    const { sessionTimeout = 0, visibilityTimeout = 0, rebalance = 0 } = spec;
    const all = mostConsumers(spec);
    const isFixed = all < NO_LIMIT && spec.scaling === undefined;
    const some = isFixed ? `One of ${countText(all)} consumers` : "One consumer";
    return queueCopies(scenario, queue, spec).map(({ name, target, ...copy }) => ({
      ...copy,
      group: "consumer",
      title: `${all === 1 ? "The only consumer" : some} of ${name}`,
      owner: mapId("queues", queue),
      reachedAs: [queueName(queue)],
      share: all === 1 ? 1 : 0,
      isOfSets: all === 1 && copy.set !== undefined,
      takeoverMs: failoverMs(Math.max(sessionTimeout, visibilityTimeout) + (hasOwners(spec) ? rebalance : 0)),
      modes: MODES.consumer,
      targets: [{ ...target, consumers: 1 }],
    }));
  });
}
