import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { fakeTerminal } from "../fake-terminal.ts";
import { remembering } from "../remembering.ts";

let folder = "";
let night = "";
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-window-"));
  night = join(folder, "night.yaml");
  writeFileSync(
    night,
    `version: 1
name: a minute
run: {from: 2015-02-18 20:00, to: "20:01", drain: 5s, scale: 1/1, seed: town}
population: {users: 20k}
traffic:
  shake: {background: [{from: "20:00", to: "20:01", rate: 200/s}], rounds: []}
  send: {background: [{from: "20:00", to: "20:01", rate: 5/s}], rounds: []}
sets: {count: 6}
budgets:
  - {id: rate, figure: goodput, steps: [shake], min: 1/s, maxIncrease: 5%}
  - {id: slow, figure: latency, step: shake, max: 1ms}
`,
  );
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const remembered = remembering();

async function hongbao(...words: string[]) {
  const terminal = fakeTerminal();
  const code = await main(words, terminal, remembered);
  return { code, ...terminal.printed };
}

const WINDOW = ["--scale", "1/2", "--from", "20:00:10", "--to", "20:00:20"];
const QUIET = ["--workers", "1", "--quiet"];
const NO_LATENCY = ["--set", "budgets.slow.severity=off"];

test.each(["run", "check", "sweep", "compare", "baseline", "capacity", "trace"])(
  "The help of hongbao %s lists --scale, --from and --to.",
  async (command) => {
    const { stdout } = await hongbao(command, "--help");
    for (const option of ["scale", "from", "to"]) expect(stdout).toMatch(new RegExp(`^ +--${option} `, "m"));
  },
);

test("check judges only the part of the run between --from and --to, and its command to replay a run repeats these options.", async () => {
  const { code, stdout } = await hongbao("check", night, ...WINDOW, "--json", ...QUIET);
  const [scenario] = JSON.parse(stdout).scenarios;
  expect({ code, k: scenario.k }).toEqual({ code: 1, k: 2 });
  expect(scenario.verdicts[1]).toMatchObject({ fromMs: 10_000, toMs: 25_000 });
  expect(scenario.verdicts[1].replay).toMatch(/--scale 1\/2 --from 20:00:10 --to 20:00:20$/);
});

test("A baseline stores its --scale, --from and --to: a check against it uses the same, and refuses another --from.", async () => {
  const kept = join(folder, "kept.json");
  await hongbao("baseline", "write", night, "--out", kept, ...WINDOW, ...QUIET);
  expect(JSON.parse(readFileSync(kept, "utf8")).window).toEqual({
    scale: "1/2",
    from: "20:00:10",
    to: "20:00:20",
  });
  const check = ["baseline", "check", night, "--baseline", kept, ...QUIET];
  const same = await hongbao(...check);
  expect(same.code).toBe(0);
  expect(same.stderr).toMatch(/^All \d+ metrics are identical/);
  const other = await hongbao(...check, "--from", "20:00:11");
  expect(other.code).toBe(2);
  expect(other.stderr).toMatch(/^--from: found "20:00:11", but .* was written with --from 20:00:10/);
});

test("capacity searches at the given --scale, --from and --to, and prints them with its answer.", async () => {
  const out = ["--runs", "10", "--out", join(folder, "capacity")];
  const { stdout } = await hongbao("capacity", night, ...WINDOW, ...out, ...NO_LATENCY, ...QUIET);
  expect(stdout).toContain("--scale 1/2 --from 20:00:10 --to 20:00:20\n");
  expect(stdout).toContain("20:00:10 to 20:00:20");
});

