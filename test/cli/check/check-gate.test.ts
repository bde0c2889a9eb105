import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { XMLParser } from "fast-xml-parser";
import { afterAll, expect, test } from "vitest";
import { checkReportSchema } from "../../../src/analysis/check/check-report.ts";
import type { Executor } from "../../../src/analysis/execute/executor.ts";
import { inProcess } from "../../../src/analysis/execute/in-process.ts";
import type { TaskOutcome } from "../../../src/analysis/execute/task.ts";
import { main } from "../../../src/cli/main.ts";
import { checkAnswer } from "../../../src/report/check/check-answer.ts";
import { type FakeTerminal, fakeTerminal } from "../fake-terminal.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-gate-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** A file with a gate in its second line, and no budgets. */
const SHOP = join(folder, "shop.yaml");
writeFileSync(
  SHOP,
  `version: 1
failures: {survive: [server/shop/down]}
name: shop
defaults: neutral
run: {to: 200s}
traffic: {buy: {background: [{from: 0s, to: 200s, rate: 20/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 2, cores: 1, threads: 10, does: [logic: 5ms]}}
`,
);

const set = (...overrides: string[]) => overrides.flatMap((override) => ["--set", override]);

/** @param change sees and may replace the outcome of each of the gate's runs */
async function check(
  words: string[],
  change?: (outcome: TaskOutcome, terminal: FakeTerminal) => TaskOutcome,
) {
  const terminal = fakeTerminal();
  const executor = async (): Promise<Executor> => ({
    close: async () => {},
    execute: (tasks, options) =>
      inProcess().execute(tasks, {
        ...options,
        onOutcome: (outcome, i) => options?.onOutcome?.(change?.(outcome, terminal) ?? outcome, i),
      }),
  });
  const code = await main(["check", ...words, "--json", "--quiet"], terminal, { executor });
  expect(terminal.printed.stdout, terminal.printed.stderr).not.toBe("");
  const report = checkReportSchema.parse(JSON.parse(terminal.printed.stdout));
  const rows = report.scenarios.flatMap(({ failures }) => failures?.verdicts ?? []);
  return { code, report, rows, tone: checkAnswer(report.scenarios).tone, ...terminal.printed };
}

test("card-payments fails the gate although it meets its budgets, and a mended copy passes", async () => {
  const file = [
    "scenarios/start/card-payments.yaml",
    "--seeds",
    "11",
    ...set("failures={survive: [server], contain: [partner]}"),
  ];
  const { code, tone, rows, report } = await check(file);
  expect({ code, tone, ...report.counts }).toMatchObject({ code: 1, tone: "bad", pass: 7, fail: 3 });
  expect(rows.filter(({ verdict }) => verdict === "fail")).toMatchObject([
    { id: "server/fraud-check/hangs", outcome: "spare fails", loss: expect.closeTo(0.97, 1), misses: 3 },
    { id: "partner/large-network/hangs", outcome: "spreads" },
    { id: "partner/small-network/hangs", outcome: "spreads" },
  ]);
  const mended = set(
    "services.gateway.threads=60",
    "services.gateway.calls.fraud-check={timeout: 300ms, retries: 1}",
    "services.gateway.calls.large-network={pool: 35, whenFull: fail}",
    "services.gateway.calls.small-network={pool: 8, whenFull: fail}",
  );
  expect(await check([...file, ...mended])).toMatchObject({ code: 0, report: { counts: { pass: 10 } } });
});

test("a gate needs no budgets, and a spare has to take over within the file's time", async () => {
  const slowChecks = [SHOP, ...set("services.shop.health.every=20s", "client.retries=0")];
  expect(await check(slowChecks)).toMatchObject({
    code: 0,
    tone: "good",
    rows: [{ runs: 3, misses: 0, reactions: [{ kind: "masked" }] }],
  });
  expect(await check([...slowChecks, ...set("failures.within=5s")])).toMatchObject({ code: 1, tone: "bad" });
});

