import { max, sum } from "d3-array";
import { describe, expect, test } from "vitest";
import { panelsOf } from "../../src/report/rows/panels.ts";
import { piecesOf } from "../../src/report/rows/pieces.ts";
import { area, type Curve, type Row } from "../../src/report/rows/row.ts";
import { rowsIn, scaleOf } from "../../src/report/rows/rows-markup.ts";
import { faults } from "../../src/report/sections/faults.ts";
import { viewOf } from "../../src/report/view.ts";
import { compareWithMeasured } from "../../src/result/measured/beside-measured.ts";
import type { Result } from "../../src/result/result.ts";
import { plainText } from "../../src/result/text/message.ts";
import { run } from "../../src/run/run.ts";
import { load } from "../scenario/small.ts";
import { scenarioOf } from "../system/laws/small-night.ts";
import { fixtureResult, withSteps } from "./fixture.ts";

const SMALL = { seconds: 1200, setCount: 2 };
const AXIS = { fromMs: 0, toMs: 1_200_000 };
const night = fixtureResult(SMALL);

const rowsOf = (id: string, result: Result, extras: Parameters<typeof viewOf>[1] = {}): Row[] =>
  rowsIn(panelsOf(viewOf(result, extras), AXIS).filter((panel) => panel.id === id));

function named<T extends { name: string }>(all: readonly T[], name: string): T {
  const found = all.find((one) => one.name === name);
  if (found === undefined) throw new Error(`${name} is not among ${all.map((one) => one.name)}`);
  return found;
}

/** The colour that a reader sees in a row of cells. */
const colourAt = (row: Row, ms: number): string | undefined =>
  row.curves
    .flatMap((curve) =>
      curve.look ? piecesOf(curve, curve.look, { fromMs: ms, toMs: ms + 1 }, scaleOf(row)) : [],
    )
    .at(-1)?.colour;

function withMetrics(family: string, part: string, metrics: Record<string, number[]>): Result {
  return { ...night, series: { ...night.series, parts: { [family]: { [part]: metrics } } } };
}

describe("the steps of a curve", () => {
  const scale = { max: 10, top: 0, bottom: 20 };
  const draw = (values: Curve["values"], fromMs: number, toMs: number) =>
    piecesOf({ fromMs: 0, windowMs: 1000, values }, area("red"), { fromMs, toMs }, scale).map(
      ({ left, right, top }) => [left, right, top],
    );

  test("cover exactly their windows, and leave out windows without a sample", () => {
    expect(draw([5, 5, null, 10], 0, 4000)).toEqual([
      [0, 0.5, 10],
      [0.75, 1, 0],
    ]);
  });

  test("keep a single peak among thousands of windows, and show its own window after a zoom", () => {
    const values = Array.from({ length: 7200 }, (_, w) => (w === 4321 ? 10 : 0));
    expect(draw(values, 0, 7_200_000)).toEqual([[4320 / 7200, 4340 / 7200, 0]]);
    expect(draw(values, 4_320_000, 4_324_000)).toEqual([[0.25, 0.5, 0]]);
  });

  test("are visible for the smallest loss", () => {
    expect(draw([1e-9], 0, 1000)).toEqual([[0, 1, 19]]);
  });
});

