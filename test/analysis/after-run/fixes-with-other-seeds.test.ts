import { expect, test } from "vitest";
import { withUnluckySeed } from "../../../src/analysis/search/fix-with-seeds.ts";
import { seedsOf } from "../../../src/result/seeds.ts";
import { run } from "../../../src/run/run.ts";
import { evidenceWith } from "../../result/sample-result.ts";
import { explained, questioned } from "../../system/cases/ask.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { steady, system } from "../ask/small-system.ts";

test("A size that other seeds find too small is advised with more headroom.", async () => {
  const text = `version: 1
name: redis
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:03"}
client: {timeout: {wifi: 4s, cellular: 4s}, retries: 1}
traffic:
  page: {background: [{from: "20:00", to: "20:03", rate: 100/s}]}
requests:
  page: {does: [call: web]}
services:
  web:
    servers: 3
    threads: 25
    cores: 2
    does: [logic: 8ms, call: redis, {part: miss, share: 10%, does: [call: db]}]
    calls:
      redis: {timeout: 1s, whenFailed: {call: db}}
      db: {timeout: 2s, pool: 10, whenFull: wait}
  redis: {servers: 1, threads: none, cores: 1, does: [logic: 0.3ms]}
  db: {servers: 1, threads: 40, cores: 2, does: [logic: {exponential: 22ms}]}
faults:
  - {name: redis failover, kind: grayService, service: redis, silent: 100%, at: 1min, for: 25s}
budgets:
  - {id: avail, figure: availability, min: 99%}
  - {id: back, figure: recovery, fault: redis failover, max: 40s}`;
  const { cures } = await explained((set) => scenarioOf(text, set));
  for (const seed of seedsOf("1", 8)) {
    const { goals = [] } = await run(scenarioOf(text, cures?.[0]?.set), { seed });
    expect(goals.filter(({ isKept }) => isKept === false)).toEqual([]);
  }
});

/** Each lost call blocks a thread for good. About 20 calls are lost. */
const leaking = (threads: number) => `
client: {retries: 0}
traffic: {buy: ${steady(20)}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 1, threads: ${threads}, does: [call: tax]}}
partners: {tax: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: tax, silent: 10%, at: 10s, for: 10s}]
budgets: [{id: up, figure: availability, min: 90%}]`;

test("A fix whose run has a warning is tried with twenty seeds, and owns up to a seed that misses its goal.", async () => {
  const text = system(leaking(6).replace("client: {retries: 0}", ""));
  const { trials } = questioned(text);
  const fix = (threads: number) => ({
    goals: ["up"],
    set: [`services.shop.threads=${threads}`],
    evidence: evidenceWith({ unanswered: {} }),
    more: [],
  });
  expect((await withUnluckySeed(trials, fix(24), { kept: [] }))?.cure).toMatchObject({
    goals: [],
    unconfirmedGoals: ["up"],
    missedByChance: { of: 20 },
    others: [{ missed: ["up"] }],
  });
  expect(await withUnluckySeed(trials, fix(60), { kept: [] })).toBeUndefined();
});
