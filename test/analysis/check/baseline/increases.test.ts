import { expect, test } from "vitest";
import { increaseOf } from "../../../../src/analysis/check/baseline/increase.ts";
import { hasIncrease, judgeIncreases } from "../../../../src/analysis/check/baseline/judge-increases.ts";
import { baselineFigures, differingFigures } from "../../../../src/analysis/check/baseline/measure.ts";
import { sinceBaseline } from "../../../../src/analysis/check/baseline/since-baseline.ts";
import type { Limit } from "../../../../src/analysis/check/limit.ts";
import {
  type Baseline,
  type BaselineFigure,
  BaselineFormatError,
  decodeBaseline,
  encodeBaseline,
} from "../../../../src/result/compare/baseline.ts";
import type { Observation, Replication } from "../../../../src/result/figures/figure.ts";
import { tQuantile } from "../../../../src/stats/student.ts";
import { side } from "../compare/pairs.ts";
import { figureOf, level, ratio } from "../figure-of.ts";

/** Replications whose budget "b" says this. */
function runs(
  observations: readonly Observation[],
  changes: Parameters<typeof figureOf>[1] = {},
): Replication[] {
  return side(...observations.map(() => [])).map((run, i) => ({
    ...run,
    budgets: [figureOf(observations[i] as Observation, { id: "b", text: "a wait", ...changes })],
  }));
}

function baselineOf(replications: readonly Replication[]): Baseline {
  return {
    format: "hongbao-baseline",
    version: 1,
    engine: { name: "hongbao", version: "0.1.0" },
    scenario: { name: "s", sha256: "0" },
    seeds: replications.map(({ seed }) => seed),
    figures: baselineFigures(replications),
  };
}

const check = (budgets: readonly Limit[], baseline: Baseline, now: readonly Replication[]) =>
  judgeIncreases(budgets, now, sinceBaseline(baseline, now));

const limit = (changes: Partial<Limit>): Limit => ({
  id: "b",
  severity: "error",
  confidence: 0.99,
  ...changes,
});
const BEFORE = [100, 140, 90, 200, 120];

/** The verdicts of one budget whose level was BEFORE and is this much larger, with little noise. */
function judged(changes: Partial<Limit>, factor: number, noise = 0.2) {
  const now = BEFORE.map((value, i) => level(value * factor + noise * (i % 2 === 0 ? 1 : -1)));
  return check([limit(changes)], baselineOf(runs(BEFORE.map(level))), runs(now));
}

test("an increase within its limit passes, one beyond it fails, one near it is undecided", () => {
  const words = [1.01, 1.2, 1.05].map((factor) => judged({ maxIncrease: 0.05 }, factor)[0]?.verdict);
  expect(words).toEqual(["pass", "fail", "undecided"]);
});

test("an increase equal to its limit passes, and so does an unchanged figure", () => {
  expect(judged({ maxIncrease: 0 }, 1, 0)[0]).toMatchObject({
    verdict: "pass",
    estimate: 0,
    low: 0,
    high: 0,
  });
  expect(judged({ maxIncreaseBy: 130 }, 2, 0)[0]?.verdict).toBe("undecided");
  const doubled = BEFORE.map(() => level(200));
  const hundred = baselineOf(runs(BEFORE.map(() => level(100))));
  const verdict = (maxIncreaseBy: number) =>
    check([limit({ maxIncreaseBy })], hundred, runs(doubled))[0]?.verdict;
  expect([verdict(99.9), verdict(100)]).toEqual(["fail", "pass"]);
});

test("a decrease is judged the other way, each limit by a verdict of its own", () => {
  const verdicts = judged({ maxIncrease: 0.05, maxDecrease: 0.05, maxDecreaseBy: 100 }, 0.8);
  expect(verdicts.map(({ verdict, unit }) => `${verdict}, ${unit}`)).toEqual([
    "pass, share",
    "fail, share",
    "pass, ms",
  ]);
  expect(verdicts[1]?.estimate).toBeCloseTo(0.2, 2);
  expect(verdicts[1]?.text).toBe("relative decrease in a wait since the baseline");
});

