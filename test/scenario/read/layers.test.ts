import { describe, expect, test } from "vitest";
import { budgetsOfResult, figuresOfResult } from "../../../src/cli/compare/figures-of-result.ts";
import { simulate } from "../../../src/run/simulate.ts";
import { doubtsOnBudgets } from "../../../src/scenario/budgets/doubts-on-budgets.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { FilesRead } from "../../../src/scenario/read/files-read.ts";
import { notesOn } from "../../../src/scenario/reasoning/notes/notes.ts";
import { givenFiles } from "../../../src/web/editor/given-files.ts";
import { changedScenario } from "../../../src/web/what-if/question.ts";
import { load, SMALL } from "../small.ts";

const BASE = `version: 1
name: layers
defaults: neutral
run: {from: 2026-09-12 10:00, to: 60s}
regions: [{id: east, users: 50%, campuses: [e1]}, {id: west, users: 50%, campuses: [w1]}]
traffic: {get: {background: [{rate: 30/s}]}}
requests: {get: {does: [call: web/get]}}
services: {web: {servers: {east: 4}, threads: 9, does: {get: [call: provider, publish: mails]}}}
partners: {provider: {serviceTime: 10ms}}
queues: {mails: {}}
budgets:
  - {id: long, figure: latency, quantile: 50%, step: get, clock: service, max: 1s}
  - {id: short, figure: p95, steps: [get], clock: service, max: 1s, samples: 200}
`;

/** Loads a file that extends BASE. */
const variant = (lines: string, ...set: string[]) => variantOf(BASE, lines, set);

function variantOf(base: string, lines: string, set: string[]) {
  const filesRead = new FilesRead(givenFiles({ "base.yaml": base, "t.csv": "a [ms],b [ms]\n1,7\n2,8\n" }));
  const loaded = loadScenario(
    { text: `version: 1\nextends: base.yaml\n${lines}`, name: "f.yaml", filesRead },
    { set },
  );
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  return { ...loaded.scenario, notes: notesOn(loaded.scenario, loaded.source, "check") };
}

describe("servers by place", () => {
  const west = "services: {web: {servers: {west: 2}}}";
  test.each([
    ["--set of a region keeps the others", "", ["west=2"], { east: 4, west: 2 }, 0],
    ["--set of a data centre replaces its region", "", ["west=2", "e1=3"], { west: 2, e1: 3 }, 1],
    ["--set of a region replaces a total", "services: {web: {servers: 4}}", ["west=2"], { west: 2 }, 1],
    ["extends replaces them, with a note", west, [], { west: 2 }, 1],
    ["replace needs no note", `${west}\nreplace: [services.web.servers]`, [], { west: 2 }, 0],
  ])("%s", (_, lines, set, servers, noteCount) => {
    const { services, notes } = variant(lines, ...set.map((text) => `services.web.servers.${text}`));
    expect(services?.web?.servers).toEqual(servers);
    expect(notes.filter((note) => /^services\.web\.servers: .*(?:removed|replaces)/.test(note))).toHaveLength(
      noteCount,
    );
  });
});

test("--set of a distribution's column keeps its file", () => {
  const { partners } = variant(
    "partners: {provider: {serviceTime: {file: t.csv}}}",
    "partners.provider.serviceTime.column=b",
  );
  expect(partners?.provider?.serviceTime).toMatchObject({ values: [7, 8] });
});

test.each([
  ["long", "figure", "p99", 0.99],
  ["short", "figure", "p99", 0.99],
  ["short", "quantile", "90%", 0.9],
  ["short", "figure", "latency", 0.95],
  ["short", "step", "get", 0.95],
])(
  "a key of a budget overrides its other spelling, and nothing else: %s.%s=%s",
  (id, key, value, quantile) => {
    for (const { budgets } of [
      variant("", `budgets.${id}.${key}=${value}`),
      variant(`budgets: [{id: ${id}, ${key}: ${value}}]`),
    ]) {
      expect(budgets.find((budget) => budget.id === id)).toMatchObject({ quantile, clock: "service" });
      expect(doubtsOnBudgets(budgets)).toEqual([]);
    }
  },
);

test.each([
  ["figure: p100", 0.99, 1],
  ["figure: latency, quantile: 1, samples: 20", 0.99, 1],
  ["figure: p99, quantile: 50%", 0.5, 1],
  ["figure: p99, quantile: 0.99", 0.99, 0],
  ["figure: p100, quantile: 99%", 0.99, 1],
  ["figure: p10", 0.1, 0],
  ['figure: p100, severity: "off"', 0.99, 0],
])("a maximum, or two different quantiles, withhold a pass: %s", (keys, quantile, doubtCount) => {
  const { budgets } = variant(`budgets: [{id: new, ${keys}, step: get, max: 1s}]`);
  expect([budgets[2], doubtsOnBudgets(budgets).length]).toMatchObject([{ quantile }, doubtCount]);
});