describe("availability", () => {
  const losing = (change: (grab: Result["series"]["steps"]["grab"]) => void): Row => {
    const steps = structuredClone(night.series.steps);
    const { k } = night.scale;
    for (const counts of Object.values(steps.grab)) counts.fill(0);
    steps.grab.offered.fill(100 * k, 0, 900);
    steps.grab.full.fill(100 * k, 0, 900);
    change(steps.grab);
    const clock = { ...night.clock, toMs: 900_000 };
    return named(rowsOf("availability", { ...withSteps(night, steps), clock }), "grab");
  };

  test("of an older result has the errors in the ten seconds in which they ended", () => {
    const { peak, curves } = losing(({ failed }) => failed.fill(100 * night.scale.k, 600, 610));
    expect(peak).toMatchObject({ value: 0.5, fromMs: 600_000, toMs: 610_000 });
    expect(sum(named(curves, "error rate").values)).toBe(0.5);
    expect(losing(() => {}).peak).toBeUndefined();
  });

  test("of an older result counts errors after the traffic in its last ten seconds", () => {
    const { peak } = losing(({ failed }) => failed.fill(250 * night.scale.k, 950, 951));
    expect(peak).toMatchObject({ value: 0.2, fromMs: 890_000 });
  });

  test("has a row of attempts only for a kind of request with many retries", () => {
    const attemptsIn = (result: Result) =>
      rowsOf("availability", result).filter(({ fullName }) => fullName !== undefined);
    expect(attemptsIn(night)).toEqual([]);
    const { shake, ...others } = night.series.steps;
    const again = { ...shake, attempts: shake.offered.map((count) => 4 * count) };
    const [row, ...more] = attemptsIn(withSteps(night, { ...others, shake: again }));
    expect(more).toEqual([]);
    expect(row?.curves[0]?.values[6]).toBeCloseTo((4 * sum(shake.offered.slice(60, 70))) / 10, 6);
  });

  test("has rows for a run of --beside, on a scale of their own", () => {
    const series = { grab: { answered: [10, 10], unanswered: [30, 30] } };
    const reruns = [{ what: "unprotected", series }] as unknown as NonNullable<Result["reruns"]>;
    const [own, twin] = rowsOf("availability", { ...night, reruns }).filter(({ name }) => name === "grab");
    expect(twin?.max).toBe(0.75);
    expect(own?.max).toBeLessThan(0.75);
    expect(twin?.figures.map(plainText)).toEqual(["~80", "25 %", "0 %"]);
  });
});

describe("latency", () => {
  test("has a quantile only where five simulated answers are beyond it", () => {
    const answered = [500, 499, 49].map((count) => count * night.scale.k);
    const grab = { answered, clientP50Ms: [1, 1, 1], clientP90Ms: [2, 2, 2], clientP99Ms: [3, 3, 3] };
    const series = { ...night.series, latency: { ...night.series.latency, grab } };
    const { curves } = named(rowsOf("latency", { ...night, series }), "grab");
    expect(curves.map(({ values }) => values)).toEqual([
      [3, null, null],
      [2, 2, null],
      [1, 1, 1],
    ]);
  });

  test("has the worst of several seeds as a line, window by window", () => {
    const other = fixtureResult({ ...SMALL, seed: "other" });
    const line = named(rowsOf("latency", night, { seeds: [viewOf(other)] }), "shake").curves.at(-1);
    const metric = `client${line?.name.slice(0, 3).toUpperCase()}Ms`;
    const both = [night, other].map(({ series }) => series.latency.shake[metric] ?? []);
    expect(line?.values.slice(0, 30)).toEqual(
      both[0]?.slice(0, 30).map((_, w) => max(both, (one) => one[w])),
    );
    expect(line?.values.slice(0, 30)).not.toEqual(both[0]?.slice(0, 30));
  });

  test("has a measured quantile as a line, which also has a row of its own", () => {
    const readings = [0, 1].map((i) => ({ fromMs: 60_000 * i, toMs: 60_000 * (i + 1), value: 5 + i }));
    const measured = compareWithMeasured(
      night,
      [{ column: "a", name: "grab p50", unit: "ms", readings }],
      "a.csv",
    );
    const line = { windowMs: 60_000, values: [5, 6], look: { mark: "line" } };
    expect(named(rowsOf("latency", night, { measured }), "grab").curves.at(-1)).toMatchObject(line);
    expect(rowsOf("measured", night, { measured }).map(({ curves }) => curves.at(-1))).toMatchObject([line]);
  });
});

