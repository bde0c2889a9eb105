/** Compares the numbers on requests in the summary and the charts with a plain recomputation from the result's series. */
import { range, sum } from "d3-array";
import { beforeAll, describe, expect, test } from "vitest";
import { impactsOf } from "../../../src/findings/form/impact.ts";
import { peakText } from "../../../src/findings/form/verdict.ts";
import { worstMinute } from "../../../src/findings/worst-minute.ts";
import { requests } from "../../../src/report/first-screen/requests.ts";
import { panelsOf } from "../../../src/report/rows/panels.ts";
import { rowsIn } from "../../../src/report/rows/rows-markup.ts";
import { rungTable } from "../../../src/report/sections/rung-table.ts";
import { trafficStrips } from "../../../src/report/strips/kinds/traffic.ts";
import { viewOf } from "../../../src/report/view.ts";
import type { Result, Step } from "../../../src/result/result.ts";
import { customStep } from "../../../src/result/steps.ts";
import { figuresIn } from "../../report/first-screen/figures-in.ts";
import { runLopsided } from "./systems.ts";

const AXIS = { fromMs: 0, toMs: 100_000 };
const STEPS = [customStep("give"), customStep("claim")];

/** Gifts are rare during the fault, and only the hot set degrades. */
const CHANGES = [
  "run.to=100s",
  "traffic.give.background=[{rate: 1/s}, {from: 50s, to: 100s, rate: 10/s}]",
  "traffic.claim.background=[{rate: 20/s}]",
  "services.app.does.claim=[logic: 10ms, call: risk, write: 1, publish: payout, {part: history, does: [logic: 40ms]}]",
  'ladder.rungs=[{name: history, gives: app/history, "on": 50%, "off": 5%}]',
];

describe.each([
  ["a", "loseServers"],
  ["b", "setDatabaseDown"],
  ["c", "cutLine"],
  ["d", undefined],
] as const)("system %s with the fault %s", (seed, fault) => {
  let result: Result;
  beforeAll(async () => {
    result = await runLopsided(seed, fault, ...CHANGES);
  });
  const curveOf = (panel: string, step: Step, curve: string) =>
    rowsIn(panelsOf(viewOf(result), AXIS).filter(({ id }) => id === panel))
      .find(({ name }) => name === step)
      ?.curves.find(({ name }) => name === curve)?.values;
  const errorsIn = (step: Step, from: number, seconds: number) =>
    sum(result.series.unanswered?.[step]?.slice(from, from + seconds) ?? []);
  const errorRate = (step: Step, from: number, seconds: number) =>
    errorsIn(step, from, seconds) / sum(result.series.steps[step].offered.slice(from, from + seconds));

  test("the summary and the chart have the peak of the file", () => {
    expect(peakText(result)).toContainEqual(expect.objectContaining({ value: 31 }));
    expect(trafficStrips(result, 0).traffic.lanes[0]?.levels?.[0]?.value).toBe(31);
  });

  test("the rows, the table and the worst minute count errors by when requests began, however few", () => {
    const tableRows = requests(viewOf(result))?.text.split("</table>")[0]?.split("<tr").slice(2) ?? [];
    for (const step of STEPS) {
      const rates = range(0, 100, 10).map((from) => errorRate(step, from, 10));
      expect(curveOf("availability", step, "error rate")).toEqual(rates);
      const row = tableRows.find((text) => text.includes(`totals.${step}.offered`));
      expect(figuresIn(row ?? "").at(-1)?.value).toBeCloseTo(1 - Math.max(...rates), 5);
    }
    const minutes = STEPS.flatMap((step) =>
      range(41).map((from) => (errorsIn(step, from, 60) < 20 ? 0 : errorRate(step, from, 60))),
    );
    expect(worstMinute(result)?.answered.value ?? 1).toBe(1 - Math.max(...minutes));
  });

  test("the summary and the chart give degraded responses as a share of all requests", () => {
    const total = (name: "degraded" | "offered") =>
      sum(STEPS, (step) => sum(result.series.steps[step][name]));
    expect(impactsOf(result).find(({ kind }) => kind === "reduced")).toMatchObject({
      count: { value: total("degraded") },
      of: { value: total("offered") },
    });
    expect(trafficStrips(result, 0).traffic.figure?.value).toMatchObject({
      value: total("degraded") / total("offered"),
    });
  });

  test("a rule for a service in sets counts sets, not regions", () => {
    expect(rungTable(viewOf(result))?.text).toMatch(/>1\sset</);
  });

  test("the row of a quantile leaves out the windows with too few responses", () => {
    for (const step of STEPS)
      for (const percent of [90, 99]) {
        const { answered = [], [`clientP${percent}Ms`]: all = [] } = result.series.latency[step];
        const kept = all.map((ms, w) => ((answered[w] ?? 0) * (100 - percent) >= 500 ? ms : null));
        expect(curveOf("latency", step, `p${percent}`)).toEqual(kept);
      }
  });
});
