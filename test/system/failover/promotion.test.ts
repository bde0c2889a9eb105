import { range } from "d3-array";
import { describe, expect, test } from "vitest";
import { databaseChanges } from "../../../src/analysis/changes/settings/databases.ts";
import { usualOverrides } from "../../../src/analysis/check/confirmation.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { SHIFTS_MS } from "../../../src/analysis/experiment/timing.ts";
import { Gate } from "../../../src/analysis/failures/gate.ts";
import { windowOf } from "../../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../../src/analysis/search/memory-store.ts";
import { Trials } from "../../../src/analysis/search/trials.ts";
import { missRows } from "../../../src/findings/form/miss-rows.ts";
import { seedsOf } from "../../../src/result/seeds.ts";
import { doubtfulPromotions } from "../../../src/run/databases/promotion-rules.ts";
import { run } from "../../../src/run/run.ts";
import { requiredFailures } from "../../../src/scenario/reasoning/failures/required.ts";
import { LOSE_PRIMARY, shop } from "../databases/small-shop.ts";
import { runOf, systemOf } from "./systems.ts";

const ONLY_SYNC = "db.promotion.candidates=sync";
const STANDBY = ["db.replicas=[{in: us-c}, {in: us-b, sync: true}]", "db.ackTimeout=2s"];
const loseIn = (campus: string, at: string, more = {}) => ({
  kind: "loseServers",
  service: "db",
  in: campus,
  at,
  ...more,
});

async function outcomeOf(faults: readonly object[], ...set: string[]) {
  const scenario = shop(faults, "run.to=25s", "db.failover=5s", ...set);
  const result = await run(scenario);
  return {
    promoted: result.timeline.flatMap(({ kind, instance }) => (kind === "failover" ? instance : [])),
    isRefused: result.timeline.some(({ kind }) => kind === "noFailover"),
    assumed: doubtfulPromotions(scenario, result).flatMap(({ rule, isStated }) => (isStated ? [] : rule)),
    ...result.databases?.db,
    goal: result.goals?.[0],
  };
}

test("a synchronous replica is promoted before an equal asynchronous one, and no pass needs an assumption", async () => {
  expect(await outcomeOf([LOSE_PRIMARY], ...STANDBY, ONLY_SYNC)).toMatchObject({
    promoted: ["us-b"],
    lostWrites: 0,
  });
  expect(await outcomeOf([LOSE_PRIMARY], ...STANDBY)).toMatchObject({ promoted: ["us-c"], assumed: [] });
});

test.each([
  ["is lost, too", loseIn("us-b", "10s")],
  ["returns after the primary has gone on alone", loseIn("us-b", "2s", { for: "9s" })],
])(
  "nothing is promoted if the synchronous replica %s; without the rule, that is assumed",
  async (_, fault) => {
    const faults = [LOSE_PRIMARY, fault];
    expect(await outcomeOf(faults, ...STANDBY, ONLY_SYNC)).toMatchObject({
      promoted: [],
      isRefused: true,
      isDown: true,
    });
    expect(await outcomeOf(faults, ...STANDBY)).toMatchObject({ failovers: 1, assumed: ["candidates"] });
    expect(await outcomeOf(faults, ...STANDBY, "db.promotion.candidates=any")).toMatchObject({
      failovers: 1,
      assumed: [],
    });
  },
);

test("a synchronous replica that has caught up again may be promoted", async () => {
  const outcome = await outcomeOf([LOSE_PRIMARY, loseIn("us-b", "2s", { for: "5s" })], ...STANDBY, ONLY_SYNC);
  expect(outcome).toMatchObject({ promoted: ["us-b"], lostWrites: 0 });
  expect(outcome.aloneWrites).toBeGreaterThan(0);
});

test("of two synchronous replicas, one that lacks acknowledged writes is not promoted", async () => {
  const faults = [LOSE_PRIMARY, loseIn("us-b", "10s"), loseIn("us-c", "5s", { for: "6s" })];
  const both = "db.replicas=[{in: us-b, sync: true}, {in: us-c, sync: true}]";
  expect(await outcomeOf(faults, both, ONLY_SYNC, "services.web.servers={us-a: 1}")).toMatchObject({
    promoted: [],
    isRefused: true,
  });
});

