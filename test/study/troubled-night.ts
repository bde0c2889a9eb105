import { createHash } from "node:crypto";
import type { Result } from "../../src/result/result.ts";
import type { Scenario } from "../../src/scenario/scenario.ts";
import type { Target } from "../../src/scenario/schema/leaf.ts";
import { runWorld, scenarioOf } from "../system/laws/small-night.ts";

/** Forty seconds in which much is too small and something of every kind breaks: most of what a scenario says matters there. */
const TROUBLE = `
version: 1
extends: spring-festival-2015.yaml
name: trouble
run: {to: "20:00:40", drain: 40s, scale: 1/50, seed: trouble}
population: {users: 300k}
traffic:
  load: 1
  shake:
    background: [{from: "20:00", to: "20:00:40", rate: 10k/s}]
    rounds:
      - {name: round, at: "20:00:05", frames: [{after: 0s, rate: 0/s}, {after: 5s, rate: 12k/s}, {after: 30s, rate: 2k/s, approach: exponential}]}
  send:
    background: [{from: "20:00", to: "20:00:40", rate: 300/s}]
    rounds: [{name: gifts, at: "20:00:05", frames: [{after: 0s, rate: 0/s}, {after: 30s, rate: 200/s}]}]
packets:
  release: {rate: 800/s}
  reaction: {uniform: {min: 100ms, max: 8s}}
  openDelay: {uniform: {min: 100ms, max: 2s}}
  shareDelay: {uniform: {min: 100ms, max: 2s}}
  expiry: 15s
access: {servers: 18, workers: 1, serviceTime: {exponential: 1.2ms}}
network: {callRetries: 1, showRetries: 1, breakers: {}}
sets:
  count: 8
  joins: [{at: "20:00:20", count: 1}]
  logic: {servers: 2}
  storage: {commits: 800/s}
queues: {lists: {}, orders: {}, reconciliation: {every: 5s, lag: 5s, further: [{every: 10s, lag: 2s, rate: 100/s}]}}
ladder:
  window: 3s
  dwell: 2s
  rungs:
    - {name: avatars, gives: avatars, "on": 60%, "off": 40%, saves: 8%}
    - {name: lists, gives: lists, "on": 70%, "off": 50%, saves: 8%, also: [{trigger: queueWait, "on": 5ms, "off": 1ms}]}
    - {name: credit, gives: credit, "on": 80%, "off": 60%, saves: 8%}
    - {name: share, gives: share, "on": 90%, "off": 70%, saves: 5%}
  access: {rungs: [{name: pictures, gives: pictures, "on": 80%, "off": 50%, saves: 10%}]}
  byHand: [{rung: avatars, at: "20:00:02", for: 5s}]
faults:
  - {kind: cutLine, line: sz-sh-main, at: "20:00:10", for: 8s}
  - {kind: congestCarrier, region: sh, carrier: mobile, capacity: 20%, at: "20:00:05", for: 15s}
  - {kind: setDatabaseDown, set: set-02, at: "20:00:08", for: 10s}
  - {kind: graySet, set: set-03, failures: 60%, delay: 500ms, at: "20:00:12", for: 10s}
  - {kind: crashReplica, set: set-04, replica: 0, at: "20:00:10", for: 10s}
  - {kind: loseMessages, queue: wallet, share: 5%, at: "20:00:05", for: 10s}
  - {kind: loseBroker, queue: wallet, broker: 0, at: "20:00:15", for: 5s}
  - {kind: loseIdc, idc: sh-3, at: "20:00:25", for: 5s}
  - {kind: grayPartner, partner: bank, delay: 4s, failures: 20%, at: "20:00:05", for: 15s}
actions:
  - {set: access.admit, to: 90%, at: "20:00:30", for: 5s}
budgets: []
`;

export function night(...set: string[]): Scenario {
  return scenarioOf(TROUBLE, set);
}

/** What came of a night, as one word: all that its result says but for the scenario itself. */
export function outcomeOf(scenario: Scenario): string {
  const { result } = runWorld(scenario, { warmUpMs: 0 });
  const { scenario: _told, scale: _scale, events: _events, topology: _drawn, ...outcome } = result;
  return createHash("sha256")
    .update(JSON.stringify(outcome satisfies Partial<Result>))
    .digest("hex");
}

