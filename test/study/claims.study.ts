import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { InputError } from "../../src/scenario/input-error.ts";
import { loadScenario } from "../../src/scenario/load.ts";
import type { Scenario } from "../../src/scenario/scenario.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { explained, refuted, simulator } from "../result/findings/claims-of.ts";
import { missedInLongerRun } from "../result/findings/longer-run.ts";
import { missedWithNewSeeds } from "../result/findings/new-seeds.ts";
import { variedSystem } from "../result/findings/varied-system.ts";

/**
 * Number of random systems, and the start of their seeds: `SYSTEMS=100 SEED=b npm run study -- test/study/claims.study.ts`. Prints all sentences, so
 * that people can read them, too.
 */
const SYSTEMS = Number(process.env.SYSTEMS ?? 500);
const SEED = process.env.SEED ?? "a";
/** The search for remedies takes most of the time, so only one random system in this many has one. */
const CURED = Number(process.env.CURED ?? 10);
/** More time than a system takes on a busy machine. */
const SYSTEM_MS = 60_000;

/** The gallery's runs are up to a thousand times as long. */
const GALLERY_MS = 7_200_000;

/**
 * Prints the sentences about a system, and returns those that are refuted.
 *
 * @param text the file of a random system, which is also run for longer, and with new seeds
 */
async function wrongIn(
  name: string,
  read: (set: readonly string[]) => Scenario,
  hasCures: boolean,
  text?: string,
): Promise<string[]> {
  const own = await explained(read, hasCures);
  const longer = text === undefined ? [] : await missedInLongerRun(text, own);
  const lucky = text !== undefined && hasCures ? await missedWithNewSeeds(own, simulator(read)) : [];
  const wrong = [...(await refuted(own, read)), ...longer, ...lucky].map((claim) => `WRONG: ${claim}`);
  const sentences = own.findings.map(({ text }: { text: string }) => text);
  process.stdout.write(`${[`${name}:`, ...sentences, ...wrong].join("\n  ")}\n`);
  return wrong;
}

test(
  `No sentence about ${SYSTEMS} random systems is refuted.`,
  async () => {
    const wrong: string[] = [];
    for (let i = 0; i < SYSTEMS; i++) {
      const text = variedSystem(`${SEED}/${i}`);
      const read = (set: readonly string[]) => scenarioOf(text, set);
      wrong.push(...(await wrongIn(`${SEED}/${i}`, read, i % CURED === 0, text)));
    }
    expect(wrong).toEqual([]);
  },
  SYSTEM_MS * SYSTEMS,
);

/** One of them: `-t sneaker-drop`. */
const GALLERY = readdirSync("scenarios", { recursive: true, encoding: "utf8" })
  .sort()
  .filter((file) => file.endsWith(".yaml") && loadScenario({ file: join("scenarios", file) }, {}).ok);

test.each(GALLERY)(
  "No sentence about %s of the gallery is refuted.",
  async (name) => {
    const read = (set: readonly string[]) => {
      const loaded = loadScenario({ file: join("scenarios", name) }, { set });
      if (!loaded.ok) throw new InputError(`${name}: ${set.join(" ")}`);
      return loaded.scenario;
    };
    expect(await wrongIn(name, read, true)).toEqual([]);
  },
  GALLERY_MS,
);
