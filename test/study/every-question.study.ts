import { expect, test } from "vitest";
import { sentencesAfterHeadline } from "../../src/result/ask/sentences.ts";
import { ASKED, systemWithReferences, withReadBack } from "../system/limits/every-question.ts";

/** `SYSTEMS=10 SEED=b ASK=room,edge npm run study -- test/study/every-question.study.ts`. Prints all answers, so that people can read them, too. */
const SEEDS = Array.from(
  { length: Number(process.env.SYSTEMS ?? 40) },
  (_, i) => `${process.env.SEED ?? "a"}/${i}`,
);
const WANTED = ASKED.filter((question) => process.env.ASK?.includes(question) ?? true);

test.each(SEEDS)(
  "No limit in an answer about the random system %s is refuted.",
  async (seed) => {
    const { ask, refuted } = await withReadBack(systemWithReferences(seed));
    const wrong: string[] = [];
    for (const question of WANTED) {
      const answer = await ask(question);
      const found = (await refuted(answer)).map((claim) => `WRONG: ${claim}`);
      process.stdout.write(
        `${[`${seed} ${question}:`, answer.headline, ...sentencesAfterHeadline(answer), ...found].join("\n  ")}\n`,
      );
      wrong.push(...found);
    }
    expect(wrong).toEqual([]);
  },
  1_800_000,
);
