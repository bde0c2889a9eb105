import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { sum } from "d3-array";
import { afterAll, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { renderAskResult } from "../../src/report/ask/asked-report.ts";
import { type AskResult, askedSchema } from "../../src/result/ask/asked.ts";
import { decodeResult } from "../../src/result/decode.ts";
import { unansweredRequests } from "../../src/result/derived/unanswered.ts";
import type { Step } from "../../src/result/result.ts";
import { system } from "../analysis/ask/small-system.ts";
import { SHOP, TWO_REGIONS } from "../analysis/failures/surveyed.ts";
import { fakeTerminal } from "./fake-terminal.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-failures-"));
const file = join(folder, "our shop.yaml");
writeFileSync(file, SHOP);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function hongbao(out: string, ...words: string[]) {
  const terminal = fakeTerminal();
  const code = await main([...words, "--quiet", "--out", join(folder, out)], terminal);
  const text = (name: string) => readFileSync(join(folder, out, name), "utf8");
  return {
    code,
    ...terminal.printed,
    text,
    answer: () => askedSchema.parse(JSON.parse(text("failures.json"))),
  };
}

const ask = (out: string, ...words: string[]) => hongbao(out, "ask", file, "failures", "--no-why", ...words);
const each = (option: string, values: readonly string[]) => values.flatMap((value) => [option, value]);

