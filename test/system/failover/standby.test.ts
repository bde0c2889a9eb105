import { sum } from "d3-array";
import { expect, test } from "vitest";
import { FIRST_OWN } from "../../../src/model/base/step.ts";
import { COLUMN_OFFERED, COLUMNS } from "../../../src/model/measure/step-counts.ts";
import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { expectLawful } from "../laws/expect-lawful.ts";
import { runWorld } from "../laws/small-night.ts";
import { runOf, systemOf } from "./systems.ts";

const hitShares = ({ series }: Result, part: string) => series.parts.calls?.[part]?.hitShare ?? [];
const lostOf = ({ totals }: Result, step: string) =>
  Number(totals[step]?.offered) - Number(totals[step]?.answered.full);

const SHORT = ["run.to=60s", "budgets=[]", "databases.db.cores=8", "traffic.page.background.0.rate=20/s"];

test.each(["server", "apart"])(
  "a cache in the location %s starts empty only where no calls go",
  async (location) => {
    const cache = `services.web.calls.db.cache.location=${location}`;
    const standby = await runOf("cold-cache", ...SHORT, cache);
    expect(hitShares(standby, "web > db:east")[0]).toBeGreaterThan(0.8);
    expect(hitShares(standby, "web > db:west")[5]).toBeLessThan(0.05);
    const active = await runOf("cold-cache", ...SHORT, cache, "regions.0.users=80%", "regions.1.users=20%");
    expect(hitShares(active, "web > db:west")[5]).toBeGreaterThan(0.8);
  },
);

test("a cache starts full in a region without users that serves the calls of another, even with a fault at the start", async () => {
  const result = await runOf(
    "cold-cache",
    ...SHORT,
    "run.to=10s",
    "services.web.servers={west: 2}",
    "faults=[{kind: loseServers, service: db, in: east-a, at: 0s}]",
  );
  expect(hitShares(result, "web > db:west")[0]).toBeGreaterThan(0.8);
});

test.each([
  ["loseIdc", "eu-c", 0, [0.05, 0.5]],
  ["isolateCampus", "eu-c", 0, [0.8, 1]],
  ["loseIdc", "eu-b", 0.9, [0.8, 1]],
])(
  "after %s of %s, a cache in eu-c answers %d of the calls, and afterwards %j",
  async (kind, idc, during, [least = 0, most = 1]) => {
    const result = await runOf(
      "redis-in-a-zone",
      ...SHORT,
      "run.to=30s",
      "failures=null",
      "services.web.calls.db.cache.in=eu-c",
      `faults=[{kind: ${kind}, idc: ${idc}, at: 10s, for: 10s}]`,
    );
    const [, meanwhile, after = 0] = hitShares(result, "web > db");
    expect(Math.abs(Number(meanwhile) - during)).toBeLessThan(0.1);
    expect(after).toBeGreaterThan(least);
    expect(after).toBeLessThan(most);
  },
);

test("moved users pay the delay between the regions in both directions", async () => {
  const medianMs = async (...set: string[]) =>
    (
      await runOf(
        "far-standby",
        "run.to=20s",
        "run.begin=10s",
        "budgets=[]",
        "access.elsewhere=1s",
        "regions.0.users=0%",
        "regions.1.users=100%",
        "faults.0.at=1s",
        ...set,
      )
    ).latencyMs.move?.client.p50 ?? 0;
  expect((await medianMs()) - (await medianMs("faults=[]"))).toBeCloseTo(200, -1);
});

const BRIEF = ["run.to=45s", "budgets=[]", "traffic.visit.background.0.rate=10/s"];

test.each([
  ["a service", []],
  ["the user's set", ["requests.visit.does=[write: 1]"]],
])("retries of requests to %s follow their users, and count as retries", async (_, set) => {
  const { world, result } = runWorld(systemOf("retry-after-region", ...BRIEF, ...set));
  expectLawful(world, result);
  expect(lostOf(result, "visit")).toBe(0);
  // Half of 10 requests a second are sent to the lost region for 10 s.
  const { attempts = 0, offered = 0 } = result.totals.visit ?? {};
  expect(Math.abs(attempts - offered - 50)).toBeLessThan(4 * Math.sqrt(50));
  expect(result.latencyMs.visit?.client.max).toBeGreaterThan(15_000);
  // Each region accounts for the requests that it counts.
  for (const { counts } of world.snapshot.edges)
    expect(sum(counts, (one) => sum(one.outcomes))).toBe(
      sum(counts, (one) => sum(one.windows.column(FIRST_OWN * COLUMNS + COLUMN_OFFERED))),
    );
});

test("a retry before the move fails, and without a move all do", async () => {
  const early = await runOf(
    "retry-after-region",
    ...BRIEF,
    "requests.visit.timeout=1s",
    "requests.visit.retries=1",
  );
  expect(lostOf(early, "visit")).toBeGreaterThan(20);
  expect(
    lostOf(await runOf("retry-after-region", ...BRIEF, "access.elsewhere=none"), "visit"),
  ).toBeGreaterThan(50);
});

test("the next requests of users follow them", async () => {
  const { totals } = await run(
    systemOf(
      "retry-after-region",
      ...BRIEF,
      "requests.visit.then=[{request: pay, after: 25s}]",
      "requests.pay={does: [call: web], retries: 0}",
      "traffic.visit.background.0.from=16s",
      "traffic.visit.background.0.to=29s",
    ),
  );
  expect(totals.pay?.offered).toBeGreaterThan(80);
  expect(totals.pay?.answered.full).toBe(totals.pay?.offered);
});

test.each([
  ["cache.in=east-a", "cache.location=apart"],
  ["cache.in=[east-a, west-a]", "cache.location=server"],
  ["cache.in=[east-a, nowhere]", "cache.location=apart"],
])("%s with %s is refused in two regions", (...set) => {
  expect(() => systemOf("cold-cache", ...set.map((one) => `services.web.calls.db.${one}`))).toThrow(
    "cache.in",
  );
});

test("users return to a region after the start of the services that their requests need", async () => {
  /** The first second after the outage in which a server of the east works. */
  const returnS = async (...set: string[]) => {
    const { series } = await runOf("region-returns", ...set);
    const { threadsUtilisation = [] } = series.parts.services?.["web:east"] ?? {};
    return (
      (series.partWindowMs * threadsUtilisation.findIndex((busy, i) => i > 0 && Number(busy) > 0)) / 1000
    );
  };
  // The region is back after 35 s, its servers start for 60 s, and users move after 20 s.
  expect(await returnS()).toBe(110);
  expect(await returnS("services.web.start.takes=0s")).toBe(50);
  expect(await returnS("services.batch={threads: 1, start: {takes: 1h}, does: [wait: 1ms]}")).toBe(110);
});
