import { expect, test } from "vitest";
import { headline } from "../../../src/answer/findings/headline.ts";
import { peakOf } from "../../../src/answer/first/peak.ts";
import { renderReport } from "../../../src/report/report.ts";
import { plainText } from "../../../src/result/message.ts";
import { customStep } from "../../../src/result/steps.ts";
import { steady } from "../../ask/some-minutes.ts";
import { matching, resultOf, sentencesOf } from "./claims-of.ts";

const textsOf = ({ findings }: { findings: { text: string }[] }) => findings.map(({ text }) => text);

test("A goal on the age of messages says why it is met beside late messages.", async () => {
  const all = await sentencesOf(
    `traffic:
  upload: {background: [{from: 0s, to: 3min, rate: 5/s}, {from: 40s, to: 90s, rate: 15/s}]}
requests: {upload: {does: [logic: 20ms, publish: thumbs]}}
queues: {thumbs: {consumers: 40, serviceTime: {lognormal: {median: 1s, p99: 15s}}}}
budgets: [{id: soon, figure: queueAge, queue: thumbs, max: 10s}]`,
    "to: 3min",
  );
  expect(all).toContainEqual(
    matching(
      / not handled within 10 s\. The goal “soon” is met anyway, because it counts only the wait for a consumer\.$/,
    ),
  );
});

test("A report compares fixes that save lost messages by these, not by a count that they raise.", async () => {
  const result = await resultOf(
    `traffic: {order: ${steady(30)}}
requests: {order: {does: [logic: 10ms, publish: mails]}}
queues: {mails: {consumers: 8, calls: ses}}
partners: {ses: {serviceTime: 200ms, limit: 35/s, whenFull: refuse}}
faults: [{kind: stopConsumers, queue: mails, at: 40s, for: 40s}]
budgets: [{id: soon, figure: queueAge, queue: mails, max: 30s}]`,
    "to: 3min",
  );
  expect(renderReport(result)).toContain(">Messages missing at the end<");
}, 60_000);

test("A small outage that misses a goal of its own has its time, and the headline does not blame the large one for it.", async () => {
  const result = await resultOf(
    `traffic: {browse: ${steady(50)}, pay: ${steady(10)}}
client: {retries: 1}
requests: {browse: {does: [call: recs]}, pay: {does: [call: psp]}}
services: {recs: {servers: 2, cores: 2, threads: 20, does: [logic: 15ms]}}
partners: {psp: {serviceTime: 300ms}}
faults:
  - {kind: grayService, service: recs, failures: 100%, at: 40s, for: 30s}
  - {kind: grayPartner, partner: psp, failures: 50%, at: 2min, for: 40s}
budgets:
  - {id: browsing, figure: availability, steps: [browse], min: 99.5%}
  - {id: paying, figure: availability, steps: [pay], min: 99.5%}`,
    "to: 3min",
  );
  expect(textsOf(result)[0]).toMatch(/ browse requests went unanswered\. From 12:02:0\d .+ pay requests /);
  expect(plainText(headline(result))).toMatch(/^Mostly because /);
}, 60_000);

test("A rate limiter that a burst runs into is a cause, too.", async () => {
  const all = await sentencesOf(`traffic:
  api: {background: [{from: 0s, to: 1min, rate: 40/s}, {from: 20s, to: 40s, rate: 60/s}]}
requests: {api: {does: [call: gw]}}
services:
  gw: {servers: 2, cores: 2, threads: 50, overload: {kind: tokenBucket, rate: 30/s, burst: 30}, does: [logic: 2ms]}
budgets: [{id: up, figure: availability, min: 99.5%}]`);
  expect(all).toContainEqual(matching(/^Cause: the rate limit of gw\. /));
  expect(all).toContainEqual(matching(/ gw is at its admission limit$/));
});

test("A standby that is too small is a cause, too.", async () => {
  const all = await sentencesOf(`traffic: {sms: ${steady(30, 1)}}
requests: {sms: {does: [call: app]}}
services:
  app:
    threads: 200
    does: [logic: 5ms, call: main]
    calls: {main: {timeout: 1s, whenFailed: {call: spare}}, spare: {timeout: 2s}}
partners: {main: {serviceTime: 150ms}, spare: {serviceTime: 400ms, connections: 6}}
faults: [{kind: grayPartner, partner: main, silent: 100%, at: 10s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99.5%}]`);
  expect(all).toContainEqual(matching(/^Cause: too few connections to spare\. /));
});

test("A full queue that refuses requests is a cause, too.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {event: ${steady(20, 1)}}
requests: {event: {does: [publish: hooks]}}
partners: {crm: {serviceTime: 200ms}}
queues: {hooks: {consumers: 12, calls: crm, depthMax: 100, whenFull: refuse, allowedLag: 1min}}
faults: [{kind: grayPartner, partner: crm, delay: 2s, at: 10s, for: 25s}]
budgets: [{id: up, figure: availability, min: 99.5%}]`);
  expect(all).toContainEqual(matching(/^Cause: the length limit of the queue hooks\. /));
});

test("Health checks that let a failing server back in are not said to have noticed it for good.", async () => {
  const all = await sentencesOf(
    `client: {retries: 0}
traffic: {page: ${steady(60)}}
requests: {page: {does: [call: api]}}
services: {api: {servers: 5, cores: 2, threads: 30, does: [logic: 20ms]}}
faults: [{kind: grayService, service: api, servers: 1, failures: 60%, at: 10s}]`,
    "to: 3min",
  );
  expect(all).toContainEqual(matching(/its health checks notice only on and off$/));
}, 60_000);

test("A rush that lasts for most of a run is a peak, and a steady load is told by its usual rate.", async () => {
  const peakWith = async (more: string) =>
    peakOf(
      await resultOf(`traffic: {page: {background: [{from: 0s, to: 1min, rate: 30/s}${more}]}}
requests: {page: {does: [logic: 1ms]}}`),
      customStep("page"),
    );
  expect((await peakWith(", {from: 20s, to: 1min, rate: 60/s}")).isFlat).toBe(false);
  const { isFlat, rate, usualRate } = await peakWith("");
  expect(isFlat).toBe(true);
  expect(usualRate.value).toBeLessThan(rate.value);
});

test("An outage of rare requests ends with its last losses, although its last seconds have fewer.", async () => {
  const result = await resultOf(`client: {retries: 0}
traffic: {pay: ${steady(20, 1)}}
requests: {pay: {does: [call: psp]}}
partners: {psp: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: psp, failures: 60%, at: 10s, for: 20s}, {kind: grayPartner, partner: psp, failures: 25%, at: 30s, for: 4s}]`);
  expect(textsOf(result)[0]).toMatch(/^From 12:00:10 to 12:00:3[45], /);
});