const flood = "access.serviceTime=5ms";
const slowLogic = "sets.logic.serviceTime=10ms";
const twoRungs =
  "ladder.access.rungs=[{name: pictures, gives: pictures, on: 60%, off: 50%, saves: 10%}, {name: shakes, gives: shakes, on: 70%, off: 60%, saves: 0%}]";
const entryLost = 'faults.3={kind: loseEntry, region: sz, carrier: mobile, at: "20:00:08"}';
const lineFlaps = 'faults.0={kind: flapLine, line: sz-sh-main, down: 5s, up: 3s, at: "20:00:05", for: 25s}';
const againDown = 'faults.4={kind: setDatabaseDown, set: set-02, at: "20:00:22", for: 5s}';
const threeGray = [0, 1, 2].map(
  (i) => `faults.${2 + i}={kind: graySet, set: set-0${i}, failures: 40%, at: "20:00:08", for: 15s}`,
);
const cachesLost = 'faults.4={kind: loseCache, sets: all, at: "20:00:05"}';

/** An adaptive limit that falls to its least, or rises to its greatest value. */
const shrinks = (text: string) => [
  `${text}.initial=2k`,
  `${text}.max=2k`,
  `${text}.backOff=10%`,
  `${text}.target=1ms`,
];
const grows = (text: string) => [`${text}.max=20`, `${text}.window=100ms`, `${text}.target=100s`];

/**
 * What it takes for a key to matter, where that is not so in this night: by the beginning of its path. The descriptions of
 * these keys, or the page of their part, say the same in words.
 */
export const MATTERS_WHEN: readonly (readonly [path: string, ...set: string[]])[] = [
  ["population.users", "population.shakeGap=1s", "population.users=25k", "population.winsPerUser=1"],
  ["packets.release.pace", "packets.release.rate=20k/s"],
  ["client.retryBudget.share", "client.retryBudget.burst=1"],
  ["client.backOff", "client.retries=3", "client.timeout={wifi: 300ms, cellular: 300ms}"],
  ["chain.calls", "services={names: {threads: none, does: [wait: 20ms]}}"],
  ["access.cores", "access.workers=4", "access.cores=2", flood],
  ["sets.storage.failover.decidedBy", "sets.storage.replicas=2", "sets.storage.write=1"],
  ["client.again.pause", "client.again.afterFailure=50%"],
  ["carriers.entries.0.uplink.buffer", "carriers.entries.0.uplink.bandwidth=2Mbps"],
  ["carriers.entries.0.downlink.buffer", "carriers.entries.0.downlink.bandwidth=4Mbps"],
  ["carriers.uplink", "carriers.uplink.bandwidth=5Mbps"],
  ["carriers.downlink", "carriers.downlink.bandwidth=10Mbps"],
  ["regions.0.capacity", "carriers.uplink.bandwidth=5Mbps"],
  ["carriers.interconnect", entryLost, "carriers.interconnect.up=1Mbps"],
  ["bytes.static", "bytes.prepush=false"],
  ["lines.0.buffer", "lines.0.bandwidth=1Mbps"],
  ["routes.0.holdDownMax", "routes.0.holdDown=1s", lineFlaps],
  ["access.overload.min of adaptiveLimit", flood, ...shrinks("access.overload")],
  ["access.overload.max of adaptiveLimit", flood, ...grows("access.overload")],
  ["access.overload of adaptiveLimit", flood, "access.overload.initial=200", "access.overload.target=1s"],
  ["access.overload", flood],
  ["ladder.access.dwell", flood, "ladder.access.window=1s"],
  ["ladder.access.settle", flood, "ladder.access.window=1s", twoRungs],
  [
    "sets.health.openMax",
    "sets.health.open=1s",
    "sets.health.successes=1",
    "sets.health.probes=10/s",
    "sets.health.minCalls=2",
    "sets.health.ramp=0s",
    "faults.2.for=5s",
    againDown,
  ],
  ["sets.health.gray.peers", "sets.health.gray.minCalls=5", "sets.health.gray.window=5s", ...threeGray],
  [
    "sets.health.gray",
    "sets.health.gray.minCalls=5",
    "sets.health.gray.window=5s",
    "sets.health.gray.peers=1.1",
    ...threeGray,
  ],
  ["sets.logic.overload.min of adaptiveLimit", slowLogic, ...shrinks("sets.logic.overload")],
  ["sets.logic.overload.max of adaptiveLimit", slowLogic, ...grows("sets.logic.overload")],
  ["sets.logic.overload of adaptiveLimit", slowLogic, "sets.logic.overload.initial=200"],
  ["sets.logic.overload", slowLogic],
  ["sets.grab.retries", "packets.reaction=100ms"],
  ["sets.grab.losers", "packets.reaction=100ms", "sets.grab.retries=0"],
  ["sets.cache.singleFlight", cachesLost, "sets.storage.reads=20/s"],
  ["sets.storage.deadlockCheck", "sets.grab={engine: db}"],
  ["sets.storage.lockWait", "sets.grab={engine: db}"],
  ["sets.storage.reads", cachesLost],
  ["sets.storage.workers", "sets.storage.workers.count=1"],
  ["sets.storage.readFallback", "sets.storage.read=3"],
  [
    "queues.avatars.brokers",
    'faults.6={kind: loseBroker, queue: avatars, broker: 0, at: "20:00:06.5", for: 5s}',
    "ladder.byHand.0.for=20s",
    "queues.avatars.brokers.flush=20s",
  ],
  ...["wallet", "lists", "orders", "avatars"].flatMap((queue): (readonly [string, ...string[]])[] => [
    [`queues.${queue}.unrecognised`, `queues.${queue}.ackLoss=20%`],
    [`queues.${queue}.replayAfter`, `queues.${queue}.failure=40%`, `queues.${queue}.retries=0`],
    [`queues.${queue}.retryPauseMax`, `queues.${queue}.failure=40%`, `queues.${queue}.backOff=100`],
    [`queues.${queue}.whenFull`, `queues.${queue}.depthMax=20`],
    [
      `queues.${queue}.brokers`,
      `faults.6.queue=${queue}`,
      `queues.${queue}.brokers.flush=5s`,
      `queues.${queue}.consumers=1`,
    ],
    [`queues.${queue}`, `queues.${queue}.failure=40%`],
  ]),
];

