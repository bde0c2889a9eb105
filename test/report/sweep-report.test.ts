import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { sharesOfLimit } from "../../src/findings/capacity/budget-used.ts";
import { placeAxis } from "../../src/report/drawing/point-chart.ts";
import { renderSweep } from "../../src/report/sweep/sweep-report.ts";
import type { SweepResult } from "../../src/result/sweep/sweep-result.ts";

const HOSTILE = '</script><script>alert(1)</script>"\u202e';

function sweep(values: readonly string[][], axes: string[]): SweepResult {
  return {
    format: "hongbao-sweep",
    version: 1,
    plan: {
      format: "hongbao-sweep-plan",
      version: 1,
      engine: { name: "hongbao", version: "1.0.0" },
      scenario: { name: HOSTILE, description: HOSTILE, kind: "lab" },
      flags: ["--set", `name=${HOSTILE}`],
      seeds: ["a"],
      axes,
      points: values.map((value) => ({
        values: value,
        scenario: "0",
        jobs: ["0"],
        limits: [{ id: "slow", max: 6000, min: null }],
      })),
    },
    complete: false,
    figures: [
      { id: "slow", text: `p99 ${HOSTILE}`, unit: "ms", better: "less", budgeted: true },
      { id: "still", text: "stands still", unit: "share", better: "less", budgeted: false },
      { id: "moves", text: "moves", unit: "1/s", better: "more", budgeted: false },
    ],
    points: values.map((_, i) => ({
      figures: [
        { estimate: 5000 + 100 * i, low: 4900, high: null },
        { estimate: 0.5, low: null, high: null },
        { estimate: i, low: i - 1, high: i + 1 },
      ],
      runs: [
        {
          seed: HOSTILE,
          job: "0",
          status: i === 0 ? "failed" : "done",
          message: HOSTILE,
          events: 1,
          figures: [1, 1, 1],
        },
      ],
    })),
  };
}

const numbers = [["1"], ["2"], ["5"]];

test("the page of a sweep has no script, names its style by hash, and shows hostile names as text", () => {
  const page = renderSweep(sweep(numbers, [HOSTILE]));
  const [, style = ""] = /<style>([\s\S]*?)<\/style>/.exec(page) ?? [];
  const hash = createHash("sha256").update(style).digest("base64");
  expect(page).toContain(
    `content="default-src 'none'; style-src 'sha256-${hash}'; base-uri 'none'; form-action 'none'"`,
  );
  expect(page).not.toMatch(/<script|\u202e|<link|@import|url\(http|src=/);
  expect(page).toContain("&lt;/script&gt;");
});

test("the figures of budgets have a chart with their limit, and other figures only if they change", () => {
  const page = renderSweep(sweep(numbers, ["sets.count"]));
  expect(page.match(/<figure /g)).toHaveLength(2);
  expect(page).toContain("limit of a budget");
  expect(page).toContain("Lowest at 1: 5\u00a0s. Highest at 5: 5.2\u00a0s.");
  expect(page).not.toContain("stands still");
  expect(page).toContain("Runs that failed or are missing");
});

test("a figure that changes no more than by chance has no chart, but is counted", () => {
  const unsure = sweep(numbers, ["sets.count"]);
  const points = unsure.points.map((point) => ({
    ...point,
    figures: point.figures.map((figure, at) =>
      at === 2 && figure !== null ? { ...figure, low: -2, high: 4 } : figure,
    ),
  }));
  const page = renderSweep({ ...unsure, points });
  expect(page.match(/<figure /g)).toHaveLength(1);
  expect(page).toMatch(/2.more metrics are in points\.csv/);
});

test("if a figure is the same at all points, the page says how many points have it", () => {
  const single = sweep([["1"], ["2"]], ["sets.count"]);
  const [first] = single.points;
  const missing = { ...single.points[1], figures: [null, null, null], runs: [] };
  const page = renderSweep({ ...single, points: [first, missing] } as SweepResult);
  expect(page).toContain("5\u00a0s at 1 of 2 points; the rest have no data.");
});

test("a grid has a line for each value of the second axis, and random points have no lines, but a chart for each axis", () => {
  const grid = renderSweep(
    sweep(
      [
        ["1", "x"],
        ["2", "x"],
        ["1", "y"],
        ["2", "y"],
      ],
      ["a.count", "b.mode"],
    ),
  );
  expect(grid).toContain("mode x</li>");
  expect(grid.match(/<figure /g)).toHaveLength(2);
  const random = renderSweep(
    sweep(
      [
        ["1ms", "4"],
        ["2ms", "9"],
        ["3ms", "5"],
      ],
      ["a", "b"],
    ),
  );
  expect(random.match(/<figure /g)).toHaveLength(4);
});

test("a budget with a limit of 0 is infinitely exceeded by any other figure, which does not count as missing data", () => {
  const slow = { id: "slow", unit: "ms", max: 0, min: null } as const;
  const all = sharesOfLimit(sweep(numbers, ["sets.count"]), slow);
  expect(all.map(({ text, value }) => [text, value])).toEqual([
    ["1", Number.POSITIVE_INFINITY],
    ["2", Number.POSITIVE_INFINITY],
    ["5", Number.POSITIVE_INFINITY],
  ]);
});

test("an axis is logarithmic if its values span decades, otherwise linear, and has words in their order", () => {
  const decades = placeAxis("clients", ["1", "10", "100", "1000"]);
  expect(["1", "10", "1000"].map((value) => decades.at(value))).toEqual([0, 1, 3]);
  expect(decades.ticks.map(({ text }) => text)).toEqual(["1", "10", "100", "1000"]);
  expect(placeAxis("clients", ["10", "20", "30"]).at("20")).toBe(20);
  expect(placeAxis("clients", ["0us", "10us", "1000us"]).at("10us")).toBe(10);
  expect(placeAxis("engine", ["db", "cas"]).at("cas")).toBe(1);
});

test("on a logarithmic axis, 0 is a step before the smallest value, after a break", () => {
  const { at, breakAt, domain } = placeAxis("room", ["0", "1", "10", "100", "1000"]);
  expect(["0", "1", "10", "1000"].map(at)).toEqual([-1, 0, 1, 3]);
  expect(breakAt).toBe(-0.5);
  expect(domain[0]).toBeLessThan(-1);
  expect(placeAxis("room", ["0", "1", "2", "3"]).breakAt).toBe(undefined);
});

test("the axis of a figure that is never negative begins at 0, whatever its interval is", () => {
  const ticks = (page: string) => [...page.matchAll(/<text[^>]*>([^<]*)<\/text>/g)].map(([, text]) => text);
  const labels = ticks(renderSweep(sweep(numbers, ["a"])));
  expect(labels).toContain("2/s");
  expect(labels.filter((text) => /^[-\u2212]/.test(text ?? ""))).toEqual([]);
});

test("the same sweep gives the same bytes", () => {
  expect(renderSweep(sweep(numbers, ["a"]))).toBe(renderSweep(sweep(numbers, ["a"])));
});
