import { expect, test } from "vitest";
import { coarsestWithin, scaleLimits } from "../../../../src/scenario/reasoning/scale/scale-notes.ts";
import { web } from "../../web.ts";

/** Of 1,000 calls a second, each server gets ten. Health checks take the lost one out after 15 of its calls. */
const withLostServer = (budget: string) =>
  web(
    "run.to=60s",
    "services.web={servers: 100, threads: 10, health: {every: 1s, failures: 2}, does: [wait: 5ms]}",
    "faults=[{kind: loseServers, name: it, service: web, servers: 1, at: 10s}]",
    `budgets=[{id: it, ${budget}}]`,
  );

test.each([
  ["figure: availability, min: 99%", 75],
  ["figure: latency, step: get, quantile: 99.9%, max: 1s", 7],
  ["figure: availability, min: 99.99%", 3],
  ["figure: availability, min: 99%, slices: {each: 1s}", 3],
  ["figure: recovery, fault: it, max: 20s", 20],
])("With the budget {%s}, the loss of one server allows 1/%i.", (budget, k) => {
  const limits = scaleLimits(withLostServer(budget)).filter(([cause]) => cause.includes("some servers"));
  expect(coarsestWithin(limits.map(([cause, ks]) => [cause, ks.map((limit) => limit + 1e-6)]))).toBe(k);
});
