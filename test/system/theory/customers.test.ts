import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";

/** A gateway with a limit for each of ten customers, one of whom makes three tenths of all calls. */
const GATE = `
version: 1
name: customers
defaults: neutral
run: {from: 2026-01-01 09:00, to: 30min}
client: {retries: 0}
traffic: {call: {background: [{from: 0s, to: 30min, rate: 96/s}]}}
requests: {call: {does: [call: gate]}}
services:
  gate:
    shards: 10
    largest: 30%
    threads: none
    overload: {kind: tokenBucket, rate: 24/s, burst: 10}
    does: [logic: 1ms]
`;

test("A rate limit for each customer rejects the excess of the large customer, and no request of other customers.", async () => {
  const { totals } = await run(scenarioOf(GATE));
  const { offered = 0, answered } = totals.call ?? {};
  const refused = offered - (answered?.full ?? 0);
  // 1.2 times the limit, with a burst of 10; the others ask for a third of theirs.
  expect(Math.abs(refused / (0.3 * offered) / 0.17091 - 1)).toBeLessThan(0.05);
});

test.each([
  ["as many users as each other", 0.1, []],
  ["three tenths of all users", 0.3, ["services.gate.largest=30%"]],
])(
  "If the first of ten shards has %s, each shard rejects the share that Erlang's formula says.",
  async (_, first, largest) => {
    const full = [
      "services.gate.overload={kind: none}",
      "services.gate.threads=1",
      "services.gate.queue=0",
      "services.gate.does=[wait: {exponential: 50ms}]",
    ];
    const { totals } = await run(scenarioOf(GATE.replace("    largest: 30%\n", ""), [...full, ...largest]));
    const { offered = 0, answered } = totals.call ?? {};
    // One server without a queue: a / (1 + a).
    const loss = (share: number) => (96 * share * 0.05) / (1 + 96 * share * 0.05);
    const exact = first * loss(first) + (1 - first) * loss((1 - first) / 9);
    expect(Math.abs((offered - (answered?.full ?? 0)) / offered / exact - 1)).toBeLessThan(0.02);
  },
);
