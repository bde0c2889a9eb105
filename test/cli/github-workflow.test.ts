import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { IS_UNIX } from "../platform.ts";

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
  const cli = new URL("../../dist/cli/main.js", import.meta.url);
  const script = `import { main } from ${JSON.stringify(cli)}; process.exitCode = await main(process.argv.slice(1));`;
  const node = ["--input-type=module", "-e", script, "--", ...words];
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

/** Stands for npx: a check ends with the next code of a list, and an import changes the model. */
const NPX = `#!/bin/bash
case "$3" in
  check) code=$(head -1 codes); sed -i 1d codes; exit "$code" ;;
  import) echo "$@" >> shop.measured.yaml ;;
esac
`;

test.runIf(IS_UNIX)(
  "the weekly workflow imports again, commits the model, and fails only if the verdict changes",
  () => {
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
    writeFileSync(join(perf, "npx"), NPX, { mode: 0o755 });
    const git = (...words: readonly string[]) =>
      spawnSync("git", words, { cwd: perf, encoding: "utf8" }).stdout;
    git("init", "--quiet");
    git("init", "--quiet", "--bare", "origin");
    git("remote", "add", "origin", "origin");
    git("config", "push.autoSetupRemote", "true");
    const weekly = (...codes: readonly number[]) => {
      writeFileSync(join(perf, "codes"), codes.join("\n"));
      const env = { PATH: `${perf}:${process.env.PATH}`, GITHUB_STEP_SUMMARY: "summary", HOME: perf };
      return spawnSync("bash", ["-e", "-c", script], { cwd: perf, env, encoding: "utf8" });
    };
    expect(weekly(0, 0)).toMatchObject({ status: 0 });
    expect(weekly(1, 1)).toMatchObject({ status: 0 });
    expect(weekly(0, 1)).toMatchObject({ status: 1, stdout: expect.stringContaining("::error::") });
    expect(readFileSync(join(perf, "shop.measured.yaml"), "utf8")).toContain(
      "import shop metrics.json my k8s my hpa.json\n",
    );
    expect(git("log", "--oneline").trim().split("\n")).toHaveLength(3);
    remove();
  },
);
