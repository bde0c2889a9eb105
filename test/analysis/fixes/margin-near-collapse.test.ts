import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { questioned } from "../../system/cases/ask.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const system = (rate: number, text: string, seed = "1") => `version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 2min, scale: 1/1, seed: "${seed}"}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 2min, rate: ${rate}/s}]}}
requests: {get: {does: [call: api]}}
${text}`;

/** Once the queue of db outlasts the timeout, retries keep db down. */
const STORM = `
services:
  api: {threads: 1000, cores: 4, does: [logic: 1ms, call: db], calls: {db: {timeout: 500ms, retries: 3}}}
  db: {threads: 1, cores: 1, queue: 5000, does: [logic: {exponential: 10ms}]}
budgets: [{id: up, figure: availability, min: 90%}]`;

test("A duration near a collapse keeps its margin, even if the first seed is the one that collapses.", async () => {
  const text = system(
    60,
    `${STORM}\nfaults: [{kind: grayService, service: db, slower: 3, at: 20s, for: 5s}]`,
    "2",
  );
  const { duration, findings } = await questioned(text).ask("duration");
  const scenario = scenarioOf(text, [`faults.0.for=${duration?.longestMs}ms`]);
  let collapsed = 0;
  for (let seed = 0; seed < 100; seed++)
    collapsed += Number((await run(scenario, { seed: `n${seed}` })).goals?.[0]?.isKept === false);
  expect(collapsed).toBeLessThan(5);
  expect(findings?.map(({ kind }) => kind)).toContain("tipping");
});
