import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { fakeTerminal } from "../cli/fake-terminal.ts";
import { putOnPage } from "./real/page.ts";

/** What no metric shows, and the team has to write into its own file. */
const OWN = `version: 1
extends: search.measured.yaml
name: An API that waits for a slow search
services:
  api: {threads: none, calls: {engine: {timeout: 300ms, retries: 2}}}
  engine: {threads: 12, queue: 100, health: {answeredBy: nobody}}
client: {timeout: {wifi: 10s, cellular: 10s}, retries: 0}
carriers:
  mix: {wifi: 100%, 4g: 0%}
  entries: [{id: lan, wifi: 100%, cellular: 100%}]
  access: {wifi: {rtt: 0.5ms, loss: 0%}}
  cityRtt: 0.5ms
`;

/** The line below the table. */
const AFTER = "A range shows what different seeds predict, because the system is near its limit.";

test("a system imported from its metrics, and fitted to its light load, predicts its rush", async () => {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-imported-"));
  const path = (name: string) => join(folder, name);
  const given = (name: string) => new URL(`real/search/${name}`, import.meta.url);
  const hongbao = async (...words: string[]) => {
    const terminal = fakeTerminal();
    expect(await main(words, terminal), terminal.printed.stderr).toBe(0);
    console.log(terminal.printed.stdout);
    return terminal.printed.stdout;
  };
  try {
    copyFileSync(given("metrics.json"), path("metrics.json"));
    writeFileSync(path("search.yaml"), OWN);
    // Import names a request after the service that it calls first.
    const dashboard = readFileSync(given("dashboard.csv"), "utf8").replaceAll("search ", "api ");
    writeFileSync(path("dashboard.csv"), dashboard);
    await hongbao("import", path("search"), path("metrics.json"));
    const stdout = await hongbao(
      "fit",
      path("search.yaml"),
      path("dashboard.csv"),
      "--out",
      path("out"),
      "--quiet",
      "--workers",
      "1",
    );
    const [, load = ""] = /^Prediction for the peak .*?, ([\d.]+) requests\/s/m.exec(stdout) ?? [];
    const lines = [...stdout.matchAll(/^ {2}api (.+?) {2,}(.+?) +measured +(.+)$/gm)];
    expect(lines).toHaveLength(4);
    const rows = lines.map(([, figure, predicted, measured]) => `| ${figure} | ${predicted} | ${measured} |`);
    const head = `| at ${load} requests/s | predicted | measured |\n| --- | --- | --- |`;
    putOnPage("Imported from metrics", `${head}\n${rows.join("\n")}\n\n${AFTER}`);
    const [low = 0, high = low] = /errors +(\d+)(?: % to (\d+))? %/.exec(stdout)?.slice(1).map(Number) ?? [];
    expect(low).toBeGreaterThan(70);
    expect(high || low).toBeLessThan(95);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
