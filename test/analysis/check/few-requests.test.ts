import { expect, test } from "vitest";
import { Decision } from "../../../src/analysis/check/decide.ts";
import { LOOKS } from "../../../src/analysis/check/limit.ts";
import { simulate } from "../../../src/run/simulate.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { replicationOf, spells, tallyOf } from "./honesty.ts";

/** A weighbridge: two lorries a minute, each of which takes a second. */
const bridge = (work = "wait: 1s") => `
version: 1
name: A weighbridge
defaults: neutral
run: {from: 2026-05-04 06:00, to: 10min}
traffic: {lorry: {background: [{from: 0s, to: 10min, rate: 2/min}]}}
requests: {lorry: {does: [call: scales], timeout: 1h}}
services: {scales: {servers: 1, threads: 50, cores: 2, does: [${work}]}}
budgets: [{id: weighed, figure: availability, steps: [lorry], min: 99%}]
`;

const togetherIn = async (text: string) => {
  const { budgets } = await simulate(scenarioOf(text), {}, { version: "test" });
  const [seen] = budgets[0]?.parts[0]?.slices ?? [];
  return seen?.kind === "ratio" ? seen.together : undefined;
};

test("A run counts how many requests a trouble would hit: few if the system is idle between requests, otherwise all.", async () => {
  expect(await togetherIn(bridge())).toBeLessThan(2);
  expect(await togetherIn(bridge("wait: 5min"))).toBeGreaterThan(10);
  const failing = bridge().replace(
    "budgets:",
    "faults: [{kind: grayService, service: scales, failures: 50%, at: 0s}]\nbudgets:",
  );
  expect(await togetherIn(failing)).toBeUndefined();
});

/** Runs of 120 requests of which none fails, and what a check says about a limit of 1 %. */
function checked(together?: number) {
  const trials = { kind: "ratio", part: 0, whole: 120, samples: 120, ...(together && { together }) } as const;
  const none = { name: "no failures", truth: 0, unit: "share", replicate: () => [trials] } as const;
  const budget = { id: "known", severity: "error", confidence: 0.99, max: 0.01 } as const;
  const decision = new Decision([budget], LOOKS);
  decision.see(Array.from({ length: 20 }, (_, run) => replicationOf(none, `${run}`)));
  return decision.all[0];
}

test("2,400 requests without a failure show that under 1 % fail only if a trouble would hit few of them.", () => {
  expect(checked(1.5)?.verdict).toBe("pass");
  expect(checked()?.verdict).toBe("undecided");
});

test("A check without enough requests says how long a run would show whether that is chance.", () => {
  // Groups of 20 take 17,100 requests: 142 runs of a second, or 20 runs of 7.1 s.
  expect(checked()?.why).toMatch(
    /; a run of 7\.[12] s, with any faults longer in proportion, would probably/,
  );
});

test("A figure beyond its limit does not pass, even if there are few requests and all troubles are short.", () => {
  const rare = spells(1.2, 1, 120);
  const alone = (seed: Parameters<typeof rare.replicate>[0]) =>
    rare.replicate(seed).map((seen) => ({ ...seen, together: 1 }));
  expect(tallyOf({ ...rare, replicate: alone }, 0.03, 100).pass).toBeLessThan(5);
});
