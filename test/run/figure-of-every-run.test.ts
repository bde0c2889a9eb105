import { expect, test } from "vitest";
import { jackknifed } from "../../src/analysis/check/estimate.ts";
import { perform } from "../../src/analysis/execute/perform.ts";
import type { Figure } from "../../src/result/figures/figure.ts";
import { figureOfEveryRun } from "../../src/scenario/budgets/limits-of.ts";
import { load } from "../scenario/small.ts";

const WHOLE = [
  "figure: latency, step: shake, errors: ignore",
  "figure: latency, step: grab, quantile: 50%, clock: service, errors: ignore",
  "figure: availability",
  "figure: availability, steps: whole",
  "figure: availability, steps: [grab], answers: full",
  "figure: refused, steps: [shake]",
  "figure: failed, steps: [shake]",
  "figure: amplification",
  "figure: amplification, steps: [shake]",
  "figure: staleReads",
  "figure: lateCredits",
  "figure: moneyRight",
  "figure: ledgerError",
  "figure: utilisation, of: sets",
  "figure: utilisation, of: lines",
  "figure: queueAge",
  "figure: lag",
  "figure: blastRadius",
];
const PARTIAL = [
  'figure: latency, step: shake, when: {from: "20:00:05"}',
  "figure: availability, slices: {each: 5s}",
  "figure: availability, regions: [sz]",
  "figure: utilisation, of: sets, judge: each",
  "figure: availability, judge: worst",
  "figure: goodput, steps: [shake]",
];

/** Ten seconds of a small town in which a database fails, so that there are failures to measure. */
const TOWN = `version: 1
name: town
run: {from: 2015-02-18 20:00, to: "20:00:10", drain: 20s, scale: 1/1, seed: town}
population: {users: 20k}
traffic:
  shake: {background: [{from: "20:00", to: "20:01", rate: 300/s}]}
  send: {background: [{from: "20:00", to: "20:01", rate: 20/s}]}
sets: {count: 6}
faults: [{kind: setDatabaseDown, set: set-01, at: "20:00:04", for: 4s}]
budgets: [${[...WHOLE, ...PARTIAL].map((budget, i) => `{id: b${i}, ${budget}, maxIncrease: 5%}`).join(", ")}]
`;

test("every run stores the figures of budgets on the whole run, but not those of budgets on a part of it", async () => {
  const scenario = load(TOWN);
  const done = await perform({ scenario, seed: "town" });
  if (done.kind !== "done") throw new Error("the town did not run");
  const { budgets, figures } = done.replication;
  const valueIn = (figures: readonly Figure[], id: string | undefined) =>
    jackknifed(figures.filter((figure) => figure.id === id))?.value ?? Number.NaN;
  const asked = scenario.budgets.map((budget) => ({ budget, id: figureOfEveryRun(budget) }));
  expect(asked.slice(WHOLE.length).map(({ id }) => id)).toEqual(PARTIAL.map(() => undefined));
  for (const { budget, id } of asked.slice(0, WHOLE.length))
    expect(valueIn(figures, id), id).toBeCloseTo(valueIn(budgets, budget.id), 4);
});
