import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { architectureOf } from "../../../src/scenario/by-kind.ts";
import { loadAny } from "../../../src/scenario/load.ts";
import { FilesRead } from "../../../src/scenario/read/files-read.ts";
import { notesOnSize } from "../../../src/scenario/reasoning/notes/notes-on-size.ts";
import { notesOnTraps } from "../../../src/scenario/reasoning/notes/notes-on-traps.ts";
import { ROOT } from "../../house/sources.ts";

const FOLDER = join(ROOT, "scenarios");
const FILES = readdirSync(FOLDER, { recursive: true, encoding: "utf8" }).filter((name) =>
  name.endsWith(".yaml"),
);
const filesRead = new FilesRead();

test.each(FILES)("%s gets no warning of a trap, or of idle parts", (name) => {
  const loaded = loadAny({ file: join(FOLDER, name), filesRead });
  if (!loaded.ok) expect.fail(JSON.stringify(loaded.problems));
  const scenario = architectureOf(loaded.scenario);
  const notes = scenario && [...notesOnTraps(scenario, loaded.source.tree), ...notesOnSize(scenario)];
  expect(notes?.flat() ?? []).toEqual([]);
});
