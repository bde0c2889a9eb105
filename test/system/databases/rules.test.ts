import { expect, test } from "vitest";
import { formOf } from "../../../src/findings/form/form.ts";
import { run } from "../../../src/run/run.ts";
import { simulate } from "../../../src/run/simulate.ts";
import { estimateLoad } from "../../../src/scenario/reasoning/flow/flow.ts";
import { untestedIn } from "../../../src/scenario/reasoning/tested/untested.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { LOSE_PRIMARY, shop } from "./small-shop.ts";

const dbOf = async (scenario: Scenario) => (await run(scenario)).databases?.db;
const IN_BOTH = ["regions.0.users=50%", "regions.1.users=50%"];

test.each([
  LOSE_PRIMARY,
  { kind: "loseIdc", idc: "us-a" },
  { kind: "isolateCampus", idc: "us-a" },
  { kind: "cutOffCampus", idc: "us-a" },
  { kind: "grayService", service: "db", in: "us-a", frozen: true },
])("a replica takes over after $kind", async (fault) => {
  const { timeline, databases } = await run(shop([{ ...fault, at: "10s" }], "db.failover=5s"));
  expect(timeline.filter(({ kind }) => kind === "failover")).toMatchObject([
    { atMs: 10_000, untilMs: 15_000, part: "db", instance: "us-b" },
  ]);
  expect(databases?.db?.rtoMs).toBeCloseTo(5000, -3);
});

test("a primary that returns in time stays, after its start", async () => {
  const db = await dbOf(shop([{ ...LOSE_PRIMARY, for: "2s" }], "db.failover=5s", "db.start.takes=2s"));
  expect(db).toMatchObject({ failovers: 0, lostWrites: 0, rtoMs: expect.closeTo(4000, -3) });
});

test("only the side with more campuses replaces a primary, and the other side's writes are lost", async () => {
  const parted = (primary: string, replica: string) =>
    dbOf(
      shop(
        [{ kind: "cutLine", line: "sea", at: "10s" }],
        ...IN_BOTH,
        "services.web.servers=2",
        "db.failover=10s",
        `db.primary=${primary}`,
        `db.replicas.0.in=${replica}`,
      ),
    );
  expect(await parted("us-a", "eu-a")).toMatchObject({ failovers: 0, lostWrites: 0 });
  expect(await parted("eu-a", "us-a")).toMatchObject({
    failovers: 1,
    lostWrites: expect.closeTo(100, -2),
    rpoMs: expect.closeTo(10_000, -3),
  });
});

test("calls without a timeout stop waiting for a connection to a replaced primary", async () => {
  const { services } = await run(
    shop([LOSE_PRIMARY], "db.failover=2s", "services.web.calls.db={pool: 10, whenFull: wait, retries: 2}"),
  );
  expect(services?.web).toMatchObject({ timedOut: 0, failed: 0 });
});

test("commits wait again once the synchronous replica has caught up", async () => {
  const { timeline } = await run(
    shop(
      [{ kind: "loseServers", service: "db", in: "us-b", at: "10s", for: "10s" }],
      "db.replicas.0.sync=true",
      "db.ackTimeout=3s",
    ),
  );
  expect(timeline.filter(({ kind }) => kind === "alone")).toMatchObject([
    { atMs: expect.closeTo(13_000, -3), untilMs: expect.closeTo(20_000, -3) },
  ]);
});

test("a standby with reads: false serves none", async () => {
  const stale = async (reads: boolean) =>
    (
      await dbOf(
        shop([], `db.replicas=[{in: us-c, lag: 1s, reads: ${reads}}]`, "services.web.does.2.from=nearest"),
      )
    )?.staleReads;
  expect(await stale(false)).toBe(0);
  expect(await stale(true)).toBeGreaterThan(700);
});

test("a consumer can miss the write that came with its message", async () => {
  const db = await dbOf(
    shop(
      [],
      "db.replicas.0.lag=5s",
      "services.web.does=[call: db/put, publish: mails]",
      "services.mailer={threads: 9, does: [{call: db/get, from: replica}]}",
      "queues.mails={calls: mailer}",
    ),
  );
  expect(db?.staleReads).toBeGreaterThan(700);
});

test("a caller's cache answers reads, but no writes", async () => {
  const cached = shop([], "services.web.calls.db.cache={hit: 90%, entries: 10}");
  const db = await dbOf(cached);
  const plain = await dbOf(shop([]));
  expect(db?.writes).toBe(plain?.writes);
  expect(db?.reads).toBeLessThan(120);
  expect(estimateLoad(cached).databases.get("db")?.writesRps).toBeCloseTo(20);
});

test.each([
  { kind: "grayService", service: "db" },
  { kind: "degradeCalls", from: "web", to: "db" },
])("answers that $kind delays beyond the timeout do not end an outage", async (fault) => {
  const db = await dbOf(
    shop([{ ...fault, delay: "300ms", at: "10s", for: "20s" }], "services.web.calls.db.timeout=200ms"),
  );
  expect(db?.rtoMs).toBeCloseTo(20_000, -3);
});

test("the lag of a replica counts until it is lost", async () => {
  const faults = [
    { kind: "cutLine", line: "sea", at: "10s" },
    { kind: "loseIdc", idc: "eu-a", at: "19s" },
  ];
  expect((await dbOf(shop(faults, "db.replicas.0.in=eu-a")))?.lagMaxMs).toBeCloseTo(9000, -3);
});

