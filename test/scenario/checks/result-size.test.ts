import { range, sum } from "d3-array";
import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { valuesPerMs } from "../../../src/scenario/checks/result-size.ts";
import { load, messages } from "../small.ts";

/** A system with little traffic, which runs for a week. */
function system({ types = 1, services = 1, sets = 1, regions = 1 }): string {
  const each = (count: number, text: (i: number) => string) => range(count).map(text).join(", ");
  return `version: 1
name: long
defaults: neutral
run: {from: 2026-11-23 00:00, to: 7d}
regions: [${each(regions, (i) => `{id: r${i}, users: ${100 / regions}%, campuses: [a${i}, b${i}]}`)}]
sets: {count: ${Math.max(sets, regions)}}
queues: {jobs: {serviceTime: 1ms}}
services: {${each(services, (i) => `s${i}: {threads: 9, does: [${i + 1 < services ? `call: s${i + 1}` : "publish: jobs"}]}`)}}
requests: {${each(types, (i) => `t${i}: {does: [write: 1, call: s0]}`)}}
traffic: {${each(types, (i) => `t${i}: {background: [{rate: 10/h}]}`)}}`;
}

const seriesIn = (value: unknown): number =>
  Array.isArray(value) ? 1 : sum(Object.values(value ?? {}), seriesIn);

test.each([{}, { types: 20 }, { services: 40 }, { sets: 50 }, { services: 10, regions: 5 }])(
  "The estimated size of a result is within a tenth of its real size: %j",
  async (sizes) => {
    const scenario = load(system(sizes), ["run.to=20s"]);
    const { steps, unanswered, latency, parts, stepWindowMs, partWindowMs } = (await run(scenario)).series;
    const real = seriesIn({ steps, unanswered }) / stepWindowMs + seriesIn({ latency, parts }) / partWindowMs;
    expect(Math.abs(valuesPerMs(scenario) / real - 1)).toBeLessThan(0.1);
  },
);

test("A small system may run for seven days", () => {
  expect(load(system({ types: 10, services: 10, sets: 10 })).run.to).toBe(7 * 86_400_000);
});

test.each([{ types: 25 }, { services: 100, regions: 2 }, { sets: 1000 }])(
  "A week is refused if its result could not be stored, and the named length is accepted: %j",
  (sizes) => {
    const [message = "", ...others] = messages(system(sizes));
    const [, length] = /run\.to: .* at most (\w+),/.exec(message) ?? [];
    expect([length, others]).toEqual([expect.any(String), []]);
    expect(messages(system(sizes), [`run.to=${length}`])).toEqual([]);
  },
);
