import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { calledBy } from "../../../src/findings/compare/setting-text.ts";
import { changeAnswer } from "../../../src/report/sections/changes.ts";
import { viewOf } from "../../../src/report/view.ts";
import { columnOf } from "../../../src/report/what-if/column.ts";
import { knobsOf } from "../../../src/report/what-if/knobs.ts";
import { scenarioChanges } from "../../../src/result/compare/scenario-changes.ts";
import { encodeResult } from "../../../src/result/encode.ts";
import { run } from "../../../src/run/run.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { answer } from "../../../src/web/what-if/answer.ts";
import { changedScenario, namesOf, parameterAt } from "../../../src/web/what-if/question.ts";
import type { WorkerRequest } from "../../../src/web/what-if/worker-request.ts";
import { ROOT } from "../../house/sources.ts";
import { resultOf } from "../../system/cases/small-result.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { TINY_NIGHT, tinyNight } from "./tiny-night.ts";

const resolved = JSON.parse(JSON.stringify(tinyNight()));
const base = { resolved, version: "0.0.0" };
const window = { k: 20_000, fromMs: 0, toMs: 4000 };

test("a question has the result of the same file run with --set, to the last digit", async () => {
  const sets = ["faults.0.for=1s", "access.servers=560"];
  const ran = await answer(
    { ask: "run", base, sets, window, seed: "one", command: "hongbao run FILE" },
    () => {},
  );
  const version = { name: "hongbao", version: "0.0.0" } as const;
  const inNode = {
    ...(await run(tinyNight(...sets), { seed: "one" })),
    engine: version,
    command: "hongbao run FILE",
  };
  expect(ran).toMatchObject({ result: encodeResult(inNode) });
});

test("a question takes the scale that decides, as hongbao run does, and says so in its command", async () => {
  const command = "hongbao run FILE --seed=one --scale 1/1000";
  const asked = { ask: "run", base, window: { ...window, k: 1000 }, seed: "one", command } as const;
  const scaleOf = async (...sets: string[]) => {
    const { result } = (await answer({ ...asked, sets }, () => {})) as { result: string };
    const { scale, command } = JSON.parse(result);
    return [scale.k, command];
  };
  expect(await scaleOf("access.servers=560")).toEqual([930, "hongbao run FILE --seed=one --scale 1/930"]);
  expect(await scaleOf()).toEqual([1000, command]);
});

test("the file that a question can be copied as gives the same night without any flags", async () => {
  const asked: WorkerRequest = { ask: "check", base, sets: ["sets.count=5"], window, seed: "two" };
  const { yaml } = (await answer(asked, () => {})) as { yaml: string };
  const loaded = loadScenario({ text: yaml, name: "copied.yaml" });
  if (!loaded.ok) throw new Error("it does not load");
  const { run: copied, ...others } = loaded.scenario;
  const { run: own, ...changed } = tinyNight("sets.count=5");
  expect(others).toEqual(changed);
  expect(copied).toEqual({ ...own, seed: "two" });
});

test("a fault can be left out, and is explained, by its kind", () => {
  const path = "faults.cutLine.off";
  expect(changedScenario(resolved, [`${path}=true`])).toMatchObject({
    scenario: { faults: [{ off: true }] },
  });
  expect(parameterAt(resolved, path)).toMatchObject({ value: "", expected: "true or false" });
  expect(namesOf(resolved)).toContain("faults.0.off");
});

test("the message about an invalid question has the words of the schema", () => {
  const wrong = (set: string) => changedScenario(resolved, [set]);
  expect(wrong("access.servers=5x")).toEqual({
    problems: [expect.stringMatching(/^access\.servers: found "5x", expected a whole number/)],
  });
  expect(wrong("faults.0.line=sz-hk")).toEqual({ problems: [expect.stringContaining('found "sz-hk"')] });
});

test("a parameter has its value, unit, limits and source, even if the scenario leaves it out", () => {
  expect(parameterAt(resolved, "sets.count")).toMatchObject({ value: "6", limits: "above zero, at most 1k" });
  expect(parameterAt(resolved, "lines.sz-sh-main.bandwidth")?.expected).toContain("Gbps");
  expect(parameterAt(resolved, "traffic.load")).toMatchObject({ value: "", meaning: expect.any(String) });
  expect(parameterAt(resolved, "sets.counts")).toBeUndefined();
});

