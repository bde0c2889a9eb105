import { expect, test } from "vitest";
import { compareFigures } from "../../../../src/analysis/check/compare/compare-figures.ts";
import type { Figure, Observation } from "../../../../src/result/figures/figure.ts";
import type { MetricNotes } from "../../../../src/result/figures/metric-notes.ts";
import { figureOf, level } from "../figure-of.ts";
import { side } from "./pairs.ts";

const NOISE = [0.3, -0.5, 0.1, 0.4, -0.2];

/** Five runs of figures by their ids. Each figure moves by a given amount, and scatters by NOISE. */
function runs(moves: Readonly<Record<string, number>>) {
  return side(
    ...NOISE.map((noise, run) =>
      Object.entries(moves).map(([id, by], i) =>
        figureOf(level(100 + run + (by === 0 ? 0 : by + (i % 2 === 0 ? noise : -noise))), { id, text: id }),
      ),
    ),
  );
}

test("the most significant change comes first, however small a part of its figure it is", () => {
  const a = runs({ small: 0, large: 0, none: 0 });
  const b = runs({ small: 1.5, large: 40, none: 0 });
  const { figures } = compareFigures(a, b, true);
  expect(figures.map(({ id, move }) => `${id}: ${move}`)).toEqual([
    "large: worse",
    "small: worse",
    "none: same",
  ]);
});

test('Among many figures, one that chance could have moved is called "perhaps".', () => {
  const ids = Array.from({ length: 40 }, (_, i) => `still ${i}`);
  const still = Object.fromEntries(ids.map((id) => [id, 0]));
  const [alone] = compareFigures(runs({ f: 0 }), runs({ f: 0.8 }), true).figures;
  expect(alone?.move).toBe("worse");
  const [among] = compareFigures(runs({ f: 0, ...still }), runs({ f: 0.8, ...still }), true).figures;
  expect(among).toMatchObject({ id: "f", move: "perhaps worse", p: alone?.p });
  expect(among?.pOfAll).toBeCloseTo(41 * (alone?.p ?? 0), 10);
});

test("The figures of budgets have half of the allowed risk, however many standard figures there are.", () => {
  const still = Object.fromEntries(Array.from({ length: 40 }, (_, i) => [`still ${i}`, 0]));
  const asked = (f: number) =>
    runs({ f, ...still }).map((run) => ({
      ...run,
      budgets: run.figures.filter(({ id }) => id === "f"),
      figures: run.figures.filter(({ id }) => id !== "f"),
    }));
  const [first] = compareFigures(asked(0), asked(0.8), true).figures;
  expect(first).toMatchObject({ id: "f", move: "worse" });
  // Half of the risk is theirs.
  expect(first?.pOfAll).toBeCloseTo(2 * (first?.p ?? 0), 10);
});

test("No figure of an interrupted run is judged, but all are shown.", () => {
  const { figures } = compareFigures(runs({ f: 0 }), runs({ f: 40 }), false);
  expect(figures[0]?.move).toBe("not judged");
});

test("a figure is compared only if both sides have it, with the same meaning and enough samples", () => {
  const valueOf2 = (id: string, changes: Partial<Figure> = {}, observation: Observation = level(1)) =>
    figureOf(observation, { id, text: id, ...changes });
  const a = side([
    valueOf2("mine"),
    valueOf2("both"),
    valueOf2("other", { text: "p99 of grab", measures: { step: "grab" } }),
    valueOf2("few"),
  ]);
  const few: Observation = { kind: "level", value: 1, samples: 1 };
  const b = side([
    valueOf2("both"),
    valueOf2("other", { text: "p99 of open", measures: { step: "open" } }),
    valueOf2("few", { samplesMin: 2 }, few),
    valueOf2("its"),
  ]);
  const { figures, leftOut } = compareFigures(a, b, true);
  expect(figures.map(({ id }) => id)).toEqual(["both"]);
  expect(leftOut.map(({ id, why }) => `${id}: ${why}`)).toEqual([
    "mine: only A has this metric",
    "other: A measures “p99 of grab”, but B measures “p99 of open”",
    "few: too few samples in B, 2 needed",
    "its: only B has this metric",
  ]);
});

test("A budget's figure and one of every run stay separate even if they share an id.", () => {
  const [run] = side([figureOf(level(1))]);
  if (run === undefined) throw new Error("no run");
  const both = [{ ...run, budgets: [figureOf(level(2))] }];
  expect(compareFigures(both, both, true).figures.map(({ a }) => a)).toEqual([2, 1]);
});

test("the worst parts of both sides are compared, even if they are different parts", () => {
  const parts = (...values: number[]) =>
    figureOf(level(0), { parts: values.map((value, i) => ({ part: `${i}`, slices: [level(value)] })) });
  const { figures } = compareFigures(
    side([parts(9, 1)], [parts(9, 1)]),
    side([parts(1, 4)], [parts(1, 4)]),
    true,
  );
  expect(figures[0]).toMatchObject({ a: 9, b: 4, change: -5 });
});

test("A latency is compared although only one side has errors, unless both count them differently.", () => {
  const sideWith = (notes: MetricNotes, value: number) =>
    side(...NOISE.map((noise) => [figureOf(level(value + (noise * value) / 100), { id: "fast", ...notes })]));
  const losing = sideWith({ errorsCountAsMs: 15_000 }, 15_000);
  const { figures, leftOut } = compareFigures(losing, sideWith({}, 300), true);
  expect(leftOut).toEqual([]);
  expect(figures).toMatchObject([{ id: "fast", move: "better", errorsCountAsMs: 15_000 }]);
  expect(compareFigures(losing, sideWith({ errorsCountAsMs: 5000 }, 5000), true).figures).toEqual([]);
});

test.each<MetricNotes>([{ isUnrecovered: true }, { ignoresLaterFault: true }])(
  "A recovery is compared even if only one side has %o.",
  (notes) => {
    const a = side([figureOf(level(12), { id: "back" })]);
    const b = side([figureOf(level(140), { id: "back", ...notes })]);
    expect(compareFigures(a, b, true)).toMatchObject({ figures: [{ id: "back", ...notes }], leftOut: [] });
  },
);

test("a budget is compared although another request type has changed the name of its metric", () => {
  const named = (text: string, steps: string) =>
    side(...NOISE.map((noise) => [figureOf(level(100 + noise), { id: "up", text, measures: { steps } })]));
  const before = named("availability of browse requests", "core");
  const idsBeside = (other: typeof before) => compareFigures(before, other, true).figures.map(({ id }) => id);
  expect(idsBeside(named("availability of all requests", "core"))).toEqual(["up"]);
  expect(idsBeside(named("availability of buy requests", "buy"))).toEqual([]);
});
