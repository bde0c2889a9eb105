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

/** A small gala whose scale is too coarse for a verdict: it needs 1/1060. */
export const COARSE_GALA = `version: 1
name: town
run: {from: 2015-02-18 20:00, to: "20:01", drain: 5s, scale: 1/2000, seed: town}
traffic:
  shake: {background: [{rate: 20k/s}], rounds: []}
  send: {background: [{rate: 2k/s}], rounds: []}
sets: {count: 2}
`;

export const MEASURED = `time,page rate [/s]\n${[10, 20, 30].map((s) => `${1767258000 + s},10\n`).join("")}`;
export const LAB = `version: 1
kind: lab
name: desk
run: {requests: 100, replications: 2}
sources: [{id: users, arrivals: {poisson: 8/s}, path: [desk]}]
stations: [{id: desk, servers: 10, service: 10ms}]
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
