import { expect, test } from "vitest";
import { QUESTIONS } from "../../src/ask/questions.ts";
import { answerAbout, systemWithReferences } from "../ask/every-question.ts";

/** `SYSTEMS=10 SEED=b npm run study -- test/study/every-question.study.ts`. Prints all answers, so that people can read them, too. */
const SEEDS = Array.from(
  { length: Number(process.env.SYSTEMS ?? 40) },
  (_, i) => `${process.env.SEED ?? "a"}/${i}`,
);
/** Alerts need files of rules. */
const ASKED = (Object.keys(QUESTIONS) as (keyof typeof QUESTIONS)[]).filter(
  (question) => question !== "alerts",
);

test.each(SEEDS.flatMap((seed) => ASKED.map((question) => [seed, question] as const)))(
  "The random system %s gets an answer to %s.",
  async (seed, question) => {
    const sentences = await answerAbout(systemWithReferences(seed), question);
    process.stdout.write(`${[`${seed} ${question}:`, ...sentences].join("\n  ")}\n`);
    expect(sentences.join(" ")).not.toMatch(/^$|undefined|NaN|Infinity|\[object/);
  },
  600_000,
);
