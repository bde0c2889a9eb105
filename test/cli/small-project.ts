import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { beforeEach } from "vitest";
import { main } from "../../src/cli/main.ts";
import { fakeTerminal } from "./fake-terminal.ts";

export const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 30s}
traffic: {page: {background: [{rate: 10/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 1, cores: 4, threads: 50, does: [logic: 20ms]}}
budgets: [{id: fast, figure: latency, step: page, quantile: 50%, max: 1s, maxIncrease: 50%}]
`;

/** Runs each test in a new working folder that contains shop.yaml. */
export function inSmallProject(): void {
  beforeEach(() => {
    const before = process.cwd();
    const folder = mkdtempSync(join(tmpdir(), "hongbao-project-"));
    process.chdir(folder);
    save("shop.yaml", SHOP);
    return () => {
      process.chdir(before);
      rmSync(folder, { recursive: true });
    };
  });
}

export function save(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

export const textOf = (path: string): string => readFileSync(path, "utf8");

export async function hongbao(line: string, env: Record<string, string> = {}) {
  const terminal = fakeTerminal({ env });
  return { code: await main(line.split(" "), terminal), ...terminal.printed };
}
