import { cross, greatest } from "d3-array";
import {
  componentOf,
  EVENT_START,
  type Event,
  eventText,
  isFault,
  type TimedEvent,
  timed,
} from "../events.ts";
import { canOverlap, examplesOf, KINDS, OVERLOAD_CONTROLS } from "../examples.ts";
import { type Pair, type Property, shuffled, titleOf } from "../property.ts";
import { NEUTRAL, SYSTEMS, type System, steady } from "../systems.ts";

export const recovery: Property = {
  name: "recovery",
  rule: "well after its events, a system serves as much as without them, and has no extra capacity",
  kinds: KINDS,
  sampleSize: 40,
  metrics: /^end-/,
  pairs: () => [
    ...SYSTEMS.flatMap(overlappingEvents),
    ...SYSTEMS.flatMap(disturbedUpdates),
    ...crashesInStalls(),
  ],
  exceptions: [
    {
      why: "A database does not fail back, so its primary can stay in the other region.",
      pairs: /^shop:.*(loseRegion|service=db replica=1)/,
      metrics: /latency/i,
    },
    {
      why: "A set's cache comes back empty, and light traffic does not fill it within the run.",
      pairs: /^pods:.*loseCache/,
      metrics: /databaseReads/,
    },
  ],
};

/** Both twins have the `permanent` events. */
const pairOf = (system: System, events: TimedEvent[], permanent: TimedEvent[] = []): Pair => ({
  title: titleOf(system, ...[...events, ...permanent].map(({ event }) => event)),
  twins: [
    { system, events: permanent },
    { system, events: [...events, ...permanent] },
  ],
});

/** The events of a group begin 2 s apart, and end 3 s apart in another order. */
function overlappingEvents(system: System): Pair[] {
  return coveringGroups(examplesOf(system.targets)).map((group, n) => {
    const byEnd = shuffled(group, `ends ${n}`, eventText);
    const events = group.map((event, i) => {
      const start = EVENT_START + 2 * i;
      const end = EVENT_START + 2 * GROUP_SIZE + 3 * byEnd.indexOf(event);
      return timed(event, start, end - start);
    });
    return pairOf(system, events);
  });
}

/** One run of seven events tries 21 combinations of two. */
const GROUP_SIZE = 7;

/** Groups of events, chosen greedily until any two events have met in a group. */
function coveringGroups(events: readonly Event[]): Event[][] {
  const entries = events.map((event) => ({
    event,
    unmet: new Set(events.filter((other) => canOverlap(event, other))),
  }));
  const groups: Event[][] = [];
  while (entries.some(({ unmet }) => unmet.size > 0)) {
    const group: Event[] = [];
    while (group.length < GROUP_SIZE) {
      const best = greatest(
        entries.filter(({ event }) => group.every((member) => canOverlap(event, member))),
        ({ unmet }) => group.filter((member) => unmet.has(member)).length + unmet.size / events.length,
      );
      if (best === undefined) break;
      group.push(best.event);
    }
    for (const { event, unmet } of entries)
      if (group.includes(event)) for (const member of group) unmet.delete(member);
    groups.push(shuffled(group, `starts ${groups.length}`, eventText));
  }
  return groups;
}

/** Each event of a service, just before and just after a rolling update of that service has begun. */
function disturbedUpdates(system: System): Pair[] {
  const examples = examplesOf({ services: system.targets.services ?? [] });
  const updates = examples.filter(({ maxSurge }) => maxSurge !== undefined);
  const inTurn = (first: Event, second: Event) =>
    isFault(second)
      ? pairOf(system, [timed(first), timed(second, EVENT_START + 2)])
      : // A return to the old size would repair an update that the new size has stalled.
        pairOf(system, [timed(first)], [{ event: second, at: EVENT_START + 2 }]);
  return cross(examples, examples)
    .filter((both) => both.some((event) => updates.includes(event)))
    .filter(([first, second]) => componentOf(first) === componentOf(second))
    .map(([first, second]) => inTurn(first, second));
}

/** The components that can have an overload control, each with a fault that fills the control and one that drops its requests. */
const CONTROLLED: readonly { name: string; yaml: (control: string) => string; stall: Event; crash: Event }[] =
  [
    {
      name: "service",
      yaml: (control) => `
requests: {get: {does: [call: web]}}
services: {web: {servers: 2, threads: 4, does: [call: provider], overload: ${control}}}
partners: {provider: {serviceTime: 20ms}}`,
      stall: { kind: "grayPartner", partner: "provider", delay: "3s" },
      crash: { kind: "loseServers", service: "web" },
    },
    {
      name: "access servers",
      yaml: (control) => `
requests: {get: {does: [call: provider]}}
access: {servers: 3, workers: 3, failover: 1s, overload: ${control}}
partners: {provider: {serviceTime: 20ms}}`,
      stall: { kind: "grayPartner", partner: "provider", delay: "3s" },
      crash: { kind: "loseIdc", idc: "main-2" },
    },
    {
      name: "set",
      yaml: (control) => `
requests: {get: {does: [write: 1, logic: 5ms]}}
sets: {logic: {overload: ${control}}, storage: {recovery: 1s}}`,
      stall: { kind: "slowReplicas", sets: "all", lag: "700ms" },
      crash: { kind: "loseIdc", idc: "main-1" },
    },
  ];

function crashesInStalls(): Pair[] {
  return cross(
    CONTROLLED,
    Object.entries(OVERLOAD_CONTROLS),
    ({ name, yaml, stall, crash }, [kind, keys]) => {
      const system = {
        name: `${name} with ${kind}`,
        yaml: `${NEUTRAL}\ntraffic: {get: ${steady(15)}}${yaml(JSON.stringify({ kind, ...keys }))}`,
        steps: ["get"],
        targets: {},
      };
      return {
        ...pairOf(system, [timed(stall, EVENT_START, 10), timed(crash, EVENT_START + 8, 10)]),
        isAlwaysRun: true,
      };
    },
  );
}
