import { expect, test } from "vitest";
import { questioned } from "./every-question.ts";

/** Retries keep auth down after its fault: always with 3 servers, and in most runs with 5. */
const login = (servers: number) => `
version: 1
name: Login
defaults: neutral
run: {from: 2026-11-27 10:00, to: "10:03"}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic: {login: {background: [{from: 0s, to: 3min, rate: 30/s}]}}
requests: {login: {does: [call: gw]}}
services:
  gw: {servers: 2, threads: 100, cores: 2, does: [logic: 3ms, call: auth], calls: {auth: {timeout: 1s, retries: 2}}}
  auth: {servers: ${servers}, threads: 2, cores: 2, queue: 100, does: [logic: {lognormal: {median: 100ms, p99: 250ms}}]}
faults: [{kind: grayService, service: auth, slower: 3, at: 40s, for: 15s}]
switches: [{name: shed, set: access.admit, to: 30%}]
budgets: [{id: avail, figure: availability, min: 70%}]`;

test("A plan does not judge switches by a lucky run, but by a run that needs them.", async () => {
  const { ask, refuted } = questioned(login(5));
  const answer = await ask("plan");
  expect(answer.headline).toMatch(
    /^The scenario misses the goal “avail” in \d+ of 20 runs\. .+ --seed=1\/\d+\.$/,
  );
  expect(answer.told[0]).toMatch(/^What would help: .*shed/);
  expect(answer.told.join()).not.toContain("Do not use");
  expect(await refuted(answer)).toEqual([]);
}, 300_000);

test("A switch stays on for longer if that gives operators time to react.", async () => {
  const { ask, refuted } = questioned(login(3));
  const answer = await ask("plan");
  expect(answer.headline).toContain("thrown at 10:00:40 and back at 10:01:15");
  expect(answer.told[0]).toMatch(/throw the switch by 10:0(0:5|1:0)\d\.$/);
  expect(await refuted(answer)).toEqual([]);
}, 300_000);
