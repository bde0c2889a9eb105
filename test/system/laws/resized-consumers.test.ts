import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { steady, system } from "../../analysis/ask/small-system.ts";
import { scenarioOf } from "./small-night.ts";

const RATE = 100;
const WORK_S = 0.04;
const BEFORE = 8;

const CONSUMERS = ["serviceTime: 40ms", "calls: worker", "serviceTime: 40ms, partitions: 96, readBy: owner"];

test.each(CONSUMERS.flatMap((keys) => [6, 32].map((after) => ({ keys, after }))))(
  "Consumers obey the utilisation law before and after their number changes: $keys, to $after",
  async ({ keys, after }) => {
    const { series } = await run(
      scenarioOf(
        system(`
traffic: {buy: ${steady(RATE)}}
requests: {buy: {does: [publish: mail]}}
services: {worker: {threads: 100, does: [wait: 40ms]}}
queues: {mail: {consumers: ${BEFORE}, failure: 0%, ${keys}}}
actions: [{set: queues.mail.consumers, to: ${after}, at: 30s}]`),
      ),
    );
    const { utilisation = [] } = series.parts.queues?.mail ?? {};
    const expected = [BEFORE, BEFORE, BEFORE, after, after, after].map((count) => (RATE * WORK_S) / count);
    for (const [window, share] of expected.entries())
      expect(Math.abs((utilisation[window] ?? 0) / share - 1), `window ${window}`).toBeLessThan(0.15);
  },
);
