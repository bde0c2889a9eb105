import { describe, expect, test } from "vitest";
import { expectWithin, figureOf, runOf } from "./systems.ts";

const faults = (...all: string[]) => `faults=[${all.map((fault) => `{kind: ${fault}}`).join(", ")}]`;

describe("a set returns only over a path that works", () => {
  const SYSTEM = "returning-region";
  const LOST_WRITES = "budgets=[{id: kept, figure: lostWrites, of: sets, max: 20}]";
  const UP_LATER = "budgets=[{id: up, figure: availability, when: {from: 100s, to: 2min}, min: 99%}]";
  const REGION = "loseRegion, region: a, at: 20s, for: 40s";
  const partition = (seconds: number) => `partitionRegions, between: [a, b], at: 20s, for: ${seconds}s`;

  test("the return of a region causes no second outage", async () => {
    const { goals } = await runOf(SYSTEM);
    expect(goals?.[0]?.isKept).toBe(true);
    expectWithin(goals?.[0]?.value, 20_000, 26_000);
  });

  test.each([
    ["with its region", [REGION]],
    ["after its region", [REGION, partition(42)]],
    [
      "after a second short loss of its region",
      [REGION, partition(60), "loseRegion, region: a, at: 65s, for: 5s"],
    ],
    [
      "after another data centre of its region",
      ["loseIdc, idc: a1, at: 20s", "loseIdc, idc: a2, at: 20s, for: 40s", partition(50)],
    ],
    ["after a short loss of the set's host", [REGION, partition(70), "loseIdc, idc: b1, at: 70s, for: 5s"]],
  ])("no stale replica is promoted if the line returns %s", async (_when, all) => {
    expectWithin(await figureOf(SYSTEM, faults(...all), LOST_WRITES), 0, 2);
  });

  test("a set waits for the path between two data centres, too", async () => {
    const set = [
      "sets.storage.regions=[0, 0, 0]",
      faults("loseIdc, idc: a1, at: 20s, for: 40s", "cutCampuses, between: [a1, a2], at: 50s, for: 30s"),
    ];
    expectWithin(await figureOf(SYSTEM, ...set, LOST_WRITES), 0, 2);
  });

  test("a set whose host is lost permanently returns without a path, and loses the host's writes", async () => {
    const set = [faults(REGION, partition(70), "loseRegion, region: b, at: 70s")];
    expect(await figureOf(SYSTEM, ...set, LOST_WRITES)).toBeGreaterThan(1000);
    expect(await figureOf(SYSTEM, ...set, UP_LATER)).toBeGreaterThan(0.99);
  });
});

describe("a replica needs no recovery if nothing could be committed while it was away", () => {
  const SYSTEM = "isolated-primary";
  const crash = (replica: number, period: string) =>
    `crashReplica, set: set-00, replica: ${replica}, ${period}`;
  const BOTH_CRASH = faults(crash(1, "at: 10s, for: 5s"), crash(2, "at: 10s, for: 5s"));
  const ALL_NEEDED = "sets.storage.write=3";

  test.each([
    ["its primary is isolated", []],
    ["its primary is isolated, at a coarse scale", ["traffic.load=100", "run.scale=1/100"]],
    ["the others elect a primary that gets no calls", ["sets.storage.failover.decidedBy=copies", ALL_NEEDED]],
    ["its primary has no quorum", [BOTH_CRASH]],
    [
      "the data centres of a region return one by one",
      [
        "sets.storage.failover.decidedBy=copies",
        faults(
          "loseRegion, region: main, at: 10s, for: 4s",
          "loseIdc, idc: main-2, at: 10s, for: 5s",
          "loseIdc, idc: main-3, at: 10s, for: 5s",
        ),
      ],
    ],
    [
      "the database is down",
      [
        "sets.storage.ackTimeout=1min",
        faults(
          "setDatabaseDown, set: set-00, at: 10s, for: 5s",
          crash(1, "at: 11s, for: 2s"),
          crash(2, "at: 11s, for: 2s"),
        ),
      ],
    ],
    ["its isolated primary could acknowledge alone", ["sets.storage.ackTimeout=1min"]],
  ])("writes resume at once after %s", async (_when, set) => {
    const { goals } = await runOf(SYSTEM, ...set);
    expect(goals?.[0]).toMatchObject({ value: 1, isKept: true });
  });

  test.each([
    ["with writes", []],
    ["without a simulated write", ["traffic.pay.background=[{to: 9s, rate: 20/s}, {from: 16s, rate: 20/s}]"]],
  ])("replicas need their recovery after a period with a quorum, %s", async (_writes, set) => {
    const oneByOne = faults(crash(1, "at: 10s, for: 2s"), crash(2, "at: 15s"));
    expect(await figureOf(SYSTEM, oneByOne, ...set)).toBe(0);
  });

  test.each([
    ["a second crash", crash(1, "at: 25s, for: 1s")],
    ["an isolation", "isolateCampus, idc: main-1, at: 25s, for: 1s"],
  ])("%s does not end the recovery of a replica that has missed writes", async (_fault, again) => {
    const behind = faults(crash(1, "at: 2s, for: 10s"), crash(2, "at: 13s"), again);
    expect(await figureOf(SYSTEM, behind)).toBe(0);
    const upToDate = faults(crash(2, "at: 2s"), crash(1, "at: 3s, for: 9s"), again);
    expect(await figureOf(SYSTEM, upToDate, "budgets.0.when.from=30s")).toBe(1);
  });

  test("a lost disk is rebuilt although nothing was committed", async () => {
    const lostDisk = faults(crash(1, "at: 10s, for: 5s, disk: lost"));
    expect(await figureOf(SYSTEM, ALL_NEEDED, lostDisk)).toBe(0);
  });
});
