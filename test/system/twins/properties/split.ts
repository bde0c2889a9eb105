import { EVENT_DURATION, EVENT_START, type Kind, kindOf, timed } from "../events.ts";
import { examplesOf, KINDS } from "../examples.ts";
import { type Property, titleOf } from "../property.ts";
import { SYSTEMS } from "../systems.ts";

const HALF = EVENT_DURATION / 2;

/** Two halves of a restart would restart every server twice. */
const kinds: readonly Kind[] = KINDS.filter((kind) => kind !== "restartServers");

export const split: Property = {
  name: "split",
  rule: "an event equals its two adjacent halves",
  kinds,
  sampleSize: 20,
  pairs: () =>
    SYSTEMS.flatMap((system) =>
      examplesOf(system.targets)
        .filter((event) => kinds.includes(kindOf(event)))
        .map((event) => ({
          title: titleOf(system, event),
          twins: [
            { system, events: [timed(event)] },
            { system, events: [timed(event, EVENT_START, HALF), timed(event, EVENT_START + HALF, HALF)] },
          ],
        })),
    ),
  exceptions: [
    {
      why: "The autoscaler undoes an action on its servers, and the second half sets their number again.",
      pairs: /^pods: services\.front\.servers/,
      metrics: /^(run|event)-utilisation-front/,
    },
  ],
};
