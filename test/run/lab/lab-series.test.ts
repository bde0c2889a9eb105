import { expect, test } from "vitest";
import { runLab } from "../../../src/run/lab/lab-run.ts";
import { lab } from "./lab-text.ts";

const AWAY = `
run: {requests: 3k, warmup: 0, replications: 20}
sources: [{id: users, arrivals: {poisson: 50/s}, path: [desk], client: {timeout: 1s, retries: 1}}]
stations: [{id: desk, service: 10ms, outages: [{from: 20s, to: 30s}]}]
`;

async function series(text: string) {
  const { series } = await runLab(lab(text));
  const values = (text: string, quantity: string) =>
    series?.parts.find((part) => part.of === text && part.quantity === quantity)?.values ?? [];
  return { windowMs: series?.windowMs, windows: series?.windows ?? 0, values };
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, x) => sum + x, 0) / values.length;
}

test("while a server is down, no request is answered, the arrival rate stays the same, attempts double, and the queue grows", async () => {
  const { windowMs, windows, values } = await series(AWAY);
  expect(windowMs).toBe(1000);
  expect(windows).toBeGreaterThanOrEqual(55);
  const before = (values: number[]) => mean(values.slice(5, 20));
  const away = (values: number[]) => mean(values.slice(22, 30));
  for (const phase of [before, away])
    expect(Math.abs(phase(values("users", "offered")) - 50)).toBeLessThan(3);
  expect(Math.abs(before(values("users", "done")) - 50)).toBeLessThan(3);
  expect(away(values("users", "done"))).toBe(0);
  expect(away(values("users", "attempts"))).toBeGreaterThan(95);
  expect(away(values("desk", "busy"))).toBe(0);
  expect(before(values("desk", "busy"))).toBeCloseTo(0.5, 1);
  expect(values("desk", "waiting")[29]).toBeGreaterThan(400);
});

test("the windows of a series last 1, 10, 100 ms and so on, so that a run of any length has about 50 to 500", async () => {
  for (const [rate, windowMs] of [
    ["100k/s", 1],
    ["100/s", 100],
    ["1/s", 10_000],
  ] as const) {
    const recorded = await series(`
run: {requests: 5k, warmup: 0, replications: 3}
sources: [{id: users, arrivals: {poisson: ${rate}}, path: [desk]}]
stations: [{id: desk, servers: 1M, service: 1us}]
`);
    expect(recorded.windowMs).toBe(windowMs);
    expect(recorded.windows).toBeGreaterThanOrEqual(45);
    expect(recorded.windows).toBeLessThanOrEqual(500);
    // Everything that was offered is in some window.
    const offered = recorded.values("users", "offered").reduce((sum, x) => sum + (x * windowMs) / 1000, 0);
    expect(Math.abs(offered - 5000)).toBeLessThan(5000 / 40);
  }
});
