import { describe, expect, test } from "vitest";
import { eventsOf, expectWithin, runOf } from "./systems.ts";

const goalOf = async (name: string, ...set: string[]) => (await runOf(name, ...set)).goals?.[0];
const masksOf = async (name: string, ...set: string[]) =>
  eventsOf(await runOf(name, ...set), "mask").map(({ part }) => part);

describe("peers without calls prove nothing", () => {
  const SYSTEM = "equally-slow-sets";
  const NO_FAULT = "faults=[]";

  test("two equally slow sets do not mask each other after a fault", async () => {
    const result = await runOf(SYSTEM);
    expect(eventsOf(result, "mask").map(({ part }) => part)).toEqual(["set-00"]);
    expect(result.goals?.[0]).toMatchObject({ value: 0, isKept: true });
  });

  test.each([
    ["a set that has just joined", ["sets.count=1", "sets.joins=[{at: 20s}]"]],
    [
      "a set that operators have drained",
      ["sets.health.maskedMax=100%", "actions=[{set: sets.masked, to: set-00, at: 5s}]"],
    ],
    ["no other set", ["sets.count=1", "sets.health.maskedMax=100%"]],
  ])("a slow set is not masked in favour of %s", async (_peer, set) => {
    expect(await masksOf(SYSTEM, NO_FAULT, ...set)).toEqual([]);
  });

  test.each([[[]], [["traffic.load=20", "run.scale=1/20"]]])(
    "a set that is worse than its peer is masked, with %j",
    async (set) => {
      const gray = "faults=[{kind: graySet, set: set-00, failures: 30%, at: 20s}]";
      const masks = await masksOf(SYSTEM, "requests.pay.does=[write: 1]", gray, ...set);
      expect(new Set(masks)).toEqual(new Set(["set-00"]));
    },
  );
});

describe("the calls of servers that are down prove nothing", () => {
  const SYSTEM = "restarting-region";
  const SHORT = ["run.to=15s", "budgets=[]"];
  const CALLS_WEB = "requests.pay.does=[call: web]";
  const IN_SETS = "services.web={shards: sets, servers: 4, threads: 500, does: [wait: 2s, write: 1]}";
  const SHARED = "services.web={servers: 4, threads: 100, does: [write: 1]}";

  test("a region returns with all its sets", async () => {
    expect(await goalOf(SYSTEM)).toMatchObject({ value: 1, isKept: true });
  });

  test.each([
    ["its region is back before its timeout", ["faults.0.for=900ms"]],
    ["it goes to a service in a set", [CALLS_WEB, IN_SETS, "sets.health.gray.slow=5s"]],
    ["a shared service makes it", [CALLS_WEB, SHARED, "sets.storage.flush=200ms"]],
    ["the scale is coarse", ["traffic.load=10", "sets.logic.servers=500", "run.scale=1/10"]],
  ])("an open call masks no set if %s", async (_when, set) => {
    expect(await masksOf(SYSTEM, ...SHORT, ...set)).toEqual([]);
  });

  test("the access servers that are left mask the set of a lost data centre", async () => {
    const lost = "faults=[{kind: loseIdc, idc: main-2, at: 10s}]";
    expect(await masksOf(SYSTEM, ...SHORT, lost)).toEqual(["set-01"]);
  });

  test("access servers that have returned mask a set that fails", async () => {
    const faults =
      "faults=[{kind: loseRegion, region: main, at: 5s, for: 2s}, {kind: setDatabaseDown, set: set-02, at: 10s}]";
    expect(await masksOf(SYSTEM, ...SHORT, faults)).toEqual(["set-02"]);
  });
});

describe("timeToMask", () => {
  const ABROAD = "region-without-mask";
  const OWN_SETS =
    "regions=[{id: home, users: 60%, campuses: [h1, h2, h3]}, {id: overseas, users: 40%, campuses: [o1]}]";
  const HANGS = "{kind: setDatabaseDown, set: set-00, hangs: true, at: 20s}";

  test("is missed if a region that calls the set never masks it", async () => {
    expect(await goalOf(ABROAD)).toMatchObject({ value: 40_000, isKept: false });
  });

  test.each([
    ["masks the set, too", ["faults.0.hangs=false"]],
    ["has no users", ["regions.home.users=100%", "regions.overseas.users=0%"]],
    ["has no traffic", ["traffic.pay={measured: [{from: 0s, to: 1min, rate: 300/s, region: home}]}"]],
    ["has sets of its own", [OWN_SETS, "sets.count=4"]],
    ["is down", [`faults=[${HANGS}, {kind: loseRegion, region: overseas, at: 10s}]`]],
  ])("is met if the other region %s", async (_how, set) => {
    expect((await goalOf(ABROAD, ...set))?.isKept).toBe(true);
  });

  test.each([
    ["after the fault", []],
    ["during the fault", ["sets.joins=[{at: 20s}]", "faults.0.for=60s", "traffic.load=5"]],
    ["before the fault", ["sets.joins=[{at: 1s}]", "faults.0.at=30s"]],
  ])("does not count the time until a set joins %s", async (_when, set) => {
    const goal = await goalOf("late-set", ...set);
    expect(goal?.isKept).toBe(true);
    expectWithin(goal?.value, 500, 5000);
  });

  test("has no verdict if the fault is over before its only set joins", async () => {
    const fault = "faults=[{name: loseIdc, kind: setDatabaseDown, set: set-03, at: 10s, for: 20s}]";
    expect((await goalOf("late-set", fault))?.isKept).toBe(null);
  });
});
