import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { nameOf, STDIN } from "../../../src/cli/files/standard-input.ts";
import { main } from "../../../src/cli/main.ts";
import { replayCommand } from "../../../src/cli/repeat-command.ts";
import { fakeTerminal } from "../fake-terminal.ts";

const DESK = `version: 1
kind: lab
name: desk
run: {requests: 2k, warmup: 100, replications: 2, seed: s}
sources: [{id: users, arrivals: {poisson: 8/s}, path: [desk]}]
stations: [{id: desk, servers: 10, service: {exponential: 1s}}]
budgets: [{id: wait, of: desk, figure: wait.mean, max: 10s}]
`;

const folder = mkdtempSync(join(tmpdir(), "hongbao-stdin-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function hongbao(input: string, words: string[], isTerminal = false) {
  const terminal = fakeTerminal({ input, isTerminal });
  const code = await main(words, terminal);
  return { code, ...terminal.printed };
}

test("validate, run, check, sweep and compare read the scenario from standard input if its name is a dash", async () => {
  expect(await hongbao(DESK, ["validate", "-"])).toMatchObject({ code: 0, stdout: "<stdin>: ok (desk)\n" });
  const out = (name: string) => ["--quiet", "--out", join(folder, name)];
  expect((await hongbao(DESK, ["run", "-", ...out("run")])).code).toBe(0);
  expect(existsSync(join(folder, "run/result.json"))).toBe(true);
  const many = ["--workers", "1", "--quiet"];
  expect((await hongbao(DESK, ["check", "-", "--seeds", "5", ...many])).stdout).toContain("<stdin>: desk");
  const vary = ["--vary", "stations.desk.servers=9,10", "--seeds", "1", "--workers", "1"];
  expect((await hongbao(DESK, ["sweep", "-", ...vary, ...out("sweep")])).code).toBe(0);
  // One text for both sides.
  const sides = ["-", "--b", "stations.desk.servers=12", "--seeds", "2"];
  expect((await hongbao(DESK, ["compare", ...sides, ...many])).stdout).toContain("stations.desk.servers");
});

test("errors in a scenario from standard input show line and column", async () => {
  const { code, stderr } = await hongbao(DESK.replace("servers: 10", "servers: ten"), ["validate", "-"]);
  expect(code).toBe(2);
  expect(stderr).toMatch(/^<stdin>:6:32: /);
});

test("At a terminal, the command says that it waits for a scenario.", async () => {
  expect((await hongbao(DESK, ["validate", "-"], true)).stderr).toMatch(/^Type or paste the scenario/);
});

test("A scenario from standard input is called stdin in the names of outputs, and FILE in the command to repeat a run.", () => {
  expect([nameOf(STDIN), nameOf("nights/gala.yaml")]).toEqual(["stdin", "gala"]);
  expect(replayCommand(STDIN, ["--seed=s"])).toBe("npx --no-install hongbao run FILE --seed=s");
});