const CUT = { kind: "cutLine", line: "sea", at: "10s" };
const MINORITY = [
  "regions.0.users=50%",
  "regions.1.users=50%",
  "services.web.servers=2",
  "db.primary=eu-a",
  ...STANDBY,
];

test("a primary that is cut off does not go on alone", async () => {
  expect(await outcomeOf([CUT], ...MINORITY, ONLY_SYNC)).toMatchObject({ failovers: 1, lostWrites: 0 });
  expect((await outcomeOf([CUT], ...MINORITY)).lostWrites).toBeGreaterThan(10);
});

test("a primary that is alone stops acknowledging when it is cut off", async () => {
  const faults = [loseIn("us-b", "1s"), CUT];
  const { writes, failovers } = await outcomeOf(faults, ...MINORITY, ONLY_SYNC);
  // 20 writes a second until the cut, and not 10 a second after it.
  expect(failovers).toBe(0);
  expect(writes).toBeLessThan(250);
});

test("a replica is promoted only if it lacks at most lagMax of the log", async () => {
  // 20 writes a second of 20 kB each, for 8 s: 3.2 MB.
  const behind = (...set: string[]) =>
    outcomeOf([LOSE_PRIMARY, loseIn("us-b", "2s", { for: "9s" })], "db.logBytes=20kB", ...set);
  expect(await behind("db.promotion.lagMax=2.5MB")).toMatchObject({ promoted: [], isRefused: true });
  for (const lagMax of ["4MB", "none"])
    expect(await behind(`db.promotion.lagMax=${lagMax}`)).toMatchObject({ failovers: 1, assumed: [] });
  expect(await behind()).toMatchObject({
    failovers: 1,
    assumed: ["lagMax"],
    lackedBytes: expect.closeTo(3.2e6, -6),
  });
  expect(await behind("db.logBytes=300B")).toMatchObject({ failovers: 1, assumed: [] });
});

test("a replica behind a full line is promoted only if it lacks at most lagMax", async () => {
  const thin = (lagMax: string) =>
    outcomeOf(
      [LOSE_PRIMARY, { kind: "degradeLine", line: "sea", bandwidth: "0.05%", at: "3s", for: "8s" }],
      "db.replicas=[{in: eu-a}]",
      "db.logBytes=20kB",
      "budgets=[{id: rto, figure: rto, of: db, max: 10s}]",
      `db.promotion.lagMax=${lagMax}`,
    );
  expect(await thin("1MB")).toMatchObject({ isRefused: true, failovers: 0, goal: { isKept: false } });
  expect((await thin("10MB")).goal?.isKept).toBe(true);
});

test("with lagMax: 0B, a replica is promoted exactly in the runs in which it has every write", async () => {
  // A write is on its way to Europe at about every other moment.
  const outcomes = [];
  for (const seed of range(8)) {
    const set = ["db.replicas=[{in: eu-a}]", "run.to=16s", `run.seed=${seed}`];
    const { lackedBytes } = await outcomeOf([LOSE_PRIMARY], ...set, "db.promotion.lagMax=none");
    const { isRefused } = await outcomeOf([LOSE_PRIMARY], ...set, "db.promotion.lagMax=0B");
    outcomes.push(`${lackedBytes === 0 ? "complete" : "behind"}, ${isRefused ? "refused" : "promoted"}`);
  }
  expect(new Set(outcomes)).toEqual(new Set(["complete, promoted", "behind, refused"]));
});

test("a coarse scale does not hide the writes that a replica lacks", async () => {
  const set = ["db.replicas=[{in: eu-a}]", "traffic.save.background.0.rate=200/s", "run.scale=1/50"];
  const isRefused = async (lagMax: string) =>
    (await outcomeOf([LOSE_PRIMARY], ...set, `db.promotion.lagMax=${lagMax}`)).isRefused;
  expect([await isRefused("0B"), await isRefused("1MB")]).toEqual([true, false]);
});

