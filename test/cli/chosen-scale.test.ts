import { beforeEach, expect, test } from "vitest";
import { checkReportSchema } from "../../src/analysis/check/check-report.ts";
import { inProcess } from "../../src/analysis/execute/in-process.ts";
import type { Task, TaskOutcome } from "../../src/analysis/execute/task.ts";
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
const WITH_QUEUE = `${LARGE.replace("[call: web]", "[call: web, publish: jobs]")}queues: {jobs: {consumers: 10000, serviceTime: 1ms}}\n`;
const CLOSE = "--set budgets.fast.max=165ms";
const BUSY = { busy: ["items.seats"], k: 20 };

inSmallProject();
beforeEach(() => save("large.yaml", LARGE));

/** To keep the tests short, each run is simulated at this scale, whatever scale it asks for. */
const TEST_K = 4000;

/** Runs a command, and returns the scales of its runs in their order. @param busyAt a scale at which a light component becomes busy */
async function hongbao(line: string, busyAt?: number) {
  const tasks: Task[] = [];
  const withBusy = (outcome: TaskOutcome, task: Task | undefined): TaskOutcome =>
    outcome.kind === "done" && task?.k === busyAt && busyAt !== undefined
      ? { ...outcome, replication: { ...outcome.replication, tooCoarse: BUSY } }
      : outcome;
  const executor: Backend["executor"] = async () => ({
    close: async () => {},
    execute: async (asked, options) => {
      tasks.push(...asked);
      const outcomes = await inProcess().execute(
        asked.map((task) => ({ ...task, k: TEST_K })),
        options,
      );
      return outcomes.map((outcome, i) => withBusy(outcome, asked[i]));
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

async function check(options = "", busyAt?: number) {
  const ran = await hongbao(`check large.yaml --json --no-why ${options}`.trim(), busyAt);
  expect(ran.stdout, ran.stderr).not.toBe("");
  const [scenario] = checkReportSchema.parse(JSON.parse(ran.stdout)).scenarios;
  return { ...ran, scenario };
}

test("A check of a large file chooses a scale, and a wide margin needs no repeat.", async () => {
  const { code, scales, scenario } = await check();
  expect([code, scales, scenario?.chosenScale]).toEqual([0, [60], { k: 60, busy: [], close: [] }]);
});

test("A close verdict is repeated once, three times finer, and its command names that scale.", async () => {
  const { code, scales, scenario } = await check(CLOSE);
  expect([code, scales, scenario?.k, scenario?.chosenScale?.close]).toEqual([0, [60, 20], 20, ["fast"]]);
  expect(scenario?.verdicts[0]?.replay).toContain("--scale 1/20");
});

/** Saves the file with a fitted CPU time of 20 ms, which may also be `slowEnd`. */
function saveFitted(slowEnd: string): void {
  const work = "[wait: 1ms, logic: {lognormal: {median: 20ms, sigma: 0.1}}]";
  const fitted = `does: {page: ${work}}, workRange: [{page: 1ms}, {page: ${slowEnd}}]`;
  save("large.yaml", LARGE.replace("[call: web]", "[call: web/page]").replace("does: [wait: 100ms]", fitted));
}

test.for([
  ["close", "100ms", [60, 20]],
  ["clear", "30ms", [60]],
] as const)("A %s verdict at an end of workRange is treated like any other.", async ([, slowEnd, wanted]) => {
  saveFitted(slowEnd);
  const { code, scales } = await check(CLOSE);
  expect([code, scales]).toEqual([0, wanted]);
});

test.for([
  ["close", "18ms", [60, 20]],
  ["clear", "6ms", [60]],
] as const)("A %s change at an end of workRange is treated like any other.", async ([, wait, wanted]) => {
  saveFitted("30ms");
  const slower = `compare large.yaml --b services.web.does.page.0.wait=${wait} --fail-on error`;
  const { code, scales } = await hongbao(slower);
  expect([code, scales]).toEqual([0, wanted]);
});

test.for([
  ["--scale 1/60", 60],
  ["--set run.scale=1/1", 1],
] as const)("The stated scale of %s is neither replaced nor repeated.", async ([option, k]) => {
  const { scales, scenario } = await check(`${CLOSE} ${option}`);
  expect([scales, scenario?.chosenScale]).toEqual([[k], undefined]);
});

test("A busy component discards the runs at a chosen scale, and leaves no verdict at a stated one.", async () => {
  const chosen = await check("", 60);
  expect([chosen.code, chosen.scales, chosen.scenario?.chosenScale?.busy]).toEqual([0, [60, 20], BUSY.busy]);
  const stated = await check("--scale 1/60 --seeds 5", 60);
  expect([stated.code, stated.scales]).toEqual([3, [60]]);
});

test("The gate repeats only its close failures.", async () => {
  const gate = "failures: {survive: [service/web/down], contain: [service/web/slow]}";
  save(
    "large.yaml",
    `${LARGE.replace("budgets: [", "budgets: [{id: up, figure: availability, min: 90%}, ")}${gate}`,
  );
  const { tasks, scenario } = await check();
  const faultsAt = (k: number) =>
    new Set(
      tasks
        .flatMap((task) => (task.k === k && "faults" in task.scenario ? task.scenario.faults : []))
        .map(({ kind }) => kind),
    );
  expect(scenario?.failures?.verdicts.map(({ verdict, runs }) => [verdict, runs])).toEqual([
    ["fail", 3],
    ["pass", 3],
  ]);
  expect([faultsAt(60).size, faultsAt(20).size]).toEqual([2, 1]);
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
  expect(await scalesWith("traffic.load=0.5")).toEqual([30]);
  expect(await scalesWith("run.scale=1/10")).toEqual([10]);
});

test("A close verdict on a change is repeated for both sides.", async () => {
  const { tasks } = await hongbao("compare large.yaml --b services.web.does.0.wait=170ms --fail-on error");
  expect(tasks.map(({ k }) => k)).toEqual([...Array(10).fill(60), ...Array(10).fill(20)]);
});

test("A baseline keeps the scale with which it was written.", async () => {
  expect((await hongbao("baseline write large.yaml", 60)).scales).toEqual([60, 20]);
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
  expect((await check()).scales.slice(0, 2)).toEqual([72, 3]);
  expect((await hongbao("ask large.yaml failures --only service/web/down --no-why")).scales).toEqual([3]);
});

test("A trace names its chosen scale.", async () => {
  expect((await hongbao("trace large.yaml")).stderr).toContain("1/60");
});

/** Runs the file, and returns the scales that it asked for. */
async function run(options: string, busyAt?: number) {
  const scales: (number | undefined)[] = [];
  const simulate: Backend["simulate"] = async (scenario, asked) => {
    const { k = 1 } = asked;
    scales.push(k);
    const result = await BACKEND.simulate(scenario, { ...asked, k: TEST_K });
    const ofBusy = k === busyAt ? { busy: BUSY.busy, decisive: BUSY.k } : {};
    return { ...result, scale: { ...result.scale, k, ...ofBusy } };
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

test("A run that finds a component busy is repeated only if its scale was chosen.", async () => {
  const { scales, result } = await run("", 60);
  expect([scales, result.scale.busy]).toEqual([[60, 20], undefined]);
  expect(result.command).toContain("--scale 1/20");
  expect((await run("--scale 1/60", 60)).scales).toEqual([60]);
});
