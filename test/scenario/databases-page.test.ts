import { expect, test } from "vitest";
import { parse } from "yaml";
import { run } from "../../src/run/run.ts";
import { loadScenario } from "../../src/scenario/load.ts";
import { formatProblem } from "../../src/scenario/problem.ts";
import { notesOn } from "../../src/scenario/reasoning/notes/notes.ts";
import { blocksOf, filesOf, textOf } from "../manual/pages.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

const PAGE = "docs/how-to/databases.md";
const SHOP = filesOf(PAGE)["postgres.yaml"] ?? "";

test("The shop on the page answers everybody, and its pools let as many pages pass as the page says.", async () => {
  const usual = await run(scenarioOf(SHOP));
  expect(usual.totals.page?.answered.full).toBe(usual.totals.page?.offered);
  const { series } = await run(scenarioOf(SHOP, ["traffic.page.background.0.rate=2500/s", "run.to=15s"]));
  const passed = (series.steps.page?.full ?? []).slice(5, 14).reduce((sum, count) => sum + count, 0) / 9;
  expect(Math.abs(passed / 1850 - 1)).toBeLessThan(0.03);
});

/** The shop with other pools: its result, and the notes on its connections. */
async function withPools(set: readonly string[]) {
  const scenario = scenarioOf(SHOP, ["run.to=5s", ...set]);
  const { totals } = await run(scenario);
  const notes = notesOn(scenario).filter((note) => note.includes(" open up to "));
  return { isAnswered: totals.page?.answered.full === totals.page?.offered, notes };
}

test("Large idle pools get a note, but harm nobody while every server has the connections that it needs.", async () => {
  const { isAnswered, notes } = await withPools(["services.web.calls.db.pool=30"]);
  expect(isAnswered).toBe(true);
  expect(notes).toEqual([expect.stringContaining("open up to 120 connections, but db accepts only 97")]);
});

test("Through the PgBouncer on the page, 40 servers share 20 connections, without a note.", async () => {
  const bouncer = blocksOf(PAGE).find(({ text }) => text.includes("bouncer:"));
  const { services } = parse(bouncer?.text ?? "") as { services: Record<string, object> };
  const set = Object.entries(services).map(([name, spec]) => `services.${name}=${JSON.stringify(spec)}`);
  expect(await withPools(set)).toEqual({ isAnswered: true, notes: [] });
});

test("Every key in the table of settings can be set in the shop.", () => {
  const keys = [...textOf(PAGE).matchAll(/`((?:services|databases)\.[\w.]+)`/g)].map(([, key = ""]) => key);
  expect(keys.length).toBeGreaterThan(6);
  for (const key of keys) {
    const value = /timeout|rest|every/i.test(key) ? "2s" : "7";
    const loaded = loadScenario({ text: SHOP, name: "scenarios/page.yaml" }, { set: [`${key}=${value}`] });
    expect(loaded.ok ? [] : loaded.problems.map(formatProblem)).toEqual([]);
  }
});
