import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { formOf } from "../../src/findings/form/form.ts";
import { InputError } from "../../src/scenario/input-error.ts";
import { loadScenario } from "../../src/scenario/load.ts";
import { explained } from "../system/cases/ask.ts";
import { wrongAbout } from "../system/cases/random-systems.ts";
import { wrongCells } from "../system/cases/reruns.ts";

/** Number of random systems, and the start of their seeds: `SYSTEMS=100 SEED=b npm run study -- test/study/cells.study.ts`. */
const SYSTEMS = Number(process.env.SYSTEMS ?? 500);
const SEED = process.env.SEED ?? "a";
/** The search for remedies takes most of the time, so only one random system in this many has one. */
const CURED = Number(process.env.CURED ?? 10);
/** More time than a system takes on a busy machine. */
const SYSTEM_MS = 60_000;

/** The gallery's runs are up to a thousand times as long. */
const GALLERY_MS = 7_200_000;

test(
  `No cell about ${SYSTEMS} random systems is refuted.`,
  async () => {
    const wrong: string[] = [];
    for (let i = 0; i < SYSTEMS; i++)
      wrong.push(...(await wrongAbout(`${SEED}/${i}`, i % CURED === 0 ? "fixes" : "causes")));
    expect(wrong).toEqual([]);
  },
  SYSTEM_MS * SYSTEMS,
);

/** One of them: `-t sneaker-drop`. */
const GALLERY = readdirSync("scenarios", { recursive: true, encoding: "utf8" })
  .sort()
  .filter((file) => file.endsWith(".yaml") && loadScenario({ file: join("scenarios", file) }, {}).ok);

test.each(GALLERY)(
  "No cell about %s of the gallery is refuted.",
  async (name) => {
    const read = (set: readonly string[]) => {
      const loaded = loadScenario({ file: join("scenarios", name) }, { set });
      if (!loaded.ok) throw new InputError(`${name}: ${set.join(" ")}`);
      return loaded.scenario;
    };
    const result = await explained(read);
    expect(await wrongCells(formOf(result), read, result.seed)).toEqual([]);
  },
  GALLERY_MS,
);
