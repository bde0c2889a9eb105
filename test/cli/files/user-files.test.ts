import { lstatSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { readsScenario, readsYaml, writeUserFiles } from "../../../src/cli/files/user-files.ts";
import { ScenarioFile } from "../../../src/web/editor/server/scenario-file.ts";
import { IS_UNIX } from "../../platform.ts";

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hongbao-user-files-"));
  writeFileSync(path("own.yaml"), OWN);
  writeFileSync(path("base.yaml"), BASE);
  return () => rmSync(folder, { recursive: true, force: true });
});
const path = (name: string) => join(folder, name);
const textOf = (name: string) => readFileSync(path(name), "utf8");

const OWN = "version: 1\nextends: base.yaml\nrun: {to: 10s}\n";
const BASE = "version: 1\nname: shop\ndefaults: neutral\n";

test("Files are written only if the scenario that they make up can be read.", async () => {
  const write = (base: string) =>
    writeUserFiles(
      [
        { path: path("own.yaml"), text: OWN.replace("10s", "20s") },
        { path: path("base.yaml"), text: base },
      ],
      readsScenario(path("own.yaml")),
    );
  for (const broken of [`${BASE}  x: 1\n`, `${BASE}unknown: 1\n`]) {
    await expect(write(broken)).rejects.toThrow(/^hongbao would have written /);
    expect([textOf("own.yaml"), textOf("base.yaml")]).toEqual([OWN, BASE]);
  }
  await write(BASE.replace("shop", "store"));
  expect([textOf("own.yaml"), textOf("base.yaml")]).toEqual([
    expect.stringContaining("20s"),
    expect.stringContaining("store"),
  ]);
});

test.runIf(IS_UNIX)("The file behind a symbolic link is replaced, and not the link.", async () => {
  symlinkSync(path("base.yaml"), path("link.yaml"));
  await writeUserFiles([{ path: path("link.yaml"), text: "a: 1\n" }], readsYaml);
  expect([lstatSync(path("link.yaml")).isSymbolicLink(), textOf("base.yaml")]).toEqual([true, "a: 1\n"]);
});

test("The page, too, replaces no file with a text that cannot be read.", () => {
  expect(() => new ScenarioFile(path("own.yaml")).write("a: 1\n  b: 2\n")).toThrow(/^own\.yaml:/);
  expect(textOf("own.yaml")).toBe(OWN);
});
