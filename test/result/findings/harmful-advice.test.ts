import { expect, test } from "vitest";
import { matching, resultOf, sentencesOf } from "./claims-of.ts";

const advice = (all: readonly string[]) => all.filter((text) => text.startsWith("What would help: "));

test("More consumers are no cause and no fix if they turn late messages into dead letters.", async () => {
  const all = await sentencesOf(`
traffic: {upload: {background: [{from: 0s, to: 60s, rate: 90/s}]}}
requests: {upload: {does: [publish: jobs]}}
queues: {jobs: {consumers: {all: 20}, calls: coder, retries: 0, allowedLag: 2s}}
services: {coder: {servers: 4, threads: 4, cores: 4, queue: 10, does: [logic: 200ms]}}
budgets: [{id: age, figure: queueAge, queue: jobs, max: 3s}]
`);
  expect(all).toContainEqual(matching(/^Cause: too few cores in the servers of coder\./));
  expect(advice(all)).toEqual([matching(/^What would help: \d servers of coder instead of 4\./)]);
});

test("More rows of an item share its stock.", async () => {
  const { cures } = await resultOf(`
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 60s, rate: 60/s}]}}
requests: {buy: {does: [take: seats]}}
items: {seats: {count: 1, stock: 6000, turn: 20ms}}
budgets: [{id: up, figure: availability, min: 99%}]
`);
  expect(cures.map(({ set }: { set: string[] }) => set)).toContainEqual([
    "items.seats.count=2",
    "items.seats.stock=3k",
  ]);
});

test("A scaling rule's maximum is the cause of an overload, and a higher one is the fix.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {threads: 10, cores: 1, scaling: {min: 2, max: 2, target: 60%, every: 2s}, start: {takes: 0s}, does: [logic: 22ms]}
budgets: [{id: up, figure: availability, min: 99%}]
`);
  expect(all).toContainEqual(matching(/^Cause: the maximum of 2 servers of web\./));
  expect(advice(all)).toEqual([matching(/^What would help: a maximum of 4 servers of web instead of 2\./)]);
});

test("More servers of a slowed service are advised if nothing else meets the goal.", async () => {
  const all = await sentencesOf(`
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {get: {does: [call: index]}}
services: {index: {servers: 3, threads: 10, cores: 1, does: [logic: 20ms]}}
faults: [{kind: grayService, service: index, slower: 2, at: 10s, for: 40s}]
budgets: [{id: up, figure: availability, min: 99.9%}]
`);
  expect(advice(all)).toContainEqual(
    matching(/^What would help: \d servers of index instead of 3\..* This meets /),
  );
});
