import { deviation, mean, range, sum } from "d3-array";
import { expect, test } from "vitest";
import { openStream } from "../../../src/kernel/random.ts";
import { ENDING_OK } from "../../../src/model/services/link.ts";
import { Flow } from "../../../src/model/services/sample/flow.ts";
import { MeasuredWaits } from "../../../src/model/services/sample/measured-waits.ts";

/** The calls that flow in each step of 10 ms, given those that arrive. */
function flowed(arrivals: readonly number[]): number[] {
  const flow = new Flow(0, 0, false, 0, 100);
  return arrivals.map((calls, step) => {
    for (let call = 0; call < calls; call++) flow.count(10 * step, -1);
    return flow.pass(10, 10 * (step + 1));
  });
}

test("A flow has the rate of its calls, without their chance.", () => {
  const random = openStream("1", "calls");
  const arrivals = range(10_000).map(() => Number(random.chance(0.2)));
  const flow = flowed(arrivals);
  expect(Math.abs(sum(flow) - sum(arrivals))).toBeLessThan(5);
  expect(deviation(flow)).toBeLessThan(Number(deviation(arrivals)) / 2);
});

test("A flow keeps a real burst.", () => {
  const arrivals = range(200).map((step) => (step === 100 ? 100 : Number(step % 5 === 0)));
  expect(flowed(arrivals)[100]).toBeGreaterThan(70);
});

/** The mean of the waits that sample calls copy after these, which begin a second apart. */
function copiedMs(waitsMs: readonly number[]): number | undefined {
  const waits = new MeasuredWaits(() => {});
  const random = openStream("1", "leaders");
  for (const [i, ms] of waitsMs.entries()) waits.end(waits.begin(1000 * i), 1000 * i + ms, ENDING_OK);
  return mean(range(1000), () => waits.leader(1000 * waitsMs.length, random)?.tookMs);
}

test("Sample calls copy a lasting change of the measured waits, but do not take one long wait for a change.", () => {
  const usual = range(200).map((i) => 8 + (i % 5));
  expect(copiedMs([...usual, 500])).toBeLessThan(20);
  expect(copiedMs([...usual, ...range(20).map(() => 500)])).toBeGreaterThan(400);
});

test("After a failover, sample calls copy the short waits again, although the log's first long wait ends only then.", () => {
  const waits = new MeasuredWaits(() => {});
  const random = openStream("1", "leaders");
  for (const i of range(200)) waits.end(waits.begin(80 * i), 80 * i + 30 + (i % 5), ENDING_OK);
  waits.noticeFault(16_000);
  const held = [16_100, 16_150, 16_200].map((atMs) => waits.begin(atMs));
  waits.hope(17_100);
  for (const wait of held) waits.end(wait, wait.begunMs + 1050, ENDING_OK);
  expect(mean(range(1000), () => waits.leader(17_300, random)?.tookMs)).toBeLessThan(40);
});
