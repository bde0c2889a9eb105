import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { expect, test } from "vitest";
import { loadAny } from "../../../src/scenario/load.ts";
import { FilesRead } from "../../../src/scenario/read/files-read.ts";
import { scenarioHash } from "../../../src/scenario/write/canonical.ts";
import { bytesOf, contentOf, type FileContent } from "../../../src/web/editor/file-content.ts";
import { givenFiles } from "../../../src/web/editor/given-files.ts";
import type { GivenFiles } from "../../../src/web/editor/messages.ts";
import { sharedSystem, sharedText } from "../../../src/web/editor/page/shared-system.ts";
import { ROOT } from "../../house/sources.ts";

const GALLERY = join(ROOT, "scenarios");
const FOLDERS = [GALLERY, ...["lab", "outages", "start"].map((name) => join(GALLERY, name))];

test.each(FOLDERS)("the page reads every scenario in %s as the command line does", (folder) => {
  const names = readdirSync(folder).filter((name) => /\.(?:yaml|csv)$/.test(name));
  const files: GivenFiles = Object.fromEntries(
    names.map((name) => [name, contentOf(readFileSync(join(folder, name)))]),
  );
  const given = new FilesRead(givenFiles(files));
  const disk = new FilesRead();
  const different = names.filter((name) => {
    if (!name.endsWith(".yaml")) return false;
    const ours = loadAny({ text: String(files[name]), name: "system.yaml", filesRead: given });
    const theirs = loadAny({ file: relative("", join(folder, name)), filesRead: disk });
    return !ours.ok || !theirs.ok || scenarioHash(ours.scenario) !== scenarioHash(theirs.scenario);
  });
  expect(different).toEqual([]);
});

test("a shared system keeps the files that it needs, whatever their encoding", () => {
  const bytes = Uint8Array.from([0x6e, 0xe9, 0x0a, 0x00, 0xff]);
  const files = {
    "base.yaml": contentOf(new TextEncoder().encode("version: 1\r\n")),
    "old.csv": contentOf(bytes),
  };
  const shared = sharedSystem(sharedText({ text: "extends: base.yaml\n", files }));
  expect(shared).toEqual({ text: "extends: base.yaml\n", files });
  expect(bytesOf(shared.files["old.csv"] as FileContent)).toEqual(bytes);
  expect(shared.files["base.yaml"]).toBe("version: 1\r\n");
  expect(sharedSystem(sharedText({ text: "name: Alone\n", files: {} })).text).toBe("name: Alone\n");
});
