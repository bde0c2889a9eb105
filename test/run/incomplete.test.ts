import { sum } from "d3-array";
import { expect, test } from "vitest";
import { formOf } from "../../src/findings/form/form.ts";
import { outagesOf } from "../../src/result/derived/outages.ts";
import {
  availabilityOf,
  unansweredForChart,
  unansweredRequests,
} from "../../src/result/derived/unanswered.ts";
import { customStep } from "../../src/result/steps.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

/** About 40 requests and 25 messages are open at any time. */
const HEALTHY = `version: 1
name: Healthy
defaults: neutral
run: {to: 1min}
client: {retries: 0}
traffic: {pay: {background: [{rate: 50/s}]}}
requests: {pay: {does: [call: web]}}
services: {web: {servers: 2, threads: 500, does: [call: provider, publish: mails]}}
partners: {provider: {serviceTime: 800ms}}
queues: {mails: {consumers: 100, serviceTime: 500ms}}
budgets:
  - {id: strict, figure: availability, min: 99.9%}
  - {id: loose, figure: availability, min: 90%}
  - {id: rate, figure: goodput, min: 40/s}
  - {id: age, figure: queueAge, max: 30s}
`;

function interrupted(...overrides: string[]) {
  let nowMs = 0;
  return run(scenarioOf(HEALTHY, overrides), {
    progressEveryMs: 1000,
    onProgress: ({ simulatedMs }) => {
      nowMs = simulatedMs;
    },
    shouldStop: () => nowMs >= 40_000,
  });
}

const limited = () =>
  run(scenarioOf(HEALTHY), { look: ({ nowMs }) => (nowMs >= 40_000 ? "a limit" : undefined) });

test.each([
  ["an interruption", interrupted],
  ["a limit", limited],
])("after %s, open requests are no errors, and no budget has a verdict", async (_, cutShort) => {
  const result = await cutShort();
  expect(result.totals.pay?.inFlight).toBeGreaterThan(20);
  expect([unansweredRequests(result).value, sum(unansweredForChart(result, customStep("pay")))]).toEqual([
    0, 0,
  ]);
  expect([availabilityOf(result).value, outagesOf(result)]).toEqual([1, []]);
  expect(result.goals).toMatchObject(Array(4).fill({ isKept: null, value: null }));
  const { lines, timeline } = formOf(result);
  expect(lines.filter(({ count }) => count)).toEqual([]);
  expect(timeline.map(({ event }) => event)).toEqual(["over"]);
});

test("the same run meets its budgets if it is complete", async () => {
  expect((await run(scenarioOf(HEALTHY))).goals).toMatchObject(Array(4).fill({ isKept: true }));
});

test.each([
  ["has ended", "kind: loseServers, for: 10s", false],
  ["goes on", "kind: loseServers", true],
  ["goes on, and its last requests still wait for their timeout", "kind: grayService, frozen: true", true],
])("an interrupted run shows a real outage that %s", async (_, fault, isOpenEnded) => {
  const result = await interrupted(`faults=[{${fault}, service: web, servers: 2, at: 10s}]`);
  const outages = outagesOf(result);
  expect(outages).toMatchObject([{ isOpenEnded }]);
  expect(outages[0]?.toMs).toBeLessThanOrEqual(result.clock.endedMs);
});

test("requests that are open at the end of a complete run are errors", async () => {
  const result = await run(scenarioOf(HEALTHY, ["run.drain=0s"]));
  expect(unansweredRequests(result).value).toBeGreaterThan(20);
});
