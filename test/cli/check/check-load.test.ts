import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { checkReportSchema } from "../../../src/analysis/check/check-report.ts";
import { checkMarkdown } from "../../../src/analysis/check/output/check-markdown.ts";
import { checkText } from "../../../src/analysis/check/output/check-text.ts";
import { checkAnnotations } from "../../../src/analysis/check/output/github.ts";
import { checkJunit } from "../../../src/analysis/check/output/junit.ts";
import { checkHtml } from "../../../src/cli/check/check-html.ts";
import { main } from "../../../src/cli/main.ts";
import { logOf } from "../../scenario/measurements/data-files.ts";
import { fakeTerminal } from "../fake-terminal.ts";

const folder = mkdtempSync(join(tmpdir(), "hongbao-load-"));
afterAll(() => rmSync(folder, { recursive: true }));

const TEXT = `version: 1
name: load
defaults: neutral
run: {from: 2026-09-12 10:00, to: 10s}
client: {retries: 0}
traffic: {load: 2, get: {file: recorded.log, times: 10}, put: {background: [{rate: 7/s}]}}
requests: {get: {does: [call: web]}, put: {does: [call: web]}}
services: {web: {servers: 1, threads: 20, does: [wait: 1ms]}}
budgets: [{id: up, figure: availability, min: 80%}]
`;

test.each([
  ["a log that is read whole", Array<string>(10).fill("/get"), 0],
  ["a log that is mostly unused", ["/get", ...Array<string>(9).fill("/other")], 1],
  ["a log that ends early", ["/get", "/get"], 1],
])(
  "a check shows the peak of all traffic, and its warnings, in every format: %s",
  async (_, paths, count) => {
    writeFileSync(join(folder, "recorded.log"), logOf(...paths));
    writeFileSync(join(folder, "s.yaml"), TEXT);
    const terminal = fakeTerminal();
    await main(["check", join(folder, "s.yaml"), "--workers", "1", "--json"], terminal);
    const report = checkReportSchema.parse(JSON.parse(terminal.printed.stdout));
    expect(report.scenarios[0]?.load).toMatchObject({ peakRps: 34, warnings: { length: count } });
    const formats = [checkMarkdown, checkAnnotations, checkJunit, checkHtml].map((write) => write(report));
    for (const text of [checkText(report, { colour: false }), ...formats]) {
      expect(text).toContain("34/s");
      expect(text.includes("recorded")).toBe(count > 0);
    }
  },
);
