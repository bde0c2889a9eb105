import { expect, test } from "vitest";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import { fixesOfRun } from "../../../src/analysis/fixes/fixes-of-run.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { reader } from "../ask/contradictions/examined.ts";

const system = (rate: number, more = "") => `version: 1
name: A small service
defaults: neutral
run: {from: 2026-01-01 12:00, to: "12:00:40"}
traffic: {visit: {background: [{from: "12:00", to: "12:00:40", rate: ${rate}/s}]}}
requests: {visit: {does: [call: web]}}
services: {web: {servers: 2, cores: 2, threads: 50, does: [logic: 10ms]}}
${more}
budgets: [{id: answered, figure: availability, min: 99.9%}]
`;

async function cures(text: string) {
  const own = await run(scenarioOf(text));
  return (await fixesOfRun(own, { read: reader(text), window: {}, executor: inProcess() })).cures;
}

test("a service that is far too small gets the servers that its load needs", async () => {
  // 1,600 requests a second need 16 cores: 8 servers would be saturated, and 9 are enough.
  const [cure] = await cures(system(1600));
  expect(cure).toMatchObject({ goals: ["answered"], set: ["services.web.servers=9"] });
});

test("where servers are lost, a load balancer should notice it sooner", async () => {
  const faults = 'faults: [{kind: loseServers, service: web, servers: 1, at: "12:00:05"}]';
  const [cure] = await cures(system(100, faults));
  expect(cure?.set).toEqual(["services.web.health.passive={failures: 3, rest: 30s}"]);
});

test("where passive checks are too slow to notice a lost server, health checks should come more often", async () => {
  const faults = 'faults: [{kind: loseServers, service: web, servers: 1, at: "12:00:05"}]';
  const [cure] = await cures(
    system(100, faults).replace("threads: 50", "threads: 50, health: {passive: {failures: 5000, rest: 30s}}"),
  );
  expect(cure?.set).toEqual(["services.web.health.every=2s"]);
});
