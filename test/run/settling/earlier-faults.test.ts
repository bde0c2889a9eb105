import { expect, test } from "vitest";
import { faultGroupsOf } from "../../../src/findings/first-screen/fault-groups.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

/** Two threads that can do 100/s, and stand still for 5 s; callers who wait over a second ask three times more. */
const shop = (retries: number, at = "1min") =>
  scenarioOf(`version: 1
name: a storm of tries
defaults: neutral
run: {from: 2026-01-01 09:00, to: 40min}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 40min, rate: 60/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 1, threads: none, does: [call: db], calls: {db: {timeout: 1s, retries: ${retries}}}}
  db: {servers: 1, threads: 2, queue: 1000, does: [logic: 20ms]}
faults: [{kind: grayService, service: db, frozen: true, at: ${at}, for: 5s}]
budgets: [{id: answered, figure: availability, min: 99%}]
`);
const part = { fromMs: 180_000, toMs: 190_000 };

test("A run of a short period includes the effects of an earlier fault that keeps the system down.", async () => {
  const down = await run(shop(3), part);
  expect(down.goals?.[0]).toMatchObject({ value: 0, isKept: false });
  expect(faultGroupsOf(down).map(({ called }) => called)).toEqual(["the frozen service"]);
  // Without tries the queue is done long before.
  const back = await run(shop(0), part);
  expect(back.goals?.[0]?.isKept).toBe(true);
  expect(faultGroupsOf(back)).toEqual([]);
});

test("A run of a short period has a note on a fault that was too long before it to be simulated.", async () => {
  const late = { fromMs: 30 * 60_000, toMs: 30 * 60_000 + 10_000 };
  expect((await run(shop(3), late)).scale.notes).toEqual([
    "the fault “frozen” (db) began 29 min before the simulated period, so the backlog that it left is missing",
  ]);
  expect((await run(shop(3, "20min"), late)).scale.notes).toEqual([]);
});
