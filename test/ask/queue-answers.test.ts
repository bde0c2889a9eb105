import { expect, test } from "vitest";
import { hasNoHeadroom, headroomByPart } from "../../src/result/parts/headroom.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { matching } from "../result/findings/claims-of.ts";
import { answerAbout, questioned } from "./every-question.ts";
import { steady, system } from "./small-system.ts";

const overloaded = (terms: string) =>
  system(`
traffic: {event: ${steady(22)}}
requests: {event: {does: [publish: events]}}
queues: {events: {consumers: 4, serviceTime: 200ms, ${terms}}}
budgets: [{id: lag, figure: queueAge, queue: events, max: 10min}]`);

test("An overloaded queue that spills messages to disks gets no verdict.", async () => {
  const { goals } = await run(scenarioOf(overloaded("depthMax: 50")));
  expect(goals).toMatchObject([{ isKept: null, unsettled: matching(/grows without limit/) }]);
});

test("Too few consumers are a cause, even if there are no partitions for more of them.", async () => {
  const [, cause] = await answerAbout(overloaded("partitions: 4"), "why");
  expect(cause).toMatch(/^Cause: too few consumers of events.* consumers and partitions/);
});

const LOSING = system(`
traffic: {pay: ${steady(2)}}
requests: {pay: {does: [publish: receipts]}}
partners: {smtp: {serviceTime: 50ms}}
queues: {receipts: {consumers: 2, calls: smtp, retries: 2, retryPause: 1s}}
faults: [{kind: grayPartner, partner: smtp, failures: 100%, at: 10s, for: 40s}]
budgets: [{id: up, figure: availability, min: 90%}]`);

test("An answer warns of lost messages that no goal counts.", async () => {
  const { ask, refuted } = questioned(LOSING);
  const answer = await ask("why");
  expect(answer.tone).toBe("warn");
  expect(answer.headline).toMatch(/\d+ messages in the queue receipts .+ dead-letter queue/);
  expect(await refuted(answer)).toEqual([]);
});

test("Idle consumers whose calls fail are not saturated.", async () => {
  const full = headroomByPart(await run(scenarioOf(LOSING))).filter(hasNoHeadroom);
  expect(full.map(({ load }) => load.name)).not.toContain("receipts");
});
