import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { fakeTerminal } from "./fake-terminal.ts";

/** At half of this load, retries bring down about 1 run in 10. The other runs have no retries. */
const PORTAL = `
version: 1
name: Portal
defaults: neutral
run: {from: 2026-11-27 08:00, to: 3min}
client: {timeout: {wifi: 4s, cellular: 4s}, retries: 2}
traffic:
  page: {background: [{from: 0s, to: 3min, rate: 60/s}]}
  export: {background: [{from: 0s, to: 3min, rate: 2/s}]}
requests:
  page: {does: [call: app/page]}
  export: {core: false, does: [call: app/export]}
services:
  app:
    servers: 3
    threads: 50
    cores: 2
    queue: 200
    does:
      page: [logic: 10ms, call: auth, call: db/small]
      export: [logic: 50ms, call: db/big]
    calls: {db: {pool: 15, whenFull: wait, timeout: 1s, retries: 2}, auth: {timeout: 500ms}}
  auth: {servers: 2, threads: 8, cores: 1, does: [logic: 5ms]}
  db: {threads: 40, queue: 500, cores: 2, does: {small: [logic: {exponential: 12ms}], big: [logic: 200ms]}}
faults:
  - {name: backup, kind: grayService, service: db, slower: 2, at: 1min, for: 30s}
budgets:
  - {id: pages, figure: availability, steps: [page], min: 99%}
  - {id: back, figure: recovery, fault: backup, max: 20s}
`;

const folder = mkdtempSync(join(tmpdir(), "hongbao-collapse-"));
const file = join(folder, "portal.yaml");
writeFileSync(file, PORTAL);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function command(name: string, ...words: string[]) {
  const terminal = fakeTerminal();
  const exitCode = await main([name, file, "--quiet", "--workers", "1", ...words], terminal);
  return { exitCode, stdout: terminal.printed.stdout };
}

test("A check does not pass after five lucky runs if a fault may set off retries.", async () => {
  const { exitCode, stdout } = await command(
    "check",
    "--set",
    "traffic.load=0.4827",
    "--set",
    "budgets.back.severity=warn",
  );
  expect(stdout).toMatch(/the\s+budget\s+is\s+missed\s+by\s+far\s+in\s+\d+\s+of\s+40\s+runs/);
  expect(exitCode).toBe(3);
});

test("A load that capacity calls proven passes a check with twenty seeds.", async () => {
  const { stdout } = await command(
    "capacity",
    "--vary",
    "traffic.load=0.1..1",
    "--json",
    "--out",
    join(folder, "out"),
  );
  const { proven, notes } = JSON.parse(stdout);
  expect((await command("check", "--seeds", "20", "--set", `traffic.load=${proven.at.text}`)).exitCode).toBe(
    0,
  );
  expect(notes[0]).toMatch(/results vary widely: a budget is missed by far in \d+ of \d+ runs$/);
});

test("A comparison tells of a collapse in some runs, although its interval contains no change.", async () => {
  const { stdout } = await command(
    "compare",
    "--a",
    "traffic.load=0.3",
    "--b",
    "traffic.load=0.4827",
    "--seeds",
    "20",
  );
  expect(stdout.split("\nA: ")[0]).toMatch(
    /worse: the availability of .+ went from (100|99\.\d+) % to 9[0-5]/,
  );
});

test("A comparison shows the worst run beside a mean, and calls a large change within chance unclear.", async () => {
  const { stdout } = await command(
    "compare",
    "--a",
    "traffic.load=0.3",
    "--b",
    "traffic.load=0.4827",
    "--seeds",
    "20",
  );
  expect(stdout).toMatch(
    /The runs of B differ widely: availability is (100|99\.\d+)\s%\s+in\s+the\s+best\s+run\s+and\s+[1-6]\d/,
  );
  expect(stdout).toMatch(/\? unclear +pages /);
  expect(stdout).not.toMatch(/lines\.load|clusters\.load|page\.full/);
});
