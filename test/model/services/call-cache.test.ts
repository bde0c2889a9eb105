import { expect, test } from "vitest";
import { expectMean } from "../../kernel/expect-mean.ts";
import { served } from "./served.ts";

const cached = (terms: string, seed?: string) =>
  served(
    `
web: {threads: none, does: [call: db], calls: {db: {${terms}}}}
db: {threads: none, does: [logic: 1ms]}`,
    seed,
  );

test("After a cache is lost, a share exp(-r t / n) of n entries is still missing after t, at r answers a second.", () => {
  const missing = Array.from({ length: 50 }, (_, i) => {
    const system = cached("cache: {hit: 100%, entries: 1000}", `cache ${i}`);
    const [cache] = system.services.cachesOf(0);
    cache?.lose(1);
    cache?.restore(1);
    system.flow("web", 1000, 0, 1000);
    system.sim.runIdle();
    const { tries = 0 } = system.services.links.find(({ name }) => name === "web > db") ?? {};
    return 1 - tries / 1000;
  });
  expectMean(missing, Math.exp(-1), 0.05);
});

test("A full cache answers its configured share of the calls, and a quarter less while a quarter of it is lost.", () => {
  const system = cached("cache: {hit: 80%, entries: 1000}");
  const [cache] = system.services.cachesOf(0);
  const hitShare = (untilMs: number) => {
    const { asked = 0, hits = 0 } = cache ?? {};
    system.sim.runUntil(untilMs);
    return ((cache?.hits ?? 0) - hits) / ((cache?.asked ?? 0) - asked);
  };
  system.flow("web", 1000, 0, 60_000);
  expect(hitShare(20_000)).toBeCloseTo(0.8, 1.5);
  cache?.lose(0.25);
  expect(hitShare(40_000)).toBeCloseTo(0.6, 1.5);
  cache?.restore(0.25);
  system.sim.runUntil(50_000);
  expect(hitShare(60_000)).toBeCloseTo(0.8, 1.5);
});

test("Answers that arrive after the timeout do not fill the cache.", () => {
  const system = cached("timeout: 0.5ms, cache: {hit: 100%, entries: 10}");
  const [cache] = system.services.cachesOf(0);
  cache?.lose(1);
  cache?.restore(1);
  system.flow("web", 1000, 0, 1000);
  system.sim.runIdle();
  expect(cache?.hits).toBe(0);
});

test("A retry misses the cache, too, until the answer arrives.", () => {
  const system = cached("timeout: 0.5ms, cache: {hit: 100%, entries: 1000}");
  const [cache] = system.services.cachesOf(0);
  cache?.lose(0.25);
  const hits = [1, 2].map(() => {
    const { hits: before = 0 } = cache ?? {};
    for (let user = 0; user < 1000; user++) system.call("web", user);
    system.sim.runIdle();
    return (cache?.hits ?? 0) - before;
  });
  expect(hits[0]).toBeGreaterThan(700);
  expect(hits[0]).toBeLessThan(800);
  expect(hits[1]).toBe(hits[0]);
});

test("With lostByErrors, a failed call deletes its cache entry.", () => {
  const kept = (lostByErrors: boolean) => {
    const system = cached(`cache: {hit: 100%, entries: 1, lostByErrors: ${lostByErrors}}`);
    const { services, sim } = system;
    const [cache] = services.cachesOf(0);
    const [db = -1] = services.someServers(1);
    cache?.lose(1);
    cache?.restore(1);
    // The first call is answered after 1 ms and fills the entry. The second is slower and fails.
    system.call("web", 1);
    sim.callAt(0.5, () => system.call("web", 2));
    sim.callAt(1.2, () => services.loseServer(db));
    sim.runIdle();
    return cache?.answers(0);
  };
  expect([kept(false), kept(true)]).toEqual([true, false]);
});

test("A server that starts has nothing in its own cache: after t, exp(-r t / n) of n entries are still missing there.", () => {
  const missingAfter = (location: string) => {
    const missing = Array.from({ length: 50 }, (_, i) => {
      const { services, sim, flow } = served(
        `
web: {servers: 4, threads: none, does: [call: db], calls: {db: {cache: {hit: 100%, entries: 1000${location}}}}}
db: {threads: none, does: [logic: 1ms]}`,
        `memory ${i}`,
      );
      services.loseServer(0);
      services.restoreServer(0);
      // 1,000 calls of each server.
      flow("web", 4000, 0, 1000);
      sim.runIdle();
      const { tries = 0 } = services.links.find(({ name }) => name === "web > db") ?? {};
      return 1 - tries / 1000;
    });
    return missing;
  };
  expectMean(missingAfter(", location: server"), Math.exp(-1), 0.05);
  // A separate cache still has everything.
  for (const location of ["", ", location: apart"])
    expect(new Set(missingAfter(location))).toEqual(new Set([1]));
});

test("A call with a hit rate of its own is answered by the cache only as often.", () => {
  const { services, sim, flow } = served(`
web: {threads: none, does: {browse: [call: db], buy: [{call: db, hit: 0%}]}, calls: {db: {cache: {hit: 100%, entries: 10}}}}
db: {threads: none, does: [logic: 1ms]}`);
  const { tries: before = 0 } = services.links.find(({ name }) => name === "web > db") ?? {};
  flow("web/browse", 100, 0, 1000);
  sim.runIdle();
  const link = services.links.find(({ name }) => name === "web > db");
  expect([before, link?.tries]).toEqual([0, 0]);
  flow("web/buy", 100, sim.now, sim.now + 1000);
  sim.runIdle();
  expect(link?.tries).toBeGreaterThan(50);
});
