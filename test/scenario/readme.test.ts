import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { loadAny, loadScenario } from "../../src/scenario/load.ts";
import { formatProblem } from "../../src/scenario/problem.ts";

const PAGE = readFileSync("docs/reference/scenario-files.md", "utf8");
const BLOCKS = [...PAGE.matchAll(/```yaml\n(.*?)```/gs)].map(([, text]) => text ?? "");

test("every scenario on the page loads", () => {
  const scenarios = BLOCKS.filter((text) => text.startsWith("version:"));
  expect(scenarios).toHaveLength(2);
  for (const text of scenarios) {
    const loaded = loadAny({ text, name: "scenarios/page.yaml" });
    expect(loaded.ok ? [] : loaded.problems.map(formatProblem)).toEqual([]);
  }
});

test("the sale on the page is a valid system", () => {
  const [sale] = BLOCKS.filter((text) => text.includes("items:"));
  const text = `version: 1\ndefaults: neutral\nname: a sale\nrun: {from: 2026-09-12 10:00}\n${sale}`;
  const loaded = loadScenario({ text, name: "scenarios/page.yaml" });
  expect(loaded.ok ? [] : loaded.problems.map(formatProblem)).toEqual([]);
});

test("the services on the page are valid, and its faults affect them", () => {
  const [rushes = ""] = BLOCKS.filter((text) => text.includes("rounds:"));
  const [services = ""] = BLOCKS.filter((text) => text.startsWith("services:"));
  const [faults = ""] = BLOCKS.filter((text) => text.startsWith("faults:"));
  const text = `version: 1\ndefaults: neutral\nname: a sale\nrun: {from: 2026-09-12 20:00}\n${rushes}  buy: {}\n${services}${faults}`;
  const loaded = loadScenario({ text, name: "scenarios/page.yaml" });
  expect(loaded.ok ? [] : loaded.problems.map(formatProblem)).toEqual([]);
});

test("every distribution on the page is valid", () => {
  const laws = BLOCKS.filter((text) => text.startsWith("{")).flatMap((text) => text.trim().split("\n"));
  expect(laws).toHaveLength(9);
  for (const law of laws) {
    const set = [`access.serviceTime=${law}`];
    const loaded = loadScenario({ file: "scenarios/spring-festival-2015.yaml" }, { set });
    expect(loaded.ok ? [] : loaded.problems.map(formatProblem)).toEqual([]);
  }
});

test("the budgets on the page are valid in a scenario of the gallery", () => {
  const budgets = BLOCKS.filter((text) => text.startsWith("budgets:"));
  expect(budgets).toHaveLength(1);
  const text = `version: 1\nextends: line-cut.yaml\n${budgets.join("")}`;
  const loaded = loadScenario({ text, name: "scenarios/page.yaml" });
  expect(loaded.ok ? [] : loaded.problems.map(formatProblem)).toEqual([]);
});

test("the network on the page of measurements is valid", () => {
  const page = readFileSync("docs/reference/input-files.md", "utf8");
  const [, carriers = ""] = /```yaml\n(carriers:.*?)```/s.exec(page) ?? [];
  const text = `version: 1\ndefaults: neutral\nname: a test\ntraffic: {browse: {}}\nrequests: {browse: {does: [read: 1]}}\n${carriers}`;
  const loaded = loadScenario({ text, name: "scenarios/page.yaml" });
  expect(loaded.ok ? [] : loaded.problems.map(formatProblem)).toEqual([]);
});
