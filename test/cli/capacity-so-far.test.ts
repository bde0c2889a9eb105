import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { Executor } from "../../src/analysis/execute/executor.ts";
import { inProcess } from "../../src/analysis/execute/in-process.ts";
import type { TaskOutcome } from "../../src/analysis/execute/task.ts";
import { main } from "../../src/cli/main.ts";
import { capacityResultSchema } from "../../src/result/capacity/capacity-result.ts";
import { fakeTerminal } from "./fake-terminal.ts";

const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 20s, drain: 5s}
client: {retries: 0}
traffic: {page: {background: [{rate: 10/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 2, threads: 20, cores: 1, health: {every: 1s}, does: [logic: 100ms, {part: extras, does: [logic: 40ms]}]}
ladder: {window: 2s, rungs: [{name: extras, gives: web/extras, "on": 70%, "off": 10%}]}
budgets: [{id: fast, figure: latency, step: page, quantile: 50%, max: 500ms}]
costs: {serviceServer: 77 EUR/month}
plan: 3
`;

const folder = mkdtempSync(join(tmpdir(), "hongbao-so-far-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function plan(
  name: string,
  executorOf: (terminal: ReturnType<typeof fakeTerminal>) => Executor,
  yaml = SHOP,
  options: readonly string[] = [],
) {
  const [file, out] = [join(folder, "shop.yaml"), join(folder, name)];
  writeFileSync(file, yaml);
  const terminal = fakeTerminal();
  const backend = { executor: async () => executorOf(terminal) };
  const ended = main(["capacity", file, "--runs", "20", "--out", out, ...options], terminal, backend);
  const path = (name: string) => join(out, name);
  return { ended, terminal, path, text: (name: string) => readFileSync(path(name), "utf8") };
}

/** Runs that take 10 s each on the terminal's clock. Ctrl-C is pressed as the run with this number begins. */
const slowRuns =
  (interruptAt = Number.POSITIVE_INFINITY) =>
  (terminal: ReturnType<typeof fakeTerminal>): Executor => {
    const executor = inProcess();
    let runs = 0;
    return {
      close: executor.close,
      execute: (tasks, options) => {
        if (!options?.yieldsTo) runs += tasks.length;
        terminal.nowMs = 10_000 * runs;
        if (runs >= interruptAt) terminal.interrupt();
        return executor.execute(tasks, options);
      },
    };
  };

test("Before the first run, the sheet is printed, and the early page has it with the estimate. The finished plan replaces that page.", async () => {
  const stopped = plan("stopped", slowRuns(1));
  expect(await stopped.ended).toBe(130);
  expect(stopped.terminal.printed.stderr.split(stopped.path("so-far.html"))).toHaveLength(3);
  expect(["report.html", "capacity.json"].filter((name) => existsSync(stopped.path(name)))).toEqual([]);
  // 30 requests a second need 4.2 cores.
  expect(stopped.terminal.printed.stdout).toMatch(/web, cores +4\.2 +2 +210\s%/);
  const body = stopped.text("so-far.html").split("<body>")[1] ?? "";
  expect(body).toMatch(/<td[^>]*>4\.2<td[^>]*>2</);
  expect(body).toContain("EUR/month");

  const finished = plan("stopped", slowRuns());
  await finished.ended;
  expect(["so-far.html", "report.html"].map((name) => existsSync(finished.path(name)))).toEqual([
    false,
    true,
  ]);
});

test("The early page names its search and the plan's peak, and warns of a period without that peak.", async () => {
  const withSpike = SHOP.replace("{rate: 10/s}", "{rate: 4/s}, {from: 15s, to: 18s, rate: 6/s}");
  const pageWith = async (...options: string[]) => {
    const stopped = plan(`period-${options.length}`, slowRuns(1), withSpike, options);
    await stopped.ended;
    return stopped.text("so-far.html").replaceAll("\u00a0", " ");
  };
  const [part, whole] = [await pageWith("--set", "services.web.threads=30", "--to", "12s"), await pageWith()];
  expect(part).toContain("--set services.web.threads=30 --to 12s");
  expect([part, whole].map((page) => page.includes("planned 30 requests/s"))).toEqual([true, true]);
  expect([part, whole].map((page) => page.includes("of the peak traffic"))).toEqual([true, false]);
});

test("A stopped plan leaves neither the early page nor the scenarios of an earlier plan.", async () => {
  const scenarios = () =>
    readdirSync(folder, { recursive: true }).filter((name) => /twice.*\.yaml$/.test(`${name}`));
  await plan("twice", inProcess).ended;
  expect(scenarios()).not.toEqual([]);
  const stopped = plan("twice", slowRuns(1), SHOP.replace("plan: 3", "plan: 4"));
  await stopped.ended;
  expect(scenarios()).toEqual([]);
  expect(stopped.text("so-far.html").match(/planned (\d+)/)?.[1]).toBe("40");
});

test("The result of a plan does not depend on the order in which its stages get workers.", async () => {
  const inTurn = plan("in-turn", inProcess, SHOP, ["--full"]);
  await inTurn.ended;
  // Each list has a worker of its own at once, so today's limit ends before the recommendation.
  const atOnce = plan(
    "at-once",
    () => ({
      execute: (tasks, { yieldsTo: _, ...options } = {}) => inProcess().execute(tasks, options),
      close: async () => {},
    }),
    SHOP,
    ["--full"],
  );
  await atOnce.ended;
  const { order } = capacityResultSchema.parse(JSON.parse(inTurn.text("capacity.json")));
  expect(order?.choices.flatMap(({ purposes }) => purposes)).toEqual(
    expect.arrayContaining(["survives", "fullAnswers"]),
  );
  expect(atOnce.text("capacity.json")).toBe(inTurn.text("capacity.json"));
});

/** The consumer is saturated through the spike, but has five minutes for its backlog. */
const WITH_QUEUE = `version: 1
name: shop
defaults: neutral
run: {to: 50s}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 20s, rate: 12/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 20, cores: 1, does: [logic: 100ms, publish: mails]}}
queues: {mails: {consumers: 1, serviceTime: 100ms, allowedLag: 5s}}
budgets:
  - {id: fast, figure: latency, step: page, quantile: 50%, max: FAST}
  - {id: mailed, figure: queueAge, queue: mails, max: MAILED}
`;

test.each([
  ["fast", "500ms", "5min", "service web"],
  ["mailed", "10s", "8s", "queue mails"],
])(
  "The bottleneck at the limit belongs to the budget that is missed first: %s.",
  async (first, fast, mailed, part) => {
    const search = plan(first, inProcess, WITH_QUEUE.replace("FAST", fast).replace("MAILED", mailed));
    await search.ended;
    const { system, ...found } = capacityResultSchema.parse(JSON.parse(search.text("capacity.json")));
    expect([found.first, system?.bottlenecks, system?.parts[0]?.name]).toMatchObject([
      first,
      [{ part }],
      part,
    ]);
  },
);

test("A passing purchase has the exit code 0, although today's system misses its budget at any load.", async () => {
  const fault = "faults=[{kind: loseServers, service: web, servers: 2, at: 5s, for: 10s}]";
  const search = plan("fault", inProcess, SHOP, [
    "--set",
    fault,
    "--set",
    "budgets=[{id: up, figure: availability, min: 80%}]",
    "--plan",
    "1.1",
  ]);
  expect(await search.ended).toBe(0);
  const { proven, sheet } = capacityResultSchema.parse(JSON.parse(search.text("capacity.json")));
  expect([proven, search.text("sheet.csv").trim().split("\n").length]).toEqual([
    null,
    (sheet?.rows.length ?? 0) + 1,
  ]);
});

test("A conditional purchase has the exit code 1, and is not written as recommended.", async () => {
  const withBank = `${SHOP.replace("logic: 100ms,", "logic: 100ms, call: bank,")}partners: {bank: {serviceTime: 5ms, limit: 20/s, whenFull: refuse}}`;
  const search = plan("conditional", inProcess, withBank, [
    "--set",
    "budgets=[{id: up, figure: availability, min: 90%}]",
  ]);
  expect(await search.ended).toBe(1);
  expect(readdirSync(search.path("")).filter((name) => name.endsWith(".yaml"))).toEqual([
    "shop-not-passed.yaml",
  ]);
});

/** Each run reports a million events. */
function asIfLong(): Executor {
  const executor = inProcess();
  const lengthened = (outcome: TaskOutcome): TaskOutcome =>
    outcome.kind === "done" && outcome.result !== undefined
      ? { ...outcome, result: JSON.stringify({ ...JSON.parse(outcome.result), events: 1e6 }) }
      : outcome;
  return {
    close: executor.close,
    execute: async (tasks, options = {}) => {
      const onOutcome = (outcome: TaskOutcome, task: number) =>
        options.onOutcome?.(lengthened(outcome), task);
      return (await executor.execute(tasks, { ...options, onOutcome })).map(lengthened);
    },
  };
}

test.each([false, true])(
  "With long runs, a plan ends with its recommendation, unless it has --full: %s",
  async (isFull) => {
    const options = isFull ? ["--full"] : [];
    const search = plan(`long-${options.length}`, asIfLong, SHOP, options);
    expect(await search.ended).toBe(0);
    const result = capacityResultSchema.parse(JSON.parse(search.text("capacity.json")));
    expect([result.status, result.curve !== undefined, result.order?.hasAllOptions]).toEqual(
      isFull ? ["found", true, true] : ["not searched", false, undefined],
    );
  },
);

test("Arithmetic gives no verdict: today's system is enough if the backlog of a short overload drains.", async () => {
  const spike = [
    "traffic.page.background=[{rate: 4/s}, {from: 2s, to: 14s, rate: 20/s}]",
    "run.to=40s",
    "services.web.threads=200",
    "budgets=[{id: up, figure: availability, min: 95%}]",
  ];
  const search = plan("spike", asIfLong, SHOP, [...spike.flatMap((set) => ["--set", set]), "--plan", "1"]);
  expect(await search.ended).toBe(0);
  const { order, sheet } = capacityResultSchema.parse(JSON.parse(search.text("capacity.json")));
  expect(sheet?.rows[0]?.degraded).toBeGreaterThan(1.1);
  expect(order?.choices[0]?.cells[0]?.verdict).toBe("met");
});