test("the rows of a missed budget name a refused promotion", async () => {
  const rulesNamed = async (...set: string[]) => {
    const result = await runOf("replica-behind", ...set);
    const rows = (result.goals ?? []).flatMap((goal) => missRows(result, goal));
    expect(rows).not.toEqual([]);
    return rows.filter(({ what }) => what.includes("promotion.lagMax"));
  };
  expect(await rulesNamed("databases.db.promotion.lagMax=1MB")).toHaveLength(1);
  expect(await rulesNamed("databases.db.promotion.lagMax=20MB", "budgets.0.max=1s")).toEqual([]);
});

describe("with primaryStartTimeout", () => {
  const PATRONI = ["db.primaryStartTimeout=8s", "run.to=30s"];
  /** Seconds from the failure to the promotion. */
  const promotedAfter = async (faults: readonly object[], ...set: string[]) => {
    const { timeline } = await run(shop(faults, "db.failover=2s", ...PATRONI, ...set));
    return timeline.flatMap(({ kind, atMs, untilMs }) =>
      kind === "failover" ? (Number(untilMs) - atMs) / 1000 : [],
    );
  };
  const CRASH = { ...LOSE_PRIMARY, for: "1s" };

  test("a crashed primary is replaced only if its restart takes longer", async () => {
    expect(await promotedAfter([CRASH], "db.start.takes=6s")).toEqual([]);
    expect(await promotedAfter([CRASH], "db.start.takes=15s")).toEqual([10]);
    expect(await promotedAfter([CRASH], "db.start.takes=6s", "db.primaryStartTimeout=0s")).toEqual([2]);
  });

  test("the failover of a lost machine does not wait for a restart", async () => {
    const lost = (at: string) => ({ kind: "loseIdc", idc: "us-a", at });
    expect(await promotedAfter([lost("10s")])).toEqual([2]);
    expect(await promotedAfter([{ ...LOSE_PRIMARY, kind: "grayService", silent: "100%" }])).toEqual([2]);
    expect(await promotedAfter([LOSE_PRIMARY, lost("13s")])).toEqual([5]);
  });
});

test.each([
  [["db.promotion.lagMax=1MB"], "databases.db.promotion:"],
  [["db.primaryStartTimeout=5min"], "databases.db.primaryStartTimeout:"],
  [["db.failover=5s", ONLY_SYNC], "databases.db.promotion.candidates:"],
])("%j is refused", (set, place) => {
  expect(() => shop([], ...set)).toThrow(place);
});

test("no fix gives a synchronous replica a timeout after which the cut-off primary loses writes again", async () => {
  const scenario = systemOf("split-brain");
  const result = await run(scenario);
  expect(result.databases?.db?.lostWrites).toBeGreaterThan(200);
  const fixes = databaseChanges(scenario, result).filter(({ overrides }) =>
    overrides.some((set) => set.endsWith(".sync=true")),
  );
  expect(fixes).toHaveLength(4);
  for (const { overrides } of fixes)
    expect((await runOf("split-brain", ...overrides)).databases?.db?.lostWrites).toBe(0);
});

test.each([
  [[], true],
  [["databases.db.promotion.candidates=any"], false],
])(
  "the gate passes the loss of a region with %j, and names the assumed promotion: %s",
  async (set, isNamed) => {
    const key = "databases.db.promotion.candidates";
    const overrides = [
      "faults=[]",
      "traffic.save.background.0.rate=4/s",
      "budgets=[{id: up, figure: availability, min: 95%}, {id: rpo, figure: rpo, of: db, max: 5s}]",
      "failures={survive: [region/us]}",
      ...set,
    ];
    const read = (all: readonly string[]) => systemOf("standby-lost-too", ...all);
    const scenario = read(overrides);
    const gate = new Gate(requiredFailures(scenario), (flags) => flags.join(" "));
    const trials = new Trials(
      { overrides, read, window: windowOf(scenario), seeds: ["1"] },
      { version: "", store: memoryStore(), executor: inProcess() },
    );
    for (const seed of seedsOf("1", SHIFTS_MS.length)) await gate.addSeed(trials, seed);
    expect(gate.rows.map((row) => gate.verdictOf(row).verdict)).toEqual(["pass"]);
    const usual = usualOverrides(gate.rows.map((row) => gate.verdictOf(row)));
    expect(usual.includes(`${key}=sync`)).toBe(isNamed);
  },
);