test("an increase in the figure's own unit has the interval of Student's t over pairs", () => {
  const a = BEFORE;
  const b = [101, 142, 92.5, 203, 120.5];
  const figure = (values: readonly number[]) => baselineFigures(runs(values.map(level)))[0] as BaselineFigure;
  const differences = b.map((value, i) => value - (a[i] ?? 0));
  const mean = differences.reduce((sum, x) => sum + x, 0) / 5;
  const error = Math.sqrt(differences.reduce((sum, x) => sum + (x - mean) ** 2, 0) / 4 / 5);
  const { value, low, high } = increaseOf(figure(a), figure(b), false, 0.01);
  expect(value).toBeCloseTo(mean, 10);
  expect(low).toBeCloseTo(mean - tQuantile(0.99, 4) * error, 8);
  expect(high).toBeCloseTo(mean + tQuantile(0.99, 4) * error, 8);
});

const share = (values: readonly number[], whole = 1000) =>
  runs(
    values.map((part) => ratio(part, whole)),
    { unit: "share" },
  );

test("With a baseline of 0 a budget passes while the figure is 0, and fails once it is clearly more.", () => {
  const none = baselineOf(share([0, 0, 0, 0, 0]));
  const said = (values: readonly number[]) => check([limit({ maxIncrease: 0.5 })], none, share(values))[0];
  expect(said([0, 0, 0, 0, 0])).toMatchObject({ verdict: "pass", estimate: 0 });
  // Of other runs, whose traffic differs, none is none as well.
  const [ofA, ofB] = [1000, 1010].map((whole) => baselineFigures(share([0, 0, 0, 0, 0], whole))[0]);
  expect(increaseOf(ofA as BaselineFigure, ofB as BaselineFigure, true, 0.005)).toMatchObject({
    low: 0,
    high: 0,
  });
  expect(said([1, 0, 0, 0, 0])).toMatchObject({
    verdict: "undecided",
    estimate: null,
    margin: null,
    why: "the metric is 0 in the baseline, so a change in percent is undefined: use `max` instead",
  });
  expect(said([400, 410, 420, 400, 390])?.verdict).toBe("fail");
});

test("With few failures, equal numbers on both sides may still hide an increase.", () => {
  const figure = (part: number) =>
    baselineFigures(share([part, part, part, part, part], 100_000))[0] as BaselineFigure;
  const highest = (part: number) => increaseOf(figure(part), figure(part), true, 0.005).high;
  expect(highest(2)).toBeGreaterThan(1);
  expect(highest(2000)).toBeLessThan(0.05);
});

test("Too few samples, then or now, give no data, and an interrupted run decides nothing.", () => {
  const few = runs(BEFORE.map(level), { samplesMin: 6 });
  const enough = runs(BEFORE.map(level));
  const say = (then: readonly Replication[], now: readonly Replication[]) =>
    check([limit({ maxIncrease: 0.05 })], baselineOf(then), now)[0];
  expect(say(few, enough)).toMatchObject({
    verdict: "no data",
    why: expect.stringMatching(/^the baseline does not have this metric/),
  });
  expect(say(enough, few)).toMatchObject({ verdict: "no data", samples: 5, samplesMin: 6 });
  const cut = enough.map((run) => ({ ...run, complete: false, incompleteBecause: ["a cap"] }));
  expect(say(enough, cut)?.verdict).toBe("undecided");
});

/** Two budgets on the same latency. That of "limited" is higher, because only it counts errors as too slow. */
const TWINS = [limit({ id: "limited", max: 5000 }), limit({ maxIncrease: 0.05 })];
const IGNORING = { figure: "latency" };
const COUNTING = { ...IGNORING, losses: { kinds: ["failed" as const], asMs: 15_000 } };

const twinRuns = (factor: number, errorsMs = 1000): Replication[] =>
  runs(
    BEFORE.map((value) => level(value * factor)),
    { measures: IGNORING },
  ).map((run, i) => ({
    ...run,
    budgets: [
      figureOf(level((BEFORE[i] ?? 0) * factor + errorsMs), {
        id: "limited",
        measures: COUNTING,
        ...(errorsMs > 0 && { errorsCountAsMs: 15_000 }),
      }),
      ...run.budgets,
    ],
  }));

