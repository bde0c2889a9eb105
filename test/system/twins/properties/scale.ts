import { coarsestScale } from "../../../../src/scenario/scale/scale-notes.ts";
import { type Kind, kindOf, timed } from "../events.ts";
import { examplesOf, KINDS } from "../examples.ts";
import { type Pair, type Property, titleOf } from "../property.ts";
import { LARGE_SYSTEMS } from "../systems.ts";
import { scenarioOf, type Twin } from "../twin.ts";

/** A server of a large system has one call at a time, so the size of its pool changes nothing. */
const kinds: readonly Kind[] = KINDS.filter((kind) => kind !== "services.*.calls.*.pool");

export const scale: Property = {
  name: "scale",
  rule: "the coarsest accepted scale agrees with 1/1",
  kinds,
  // Large systems take too long for a pair of every kind.
  kindsInCi: ["loseServers", "restartServers", "stopConsumers"],
  sampleSize: 8,
  pairs: () =>
    LARGE_SYSTEMS.flatMap((system) =>
      examplesOf(system.targets)
        .filter((event) => kinds.includes(kindOf(event)))
        .flatMap((event) => atBothScales({ system, events: [timed(event)] })),
    ),
  exceptions: [
    {
      why: "A coarse run masks a set later, because it has to wait for several simulated calls to fail.",
      pairs: /gala: (cutCampuses|graySet|setDatabaseDown|partitionReplicas)/,
      metrics: /^(run|event)-masked/,
    },
  ],
  knownBugs: [
    {
      rule: "A coarse run shows the lag of the writes that were on their way to a replica when the primary failed.",
      pairs:
        /shop: (loseIdc|isolateCampus|loseServers service=db servers=1|grayService service=db.* (frozen|silent))/,
      metrics: /^(run|event)-lag/,
    },
  ],
};

/** The pair of a twin at 1/1 and at its coarsest scale; no pair if a verdict needs 1/1. */
export function atBothScales(twin: Twin): Pair[] {
  const k = coarsestScale(scenarioOf(twin));
  if (k === 1) return [];
  const title = titleOf(twin.system, ...twin.events.map(({ event }) => event));
  return [{ title, twins: [twin, { ...twin, set: [...(twin.set ?? []), `run.scale=1/${k}`] }] }];
}
