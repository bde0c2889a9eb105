import { expect, test } from "vitest";
import { parse } from "yaml";
import { z } from "zod";
import { run } from "../../src/run/run.ts";
import { schemaOfRead } from "../../src/scenario/checks/check-tree.ts";
import { loadScenario } from "../../src/scenario/load.ts";
import type { TextContext } from "../../src/scenario/parts/moment.ts";
import { effectsIn } from "../../src/scenario/reasoning/notes/idle-keys.ts";
import { type NumberParameter, numberParametersOf } from "../../src/scenario/reasoning/parameters/dials.ts";
import type { Scenario } from "../../src/scenario/scenario.ts";
import type { LeafRecord } from "../../src/scenario/schema/leaf.ts";
import { elementOf, leafOf, membersOf } from "../../src/scenario/schema/schema-walk.ts";
import { DEFAULT_CLOCK } from "../../src/scenario/units/clock.ts";
import { load } from "./small.ts";

/** A small system with every kind of part, on a good day. */
const GOOD = `version: 1
name: every part
defaults: neutral
run: {from: 2026-01-01 09:00, to: 2s, drain: 4s}
regions:
  - {id: east, name: East, users: 60%, campuses: [e1, e2], mix: {wifi: 30%, 4g: 30%, 3g: 20%, 2g: 20%}}
  - {id: west, name: West, users: 40%, campuses: [w1]}
carriers: {access: {4g: {bursts: {toBad: 5%, toGood: 30%, lossGood: 1%, lossBad: 50%}}}}
lines: [{id: sea, between: [east, west], bandwidth: 2Mbps, delay: 20ms}]
traffic: {buy: {background: [{from: 0s, to: 2s, rate: 60/s}]}, look: {background: [{from: 1s, to: 2s, rate: 20/s}]}}
items: {seats: {count: 20, stock: 3, hold: 500ms, turn: 2ms, hot: {count: 2, share: 50%}}}
partners: {payments: {serviceTime: 100ms, connections: 2, limit: 25/s, timeout: 200ms}}
queues: {mail: {consumers: 1, serviceTime: 40ms, failure: 20%, ackLoss: 20%, unrecognised: 20%, loss: 5%, depthMax: 10}}
services:
  front:
    servers: 2
    threads: 4
    cores: 2
    queue: 1
    overload: {kind: none}
    does: [{logic: 8ms}, {call: store, times: 2}, {part: extra, share: 50%, does: [{wait: 10ms}]}]
    calls: {store: {timeout: 40ms, retries: 2, retryBudget: 10%, pool: 2, whenFull: wait}}
  store: {servers: 2, threads: 2, does: [{logic: {exponential: 15ms}}]}
requests:
  buy:
    timeout: 1s
    bytes: {up: 2kB, down: 20kB}
    does: [{logic: 2ms}, {read: 2, hit: 50%}, {take: seats}, {part: reviews, share: 40%, does: [{read: 1}]}]
    then: [{request: pay, share: 80%, after: 200ms}]
  pay: {does: [{call: payments}, {read: seats}, {keep: seats}, {write: 1}, {publish: mail, times: 2}]}
  look: {home: new, does: [{call: front}, {read: 1}, {write: 1}]}
sets: {count: 3, logic: {servers: 1}, storage: {flush: 5ms, reads: 50/s, commits: 50/s}}
access: {servers: 3, workers: 4, serviceTime: 20ms}
`;

/** A `hit` needs a cache. */
const CACHED = GOOD.replace("sets: {", "sets: {cache: {hit: 90%}, ");

