import { beforeEach, expect, test } from "vitest";
import { checkReportSchema } from "../../src/analysis/check/check-report.ts";
import { judgedComparisonSchema } from "../../src/analysis/check/compare/compare-sides.ts";
import { inProcess } from "../../src/analysis/execute/in-process.ts";
import type { Task, TaskOutcome } from "../../src/analysis/execute/task.ts";
import type { Backend } from "../../src/cli/backend.ts";
import { main } from "../../src/cli/main.ts";
import type { Scenario } from "../../src/scenario/scenario.ts";
import { fakeTerminal } from "./fake-terminal.ts";
import { inSmallProject, save, textOf } from "./small-project.ts";

/** Six million requests, whose mean latency is about 140 ms. */
const LARGE = `version: 1
name: large
defaults: neutral
run: {to: 60s}
client: {retries: 0}
traffic: {get: {background: [{rate: 100000/s}]}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 6, threads: none, does: [wait: 100ms]}}
budgets: [{id: fast, figure: meanLatency, step: get, max: 1s, maxIncrease: 50%}]
`;
const CLOSE = "--set budgets.fast.max=165ms";
/** 30 million requests are confirmed only in doubt. At 90 million, there is room for two runs at 1/1, and at 300 million for none. */
const [LARGER, FEW_RUNS, HUGE] = [5, 15, 50].map((load) => `--set traffic.load=${load}`) as [
  string,
  string,
  string,
];

inSmallProject();
beforeEach(() => save("large.yaml", LARGE));

interface Pretence {
  /** Changes the scenario of a run, as the error of a scale would. */
  readonly change?: (task: Task) => Partial<Scenario> | false;
  readonly outcome?: (outcome: TaskOutcome, task: Task) => TaskOutcome;
  /** Presses Ctrl-C when a run at 1/1 begins. */
  readonly interrupts?: boolean;
}

const loadOf = ({ scenario }: Task) => (scenario as Scenario).traffic.load ?? 1;

/** The wait of `fromMs` in a run's service takes longer by a factor. */
const slower = ({ scenario }: Task, factor: number, fromMs = 100): Partial<Scenario> => {
  const { services } = scenario as Scenario;
  return {
    services: JSON.parse(
      JSON.stringify(services).replaceAll(new RegExp(`:${fromMs}\\b`, "g"), `:${fromMs * factor}`),
    ),
  };
};
const slowerAtFullScale = (factor: number): Pretence => ({
  change: (task) => task.k === 1 && slower(task, factor),
});

/** Runs a command. To keep the tests short, each run simulates about 1,500 requests a minute, whatever load and scale it asks for. */
async function hongbao(line: string, { change, outcome = (same) => same, interrupts }: Pretence = {}) {
  const tasks: Task[] = [];
  const terminal = fakeTerminal();
  const executor: Backend["executor"] = async () => ({
    close: async () => {},
    execute: async (asked, options) => {
      tasks.push(...asked);
      if (interrupts && asked.some(({ k }) => k === 1)) terminal.interrupt();
      const short = asked.map((task): Task => {
        const scenario = { ...task.scenario, ...change?.(task) } as Scenario;
        const traffic = { ...scenario.traffic, load: 1 / 100 } as Scenario["traffic"];
        return { ...task, scenario: { ...scenario, traffic }, k: 40 };
      });
      return (await inProcess().execute(short, options)).map((one, i) => outcome(one, asked[i] as Task));
    },
  });
  const code = await main(line.trim().split(/ +/), terminal, { executor });
  return { code, tasks, exactRuns: tasks.filter(({ k }) => k === 1).length, ...terminal.printed };
}

async function check(options = "", pretence: Pretence = {}) {
  const ran = await hongbao(`check large.yaml --json --no-why ${options}`, pretence);
  expect(ran.stdout, ran.stderr).not.toBe("");
  const [scenario] = checkReportSchema.parse(JSON.parse(ran.stdout)).scenarios;
  return { ...ran, scenario, verdict: scenario?.verdicts[0], rows: scenario?.failures?.verdicts };
}

