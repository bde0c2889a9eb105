import { expect, test } from "vitest";
import { answerAbout, questioned } from "./every-question.ts";
import { steady, system } from "./small-system.ts";

const OFFICE = system(`
traffic: {edit: {closed: {clients: 6, think: 2s}}}
requests: {edit: {does: [call: app]}}
services: {app: {threads: 8, does: [logic: 20ms]}}
faults: [{kind: grayService, service: app, silent: 100%, at: 20s, for: 20s}]`);

test("A system has not recovered while its few closed clients all wait for lost answers.", async () => {
  const text = (await answerAbout(OFFICE, "edge")).join("\n");
  expect(text).not.toMatch(/(The|current load, the) system recovers even if/);
  expect(text).toContain("Edit requests have no time-out, so they wait forever for a lost answer.");
  expect((await answerAbout(OFFICE.replace("for: 20s", "for: 8s"), "cure"))[0]).toContain(
    "a time-out of 12 s for edit requests",
  );
});

const shop = (consumers: number, budgets = "") =>
  system(`
traffic: {buy: ${steady(17)}}
requests: {buy: {does: [call: web]}}
services: {web: {threads: 50, does: [wait: 20ms, publish: mail]}}
queues: {mail: {consumers: ${consumers}, serviceTime: 180ms}}
faults: [{kind: grayService, service: web, slower: 50, at: 20s, for: 20s}]
${budgets}`);

test("A queue that is slightly overloaded anyway is named, and not taken for chance or for a recovery.", async () => {
  const [headline] = await answerAbout(shop(3), "edge");
  expect(headline).toContain("it would be too much for the queue mail, even without any fault");
});

test("An answer says so if a goal that only warns sets its limit.", async () => {
  const { ask, refuted } = questioned(
    shop(9, "budgets: [{id: fast, figure: latency, step: buy, quantile: 90%, max: 800ms, severity: warn}]"),
  );
  const answer = await ask("duration");
  expect(answer.told).toContain(
    "Missing the goal “fast” is only a warning. For the limit of the other goals, add --set budgets.fast.severity=off",
  );
  expect(await refuted(answer)).toEqual([]);
});

test("Faster health checks with a few more servers come before twice the servers.", async () => {
  const [headline] = await answerAbout(
    system(`
traffic: {read: ${steady(100)}}
requests: {read: {timeout: 4s, does: [call: web]}}
services: {web: {servers: 4, threads: 16, cores: 1, queue: 100, does: [logic: 27ms]}}
faults: [{kind: loseServers, service: web, servers: 2, at: 10s, for: 45s}]
budgets: [{id: reads, figure: availability, min: 92%}]`),
    "cure",
  );
  expect(headline).toMatch(/health checks .+ Second, 5 servers of web instead of 4\./);
});