/** The same kinds of parts, while some of them fail and others are asked for more than they can do. */
const BAD = `version: 1
name: trouble
defaults: neutral
run: {from: 2026-01-01 09:00, to: 4s, drain: 4s}
regions:
  - {id: east, name: East, users: 60%, campuses: [e1, e2]}
  - {id: west, name: West, users: 40%, campuses: [w1]}
carriers: {interconnect: {up: 1Mbps, down: 1Mbps, buffer: 5ms, extraRtt: 20ms, loss: 1%}, uplink: {bandwidth: 2Mbps, buffer: 5ms}, downlink: {bandwidth: 2Mbps, buffer: 5ms}}
client: {timeout: {wifi: 600ms, cellular: 800ms}, retries: 2, retryPause: 100ms, retryBudget: {kind: shared, share: 10%, burst: 3}}
lines:
  - {id: main, between: [east, west], bandwidth: 1Mbps, delay: 20ms, buffer: 2ms}
  - {id: backup, between: [east, west], bandwidth: 500kbps, delay: 30ms, buffer: 2ms}
routes: [{id: way, between: [east, west], lines: [main, backup], hello: {every: 100ms, dead: 2}, switchTime: 100ms, holdDown: 300ms, holdDownMax: 500ms}]
traffic: {buy: {background: [{from: 0s, to: 4s, rate: 60/s}]}, look: {background: [{from: 0s, to: 4s, rate: 60/s}]}}
items: {seats: {count: 4}}
queues: {mail: {consumers: 1, serviceTime: 5ms, partitions: 4, batch: {size: 16}, failure: 40%, retries: 2, retryPause: 100ms, retryPauseMax: 150ms, backOff: 2, replayAfter: 300ms, depthMax: 8, loss: 10%, brokers: {flush: 100ms, publishTimeout: 100ms, failover: 400ms}}, reconciliation: {every: 500ms, lag: 1s, rate: 5/s}}
services:
  front:
    {servers: 4, threads: 2, queue: 4, does: [{logic: 10ms}, {call: store}], overload: {kind: dagor, threshold: 5ms, window: 100ms},
     health: {every: 100ms, timeout: 20ms, failures: 2, successes: 2, answeredBy: threads, outMax: 60%},
     start: {takes: 200ms, spread: 100ms, slower: 3, for: 1s},
     calls: {store: {timeout: 30ms, retries: 1, breaker: {window: 300ms, minCalls: 3, failures: 30%, open: 300ms, probes: 2}}}}
  store: {servers: 2, threads: 1, does: [{logic: {exponential: 15ms}}], scaling: {by: threads, min: 2, max: 4, target: 60%, every: 1s, calm: 1s}}
requests:
  buy: {unrecognised: 30%, bytes: {up: 2kB, down: 8kB}, does: [{logic: 5ms}, {write: seats}, {read: seats}, {publish: mail}, {part: reviews, share: 50%, does: [{logic: 10ms}]}]}
  look: {home: new, core: false, does: [{call: front}, {logic: 5ms}, {write: 1}]}
sets:
  count: 4
  cache: {hit: 50%, singleFlight: false}
  logic: {servers: 1, overload: {kind: dagor, threshold: 5ms, window: 100ms}}
  health: {window: 300ms, minCalls: 3, failures: 30%, open: 300ms, openMax: 500ms, probes: 10/s, successes: 2, ramp: 500ms, rampFrom: 10%, gray: {window: 500ms, minCalls: 5, failures: 10%, slow: 50ms, peers: 2, maskedMax: 50%}}
  storage: {ackTimeout: 50ms, failover: {detection: 100ms, election: 100ms}, recovery: 500ms, catchUp: 2}
access: {servers: 6, balancing: carrier, workers: 2, serviceTime: 10ms, queueMax: 5, failover: 300ms, elsewhere: 500ms, overload: {kind: queueWait, threshold: 5ms, window: 100ms}}
network: {callTimeout: 100ms, callRetries: 1}
ladder: {every: 100ms, window: 300ms, dwell: 300ms, settle: 200ms, rungs: [{name: fewer, gives: reviews, on: 20%, off: 15%}]}
faults:
  - {kind: cutLine, name: cut, line: main, at: 500ms, for: 500ms}
  - {kind: cutLine, name: again, line: main, at: 1500ms, for: 500ms}
  - {kind: graySet, name: gray, set: set-00, failures: 60%, delay: 30ms, at: 500ms, for: 1s}
  - {kind: setDatabaseDown, name: down, set: set-01, at: 1s, for: 1s}
  - {kind: crashReplica, name: crash, set: set-02, replica: 0, at: 1s, for: 1s}
  - {kind: loseBroker, name: broker, queue: mail, broker: 0, at: 1s, for: 500ms}
  - {kind: loseEntry, name: entry, region: east, carrier: mobile, at: 1s, for: 1s}
  - {kind: loseServers, name: servers, service: front, servers: 1, at: 1s, for: 500ms}
  - {kind: loseIdc, name: campus, idc: w1, at: 3s, for: 500ms}
`;

