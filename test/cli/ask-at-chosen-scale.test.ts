import { beforeEach, expect, test } from "vitest";
import type { AskResult } from "../../src/result/ask/asked.ts";
import { decodeResult } from "../../src/result/decode.ts";
import { hongbao, inSmallProject, save } from "./small-project.ts";

/** Six million requests, which get the scale 1/60. */
const TICKETS = `version: 1
name: tickets
defaults: neutral
run: {to: 60s}
client: {retries: 0}
traffic: {look: {background: [{rate: 90000/s}]}, buy: {background: [{rate: 10000/s}]}}
requests: {look: {does: [logic: 0.1ms]}, buy: {does: [write: seats]}}
items: {seats: {count: 24000, hot: {count: 240, share: 30%}}}
budgets: [{id: fast, figure: meanLatency, step: look, max: 1s}]
`;
const CLOSE = "--set budgets.fast.max=50ms";

inSmallProject();
beforeEach(() => save("tickets.yaml", TICKETS));

async function ask(words: string): Promise<AskResult> {
  const { stdout, stderr } = await hongbao(`ask tickets.yaml ${words} --json --no-report --workers 1`);
  expect(stdout, stderr).not.toBe("");
  return JSON.parse(stdout);
}

test("A question has the chosen scale of the run, also in its commands.", async () => {
  const { stdout } = await hongbao("run tickets.yaml --json --no-why --no-report");
  expect(decodeResult(stdout).scale.k).toBe(60);
  const [unchanged] = (await ask("cure --runs 4")).tries;
  expect(unchanged).toMatchObject({ k: 60, command: expect.stringContaining("--scale 1/60") });
});

test.for(["cure --runs 4", "settings"])(
  "The question %s warns of a close verdict only at a chosen scale.",
  async (question) => {
    const warns = async (options: string) => {
      const { findings = [] } = await ask(`${question} ${options}`);
      return findings.some(({ kind }) => kind === "provisional");
    };
    expect([await warns(CLOSE), await warns(`${CLOSE} --scale 1/40`), await warns("--seed 1")]).toEqual([
      true,
      false,
      false,
    ]);
  },
);
