import { componentOf, type Event, isFault, type Kind, kindOf, timed } from "../events.ts";
import { ACTION_KINDS, examplesOf } from "../examples.ts";
import { type Pair, type Property, titleOf } from "../property.ts";
import { SYSTEMS, type System } from "../systems.ts";

const EXEMPT: readonly Kind[] = [
  // A file has no such key.
  "sets.masked",
  // The file's pause describes the traffic that the file states, whereas an action changes the traffic.
  "population.shakeGap",
];

export const setting: Property = {
  name: "setting",
  rule: "an action before any traffic equals its value in the file",
  kinds: ACTION_KINDS.filter((kind) => !EXEMPT.includes(kind)),
  sampleSize: 10,
  pairs: () =>
    SYSTEMS.flatMap((system) => {
      const examples = examplesOf(system.targets);
      const actions = examples.filter((event) => !isFault(event) && !EXEMPT.includes(kindOf(event)));
      return actions.flatMap((action) => [
        pairOf(system, action),
        ...examples
          .filter((event) => hitsResized(event, action))
          .map((fault) => pairOf(system, action, fault)),
      ]);
    }),
  exceptions: [
    {
      why: "The line that a file lists first is the main line, whereas an action prefers the backup line.",
      pairs: /routes\.lines/,
      metrics: /onBackupLine/,
    },
    {
      why: "A response is degraded only if it lacks a feature that the file gives it.",
      pairs: /does\.\w+\.share/,
      metrics: /undegraded/,
    },
  ],
};

/** Whether an event is a fault that chooses among the servers or consumers of the component that an action resizes. */
const hitsResized = (event: Event, action: Event): boolean =>
  ["servers", "consumers", "batches", "maxSurge"].some((key) => key in event) &&
  typeof action.to === "number" &&
  componentOf(event) === componentOf(action);

function pairOf(system: System, action: Event, ...faults: Event[]): Pair {
  const events = faults.map((fault) => timed(fault));
  return {
    title: titleOf(system, action, ...faults),
    twins: [
      { system, events, set: [overrideOf(system, action)] },
      { system, events: [{ event: action, at: 0 }, ...events] },
    ],
  };
}

/** The override that writes an action's value into the file. */
function overrideOf({ targets }: System, action: Event): string {
  const { set, to } = action;
  switch (kindOf(action)) {
    case "ladder.byHand":
      return `ladder.byHand=[{rung: ${to}, at: 0s}]`;
    case "routes.lines":
      return `routes.0.lines=[${to}, ${targets.routes?.[0]?.line}]`;
    case "services.*.does.*.share":
      return `${targets.features?.[0]?.path}.share=${to}`;
    default:
      return `${set}=${to}`;
  }
}