test.each(["max: 9s", "maxIncrease: 10%"])(
  "a maximum withholds only its own pass, until its quantile is set: %s",
  async (limit) => {
    const scenario = load(`${BASE}  - {id: top, figure: p100, step: get, ${limit}}`);
    const { budgets, result } = await simulate(
      scenario,
      { seed: "1", k: 1, fromMs: 0, toMs: 60_000 },
      { version: "0" },
    );
    expect(budgets.filter(({ unsettled }) => unsettled).map(({ id }) => id)).toEqual(["top"]);
    for (const stored of budgetsOfResult(result, figuresOfResult(result), scenario))
      expect(stored.unsettled).toBeDefined();
    expect(changedScenario(scenario, [])).toEqual({ scenario });
    expect(changedScenario(scenario, ["budgets.top.quantile=99%"])).toEqual({
      scenario: load(`${BASE}  - {id: top, figure: p99, step: get, ${limit}}`),
    });
  },
);

test.each([
  ["samples: 200", "figure: p99", 1],
  ['severity: "off"', "figure: p99", 1],
  ["min: 3s", "figure: p50", 1],
  ["when: {during: gone}", "figure: p99", 1],
  ["when: {during: gone}", "figure: p99, when: {from: 5s}", 0],
  ["clock: service", "figure: latency, clock: null", 0],
])(
  "a whole budget with another figure inherits nothing, and a note names what it loses: %s, %s",
  (inherited, own, noteCount) => {
    const base = `${BASE}  - {id: new, figure: p95, step: get, max: 9s, ${inherited}}`;
    const lines = `budgets: [{id: new, step: get, max: 2s, ${own}}]`;
    const { budgets, notes } = variantOf(base, lines, []);
    expect(budgets).toEqual(variant(lines.replace(", clock: null", "")).budgets);
    expect(notes.filter((note) => /^budgets\.new: .*inherit/.test(note))).toHaveLength(noteCount);
  },
);

test.each([
  [["partners.providr.serviceTime=3s"], ["partners.provider"]],
  [["queues.mail.consumers=3"], ["queues.mails"]],
  [["services.web.does.gett=[wait: 3s]"], ["services.web.does.get?"]],
  [["partners.provider.serviceTime=3s", "queues.allowedLag=1min"], []],
  [["partners.tax.serviceTime=3s", "services.web.does.get=[call: tax]"], []],
])("a name that --set adds withholds a pass, unless it is used: %j", (set, meant) => {
  expect(variant("", ...set).doubts ?? []).toEqual(meant.map((path) => expect.stringContaining(path)));
});

test("--set removes an element of a default list", () => {
  const { regions } = load(`${SMALL}defaults: neutral`, ["regions.main.campuses.2=null"]);
  expect(regions[0]?.campuses).toEqual(["main-1", "main-2"]);
});

test("null is the default of a key that the extended file omits, but an error for an unknown name", () => {
  expect(variant("services: {web: {queue: null}}\nclient: {retries: null}")).toEqual(variant(""));
  for (const services of ["{wbe: null}", "{web: {qeue: null}}", "{web: {queue: }}"])
    expect(() => variant(`services: ${services}`)).toThrow();
});

test.each([
  ["08:00", "12h", 'from: "08:00", to: "22:00"', [0, 14]],
  ["08:00", "11h", 'from: "21:00", to: "22:00"', [13, 14]],
  ["08:00", "11h", 'from: "22:00", to: "09:00"', [-10, 1]],
  ["20:00", "5h", 'from: "09:00", to: "23:00"', [-11, 3]],
  ["21:00", "1h", 'from: "08:00", to: "22:00"', [-13, 1]],
  ["00:00", "24h", 'from: "18:00", to: "00:00"', [18, 24]],
])("a period is on the nearest day: run from %s for %s, %s", (start, length, period, hours) => {
  const { traffic } = load(SMALL, [
    `run={from: 2026-09-12 ${start}, to: ${length}}`,
    `traffic.shake.background=[{${period}, rate: 1/s}]`,
  ]);
  expect(traffic.shake.background.flatMap(({ from, to }) => [from / 3_600_000, to / 3_600_000])).toEqual(
    hours,
  );
});

test.each([
  ["+02:00", 1],
  ["UTC", 0],
])("a time with Z withholds a pass if the run has another zone: %s", (zone, doubtCount) => {
  const { doubts = [] } = variant(
    `run: {zone: "${zone}"}\nfaults: [{kind: loseIdc, idc: e1, at: "2026-09-12T10:00:30Z"}]`,
  );
  expect(doubts).toHaveLength(doubtCount);
});
