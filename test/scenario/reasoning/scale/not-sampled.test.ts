import { expect, test } from "vitest";
import { whyNotSampled } from "../../../../src/scenario/reasoning/scale/not-sampled.ts";
import type { ServiceSpec } from "../../../../src/scenario/services/work.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";

const PARTITIONED = `version: 1
name: partitioned
defaults: neutral
run: {to: 60s}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
traffic: {page: {background: [{rate: 2000/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 108, cores: 4, threads: 200, choose: leastBusy, does: [logic: 180ms, call: api]}
  api: {servers: 96, cores: 2, threads: 100, does: [logic: 25ms]}
faults: [{kind: cutCampuses, between: [a, b], at: 30s, for: 10s}]
`;

const isSampled = (overrides: string[]): boolean => {
  const scenario = scenarioOf(PARTITIONED, overrides);
  return whyNotSampled(scenario, scenario.services?.web as ServiceSpec) === undefined;
};

test.each([
  [[], false],
  [["services.web.choose=twoChoices"], false],
  [["services.web.choose=inTurn"], true],
  [["services.web.does=[logic: 180ms]"], true],
  [["faults=[]"], true],
])(
  "A balancer that moves load away from a partition needs whole servers: with %j, sampled is %s.",
  (set, expected) => expect(isSampled(set)).toBe(expected),
);

test("A caller with pools to each faulty server is sampled, unless others call these servers without such pools.", () => {
  const pools = [
    "faults=[{kind: loseIdc, idc: a, at: 30s}]",
    "services.web.calls.api={pool: 5, poolTo: server, whenFull: wait}",
  ];
  const direct = "requests.page.does=[call: web, call: api]";
  expect([pools, [...pools, direct], [...pools, direct, "faults=[]"]].map(isSampled)).toEqual([
    true,
    false,
    true,
  ]);
});
