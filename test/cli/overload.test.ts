import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { fakeTerminal } from "./fake-terminal.ts";

const WHY = "desk receives 110/s and can serve 100/s, so its queue grows without limit";

const unwrapped = (text: string): string => text.replace(/\s+/g, " ");

let folder = "";
let desk = "";
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-overload-"));
  desk = lab(
    "desk.yaml",
    "5k",
    "110/s",
    "{id: wait, of: a, figure: response.mean, max: 20s, maxIncrease: 5%}",
  );
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** A lab with one station that can serve 100 requests a second. */
function lab(name: string, requests: string, rate: string, budget: string): string {
  const file = join(folder, name);
  writeFileSync(
    file,
    `version: 1
kind: lab
name: A desk
run: {requests: ${requests}, replications: 2}
sources: [{id: a, arrivals: {poisson: ${rate}}, path: [desk]}]
stations: [{id: desk, service: {exponential: 10ms}}]
budgets: [${budget}]
`,
  );
  return file;
}

async function hongbao(...words: string[]) {
  const terminal = fakeTerminal();
  const code = await main([...words, "--quiet", "--workers", "1"], terminal);
  return { code, ...terminal.printed };
}

test.each(["5k", "50k"])(
  "A queue that grows without end fails its budget, however short or long the run: %s requests.",
  async (requests) => {
    const { code, stdout } = await hongbao(
      "check",
      desk,
      "--set",
      `run.requests=${requests}`,
      "--on-undecided",
      "pass",
    );
    expect({ code, stdout }).toEqual({ code: 1, stdout: expect.stringMatching(/MISSED +Budget “wait”/) });
    expect(unwrapped(stdout)).toContain(WHY);
  },
);

test("During a permanent overload a budget on throughput is undecided, and no further seeds are run.", async () => {
  const file = lab("rate.yaml", "5k", "110/s", "{id: rate, of: a, figure: throughput, min: 50}");
  const { code, stdout } = await hongbao("check", file);
  expect(code).toBe(3);
  expect(stdout).toContain("A desk (5 runs with different seeds)");
  expect(unwrapped(stdout)).toContain(WHY);
});

test("run, validate, compare and baseline explain an overload in the same words.", async () => {
  const short = ["--set", "run.requests=500"];
  const terminal = fakeTerminal();
  await main(["run", desk, ...short, "--quiet", "--out", join(folder, "run")], terminal);
  await main(["validate", desk], terminal);
  const kept = join(folder, "kept.json");
  const outputs = [
    terminal.printed.stdout,
    (await hongbao("compare", desk, "--b", "stations.desk.servers=2", ...short)).stderr,
    (await hongbao("baseline", "write", desk, "--out", kept, ...short)).stderr,
  ];
  expect(outputs.map((text) => text.split(WHY).length - 1)).toEqual([2, 1, 1]);
  const { code, stdout } = await hongbao("baseline", "check", desk, "--baseline", kept, ...short);
  expect({ code, stdout: unwrapped(stdout) }).toEqual({ code: 3, stdout: expect.stringContaining(WHY) });
});

test("A search never reports a limit at which a part is permanently overloaded.", async () => {
  const out = ["--out", join(folder, "capacity")];
  const { stdout } = await hongbao(
    "capacity",
    desk,
    "--vary",
    "sources.a.arrivals.poisson=60/s..160/s",
    "--runs",
    "24",
    ...out,
  );
  // In theory the mean response reaches its limit, 20 s, at 99.95 requests a second.
  const [, low, high] = /lies between ([\d.]+)\/s and ([\d.]+)\/s/.exec(stdout) ?? [];
  expect(Number(low)).toBeGreaterThan(90);
  expect(Number(high)).toBeGreaterThan(99.9);
  expect(Number(high)).toBeLessThanOrEqual(100);
  expect(stdout).toMatch(
    /Note +With \S+poisson=1\d\d(\.\d+)?\/s, desk receives\s+1\d\d(\.\d+)?\/s\s+and\s+can\s+serve\s+100\/s,\s+so\s+its\s+queue\s+grows\s+without\s+limit\./,
  );
});
