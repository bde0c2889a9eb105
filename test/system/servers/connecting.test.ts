/** Connecting and responding are two steps, with their own timeouts and health checks. */
import { describe, expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { problems } from "../../scenario/small.ts";
import { scenarioOf } from "../laws/small-night.ts";

const SYSTEM = `version: 1
name: A proxy before three servers
defaults: neutral
run: {to: 1min}
client: {retries: 0}
traffic: {page: {background: [{rate: 30/s}]}}
requests: {page: {does: [call: proxy], timeout: 12s}}
services:
  proxy: {threads: none, cores: 1, does: [call: app], calls: {app: {timeout: 2s}}}
  app: {servers: 3, threads: 50, does: [wait: 20ms], health: {answeredBy: nobody}}
budgets:
  - {id: up, figure: availability, min: 90%}
  - {id: slowest, figure: latency, step: page, quantile: 90%, max: 1min}
`;

const CALL = "services.proxy.calls.app";
const NGINX = ["services.app.health={passive: {rule: nginx}}", `${CALL}.retries=2`];
const NO_EJECTION = [...NGINX, "services.app.health.passive.failures=0"];
const HAPROXY = [
  "services.app.health={answeredBy: tcp, whenMore: askNone, every: 4s, timeout: 2s, failures: 3, successes: 2}",
  `${CALL}={timeout: 30s, connectTimeout: 20s}`,
];
const BURSTS = [
  "traffic.page.background=[{rate: 30/s}, {from: 10s, to: 11s, rate: 100/s}, {from: 35s, to: 36s, rate: 100/s}]",
  "services.app.threads=2",
  "services.app.queue=10",
  "services.app.does=[wait: 100ms]",
  `${CALL}.timeout=10s`,
];
const connect = (time: string) => `${CALL}.connectTimeout=${time}`;
const gray = (keys: string) => `faults=[{kind: grayService, service: app, servers: 1, at: 10s, ${keys}}]`;
const SILENT = gray("silent: 100%");
const FROZEN = gray("frozen: true");
const KILLED = "faults=[{kind: loseServers, service: app, servers: 1, at: 10s}]";

async function outcomeOf(...set: string[]) {
  const { goals = [] } = await run(scenarioOf(SYSTEM, set));
  const [up, slowest] = goals;
  return {
    up: Number(up?.value),
    p90Ms: Number(slowest?.value),
    assumed: up?.assumes?.map(({ key }) => key),
  };
}

// The measurements are those of docs/evidence/test-systems.md.
test.each<[string, string[], number]>([
  ["nginx and a silent machine", [...NGINX, SILENT, connect("60s")], 0.72],
  ["the same with a short connect timeout", [...NGINX, SILENT, connect("2s")], 1],
  [
    "nginx and a machine that is silent for 5 s",
    [...NGINX, gray("silent: 100%, for: 5s"), connect("60s")],
    1,
  ],
  ["nginx's connect timeout is longer than its clients'", [...NGINX, SILENT, connect("15s")], 0.72],
  ["nginx's connect timeout is shorter than its clients'", [...NGINX, SILENT, connect("8s")], 1],
  ["nginx's read timeout is longer than its clients'", [...NGINX, FROZEN, `${CALL}.timeout=15s`], 0.72],
  ["nginx and full backlogs of Unix sockets", [...NGINX, ...BURSTS], 0.63],
  ["the same without ejection", [...NO_EJECTION, ...BURSTS], 0.94],
  ["nginx and full backlogs of TCP", [...NGINX, ...BURSTS, "services.app.whenFull=drop", connect("60s")], 1],
  ["nginx without ejection and a killed server", [...NO_EJECTION, KILLED], 1],
  ["HAProxy's plain check and a killed server", [...HAPROXY, KILLED], 0.97],
  ["HAProxy's plain check and a silent machine", [...HAPROXY, SILENT], 0.94],
  ["HAProxy's plain check and a server that hangs", [...HAPROXY, FROZEN], 0.72],
])("The availability is within 4 points of the measured one: %s.", async (_, set, measured) => {
  expect(Math.abs((await outcomeOf(...set)).up - measured)).toBeLessThan(0.04);
});

test("Without ejection, nginx retries on another server than the silent one.", async () => {
  expect((await outcomeOf(...NO_EJECTION, SILENT, connect("2s"))).up).toBe(1);
});

test("A check that only connects passes a server that returns errors.", async () => {
  const failing = [...HAPROXY, gray("failures: 100%")];
  expect((await outcomeOf(...failing)).up).toBeLessThan(0.75);
  expect((await outcomeOf(...failing, "services.app.health.answeredBy=others")).up).toBeGreaterThan(0.9);
});

test("A check that only connects needs no other service.", () => {
  const text = SYSTEM.replace("answeredBy: nobody", "answeredBy: tcp, needs: proxy");
  expect(problems(text)).toContainEqual(expect.objectContaining({ path: "services.app.health.needs" }));
});

test("For nginx, the refusal of an overload control is a response, and ejects no server.", async () => {
  const shedding = "services.app.overload={kind: boundedQueue, length: 10}";
  expect((await outcomeOf(...NGINX, ...BURSTS, shedding)).up).toBeGreaterThan(0.9);
});

const ZONES = ["regions=[{id: a, users: 100%, campuses: [a1, a2]}]", "services.proxy.servers={a1: 1}"];
const ABROAD = [
  "regions=[{id: a, users: 100%, campuses: [a1]}, {id: b, users: 0%, campuses: [b1]}]",
  "lines=[{id: sea, between: [a, b], bandwidth: 10Gbps, delay: 20ms}]",
  "services.proxy.servers={a: 1}",
  "services.app.servers={b: 3}",
];

describe("With a fallback, a page takes as long as the timeout that ends its call:", () => {
  const p90With = async (...set: string[]) =>
    (await outcomeOf("run.to=20s", `${CALL}.whenFailed=goOn`, ...set)).p90Ms;

  test.each<[string, string[]]>([
    ["a silent machine", [SILENT]],
    [
      "an isolated data centre",
      [...ZONES, "services.app.servers={a1: 1, a2: 2}", "faults=[{kind: isolateCampus, idc: a2, at: 10s}]"],
    ],
    ["a silent machine in another region", [...ABROAD, SILENT]],
    ["a cut line", [...ABROAD, "faults=[{kind: cutLine, line: sea, at: 10s}]"]],
  ])("`connectTimeout` for %s, and `timeout` without that key", async (_, set) => {
    expect(await p90With(...set, connect("500ms"))).toBeCloseTo(750, -2.7);
    expect(await p90With(...set, connect("5s"))).toBeCloseTo(5250, -2.7);
    expect(await p90With(...set)).toBeCloseTo(2250, -2.7);
  });

  test.each(["frozen: true", "silent: 90%"])("`timeout` for a server with %s", async (keys) => {
    expect(await p90With(gray(keys), connect("500ms"))).toBeCloseTo(2250, -2.7);
  });
});

test.each<[string, string[]]>([
  ["within a region", [`${CALL}.network=40ms`]],
  ["between regions", ABROAD],
])("No call connects in less than a round trip %s.", async (_, set) => {
  expect((await outcomeOf("run.to=5s", ...set, connect("30ms"))).up).toBe(0);
  expect((await outcomeOf("run.to=5s", ...set, connect("50ms"))).up).toBe(1);
});

test("A hedge outlasts the connect timeout of the first attempt.", async () => {
  const slow = ["run.to=20s", "services.app.does=[wait: 300ms]", `${CALL}.hedge=50ms`];
  expect((await outcomeOf(...slow, SILENT, connect("100ms"))).up).toBe(1);
});

test("`timeout` begins when a late connection is accepted.", async () => {
  const late = ["run.to=20s", gray("silent: 100%, for: 5s"), connect("60s")];
  expect((await outcomeOf(...late, "services.app.does=[wait: 1s]")).up).toBe(1);
  expect((await outcomeOf(...late, "services.app.does=[wait: 3s]")).up).toBe(0);
});

test.each<[string, string[], boolean]>([
  ["nginx and a silent machine", [...NGINX, SILENT], true],
  [
    "nginx and an isolated data centre",
    [
      ...NGINX,
      ...ZONES,
      "services.app.servers={a1: 2, a2: 1}",
      "faults=[{kind: isolateCampus, idc: a2, at: 10s}]",
    ],
    true,
  ],
  ["a written key", [...NGINX, SILENT, connect("2s")], false],
  ["a killed server", [...NGINX, KILLED], false],
  ["a frozen server", [...NGINX, FROZEN], false],
  ["another rule", [...NGINX, SILENT, "services.app.health.passive.rule=consecutive"], false],
])(
  "A pass assumes a connect timeout only if nginx waits for a connection: %s.",
  async (_, set, isAssumed) => {
    const { up, assumed } = await outcomeOf("run.to=20s", "budgets.up.min=50%", ...set);
    expect(up).toBeGreaterThan(0.7);
    expect(assumed).toEqual(isAssumed ? [`${CALL}.connectTimeout`] : undefined);
  },
);
