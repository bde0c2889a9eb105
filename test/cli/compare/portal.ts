import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll } from "vitest";
import { checkReportSchema } from "../../../src/analysis/check/check-report.ts";
import { judgedComparisonSchema } from "../../../src/analysis/check/compare/compare-sides.ts";
import { main } from "../../../src/cli/main.ts";
import { fakeTerminal } from "../fake-terminal.ts";

export const web = (work: string, servers = "3") =>
  `{web: {servers: ${servers}, cores: 4, threads: 50, does: [${work}]}}`;
export const failing = (share: string) =>
  `[{kind: grayService, service: web, failures: ${share}, at: 2s, for: 6s}]`;

const PORTAL = {
  version: "1",
  name: "Portal",
  defaults: "neutral",
  run: "{to: 20s}",
  client: "{retries: 0}",
  traffic: "{page: {background: [{rate: 20/s}]}}",
  requests: "{page: {does: [call: web]}}",
  services: web("logic: 20ms"),
};

/** Writes variants of a small web service into a temporary folder. */
export function portalFolder() {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-portal-"));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  let files = 0;
  const newPath = (ending = "") => join(folder, `${files++}${ending}`);
  const portal = (budgets: readonly string[], keys: Record<string, string> = {}): string => {
    const all = { ...PORTAL, ...keys, budgets: `[${budgets.map((budget) => `{${budget}}`).join(", ")}]` };
    const path = newPath(".yaml");
    writeFileSync(
      path,
      Object.entries(all)
        .map(([key, value]) => `${key}: ${value}\n`)
        .join(""),
    );
    return path;
  };
  return { newPath, portal };
}

export async function hongbao(...words: string[]) {
  const terminal = fakeTerminal();
  const code = await main(words, terminal);
  return { code, ...terminal.printed };
}

export const QUIETLY = ["--workers", "1", "--quiet"];

export async function printed(...words: string[]): Promise<unknown> {
  const { stdout, stderr } = await hongbao(...words, "--json");
  if (stdout === "") throw new Error(stderr);
  return JSON.parse(stdout);
}

export const compared = async (a: string, b: string, options = QUIETLY) =>
  judgedComparisonSchema.parse(await printed("compare", a, b, "--fail-on", "error", ...options));

export const verdictsOf = async (...words: string[]) =>
  checkReportSchema.parse(await printed(...words, ...QUIETLY)).scenarios.flatMap(({ verdicts }) => verdicts);
