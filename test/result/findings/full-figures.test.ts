import { expect, test } from "vitest";
import { steady } from "../../ask/some-minutes.ts";
import { matching, sentencesOf } from "./claims-of.ts";

test("Answers that take many seconds are not told only as slower than one.", async () => {
  const all = await sentencesOf(`traffic: {route: ${steady(15, 1)}}
requests: {route: {does: [call: geocoder]}}
partners: {geocoder: {serviceTime: 100ms}}
faults: [{kind: grayPartner, partner: geocoder, delay: 4s, at: 20s, for: 20s}]`);
  expect(all).toContainEqual(matching(/ route requests took over 1 s, most of them over 3 s\.$/));
});

test("A partner that refuses calls above its rate limit is not called overloaded.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {login: {background: [{from: 0s, to: 23s, rate: 4/s}, {from: 23s, to: 50s, rate: 30/s}]}}
requests: {login: {does: [call: sms]}}
partners: {sms: {serviceTime: 50ms, limit: 10/s, whenFull: refuse}}`);
  expect(all).toContainEqual(matching(/^12:00:2\d sms is at its rate limit/));
});

test("Retries are a cause of a lasting outage, even if a long calm time came before it.", async () => {
  const all = await sentencesOf(
    `client: {timeout: {wifi: 2s, cellular: 2s}, retries: 1}
traffic: {route: ${steady(40, 3)}}
requests: {route: {does: [call: router]}}
services: {router: {threads: 1, queue: 200, does: [wait: 18ms]}}
faults: [{kind: grayService, service: router, slower: 4, at: 2min, for: 10s}]
budgets: [{id: up, figure: availability, min: 99%}]`,
    "to: 3min, drain: 10s",
  );
  expect(all).toContainEqual(matching(/^Cause: the retries by clients\. /));
});

test("Calls that take longer than a goal allows without any waiting are its cause.", async () => {
  const all = await sentencesOf(`traffic: {check: ${steady(15, 1)}}
requests: {check: {does: [call: kyc]}}
services: {kyc: {threads: 50, does: [logic: 1ms, wait: 300ms, call: register]}}
partners: {register: {serviceTime: 350ms}}
budgets: [{id: fast, figure: latency, step: check, clock: service, quantile: 90%, max: 500ms}]`);
  for (const what of ["350 ms that a call to register takes", "300 ms that kyc waits in a call"])
    expect(all).toContainEqual(
      matching(new RegExp(`^Cause: the ${what}\\. Without that, no check requests `)),
    );
});

test("Messages that were given up are said to be dead letters.", async () => {
  const all = await sentencesOf(`traffic: {post: ${steady(15, 1)}}
requests: {post: {does: [publish: mails]}}
partners: {smtp: {serviceTime: 10ms}}
queues: {mails: {consumers: 20, calls: smtp, retries: 0}}
faults: [{kind: grayPartner, partner: smtp, failures: 100%, at: 20s, for: 20s}]`);
  expect(all).toContainEqual(matching(/ were never handled\. They went to the dead-letter queue\.$/));
});

test("The health check that ends the harm of a bad server has its moment.", async () => {
  const all = await sentencesOf(`client: {retries: 0}
traffic: {scan: ${steady(30, 1)}}
requests: {scan: {does: [call: tickets]}}
services: {tickets: {servers: 3, threads: 20, health: {every: 5s}, does: [wait: 20ms]}}
faults: [{kind: grayService, service: tickets, servers: 1, failures: 100%, at: 10s, for: 45s}]`);
  expect(all).toContainEqual(matching(/^12:00:2\d A server of tickets fails its health checks/));
});

test("A rate of messages that the run does not reach is told with its condition.", async () => {
  const all = await sentencesOf(`traffic: {upload: ${steady(30, 1)}}
requests: {upload: {does: [call: scanner, publish: index]}}
services: {scanner: {threads: 2, queue: 5, does: [wait: 80ms]}}
queues: {index: {consumers: 2, serviceTime: 75ms}}
budgets: [{id: indexed, figure: queueAge, queue: index, max: 5s}]`);
  expect(all).toContainEqual(matching(/once all requests are answered, index receives 30\/s /));
});

test("Throttling that gets worse is told with its peak as a peak.", async () => {
  const all =
    await sentencesOf(`traffic: {page: {background: [{from: 0s, to: 1min, rate: 11/s}, {from: 30s, to: 1min, rate: 20/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 20, cores: 500m, does: [logic: 40ms]}}`);
  expect(all).toContainEqual(matching(/ throttles its servers in up to (9\d|100) % of the CFS periods$/));
});
