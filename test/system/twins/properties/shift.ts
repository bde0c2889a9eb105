import { isFault, timed } from "../events.ts";
import { examplesOf, FAULT_KINDS } from "../examples.ts";
import { type Property, titleOf } from "../property.ts";
import { SYSTEMS } from "../systems.ts";

/** No multiple of the windows of series [s]. */
const delay = 3;

export const shift: Property = {
  name: "shift",
  rule: "moving faults and periods by 3 s changes no value of a budget",
  kinds: FAULT_KINDS,
  kindsInCi: ["stopConsumers", "isolateCampus"],
  sampleSize: 2,
  // The other metrics come from the result's series, whose windows do not move.
  metrics: /^\w+-(availability|meanLatency|latency|queueAge|lag|rto|rpo)-/,
  pairs: () =>
    SYSTEMS.flatMap((system) =>
      examplesOf(system.targets)
        .filter(isFault)
        .map((fault) => {
          const twin = { system, events: [timed(fault)] };
          return { title: titleOf(system, fault), twins: [twin, { ...twin, delay }] };
        }),
    ),
  exceptions: [
    {
      why: "With few messages, it is chance whether the lost broker holds one, which then waits for the failover.",
      pairs: /^gala: loseBroker/,
      metrics: /^(run|event)-queueAge/,
    },
    {
      why: "If all callers of a database crash, it has an outage only if one of them was writing at that instant.",
      pairs: /^shop: (lose|restart)Servers service=web/,
      metrics: /^run-rto-db/,
    },
  ],
};
