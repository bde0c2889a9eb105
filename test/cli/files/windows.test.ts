import fs from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { writeFiles } from "../../../src/cli/files/output-folder.ts";
import { fileWord } from "../../../src/cli/repeat-command.ts";
import { hongbao, inSmallProject, save, textOf } from "../small-project.ts";

inSmallProject();

function replace<Module, Key extends keyof Module>(module: Module, key: Key, value: Module[Key]): void {
  const set = (to: Module[Key]) => {
    module[key] = to;
    syncBuiltinESMExports();
  };
  const before = module[key];
  onTestFinished(() => set(before));
  set(value);
}

/** Writes four files, of which three exist. The first attempts to replace c.csv fail, as on Windows while it is open. */
function writeWhileLocked(failures: number): Promise<void> {
  const { rename } = fs;
  let attempts = 0;
  const error = Object.assign(new Error("EPERM"), { code: "EPERM", syscall: "rename" });
  replace(fs, "rename", (from, to) =>
    `${to}`.endsWith("c.csv") && attempts++ < failures ? Promise.reject(error) : rename(from, to),
  );
  for (const name of ["a", "c.csv", "d"]) save(`out/${name}`, "old");
  return writeFiles(
    "out",
    ["a", "b", "c.csv", "d"].map((name) => ({ name, text: () => "new" })),
  );
}

const texts = async () => (await fs.readdir("out")).map((name) => textOf(`out/${name}`));

test("if a file stays locked, the error names it, and all old files stay", async () => {
  await expect(writeWhileLocked(Number.POSITIVE_INFINITY)).rejects.toThrow("c.csv");
  expect(await texts()).toEqual(["old", "old", "old"]);
});

test("a file that is locked for a moment is replaced", async () => {
  await writeWhileLocked(1);
  expect(await texts()).toEqual(["new", "new", "new", "new"]);
});

test("workflows and printed commands have forward slashes on Windows, too", async () => {
  replace(path, "sep", "\\");
  expect(fileWord("capacity\\sale.yaml")).toBe("capacity/sale.yaml");
  await hongbao("init .\\shop.yaml --ci github");
  expect(textOf(".github/workflows/hongbao.yml")).toContain("check ./shop.yaml ");
});
