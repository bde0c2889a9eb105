import { expect, test } from "vitest";
import { BUSY_FAMILIES } from "../../../src/result/figures/part-levels.ts";
import { PART_KINDS } from "../../../src/result/parts/kinds.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const SHOP = `
version: 1
name: a shop
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1min, drain: 10s, scale: 1/1}
traffic: {order: {background: [{from: 0s, to: 1min, rate: 60/s}]}}
items: {counter: {count: 1, turn: 5ms}}
partners: {provider: {serviceTime: 100ms, connections: 10}}
queues: {mails: {consumers: 1, serviceTime: 10ms}}
services:
  front: {servers: 1, threads: 10, does: [wait: 20ms, call: back], calls: {back: {pool: 6, whenFull: wait}}}
  back: {servers: 1, threads: 10, does: [wait: 30ms]}
sets: {count: 1}
requests: {order: {does: [{call: front}, {write: counter}, {call: provider}, {publish: mails}]}}
budgets:
  - {id: provider, figure: utilisation, of: partners, max: 50%}
  - {id: front, figure: utilisation, of: services, parts: [front], max: 50%}
  - {id: pool, figure: utilisation, of: calls, parts: [front > back], max: 50%}
  - {id: counter, figure: utilisation, of: items, max: 50%}
  - {id: mails, figure: utilisation, of: queues, max: 50%}
`;

test("The load of every kind of part can be limited.", async () => {
  expect(BUSY_FAMILIES).toEqual(expect.arrayContaining(PART_KINDS.map(({ family }) => family)));
  const { goals = [] } = await run(scenarioOf(SHOP));
  // By Little's law 60 a second keep 6 of 10 connections busy, and 3 of 10 threads; others have one at a time.
  const expected = { provider: 0.6, front: 0.3, pool: 0.3, counter: 0.3, mails: 0.6 };
  for (const [id, share] of Object.entries(expected)) {
    const goal = goals.find((goal) => goal.id === id);
    expect(Math.abs((goal?.value ?? 0) - share), id).toBeLessThan(0.1);
    expect(goal?.isKept, id).toBe(share < 0.5);
  }
});
