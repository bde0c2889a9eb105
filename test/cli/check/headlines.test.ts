import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { checkReportSchema } from "../../../src/analysis/check/check-report.ts";
import { readChecked } from "../../../src/cli/files/read-printed.ts";
import { main } from "../../../src/cli/main.ts";
import { checkAnswer } from "../../../src/report/check/check-answer.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";
import { fakeTerminal } from "../fake-terminal.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-headlines-"));
afterAll(() => rmSync(folder, { recursive: true }));
const path = (name: string) => join(folder, name);

/** A third of the requests fail, all of them after 12:00:10. */
const SHOP = `version: 1
name: shop
defaults: neutral
run: {from: "2027-01-01 12:00", to: 30s}
client: {retries: 0}
traffic: {visit: {background: [{rate: 20/s}]}}
requests: {visit: {does: [call: web]}}
services: {web: {servers: 2, threads: 20, does: [logic: 2ms]}}
faults: [{kind: loseServers, service: web, at: 10s, for: 10s}]
budgets:
  - {id: up, figure: availability, min: 80%}
  - {id: drop, figure: availability, maxDecrease: 10%}
`;
writeFileSync(path("shop.yaml"), SHOP);

/** Runs a command, and returns its exit code and each of its outputs. */
async function hongbao(command: string, ...flags: string[]) {
  const terminal = fakeTerminal();
  const words = [...command.split(" "), path("shop.yaml"), "--workers", "1", "--quiet", ...flags];
  return { code: await main(words, terminal), ...terminal.printed };
}

async function checked(...flags: string[]) {
  const { code, stdout } = await hongbao("check", "--seeds", "5", "--no-why", "--json", ...flags);
  return { code, stdout, scenarios: checkReportSchema.parse(JSON.parse(stdout)).scenarios };
}

test.each([
  ["error", 0, "good", false],
  ["warn", 1, "bad", true],
])(
  "with --fail-on %s, a missed warning gives exit code %i and a headline to match",
  async (failOn, exit, tone, hasCross) => {
    const flags = ["--set", "budgets.up.severity=warn", "--fail-on", failOn, "--markdown", path("warn.md")];
    const { code, scenarios } = await checked(...flags);
    expect([code, checkAnswer(scenarios).tone]).toEqual([exit, tone]);
    expect(readFileSync(path("warn.md"), "utf8").startsWith("## ✗")).toBe(hasCross);
  },
);

test("the headline of a baseline check does not call a missed budget met", async () => {
  await hongbao("baseline write", "--out", path("baseline.json"));
  const flags = ["--baseline", path("baseline.json"), "--markdown", path("baseline.md")];
  const { code, stdout } = await hongbao("baseline check", ...flags);
  expect(code).toBe(0);
  for (const text of [stdout, readFileSync(path("baseline.md"), "utf8")])
    expect(text.split("\n")[0]).toContain("Every limit on a change is met");
});

test("a check of a part of the run names its period in each output", async () => {
  const files = ["junit", "markdown", "html"].flatMap((format) => [`--${format}`, path(format)]);
  const { code, stdout, stderr } = await hongbao("check", "--seeds", "5", "--to", "9s", "--github", ...files);
  const written = ["junit", "markdown", "html"].map((format) => readFileSync(path(format), "utf8"));
  expect(code).toBe(0);
  for (const text of [stdout, stderr, ...written]) expect(text).toContain("12:00:09");
  expect((await checked("--to", "9s")).scenarios[0]?.period).toEqual({ fromMs: 0, toMs: 9000 });
  expect((await checked("--to", "30s")).scenarios[0]?.period).toBeUndefined();
});

test("a report shows the verdict on a part only beside a run of that part", async () => {
  writeFileSync(path("part.json"), (await checked("--to", "9s")).stdout);
  const verdictBeside = async (toMs: number) =>
    (await readChecked(path("part.json"), await run(scenarioOf(SHOP), { toMs }))).verdicts[0]?.verdict;
  expect([await verdictBeside(9000), await verdictBeside(30_000)]).toEqual(["pass", "undecided"]);
});
