import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { capacityResultSchema } from "../../src/result/capacity/capacity-result.ts";
import { mixResultSchema } from "../../src/result/capacity/mix-result.ts";
import { fakeTerminal } from "./fake-terminal.ts";
import { finished, hongbao, untilFinished } from "./sweep/sweep-process.ts";

const DESK = `version: 1
kind: lab
name: desk
run: {requests: 3k, warmup: 200, replications: 3, seed: s}
sources: [{id: users, arrivals: {poisson: 8/s}, path: [desk]}]
stations: [{id: desk, servers: 10, service: {exponential: 1s}}]
budgets:
  - {id: wait, of: desk, figure: wait.p90, max: 1s}
  - {id: full, of: desk, figure: utilisation, max: 0.95, severity: warn}
`;

let folder = "";
let file = "";
/** A complete search, with which tests compare later ones. */
let whole: Awaited<ReturnType<typeof here>>;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-capacity-"));
  file = join(folder, "desk.yaml");
  writeFileSync(file, DESK);
  whole = await here(...RATE, "--out", out("here"));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const out = (name: string): string => join(folder, name);
const RATE = ["--vary", "sources.users.arrivals.poisson=5/s..12/s"];

async function here(...words: string[]) {
  const terminal = fakeTerminal();
  const code = await main(["capacity", file, "--quiet", "--workers", "1", ...words], terminal);
  return { code, ...terminal.printed };
}

function documents(name: string): Record<string, string> {
  const names = readdirSync(out(name)).filter((file) => file !== "runs");
  return Object.fromEntries(names.map((file) => [file, readFileSync(join(out(name), file), "utf8")]));
}

test("capacity prints the limit up to which all budgets hold, and writes it as JSON, tables and a report", async () => {
  const { code, stdout } = whole;
  expect(code).toBe(0);
  expect(stdout).toMatch(
    /^All budgets are met if sources\.users\.arrivals\.poisson is at most [\d.]+\/s\.\n/,
  );
  expect(stdout).toMatch(/\nMissed +[\d.]+\/s +× /);
  expect(stdout.replace(/\s+/g, " ")).toMatch(
    / The limit lies between [\d.]+\/s and [\d.]+\/s\. Results that close/,
  );
  expect(stdout.replace(/\s+/g, " ")).toMatch(/ With \S+poisson=[\d.]+\/s, the budget was met in 10 runs/);
  const found = documents("here");
  expect(Object.keys(found).sort()).toEqual(["capacity.json", "points.csv", "report.html", "runs.csv"]);
  expect(capacityResultSchema.parse(JSON.parse(found["capacity.json"] ?? ""))).toMatchObject({
    status: "found",
  });
  expect(found["report.html"]).toContain("Which values meet all budgets");
  expect(found["report.html"]).not.toMatch(/<script/);
});

test("a search that was killed continues with the runs it has and finds the same limit; --json prints capacity.json", async () => {
  const words = [...RATE, "--json", "--out", out("killed")];
  const child = hongbao(["capacity", file, "--quiet", "--workers", "1", ...words]);
  await untilFinished(out("killed"), 4, child);
  child.kill("SIGKILL");
  await child.ended;
  const before = finished(out("killed"));
  const { code, stdout } = await here(...words);
  expect(code).toBe(0);
  for (const [name, at] of before) expect(statSync(join(out("killed"), "runs", name)).mtimeMs).toBe(at);
  expect(stdout).toBe(documents("killed")["capacity.json"]);
  expect(JSON.parse(stdout).runs).toBe(finished(out("killed")).size);
  expect(documents("killed")).toEqual(documents("here"));
});

test("An answer from more runs is kept, and named; an answer to another question is replaced.", async () => {
  cpSync(out("here"), out("finer"), { recursive: true });
  const fewer = await here(...RATE, "--runs", "12", "--out", out("finer"));
  expect(fewer.stdout).toMatch(
    /Wrote nothing: .*capacity\.json already has a more precise result, from \d+ runs\n$/,
  );
  expect(documents("finer")).toEqual(documents("here"));
  const other = RATE.map((word) => word.replace("12/s", "11/s"));
  const { stdout } = await here(...other, "--runs", "12", "--out", out("finer"));
  expect(stdout).toContain("\nReport: ");
});

/** The estimated limit [requests/s]. */
function limitIn(name: string): number {
  const { limit, system } = capacityResultSchema.parse(JSON.parse(documents(name)["capacity.json"] ?? ""));
  return (limit?.at.number ?? 0) * (system?.own.perSecond ?? 0);
}

test("Without --vary a search finds the largest load, in requests a second.", async () => {
  const { code } = await here("--out", out("load"));
  expect(code).toBe(0);
  const perSecond = limitIn("load");
  // M/M/10: nine in ten wait at most 1 s up to 8.388 customers a second (Erlang C).
  expect(Math.abs(perSecond - 8.388)).toBeLessThan(0.3);
});

test("A search of the load also tries fractions.", async () => {
  await here("--vary", "traffic.load=1..3", "--out", out("fractions"));
  const perSecond = limitIn("fractions");
  expect(Math.abs(perSecond - 8.388)).toBeLessThan(0.3);
  expect(perSecond).not.toBe(8);
});

test("if the limit is outside the range, capacity exits with 3 when all budgets hold at both ends, and with 1 when one fails at both", async () => {
  const all = await here("--vary", "stations.desk.servers=20..30", "--out", out("all"));
  expect(all).toMatchObject({
    code: 3,
    stdout: expect.stringMatching(
      /^20 servers of desk are enough .*\.\nNo tested value misses a budget[\s\S]*--vary\s+\S+=LOWEST\.\.HIGHEST/,
    ),
  });
  const none = await here("--vary", "stations.desk.servers=2..3", "--out", out("none"));
  expect(none).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/^Not even 3 servers of desk are enough .*\nBudget “wait” is missed/),
  });
});

