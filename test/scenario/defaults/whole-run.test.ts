import { expect, test } from "vitest";
import { parse } from "yaml";
import type { Runs } from "../../../src/analysis/experiment/runs.ts";
import { lastingUntil, rateAt } from "../../../src/analysis/experiment/traffic.ts";
import { applyOverrides } from "../../../src/scenario/edit/apply-overrides.ts";
import { customTraffic } from "../../../src/scenario/parts/traffic.ts";
import { scenarioJsonSchema } from "../../../src/scenario/reference/json-schema.ts";
import { keyName } from "../../../src/scenario/reference/key-defaults.ts";
import { allKeys } from "../../../src/scenario/reference/key-list.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { writtenScenario } from "../../../src/scenario/write/written.ts";
import { addPart } from "../../../src/web/editor/page/changes/add-part.ts";
import { burst } from "../../../src/web/editor/page/changes/bursts.ts";
import { renamePart } from "../../../src/web/editor/page/changes/rename-part.ts";
import { Draft, type Edit } from "../../../src/web/editor/page/draft.ts";
import { obeys } from "../draft-7.ts";
import { load, problems } from "../small.ts";

const fileWith = (curve: string) => `version: 1
name: Steady
defaults: neutral
run: {from: 2026-11-27 23:58, to: "00:03"}
traffic:
  buy: {${curve}}
requests:
  buy: {does: [logic: 1ms]}
`;
const SHORT = fileWith("background: [{rate: 5/s}, {from: 4min, rate: 2/s}]");

/** The steady rates of a request: from [s], to [s], rate. */
const periods = (scenario: Scenario | undefined, name = "buy") =>
  customTraffic(scenario?.traffic ?? {}, name)
    ?.background.map(({ from, to, rate }) => `${from / 1000}-${to / 1000} ${rate}`)
    .join(", ");

test("a rate without times gives the same scenario as one with the times of the run", () => {
  const long = 'background: [{from: "23:58", to: "00:03", rate: 5/s}, {from: 4min, to: 5min, rate: 2/s}]';
  expect(JSON.stringify(load(SHORT))).toBe(JSON.stringify(load(fileWith(long))));
});

test.each([
  [["run.to=10min"], "0-600 5, 240-600 2"],
  [["run.to=1min"], "0-60 5, 240-241 2"],
  [["traffic.buy.background.0.rate=9/s", "traffic.buy.background.0.to=1min"], "0-60 9, 240-300 2"],
])("a rate without an end lasts as long as the run, with --set %j", (set, expected) => {
  expect(periods(load(SHORT, set))).toBe(expected);
});

test("an inherited rate without an end lasts as long as the run of the file that inherits it", () => {
  const draft = new Draft("version: 1\nextends: a.yaml\nrun: {to: 10min}\n", { "a.yaml": SHORT });
  expect(periods(draft.scenario)).toBe("0-600 5, 240-600 2");
});

test("a rate of shakes lasts as long as the gala's evening", () => {
  const gala = load("version: 1\nname: Gala\ntraffic: {shake: {background: [{rate: 9/s}]}}\n");
  expect(periods(gala, "shake")).toBe("0-16200 9");
});

test("editors and the list of keys require only the rate", () => {
  const schema = scenarioJsonSchema() as Record<string, unknown>;
  const isAccepted = (steady: string) =>
    obeys(parse(`{version: 1, traffic: {send: {background: [${steady}]}}}`), schema);
  expect(["{rate: 5/s}", "{from: 0s}"].map(isAccepted)).toEqual([true, false]);
  const required = allKeys().filter(({ path, gala }) => path.includes("background") && gala === undefined);
  expect(required.map(({ path }) => keyName(path))).toEqual(
    ["shake", "send", "NAME"].map((step) => `traffic.${step}.background[].rate`),
  );
});

test("the scenario of a result has explicit times", () => {
  const written = JSON.stringify(writtenScenario(load(SHORT)));
  expect(periods(load(written, ["run.to=10min"]))).toBe("0-300 5, 240-300 2");
});

test("a wrong rate is the only error, and is reported at its place", () => {
  expect(problems(SHORT.replace("5/s", "5"))).toMatchObject([
    { line: 6, column: 29, path: "traffic.buy.background.0.rate" },
  ]);
});

test.each<[string, Edit, string, RegExp]>([
  [
    "a fix",
    (file) => applyOverrides(file, ["traffic.buy.background.0.to=1min"]),
    "buy",
    /^0-60 5, 240-300 2$/,
  ],
  [
    "a burst",
    burst(load(SHORT), "buy", 3, { fromMs: 0, toMs: 60_000 }) as Edit,
    "buy",
    /^0-300 5, 240-300 2, 0-60 10$/,
  ],
  ["a new name", (file) => renamePart(file, ["requests", "buy"], "pay"), "pay", /^0-300 5, 240-300 2$/],
  ["new users", (file) => addPart(file, "users", "pay", undefined), "pay", /^0-300 \d+$/],
])("the page writes %s into a file with such rates", (_, edit, name, expected) => {
  const outcome = new Draft(SHORT).after(edit);
  expect("draft" in outcome ? periods(outcome.draft.scenario, name) : outcome.refusal).toMatch(expected);
});

const ROUND = "rounds: [{name: r, at: 4min, frames: [{after: 0s, rate: 0/s}, {after: 1min, rate: 60/s}]}]";

test.each([
  ["a steady rate", "background: [{rate: 5/s}]", 5],
  ["a peak at its end", "background: [{rate: 5/s}, {from: 4min, to: 5min, rate: 20/s}]", 25],
  ["a round at its end", `background: [{rate: 5/s}], ${ROUND}`, 65],
  ["an earlier peak", "background: [{rate: 5/s}, {from: 1min, to: 2min, rate: 20/s}]", 5],
  ["a rate that begins after its end", "background: [{to: 5min, rate: 5/s}, {from: 6min, rate: 1/s}]", 6],
])("a run with %s goes on at its last rate if an experiment makes it longer", (_, curve, rate) => {
  const runs = { scenarioAt: (overrides) => load(fileWith(curve), overrides) } as Runs;
  const longer = load(fileWith(curve), lastingUntil(runs, 600_000));
  expect(rateAt(longer, 100_000)).toBe(rateAt(load(fileWith(curve)), 100_000));
  expect(rateAt(longer, 599_000)).toBeCloseTo(rate, 1);
});
