import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { githubRenewal } from "../../../src/cli/check/github-workflow.ts";
import { IS_UNIX } from "../../platform.ts";

const CLI = new URL("../../../dist/cli/main.js", import.meta.url);
const MAIN = `import { main } from ${JSON.stringify(CLI)}; process.exitCode = await main(process.argv.slice(1));`;

/** Runs a command of hongbao in a folder of a new git repository. */
function inRepository(...words: readonly string[]) {
  const repository = mkdtempSync(join(tmpdir(), "hongbao-workflow-"));
  const perf = join(repository, "tests", "perf");
  mkdirSync(join(repository, ".git"));
  mkdirSync(perf, { recursive: true });
  writeFileSync(
    join(perf, "shop.measured.yaml"),
    "# Again: hongbao import shop calls.json cpu.json 'my k8s' 'my hpa.json'\n",
  );
  writeFileSync(join(perf, "cpu.json"), '{"status": "success"}');
  writeFileSync(join(perf, "my hpa.json"), '{"apiVersion": "v1"}');
  const node = ["--input-type=module", "-e", MAIN, "--", ...words];
  const { stderr, status } = spawnSync(process.execPath, node, { cwd: perf, encoding: "utf8" });
  const jobsOf = (name: string) =>
    parse(readFileSync(join(repository, ".github/workflows", name), "utf8")).jobs;
  return { perf, stderr, status, jobsOf, remove: () => rmSync(repository, { recursive: true }) };
}

test("init in a folder of a git repository writes the workflow where GitHub runs it", () => {
  const { perf, stderr, status, jobsOf, remove } = inRepository(
    "init",
    "shop.yaml",
    "--own",
    "--ci",
    "github",
  );
  expect({ stderr, status }).toMatchObject({
    stderr: expect.stringContaining("Wrote ../../.github/workflows/hongbao.yml"),
    status: 0,
  });
  expect(existsSync(join(perf, ".github"))).toBe(false);
  const { check } = jobsOf("hongbao.yml");
  expect(check.defaults).toEqual({ run: { "working-directory": "tests/perf" } });
  expect(check.steps.at(-1).with.path).toBe("tests/perf/hongbao-check");
  remove();
});

/** The last step of the weekly workflow, in a repository with a remote. @param npx the script that stands for npx */
function weeklyStep(npx: string) {
  const { perf, status, jobsOf, remove } = inRepository(
    "init",
    "shop.yaml",
    "--own",
    "--ci",
    "github",
    "--weekly",
  );
  expect(status).toBe(0);
  const script: string = jobsOf("hongbao-renewal.yml").renew.steps.at(-1).run;
  writeFileSync(join(perf, "npx"), `#!/bin/bash\n${npx}`, { mode: 0o755 });
  const git = (...words: readonly string[]) =>
    spawnSync("git", words, { cwd: perf, encoding: "utf8" }).stdout;
  git("init", "--quiet");
  git("init", "--quiet", "--bare", "origin");
  git("remote", "add", "origin", "origin");
  git("config", "push.autoSetupRemote", "true");
  const env = {
    PATH: `${perf}:${dirname(process.execPath)}:${process.env.PATH}`,
    GITHUB_STEP_SUMMARY: "summary",
    RUNNER_TEMP: perf,
    HOME: perf,
    MAIN,
  };
  const run = () => spawnSync("bash", ["-e", "-c", script], { cwd: perf, env, encoding: "utf8" });
  return { perf, git, run, remove };
}

/** A check prints the next line of a list and ends with its code, and an import changes the model. */
const FAKE_CHECKS = `case "$3" in
  check) read -r code report < checks; sed -i 1d checks; echo "$report"; exit "$code" ;;
  import) echo "$@" >> shop.measured.yaml ;;
esac
`;

const checkLine = (code: number, budget: string, failure = "pass") => {
  const failures = { verdicts: [{ id: "server/web/down", verdict: failure }] };
  return `${code} ${JSON.stringify({ scenarios: [{ verdicts: [{ id: "up", verdict: budget }], failures }] })}\n`;
};

