// Keys that react to the calls of each server, compared with the same system at 1/1.
import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { sampledServices } from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import { load } from "../../scenario/small.ts";
import { errors, expectAlike, meanOf, twinsAt } from "./scaled-twins.ts";

/** Both services have room. */
const PAIR = `version: 1
name: pair
defaults: neutral
run: {to: 20s}
client: {retries: 0}
traffic: {page: {background: [{rate: 1600/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 8, cores: 4, threads: 150, choose: random, does: [logic: 1ms, call: api], calls: {api: {timeout: 1s}}}
  api: {servers: 9, cores: 2, threads: 40, queue: 40, health: {answeredBy: nobody}, does: [logic: 5ms, wait: {exponential: 10ms}]}
`;
const terms = (keys: string) => `services.web.calls.api={${keys}}`;
const fault = (keys: string, length = "12s") =>
  `faults=[{kind: grayService, service: api, ${keys}, at: 4s, for: ${length}}]`;
const BREAKER = terms("timeout: 1s, breaker: {location: server, window: 5s, probes: 3}");
const IN_A_ROW = terms("timeout: 1s, breaker: {location: server, inARow: 5}");
const passive = (keys: string) => `services.api.health.passive={${keys}}`;

test.each<[name: string, k: number, factor: number, overrides: string[]]>([
  ["a breaker in each server", 40, 1.15, [BREAKER, fault("failures: 70%")]],
  ["breakers that a short outage opens", 40, 1.15, [IN_A_ROW, fault("failures: 100%", "300ms")]],
  ["breakers that the end of a freeze opens", 40, 1.05, [IN_A_ROW, fault("servers: 1, frozen: true")]],
  ["passive checks", 40, 1.5, [passive("failures: 5, rest: 5s"), fault("servers: 2, frozen: true")]],
  [
    "nginx, which ejects servers with a full queue",
    40,
    1.15,
    [passive("rule: nginx, failures: 3, rest: 5s"), fault("slower: 3")],
  ],
  [
    "a connect timeout that frees the caller's threads",
    40,
    1.15,
    [terms("timeout: 10s, connectTimeout: 100ms"), fault("servers: 3, silent: 100%")],
  ],
  [
    "pools that keep calls away from a silent server",
    20,
    1.3,
    [terms("timeout: 1s, pool: 4, poolTo: server, whenFull: wait"), fault("servers: 1, silent: 100%")],
  ],
  ["hedges that fill a pool", 20, 1.4, [terms("timeout: 1s, hedge: 15ms, pool: 6, whenFull: fail")]],
])("A coarse scale has the errors of %s.", async (_, k, factor, overrides) => {
  const twins = await twinsAt(k, PAIR, overrides);
  expect(meanOf(twins.real, errors)).toBeGreaterThan(0.005);
  expectAlike(twins, errors, factor);
});

test("Failures far below its threshold open no breaker at a coarse scale.", async () => {
  const scenario = load(PAIR, [BREAKER, fault("failures: 20%")]);
  for (const seed of ["1", "2", "3"]) {
    const { timeline } = await run(scenario, { k: 40, seed });
    expect(timeline.filter(({ kind }) => kind === "breaker")).toEqual([]);
  }
});

test("A pool to each of many servers has all its connections at a coarse scale.", async () => {
  // 160 calls are open at once, and the callers have 800 connections.
  const scenario = load(PAIR, [
    "run.to=5s",
    "services.web.servers=2",
    terms("timeout: 1s, pool: 1, poolTo: server, whenFull: fail"),
    "services.api={servers: 400, threads: 40, does: [wait: 100ms]}",
  ]);
  expect(sampledServices(scenario, 20)).not.toContain("api");
  expect(errors(await run(scenario, { k: 20 }))).toBe(0);
});
