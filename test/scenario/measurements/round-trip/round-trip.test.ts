import { expect, test } from "vitest";
import { HOURS, type Hour, play } from "./hours.ts";
import { promises } from "./page.ts";
import { differences, trafficBack } from "./read-back.ts";
import { DASHBOARDS, LOAD_TESTS, LOGS, PROCESSORS, type Writer } from "./writers.ts";

const hours = Object.keys(HOURS) as Hour[];
const played = new Map(hours.map((hour) => [hour, play(hour, "round trip")]));
const runOf = (hour: Hour) => played.get(hour) as ReturnType<typeof play>;
const promised = promises();

/** Each tool in two hours. `npm run study -- test/study/round-trip.study.ts` reads all of them in all hours. */
const cases = [...LOGS, ...LOAD_TESTS, ...DASHBOARDS].flatMap((writer, i) =>
  [i, i + 3].map((n): [string, Hour, Writer] => [writer.tool, hours[n % hours.length] as Hour, writer]),
);

test.each(cases)("a file of %s gives the traffic of %s as well as the page says", (tool, hour, writer) => {
  expect(trafficBack(writer, runOf(hour))).toBe(promised.get(tool)?.get(hour));
});

/** Largest difference of a figure, as a share. Quantiles of a minute are computed from those of every 10 s. */
const CLOSE = 0.05;

test.each(
  LOGS.map((writer, i): [string, Hour, Writer] => [writer.tool, hours[i % hours.length] as Hour, writer]),
)("a log of %s gives the attempts, failures and latencies of %s", async (tool, hour, writer) => {
  const found = await differences(writer.write(runOf(hour)), runOf(hour));
  expect(found).toHaveProperty(["browse attempts"]);
  expect(found).toHaveProperty(["browse failed attempts"]);
  // Where some requests wait for seconds, a median between them and the others is not known well.
  for (const [name, difference] of Object.entries(found))
    if (
      difference !== null &&
      !(name.endsWith("p50") && /overload|hang/.test(hour)) &&
      tool !== "nginx, combined"
    )
      expect(Math.abs(Number(difference)), name).toBeLessThan(CLOSE);
});

test.each(PROCESSORS)("the use of processors comes back from %s", async (tool, column, value) => {
  const run = runOf("an overload");
  const shares = run.result.series.parts.services?.shop?.coresUtilisation ?? [];
  const rows = shares.map((share, i) => `${10 * i},${value(share ?? 0)}\n`);
  const found = await differences(`time,${column}\n${rows.join("")}`, run);
  expect(Object.values(found)).toEqual([
    tool === "no unit" ? expect.stringContaining("[cores]") : expect.closeTo(0, 9),
  ]);
});
