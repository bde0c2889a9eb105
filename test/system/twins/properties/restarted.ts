import { EVENT_START, type Event, isFault, timed } from "../events.ts";
import { examplesOf } from "../examples.ts";
import { type Property, titleOf } from "../property.ts";
import { NEUTRAL, SYSTEMS, type System, steady } from "../systems.ts";

/** The restart begins this long before the fault, so that its last servers are warm by then. */
const delay = 50;

/** The faults whose effect depends on where servers run, or on what their processes hold. */
const KINDS = ["loseIdc", "isolateCampus", "loseServers", "grayService", "loseCallCache"] as const;

/** A server that moves to another data centre changes what this system survives. */
const SPREAD: System = {
  name: "spread",
  yaml: `${NEUTRAL}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
sets: {count: 2}
traffic: {page: ${steady(10)}}
requests: {page: {does: [call: web]}}
services:
  web: {shards: sets, servers: {a: 2, b: 2}, threads: 20, cores: 1, start: {takes: 4s}, health: {every: 1s}, does: [logic: 10ms]}`,
  steps: ["page"],
  targets: { campuses: [{ idc: "a", other: "b" }], services: [{ service: "web", servers: 4 }] },
};

/** Faults of a data centre, of the restarted service, and of the database to which it holds connections. */
const concerns = (fault: Event, restart: Event): boolean =>
  KINDS.some((kind) => kind === fault.kind) && [undefined, restart.service, "db"].includes(fault.service);

export const restarted: Property = {
  name: "restarted",
  rule: "a fault acts the same after a finished update or restart as without one",
  kinds: KINDS,
  kindsInCi: ["loseServers"],
  sampleSize: 2,
  // The metrics of the whole run include the restart.
  metrics: /^(event|end)-/,
  pairs: () =>
    [...SYSTEMS, SPREAD].flatMap((system) => {
      const faults = examplesOf(system.targets).filter(isFault);
      return faults
        .filter(({ kind }) => kind === "restartServers")
        .flatMap((restart) =>
          faults
            .filter((fault) => concerns(fault, restart))
            .map((fault) => ({
              title: titleOf(system, restart, fault),
              isAlwaysRun: system === SPREAD && fault.kind === "loseIdc",
              twins: [
                { system, delay, events: [timed(fault)] },
                { system, delay, events: [timed(restart, EVENT_START - delay), timed(fault)] },
              ] as const,
            })),
        );
    }),
  exceptions: [
    {
      why: "Both sets fail, but only one may be masked. The offsets of the health checks decide which, and a restart shifts them.",
      pairs: /^pods: .* loseServers service=stock$/,
      metrics: /^event-masked/,
    },
  ],
};
