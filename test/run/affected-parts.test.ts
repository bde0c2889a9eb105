import { expect, test } from "vitest";
import { faultFreeWindowFilter } from "../../src/result/parts/whole.ts";
import { runWeb } from "./web-system.ts";

test.each([
  ["100s", 0.5],
  ["5s", 0.25],
])("a blast radius counts only the sets that have joined, here at %s", async (at, radius) => {
  const { result } = await runWeb(
    "services.web.does=[write: 1]",
    `sets={count: 2, joins: [{at: ${at}, count: 2}]}`,
    "faults=[{kind: setDatabaseDown, set: set-00, at: 20s, for: 20s}]",
    "budgets=[{id: radius, figure: blastRadius, of: sets, max: 30%}]",
  );
  expect(result.goals?.[0]?.value).toBe(radius);
});

test("the time after a rolling update counts for the headroom", async () => {
  const { result } = await runWeb(
    "services.web.start.takes=2s",
    "faults=[{kind: restartServers, service: web, at: 20s}]",
  );
  expect([2, 10].map((window) => faultFreeWindowFilter(result)?.(window))).toEqual([false, true]);
});

test("a saturated item explains only the miss of requests that visit sets", async () => {
  const { result } = await runWeb(
    "access.blocking=false",
    "items.seat={count: 1, turn: 100ms, stock: 100000}",
    "requests.buy={does: [take: seat]}",
    "traffic.buy={background: [{rate: 20/s}]}",
    "faults=[{kind: loseServers, service: web, at: 30s, for: 30s}]",
    "budgets=[{id: go, figure: availability, steps: [go], min: 99%}, {id: buy, figure: availability, steps: [buy], min: 99%}]",
  );
  expect(result.goals?.map(({ miss }) => miss?.periods[0]?.full?.[0]?.family)).toEqual([undefined, "items"]);
});