/** One row that everybody reads and writes, from caches that forget soon. */
const HOT_ROW = `version: 1
name: hot row
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1s, drain: 2s}
traffic: {change: {background: [{from: 0s, to: 1s, rate: 200/s}]}}
items: {seats: {count: 1}}
sets: {count: 1, cache: {expiry: 20ms}, storage: {asyncLag: 500ms, legs: {read: 20ms}, ackTimeout: 1ms}}
requests: {change: {does: [{write: seats}, {read: seats}]}}
`;

/** Twice as many requests as servers can do, for some seconds. */
const FLOOD = `version: 1
name: flood
defaults: neutral
run: {from: 2026-01-01 09:00, to: 3s, drain: 2s}
traffic: {buy: {background: [{from: 0s, to: 3s, rate: 100/s}]}, look: {background: [{from: 0s, to: 3s, rate: 100/s}]}}
services: {front: {servers: 3, threads: 2, does: [{logic: {exponential: 50ms}}], queue: 1k, overload: {kind: dagor, threshold: 5ms, window: 100ms, requests: 10, decrease: 30%, increase: 10%, users: 64}}}
sets: {count: 1, logic: {servers: 1, overload: {kind: dagor, threshold: 5ms, window: 100ms, requests: 10, decrease: 30%, increase: 10%, users: 64}}}
requests: {buy: {does: [{logic: 20ms}]}, look: {core: false, does: [{call: front}, {logic: 1ms}]}}
`;

/** More than a server and its queue can take. */
const FULL = `version: 1
name: a full queue
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1s, drain: 3s}
client: {timeout: {wifi: 1s, cellular: 1s}, retryWhenBusy: true}
traffic: {look: {background: [{from: 0s, to: 1s, rate: 200/s}]}}
services: {front: {threads: 1, queue: 1, does: [{logic: 50ms}]}}
requests: {look: {does: [{call: front}]}}
`;

/** A partner that refuses calls beyond its limit. */
const BURST = `version: 1
name: a partner that refuses
defaults: neutral
run: {from: 2026-01-01 09:00, to: 2s, drain: 2s}
traffic: {pay: {background: [{from: 0s, to: 2s, rate: 200/s}]}}
requests: {pay: {does: [{call: payments}]}}
partners: {payments: {serviceTime: 10ms, limit: 25/s, whenFull: refuse}}
`;

/** Reads ask two copies of three, and two have crashed. */
const ALONE = `version: 1
name: one copy left
defaults: neutral
run: {from: 2026-01-01 09:00, to: 2s, drain: 2s}
traffic: {look: {background: [{from: 0s, to: 2s, rate: 100/s}]}}
sets: {count: 1, storage: {read: 2}}
requests: {look: {does: [{read: 1, hit: 0%}]}}
faults:
  - {kind: crashReplica, set: set-00, replica: 1, at: 500ms, for: 1s}
  - {kind: crashReplica, set: set-00, replica: 2, at: 500ms, for: 1s}
`;

