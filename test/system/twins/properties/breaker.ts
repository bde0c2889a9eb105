import { EVENT_START, type Event, timed } from "../events.ts";
import { type Pair, type Property, titleOf } from "../property.ts";
import { NEUTRAL, type System, steady } from "../systems.ts";

const WORK = "{get: [wait: 5ms]}";
const STORES = {
  service: `  store: {servers: {eu: 2}, threads: 20, does: ${WORK}}`,
  "limited service": `  store: {servers: {eu: 2}, threads: 20, maxConnections: 50, does: ${WORK}}`,
  "distant service": `  store: {servers: {us: 2}, threads: 20, does: ${WORK}}`,
  database: `databases: {store: {primary: a, reads: ${WORK}}}`,
  "distant database": `databases: {store: {primary: b, reads: ${WORK}}}`,
};

const POOLS = [
  "",
  "pool: 5, whenFull: fail",
  "pool: 5, whenFull: wait",
  "pool: 5, whenFull: wait, poolTimeout: 200ms",
  "pool: 5, whenFull: wait, poolTo: server",
];

/** The call is optional, so its wait shows in the latency. The breaker outlasts the run, so degraded responses show that it has opened. */
const systemOf = (name: string, store: string, pool: string): System => ({
  name: `${name} {${pool}}`,
  yaml: `${NEUTRAL}
regions: [{id: eu, users: 100%, campuses: [a]}, {id: us, users: 0%, campuses: [b]}]
traffic: {browse: ${steady(10)}}
requests: {browse: {does: [call: web]}}
services:
  web:
    servers: {eu: 2}
    threads: 20
    does: [call: store/get]
    calls: {store: {timeout: 1s, whenFailed: goOn, breaker: {inARow: 5, open: 1h}, ${pool}}}
${store}`,
  steps: ["browse"],
  targets: {},
});

const CRASH: Event = { kind: "loseServers", service: "store" };
const ERRORS: Event = { kind: "grayService", service: "store", failures: "100%" };

/** The faults begin before the measured period, because the first calls may wait for a connection after a crash. */
const twinOf = (system: System, event: Event) => ({ system, events: [timed(event, EVENT_START - 5)] });

export const breaker: Property = {
  name: "breaker",
  rule: "a crash opens a circuit breaker, as failing calls do, after which new calls fail at once",
  kinds: ["loseServers", "grayService"],
  sampleSize: 4,
  metrics: /^(event|end)-/,
  pairs: () =>
    Object.entries(STORES).flatMap(([name, store]) =>
      POOLS.map((pool): Pair => {
        const system = systemOf(name, store, pool);
        return {
          title: titleOf(system, CRASH),
          twins: [twinOf(system, CRASH), twinOf(system, ERRORS)],
          isAlwaysRun: name === "database",
        };
      }),
    ),
};
