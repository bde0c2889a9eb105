import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { checkReportSchema } from "../../../src/analysis/check/check-report.ts";
import { checkText } from "../../../src/analysis/check/output/check-text.ts";
import { main } from "../../../src/cli/main.ts";
import { fakeTerminal } from "../fake-terminal.ts";

const SHOP = `version: 1
name: shop
defaults: neutral
run: {from: 2026-01-01 12:00, to: 20s}
client: {retries: 0}
words: {web: "<img> front"}
traffic: {page: {background: [{from: 0s, to: 20s, rate: 40/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 1, threads: 1, queue: 5, does: [wait: 50ms]}}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: lax, figure: availability, min: 10%}
  - {id: twin, figure: availability, min: 98%}
`;

test("Every output of a check names the full part of a missed budget, as text, and a budget that is met has no rows.", async () => {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-rows-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = (name: string) => join(folder, name);
  writeFileSync(path("shop.yaml"), SHOP);
  const formats = ["junit", "markdown", "html"];
  const terminal = fakeTerminal();
  const options = ["--seeds", "5", "--workers", "1", "--quiet", "--json", "--github"];
  await main(
    ["check", path("shop.yaml"), ...options, ...formats.flatMap((name) => [`--${name}`, path(name)])],
    terminal,
  );
  const report = checkReportSchema.parse(JSON.parse(terminal.printed.stdout));
  const [missed, met] = report.scenarios[0]?.verdicts ?? [];
  expect(missed?.seen).toMatchObject({
    seed: missed?.worst?.seed,
    rows: [{ kind: "when" }, { kind: "full", what: "<img> front" }],
  });
  expect(met).not.toHaveProperty("seen");
  for (const text of [checkText(report, { colour: false }), terminal.printed.stderr])
    expect(text).toContain("<img> front");
  for (const text of [checkText(report, { colour: false }), readFileSync(path("markdown"), "utf8")])
    expect(text.match(/ front/g)).toHaveLength(1);
  for (const text of formats.map((name) => readFileSync(path(name), "utf8"))) {
    expect(text).toContain("&lt;img&gt; front");
    expect(text).not.toContain("<img>");
  }
  expect(readFileSync(path("html"), "utf8").match(/<section class="strip" data-strip="goal"/g)).toHaveLength(
    2,
  );
});

test("A latency whose quantile falls on errors has their share as its large number, and one that is only slow has its value.", async () => {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-rows-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [file, page] = [join(folder, "shop.yaml"), join(folder, "check.html")];
  const latencies = [90, 20].map(
    (p) => `  - {id: p${p}, figure: latency, step: page, quantile: ${p}%, max: 10ms}`,
  );
  writeFileSync(file, `${SHOP.split("budgets:")[0]}budgets:\n${latencies.join("\n")}\n`);
  const terminal = fakeTerminal();
  const options = ["--seeds", "5", "--workers", "1", "--quiet", "--json", "--no-why"];
  await main(["check", file, ...options, "--html", page], terminal);
  const [high, low] =
    checkReportSchema.parse(JSON.parse(terminal.printed.stdout)).scenarios[0]?.verdicts ?? [];
  // The server can take 20 of the 40 requests a second.
  expect(high?.decidingErrors?.share).toBeCloseTo(0.5, 1);
  expect([low?.verdict, low?.decidingErrors]).toEqual(["fail", undefined]);
  const numbers = readFileSync(page, "utf8").matchAll(
    /class="strip-figure"><b[^>]*><bdi>[\d.]+\s(%\serrors|ms)</g,
  );
  expect([...numbers].map(([, unit]) => unit?.split(/\s/))).toEqual([["%", "errors"], ["ms"]]);
});