test("If the exact run misses a budget that the scale meets, the check goes on at 1/1, and reuses that run.", async () => {
  const { code, exactRuns, scenario, verdict } = await check("", slowerAtFullScale(12));
  expect([code, exactRuns, scenario?.k]).toEqual([1, 5, 1]);
  expect(verdict).toMatchObject({
    verdict: "fail",
    isConfirmed: true,
    seen: { replay: expect.stringContaining("--scale 1/1") },
  });
});

test("A narrow miss that the exact run meets passes at 1/1, and one that it misses stands.", async () => {
  const tight = "--set budgets.fast.max=120ms";
  expect(await check(tight, slowerAtFullScale(0.5))).toMatchObject({ code: 0, exactRuns: 5 });
  expect(await check(tight)).toMatchObject({ code: 1, exactRuns: 1, verdict: { isConfirmed: true } });
});

test("A clear miss needs no exact run.", async () => {
  expect(await check("--set budgets.fast.max=50ms")).toMatchObject({
    code: 1,
    exactRuns: 0,
    verdict: { isConfirmed: false },
  });
});

test("Beside a clear miss, a pass in doubt is withheld, and a clear pass stands.", async () => {
  const budgets = [50, 165, 1000].map((ms) =>
    `{id:b${ms},figure:meanLatency,step:get,max:${ms}ms}`.replaceAll(/[:,]/g, "$& "),
  );
  save("large.yaml", LARGE.replace(/budgets.*/, `budgets: [${budgets.join(", ")}]`));
  const { exactRuns, scenario } = await check();
  expect([exactRuns, scenario?.verdicts.map(({ verdict }) => verdict)]).toEqual([
    0,
    ["fail", "undecided", "pass"],
  ]);
});

test("A larger file gets an exact run only if a verdict is in doubt.", async () => {
  expect(await check(LARGER)).toMatchObject({ code: 0, exactRuns: 0, verdict: { isConfirmed: false } });
  expect(await check(`${LARGER} ${CLOSE}`)).toMatchObject({
    code: 0,
    exactRuns: 1,
    scenario: { chosenScale: { close: ["fast"] } },
    verdict: { isConfirmed: true },
  });
});

test("The warm-up counts towards the size of an exact run.", async () => {
  const exactRunsOf = async (to: string) =>
    (await check(`--set run.to=10min --from 5min --to ${to}`)).exactRuns;
  expect([await exactRunsOf("7min"), await exactRunsOf("8min")]).toEqual([1, 0]);
});

test("Saturation widens the margin of doubt.", async () => {
  const roomy = `${LARGER} --set budgets.fast.max=300ms`;
  const strained: Pretence = {
    outcome: (one) =>
      one.kind === "done" ? { ...one, replication: { ...one.replication, isStrained: true } } : one,
  };
  expect([(await check(roomy)).exactRuns, (await check(roomy, strained)).exactRuns]).toEqual([0, 1]);
});

test("A budget that is missed at a slightly heavier load is in doubt.", async () => {
  const { code, exactRuns, tasks } = await check(LARGER, {
    change: (task) => loadOf(task) > 5 && slower(task, 12),
  });
  expect([code, exactRuns, tasks.map(loadOf).filter((load) => load !== 5)]).toEqual([0, 1, [5.25]]);
});

test("A pass must be confirmed at the ends of a workRange, too.", async () => {
  const exactRunsWith = async (slowEnd: string) => {
    const work = "[wait: 1ms, logic: {lognormal: {median: 20ms, sigma: 0.1}}]";
    const fitted = `does: {page: ${work}}, workRange: [{page: 1ms}, {page: ${slowEnd}}]`;
    save(
      "large.yaml",
      LARGE.replace("[call: web]", "[call: web/page]").replace("does: [wait: 100ms]", fitted),
    );
    const { code, exactRuns } = await check(`${LARGER} ${CLOSE}`);
    return [code, exactRuns];
  };
  expect([await exactRunsWith("100ms"), await exactRunsWith("30ms")]).toEqual([
    [0, 3],
    [0, 0],
  ]);
});