test.runIf(IS_UNIX)(
  "the weekly workflow imports again, commits the model, and fails only if the verdict changes",
  () => {
    const { perf, git, run, remove } = weeklyStep(FAKE_CHECKS);
    const weekly = (...checks: readonly string[]) => {
      writeFileSync(join(perf, "checks"), checks.join(""));
      return run();
    };
    const met = checkLine(0, "pass");
    const missed = checkLine(1, "fail");
    const changed = { status: 1, stdout: expect.stringContaining("::error::") };
    expect(weekly(met, met)).toMatchObject({ status: 0 });
    expect(weekly(missed, missed)).toMatchObject({ status: 0 });
    expect(weekly(met, missed)).toMatchObject(changed);
    expect(weekly(missed, checkLine(1, "fail", "fail"))).toMatchObject(changed);
    expect(weekly(checkLine(2, "pass"), checkLine(2, "pass"))).toMatchObject({ status: 1 });
    expect(readFileSync(join(perf, "shop.measured.yaml"), "utf8")).toContain(
      "import shop metrics.json my k8s my hpa.json\n",
    );
    expect(git("log", "--oneline").trim().split("\n")).toHaveLength(4);
    remove();
  },
);

test.runIf(IS_UNIX)("the weekly workflow compares the verdicts even if the branch refuses its commit", () => {
  const { perf, git, run, remove } = weeklyStep(FAKE_CHECKS);
  writeFileSync(join(perf, "origin/hooks/pre-receive"), "#!/bin/sh\nexit 1\n", { mode: 0o755 });
  const weekly = (after: string) => {
    writeFileSync(join(perf, "checks"), checkLine(0, "pass") + after);
    return run();
  };
  expect(weekly(checkLine(0, "pass"))).toMatchObject({
    status: 0,
    stdout: expect.stringContaining("::warning::"),
  });
  expect(weekly(checkLine(1, "fail"))).toMatchObject({
    status: 1,
    stdout: expect.stringContaining("::error::"),
  });
  expect(git("ls-remote", "origin")).toBe("");
  remove();
});

/** Checks are real, and an import finds four times the traffic. */
const REAL_CHECKS = `case "$3" in
  check) exec node --input-type=module -e "$MAIN" -- "\${@:3}" --workers 1 ;;
  import) sed -i s,20/s,80/s, shop.measured.yaml ;;
esac
`;

test.runIf(IS_UNIX)(
  "the weekly workflow fails if a budget is missed beside one that was missed before",
  () => {
    const { perf, run, remove } = weeklyStep(REAL_CHECKS);
    writeFileSync(
      join(perf, "shop.measured.yaml"),
      `version: 1
name: shop
defaults: neutral
run: {to: 30s}
traffic: {page: {background: [{rate: 20/s}]}}
requests: {page: {does: [call: web], retries: 0}}
services: {web: {threads: 4, cores: 1, does: [logic: 25ms]}}
`,
    );
    writeFileSync(
      join(perf, "shop.yaml"),
      `version: 1
extends: shop.measured.yaml
budgets:
  - {id: fast, figure: meanLatency, step: page, clock: service, max: 20ms}
  - {id: answered, figure: availability, min: 90%}
`,
    );
    const { status, stdout } = run();
    expect(status).toBe(1);
    expect(stdout.match(/^[<>] .*/gm)).toEqual(["< answered: pass", "> answered: fail"]);
    expect(readFileSync(join(perf, "summary"), "utf8")).toContain("answered");
    remove();
  },
);

test("the weekly workflow quotes the scenario's name in its messages", async () => {
  const text = await githubRenewal("$a.yaml", "# Again: hongbao import '$a' k8s.yaml", "");
  expect(text).toMatch(/commit -m '[^']*\$a\.yaml'/);
  expect(text).toMatch(/echo '[^']*\$a\.yaml[^']*'/);
});
