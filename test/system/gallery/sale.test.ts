import { readFileSync } from "node:fs";
import { join } from "node:path";
import { mean } from "d3-array";
import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { notesOn } from "../../../src/scenario/reasoning/notes/notes.ts";
import { PART_WINDOW_MS } from "../../../src/scenario/windows.ts";
import { ROOT } from "../../house/sources.ts";
import { filesOf } from "../../manual/pages.ts";
import { load } from "../../scenario/small.ts";

const SALE = filesOf("README.md")["sale.yaml"] ?? "";

test("the page starts with the README's sale, whose fault is off there, and which gets no warning", () => {
  const start = readFileSync(join(ROOT, "scenarios/start/sale.yaml"), "utf8");
  const unnamed = ["name=Sale", "description=null", "faults.0.name=null", "faults.0.off=null"];
  expect(load(start, unnamed)).toEqual(load(SALE, unnamed));
  expect(notesOn(load(SALE), undefined, "summary")).toEqual([]);
});

test("the failover takes 10 s and loses no write, and then the last replica gets all searches", async () => {
  const { goals = [], databases, series } = await run(load(SALE));
  expect(goals.map(({ isKept }) => isKept)).toEqual([false, false]);
  expect(databases?.db).toMatchObject({ failovers: 1, lostWrites: 0 });
  expect(databases?.db?.rtoMs).toBeGreaterThanOrEqual(10_000);
  expect(databases?.db?.rtoMs).toBeLessThan(12_000);
  const busyInSale = (instance: string) =>
    mean(
      series.parts.services?.[instance]?.coresUtilisation?.slice(
        130_000 / PART_WINDOW_MS,
        240_000 / PART_WINDOW_MS,
      ) ?? [],
    );
  expect(busyInSale("db:a")).toBeLessThan(0.01);
  expect(busyInSale("db:b")).toBeGreaterThan(0.99);
});

test.each([
  ["the lost zone", "faults=[]"],
  ["the sale", "traffic.browse.background.1=null"],
])("without %s, the goals are met", async (_, set) => {
  const { goals = [] } = await run(load(SALE, [set]));
  expect(goals.map(({ isKept }) => isKept)).toEqual([true, true]);
});
