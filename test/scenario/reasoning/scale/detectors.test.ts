import { expect, test } from "vitest";
import { estimateLoad } from "../../../../src/scenario/reasoning/flow/flow.ts";
import { type ShardLoad, shardLoads } from "../../../../src/scenario/reasoning/flow/shard-loads.ts";
import { ofPassiveChecks } from "../../../../src/scenario/reasoning/scale/detectors.ts";
import { ofMasks } from "../../../../src/scenario/reasoning/scale/masks.ts";
import { scaleLimits } from "../../../../src/scenario/reasoning/scale/scale-notes.ts";
import type { ServiceSpec } from "../../../../src/scenario/services/work.ts";
import { web } from "../../web.ts";

const fault = (keys: string) => `faults=[{at: 10s, kind: ${keys}}]`;
const breaker = (keys: string) => `services.web.calls.api.breaker={location: server, ${keys}}`;
const OUTAGE = fault("grayService, service: api, failures: 100%, for: 400ms");

test.each<[name: string, k: number, overrides: string[]]>([
  ["a short window", 20, [breaker("window: 480ms"), OUTAGE]],
  ["a short pause", 25, [breaker("open: 200ms"), OUTAGE]],
  ["failures in a row, and a short outage", 50, [breaker("inARow: 5"), OUTAGE]],
])("At 1,000 calls a second, breakers with %s allow 1/%i.", (_, k, overrides) => {
  const pair = [
    "services.web={servers: 4, threads: 500, does: [call: api]}",
    "services.api={servers: 200, threads: 100, does: [wait: 10ms]}",
  ];
  const limits = scaleLimits(web(...pair, ...overrides)).filter(([cause]) =>
    cause.includes("circuit breakers"),
  );
  expect(Math.min(...limits.flatMap(([, ks]) => ks))).toBeCloseTo(k);
});

test.each([
  ["loseIdc", 1, 416],
  ["isolateCampus", 1, 5],
  ["isolateCampus", 30, 416],
])("With %s, nginx that ejects a server after %i failures allows 1/%i.", (kind, failures, k) => {
  // Each data centre has 20 open calls.
  const scenario = web(
    "regions=[{id: eu, users: 100%, campuses: [a, b]}]",
    `services.web={servers: 8, threads: 100, health: {passive: {rule: nginx, failures: ${failures}}}, does: [wait: 40ms]}`,
    fault(`${kind}, idc: a`),
  );
  const [shard] = shardLoads(scenario, estimateLoad(scenario), "web");
  const limits = ofPassiveChecks(scenario, scenario.services?.web as ServiceSpec, shard as ShardLoad);
  expect(Math.abs(Math.min(...limits) - k)).toBeLessThan(1);
});

/** Each set gets 240 new orders a second. */
const SETS = [
  "sets.count=4",
  "traffic.get.background=[{rate: 960/s}]",
  "requests.get.home=new",
  "services.web={shards: sets, servers: 40, threads: 100, does: [write: 1]}",
];
const WRITES = ["traffic.put={background: [{rate: 2880/s}]}", "requests.put={does: [write: 1]}"];
const DEAD_SET = fault("setDatabaseDown, set: set-01");

test.each<[name: string, k: number, overrides: string[]]>([
  ["no fault", 60, []],
  ["a dead set", 20, [DEAD_SET]],
  ["a set that fails some calls", 5, [fault("graySet, set: set-01, failures: 20%")]],
  ["other writes that meet the fault", 80, [DEAD_SET, ...WRITES]],
  ["other writes that do not", 5, [fault("grayService, service: web, cell: set-01, slower: 5"), ...WRITES]],
  ["many quick probes", 12, [DEAD_SET, "sets.health={open: 1s, probes: 10/s, successes: 10}"]],
])("The masking of sets with %s allows 1/%i.", (_, k, overrides) => {
  expect(Math.min(...ofMasks(web(...SETS, ...overrides)))).toBeCloseTo(k);
});
