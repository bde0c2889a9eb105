import { expect, test } from "vitest";
import { shedsSteadily } from "../../../../src/analysis/capacity/order/hidden-overload.ts";
import { stuckQueues } from "../../../../src/result/parts/stuck-queues.ts";
import { shopTrials } from "./order-of.ts";

test.each([
  ["drains after a spike", [17, 4, 4], []],
  ["keeps growing", [17, 12, 12], ["mails"]],
  ["grows again after a lull", [18, 2, 14], ["mails"]],
])("A queue is stuck only if it does not catch up: its backlog %s.", async (_, rates, stuck) => {
  const trials = shopTrials([
    "run.to=80s",
    `traffic.page.background=[{from: 0s, to: 40s, rate: ${rates[0]}/s}, {from: 40s, to: 70s, rate: ${rates[1]}/s}, {from: 70s, to: 80s, rate: ${rates[2]}/s}]`,
    "services.web.does=[publish: mails]",
    "queues={mails: {consumers: 1, serviceTime: 100ms, allowedLag: 1min}}",
  ]);
  expect(stuckQueues(await trials.result())).toEqual(stuck);
});

test.each([
  ["varies by chance", [0.53, 0.37, 0.52, 0.44, 0.38, 0.43, 0.61, 0.48], true],
  ["is still 0", [0, 0, 0, 0, 0, 0], false],
  ["rises all the time", [0, 0.1, 0.2, 0.3, 0.4, 0.5], false],
  ["began late", [0, 0, 0, 0.3, 0.2, 0.3], false],
])("Of a saturated part whose rejected share %s, the figures tell all or not.", (_, lost, isSteady) => {
  expect(shedsSteadily(lost)).toBe(isSteady);
});
