import { expect, test } from "vitest";
import { sliceSpan } from "../../../src/result/figures/figure.ts";
import { runObserved } from "../../../src/run/run.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const service = (to: string, budgets: readonly string[], outages: readonly string[] = []) =>
  runObserved(
    scenarioOf(`
version: 1
name: A service
defaults: neutral
run: {from: 2027-03-01 10:00, to: ${to}}
client: {retries: 0}
traffic: {page: {background: [{rate: 10/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 50, cores: 2, does: [logic: 10ms]}}
faults: [${outages.map((at) => `{kind: grayService, service: web, failures: 100%, at: ${at}, for: 4s}`).join(", ")}]
budgets: [${budgets.map((budget, i) => `{id: b${i}, ${budget}}`).join(", ")}]
`),
  );

test.each([
  ["a share", "figure: availability, min: 99%"],
  ["a rate", "figure: goodput, min: 1/s"],
  ["a latency, also in a run with wide windows", "figure: latency, step: page, quantile: 50%, max: 1s"],
])("A short last slice is the last full-length window of the traffic: %s.", async (_, budget) => {
  const slices = `${budget}, slices: {each: 1min}`;
  const [sliced] = (await service("301s", [slices])).budgets;
  const [window] = (await service("301s", [`${budget}, when: {from: 241s, to: 301s}`])).budgets;
  expect(sliced && sliceSpan(sliced, 5).fromMs).toBe(241_000);
  expect(sliced?.parts[0]?.slices[5]?.samples).toBeGreaterThan(500);
  expect(sliced?.parts[0]?.slices[5]).toEqual(window?.parts[0]?.slices[0]);
});

test("Slices do not overlap if the traffic ends with one of them.", async () => {
  const { budgets } = await service("2min", ["figure: availability, min: 99%, slices: {each: 1min}"]);
  expect(budgets.map(({ overlap, parts }) => [overlap, parts[0]?.slices.length])).toEqual([[undefined, 2]]);
});

/** Whether 95 % in each minute of 145 s are met, with no, one and two bad slices allowed. An outage of 4 s loses 6.7 % of a minute. */
async function areMet(...outages: string[]) {
  const budgets = [0, 1, 2].map((bad) => `figure: availability, min: 95%, slices: {each: 1min, bad: ${bad}}`);
  return (await service("145s", budgets, outages)).result.goals?.map(({ isKept }) => isKept);
}

test("An outage in the short last slice is not diluted.", async () => {
  expect(await areMet("125s")).toEqual([false, true, true]);
});

test("The two overlapping slices count as one bad slice, unless the budget could then never fail.", async () => {
  expect(await areMet("100s")).toEqual([false, true, true]);
  expect(await areMet("10s", "100s")).toEqual([false, false, false]);
});