describe("If a scale is too coarse for a verdict,", () => {
  const PART = ["--from", "20:00:10", "--to", "20:00:20"];
  const said = (decisive = "1/1060") =>
    `${night}: 1/5000 is too coarse for a verdict, so it runs at ${decisive}\n`;

  const kept = (decisive = "1/1060") =>
    `${night}: scale 1/5000 is too coarse for a verdict, because random noise dominates its metrics: use ${decisive}\n`;
  const SHORT = [...PART, "--seeds", "5", "--json", ...QUIET];

  test("check replaces the scenario's own with the coarsest one that is fine enough, and says so.", async () => {
    const own = ["--set", "run.scale=1/5000", ...NO_LATENCY];
    const { stdout, stderr } = await hongbao("check", night, ...own, ...SHORT);
    expect(stderr).toBe(said());
    const [{ k, verdicts }] = JSON.parse(stdout).scenarios;
    expect(k).toBe(1060);
    expect(verdicts[0].replay).toMatch(/ --scale 1\/1060 --from 20:00:10 --to 20:00:20$/);
  });

  test("check keeps --scale, and prints no verdict but the scale that would be fine enough.", async () => {
    const { code, stdout, stderr } = await hongbao(
      "check",
      night,
      "--scale",
      "1/5000",
      ...NO_LATENCY,
      ...SHORT,
    );
    expect(code).toBe(3);
    expect(stderr).toBe(kept());
    const [{ k, verdicts }] = JSON.parse(stdout).scenarios;
    expect(k).toBe(5000);
    for (const { verdict, why } of verdicts)
      expect([verdict, why]).toEqual(["undecided", "scale 1/5000 is too coarse; use --scale 1/1060"]);
  });

  test("baseline write and baseline check use the coarsest one that is fine enough, and say so.", async () => {
    const kept = join(folder, "coarse.json");
    const coarse = ["--scale", "1/5000", ...PART, ...QUIET];
    const written = await hongbao("baseline", "write", night, "--out", kept, ...coarse);
    expect(written.stderr).toContain(said());
    for (const words of [coarse, QUIET]) {
      const { stderr } = await hongbao("baseline", "check", night, "--baseline", kept, ...words);
      expect(stderr).toContain(said());
      expect(stderr).toMatch(/^All \d+ metrics are identical/m);
    }
  });

  test("compare keeps --scale, and says which one is fine enough for both sides.", async () => {
    const fewer = ["--b", "access.servers=320", "--seeds", "2", "--json"];
    const compared = await hongbao("compare", night, "--scale", "1/5000", ...PART, ...fewer, ...QUIET);
    expect(compared.stderr).toBe(kept("1/530"));
    const { a, b, flags } = JSON.parse(compared.stdout);
    expect([a.k, b.k, flags.slice(0, 2)]).toEqual([5000, 5000, ["--scale", "1/5000"]]);
  });

  test("capacity tries all values at the same scale, which is fine enough for each.", async () => {
    const own = ["--set", "run.scale=1/5000"];
    const vary = ["--vary", "access.servers=320..640", ...own, ...PART, ...NO_LATENCY];
    const out = ["--runs", "10", "--out", join(folder, "servers")];
    const { stdout, stderr } = await hongbao("capacity", night, ...vary, ...out, ...QUIET);
    expect(stderr).toContain(said("1/530"));
    expect(stdout).toContain("--scale 1/530 --from 20:00:10 --to 20:00:20\n");
  });

  test("sweep replaces the scenario's own with one that is fine enough for all points.", async () => {
    const vary = ["--vary", "access.servers=320,640", "--seeds", "1", "--set", "run.scale=1/5000", ...PART];
    const out = join(folder, "finer-sweep");
    const { stderr } = await hongbao("sweep", night, ...vary, ...NO_LATENCY, "--out", out, ...QUIET);
    expect(stderr).toContain(said("1/530"));
    expect(readFileSync(join(out, "plan.json"), "utf8")).toContain('"1/530"');
  });

  test("sweep keeps --scale, and says once which scale would be fine enough.", async () => {
    const vary = ["--vary", "access.servers=320,640", "--seeds", "1", "--scale", "1/5000", ...PART];
    const out = join(folder, "sweep");
    const { stderr } = await hongbao("sweep", night, ...vary, "--out", out, ...QUIET);
    expect(stderr.split("\n").filter((line) => line.includes("too coarse"))).toEqual([
      `${night}: scale 1/5000 is too coarse for a verdict, because random noise dominates its metrics: use 1/530`,
    ]);
    expect(readFileSync(join(out, "plan.json"), "utf8")).toContain('"1/5000"');
  });
});

test("A lab has no clock, so --from is refused.", async () => {
  const lab = fileURLToPath(new URL("../../../scenarios/lab/mm1.yaml", import.meta.url));
  const budget = "budgets=[{id: a, of: desk, figure: wait.mean, max: 1s}]";
  const { code, stderr } = await hongbao("check", lab, "--set", budget, "--from", "20:00");
  expect({ code, stderr }).toEqual({
    code: 2,
    stderr: expect.stringMatching(/--from: not available for labs/),
  });
});

test("validate names a faster scale for a large file, but not for a small one.", async () => {
  expect(
    (await hongbao("validate", night, "--set", "traffic.load=100", "--set", "population.users=2M")).stdout,
  ).toContain("--scale 1/");
  expect((await hongbao("validate", night)).stdout).not.toContain("--scale");
});
