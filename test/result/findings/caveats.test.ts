/** No warning hides another one, and no outage hides another one. */

import { expect, test } from "vitest";
import { answerAbout, questioned } from "../../ask/every-question.ts";
import { rush, steady, system } from "../../ask/small-system.ts";
import { matching, sentencesOf } from "./claims-of.ts";

const UP = "budgets: [{id: up, figure: availability, min: 99%}]";

test("A saturated service does not hide unanswered requests that no goal covers.", async () => {
  const lines = await answerAbout(
    system(`traffic: {api: ${steady(60)}}
requests: {api: {does: [call: web]}}
services: {web: {threads: 60, overload: {kind: tokenBucket, rate: 15/s}, does: [logic: 5ms]}}
budgets: [{id: errors, figure: failed, max: 1%}]`),
    "cure",
  );
  expect(lines).toContainEqual(
    matching(/no goal on availability covers them\. Also, at the end, web was at its admission limit/),
  );
});

test.each([
  [2, true],
  [0, false],
])(
  "With %i retries, met goals have a warning only if an optional call never recovers.",
  async (retries, isWarned) => {
    const [first = ""] = await sentencesOf(`traffic: {page: ${steady(20)}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 80, does: [call: tips], calls: {tips: {timeout: 300ms, retries: ${retries}, whenFailed: goOn}}}
  tips: {threads: 4, cores: 2, queue: 500, does: [logic: 60ms]}
faults: [{kind: grayService, service: tips, slower: 4, at: 10s, for: 5s}]
${UP}`);
    expect(first.includes("most calls from web to tips still failed at the end, 45 s after the fault")).toBe(
      isWarned,
    );
  },
);

const hot = (rate: number) => `traffic: {track: ${steady(rate)}}
requests: {track: {does: [publish: events]}}
queues: {events: {partitions: 6, consumers: {all: 6}, readBy: owner, largest: 35%, serviceTime: 120ms}}
${UP}`;

test("A hot partition has a warning only if it keeps its consumer busy.", async () => {
  expect(await sentencesOf(hot(18))).toContainEqual(matching(/the hot partition of events was saturated/));
  expect(await sentencesOf(hot(12))).not.toContainEqual(matching(/the hot partition of events was/));
});

test("The answer on recovery names the queue that is overloaded without any fault.", async () => {
  const fault = "faults: [{kind: stopConsumers, queue: events, at: 20s, for: 5s}]";
  expect(await answerAbout(system(`${hot(22)}\n${fault}`), "edge")).toContainEqual(
    matching(/too much for the queue events,/),
  );
});

test("An action on another service leaves a harmful scale-down without a verdict.", async () => {
  const { goals } = await questioned(
    system(`traffic: {get: ${steady(40)}}
requests: {get: {does: [call: api, call: log]}}
services:
  api: {servers: 8, threads: 4, cores: 1, scaling: {by: cores, target: 70%, min: 2, max: 10}, does: [logic: 10ms, wait: 300ms]}
  log: {threads: 9, does: [logic: 1ms]}
actions: [{set: services.log.servers, to: 2, at: 5s}]
${UP}`),
  ).trials.result();
  expect(goals?.[0]?.unsettled).toMatch(/^api needs the threads of 4 servers/);
});

test("Requests that always time out hide no short outage, and have a cause.", async () => {
  const lines = await sentencesOf(`client: {retries: 0}
traffic: {api: ${steady(30)}, admin: ${steady(1)}}
requests: {api: {does: [call: web]}, admin: {does: [call: ldap]}}
partners: {ldap: {serviceTime: 3s, timeout: 2s}}
services: {web: {servers: 2, threads: 20, does: [logic: 20ms]}}
faults: [{kind: loseServers, service: web, servers: 1, at: 31s, for: 3s}]
${UP}`);
  expect(lines[0]).toMatch(/ api requests went unanswered\..* all admin requests went unanswered/);
  expect(lines).toContainEqual(matching(/^Cause: the time-out of 2 s for calls to ldap/));
});

test("Equal bursts are one cause.", async () => {
  const rounds = [10, 25, 40].map(
    (at) => `{name: timer${at}, at: ${at}s, frames: [{after: 0s, rate: 100/s}, {after: 2s, rate: 100/s}]}`,
  );
  const lines = await sentencesOf(`client: {retries: 0}
traffic: {sync: {background: [{from: 0s, to: 60s, rate: 4/s}], rounds: [${rounds}]}}
requests: {sync: {does: [call: hub]}}
services: {hub: {threads: 4, queue: 10, does: [logic: 100ms]}}
${UP}`);
  expect(lines.filter((line) => line.startsWith("Cause"))).toEqual([
    matching(/^Cause: the 3 bursts .* Without them, all /),
  ]);
});

const frozen = (
  patience: string,
) => `client: {retries: 0, timeout: {wifi: ${patience}, cellular: ${patience}}}
traffic: {get: ${steady(10)}}
requests: {get: {does: [call: pg]}}
services: {pg: {threads: 500, does: [logic: 10ms]}}
faults: [{kind: grayService, service: pg, frozen: true, at: 10s, for: 25s}]`;

test("A standstill that all clients sit out misses a goal on recovery, and adds a warning to other goals.", async () => {
  const back = "budgets: [{id: back, figure: recovery, fault: grayService, max: 10s}]";
  expect(await sentencesOf(`${frozen("40s")}\n${back}`)).toContainEqual(matching(/^Goal missed: back/));
  expect(await sentencesOf(`${frozen("40s")}\n${UP}`)).toContainEqual(
    matching(/get requests had to wait: no answer came for 2\d s\.$/),
  );
});

test("A standstill that most clients sit out is not told as a partial outage.", async () => {
  const [first] = await sentencesOf(`${frozen("18s")}\n${UP}`);
  expect(first).toMatch(/ to (\S+), .+ Most other .+ were kept waiting until \1\./);
});

test.each([
  ["slower: 3", true],
  ["failures: 100%", false],
])("A burst during the fault “%s” is a cause only if the fault needs it.", async (how, isCause) => {
  const lines = await sentencesOf(`client: {retries: 0}
traffic: {get: ${rush(10, 40)}}
requests: {get: {does: [call: web]}}
services: {web: {threads: 4, queue: 20, does: [logic: 50ms]}}
faults: [{kind: grayService, service: web, ${how}, at: 25s, for: 10s}]
${UP}`);
  expect(lines.some((line) => line.startsWith("Cause: the burst"))).toBe(isCause);
});
