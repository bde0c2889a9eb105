import { expect, test } from "vitest";
import { HOURS, type Hour, play } from "../scenario/measurements/round-trip/hours.ts";
import { promises } from "../scenario/measurements/round-trip/page.ts";
import { trafficBack } from "../scenario/measurements/round-trip/read-back.ts";
import { DASHBOARDS, LOAD_TESTS, LOGS } from "../scenario/measurements/round-trip/writers.ts";

const hours = Object.keys(HOURS) as Hour[];
const SEEDS = ["a", "b", "c"];

test("each tool's file gives the traffic of each hour as well as the page says", () => {
  const outcomes = new Map<string, Set<string>[]>();
  for (const [i, hour] of hours.entries())
    for (const seed of SEEDS) {
      const run = play(hour, seed);
      for (const writer of [...LOGS, ...LOAD_TESTS, ...DASHBOARDS]) {
        const row = outcomes.get(writer.tool) ?? hours.map(() => new Set<string>());
        row[i]?.add(trafficBack(writer, run));
        outcomes.set(writer.tool, row);
      }
    }
  const rows = [...outcomes].map(([tool, row]) => [tool, ...row.map((found) => [...found].join(" or "))]);
  console.log(rows.map((row) => `| ${row.join(" | ")} |`).join("\n"));
  const page = promises();
  for (const [tool = "", ...row] of rows)
    expect([tool, ...row]).toEqual([tool, ...hours.map((hour) => page.get(tool)?.get(hour))]);
});
