import { beforeEach, expect, test } from "vitest";
import { checkReportSchema } from "../../src/analysis/check/check-report.ts";
import { inProcess } from "../../src/analysis/execute/in-process.ts";
import type { Task } from "../../src/analysis/execute/task.ts";
import { BACKEND, type Backend } from "../../src/cli/backend.ts";
import { main } from "../../src/cli/main.ts";
import { scaleOf } from "../../src/cli/subject.ts";
import { commandOn, provisionalGoals } from "../../src/findings/first-screen/next-question.ts";
import { decodeResult } from "../../src/result/decode.ts";
import { fakeTerminal } from "./fake-terminal.ts";
import { inSmallProject, save, textOf } from "./small-project.ts";

/** Six million requests, which get the scale 1/60. Their mean latency is about 140 ms. */
const LARGE = `version: 1
name: large
defaults: neutral
run: {to: 60s}
client: {retries: 0}
traffic: {get: {background: [{rate: 100000/s}]}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 100000, threads: 50, does: [wait: 100ms]}}
budgets: [{id: fast, figure: meanLatency, step: get, max: 1s, maxIncrease: 50%}]
`;
/** Its queue is so quiet that a fault of it needs 1/1. */
const WITH_QUEUE = `${LARGE.replace("[call: web]", "[call: web, {part: some, share: 0.0003%, does: [publish: jobs]}]")}queues: {jobs: {consumers: 10, serviceTime: 1ms}}\n`;
const CLOSE = "--set budgets.fast.max=165ms";

inSmallProject();
beforeEach(() => save("large.yaml", LARGE));

/** To keep the tests short, each run is simulated at this scale, whatever scale it asks for. */
const TEST_K = 4000;

/** Runs a command, and returns the scales of its runs in their order. */
async function hongbao(line: string) {
  const tasks: Task[] = [];
  const executor: Backend["executor"] = async () => ({
    close: async () => {},
    execute: async (asked, options) => {
      tasks.push(...asked);
      return inProcess().execute(
        asked.map((task) => ({ ...task, k: TEST_K })),
        options,
      );
    },
  });
  const terminal = fakeTerminal();
  const code = await main(line.split(" "), terminal, { executor });
  return {
    code,
    tasks,
    scales: [...new Set(tasks.map((task) => scaleOf(task.scenario, task)))],
    ...terminal.printed,
  };
}

async function check(options = "") {
  const ran = await hongbao(`check large.yaml --json --no-why ${options}`.trim());
  expect(ran.stdout, ran.stderr).not.toBe("");
  const [scenario] = checkReportSchema.parse(JSON.parse(ran.stdout)).scenarios;
  return { ...ran, scenario };
}

test("A check of a large file chooses a scale, and confirms its verdicts with one run at 1/1.", async () => {
  const { code, scales, tasks, scenario } = await check();
  expect([code, scales, scenario?.k]).toEqual([0, [60, 1], 60]);
  expect(tasks.filter(({ k }) => k === 1).map(({ seed }) => seed)).toEqual(["1"]);
  expect(scenario?.chosenScale).toEqual({ k: 60, close: [], exactRuns: 1 });
  expect(scenario?.verdicts).toMatchObject([{ verdict: "pass", isConfirmed: true }]);
});

test.for([
  ["--scale 1/60", 60],
  ["--set run.scale=1/1", 1],
] as const)("The stated scale of %s is neither replaced nor confirmed.", async ([option, k]) => {
  const { scales, scenario } = await check(`${CLOSE} ${option}`);
  expect([scales, scenario?.chosenScale]).toEqual([[k], undefined]);
});

test("A failure that needs 1/1 is named by a survey, but run by the gate.", async () => {
  save("large.yaml", `${WITH_QUEUE}failures: {contain: [consumer/jobs/down]}`);
  const survey = await hongbao("ask large.yaml failures --only consumer/jobs/down --json");
  const { rows, notRun } = JSON.parse(survey.stdout).failures;
  expect([survey.code, rows, notRun]).toMatchObject([3, [], [{ needs: { k: 1 } }]]);
  expect((await check()).scenario?.failures?.verdicts[0]?.runs).toBe(3);
});

test("Both sides of a comparison share the scale that the smaller side allows, or that one side states.", async () => {
  const scalesWith = async (change: string) => (await hongbao(`compare large.yaml --b ${change}`)).scales;
  expect(await scalesWith("traffic.load=0.5")).toEqual([30, 1]);
  expect(await scalesWith("run.scale=1/10")).toEqual([10]);
});

test("A baseline keeps the scale with which it was written.", async () => {
  expect((await hongbao("baseline write large.yaml --scale 1/20")).scales).toEqual([20]);
  expect((await hongbao("baseline check large.yaml")).scales).toEqual([20]);
  await hongbao("baseline write large.yaml --scale 1/1");
  const { window: _, ...older } = JSON.parse(textOf("baseline.json"));
  save("baseline.json", JSON.stringify(older));
  expect((await hongbao("baseline check large.yaml")).scales).toEqual([1]);
});

test("A survey's scale ignores the faults of the file, which it replaces.", async () => {
  save(
    "large.yaml",
    `${WITH_QUEUE}faults: [{kind: stopConsumers, queue: jobs, consumers: 1, at: 10s, for: 10s}]`,
  );
  expect((await check("--seeds 5")).scales).toEqual([1]);
  expect((await hongbao("ask large.yaml failures --only service/web/down --no-why")).scales).toEqual([60]);
});

test("The runs of a survey and of the gate keep enough requests, however long the file's run is.", async () => {
  const hour = LARGE.replace("{to: 60s}", "{to: 1h}").replace("rate: 100000/s", "rate: 2000/s");
  save("large.yaml", `${hour}failures: {contain: [service/web/down]}`);
  expect((await check()).scales.slice(0, 3)).toEqual([72, 1, 3]);
  expect((await hongbao("ask large.yaml failures --only service/web/down --no-why")).scales).toEqual([3]);
});

test("A trace names its chosen scale.", async () => {
  expect((await hongbao("trace large.yaml")).stderr).toContain("1/60");
});

/** Runs the file, and returns the scales that it asked for. */
async function run(options: string) {
  const scales: (number | undefined)[] = [];
  const simulate: Backend["simulate"] = async (scenario, asked) => {
    const { k = 1 } = asked;
    scales.push(k);
    const result = await BACKEND.simulate(scenario, { ...asked, k: TEST_K });
    return { ...result, scale: { ...result.scale, k } };
  };
  const terminal = fakeTerminal();
  const line = `run large.yaml --json --no-why --no-report ${options}`.trim();
  await main(line.split(" "), terminal, { simulate });
  return { scales, result: decodeResult(terminal.printed.stdout) };
}

test("A run names its chosen scale to be reproduced, but not to be checked.", async () => {
  const { scales, result } = await run(CLOSE);
  expect([scales, provisionalGoals(result).map(({ id }) => id)]).toEqual([[60], ["fast"]]);
  expect([result.command, commandOn(result, "run")]).toEqual(
    Array(2).fill(expect.stringContaining("--scale 1/60")),
  );
  expect(commandOn(result, "check")).not.toContain("--scale");
});

test("The commands after a large run at --scale 1/1 keep that scale.", async () => {
  const { result } = await run(`${CLOSE} --scale 1/1`);
  expect(provisionalGoals(result)).toEqual([]);
  expect(commandOn(result, "check")).toContain("--scale 1/1");
});