function twinBaseline(ids: readonly string[], errorsMs?: number): Baseline {
  const before = twinRuns(1, errorsMs);
  const figures = baselineFigures(before).filter(({ id }) => ids.includes(id));
  return { ...baselineOf(before), figures };
}

test.each([
  [1, "pass"],
  [1.5, "fail"],
])("A budget that has grown by a factor of %d is compared with its own earlier value.", (factor, verdict) => {
  expect(check(TWINS, twinBaseline(["limited", "b"]), twinRuns(factor))).toMatchObject([{ verdict }]);
});

test("A new budget uses the earlier value of another budget only if both count the same errors.", () => {
  expect(check(TWINS, twinBaseline(["limited"]), twinRuns(1.5))).toMatchObject([{ verdict: "no data" }]);
  expect(check(TWINS, twinBaseline(["limited"], 0), twinRuns(1.5, 0))).toMatchObject([{ verdict: "fail" }]);
});

test("more limits make each interval wider", () => {
  const [one] = judged({ maxIncrease: 0.05 }, 1.01, 1);
  const [of] = judged({ maxIncrease: 0.05, maxDecrease: 0.05, maxIncreaseBy: 5, maxDecreaseBy: 5 }, 1.01, 1);
  expect(of?.high).toBeGreaterThan(one?.high ?? 0);
});

test("The report names the seed that grew most.", () => {
  const now = BEFORE.map((value, i) => level(i === 3 ? value * 2 : value));
  const [verdict] = check([limit({ maxIncreaseBy: 1000 })], baselineOf(runs(BEFORE.map(level))), runs(now));
  expect(verdict?.worst).toMatchObject({ seed: "s/3", value: 200 });
});

test("budgets without such a limit, or switched off, are not judged here", () => {
  expect(hasIncrease(limit({ max: 1 }))).toBe(false);
  expect(hasIncrease(limit({ maxDecreaseBy: 1, severity: "off" }))).toBe(false);
  expect(hasIncrease(limit({ maxDecrease: 0 }))).toBe(true);
});

test("a baseline comes back from its text as it was, and a figure that changes is one line", () => {
  const baseline = baselineOf(runs([...BEFORE.slice(1), 0.1 + 0.2].map(level)));
  const text = encodeBaseline(baseline);
  expect(decodeBaseline(text)).toEqual(baseline);
  const other = baselineOf(runs(BEFORE.map(level)));
  const lines = text.split("\n");
  const changed = encodeBaseline(other)
    .split("\n")
    .filter((line, i) => line !== lines[i]);
  expect(changed).toHaveLength(1);
  expect(differingFigures(baseline.figures, other.figures)).toEqual({
    both: 1,
    differing: ["budgets/b"],
  });
  expect(differingFigures(baseline.figures, baseline.figures)).toEqual({ both: 1, differing: [] });
  expect(decodeBaseline(encodeBaseline({ ...baseline, figures: [] })).figures).toEqual([]);
});

test.each([
  ["", "is not JSON"],
  ["{}", 'is not a baseline: "format" should be "hongbao-baseline"'],
  ['{"format":"hongbao-baseline","version":2}', "is a baseline of version 2, expected 1"],
  ['{"format":"hongbao-baseline","version":1}', "is not a valid baseline:\n  engine: "],
])("%j is refused with what is wrong", (text, message) => {
  expect(() => decodeBaseline(text)).toThrow(BaselineFormatError);
  expect(() => decodeBaseline(text)).toThrow(message);
});

test("a baseline with another number of values than seeds is refused", () => {
  const baseline = baselineOf(runs(BEFORE.map(level)));
  const text = encodeBaseline({ ...baseline, seeds: baseline.seeds.slice(1) });
  expect(() => decodeBaseline(text)).toThrow("does not have one value for each seed at b");
});
