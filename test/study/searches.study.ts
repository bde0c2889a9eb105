import { expect, test } from "vitest";
import { variedSystem } from "../system/cases/varied-system.ts";
import { changesFor, searched } from "../system/limits/searches-of.ts";

/** `SYSTEMS=10 SEED=b npm run study -- test/study/searches.study.ts`. Prints all answers, so that people can read them, too. */
const SEEDS = Array.from(
  { length: Number(process.env.SYSTEMS ?? 40) },
  (_, i) => `${process.env.SEED ?? "a"}/${i}`,
);

test.each(SEEDS)(
  "No sentence of capacity or compare about the random system %s is refuted.",
  async (seed) => {
    const { capacity, compare } = await searched(variedSystem(seed));
    const answers = [await capacity(), await capacity("--vary", "services.web.servers=2..7")];
    for (const change of changesFor(seed, 3)) answers.push(await compare(change));
    const wrong: string[] = [];
    for (const { lines, refuted } of answers) {
      const found = (await refuted()).map((claim) => `WRONG: ${claim}`);
      process.stdout.write(`${[`${seed}:`, ...lines, ...found].join("\n  ")}\n`);
      wrong.push(...found);
    }
    expect(wrong).toEqual([]);
  },
  1_800_000,
);
