import { expect, test } from "vitest";
import { CircuitBreaker } from "../../../src/model/overload/breaker.ts";
import { served } from "./served.ts";

const BROKEN = { slower: 1, delayMs: 0, failShare: 1, silentShare: 0 };

/** Calls of 100 users to a service with four shards, one of which fails. Returns the answered share after the first second. */
function answered(breaker: string): number {
  const { sim, call, endings, services } = served(`
web: {threads: none, does: [call: store], calls: {store: {breaker: {${breaker}}}}}
store: {shards: 4, threads: none, does: [wait: 1ms]}
`);
  services.servers.impair(services.servers.members[1]?.[0] as number, BROKEN);
  for (let user = 0; user < 4000; user++) sim.callAt(user, () => call("web", user));
  sim.runUntil(1000);
  const before = endings[0] ?? 0;
  sim.runIdle();
  return ((endings[0] ?? 0) - before) / 3000;
}

test("One circuit breaker for a whole service stops the calls to healthy shards, too.", () => {
  const early = "failures: 20%, open: 1h";
  expect(answered(`per: shard, ${early}`)).toBeCloseTo(3 / 4, 1);
  expect(answered(`per: service, ${early}`)).toBe(0);
});

test("A breaker with `inARow` opens at the n-th failure in a row, and at no share of failures.", () => {
  const breaker = new CircuitBreaker("shop", {
    window: 10_000,
    minCalls: 1,
    failures: 0.01,
    open: 1000,
    probes: 1,
    inARow: 3,
  });
  const report = (...outcomes: boolean[]) => {
    for (const ok of outcomes) breaker.report(ok, 0, 0);
    return breaker.isClosed;
  };
  expect(report(false, false, true, false, false, true)).toBe(true);
  expect(report(false, false)).toBe(true);
  expect(report(false)).toBe(false);
});
