import { type Event, timed } from "../events.ts";
import { examplesOf } from "../examples.ts";
import { type Pair, type Property, titleOf } from "../property.ts";
import { SYSTEMS, type System } from "../systems.ts";

export const sum: Property = {
  name: "sum",
  rule: "two faults of one server or consumer each equal a fault of two",
  kinds: ["loseServers", "grayService", "stopConsumers"],
  sampleSize: 8,
  pairs: () =>
    SYSTEMS.flatMap((system) =>
      // A database is exempt: its instances are counted from the initial primary, whatever their state.
      examplesOf({ ...system.targets, databases: [] }).flatMap((fault) =>
        ["servers", "consumers"].filter((key) => fault[key] === 1).map((key) => pairOf(system, fault, key)),
      ),
    ),
};

const pairOf = (system: System, fault: Event, countKey: string): Pair => ({
  title: titleOf(system, fault),
  twins: [
    { system, events: [timed({ ...fault, [countKey]: 2 })] },
    { system, events: [timed(fault), timed(fault)] },
  ],
});
