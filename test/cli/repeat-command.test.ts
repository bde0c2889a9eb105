import { spawnSync } from "node:child_process";
import { resolve } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { fileWord, repeatCommand } from "../../src/cli/repeat-command.ts";
import { IS_UNIX } from "../platform.ts";

const plain = {
  file: "./nights/my gala.yaml",
  seed: "7",
  k: 35,
  overrides: [],
  from: undefined,
  to: undefined,
};

test("The command that repeats a run names the file from the working directory, and contains the seed and the scale.", () => {
  const command = "npx --no-install hongbao run 'nights/my gala.yaml' --seed=7 --scale 1/35";
  expect(repeatCommand(plain)).toBe(command);
  expect(repeatCommand({ ...plain, file: resolve("nights/my gala.yaml") })).toBe(command);
  expect(fileWord("/elsewhere/a.yaml")).toBe("/elsewhere/a.yaml");
  expect(fileWord("-a.yaml")).toBe("./-a.yaml");
});

test("the command that repeats a run contains its --set, --from and --to", () => {
  const flags = { ...plain, overrides: ["access.servers=500", "name=My night"], from: "22:29", to: "22:35" };
  expect(repeatCommand(flags)).toBe(
    "npx --no-install hongbao run 'nights/my gala.yaml' --seed=7 --scale 1/35 --set access.servers=500 --set 'name=My night' --from 22:29 --to 22:35",
  );
});

test("a seed that looks like an option is still written as the value of --seed", () => {
  expect(repeatCommand({ ...plain, seed: "--json" })).toContain("--seed=--json");
});

test.runIf(IS_UNIX)(
  "A shell that runs the command passes on the seed unchanged, whatever characters it has.",
  async () => {
    const seeds = await fc.sample(fc.string({ minLength: 1, unit: "grapheme-ascii" }), {
      numRuns: 40,
      seed: 1,
    });
    const script = seeds.map((seed) => `show ${repeatCommand({ ...plain, seed })}`).join("\n");
    const { stdout } = spawnSync("sh", ["-c", `show() { printf '%s\\n' "$6"; }\n${script}`], {
      encoding: "utf8",
    });
    expect(stdout.split("\n").slice(0, -1)).toEqual(seeds.map((seed) => `--seed=${seed}`));
  },
);