/** Three sets of ten fail half of their calls, which is less than a mask usually takes. */
const GRAY_SETS = `version: 1
name: gray sets
defaults: neutral
run: {from: 2026-01-01 09:00, to: 6s, drain: 2s}
traffic: {buy: {background: [{from: 0s, to: 6s, rate: 500/s}]}}
sets: {count: 10, health: {failures: 90%, open: 2s, gray: {window: 1s, failures: 20%, minCalls: 20, peers: 1}}}
requests: {buy: {home: new, does: [{write: 1}]}}
faults:
  - {kind: graySet, name: one, set: set-00, failures: 50%, at: 1s}
  - {kind: graySet, name: two, set: set-01, failures: 50%, at: 1s}
  - {kind: graySet, name: three, set: set-02, failures: 50%, at: 1s}
`;

/** A set is well again before it is probed for the first time. */
const MASKED = `version: 1
name: a mask that lasts
defaults: neutral
run: {from: 2026-01-01 09:00, to: 6s, drain: 2s}
traffic: {buy: {background: [{from: 0s, to: 6s, rate: 200/s}]}}
sets: {count: 2, health: {byCalls: true, window: 500ms, minCalls: 5, open: 1s, probes: 2/s, successes: 3, ramp: 0s}}
requests: {buy: {home: new, does: [{write: 1}]}}
faults: [{kind: setDatabaseDown, set: set-00, at: 1s, for: 500ms}]
`;

/** A database that takes fewer connections than its callers would keep open. */
const POOLS = `version: 1
name: idle connections
defaults: neutral
run: {from: 2026-01-01 09:00, to: 2s, drain: 2s}
traffic: {look: {background: [{from: 0s, to: 2s, rate: 50/s}]}}
services:
  front: {servers: 3, threads: 9, does: [{call: store}], calls: {store: {pool: 4, poolMin: 4, whenFull: wait, timeout: 100ms}}}
  store: {threads: none, maxConnections: 8, does: [{wait: 10ms}]}
requests: {look: {does: [{call: front}]}}
`;

/** More requests compute than there are cores. */
const CROWDED = `version: 1
name: Requests share a core
defaults: neutral
run: {from: 2026-01-01 09:00, to: 2s, drain: 2s}
traffic: {look: {background: [{from: 0s, to: 2s, rate: 50/s}]}}
services: {front: {threads: 99, cores: 1, does: [{logic: 30ms}]}}
requests: {look: {does: [{call: front}]}}
`;

/** A service without a limit, whose servers use a core. */
const BUSY = `version: 1
name: more than was measured
defaults: neutral
run: {from: 2026-01-01 09:00, to: 4s, drain: 1s}
traffic: {look: {background: [{from: 0s, to: 4s, rate: 100/s}]}}
services: {front: {threads: none, measuredCores: 2, does: [{logic: 10ms}]}}
requests: {look: {does: [{call: front}]}}
`;

/** One of two servers is lost for good. */
const REPLACED = `version: 1
name: a lost server
defaults: neutral
run: {from: 2026-01-01 09:00, to: 4s, drain: 1s}
traffic: {look: {background: [{from: 0s, to: 4s, rate: 20/s}]}}
services: {store: {threads: 9, scaling: {min: 2, max: 2, every: 1s, replaceAfter: 1s}, does: [{logic: 10ms}]}}
requests: {look: {does: [{call: store}]}}
faults: [{kind: loseServers, service: store, servers: 1, at: 500ms}]
`;

/** One of two servers stays frozen, unless it is restarted. */
const FROZEN = `version: 1
name: a frozen server
defaults: neutral
run: {from: 2026-01-01 09:00, to: 4s, drain: 1s}
traffic: {look: {background: [{from: 0s, to: 4s, rate: 20/s}]}}
services: {store: {servers: 2, threads: 9, health: {every: 200ms, timeout: 100ms}, does: [{logic: 10ms}]}}
requests: {look: {does: [{call: store}]}}
faults: [{kind: grayService, service: store, servers: 1, frozen: true, at: 500ms}]
`;

