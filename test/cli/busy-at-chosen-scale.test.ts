import { beforeEach, expect, test } from "vitest";
import type { AskResult } from "../../src/result/ask/asked.ts";
import { decodeResult } from "../../src/result/decode.ts";
import { hongbao, inSmallProject, save } from "./small-project.ts";

/** Six million requests, which get the scale 1/60. The slow database makes the hot rows busy, and they then need 1/40. */
const TICKETS = `version: 1
name: tickets
defaults: neutral
run: {to: 60s}
client: {retries: 0}
traffic: {look: {background: [{rate: 90000/s}]}, buy: {background: [{rate: 10000/s}]}}
requests: {look: {does: [logic: 0.1ms]}, buy: {does: [write: seats]}}
items: {seats: {count: 24000, hot: {count: 240, share: 30%}}}
faults: [{kind: slowDatabase, set: set-00, factor: 30, at: 10s, for: 15s}]
budgets: [{id: fast, figure: meanLatency, step: look, max: 1s}]
`;
const HEALTHY = "--set faults.0.factor=1.1";
const CLOSE = "--set budgets.fast.max=50ms";

inSmallProject();
beforeEach(() => save("tickets.yaml", TICKETS));

async function ask(words: string): Promise<AskResult> {
  const { stdout, stderr } = await hongbao(`ask tickets.yaml ${words} --json --no-report --workers 1`);
  expect(stdout, stderr).not.toBe("");
  return JSON.parse(stdout);
}

const SCALES = [
  ["busy", "--seed 1", 40],
  ["idle", HEALTHY, 60],
] as const;

test.for(SCALES)(
  "With %s hot rows, a question has the scale of the run, also in its commands.",
  async ([, options, k]) => {
    const { stdout } = await hongbao(`run tickets.yaml ${options} --json --no-why --no-report`);
    expect(decodeResult(stdout).scale.k).toBe(k);
    const [unchanged] = (await ask(`cure --runs 4 ${options}`)).tries;
    expect(unchanged).toMatchObject({ k, command: expect.stringContaining(`--scale 1/${k}`) });
  },
);

test.for(SCALES)("With %s hot rows, a trace follows the run that counts.", async ([, options, k]) => {
  const trace = `trace tickets.yaml --step buy --at 1s ${options}`;
  const chosen = await hongbao(trace);
  expect([chosen.code, chosen.stdout]).toEqual([0, (await hongbao(`${trace} --scale 1/${k}`)).stdout]);
});

test("A trace keeps a stated scale, although a component becomes busy.", async () => {
  const at = async (k: number) =>
    (await hongbao(`trace tickets.yaml --step buy --at 1s --scale 1/${k}`)).stdout;
  expect(await at(60)).not.toBe(await at(40));
});

test.for(["cure --runs 4", "settings"])(
  "The question %s warns of a close verdict only at a chosen scale.",
  async (question) => {
    const warns = async (options: string) => {
      const { findings = [] } = await ask(`${question} ${HEALTHY} ${options}`);
      return findings.some(({ kind }) => kind === "provisional");
    };
    expect([await warns(CLOSE), await warns(`${CLOSE} --scale 1/40`), await warns("--seed 1")]).toEqual([
      true,
      false,
      false,
    ]);
  },
);