test("every format has a risk that has grown, with its reason as text", async () => {
  const junit = join(folder, "c.xml");
  const markdown = join(folder, "c.md");
  const html = join(folder, "c.html");
  const words = [
    SHOP,
    "--store",
    join(folder, "formats"),
    ...set(
      "services.shop.servers=1",
      "failures.accept=[{failure: server/shop/down, as: no spare, upTo: 50%, why: <i>cheap}]",
    ),
  ];
  const { code, stderr } = await check([
    ...words,
    "--junit",
    junit,
    "--markdown",
    markdown,
    "--html",
    html,
    "--github",
  ]);
  expect(code).toBe(1);
  expect(stderr).toMatch(/^::error .*server\/shop\/down/m);
  const xml = new XMLParser({ ignoreAttributes: false, attributeNamePrefix: "" }).parse(readFileSync(junit));
  expect(xml.testsuites).toMatchObject({
    tests: "1",
    failures: "1",
    testsuite: { testcase: { failure: { type: "fail" } } },
  });
  for (const file of [junit, markdown, html])
    expect(readFileSync(file, "utf8")).toMatch(/server\/shop\/down.*&lt;i&gt;cheap/s);
  const terminal = fakeTerminal();
  expect(await main(["check", ...words, "--workers", "1", "--fail-on", "never"], terminal)).toBe(0);
  expect(terminal.printed.stdout).toMatch(/FAILED +The only server of shop is down +id: server\/shop\/down/);
});

test("lost messages are accepted only up to their number", async () => {
  const accepting = (records: number) =>
    check([
      SHOP,
      ...set(
        "services.shop.does=[publish: mails]",
        "queues.mails={consumers: 4}",
        `failures={survive: [], accept: [{failure: queue/mails/drops, as: loses data, upTo: 0%, lostRecords: ${records}, why: only mails}]}`,
      ),
    ]);
  // 5 % of 1,200 messages are lost.
  expect(await accepting(100)).toMatchObject({ code: 0, rows: [{ accepted: { isNeeded: true } }] });
  expect(await accepting(30)).toMatchObject({ code: 1, rows: [{ outcome: "loses data" }] });
});

test("a part that is not in use has not passed, even if undecided verdicts do", async () => {
  const idle = set("partners.bank={serviceTime: 1ms}", "failures.survive=[partner/bank/down]");
  expect(await check([SHOP, ...idle, "--on-undecided", "pass"])).toMatchObject({
    code: 3,
    tone: "warn",
    rows: [{ verdict: "no data" }],
  });
});

test("a system does not survive a failure if it misses a goal even without it", async () => {
  const { rows } = await check([
    SHOP,
    ...set("budgets=[{id: fast, figure: latency, step: buy, quantile: 50%, max: 1ms}]"),
  ]);
  expect(rows).toMatchObject([{ verdict: "fail", place: { line: 2 } }]);
});

test("a slight overload of the remaining servers does not pass, although their queue hides it for a minute", async () => {
  const { rows } = await check([
    SHOP,
    ...set("services.shop.does=[logic: 51ms]", "services.shop.queue=1000"),
  ]);
  expect(rows).toMatchObject([{ verdict: expect.stringMatching(/undecided|fail/) }]);
});

test("an interrupted gate has not passed, and continues from its store to the same report", async () => {
  const words = [SHOP, "--store", join(folder, "runs")];
  let runs = 0;
  const stopAtThird = (outcome: TaskOutcome, terminal: FakeTerminal) => {
    if (outcome.kind === "done" && ++runs === 3) terminal.interrupt();
    return outcome;
  };
  expect(await check(words, stopAtThird)).toMatchObject({
    code: 130,
    rows: [{ verdict: "no data", runs: 1 }],
  });
  const continued = await check(words, stopAtThird);
  expect([continued.code, runs]).toEqual([0, 7]);
  expect(continued.report).toEqual((await check([SHOP])).report);
});

test.each([
  [4, undefined],
  [2, "scenario"],
] as const)(
  "a run that throws leaves its failure without data, and the exit code is %i",
  async (code, blame) => {
    const found = await check([SHOP], () => ({ kind: "failed", message: "broken", blame }));
    expect(found).toMatchObject({ code, rows: [{ verdict: "no data" }] });
  },
);

test("a run notes that it does not judge the gate", async () => {
  const terminal = fakeTerminal();
  await main(["run", SHOP, "--to", "10s", "--no-why", "--no-report", "--out", join(folder, "run")], terminal);
  expect(terminal.printed.stdout).toContain("note[gate]");
});