/** An operator adds a second owner to a queue that has fallen behind. */
const JOINED = `version: 1
name: an added consumer
defaults: neutral
run: {from: 2026-01-01 09:00, to: 3s, drain: 3s}
traffic: {buy: {background: [{from: 0s, to: 3s, rate: 30/s}]}}
queues: {mail: {partitions: 2, readBy: owner, consumers: 1, serviceTime: 50ms}}
requests: {buy: {does: [{publish: mail}]}}
actions: [{set: queues.mail.consumers, to: 2, at: 1s}]
`;

/** Keys that matter neither on a good day nor in this trouble, by when they do; with a scenario, that is tried. */
const OTHERWISE: Readonly<Record<string, { when: string; text?: string }>> = {
  "client.busyPause": { when: "busy pages are tried again", text: FULL },
  "services.front.overload.users": { when: "a flood", text: FLOOD },
  "sets.logic.overload.window": { when: "a flood", text: FLOOD },
  "services.front.queue": { when: "its queue is full", text: FULL },
  "services.store.queue": { when: "its queue is full" },
  "queues.mail.start.takes": { when: "a consumer is added", text: JOINED },
  "queues.mail.rebalance": { when: "an owner is added", text: JOINED },
  "costs.databaseInstance": { when: "the file has databases" },
  "costs.databaseCore": { when: "the file has databases" },
  reserve: { when: "capacity makes an order" },
  "run.study": { when: "a check of several files" },
  "services.front.overload.requests": { when: "a flood", text: FLOOD },
  "services.front.overload.decrease": { when: "a flood", text: FLOOD },
  "services.front.overload.increase": { when: "a flood", text: FLOOD },
  "sets.logic.overload.requests": { when: "a flood", text: FLOOD },
  "sets.logic.overload.decrease": { when: "a flood", text: FLOOD },
  "sets.logic.overload.increase": { when: "a flood", text: FLOOD },
  "sets.logic.overload.users": { when: "a flood", text: FLOOD },
  "sets.cache.singleFlight": { when: "many miss the same row", text: HOT_ROW },
  "sets.storage.ackTimeout": { when: "copies are slow to acknowledge", text: HOT_ROW },
  "sets.storage.applyRate": { when: "a row is read soon after it was written", text: HOT_ROW },
  "sets.storage.read": { when: "copies lag" },
  "sets.storage.failover.decidedBy": { when: "no majority of the copies is left" },
  "sets.storage.readFallback": { when: "too few copies are left", text: ALONE },
  "sets.health.gray.peers": { when: "several sets are gray" },
  "sets.health.gray.maskedMax": { when: "several sets are gray", text: GRAY_SETS },
  "sets.elsewhere": { when: "a campus is lost of which others have copies" },
  "sets.health.openMax": { when: "a set is masked again and again" },
  "sets.health.probes": { when: "a mask lasts", text: MASKED },
  "sets.health.byCalls": { when: "it is false", text: MASKED },
  "services.front.overload.threshold": { when: "a flood", text: FLOOD },
  "services.front.overload.window": { when: "a flood", text: FLOOD },
  "services.front.health.restart": { when: "a running server fails its checks" },
  "services.store.health.restart": { when: "a running server fails its checks", text: FROZEN },
  "services.store.scaling.replaceAfter": { when: "a server stays lost", text: REPLACED },
  "sets.health.ramp": { when: "a set is unmasked while orders are created", text: MASKED },
  "sets.health.rampFrom": { when: "a set is unmasked while orders are created" },
  "services.store.overload.threshold": { when: "a flood" },
  "services.store.overload.window": { when: "a flood" },
  "services.store.overload.step": { when: "a flood" },
  "services.store.overload.max": { when: "a flood" },
  "services.front.health.nodeMonitorGracePeriod": { when: "a server is lost" },
  "services.store.health.nodeMonitorGracePeriod": { when: "a server is lost", text: REPLACED },
  "services.front.health.whenMore": { when: "all servers of a region fail their checks" },
  "services.store.health.whenMore": { when: "all servers of a region fail their checks" },
  "services.front.calls.store.backOff": { when: "a call is retried more than once" },
  "services.front.calls.store.whenFull": { when: "it has a pool" },
  "services.front.calls.store.connectTimeout": { when: "a server accepts no connection" },
  "services.front.calls.store.poolTo": { when: "a shard has several servers in a region" },
  "services.front.calls.store.breaker.per": { when: "the called service has several shards" },
  "services.front.calls.store.poolMin": { when: "the store limits connections", text: POOLS },
  "services.front.calls.store.bytes.up": { when: "the store is in another region" },
  "services.front.calls.store.bytes.down": { when: "the store is in another region" },
  "services.front.crowding": { when: "requests share a core", text: CROWDED },
  "services.store.crowding": { when: "requests share a core" },
  "services.front.measuredCores": { when: "its servers use more, and have no limit", text: BUSY },
  "services.front.measuredServers": { when: "a budget is met with more servers" },
  "services.store.measuredServers": { when: "a budget is met with more servers" },
  "cluster.cores": { when: "a budget is met, but the cluster is too small" },
  "services.front.pod.request": { when: "a budget is met, but the cluster is too small" },
  "services.front.pod.otherLimits": { when: "a budget is met, but the cluster is too small" },
  "services.front.pod.maxSkew": { when: "servers are added while a data centre is lost" },
  "services.store.pod.maxSkew": { when: "servers are added while a data centre is lost" },
  "services.front.start.ordered": { when: "several servers are added" },
  "services.store.start.ordered": { when: "several servers are added" },
  "services.store.pod.request": { when: "a budget is met, but the cluster is too small" },
  "services.store.pod.otherLimits": { when: "a budget is met, but the cluster is too small" },
  "services.store.measuredCores": { when: "its servers use more, and have no limit" },
  "services.front.whenFull": { when: "its queue is full", text: FULL },
  "services.store.whenFull": { when: "its queue is full" },
  "services.store.scaling.add": { when: "a service grows for minutes" },
  "services.store.scaling.request": { when: "the autoscaler measures cores" },
  "services.store.scaling.max": { when: "a service grows for minutes" },
  "services.store.scaling.every": { when: "a service grows for minutes" },
  "services.store.scaling.up.select": { when: "a service grows for minutes" },
  "services.store.scaling.up.wait": { when: "a service grows for minutes" },
  "services.store.scaling.down.select": { when: "a service shrinks" },
  "services.store.scaling.calm": { when: "a service shrinks" },
  "carriers.interconnect.loss": { when: "an entry is lost for long" },
  "faults.crash.disk": { when: "a copy is rebuilt" },
  "faults.broker.sets": { when: "it names some of the sets" },
  "queues.mail.sessionTimeout": { when: "a consumer freezes, or a broker hangs" },
  "queues.mail.brokers.count": { when: "the queue has partitions" },
  "queues.mail.bytes": { when: "the queue is in another region" },
  "partners.payments.burst": { when: "the partner refuses calls", text: BURST },
  "faults.servers.shards": { when: "a service has several" },
};

