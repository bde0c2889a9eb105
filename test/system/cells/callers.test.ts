import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { coarsestScale } from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import { coarsestScaleUnsampled } from "../../scenario/reasoning/scale/unsampled.ts";
import { eventsOf, expectWithin, lostIn, notedKeys, runOf, system } from "./systems.ts";

const RARE_WRITE = [
  "requests.buy.does=[logic: 1ms, {part: pay, share: 3%, does: [write: 1]}]",
  "faults=[{kind: setDatabaseDown, set: set-00, at: 30s, for: 1min}]",
];

test.each([[[]], [RARE_WRITE]])(
  "a retry needs the rare part again, so 3 in 100 requests are lost with it: %j",
  async (set) => {
    expectWithin(lostIn(await runOf("rare-call", "run.to=100s", ...set)), 140, 220);
  },
);

test("a retry has a new chance with a service that fails half of its calls", async () => {
  const fault = "faults=[{kind: grayService, service: payment, failures: 50%, at: 0s}]";
  expectWithin(lostIn(await runOf("rare-call", "run.to=1min", fault)), 25, 65);
});

// With nginx 1.22 and least_conn, one run lost 105 of the 1,200 requests.
test.each(["delay: 60s", "frozen: true", "silent: 100%"])(
  "leastBusy loses as many calls as nginx to a server with %s",
  async (how) => {
    const fault = `faults=[{kind: grayService, service: app, servers: 1, ${how}, at: 0s}]`;
    expectWithin(lostIn(await runOf("least-busy", fault)), 80, 125);
    expectWithin(lostIn(await runOf("least-busy", fault, "services.app.choose=twoChoices")), 80, 170);
  },
);

const BREAKER = "services.web.calls.reviews.breaker";

test("a server's own breaker stays closed with too few calls, and a note warns of the shared one", async () => {
  const own = await runOf("breaker", `${BREAKER}.location=server`);
  expectWithin(lostIn(own), 5300, 6300);
  expect(lostIn(await runOf("breaker", "run.to=2min"))).toBeLessThan(5);
  expect(notedKeys("breaker")).toContain(`${BREAKER}.location`);
  for (const set of ["location=shared", "minCalls=5", "minCalls=500"])
    expect(notedKeys("breaker", `${BREAKER}.${set}`)).not.toContain(`${BREAKER}.location`);
});

test("the timeline has the first of the servers' breakers that opens, and the last that closes", async () => {
  const result = await runOf(
    "breaker",
    `${BREAKER}={location: server, minCalls: 4}`,
    "faults.0.for=30s",
    "run.to=2min",
  );
  const [opened, closed, ...others] = eventsOf(result, "breaker");
  expectWithin(opened?.atMs, 63_000, 72_000);
  expectWithin(closed?.atMs, 90_000, 105_000);
  expect(others).toEqual([]);
});

test("a fault of one server costs a hundredth of the requests, also at a coarse scale", async () => {
  const scenario = system("one-server-at-scale", "faults.0.at=1s", "run.to=6s");
  expect(coarsestScale(scenario)).toBeGreaterThanOrEqual(20);
  for (const k of [1, 20]) expectWithin(lostIn(await run(scenario, { k })), 90, 110);
});

test.each([
  ["loseServers, service: shop", 10],
  ["loseServers, service: shop, servers: 20", 4],
  ["restartServers, service: shop, maxSurge: 1", 1],
  ["restartServers, service: shop, batches: 10", 2],
  ["loseIdc, idc: main-1", 6],
])("of 100 servers without a sample, %s allows a scale of 1/%i", (fault, k) => {
  const scenario = system("one-server-at-scale", `faults=[{kind: ${fault}, at: 1s}]`);
  expect(coarsestScaleUnsampled(scenario, ["services.shop"])).toBe(k);
});
