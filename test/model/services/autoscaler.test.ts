import { expect, test } from "vitest";
import { served } from "./served.ts";

/** The number of servers after each of six evaluations. 200 requests a second need more than the maximum, and 1 needs the minimum. */
function sizesWith(behavior: string, { servers, rate }: { servers: number; rate: number }) {
  const { sim, services, flow } = served(
    `a: {servers: ${servers}, threads: 50, cores: 1, scaling: {request: 500m, target: 50%, min: 2, max: 30, calm: 0s, ${behavior}}, does: [logic: 100ms]}`,
  );
  flow("a", rate, 0, 100_000);
  return [1, 2, 3, 4, 5, 6].map((check) => {
    sim.runUntil(15_000 * check + 1);
    return services.fleets[0]?.size;
  });
}

const BOTH = "policies: [{servers: 2, per: 15s}, {share: 50%, per: 15s}]";

test.for([
  // Two busy servers ask for 8, which is below the ceiling.
  ["policies: [{servers: 10, per: 1min}]", [8, 12, 12, 12, 18, 22]],
  [BOTH, [4, 6, 9, 14, 21, 30]],
  [`${BOTH}, select: min`, [3, 5, 7, 9, 11, 13]],
  ["select: disabled", [2, 2, 2, 2, 2, 2]],
  ["wait: 45s", [2, 2, 6, 8, 8, 16]],
] as const)("Growth follows up: {%s}", ([up, sizes]) => {
  expect(sizesWith(`up: {${up}}`, { servers: 2, rate: 200 })).toEqual(sizes);
});

test.for([
  ["", [2, 2, 2, 2, 2, 2]],
  ["policies: [{servers: 3, per: 30s}]", [17, 17, 14, 14, 11, 11]],
  [BOTH, [10, 5, 2, 2, 2, 2]],
  [`${BOTH}, select: min`, [18, 16, 14, 12, 10, 8]],
  ["select: disabled", [20, 20, 20, 20, 20, 20]],
] as const)("Shrinking follows down: {%s}", ([down, sizes]) => {
  expect(sizesWith(`down: {${down}}`, { servers: 20, rate: 1 })).toEqual(sizes);
});

test("Without any behavior, two servers grow to four at first, and with one to six", () => {
  const [without, withDown] = ["", "down: {select: min}"].map((behavior) =>
    sizesWith(behavior, { servers: 2, rate: 200 }),
  );
  expect([without?.slice(0, 3), withDown?.[0]]).toEqual([[4, 8, 16], 6]);
});

test("A policy needs either servers or a share", () => {
  expect(() => sizesWith("up: {policies: [{per: 15s}]}", { servers: 2, rate: 1 })).toThrow(
    /servers or share/,
  );
});

/** The evaluations at which servers are added, if 8 cores are needed from 60 s on, and a server starts in 20 s [s]. */
function growthTimes(scaling: string): number[] {
  const { sim, services, flow } = served(
    `a: {servers: 4, threads: 100, cores: 1, start: {takes: 20s}, scaling: {${scaling}, target: 70%, min: 4, max: 20}, does: [logic: 100ms]}`,
  );
  flow("a", 24, 0, 60_000);
  flow("a", 80, 60_000, 170_000);
  return [75, 90, 105, 120, 135, 150, 165].filter((second) => {
    const before = services.fleets[0]?.size;
    sim.runUntil(1000 * second + 1);
    return services.fleets[0]?.size !== before;
  });
}

test("An HPA ignores a pod until it has been ready for a whole evaluation, as Kubernetes 1.34 did", () => {
  expect(growthTimes("request: 1")).toEqual([75, 120, 165]);
  expect(growthTimes("by: cores").slice(0, 2)).toEqual([75, 105]);
});

test("An HPA does not shrink because an update has replaced all its busy pods", () => {
  const { sim, services, flow } = served(
    "a: {servers: 4, threads: 100, cores: 1, scaling: {request: 1, target: 50%, min: 1, max: 4, calm: 0s}, does: [logic: 50ms]}",
  );
  flow("a", 50, 0, 60_000);
  sim.runUntil(20_000);
  services.fleets[0]?.update({ surge: () => 4, unavailable: () => 0, drainMs: 0 });
  sim.runUntil(30_001);
  expect(services.fleets[0]?.size).toBe(4);
});

test.each([
  // One core is in use. Kubernetes adds the request of each lost pod, and divides by the target: (1 + 4) / 0.6.
  ["target: 60%", 4, 9],
  ["target: 60%", 0, 2],
  // A lost pod never counts as below the target.
  ["target: 150%", 4, 5],
  // Lost pods are no reason to grow.
  ["target: 60%", 9, 12],
])("An HPA with %s and %i of 12 pods lost shrinks to %i", (target, lost, size) => {
  const { sim, services, flow } = served(
    `a: {servers: 12, threads: 100, cores: 2, health: {every: 100ms}, scaling: {request: 1, ${target}, min: 1, max: 30, calm: 0s}, does: [logic: 10ms]}`,
  );
  for (let server = 0; server < lost; server++) services.loseServer(server);
  flow("a", 100, 0, 20_000);
  sim.runUntil(15_001);
  expect(services.fleets[0]?.size).toBe(size);
});
