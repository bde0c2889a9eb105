/** Lightly loaded systems, which serve practically all requests until an event hits them. */
import { TRAFFIC_START } from "./events.ts";
import type { Targets } from "./examples.ts";

export interface System {
  readonly name: string;
  /** A scenario without `version`, `name`, `run`, faults, actions and budgets. */
  readonly yaml: string;
  /** The request types that are measured. */
  readonly steps: readonly string[];
  /** The services, queues, databases and sets among the targets are measured, too. */
  readonly targets: Targets;
  /** A set or database that is measured under the name "storage", and its replicas whose lag does not count. */
  readonly storage?: { readonly of: string; readonly except: readonly string[] };
}

export const steady = (rps: number): string =>
  `{background: [{from: ${TRAFFIC_START}s, rate: ${rps}/s}], rounds: []}`;

/** Clients that retry would hide errors. */
export const NEUTRAL = `
defaults: neutral
client: {retries: 0, timeout: {wifi: 4s, cellular: 4s}}`;

/** Services, a replicated database, a queue like Kafka and an external service, in two regions. */
const shop = (
  name: string,
  { servers, load }: { servers: number; load: number },
  readBy = "owner",
): System => ({
  name,
  yaml: `${NEUTRAL}
regions:
  - {id: eu, users: 50%, campuses: [eu-a, eu-b]}
  - {id: us, users: 50%, campuses: [us-a]}
lines:
  - {id: main, between: [eu, us], bandwidth: 1Gbps, delay: 30ms}
  - {id: spare, between: [eu, us], bandwidth: 1Gbps, delay: 100ms}
routes: [{id: ocean, between: [eu, us], lines: [main, spare]}]
access: {elsewhere: 15s, failover: 5s}
traffic: {browse: ${steady(8 * load)}, buy: ${steady(5 * load)}}
requests: {browse: {does: [call: web/browse]}, buy: {does: [call: web/buy]}}
services:
  web:
    servers: ${servers}
    threads: 20
    cores: 1
    health: {every: 2s, failures: 2}
    start: {takes: 4s}
    does:
      browse: [logic: 10ms, call: api, {part: tips, does: [logic: 10ms]}]
      buy: [logic: 10ms, call: provider, call: db/put, publish: mails]
    calls:
      api: {timeout: 1s, retries: 1, cache: {hit: 60%, entries: ${20 * load}}}
      provider: {timeout: 1s, breaker: {inARow: 5, open: 3s, probes: 2}}
      db: {timeout: 2s, pool: 5, whenFull: wait}
  api:
    servers: {eu: ${servers / 2}}
    threads: 20
    health: {every: 2s, failures: 2}
    does: [logic: {exponential: 10ms}, {call: db/get, from: replica}]
    calls: {db: {timeout: 500ms}}
databases:
  db:
    primary: eu-a
    replicas: [{in: eu-b, sync: true}, {in: us-a, lag: 100ms}]
    failover: 15s
    ackTimeout: 1s
    cores: ${3 * load}
    maxConnections: ${25 * servers}
    reads: {get: [logic: {exponential: 5ms}]}
    writes: {put: [logic: {exponential: 5ms}]}
queues:
  mails:
    in: [eu-a, eu-b]
    partitions: ${8 * load}
    readBy: ${readBy}
    consumers: ${4 * load}
    serviceTime: 50ms
    sessionTimeout: 15s
  reconciliation: {every: 5s, lag: 20s}
partners: {provider: {serviceTime: {exponential: 50ms}, connections: ${10 * servers}}}`,
  steps: ["browse", "buy"],
  targets: {
    campuses: [{ idc: "eu-a", other: "eu-b" }],
    routes: [{ region: "eu", other: "us", line: "main", backup: "spare" }],
    services: [{ service: "web", servers }],
    backends: ["api"],
    databases: ["db"],
    features: [{ service: "web", part: "tips", path: "services.web.does.browse.2" }],
    pooledCalls: [{ from: "web", to: "db" }],
    cachingServices: ["web"],
    queues: [{ queue: "mails", consumers: 4 * load }],
    partners: ["provider"],
    requests: ["browse"],
  },
});

