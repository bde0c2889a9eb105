import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { checkReportSchema } from "../../../src/analysis/check/check-report.ts";
import { checkText } from "../../../src/analysis/check/output/check-text.ts";
import { main } from "../../../src/cli/main.ts";
import { fakeTerminal } from "../fake-terminal.ts";

/** 200 calls at a time need more connections than a database takes by default. */
const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 8s}
client: {retries: 0}
traffic: {page: {background: [{rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {threads: none, does: [call: db/get]}}
databases: {db: {reads: {get: [wait: 2s]}}}
budgets: [{id: up, figure: availability, min: 90%}]
`;
const KEY = "databases.db.maxConnections";

let folder = "";
const path = (name: string) => join(folder, name);
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-defaults-"));
  writeFileSync(path("shop.yaml"), SHOP);
});
afterEach(() => rmSync(folder, { recursive: true }));

async function check(...options: string[]) {
  const terminal = fakeTerminal();
  const usual = ["--seeds", "5", "--workers", "1", "--quiet", "--json"];
  const code = await main(["check", path("shop.yaml"), ...usual, ...options], terminal);
  const { stdout, stderr } = terminal.printed;
  return { code, stderr, report: checkReportSchema.parse(JSON.parse(stdout)) };
}

test("every output of a check names the deciding default, and --no-why changes nothing else", async () => {
  const formats = ["junit", "markdown", "html"];
  const { code, report, stderr } = await check(
    "--github",
    ...formats.flatMap((name) => [`--${name}`, path(name)]),
  );
  const files = formats.map((name) => readFileSync(path(name), "utf8"));
  for (const text of [checkText(report, { colour: false }), stderr, ...files])
    expect(text).toContain("maxConnections");
  const [judged] = report.scenarios[0]?.verdicts ?? [];
  expect(judged?.defaults).toEqual({ keys: [{ key: KEY, value: "97", lifted: "1M" }], value: 1 });
  delete judged?.defaults;
  const plain = await check("--no-why");
  expect([code, plain.code, plain.report]).toEqual([1, 1, report]);
});

test("a check names the deciding default at a scale that gives no verdict", async () => {
  const { report } = await check("--set", "traffic.load=100", "--scale", "1/100");
  expect(report.scenarios[0]?.verdicts).toMatchObject([
    { verdict: "undecided", defaults: { keys: [{ key: KEY }] } },
  ]);
});

test("a run names the deciding default, unless --no-why is given", async () => {
  const printed = async (...options: string[]) => {
    const terminal = fakeTerminal();
    await main(
      ["run", path("shop.yaml"), "--out", path("out"), "--no-report", "--quiet", ...options],
      terminal,
    );
    return terminal.printed.stdout;
  };
  expect(await printed()).toMatch(new RegExp(`^Default +${KEY}`, "m"));
  expect(await printed("--no-why")).not.toMatch(/^Default/m);
});
