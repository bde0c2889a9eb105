import { expect, test } from "vitest";
import { coldCachesUnderSuspicion } from "../../../src/analysis/changes/suspects/safeguard-suspects.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

test("A cache is only called empty if a fault has replaced its servers.", async () => {
  const scenarioWith = (fault: string) =>
    scenarioOf(`version: 1
name: cached
defaults: neutral
run: {from: 2026-01-01 12:00, to: 1min}
traffic:
  page: {background: [{from: 0s, to: 1min, rate: 100/s}]}
requests:
  page: {does: [call: web]}
services:
  web: {servers: 2, threads: 50, cores: 2, does: [call: cms], calls: {cms: {cache: {hit: 50%, entries: 300, location: server}}}}
  cms: {threads: 10, cores: 1, does: [logic: 40ms]}
faults: [${fault}]`);
  const suspectsOf = async (fault: string) =>
    coldCachesUnderSuspicion(scenarioWith(fault), await run(scenarioWith(fault)));
  expect(await suspectsOf("{kind: restartServers, service: web, at: 10s}")).toHaveLength(1);
  expect(await suspectsOf("{kind: grayService, service: web, at: 10s, for: 5s, slower: 2}")).toEqual([]);
});
