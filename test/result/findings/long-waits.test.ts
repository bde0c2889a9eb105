import { expect, test } from "vitest";
import { answerTo, steady } from "../../ask/some-minutes.ts";
import { matching, resultOf, sentencesOf } from "./claims-of.ts";

/** A retry storm stops all answers for minutes. No request fails, because each client retries 16 times. */
const storm = `client: {timeout: {wifi: 3s, cellular: 3s}, retries: 16}
traffic: {quote: ${steady(60, 2)}}
requests: {quote: {does: [call: edge]}}
services:
  edge: {servers: 2, threads: 200, cores: 2, does: [logic: 2ms, call: pricing], calls: {pricing: {timeout: 800ms, retries: 2}}}
  pricing: {servers: 2, threads: 4, cores: 4, queue: 500, does: [logic: {exponential: 90ms}]}
faults: [{kind: grayService, name: pause, service: pricing, slower: 5, at: 30s, for: 10s}]`;

test("A stall that outlasts a short fault is no recovery, even if no request fails.", async () => {
  const { goals, totals, findings } = await resultOf(
    `${storm}\nbudgets: [{id: back, figure: recovery, fault: pause, max: 30s}]`,
    "to: 2min",
  );
  expect(totals.quote.answered.full).toBe(totals.quote.offered);
  expect(goals).toMatchObject([{ id: "back", isKept: false, value: 90_000 }]);
  expect(findings).toContainEqual(
    expect.objectContaining({
      text: matching(/^Goal missed: back\. From \S+ to \S+, quote requests had to wait: /),
    }),
  );
}, 180_000);

test("A stall that begins only after its fault is no recovery either.", async () => {
  const { goals } = await resultOf(
    `${storm.replace("for: 10s", "for: 2s")}\nbudgets: [{id: back, figure: recovery, fault: pause, max: 30s}]`,
    "to: 2min",
  );
  expect(goals).toMatchObject([{ id: "back", isKept: false }]);
}, 180_000);

test("The time without answers goes on after the traffic has ended.", async () => {
  const [first] = await sentencesOf(
    `${storm}\nbudgets: [{id: up, figure: availability, min: 99%}]`,
    "to: 2min",
  );
  expect(first).toMatch(/ no answer came for ([2-9]|\d\d) min/);
}, 180_000);

test("A goal that is met only thanks to the time before an endless fault has a warning.", async () => {
  const [first] = await sentencesOf(
    `client: {retries: 0}
traffic: {order: ${steady(60, 5)}}
requests: {order: {does: [call: web]}}
services:
  web: {servers: 2, threads: 40, does: [logic: 5ms, call: stock], calls: {stock: {timeout: 1s}}}
  stock: {servers: 2, threads: 20, does: [logic: 10ms]}
faults: [{kind: degradeCalls, from: web, to: stock, loss: 2%, at: 4min}]
budgets: [{id: up, figure: availability, min: 99%}]`,
    "to: 5min",
  );
  expect(first).toMatch(
    / But a fault has not ended, and requests still fail at a higher rate than the goal “up” allows, /,
  );
}, 120_000);

test.each([
  ["80ms", false],
  ["400ms", true],
])(
  "A hot partition with batches of %s is saturated only if its batches are full.",
  async (time, isSaturated) => {
    const all = await sentencesOf(
      `traffic: {event: ${steady(80, 2)}}
requests: {event: {does: [logic: 1ms, publish: events]}}
queues: {events: {consumers: {all: 6}, partitions: 6, readBy: owner, largest: 40%, batch: {size: 10, serviceTime: ${time}}}}`,
      "to: 2min",
    );
    expect(/saturated|not handled within/.test(all.join())).toBe(isSaturated);
  },
  120_000,
);

test("A slow failover of users to another region is made faster.", async () => {
  const all = await answerTo(
    "cure",
    `regions: [{id: eu, users: 60%, campuses: [eu-1]}, {id: us, users: 40%, campuses: [us-1]}]
access: {elsewhere: 60s}
traffic: {play: ${steady(20)}}
requests: {play: {does: [call: api]}}
services: {api: {servers: {eu: 3, us: 3}, threads: 8, does: [logic: 20ms]}}
faults: [{kind: loseIdc, idc: eu-1, at: 30s, for: 2min}]
budgets: [{id: up, figure: availability, min: 95%}]`,
  );
  expect(all).toContainEqual(
    matching(/^What would help: a failover of users to another region after \d+ s instead of 1 min/),
  );
}, 120_000);