/** Pods with an autoscaler and liveness probes, two sets, a degradation rule, and a queue like RabbitMQ whose consumers call a service. */
const PODS: System = {
  name: "pods",
  yaml: `${NEUTRAL}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
sets:
  count: 2
  elsewhere: 15s
  cache: {hit: 50%}
  health: {window: 3s, minCalls: 5, open: 3s, openMax: 6s, ramp: 3s}
  storage: {recovery: 5s}
traffic: {look: ${steady(8)}, cart: ${steady(5)}}
requests: {look: {home: new, does: [call: front/look]}, cart: {does: [call: front/cart]}}
services:
  front:
    servers: 4
    threads: 20
    cores: 1
    choose: leastBusy
    # The autoscaler undoes an action at its next evaluation, so the servers that an action adds have to be ready by then.
    # A longer \`calm\` would keep the file's servers, but not those of an action.
    scaling: {min: 4, max: 8, every: 13s, calm: 10s, replaceAfter: 15s}
    health: {every: 2s, failures: 2, restart: true, nodeMonitorGracePeriod: 15s, whenMore: askNone}
    start: {takes: 4s, slower: 2, for: 4s}
    does:
      look: [logic: 20ms, call: stock, {part: tips, does: [logic: 10ms]}]
      cart: [logic: 20ms, read: 1, write: 1, publish: jobs]
    calls: {stock: {timeout: 1s, hedge: 200ms, cancel: true, pool: 4, poolMin: 1, whenFull: wait}}
  stock:
    servers: 4
    shards: sets
    threads: 10
    cores: 1
    maxConnections: 40
    start: {takes: 2s, slower: 2, for: 2s}
    health: {every: 2s, failures: 2, passive: {failures: 3, rest: 5s}}
    does: [logic: 10ms, read: 1]
  worker: {servers: 2, threads: 10, health: {every: 2s}, does: [logic: {exponential: 30ms}]}
queues:
  jobs: {in: [a, b], consumers: 4, calls: worker, prefetch: 5, confirms: true, visibilityTimeout: 15s, replayAfter: 5s}
  reconciliation: {every: 5s, lag: 20s}
ladder: {window: 3s, dwell: 3s, rungs: [{name: no tips, gives: front/tips, on: 80%, off: 40%}]}`,
  steps: ["look", "cart"],
  targets: {
    campuses: [{ idc: "a", other: "b" }],
    services: [
      { service: "front", servers: 4 },
      { service: "stock", servers: 4 },
    ],
    backends: ["worker"],
    queues: [{ queue: "jobs", consumers: 4 }],
    sets: ["set-00"],
    degradationRules: ["no tips"],
  },
};

/** The gala with four sets. Their `applyRate` limits the scale to 1/`load`, at which a run still has enough requests. */
const gala = (name: string, { load }: { load: number }): System => ({
  name,
  yaml: `
population: {users: 20k}
traffic: {shake: ${steady(4 * load)}, send: ${steady(1.5 * load)}}
packets:
  group: {max: 4}
  release: {rate: ${0.25 * load}/s, during: always}
  reaction: {uniform: {min: 100ms, max: 3s}}
  openDelay: 500ms
  shareDelay: 500ms
access: {servers: 18, failover: 5s}
sets:
  count: 4
  health: {window: 5s, minCalls: 4, open: 3s, openMax: 6s, ramp: 3s}
  storage: {recovery: 5s, applyRate: ${100 * load}/s}
queues: {wallet: {consumers: 4, failure: 0%}, reconciliation: {every: 5s, lag: 20s}}`,
  steps: ["shake", "send", "grab", "open"],
  targets: {
    campuses: [{ idc: "sz-1", other: "sz-2" }],
    routes: [{ region: "sz", other: "sh", line: "sz-sh-main", backup: "sz-sh-backup" }],
    queues: [{ queue: "wallet", consumers: 4 }],
    sets: ["set-00"],
    degradationRules: ["balance credit"],
    hasPackets: true,
  },
});

export const SYSTEMS = [shop("shop", { servers: 4, load: 1 }), PODS, gala("gala", { load: 1 })];

/** Systems that are large enough for a coarser scale. */
export const LARGE_SYSTEMS = [
  shop("large shop", { servers: 80, load: 4 }, "any"),
  gala("large gala", { load: 4 }),
];
