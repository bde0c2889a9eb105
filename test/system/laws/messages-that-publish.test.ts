import { expect, test } from "vitest";
import { estimateLoad } from "../../../src/scenario/reasoning/flow/flow.ts";
import { runWorld, scenarioOf } from "./small-night.ts";

const shop = (...set: string[]) =>
  scenarioOf(
    `
version: 1
name: jobs
defaults: neutral
run: {from: 2026-11-27 20:00, to: 1min, drain: 1min}
traffic: {order: {background: [{from: 0s, to: 1min, rate: 10/s}]}}
requests: {order: {does: [publish: jobs]}}
services: {worker: {threads: none, does: [wait: 10ms, {part: next page, share: 80%, does: [publish: jobs]}]}}
queues: {jobs: {consumers: {all: 50}, calls: worker, failure: 0%}, log: {consumers: {all: 50}}}
`,
    set,
  );

/** Messages published to a queue for each request. */
function published(queue: string, ...set: string[]): number {
  const { totals, books } = runWorld(shop(...set)).result;
  return (books?.[queue]?.published ?? 0) / (totals.order?.offered ?? 0);
}

test("a message that publishes to its own queue does so each time: 1 / (1 - p) messages for each request", () => {
  // The variance of a geometric number is p / (1 - p)^2, over 600 requests.
  expect(Math.abs(published("jobs") - 5)).toBeLessThan(4 * Math.sqrt(20 / 600));
  expect(estimateLoad(shop()).queues.get("jobs")?.loads[0]?.rateRps).toBeCloseTo(50, 0);
  const throughLog = ["queues.log.calls=relay", "services.relay={threads: none, does: [publish: jobs]}"];
  const toLog = "services.worker.does=[{part: next page, share: 80%, does: [publish: log]}]";
  expect(Math.abs(published("jobs", ...throughLog, toLog) - 5)).toBeLessThan(4 * Math.sqrt(20 / 600));
});

test("each message and each call publishes its own messages, and a message that is tried again publishes none anew", () => {
  const worker = "services.worker.does=[publish: log]";
  expect(published("log", worker, "queues.jobs.failure=20%", "queues.jobs.retryPause=10ms")).toBe(1);
  expect(published("log", worker, "requests.order.does=[{publish: jobs, times: 3}]")).toBe(3);
  const app = "services.app={threads: none, does: [{call: worker, times: 3}]}";
  expect(published("log", worker, app, "requests.order.does=[call: app]")).toBe(3);
});

test("the consumers' service writes to all rows of an item, not to a single one", () => {
  // Each change takes 200 ms: a single row would need 2 minutes for 600 messages.
  const rows = ["items={pages: {count: 1000, turn: 200ms}}", "services.worker.does=[write: pages]"];
  const { books } = runWorld(shop(...rows)).result;
  expect(books?.jobs?.late).toBe(0);
});