describe("the heat map", () => {
  test("shows a line that dropped messages in red, although it was never full for ten seconds", () => {
    const line = withMetrics("lines", "backup:a>b", { utilisation: [0.75, 0.75], lostFullCount: [0, 400] });
    const row = named(rowsOf("load", line), "backup a → b");
    expect([0, 10_000].map((ms) => colourAt(row, ms))).toEqual(["var(--l4)", "var(--lost)"]);
  });

  test("shows a queue that fell behind as late, and never above 100 % busy", () => {
    const metrics = { utilisation: [1, 1], oldestAgeMs: [0, 2 * night.money.allowedLagMs] };
    const rates = { publishedRps: [300, 300], creditedRps: [100, 100] };
    const row = named(rowsOf("load", withMetrics("queues", "wallet", { ...metrics, ...rates })), "wallet");
    expect([0, 10_000].map((ms) => colourAt(row, ms))).toEqual(["var(--l7)", "var(--late)"]);
    expect(row.figures.map(plainText)).toEqual(["100 %", "consumers"]);
  });

  test("has a part as busy as its busiest resource, and names that resource", () => {
    const set = withMetrics("sets", "set-00", {
      logicUtilisation: [0.5, 0.1],
      commitsUtilisation: [0.2, 0.9],
    });
    const { curves, figures } = named(rowsOf("load", set), "set-00");
    expect(curves[0]?.values).toEqual([0.5, 0.9]);
    expect(figures.map(plainText)).toEqual(["90 %", "commits"]);
  });

  test("keeps the busiest of very many parts", () => {
    const sets = Object.fromEntries(
      Array.from({ length: 80 }, (_, i) => [`set-${i}`, { logicUtilisation: [i / 100] }]),
    );
    const rows = rowsOf("load", { ...night, series: { ...night.series, parts: { sets } } });
    expect(rows.map(({ name }) => name)).toEqual(Object.keys(sets).slice(16));
  });

  test("has the services, pools and database instances of a shop, with a fault only on the instance that it hit", async () => {
    const shop = await run(
      scenarioOf(`version: 1
name: shop
defaults: neutral
run: {from: 2026-01-01 12:00, to: 20s}
regions: [{id: eu, name: Europe, users: 100%, campuses: [a, b]}]
traffic: {buy: {background: [{from: 0s, to: 20s, rate: 10/s}]}}
requests: {buy: {does: [call: web]}}
services: {web: {servers: 2, threads: 5, does: [call: db/order], calls: {db: {pool: 2, whenFull: wait}}}}
databases: {db: {primary: a, replicas: [{in: b}], failover: 2s, cores: 1, writes: {order: [logic: 5ms]}}}
faults: [{kind: loseServers, service: db, in: a, at: 5s, for: 5s}]`),
    );
    expect(rowsOf("load", shop).map(({ family, name, outages }) => [family, name, outages?.length])).toEqual([
      ["Services", "web", 0],
      ["Pools", "web → db", 0],
      ["Databases", "db in data centre a", 1],
      [undefined, "db in data centre b", 0],
    ]);
  });
});

test("a comparison has the run before the change in every row: as a line with its figures, or as a row of cells", () => {
  const before = fixtureResult({ ...SMALL, seed: "other" });
  const extras = { before: viewOf(before) };
  for (const id of ["availability", "latency", "old-data"]) {
    const rows = rowsOf(id, night, extras);
    const alone = rowsOf(id, before);
    expect(rows.length, id).toBeGreaterThan(1);
    rows.forEach(({ curves, figuresBefore }, i) => {
      const [line, ...others] = curves.filter(({ look }) => look?.mark === "line");
      expect(others).toEqual([]);
      expect(alone[i]?.curves.map(({ values }) => values)).toContainEqual(line?.values);
      expect(figuresBefore).toEqual(alone[i]?.figures);
    });
  }
  const busy = (rows: readonly Row[]) => rows.map(({ curves }) => curves[0]?.values);
  const a = busy(rowsOf("load", before));
  const b = busy(rowsOf("load", night));
  expect(busy(rowsOf("load", night, extras))).toEqual(a.flatMap((values, i) => [values, b[i]]));
});

test("a system of services gets no count of affected orders, and no row for a pool without a limit", async () => {
  const result = await run(
    load(`version: 1
name: two regions
defaults: neutral
run: {from: 2026-01-01 12:00, to: 20s}
regions: [{id: eu, users: 50%, campuses: [eu-a]}, {id: us, users: 50%, campuses: [us-a]}]
lines: [{id: atlantic, between: [eu, us], bandwidth: 1Gbps, delay: 40ms}]
traffic: {save: {background: [{rate: 10/s}]}}
requests: {save: {does: [call: web]}}
services: {web: {servers: 2, threads: 50, does: [call: db/put]}}
databases: {db: {primary: eu-a, writes: {put: [wait: 4ms]}}}
faults: [{kind: cutLine, line: atlantic, at: 5s, for: 10s}]
`),
  );
  const table = faults(viewOf(result))?.text;
  expect(table).toContain("detected after");
  expect(table).not.toMatch(/affected requests/i);
  const pools = rowsOf("load", result).filter(({ name }) => name.startsWith("web → db"));
  expect(pools).toEqual([]);
});