type Schema = Exclude<Parameters<typeof leafOf>[0], undefined>;
interface Key {
  path: string;
  value: unknown;
  schema: Schema;
  leaf: LeafRecord;
}

/** Every key that a scenario has or could have. */
function keysOf(value: unknown, schema: Schema | undefined, path = ""): Key[] {
  if (schema === undefined) return [];
  const leaf = leafOf(schema);
  if (leaf !== undefined) return [{ path, value, schema, leaf }];
  const below = (key: string) => (path === "" ? key : `${path}.${key}`);
  if (Array.isArray(value))
    return value.flatMap((item: { id?: string; name?: string }, i) =>
      keysOf(item, elementOf(schema, i), below(item.id ?? item.name ?? String(i))),
    );
  const members = (value ?? {}) as Record<string, unknown>;
  return Object.entries(membersOf(schema, (key) => members[key]) ?? {}).flatMap(([key, member]) =>
    keysOf(members[key], member, below(key)),
  );
}

/** Other values of a key, each as --set takes it. Whatever the key itself does not take is left out: to load that costs most. */
function changes(
  { path, value, schema, leaf: { unit, example, expected } }: Key,
  dial?: NumberParameter,
): string[][] {
  const sized = [dial?.times(4), dial?.times(1 / 4)].flatMap((other) =>
    other ? [[...other.overrides]] : [],
  );
  if (sized.length > 0) return sized;
  const words = expected.replace("one of ", "").split(/, | or /);
  if (unit === "flag") return [[`${path}=${value !== true}`]];
  if (unit === "word") return words.filter((word) => word !== value).map((word) => [`${path}=${word}`]);
  return [example, "0", "3", "90%", "1ms", "1s", "1/2"]
    .filter((other) => z.safeParse(schema, parse(String(other)), READING).success)
    .map((other) => [`${path}=${other}`]);
}

