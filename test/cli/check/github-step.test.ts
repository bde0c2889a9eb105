import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { isStepSummary, repositoryPath } from "../../../src/cli/check/github-step.ts";

let top = "";
beforeEach(() => {
  top = realpathSync(mkdtempSync(join(tmpdir(), "hongbao-step-")));
  mkdirSync(join(top, "repo/sim"), { recursive: true });
  for (const name of ["repo/sim/night.yaml", "repo/..night.yaml", "night.yaml"])
    writeFileSync(join(top, name), "");
  symlinkSync(join(top, "repo"), join(top, "link"), "junction");
});
afterEach(() => rmSync(top, { recursive: true, force: true }));

test("on GitHub a file is named by its path from the top of the repository, however it was typed", () => {
  for (const workspace of ["repo", "link"])
    for (const typed of ["repo/sim/night.yaml", "link/sim/night.yaml"]) {
      const env = { GITHUB_WORKSPACE: join(top, workspace) };
      expect(repositoryPath(join(top, typed), env)).toBe("sim/night.yaml");
      expect(repositoryPath(relative(process.cwd(), join(top, typed)), env)).toBe("sim/night.yaml");
    }
});

test("a file outside of the repository has no path in it", () => {
  const env = { GITHUB_WORKSPACE: join(top, "repo") };
  expect(repositoryPath(join(top, "night.yaml"), env)).toBe(undefined);
  expect(repositoryPath(join(top, "repo/..night.yaml"), env)).toBe("..night.yaml");
});

test("where no repository is known a file is named as it was typed", () => {
  expect(repositoryPath("./night.yaml", {})).toBe("./night.yaml");
  expect(repositoryPath("./night.yaml", { GITHUB_WORKSPACE: "" })).toBe("./night.yaml");
});

test("the summary file of a GitHub step is recognised by any path that leads to it", () => {
  const env = { GITHUB_STEP_SUMMARY: join(top, "repo/sim/summary") };
  expect(isStepSummary(join(top, "repo/sim/summary"), env)).toBe(true);
  writeFileSync(join(top, "repo/sim/summary"), "");
  expect(isStepSummary(relative(process.cwd(), join(top, "link/sim/summary")), env)).toBe(true);
  expect(isStepSummary(join(top, "summary"), env)).toBe(false);
  expect(isStepSummary("", { GITHUB_STEP_SUMMARY: "" })).toBe(false);
});