test("A doubt that is too large for an exact run is undecided, until the file states the scale that its message names.", async () => {
  const { code, exactRuns, scenario, verdict } = await check(`${HUGE} ${CLOSE}`);
  expect([code, exactRuns, verdict?.why]).toEqual([3, 0, expect.stringContaining(`scale: 1/${scenario?.k}`)]);
  expect(await check(`${HUGE} ${CLOSE} --set run.scale=1/${scenario?.k}`)).toMatchObject({
    code: 0,
    exactRuns: 0,
  });
  expect(await check(HUGE)).toMatchObject({ code: 0, exactRuns: 0 });
});

test("A contradicted pass is withheld if no further runs at 1/1 fit into the limit.", async () => {
  expect(await check(`${FEW_RUNS} ${CLOSE}`, slowerAtFullScale(2))).toMatchObject({ code: 3, exactRuns: 1 });
  expect(await check(`--set traffic.load=10 ${CLOSE}`, slowerAtFullScale(2))).toMatchObject({
    code: 1,
    exactRuns: 3,
  });
});

test("Ctrl-C during the exact run leaves no pass.", async () => {
  const { code, scenario } = await check("--junit j.xml", { interrupts: true });
  expect([code, scenario?.interrupted, scenario?.verdicts[0]?.verdict]).toEqual([130, true, "undecided"]);
  expect(textOf("j.xml")).toMatch(/<(failure|error|skipped)/);
});

test("A store keeps the exact run.", async () => {
  const [first, second] = [await check("--store kept"), await check("--store kept")];
  expect([first.exactRuns, second.exactRuns, second.stdout]).toEqual([1, 0, first.stdout]);
});

test("The terminal and the page say whether the verdicts are confirmed.", async () => {
  const saysUnconfirmed = async (options: string) => {
    const { stdout } = await hongbao(`check large.yaml --no-why --html c.html ${options}`);
    return [stdout, textOf("c.html")].map((text) =>
      /(not\s+)?confirmed\s+at\s+1\/1/.exec(text)?.[0].startsWith("not"),
    );
  };
  expect([await saysUnconfirmed(""), await saysUnconfirmed(LARGER)]).toEqual([
    [false, false],
    [true, true],
  ]);
});

/** Losing a server changes nothing, and losing the service fails every request. */
function saveGated(maxMs: number): void {
  const regions = "regions: [{id: eu, users: 100%, campuses: [a, b]}]";
  const budgets = `budgets: [{id: fast, figure: latency, step: get, quantile: 50%, max: ${maxMs}ms}]`;
  const gate = "failures: {survive: [server/web/down, service/web/down]}";
  save(
    "large.yaml",
    `${LARGE.replace(/budgets.*/, budgets).replace("100000/s", "90000/s")}${regions}\n${gate}`,
  );
}

const hasFault = ({ scenario }: Task) => (scenario as Scenario).faults.length > 0;

test("The gate confirms only the failures that are near their limits.", async () => {
  saveGated(1000);
  const far = await check();
  expect(far.rows?.map(({ verdict }) => verdict)).toEqual(["pass", "fail"]);
  expect(far.rows?.[1]?.isConfirmed).toBe(false);
  saveGated(150);
  const near = await check();
  expect(near.rows).toMatchObject([
    { verdict: "pass", isConfirmed: true },
    { verdict: "fail", isConfirmed: false },
  ]);
  expect(near.exactRuns).toBeGreaterThan(far.exactRuns);
});

