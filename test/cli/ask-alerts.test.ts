import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { askedSchema } from "../../src/result/ask/asked.ts";
import { errorShare, rulesFor } from "../analysis/ask/alerts/judged.ts";
import { fakeTerminal } from "./fake-terminal.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-ask-alerts-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function written(name: string, text: string): string {
  const file = join(folder, name);
  writeFileSync(file, text);
  return file;
}

const shop = written(
  "shop.yaml",
  `
version: 1
name: a small shop
defaults: neutral
run: {to: 100s}
traffic: {buy: {background: [{from: 0s, to: 100s, rate: 20/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 2, threads: 10, does: [logic: 10ms, call: provider]}}
partners: {provider: {serviceTime: 300ms}}
metrics: {calls_total: {is: requests, code: result}}
faults: [{kind: grayPartner, partner: provider, delay: 20s, at: 30s, for: 40s}]
`,
);
const rules = written(
  "rules.yml",
  rulesFor({
    Errors: { expr: `${errorShare("1m", ',job="web"')} > 0.05` },
    Rare: { expr: 'sum(rate(calls_total{result=~"5.."}[1m])) / sum(rate(calls_total[1m])) > 1.5' },
    Disk: { expr: "node_filesystem_free_bytes < 1" },
  }),
);

async function ask(...words: string[]) {
  const terminal = fakeTerminal();
  const out = ["--out", join(folder, "out"), "--quiet", "--workers", "1"];
  const code = await main(["ask", shop, ...words, ...out], terminal);
  return { code, ...terminal.printed };
}

test("ask alerts prints its result, then a chart, and writes it as JSON and as a page", async () => {
  const { code, stdout } = await ask("alerts", rules);
  expect(code).toBe(0);
  const [sentences = "", chart = ""] = stdout.split("\n\n");
  const paragraphs = sentences.replaceAll("\n  ", " ");
  expect(paragraphs.split("\n").length).toBeLessThanOrEqual(7);
  expect(paragraphs).toMatch(/^1 of 2 judged alerts.*provider: .*20 s longer/);
  expect(paragraphs).toMatch(/^The run has [\d,]+ errors/m);
  expect(paragraphs).toMatch(/^Errors fires after .*job="web"/m);
  expect(chart).toMatch(/^·+×+[·×]* errors\n·+█+·* Errors$/m);
  const { alerts } = askedSchema.parse(JSON.parse(readFileSync(join(folder, "out/alerts.json"), "utf8")));
  expect(alerts?.rules.map(({ name, verdict }) => [name, verdict])).toEqual([
    // In a range of 1 min, scrapes of each minute find a single sample.
    ["Errors", "edge"],
    ["Rare", "never"],
    ["Disk", "unknown"],
  ]);
  const page = readFileSync(join(folder, "out/alerts.html"), "utf8");
  expect(page).toContain("Errors");
  expect(page).not.toMatch(/<script/);
});

test("Wrong options, files and expressions are refused before any run", async () => {
  const wrong = written("wrong.yml", rulesFor({ Typo: { expr: "sum(up" } }));
  const metrics = written("metrics.yml", "calls_total: {is: requests, cod: status}");
  for (const [words, said] of [
    [["alerts"], /needs a file with alerting rules, as in: hongbao ask/],
    [["alerts", "missing.yml"], /missing\.yml.*no such file/],
    [["alerts", wrong], /wrong\.yml:1: Typo: .*unclosed left parenthesis/],
    [["alerts", rules, "--every", "5 minutes"], /--every: found "5 minutes"/],
    [["alerts", rules, "--metrics", metrics], /metrics\.yml:1: calls_total: .*"cod".*"code"/],
    [["alerts", rules, "--series", rules], /rules\.yml: expected a list of series/],
    [["why", rules], /only the question alerts reads rules/],
    [["why", "--every", "15s"], /--every: only for the question alerts/],
  ] as const) {
    const { code, stderr, stdout } = await ask(...words);
    expect([code, stdout]).toEqual([2, ""]);
    expect(stderr).toMatch(said);
  }
});

test("Without promtool, the message says how to install it", async () => {
  const { PATH } = process.env;
  const empty = join(folder, "empty");
  mkdirSync(empty);
  process.env.PATH = empty;
  try {
    const { code, stderr } = await ask("alerts", rules);
    expect(code).toBe(2);
    expect(stderr).toMatch(/promtool is missing.*apt install promtool/s);
  } finally {
    process.env.PATH = PATH;
  }
});
