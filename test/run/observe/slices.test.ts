import { expect, test } from "vitest";
import { unansweredIn } from "../../../src/result/figures/figure.ts";
import { runObserved } from "../../../src/run/run.ts";
import { smallNight } from "../../system/laws/small-night.ts";

const ENTRIES = ["sz", "sh"].flatMap((region) =>
  ["telecom", "mobile", "unicom"].map((carrier) => `region: ${region}, carrier: ${carrier}`),
);
/** Next to nothing comes through to anybody from 20:00:38 to 20:00:58. */
const SILENCE = ENTRIES.map(
  (entry) => `{kind: congestCarrier, ${entry}, capacity: 0.000001%, at: "20:00:38", for: 20s}`,
);

const { result, budgets } = await runObserved(
  smallNight(
    "run.to=20:01",
    "run.drain=30s",
    "run.scale=1/100",
    `faults=[${SILENCE.join(", ")}]`,
    `budgets=[
      {id: tens, figure: latency, step: shake, max: 5s, slices: {each: 10s}},
      {id: seconds, figure: latency, step: shake, clock: service, max: 5s, slices: {each: 1s}},
      {id: answered, figure: availability, steps: [shake], min: 50%, slices: {each: 8s}},
      {id: ever-answered, figure: availability, steps: [shake], min: 50%},
      {id: goodput, figure: goodput, steps: [shake], min: 1/s, slices: {each: 5s}}]`.replaceAll("\n", " "),
  ),
);
const samples = (id: string) =>
  budgets.find((figure) => figure.id === id)?.parts[0]?.slices.map((slice) => slice.samples) ?? [];
const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);
const read = (from: number, to: number) => sum(result.series.steps.shake.full.slice(from, to));

test("a request that begins during an outage counts in that slice, even if its answer is read later", () => {
  const begun = samples("tens")[4] ?? 0;
  expect(begun).toBeGreaterThan(100);
  expect(read(40, 50) / result.scale.k).toBeLessThan(0.05 * begun);
});

test("the text of a goal contains the length of its slices", () => {
  const textOf = (id: string) => result.goals?.find((goal) => goal.id === id)?.text;
  expect(textOf("tens")).toMatch(/ \(worst 10 s\)$/);
  expect(textOf("seconds")).toMatch(/ \(worst second\)$/);
});

test("the rate of answers is 0, not unknown, in a slice in which no request is answered", () => {
  const silent = budgets.find(({ id }) => id === "goodput")?.parts[0]?.slices[9];
  expect(silent).toMatchObject({ part: 0, whole: 5 });
  expect(silent?.samples).toBeGreaterThan(100);
});

test("answers after the last arrivals count in the slices in which their requests began", () => {
  expect(read(60, 90)).toBeGreaterThan(0);
  expect(samples("tens").slice(6)).toEqual([0, 0, 0]);
});

test("each request is in one slice, answered or not", () => {
  for (const id of ["tens", "seconds"]) {
    const all = budgets.find((figure) => figure.id === id)?.parts[0]?.slices ?? [];
    const unanswered = sum(all.map(unansweredIn));
    expect(sum(samples(id)) - unanswered).toBe(result.histograms.shake.client.count);
  }
});

test("the result contains the number of answers behind the latencies of each window", () => {
  expect(result.series.latency.shake.answered).toEqual(samples("tens").map((n) => result.scale.k * n));
});

test("availability counts each request in the slice in which it began, however late it ends", () => {
  const { offered } = result.series.steps.shake;
  // The last slice ends with the traffic, and has the full length.
  const asked = [0, 8, 16, 24, 32, 40, 48, 52].map(
    (from) => sum(offered.slice(from, from + 8)) / result.scale.k,
  );
  expect(samples("answered")).toEqual(asked);
  const shares = budgets
    .find(({ id }) => id === "answered")
    ?.parts[0]?.slices.map((slice) => (slice.kind === "ratio" ? slice.part / slice.whole : Number.NaN));
  // Half of those who asked from second 40 to 48 had given up when the lines came back.
  expect(shares?.[5]).toBeLessThan(0.6);
  expect(shares?.[1]).toBe(1);
  expect(samples("ever-answered")).toEqual([result.simulated.shake.offered]);
});
