import { coarsestScale } from "../../../../src/scenario/reasoning/scale/scale-notes.ts";
import { type Event, type Kind, kindOf, timed } from "../events.ts";
import { examplesOf, KINDS } from "../examples.ts";
import { type Pair, type Property, titleOf } from "../property.ts";
import { LARGE_SYSTEMS, NEUTRAL, type System, steady } from "../systems.ts";
import { scenarioOf, type Twin } from "../twin.ts";

/** A server of a large system has one call at a time, so the size of its pool changes nothing. */
const kinds: readonly Kind[] = KINDS.filter((kind) => kind !== "services.*.calls.*.pool");

/** On average, three real writes are on their way to the replica in the other region. */
const DISTANT_REPLICA: System = {
  name: "distant replica",
  yaml: `${NEUTRAL}
regions: [{id: eu, users: 100%, campuses: [a, b]}, {id: us, users: 0%, campuses: [c]}]
lines: [{id: main, between: [eu, us], bandwidth: 10Gbps, delay: 30ms}]
traffic: {buy: ${steady(100)}}
requests: {buy: {does: [call: db/put]}}
databases:
  db:
    primary: a
    replicas: [{in: b, sync: true}, {in: c}]
    failover: 15s
    ackTimeout: 1s
    cores: 64
    maxConnections: 2000
    writes: {put: [logic: 1ms]}`,
  steps: ["buy"],
  targets: { databases: ["db"] },
};

/** An update that first adds servers changes nothing in an idle system, unless the new servers are slow at first. */
const slowStartIn = (event: Event): string[] =>
  "maxSurge" in event ? [`services.${event.service}.start={takes: 4s, slower: 4, for: 10s}`] : [];

export const scale: Property = {
  name: "scale",
  rule: "the coarsest accepted scale agrees with 1/1",
  kinds,
  // Large systems take too long for a pair of every kind.
  kindsInCi: ["loseServers", "restartServers", "stopConsumers"],
  sampleSize: 8,
  pairs: () => [
    ...LARGE_SYSTEMS.flatMap((system) =>
      examplesOf(system.targets)
        .filter((event) => kinds.includes(kindOf(event)))
        .flatMap((event) => atBothScales({ system, events: [timed(event)], set: slowStartIn(event) })),
    ),
    ...atBothScales({
      system: DISTANT_REPLICA,
      events: [timed({ kind: "loseServers", service: "db", servers: 1 })],
    }).map((pair) => ({ ...pair, isAlwaysRun: true })),
  ],
  exceptions: [
    {
      why: "A coarse run masks a set later, because it has to wait for several simulated calls to fail.",
      pairs:
        /gala: (loseIdc|isolateCampus|cutOffCampus|cutCampuses|graySet|setDatabaseDown|partitionReplicas)/,
      metrics: /^(run|event)-masked/,
    },
    {
      why: "With so few writes, chance decides at both scales whether the failure catches one on its way.",
      pairs:
        /shop: (loseIdc|isolateCampus|loseServers service=db servers=1|grayService service=db.* (frozen|silent))/,
      metrics: /^(run|event)-lag/,
    },
    {
      why: "Few writes are acknowledged within this timeout, and a k-th of them leaves longer gaps.",
      pairs: /shop: services.web.calls.db.timeout=5ms/,
      metrics: /^run-rto-db/,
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
