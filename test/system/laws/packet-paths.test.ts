/** The short cuts of the gala's request types follow the same rules as the common paths. */
import { expect, test } from "vitest";
import { SHAKE } from "../../../src/model/base/step.ts";
import { TraceRecorder } from "../../../src/model/trace/story-book.ts";
import { recordTraces } from "../../../src/model/trace/witness.ts";
import { coarsestScale } from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import { runWorld, scenarioOf } from "./small-night.ts";

const gala = (step: string, rate: number, ...set: string[]) =>
  scenarioOf(
    `
version: 1
extends: spring-festival-2015.yaml
replace: [traffic, budgets]
run: {to: "20:00:06", drain: 10s, scale: 1/1}
traffic: {${step}: {background: [{rate: ${rate}/s}]}}
access: {servers: 18}
sets: {count: 2}
budgets: []
`,
    set,
  );

test("A shake without a win fails if its access server crashes before the response.", () => {
  const scenario = gala(
    "shake",
    300,
    "access.workers=200",
    "access.serviceTime={constant: 3s}",
    "access.failover=1ms",
    "client.retries=0",
    "faults=[{kind: loseIdc, idc: sz-1, at: 4s, for: 1s}]",
  );
  // A sixth of the shakes of 3 s.
  expect(runWorld(scenario).result.totals.shake?.failed.access).toBeCloseTo(150, -2);
});

test.each([
  ["500ms", false],
  ["3s", true],
])("A commit waits for slow replicas only while they are slow (for %s).", (length, fails) => {
  const fault = `{kind: slowReplicas, sets: all, factor: 5000, at: 2s, for: ${length}}`;
  const { result } = runWorld(gala("send", 40, `faults=[${fault}]`, "sets.createTries=1"));
  expect((result.totals.send?.failed.call ?? 0) > 0).toBe(fails);
});

test("The next shake of a user who was refused has its own trace.", () => {
  const book = new TraceRecorder({ step: SHAKE, fromMs: 0, count: 1000, accepts: () => true });
  const scenario = gala("shake", 20, "access.admit=50%", "client.again.afterBusy=100%");
  const { result } = runWorld(scenario, {}, (world) => recordTraces(world, book));
  book.closeAll();
  expect(book.stories.length).toBe(result.totals.shake?.offered);
});

const LARGE_GROUPS = ["sets.grab={engine: db}", "packets.group={members: 400, taking: 100%}"];

test.each([
  [
    "connections that run out",
    ["sets.storage.connections=2", "sets.storage.work=10ms"],
    "sets.storage.connections=100",
  ],
  [
    "connections that a slowdown uses up",
    ["sets.storage.connections=100", "faults=[{kind: slowDatabase, set: set-00, factor: 100, at: 1s}]"],
    "faults=[]",
  ],
  [
    "the deadlock checks of hot rows",
    [...LARGE_GROUPS, "packets.reaction=2s"],
    "sets.storage.deadlockCheck=0ms",
  ],
])("A coarse scale gives no verdict on %s.", (_, set, relief) => {
  expect(coarsestScale(gala("send", 200, ...set))).toBe(1);
  expect(coarsestScale(gala("send", 200, ...set, relief))).toBeGreaterThan(10);
});

test("A coarse scale gives no verdict if a few users use up their wins.", () => {
  const set = ["run.to=20:02", "packets.release.during=always"];
  expect(coarsestScale(gala("shake", 100, ...set))).toBe(1);
  expect(coarsestScale(gala("shake", 100, ...set, "packets.release.rate=5/s"))).toBeGreaterThan(10);
});
