/** "Harmless", "no cause" and "no verdict changes" may say no more than was tried. */
import { expect, test } from "vitest";
import { numberParametersOf } from "../../src/scenario/dials.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { matching, sentencesOf } from "../result/findings/claims-of.ts";
import { answerAbout } from "./every-question.ts";
import { steady, system } from "./small-system.ts";

/** The rush leaves a backlog of requests whose users have given up. */
const RUSH = system(`
traffic:
  get:
    background: [{from: 0s, to: 60s, rate: 30/s}]
    rounds: [{name: push, at: 40s, frames: [{after: 0s, rate: 50/s}, {after: 8s, rate: 50/s}]}]
requests: {get: {timeout: 1s, does: [call: web]}}
services: {web: {threads: 1, queue: 1000, does: [logic: 25ms]}}
switches: [{name: shed, set: requests.get.admit, to: 40%}]
budgets: [{id: up, figure: availability, min: 99%}]`);

test("Half of a value is exactly half.", () => {
  const logic = numberParametersOf(scenarioOf(RUSH, [])).find(
    ({ path }) => path === "services.web.does.0.logic",
  );
  expect(logic?.times(1 / 2)?.text).toBe("12.5ms");
});

test("A switch that sheds load is tried for the time of the rush.", async () => {
  const [first] = await answerAbout(RUSH, "plan");
  expect(first).toMatch(/^What would help: the switch "shed", thrown at 12:00:40 and back at 12:00:48\./);
});

test("A fault that fails most requests of a rare kind is not called harmless.", async () => {
  const lines = await answerAbout(
    system(`
traffic: {view: ${steady(60)}, pay: ${steady(1)}}
requests: {view: {does: [call: cms]}, pay: {does: [call: cards]}}
partners: {cms: {serviceTime: 10ms}, cards: {serviceTime: 10ms}}
faults:
  - {kind: grayPartner, partner: cms, delay: 10ms, at: 5s, for: 5s}
  - {kind: grayPartner, partner: cards, failures: 100%, at: 10s, for: 45s}
budgets: [{id: up, figure: availability, min: 95%}]`),
    "plan",
  );
  expect(lines).toContain("No switch is needed for the slow partner cms alone.");
  expect(lines).toContainEqual(
    matching(/the goal “up” is met only by all requests together, not by the pay requests alone/),
  );
});

test.each(["why", "cure"] as const)(
  "The answer to %s says if a goal has too few requests to be met.",
  async (question) => {
    const lines = await answerAbout(
      system(`
traffic: {pay: ${steady(10)}}
requests: {pay: {does: [call: cards]}}
partners: {cards: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: cards, delay: 3s, at: 10s, for: 20s}]
budgets: [{id: fast, figure: latency, step: pay, max: 2s}]`),
      question,
    );
    expect(lines).toContainEqual(matching(/^A single run has too few requests to judge the goal “fast”/));
    expect(lines.join(" ")).not.toMatch(/No (cause|fix) was found|Even without/);
  },
);

test("Met goals say that health checks went on without the part that they need.", async () => {
  const [first] = await sentencesOf(`
traffic: {get: ${steady(20)}}
requests: {get: {does: [call: app]}}
services:
  app: {threads: 20, health: {needs: redis, restart: true}, does: [call: redis], calls: {redis: {timeout: 200ms, whenFailed: goOn}}}
  redis: {threads: 4, does: [logic: 1ms]}
faults: [{kind: grayService, service: redis, failures: 100%, at: 5s, for: 40s}]
budgets: [{id: up, figure: availability, min: 95%}]`);
  expect(first).toMatch(/But the simulation assumes that the health checks of app pass while redis fails/);
});