test("A failure that 1/1 contradicts does not pass the gate.", async () => {
  saveGated(150);
  const { rows } = await check("", { change: (task) => task.k === 1 && hasFault(task) && slower(task, 2) });
  expect(rows?.[0]?.verdict).not.toBe("pass");
});

test("A failure that is near its limit and too large for an exact run is undecided.", async () => {
  saveGated(150);
  expect(await check(HUGE)).toMatchObject({
    exactRuns: 0,
    rows: [{ verdict: "undecided" }, { verdict: "fail" }],
  });
});

test("A budget that a failure provokes is no surer than the failure's row.", async () => {
  save(
    "large.yaml",
    `${LARGE.slice(0, LARGE.indexOf("traffic"))}regions: [{id: us, users: 100%, campuses: [a, b, c]}]
traffic: {get: {background: [{rate: 400000/s}]}, buy: {background: [{rate: 20000/s}]}}
requests: {get: {does: [call: web]}, buy: {does: [call: shop]}}
services:
  web: {servers: 600, threads: none, does: [wait: 100ms]}
  shop: {servers: 600, threads: none, does: [call: db/order], calls: {db: {timeout: 1s}}}
databases:
  db: {primary: a, cores: 64, replicas: [{in: b, sync: true}, {in: c}], failover: 30s, ackTimeout: 1s, writes: {order: [logic: 0.1ms]}}
budgets: [{id: rto, figure: rto, of: db, max: 35s}]
failures: {contain: [database/db/down]}`,
  );
  expect((await check()).verdict).toMatchObject({ verdict: "undecided", isConfirmed: false });
  expect((await check("--set budgets.rto.max=90s")).verdict).toMatchObject({ verdict: "pass" });
});

async function compare(options: string, pretence: Pretence = {}) {
  const ran = await hongbao(`compare large.yaml --json --fail-on error ${options}`, pretence);
  expect(ran.stdout, ran.stderr).not.toBe("");
  return { ...ran, verdicts: judgedComparisonSchema.parse(JSON.parse(ran.stdout)).verdicts ?? [] };
}

const withWait = (ms: number) => `--b services.web.does.0.wait=${ms}ms`;

test("A comparison confirms a close change with one exact pair.", async () => {
  expect(await compare(`${LARGER} ${withWait(110)}`)).toMatchObject({ code: 0, exactRuns: 0 });
  expect(await compare(`${LARGER} ${withWait(160)}`)).toMatchObject({
    code: 0,
    exactRuns: 2,
    verdicts: [{ isConfirmed: true }],
  });
});

test("A comparison confirms a maximum as a check does.", async () => {
  const options = `${CLOSE} ${withWait(110)}`;
  expect(await compare(options)).toMatchObject({ code: 0, exactRuns: 2 });
  expect(await compare(options, { change: (task) => task.k === 1 && slower(task, 1.3, 110) })).toMatchObject({
    code: 1,
    exactRuns: 10,
  });
  expect(await compare(`${HUGE} ${options}`)).toMatchObject({
    code: 3,
    exactRuns: 0,
    verdicts: [{ verdict: "pass" }, { verdict: "undecided" }],
  });
});

test("A comparison finds a new miss although A is just beyond the limit at the chosen scale.", async () => {
  const options = `--set budgets.fast.max=130ms ${withWait(130)}`;
  expect((await compare(options, slowerAtFullScale(0.7))).code).toBe(1);
  expect(await compare(options)).toMatchObject({ code: 0, exactRuns: 2 });
});

test("A limit that both sides miss at 1/1 does not fail a comparison.", async () => {
  const slowerOnBothSides: Pretence = {
    change: (task) =>
      task.k === 1 &&
      slower({ ...task, scenario: { ...task.scenario, ...slower(task, 2) } as Scenario }, 2, 110),
  };
  expect((await compare(`${LARGER} ${CLOSE} ${withWait(110)}`, slowerOnBothSides)).code).toBe(0);
});