test.each([
  ["one region", each("--only", ["partner", "server/stock"])],
  ["two regions", [...each("--set", TWO_REGIONS), ...each("--only", ["region/us", "database/db/hangs"])]],
])("in %s, each printed command gives the figures of its row", async (out, words) => {
  const { code, stdout, answer } = await ask(out, "--workers=1", "--seed=7", ...words);
  const { rows = [], atMs = 0 } = answer().failures ?? {};
  const commands = stdout.match(/(?<=hongbao )run .*/g) ?? [];
  expect([code, commands.length]).toEqual([0, rows.length]);
  expect(sum(rows, ({ data }) => data.lost)).toBeGreaterThan(0);
  for (const [i, row] of rows.entries()) {
    const typed = (commands[i]?.match(/'[^']*'|\S+/g) ?? []).map((word) => word.replaceAll("'", ""));
    const result = decodeResult(
      (await hongbao("run", ...typed, "--no-why", "--no-report")).text("result.json"),
    );
    const { series, books, databases, goals = [] } = result;
    expect(row).toMatchObject({
      lostRequests: unansweredRequests(result).value,
      rtoMs: databases?.db?.rtoMs ?? null,
      data: { lost: databases?.db?.lostWrites ?? books?.mails?.dead, late: books?.mails?.late ?? 0 },
    });
    expect(goals.flatMap(({ id, isKept }) => (isKept === false ? id : []))).toEqual(
      expect.arrayContaining(row.missed.settled),
    );
    const during = (values: readonly (number | null)[] | undefined, windowMs: number) =>
      sum(
        values?.slice((atMs - series.fromMs) / windowMs, (atMs + row.forMs - series.fromMs) / windowMs) ?? [],
      );
    for (const { step, during: lost } of row.steps) {
      const answered = during(series.latency[step as Step].answered, series.partWindowMs);
      const offered = during(series.steps[step as Step].offered, series.stepWindowMs);
      expect(lost, `${row.id} ${step}`).toBeCloseTo(1 - answered / offered, 5);
    }
  }
});

test("with too few runs the answer is undecided; resumed, it has the same bytes as on two workers", async () => {
  const partial = await ask("resumed", "--only=server/web", "--workers=1", "--runs=2");
  expect(partial.code).toBe(3);
  expect(partial.text("failures.csv").match(/,not run,/g)).toHaveLength(2);
  const resumed = await ask("resumed", "--only=server/web", "--workers=1");
  const parallel = await ask("parallel", "--only=server/web", "--workers=2");
  expect(resumed.code).toBe(0);
  for (const name of ["failures.json", "failures.csv", "failures.html"])
    expect(resumed.text(name)).toBe(parallel.text(name));
  expect(renderAskResult(resumed.answer())).toBe(resumed.text("failures.html"));
});

test("a survey is undecided if a row lacks its run without a repair", async () => {
  const { code, answer } = await ask("short", "--only=server/web/down", "--workers=1", "--runs=2");
  expect([code, answer().failures]).toMatchObject([3, { notRun: [], rows: [{ lacksRun: true }] }]);
});

test("the matrix is written before the search for changes, and again with them", async () => {
  const terminal = fakeTerminal();
  const stored = () =>
    askedSchema.parse(JSON.parse(readFileSync(join(folder, "early", "failures.json"), "utf8")));
  const announced: AskResult[] = [];
  terminal.stderr.write = async (text) => void (text.includes("failures.html") && announced.push(stored()));
  const words = ["--only=partner/mailer/down", "--workers=1", "--quiet", "--out", join(folder, "early")];
  await main(["ask", file, "failures", ...words], terminal);
  const [first, last] = [announced[0] as AskResult, stored()];
  expect([first.search?.isRunning, first.failures?.fixes, last.search]).toEqual([true, undefined, undefined]);
  expect(last.failures).toEqual({ ...first.failures, fixes: expect.anything() });
});

test.each([
  ["slow", 10_000, [true]],
  ["quick", 0, []],
])("a %s survey writes its first rows early, or needs no early page", async (out, stepMs, areRunning) => {
  const terminal = fakeTerminal();
  terminal.now = () => (terminal.nowMs += stepMs);
  const text = (name: string) => readFileSync(join(folder, out, name), "utf8");
  const stored = () => askedSchema.parse(JSON.parse(text("failures.json")));
  const early: AskResult[] = [];
  terminal.stderr.write = async (line) => {
    if (!line.includes("failures.html")) return;
    early.push(stored());
    expect(text("failures.html")).toBe(renderAskResult(stored()));
  };
  await main(
    ["ask", file, "failures", "--only=server/web", "--no-why", "--workers=1", "--out", join(folder, out)],
    terminal,
  );
  expect(early.map(({ search }) => search?.isRunning)).toEqual(areRunning);
  for (const { tone, failures } of early)
    expect([tone, failures?.rows.length, failures?.notRun.length]).toEqual(["warn", 1, 2]);
  expect([stored().search, stored().failures?.notRun]).toEqual([undefined, []]);
});

test("--only keeps a whole survey of the same scenario in the default folder, and replaces any other", async () => {
  const before = process.cwd();
  const requests = "traffic: {page: {background: [{rate: 2/s}]}}\nrequests: {page: {does: [call: pay]}}";
  writeFileSync(join(folder, "one.yaml"), system(`${requests}\npartners: {pay: {serviceTime: 10ms}}`));
  const rowsAfter = async (...words: string[]) => {
    await main(["ask", "one.yaml", "failures", "--no-why", "--workers=1", ...words], fakeTerminal());
    const text = readFileSync("reports/one-ask/failures.json", "utf8");
    return askedSchema.parse(JSON.parse(text)).failures?.rows.length;
  };
  process.chdir(folder);
  try {
    const [down, slow] = ["--only=partner/pay/down", "--only=partner/pay/slow"];
    expect([await rowsAfter(down), await rowsAfter(down, slow)]).toEqual([1, 2]);
    expect([await rowsAfter(), await rowsAfter(down)]).toEqual([3, 3]);
    expect(existsSync("reports/one-ask/only/failures.html")).toBe(true);
    expect(await rowsAfter(down, "--out=reports/one-ask")).toBe(1);
    expect([await rowsAfter(), await rowsAfter(down, "--set=traffic.load=2")]).toEqual([3, 1]);
  } finally {
    process.chdir(before);
  }
});

test("the command of all changes has the question's seed and overrides, and --no-why skips the search", async () => {
  const words = ["--only=partner/mailer/down", "--workers=1", "--seed=7", "--set=faults.0.for=5s"];
  const plain = await ask("fixes", ...words);
  expect(plain.answer().failures?.fixes).toBeUndefined();
  const { code, answer } = await hongbao("fixes", "ask", file, "failures", ...words);
  const { set = [], command } = answer().failures?.fixes?.together ?? {};
  expect(code).toBe(plain.code);
  for (const word of ["--seed=7", "faults.0.for=5s", ...set]) expect(command).toContain(word);
  expect(command).not.toContain("--only");
});

test.each([
  ["failures", "servers", '"server"'],
  ["failures", "server/stok/down", '"server/stock/down"'],
  ["why", "server", "failures"],
])("ask %s --only %s is refused", async (question, pattern, hint) => {
  const { code, stderr } = await hongbao("bad", "ask", file, question, "--only", pattern);
  expect([code, stderr]).toEqual([2, expect.stringContaining(hint)]);
});
