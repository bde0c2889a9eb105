import { expect, test } from "vitest";
import { formOf } from "../../../src/findings/form/form.ts";
import { changedScenario } from "../../../src/web/what-if/question.ts";
import { eventsOf, expectWithin, figureOf, lostIn, runOf, system, TWO_REGIONS } from "./systems.ts";

const SHORT = [
  "run.to=20s",
  "actions=[]",
  "sets.createTries=1",
  "budgets=[{id: mask, figure: timeToMask, fault: it, max: 10s}]",
];
const fault = (what: string) => `faults=[{name: it, at: 5s, kind: ${what}}]`;
const RELEASE = fault("grayService, service: cell, shards: 1, failures: 100%");
const cells = (...set: string[]) => runOf("drain-a-cell", ...SHORT, RELEASE, ...set);
const NO_MASKS = "sets.health.maskedMax=0%";
const AT_HOME = "requests.meeting.home=user";

test("a hanging database blocks only the servers of its own cell", async () => {
  expectWithin(await figureOf("pods-with-own-servers", "run.to=90s"), 0.72, 0.78);
});

test("operators drain a cell, or a set without services", async () => {
  expectWithin(await figureOf("drain-a-cell", NO_MASKS, "sets.createTries=1"), 0.999, 1);
  expectWithin(await figureOf("mask-by-hand", "run.to=40s"), 0.999, 1);
});

test("a failing cell is masked within a second or two, and unmasked after its repair", async () => {
  const result = await cells("faults.0.for=5s");
  expect(eventsOf(result, "mask").map(({ part }) => part)).toEqual(["set-00"]);
  expectWithin(result.goals?.[0]?.value, 200, 2000);
  expect(result.incidents?.[0]).toMatchObject({
    maskedSets: ["set-00"],
    avoidedAfterMs: result.goals?.[0]?.value,
  });
  expectWithin(eventsOf(result, "unmask")[0]?.atMs, 17_000, 20_000);
  expectWithin(lostIn(result), 10, 45);
  expect(
    formOf(result).timeline.filter(({ event }) => event === "masking" || event === "health"),
  ).toMatchObject([{ event: "masking" }]);
});

test("a new request tries another cell after an error", async () => {
  expect(lostIn(await cells("sets.createTries=2"))).toBe(0);
});

test("calls and writes that succeed before the broken step do not hide it", async () => {
  const result = await cells(
    "services.login={shards: sets, threads: 50, does: [write: 1, write: 1]}",
    "requests.meeting.does=[write: 1, call: login, call: login, call: cell]",
  );
  expectWithin(result.goals?.[0]?.value, 200, 2000);
  expect(eventsOf(result, "unmask")).toEqual([]);
});

test("the time to mask counts a mask by hand, is missed without any, and has no verdict if no request can move", async () => {
  expect((await cells(NO_MASKS, "actions=[{set: sets.masked, to: set-00, at: 8s}]")).goals?.[0]?.value).toBe(
    3000,
  );
  expect((await cells(NO_MASKS)).goals?.[0]).toMatchObject({ value: 15_000, isKept: false });
  for (const set of [AT_HOME, "services.cell.shards=4"])
    expect((await cells(set)).untested).toMatchObject([{ path: "budgets.0" }]);
});

test("the blast radius counts a cell whose servers fail", async () => {
  const { goals, untested } = await cells(
    AT_HOME,
    "services.cell.does=[logic: 1ms]",
    "budgets=[{id: blast, figure: blastRadius, max: 10%}]",
  );
  expect([goals?.[0]?.value, untested]).toEqual([0.25, undefined]);
});

test("a lost campus takes only its own cell, unless the service spreads its servers", async () => {
  const lost = [
    ...TWO_REGIONS,
    fault("loseIdc, idc: eu-b"),
    "services.cell.does=[logic: 1ms]",
    AT_HOME,
    "client.timeout={wifi: 1s, cellular: 1s}",
  ];
  const failing = async (...set: string[]) =>
    Object.values((await cells(...lost, ...set)).series.parts.sets ?? {}).map(
      ({ failShare }) => Math.round(2 * Number(failShare?.[1])) / 2,
    );
  expect(await failing()).toEqual([0, 0, 0, 1]);
  expect(await failing("services.cell.servers={us: 4, eu-a: 2, eu-b: 2}")).toEqual([0, 0, 0.5, 0.5]);
});

test("a region masks its cell although the servers are in another region", async () => {
  const result = await cells(...TWO_REGIONS, "services.cell.servers={eu: 8}");
  expect(eventsOf(result, "mask")).toMatchObject([{ part: "set-00", observer: "us" }]);
  expectWithin(result.goals?.[0]?.value, 200, 2000);
});

test("the servers of a cell keep connections only to their own cell", async () => {
  const result = await cells(
    "faults.0.off=true",
    "services.store={shards: sets, threads: none, maxConnections: 10, does: [wait: 1ms]}",
    "services.cell.does=[call: store]",
    "services.cell.calls.store={pool: 5, whenFull: fail}",
  );
  expect(lostIn(result)).toBe(0);
});

test("the cells of a stored result follow a new number of sets", () => {
  const resolved = JSON.parse(JSON.stringify(system("drain-a-cell")));
  expect(changedScenario(resolved, ["sets.count=8"])).toEqual({
    scenario: system("drain-a-cell", "sets.count=8"),
  });
});

test.each([
  ["services.cell.servers=3", "services.cell.servers"],
  ["actions=[{set: services.cell.servers, to: 3, at: 1s}]", "actions.0.to"],
  ["services.cell.largest=50%", "services.cell.largest"],
  ["services.search={threads: 9, does: [all: [{call: cell, shards: all}]]}", "services.search.does"],
  ["queues.jobs={consumers: {all: 2}, calls: cell}", "queues.jobs.calls"],
  [AT_HOME, "home: new"],
])("%s is refused with cells", (set, key) => {
  expect(() => system("drain-a-cell", set)).toThrow(key);
});

test("a drained set counts towards maskedMax, so the last set is not masked for being slow", async () => {
  expect(lostIn(await runOf("drained-and-slow"))).toBe(0);
  expect(eventsOf(await runOf("drained-and-slow", "actions=[]"), "mask")).toHaveLength(1);
});

test("a slow set is masked beside a drained set if maskedMax allows both", async () => {
  expect(eventsOf(await runOf("drained-and-slow", "sets.count=4"), "mask")).toHaveLength(1);
});
