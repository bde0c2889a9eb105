import { expect, test } from "vitest";
import { estimateOf } from "../../../src/analysis/check/estimate.ts";
import { runLabObserved } from "../../../src/run/lab/lab-run.ts";
import { lab } from "./lab-text.ts";

/** A desk at load .8 whose customers take this long on average. */
const desk = (mean: string, gap: string) =>
  lab(`
run: {requests: 4k, warmup: 0, replications: 2}
sources: [{id: users, arrivals: {renewal: {exponential: ${gap}}}, path: [desk]}]
stations: [{id: desk, service: {exponential: ${mean}}}]
budgets:
  - {id: half, of: users, figure: response.p50, max: 1s}
  - {id: most, of: users, figure: response.p99, max: 1s}
  - {id: unhurried, of: users, figure: wait.p50, max: 1s}
`);

const FIGURES = ["mean", "sd", "p50", "p95", "p99", "p999"].flatMap((text) => [
  `wait.${text}`,
  `response.${text}`,
]);

test("multiplying all times of a lab by a factor, from a millionth to billions, multiplies its figures by the same factor", async () => {
  const [plain, ...others] = await Promise.all(
    [
      { ms: 1, lab: desk("0.8ms", "1ms") },
      { ms: 1e-6, lab: desk("0.0008us", "0.001us") },
      { ms: 1e-3, lab: desk("0.8us", "1us") },
      { ms: 1e3, lab: desk("800ms", "1s") },
      { ms: 3.6e9, lab: desk("800h", "1000h") },
    ].map(async ({ ms, lab }) => ({ ms, ...(await runLabObserved(lab)) })),
  );
  for (const { ms, result, budgets } of others) {
    for (const name of FIGURES) {
      const [own = 0, same = 0] = [result, plain?.result].map(
        (run) => run?.sources[0]?.figures[name]?.estimate,
      );
      expect([name, Math.abs(own / ms / same - 1) < 0.01]).toEqual([name, true]);
    }
    budgets.forEach((budget, i) => {
      const seen = estimateOf([budget, budget], 0.01);
      const same = estimateOf([plain?.budgets[i] ?? budget, plain?.budgets[i] ?? budget], 0.01);
      for (const item of ["value", "low", "high"] as const)
        expect((seen?.[item] ?? 0) / ms / (same?.[item] ?? 0)).toBeCloseTo(1, 2);
    });
  }
});

test("if no request waits, a check shows a wait of exactly 0, not the smallest value of a histogram", async () => {
  const idle = lab(`
run: {requests: 1k, warmup: 0, replications: 1}
sources: [{id: users, arrivals: {renewal: 1s}, path: [desk]}]
stations: [{id: desk, service: 100ms}]
budgets: [{id: none, of: desk, figure: wait.p99, max: 0s}]
`);
  const [none] = (await runLabObserved(idle)).budgets;
  expect(none && estimateOf([none, none], 0.01)).toMatchObject({ value: 0, low: 0, high: 0, samples: 2000 });
});