test("Without budgets, a search requires that 99.9 % of the requests are answered.", async () => {
  const night = `version: 1
name: shop
defaults: neutral
run: {to: 10s, drain: 5s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 10s, rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 30, queue: 0, does: [wait: 300ms]}}
`;
  writeFileSync(join(folder, "shop.yaml"), night);
  const terminal = fakeTerminal();
  const words = [join(folder, "shop.yaml"), "--vary", "traffic.load=0.1..2", "--runs", "10", "--quiet"];
  await main(["capacity", ...words, "--workers", "1", "--out", out("asks-nothing")], terminal);
  expect(terminal.printed.stdout).toMatch(/ Beyond the limit, budget “answered” is missed first/);
});

test.each<[words: string[], complaint: RegExp]>([
  [["--vary", "stations.desk.servers=5,6"], /--vary: found "stations.desk.servers=5,6", expected one range/],
  [["--vary", "stations.desk.servers=6..5"], /6 is not below 5/],
  [["--vary", "stations.dsk.servers=5..9"], /did you mean "desk"/],
  [
    ["--vary", "stations.desk.servers=5..9", "--runs", "9"],
    /--runs: found "9", expected a whole number from 10 /,
  ],
  [["--vary", "budgets.wait.max=1s..2s"], /--vary: found budgets\.wait\.max, expected .*meet the budgets/],
  [["--vary", "run.seed=1..9"], /--vary: found run\.seed, expected .*same seeds/],
  [
    ["--vary", "stations.desk.servers=5..9", "--set", "budgets.wait.severity=off"],
    /it has no budget to search by/,
  ],
])("bad input exits with 2 and says what is wrong: %s", async (words, complaint) => {
  const { code, stderr } = await here(...words, "--out", out("bad"));
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringMatching(complaint) });
});

const TWO = `version: 1
kind: lab
name: two desks
run: {requests: 3k, warmup: 200, replications: 1, seed: s}
sources: [{id: users, arrivals: {poisson: 8/s}, path: [front, back]}]
stations:
  - {id: front, servers: 10, service: {exponential: 1s}, price: 3 EUR/h}
  - {id: back, servers: 10, service: {exponential: 500ms}}
budgets:
  - {id: front-wait, of: front, figure: wait.mean, max: 150ms}
  - {id: back-wait, of: back, figure: wait.mean, max: 150ms}
`;
const BOTH = ["--vary", "stations.front.servers=8..20", "--vary", "stations.back.servers=4..12"];

async function mix(...words: string[]) {
  writeFileSync(join(folder, "two.yaml"), TWO);
  const terminal = fakeTerminal();
  const code = await main(
    ["capacity", join(folder, "two.yaml"), "--quiet", "--workers", "1", ...words],
    terminal,
  );
  return { code, ...terminal.printed };
}

test("Given several ranges, capacity finds the cheapest mix that meets all budgets, and says which budget fails with one server fewer of each.", async () => {
  const priced = [...BOTH, "--set", "stations.back.price=5 EUR/h", "--out", out("mix")];
  const { code, stdout } = await mix(...priced);
  expect(code).toBe(0);
  // Erlang C: with 11 and 6 servers requests wait 82 and 71 ms on average; with 10 and 5 servers 205 and 277 ms.
  expect(stdout).toMatch(/^\d+ EUR\/h is enough: \d+ servers of front and \d+ servers of back\.\n/);
  expect(stdout.replaceAll("\n  ", " ")).toMatch(
    /\nWith one fewer server of front, budget “front-wait” is missed: .* is \d+ ms; it must be at most 150 ms\.\n/,
  );
  expect(stdout).toMatch(/\nWith one fewer server of back, budget “back-wait” is missed: /);
  const found = documents("mix");
  expect(Object.keys(found).sort()).toEqual(["mix.json", "points.csv", "report.html", "runs.csv"]);
  const { mixes, cheapest, runs } = mixResultSchema.parse(JSON.parse(found["mix.json"] ?? ""));
  expect(
    mixes.every(({ cost, verdict }) => verdict !== "holds" || cost >= (mixes[cheapest ?? -1]?.cost ?? 0)),
  ).toBe(true);
  expect(finished(out("mix")).size).toBe(runs);
  // Doubling all prices gives the same mix, from the runs that are there.
  const twice = ["--set", "stations.front.price=6 EUR/h", "--set", "stations.back.price=10 EUR/h"];
  const dearer = await mix(...BOTH, ...twice, "--out", out("mix"));
  expect(dearer.stdout).toMatch(/^126 EUR\/h is enough: 11 servers of front and 6 servers of back/);
  expect(finished(out("mix")).size).toBe(runs);
});

test.each<[words: string[], complaint: RegExp]>([
  [BOTH, /--vary: stations\.back\.servers has no price/],
  [[...BOTH, "--set", "stations.front.price=null"], /it has no prices/],
  [[...BOTH, "--vary", "stations.back.servers=4..9"], /--vary: stations\.back\.servers is given twice/],
  [["--vary", "stations.front.price=1 EUR/h..2 EUR/h"], /a price does not affect/],
])("A mix with a wrong range or price exits with 2 and says what is wrong: %s", async (words, complaint) => {
  const { code, stderr } = await mix(...words, "--out", out("unpriced"));
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringMatching(complaint) });
});
