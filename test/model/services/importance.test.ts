import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { load } from "../../scenario/small.ts";

/** Twice as many calls as the service can answer, half of them from low-priority requests. */
const FLOOD = `version: 1
name: flood
defaults: neutral
run: {from: 2026-01-01 09:00, to: 10s, drain: 10s}
traffic: {buy: {background: [{from: 0s, to: 10s, rate: 100/s}]}, look: {background: [{from: 0s, to: 10s, rate: 100/s}]}}
services: {front: {servers: 3, threads: 2, queue: 1k, does: [{logic: {exponential: 60ms}}]}}
requests: {buy: {does: [{call: front}]}, look: {core: false, does: [{call: front}]}}
`;

test.each(["dagor", "queueWait"])(
  "A service that refuses by %s refuses the least important requests first.",
  async (kind) => {
    const { totals } = await run(
      load(FLOOD, [`services.front.overload={kind: ${kind}, threshold: 10ms, window: 200ms}`]),
    );
    const answered = ["buy", "look"].map((step) => {
      const total = totals[step];
      return (total?.answered.full ?? 0) / (total?.offered ?? 0);
    });
    const [buy = 0, look = 1] = answered;
    expect(buy / look).toBeGreaterThan(1.5);
    expect(totals.look?.refused.service).toBeGreaterThan(0);
  },
);
