import { expect, test } from "vitest";
import { explain } from "../../src/analysis/after-run/explain.ts";
import { inProcess } from "../../src/analysis/execute/in-process.ts";
import { formOf } from "../../src/findings/form/form.ts";
import { judgementOf } from "../../src/findings/judgement.ts";
import { plainText } from "../../src/result/text/message.ts";
import { run } from "../../src/run/run.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

const SYSTEM = (more: string) => `version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 09:00, to: 20s, seed: "1"}
access: {servers: 24}
${more}
budgets: [{id: core, figure: availability, min: 95%}]
`;

const HOT_ROWS = SYSTEM(`sets: {count: 6}
traffic: {take: {batch: 10, background: [{from: 0s, to: 20s, rate: 2k/s}]}}
items: {seat: {count: 2k, turn: 5ms, hot: {count: 5, share: 60%}}}
requests: {take: {does: [write: seat]}}`);

const SMALL_POOLS = SYSTEM(`sets: {count: 20, logic: {servers: 4}}
traffic: {report: {background: [{from: 0s, to: 20s, rate: 360/s}]}}
requests: {report: {does: [logic: {exponential: 200ms}]}}`);

test.each([
  ["hot rows", HOT_ROWS, 40],
  ["small pools", SMALL_POOLS, 10],
])("at a scale too coarse for %s there is no verdict, but a hint at the scale to use", async (_, text, k) => {
  const { doubt } = judgementOf(await run(scenarioOf(text), { k }));
  expect(plainText(doubt?.why ?? [])).toBe(`scale 1/${k} is too coarse; use --scale 1/1`);
  expect(judgementOf(await run(scenarioOf(text))).doubt).toBeUndefined();
});

const FAILING_SET = `${SMALL_POOLS}faults: [{kind: graySet, set: set-01, failures: 100%, at: 5s}]`;

test("a run that is too coarse gives the command to use, and describes no impact", async () => {
  const scenario = scenarioOf(FAILING_SET);
  const formAt = async (k: number) =>
    formOf({ ...(await run(scenario, { k })), command: `hongbao run a.yaml --scale 1/${k} --to 20s` });
  const coarse = await formAt(10);
  expect(coarse).toMatchObject({
    lines: [{ kind: "noVerdict" }],
    timeline: [],
    commands: [{ command: "npx --no-install hongbao run a.yaml --scale 1/1 --to 20s" }],
  });
  const fine = await formAt(1);
  expect(fine.lines.map(({ kind }) => kind)).toContain("unanswered");
  expect(fine.timeline).not.toEqual([]);
});

test("no fix is searched for after a run that is too coarse", async () => {
  const read = (set: readonly string[]) => scenarioOf(FAILING_SET, [...set, "budgets.core.min=99.99%"]);
  const window = { k: 10 };
  const setup = { read, window, executor: inProcess() };
  const { search, cures } = await explain(await run(read([]), window), setup, {
    hasCauses: false,
    fixes: "some",
  });
  expect([search, cures]).toEqual([undefined, undefined]);
});
