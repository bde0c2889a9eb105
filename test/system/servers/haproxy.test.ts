/** Settings of HAProxy give results within 25 % of a real system's, or within 2 points where it measured 0. */
import { fileURLToPath } from "node:url";
import { median } from "d3-array";
import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { loadScenario } from "../../../src/scenario/load.ts";

/** Returns a function for the median of a budget's value in five seeds. */
async function medians(name: string, ...set: string[]) {
  const loaded = loadScenario(
    { file: fileURLToPath(new URL(`systems/haproxy-${name}.yaml`, import.meta.url)) },
    { set },
  );
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const results = await Promise.all([..."12345"].map((seed) => run(loaded.scenario, { seed })));
  return (id: string) => Number(median(results, ({ goals }) => goals?.find((goal) => goal.id === id)?.value));
}

const errorOf = (simulated: number, measured: number) => Math.abs(simulated / measured - 1);

test("a retry storm ends with its fault, as measured, if `poolTimeout` limits the wait", async () => {
  const of = await medians("queue-timeout");
  expect(errorOf(1 - of("up-during"), 0.2263)).toBeLessThan(0.25);
  expect(errorOf(of("attempts-during"), 1.92)).toBeLessThan(0.25);
  expect(1 - of("up-after")).toBeLessThan(0.02);
  expect(errorOf(of("attempts-after"), 1)).toBeLessThan(0.25);
});

test("a retry storm outlasts its fault without `poolTimeout`", async () => {
  const of = await medians("queue-timeout", "services.proxy.calls.cell.poolTimeout=null");
  expect(of("up-after")).toBeLessThan(0.7);
});

test("a degradation rule that watches only the queue acts as measured", async () => {
  const of = await medians("acl");
  expect(1 - of("full-before")).toBeLessThan(0.02);
  expect(errorOf(1 - of("full"), 0.5386)).toBeLessThan(0.25);
  expect(errorOf(of("p50"), 463)).toBeLessThan(0.25);
  expect(errorOf(of("p99"), 664)).toBeLessThan(0.25);
});

test("a degradation rule that also watches utilisation acts before a queue forms", async () => {
  const of = await medians("acl", "ladder.rungs.tips.on=100%", "ladder.rungs.tips.off=99%");
  expect(1 - of("full-before")).toBeGreaterThan(0.1);
});
