import fs from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { writeFiles } from "../../../src/cli/files/output-folder.ts";
import { fileWord } from "../../../src/cli/repeat-command.ts";
import { checkRendered } from "../../../src/import/rendered.ts";
import { hongbao, inSmallProject, LAB, MEASURED, save, textOf } from "../small-project.ts";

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

/** The first attempts to replace a file fail, as on Windows while it is open. */
function lock(name: string, failures = Number.POSITIVE_INFINITY): void {
  const { rename } = fs;
  let attempts = 0;
  const error = Object.assign(new Error("EPERM"), { code: "EPERM", syscall: "rename" });
  replace(fs, "rename", (from, to) =>
    `${to}`.endsWith(name) && attempts++ < failures ? Promise.reject(error) : rename(from, to),
  );
}

/** Writes four files, of which three exist. */
function writeWhileLocked(failures: number): Promise<void> {
  lock("c.csv", failures);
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

test.each([
  ["measured.json", "run shop.yaml --no-why --measured m.csv"],
  ["requests.csv", "run lab.yaml --requests out/requests.csv"],
  ["result.json", "run lab.yaml --requests out/requests.csv"],
])("if %s is locked, no file is new but the result: %s", async (name, line) => {
  save("m.csv", MEASURED);
  save("lab.yaml", LAB);
  const old = '{"format": "hongbao-result"}';
  save(`out/${name}`, old);
  lock(name);
  expect(await hongbao(`${line} --no-report --out out`)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(name),
  });
  expect(await fs.readdir("out")).toEqual([...new Set([name, "result.json"])]);
  expect(textOf(`out/${name}`)).toBe(old);
});

test("a file that is locked for a moment is replaced", async () => {
  await writeWhileLocked(1);
  expect(await texts()).toEqual(["new", "new", "new", "new"]);
});

test("workflows and printed commands have forward slashes on Windows, too", async () => {
  replace(path, "sep", "\\");
  expect(fileWord("capacity\\sale.yaml")).toBe("capacity/sale.yaml");
  for (const name of ["Chart.yaml", "kustomization.yaml"])
    expect(() => checkRendered([`k8s\\shop/${name}`], () => "namePrefix: a")).toThrow(" k8s/shop ");
  await hongbao("init .\\shop.yaml --ci github");
  expect(textOf(".github/workflows/hongbao.yml")).toContain("check ./shop.yaml ");
});
