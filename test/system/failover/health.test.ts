import { mean, range } from "d3-array";
import { expect, test } from "vitest";
import type { Result } from "../../../src/result/result.ts";
import { allFailures } from "../../../src/scenario/reasoning/failures/catalogue.ts";
import { runOf, systemOf } from "./systems.ts";

const FAULT_MS = 20_000;
const QUIET = ["traffic.page.background.0.rate=1/s", "budgets=[]"];
const masksOf = ({ timeline }: Result, part: string) =>
  timeline.filter((event) => event.kind === "mask" && event.part === part);

/** By seed: the time until the faulty server is out [ms]. */
const timesOut = (seeds: number, ...set: string[]) =>
  Promise.all(
    range(seeds).map(async (seed) => {
      const result = await runOf("frozen-server", ...QUIET, "run.to=45s", `run.seed=${seed}`, ...set);
      return Number(masksOf(result, "web")[0]?.atMs) - FAULT_MS;
    }),
  );

const KILLED = "faults=[{kind: loseServers, service: web, servers: 1, at: 20s}]";

// Medians of five rounds with HAProxy 2.6.12 and `fall 3` [ms].
test.each([
  { interMs: 1000, timeoutMs: 1000, killedMs: 2300, frozenMs: 5600 },
  { interMs: 2000, timeoutMs: 2000, killedMs: 4900, frozenMs: 11_100 },
  { interMs: 1000, timeoutMs: 5000, killedMs: 2600, frozenMs: 17_500 },
  { interMs: 5000, timeoutMs: 1000, killedMs: 13_200, frozenMs: 15_700 },
])(
  "a server is out within a check of HAProxy's time: %o",
  async ({ interMs, timeoutMs, killedMs, frozenMs }) => {
    const checks = (everyMs: number) => `services.web.health={every: ${everyMs}ms, timeout: ${timeoutMs}ms}`;
    const [killed = 0] = await timesOut(1, checks(interMs), KILLED);
    expect(Math.abs(killed - killedMs)).toBeLessThan(interMs);
    const [frozen = 0] = await timesOut(1, checks(interMs + timeoutMs));
    expect(Math.abs(frozen - frozenMs)).toBeLessThan(interMs + timeoutMs);
  },
);

test("the seed decides the phase of checks, and the gate's time covers the worst", async () => {
  const times = await timesOut(12);
  const server = allFailures(systemOf("frozen-server")).find(({ id }) => id === "server/web/hangs");
  expect(server?.takeoverMs).toBe(8000);
  expect(times.filter((ms) => ms < 6000 || ms > 8000)).toEqual([]);
  expect(Math.max(...times) - Math.min(...times)).toBeGreaterThan(1000);
  expect(mean(times)).toBeCloseTo(7000, -3);
});

test.each([
  "faults.0.frozen=true",
  "faults=[{kind: grayService, service: web, servers: 1, silent: 100%, at: 20s}]",
  "faults=[{kind: cutOffCampus, idc: main-1, at: 20s}]",
  "services.web.health.answeredBy=threads",
])("three checks wait for their timeouts one after another, with %s", async (set) => {
  const [ms] = await timesOut(1, "services.web.health={every: 1s, timeout: 5s}", set);
  expect(ms).toBeGreaterThanOrEqual(15_000);
  expect(ms).toBeLessThanOrEqual(16_000);
});

test("a server that continues before the timeout passes its check", async () => {
  const pause = async (lasts: string) =>
    masksOf(
      await runOf(
        "frozen-server",
        ...QUIET,
        "run.to=30s",
        "services.web.health={every: 1s, timeout: 3s, failures: 1}",
        `faults.0.for=${lasts}`,
      ),
      "web",
    );
  expect(await pause("2.9s")).toEqual([]);
  expect(await pause("4.1s")).toHaveLength(1);
});

const BY_CHECKS = ["sets.health.byCalls=false", "services.web.health={every: 1s}"];

test("a cell is masked while its servers are all out, and gets no new requests", async () => {
  const result = await runOf("frozen-cell", ...BY_CHECKS, "faults.0.for=15s");
  const [server] = masksOf(result, "web");
  expect(masksOf(result, "set-00")).toMatchObject([{ atMs: server?.atMs, untilMs: server?.untilMs }]);
  expect(server?.untilMs).toBeCloseTo(35_000, -3);
  // A third of 30 requests a second fail for at most 4 s, not for 15 s.
  expect(result.totals.page?.failed.timeout).toBeLessThan(60);
});

test.each([
  ["one of its two servers is left", ["services.web.servers=6", "faults.0.servers=1"]],
  ["masking is off", ["sets.health.maskedMax=0%"]],
  [
    "the servers are behind those that the proxy checks",
    [
      "services.front={shards: sets, servers: 3, threads: 20, does: [call: web]}",
      "requests.page.does=[call: front]",
    ],
  ],
])("checks mask no cell if %s", async (_, set) => {
  const result = await runOf("frozen-cell", ...BY_CHECKS, "run.to=30s", ...set);
  expect(masksOf(result, "web")).toHaveLength(1);
  expect(masksOf(result, "set-00")).toEqual([]);
});

test("a cell that had to stay in use is masked when another one is back", async () => {
  const result = await runOf(
    "frozen-cell",
    ...BY_CHECKS,
    ...QUIET,
    "regions=[{id: us, users: 100%, campuses: [a, b, c]}]",
    "faults=[{kind: loseIdc, idc: a, at: 5s, for: 15s}, {kind: loseIdc, idc: b, at: 10s}]",
  );
  expect(masksOf(result, "set-01")).toMatchObject([{ atMs: masksOf(result, "set-00")[0]?.untilMs }]);
});

test("a region that sends its requests to the cells of another masks them, too", async () => {
  const result = await runOf(
    "frozen-cell",
    ...BY_CHECKS,
    "run.to=30s",
    "regions=[{id: us, users: 50%, campuses: [a]}, {id: eu, users: 50%, campuses: [b], orders: us}]",
  );
  expect(masksOf(result, "set-00").map(({ observer }) => observer)).toEqual(["us", "eu"]);
});
