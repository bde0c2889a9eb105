import { expect, test } from "vitest";
import { hasHiddenOverload, shedsSteadily } from "../../../../src/analysis/capacity/order/hidden-overload.ts";
import { saturatedAtEndText } from "../../../../src/findings/run/saturated-at-end.ts";
import { stuckQueues } from "../../../../src/result/parts/stuck-queues.ts";
import type { Scenario } from "../../../../src/scenario/scenario.ts";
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

/** A spike leaves 1,200 messages, and consumers process 20 a second. The oldest message gets older almost until the end. */
const afterSpike = (lastRate: number) => [
  "run.to=110s",
  `traffic.page.background=[{from: 0s, to: 20s, rate: 10/s}, {from: 20s, to: 50s, rate: 60/s}, {from: 50s, to: 110s, rate: ${lastRate}/s}]`,
  "services.web.does=[publish: mails]",
];
const OWN_WORK = ["queues={mails: {consumers: 1, serviceTime: 50ms, allowedLag: 5min}}"];
const CALLED_SERVICE = [
  "services.mailer={servers: 1, cores: 1, threads: 4, does: [logic: 50ms]}",
  "queues={mails: {consumers: 4, calls: mailer, allowedLag: 5min}}",
];
const CALLED_POOL = [
  "partners={smtp: {serviceTime: 100ms}}",
  "services.mailer={servers: 1, threads: 20, does: [call: smtp], calls: {smtp: {pool: 2, whenFull: wait}}}",
  "queues={mails: {consumers: 8, calls: mailer, allowedLag: 5min}}",
];
const OTHER_CALLERS = [
  "services.mailer.threads=2000",
  "requests.print={does: [call: mailer]}",
  "traffic.print={background: [{from: 85s, to: 110s, rate: 24/s}]}",
];

test.each([
  ["A queue that drains is not overloaded.", [...afterSpike(10), ...OWN_WORK], false],
  ["A queue that receives as much as it processes is overloaded.", [...afterSpike(20), ...OWN_WORK], true],
  [
    "An ordered queue is overloaded while its oldest message gets older.",
    [...afterSpike(10), ...OWN_WORK, "queues.mails.order=user"],
    true,
  ],
  [
    "The service behind a queue that drains is not overloaded.",
    [...afterSpike(10), ...CALLED_SERVICE],
    false,
  ],
  ["The service behind a queue that grows is overloaded.", [...afterSpike(24), ...CALLED_SERVICE], true],
  ["The pool behind a queue that drains is not overloaded.", [...afterSpike(10), ...CALLED_POOL], false],
  [
    "The service behind a queue is overloaded if its other callers need more than it has.",
    [...afterSpike(0), ...CALLED_SERVICE, ...OTHER_CALLERS],
    true,
  ],
])("%s", async (_, overrides, isOverloaded) => {
  const trials = shopTrials(overrides);
  const result = await trials.result();
  expect(hasHiddenOverload(trials.scenarioAt([]) as Scenario, result)).toBe(isOverloaded);
  expect(saturatedAtEndText(result) !== undefined).toBe(isOverloaded);
});

test.each([
  ["varies by chance", [0.53, 0.37, 0.52, 0.44, 0.38, 0.43, 0.61, 0.48], true],
  ["is still 0", [0, 0, 0, 0, 0, 0], false],
  ["rises all the time", [0, 0.1, 0.2, 0.3, 0.4, 0.5], false],
  ["began late", [0, 0, 0, 0.3, 0.2, 0.3], false],
])("Of a saturated part whose rejected share %s, the figures tell all or not.", (_, lost, isSteady) => {
  expect(shedsSteadily(lost)).toBe(isSteady);
});