test("a locked table stops writes without a failover", async () => {
  const db = await dbOf(
    shop([{ kind: "lockTable", service: "db", work: "put", at: "10s", for: "8s" }], "db.failover=5s"),
  );
  expect(db).toMatchObject({ failovers: 0, rtoMs: expect.closeTo(8000, -3) });
});

test.each([
  ["a database", []],
  [
    "a service",
    [
      "databases=null",
      "services.db={servers: {us: 1}, threads: none, maxConnections: 97, does: [wait: 3ms]}",
      "services.web.does=[call: db]",
    ],
  ],
])("maxConnections of %s counts the idle pools of all regions", async (_, set) => {
  const failedShare = async (each: number) => {
    const { calls = 0, failed = 0 } =
      (await run(shop([], ...IN_BOTH, ...set, `services.web.servers={us: ${each}, eu: ${each}}`))).services
        ?.web ?? {};
    return failed / calls;
  };
  expect(await failedShare(4)).toBe(0);
  // America has 80 connections, and the other 17 are enough for two of Europe's eight servers.
  expect(await failedShare(8)).toBeCloseTo(6 / 16, 1);
});

const [UP, LAG, RTO, RPO] = [
  "availability, min: 90%",
  "lag, max: 1h",
  "rto, of: db, max: 1min",
  "rpo, of: db, max: 1h",
].map((budget) => `budgets=[{id: goal, figure: ${budget}}]`) as [string, string, string, string];

test.each([
  [
    "a primary at 102 % load",
    [],
    [UP, ...IN_BOTH, "services.web.servers=2", "db.cores=1", "services.web.calls.db.timeout=20s"],
    "db.writes.put=[logic: 51ms]",
  ],
  ["a replica that applies too few writes", [], [LAG], "db.replicas.0.applyRate=19/s"],
  ["a line that is too thin for the log", [], [LAG, "db.replicas.0.in=eu-a"], "lines.0.bandwidth=45kbps"],
  [
    "a line that stays cut",
    [{ kind: "cutLine", line: "sea", at: "10s", for: "5s" }],
    [LAG, "db.replicas.0.in=eu-a"],
    "faults.0.for=null",
  ],
  ["a lag that is longer than the run", [], [LAG, "db.replicas.0.lag=50min"], "db.replicas.0.lag=2h"],
  ["an outage without an end", [{ ...LOSE_PRIMARY, for: "5s" }], [RTO], "faults.0.for=null"],
  ["the loss of every instance", [LOSE_PRIMARY], [RPO], "faults.0.servers=2"],
])("%s leaves a budget without a verdict", async (_, faults, set, harm) => {
  const unsettled = async (...more: string[]) =>
    (await simulate(shop(faults, ...set, ...more), {}, { version: "" })).budgets[0]?.unsettled;
  expect(await unsettled()).toBeUndefined();
  expect(await unsettled(harm)).toBeDefined();
});

test.each([
  ["a cut line", [{ kind: "cutLine", line: "sea", at: "1s" }], [], "db.replicas.0.in=eu-a"],
  [
    "a slow replica",
    [{ kind: "grayService", service: "db", in: "us-b", slower: 9, at: "1s" }],
    [],
    "services.web.does.2.from=replica",
  ],
  ["rpo", [{ ...LOSE_PRIMARY, service: "web" }], [RPO], "faults.0.service=db"],
  ["rto", [], [RTO], `faults=[${JSON.stringify(LOSE_PRIMARY)}]`],
  [
    "staleReads",
    [],
    ["budgets=[{id: a, figure: staleReads, max: 1%}]", "services.web.does=[call: db/get, call: db/put]"],
    "services.web.does=[call: db/put, call: db/get]",
  ],
])("%s is tested only in a file that has what it needs", (_, faults, set, needed) => {
  expect(untestedIn(shop(faults, ...set))).toHaveLength(1);
  expect(untestedIn(shop(faults, ...set, needed))).toEqual([]);
});

test("the answer's timeline has the lag of a replica, and its promotion", async () => {
  const result = await run(
    shop(
      [{ kind: "cutLine", line: "sea", at: "2s", for: "5s" }, LOSE_PRIMARY],
      "db.replicas.0.in=eu-a",
      "db.failover=5s",
    ),
  );
  expect(
    formOf(result).timeline.filter(({ event }) => event === "failover" || event === "replicaLag"),
  ).toMatchObject([
    { event: "replicaLag", part: "db" },
    { event: "failover", part: "db", atMs: 15_000 },
  ]);
});

test("the series of a database reach its totals", async () => {
  const { databases, series } = await run(
    shop(
      [{ kind: "cutLine", line: "sea", at: "5s", for: "6s" }, LOSE_PRIMARY],
      "db.replicas.0.in=eu-a",
      "db.failover=9s",
    ),
  );
  const most = (metric: string) =>
    expect.closeTo(Math.max(...(series.parts.databases?.db?.[metric] ?? []).map(Number)));
  expect(databases?.db).toMatchObject({
    rtoMs: most("outageMs"),
    rpoMs: most("lostPeriodMs"),
    lostWrites: most("lostWrites"),
  });
  expect(databases?.db?.rpoMs).toBeCloseTo(5000, -3);
});