/** Another name for what a reference speaks of. */
export const OTHER_NAMES: Readonly<Partial<Record<Target, string>>> = {
  region: "sz",
  campus: "sz-1",
  line: "sz-sh-backup",
  carrier: "telecom",
  set: "set-05",
  rung: "lists",
  service: "names",
};

/** Values that need others beside them, or are of a kind of their own. */
export const OTHERS: Readonly<Record<string, readonly string[]>> = {
  "access.servers": ["access.servers=36"],
  "chain.calls": ["chain.calls={shake: names}"],
  "regions.0.users": ["regions.0.users=30%", "regions.1.users=70%"],
  "regions.0.mix": ["regions.0.mix={wifi: 10%, 4g: 30%, 3g: 30%, 2g: 30%}"],
  "regions.0.orders": ["regions.0.orders=sh"],
  "carriers.mix.wifi": ["carriers.mix.wifi=25%", "carriers.mix.2g=40%"],
  "carriers.mix.4g": ["carriers.mix.4g=35%", "carriers.mix.wifi=35%"],
  "carriers.mix.3g": ["carriers.mix.3g=30%", "carriers.mix.wifi=45%"],
  "carriers.mix.2g": ["carriers.mix.2g=30%", "carriers.mix.wifi=35%"],
  "carriers.entries.0.wifi": ["carriers.entries.0.wifi=38.3%", "carriers.entries.1.wifi=51.8%"],
  "carriers.entries.0.cellular": ["carriers.entries.0.cellular=25%", "carriers.entries.1.cellular=13%"],
  ...Object.fromEntries(
    ["wifi", "4g", "3g", "2g"].map((type) => [
      `carriers.access.${type}.bursts`,
      [`carriers.access.${type}.bursts={toBad: 5%, toGood: 60%}`],
    ]),
  ),
  "routes.0.lines.0": ["routes.0.lines=[sz-sh-backup, sz-sh-main]"],
  "sets.storage.reads": ["sets.storage.reads=5/s"],
  "sets.storage.hedge": ["sets.storage.hedge=1ms"],
  "sets.storage.placement": ["sets.storage.placement=[0, 1, 1]"],
  "sets.storage.regions": ["sets.storage.placement=[0, 1, 1]", "sets.storage.regions=[0, 0, 1]"],
  "ladder.rungs.0.gives": ["ladder.rungs.0.gives=details"],
  "faults.5.queue": ["faults.5.queue=orders"],
  "faults.6.queue": ["faults.6.queue=orders"],
  "ladder.byHand.0.regions": ["ladder.byHand.0.regions=[sz]"],
  "faults.6.sets": ["faults.6.sets=[set-00]"],
};
