import { expect, test } from "vitest";
import { drawbackOf, type Effect } from "../../../src/analysis/fixes/drawbacks.ts";
import { FixList } from "../../../src/analysis/fixes/fix-list.ts";
import { TriedChanges } from "../../../src/analysis/fixes/tried-changes.ts";
import { TrialOutcome } from "../../../src/analysis/search/outcome.ts";
import type { Drawback } from "../../../src/result/schema/trials.ts";
import { sampleResult } from "../../result/sample-result.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { MISSED, type Script, scripted, scriptedRun } from "../ask/scripted.ts";

const OUTAGE: Script = { a: MISSED, lost: 10_000 };

test.each<[Drawback, before: Script, after: Script]>([
  [{ kind: "breaksGoals", goals: ["b"] }, {}, { b: MISSED }],
  [{ kind: "sellsLess" }, { sold: 1000, kept: 1000 }, { kept: 500 }],
  [{ kind: "losesMessages" }, { messages: 9000 }, { messages: 9000, missing: 3000 }],
  [{ kind: "losesWrites" }, {}, { lostWrites: 1 }],
  [{ kind: "losesWrites" }, { lostWrites: 10 }, { lostWrites: 90 }],
  [{ kind: "staysDown" }, {}, { caveats: [{ kind: "unrecovered", text: "" }] }],
  [{ kind: "moreUnanswered" }, {}, { lost: 20_000 }],
  [{ kind: "moreLate" }, {}, { a: MISSED, lost: 9000, late: { wallet: 5000 } }],
  [{ kind: "longWaits" }, {}, { waited: { shake: 6000 } }],
])("A change is rejected for the drawback %j.", (drawback, before, after) => {
  expect(drawbackOf(scripted({ ...OUTAGE, ...before }), scripted(after))).toEqual(drawback);
});

test.each<[string, Script]>([
  ["late messages that miss no goal", { late: { wallet: 50_000 } }],
  ["long waits of under half of the spared requests", { waited: { shake: 4000 } }],
])("A change that ends an outage may cause %s.", (_, after) => {
  expect(drawbackOf(scripted(OUTAGE), scripted(after))).toBeUndefined();
});

test("A change may lose about as many writes as the unchanged run.", () => {
  expect(drawbackOf(scripted({ ...OUTAGE, lostWrites: 10 }), scripted({ lostWrites: 12 }))).toBeUndefined();
});

test("Requests that a change refuses on purpose do not count against it.", () => {
  expect(drawbackOf(scripted(OUTAGE), scripted({ lost: 20_000 }), ["shake"])).toBeUndefined();
});

const USELESS: Effect = { meets: [], helps: false };
const HARMFUL: Effect = { meets: ["a"], helps: true, drawback: { kind: "breaksGoals", goals: ["b"] } };
const attempt = (set: string, effect: Effect) => ({ change: { what: "", overrides: [set] }, k: 1, effect });

test("A change that breaks a goal is no fix.", () => {
  const list = new FixList(scripted(OUTAGE), sampleResult());
  expect(list.add(scripted({ b: MISSED }, ["x=2"]), { what: "", overrides: ["x=2"] })).toBe(false);
  expect(list.left).toEqual(["a"]);
});

test("A rejected change replaces the candidate that it was tuned from, with its goals and its drawback.", () => {
  const tried = new TriedChanges();
  const candidate = attempt("x=8", USELESS);
  tried.add(candidate);
  tried.add(attempt("x=2", HARMFUL), candidate.change);
  tried.add(candidate);
  expect(tried.beside([])).toEqual([attempt("x=2", HARMFUL)]);
});

test("A part of an advised change is listed as tried only if it does harm alone.", () => {
  const tried = new TriedChanges();
  for (const set of ["x=1", "z=1"]) tried.add(attempt(set, USELESS));
  tried.add(attempt("y=1", HARMFUL));
  const listed = tried.beside([{ what: "", overrides: ["x=1", "y=1"] }]);
  expect(listed.flatMap(({ change }) => change.overrides)).toEqual(["z=1", "y=1"]);
});

test.each([
  ["logs", "losesWrites"],
  ["db", undefined],
])("Budgets allow lost writes only if they cover each database: logs and %s.", (second, drawback) => {
  const database = "{primary: main-1, replicas: [{in: main-2}], writes: {save: [wait: 2ms]}}";
  const scenario = scenarioOf(`version: 1
name: two databases
defaults: neutral
traffic: {pay: {background: [{rate: 1/s}]}}
requests: {pay: {does: [call: web]}}
services: {web: {threads: 9, does: [call: db/save, call: logs/save]}}
databases: {db: ${database}, logs: ${database}}
budgets: [{id: a, figure: lostWrites, of: logs, max: 500}, {id: b, figure: lostWrites, of: ${second}, max: 500}]`);
  const losing = (lostWrites: number) =>
    new TrialOutcome({ overrides: [], k: 1, seeds: 1 }, scenario, [scriptedRun({ lostWrites })]);
  expect(drawbackOf(losing(0), losing(90))?.kind).toBe(drawback);
});