test("a slider for the items of a custom scenario has whole steps and the item's name", async () => {
  const drop = scenarioOf("version: 1\nextends: sneaker-drop.yaml\nname: two seconds", [
    "run.to=2s",
    "run.drain=1s",
    "traffic.load=0.1",
    "partners.provider.connections=4",
  ]);
  const knobs = knobsOf(viewOf(await run(drop)));
  expect(knobs).toContainEqual(
    expect.objectContaining({
      path: "items.sneaker.stock",
      name: "Stock of sneaker",
      value: 20_000,
      step: 1000,
    }),
  );
  expect(knobs).toContainEqual(
    expect.objectContaining({ path: "partners.provider.connections", value: 4, step: 1 }),
  );
  const resolved = JSON.parse(JSON.stringify(drop));
  expect(namesOf(resolved)).toEqual(expect.arrayContaining(knobs.map(({ path }) => path)));
  expect(namesOf(resolved)).toContain("items.sneaker.turn");
  expect(parameterAt(resolved, "items.sneaker.turn")).toMatchObject({
    value: "100us",
    source: "this scenario",
  });
});

test("databases that fail together have one slider, which moves them all, and defaults have none", async () => {
  const slow = (set: string) => `{kind: slowDatabase, set: ${set}, factor: 4, at: 1s, for: 2s}`;
  const unfelt = "{kind: slowDatabase, set: set-02, factor: 1, at: 500ms, for: 1s}";
  const night = tinyNight(`faults=[${unfelt}, ${slow("set-00")}, ${slow("set-03")}]`);
  const result = await run(night);
  const knobs = knobsOf(viewOf(result));
  const defaults = result.scenario.assumptions.flatMap(({ path, mark }) => (mark === "yours" ? [] : [path]));
  expect(knobs.filter(({ path }) => defaults.includes(path))).toEqual([]);
  expect(knobs.filter(({ path }) => path.startsWith("faults"))).toEqual([
    expect.objectContaining({
      path: "faults.1.for",
      also: ["faults.2.for"],
      name: "Duration of fault 1 (slow databases)",
      value: 2,
    }),
  ]);
});

test("a result of an older version, which lacks what it did not know, can be asked", () => {
  const { access: _, ...older } = resolved;
  expect(changedScenario(older, [])).toEqual({ scenario: tinyNight() });
  expect(TINY_NIGHT).not.toContain("access");
});

test("a parameter without a value is refused", () => {
  expect(changedScenario(resolved, ["traffic.load="])).toHaveProperty("problems");
  expect(changedScenario(resolved, ["traffic.load=2"])).toHaveProperty("scenario");
});

test("a column's signs and a comparison's tone follow the verdicts of the budgets", async () => {
  const shop = (faults: string) =>
    resultOf(`traffic: {buy: {background: [{rate: 30/s}]}}
client: {retries: 0}
requests: {buy: {does: [call: web]}}
services: {web: {servers: 2, threads: 100, does: [wait: 10ms]}}
faults: [{kind: loseServers, service: web, at: 10s, for: ${faults}}]
budgets: [{id: up, figure: availability, min: 70%}]`);
  const [met, missed] = [await shop("3s"), await shop("40s")];
  expect([met, missed].map(columnOf)).toMatchObject([{ sign: "✓" }, { sign: "✗" }]);
  expect(columnOf(met).tone).not.toBe("good");
  const toneOf = (a: typeof met, b: typeof met) => changeAnswer(viewOf(a), viewOf(b)).tone;
  expect([toneOf(met, missed), toneOf(missed, met), toneOf(met, await shop("6s"))]).toEqual([
    "bad",
    "good",
    "warn",
  ]);
});

test("the lowest position of each slider is a valid value", async () => {
  const festival = scenarioOf(readFileSync(join(ROOT, "scenarios/start/festival.yaml"), "utf8"), [
    "faults=[]",
  ]);
  const knobs = knobsOf(viewOf(await run(festival)));
  expect(knobs.map(({ path }) => path)).toContain("ladder.rungs.history.on");
  const problems = knobs.flatMap(({ path, min = 0, unit }) => {
    const changed = changedScenario(JSON.parse(JSON.stringify(festival)), [`${path}=${min}${unit}`]);
    return "problems" in changed ? changed.problems : [];
  });
  expect(problems).toEqual([]);
});

test.each([
  ["budgets.answered.min=80%", "80 %"],
  ["budgets.answered.min=99.95%", "99.95 %"],
])("a changed limit has its unit and its budget: %s", (set, limit) => {
  const sideOf = (...sets: string[]) => ({ resolved: tinyNight(...sets), assumptions: [] });
  expect(calledBy(scenarioChanges(sideOf(), sideOf(set)), "after")).toBe(
    `with a minimum of ${limit} in “answered”`,
  );
});
