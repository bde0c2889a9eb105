import { expect, test } from "vitest";
import { web } from "../../web.ts";
import { coarsestScaleUnsampled } from "./unsampled.ts";

const blocking = (kind: string) =>
  `access={servers: 4, workers: 200, blocking: true, overload: {kind: ${kind}}}`;
const bucket = (rate: string) =>
  `access={servers: 4, overload: {kind: tokenBucket, rate: ${rate}, burst: 200}}`;
const does = (work: string) => `requests.get.does=[${work}]`;
const ordered = (takes: string) => `services.web.start={takes: ${takes}, ordered: true}`;
const GROWTH = "actions=[{at: 10s, set: services.web.servers, to: 400}]";
const policies = (select: string) =>
  `services.web.scaling={min: 200, max: 400, up: {select: ${select}, policies: [{servers: 4, per: 15s}, {share: 100%, per: 15s}]}}`;
const CALLS = ["services.web.does=[call: a]", "services.a={servers: 200, threads: 10, does: [wait: 10ms]}"];
const FALLBACK = [...CALLS, "services.web.calls.a.whenFailed={call: b}"];
const SMALL = "services.b={servers: 2, threads: 4, does: [wait: 10ms]}";
const FEATURE = [SMALL, "services.web.does=[wait: 1ms, {part: x, share: 0%, does: [call: b]}]"];
const random = (ms: number) =>
  `services.web={servers: 200, cores: 1, threads: 10, choose: random, does: [logic: ${ms}ms]}`;
const commits = (rate: number) => [
  does("write: 1"),
  `sets.storage.commits=${rate}/s`,
  "budgets=[{id: a, figure: latency, step: get, max: 250ms}]",
];
const limited = (keys: string) => [
  does("call: bank"),
  `partners.bank={serviceTime: 10ms, limit: 1200/s, whenFull: refuse${keys}}`,
];
const replica = (keys: string) => [
  does("call: db/put"),
  `databases.db={maxConnections: 5000, replicas: [{in: main-2${keys}}], writes: {put: [wait: 1ms]}}`,
];
const connections = (max: number) => [
  does("call: db/get"),
  `databases.db={maxConnections: ${max}, reads: {get: [wait: 10ms]}}`,
];

test.each<[string, number, string[]]>([
  ["blocking servers without a limit", 20, [blocking("none")]],
  ["blocking servers with an adaptive limit", 1, [blocking("adaptiveLimit")]],
  ["blocking servers with a gradient limit", 1, [blocking("gradient")]],
  ["blocking servers with a bounded queue", 1, [blocking("boundedQueue, length: 100")]],
  ["a token bucket that fills slowly", 1, [bucket("200/s")]],
  ["a token bucket that fills quickly", 20, [bucket("20k/s")]],
  ["an action that removes servers", 3, ["actions=[{set: services.web.servers, to: 30, at: 1s}]"]],
  ["an autoscaler that removes servers", 2, ["services.web.scaling={min: 20, max: 200}"]],
  ["an autoscaler that adds single servers", 1, ["services.web.scaling={min: 200, max: 400, add: 1}"]],
  ["a policy that adds few servers", 1, [policies("min")]],
  ["a policy that a faster one overrides", 20, [policies("max")]],
  ["a policy that is disabled", 20, [policies("disabled")]],
  ["ordered servers that an autoscaler adds", 1, [ordered("20s"), policies("max")]],
  ["ordered servers that an action adds", 1, [ordered("20s"), GROWTH]],
  ["ordered servers that start at once", 20, [ordered("0s"), GROWTH]],
  ["ordered servers that nothing adds", 20, [ordered("20s")]],
  ["a small fallback", 1, [...FALLBACK, SMALL]],
  [
    "an external fallback",
    10,
    [...FALLBACK, "traffic.load=0.1", "partners.b={serviceTime: 100ms, connections: 12, whenFull: refuse}"],
  ],
  ["a feature that stays off", 20, FEATURE],
  [
    "a feature that is turned on",
    1,
    [...FEATURE, "actions=[{set: services.web.does.x.share, to: 100%, at: 1s}]"],
  ],
  ["closed clients", 3, ["traffic.get={closed: {clients: 30}}"]],
  ["a set's token bucket", 4, [does("logic: 1ms"), "sets.logic.overload={kind: tokenBucket, rate: 1100/s}"]],
  ["a set's limit on reads", 4, [does("read: 1"), "sets.storage.reads=100/s"]],
  ["a set's workers", 1, [does("write: 1"), "sets.storage.workers={count: 2, commit: 100ms}"]],
  ["busy commits under a latency budget", 10, commits(1000)],
  ["quiet commits under a latency budget", 200, commits(4000)],
  [
    "commits that a fault slows",
    10,
    [...commits(4000), "faults=[{kind: slowDatabase, set: set-00, factor: 4, at: 5s}]"],
  ],
  ["a replica with an applyRate", 5, replica(", applyRate: 1500/s")],
  ["a replica without an applyRate", 100, replica("")],
  ["a random balancer of busy servers", 5, [random(180)]],
  ["a random balancer of quiet servers", 20, [random(60)]],
  ["a rate limit with room for a second's calls", 200, limited("")],
  ["a rate limit with a small burst", 100, limited(", burst: 24")],
  ["calls without a pool far below maxConnections", 100, connections(100)],
  ["calls without a pool near maxConnections", 1, connections(12)],
  ["a small stock", 20, [does("take: row"), "items.row={stock: 100, turn: 0.01ms}"]],
  ["busy rows", 42, [does("write: row"), "items.row={count: 3, turn: 2.8ms}"]],
  ["quiet rows", 200, [does("write: row"), "items.row={count: 300, turn: 2.8ms}"]],
  [
    "a strict budget that is off",
    76,
    [
      does("write: 1"),
      "sets.storage.commits=1900/s",
      'budgets=[{id: a, figure: latency, step: get, max: 1ms, severity: "off"}]',
    ],
  ],
  ["a limit of 0", 200, ["services.web.threads=none", "budgets=[{id: a, figure: p99, step: get, max: 0s}]"]],
])("the coarsest scale for %s is 1/%i", (_, k, overrides) => {
  // A sampled service would set none of these limits.
  expect(coarsestScaleUnsampled(web(...overrides), ["services.web", "services.b"])).toBe(k);
});
