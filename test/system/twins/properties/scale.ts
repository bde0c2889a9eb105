import { coarsestScale } from "../../../../src/scenario/scale/scale-notes.ts";
import { timed } from "../events.ts";
import { examplesOf, KINDS } from "../examples.ts";
import { type Pair, type Property, titleOf } from "../property.ts";
import { LARGE_SYSTEMS } from "../systems.ts";
import { scenarioOf, type Twin } from "../twin.ts";

export const scale: Property = {
  name: "scale",
  rule: "the coarsest accepted scale agrees with 1/1",
  kinds: KINDS,
  sampleSize: 0,
  pairs: () =>
    LARGE_SYSTEMS.flatMap((system) =>
      examplesOf(system.targets).flatMap((event) => atBothScales({ system, events: [timed(event)] })),
    ),
};

/** The pair of a twin at 1/1 and at its coarsest scale; no pair if a verdict needs 1/1. */
export function atBothScales(twin: Twin): Pair[] {
  const k = coarsestScale(scenarioOf(twin));
  if (k === 1) return [];
  const title = titleOf(twin.system, ...twin.events.map(({ event }) => event));
  return [{ title, twins: [twin, { ...twin, set: [...(twin.set ?? []), `run.scale=1/${k}`] }] }];
}
