import { groups } from "d3-array";
import { componentOf, type Event, isFault, timed } from "../events.ts";
import { canOverlap, examplesOf, FAULT_KINDS } from "../examples.ts";
import { type Pair, type Property, titleOf } from "../property.ts";
import { SYSTEMS, type System } from "../systems.ts";

export const order: Property = {
  name: "order",
  rule: "reordering simultaneous faults changes nothing",
  kinds: FAULT_KINDS,
  kindsInCi: ["crashReplica", "stopConsumers"],
  sampleSize: 8,
  isExact: true,
  pairs: () =>
    SYSTEMS.flatMap((system) =>
      // The faults of places, lines and sets name no component, and form one group.
      groups(examplesOf(system.targets).filter(isFault), componentOf).flatMap(([, faults]) =>
        faults.flatMap((first, i) =>
          faults
            .slice(i + 1)
            .flatMap((second) => (canOverlap(first, second) ? pairOf(system, first, second) : [])),
        ),
      ),
    ),
};

const pairOf = (system: System, first: Event, second: Event): Pair => ({
  title: titleOf(system, first, second),
  twins: [
    { system, events: [timed(first), timed(second)] },
    { system, events: [timed(second), timed(first)] },
  ],
  // Both faults choose some of the same servers.
  isAlwaysRun: first.kind === "loseServers" && first.servers !== undefined && second.batches !== undefined,
});