/** What users, operators and partners see. */
async function outcome(value: Scenario): Promise<string> {
  const { scenario, topology, events, money, ...seen } = await run(value);
  return JSON.stringify(seen);
}

/** Undefined where the change is refused, for that is told. */
function changedBy(text: string, set: readonly string[]): Scenario | undefined {
  const loaded = loadScenario({ text, name: "f.yaml" }, { set });
  return loaded.ok ? loaded.scenario : undefined;
}

const READING: TextContext = { clock: DEFAULT_CLOCK };

/** Names and `is` are for readers, a kind decides which keys there are, and only advice reads `optional`, only verdicts `spread`. */
const isJudged = ({ path, leaf }: Key) =>
  leaf.unit !== "text" && !/\.(?:kind|is|optional|spread)$/.test(path);
/** The same key of another part of its kind needs no second look. */
const sameKey = ({ path, leaf }: Key) =>
  [path.split(".")[0], path.split(".").at(-1), leaf.description].join();

test("every accepted key changes the result, or has a note that it has no effect", async () => {
  const judged = new Map<string, string | undefined>();
  for (const text of [BAD, GOOD, CACHED]) {
    const scenario = load(text);
    const plain = await outcome(scenario);
    const hasEffect = effectsIn(scenario);
    const dials = new Map(numberParametersOf(scenario).map((dial) => [dial.path, dial]));
    for (const key of keysOf(scenario, schemaOfRead(scenario)).filter(isJudged)) {
      const same = sameKey(key);
      if (!hasEffect(key.path) || key.path in OTHERWISE) continue;
      if (judged.has(same) && judged.get(same) === undefined) continue;
      for (const set of changes(key, dials.get(key.path))) {
        const changed = changedBy(text, set);
        if (changed === undefined) continue;
        judged.set(same, key.path);
        if ((await outcome(changed)) === plain) continue;
        judged.set(same, undefined);
        break;
      }
    }
  }
  expect([...judged.values()].filter((path) => path !== undefined)).toEqual([]);
});

const TRIED = Object.entries(OTHERWISE).flatMap(([path, { when, text }]) =>
  text === undefined ? [] : [{ path, when, text }],
);

test.each(TRIED)("$path matters when: $when", async ({ path, text }) => {
  const scenario = load(text);
  const key = keysOf(scenario, schemaOfRead(scenario)).find((key) => key.path === path) as Key;
  const dial = numberParametersOf(scenario).find((numberParameter) => numberParameter.path === path);
  const others = changes(key, dial).flatMap((set) => changedBy(text, set) ?? []);
  const plain = await outcome(scenario);
  expect((await Promise.all(others.map(outcome))).some((other) => other !== plain)).toBe(true);
});
