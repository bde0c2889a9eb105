import { expect, test } from "vitest";
import { served } from "./served.ts";

const rounded = (surge: number, unavailable: number, drainMs = 0) => ({
  surge: (servers: number) => Math.ceil(surge * servers),
  unavailable: (servers: number) => Math.floor(unavailable * servers),
  drainMs,
});

/** Replaces 20 servers, each of which starts within 40 s. Returns how many serve just before each 40 s end, and after them. */
function servingDuring(surge: number, unavailable: number): number[] {
  const { sim, services } = served("a: {servers: 20, threads: 9, start: {takes: 40s}, does: [logic: 1ms]}");
  const [fleet] = services.fleets;
  fleet?.update(rounded(surge, unavailable));
  const serving: number[] = [];
  for (const members = services.servers.members[0]; members?.some((server) => server < 20);) {
    sim.runUntil(40_000 * (serving.length + 1) - 1);
    serving.push(members.length);
    sim.runUntil(40_000 * serving.length);
  }
  return [...serving, fleet?.serving ?? 0];
}

test("A rolling update starts new servers and stops old servers as far as both limits allow.", () => {
  // Five new servers start beside 15 old ones, and replace five. Then ten start at a time.
  expect(servingDuring(0.25, 0.25)).toEqual([15, 15, 20]);
  expect(servingDuring(0.25, 0)).toEqual([20, 20, 20, 20, 20]);
  expect(servingDuring(1, 0)).toEqual([20, 20]);
  // Kubernetes refuses an update that may neither add nor remove a server, so one is removed at a time.
  expect(servingDuring(0, 0)).toEqual(Array.from({ length: 20 }, () => 19));
});

test("Servers without a start time replace the old servers at once, and later starts stop no other server.", () => {
  const { sim, services } = served("a: {servers: 8, threads: 9, does: [logic: 1ms]}");
  const [fleet] = services.fleets;
  fleet?.update(rounded(0.25, 0.25));
  expect(services.servers.members[0]?.every((server) => server >= 8)).toBe(true);
  fleet?.resize(10);
  sim.runIdle();
  expect(fleet?.serving).toBe(10);
});

test("Old servers keep their connections for the time that they take to end.", () => {
  const { sim, services } =
    served(`web: {servers: 8, threads: 50, start: {takes: 20s}, does: [call: db], calls: {db: {pool: 1, whenFull: wait}}}
db: {threads: none, maxConnections: 100, does: [wait: 10ms]}`);
  const [limit] = services.calls.limits;
  const most = (drainMs: number) => {
    services.fleets[0]?.update(rounded(0.25, 0.25, drainMs));
    const open: number[] = [];
    for (const endMs = sim.now + 100_000; sim.now < endMs; sim.runUntil(sim.now + 500))
      open.push(limit?.openTo(0) ?? 0);
    return [Math.max(...open), open.at(-1)];
  };
  expect(most(0)).toEqual([10, 8]);
  // Four old servers are ending while four start beside six others.
  expect(most(10_000)).toEqual([14, 8]);
  expect(most(30_000)).toEqual([16, 8]);
});
