import { expect, test } from "vitest";
import { contradictionsOf } from "./contradictions.ts";

const QUICK = ["advice", "causes", "check", "scale", "names", "figures", "course"] as const;
/** `test/study/contradictions.study.ts` tries a thousand. */
const SEEDS = ["quick/1", "quick/2", "quick/3"];

test.each(SEEDS)("Answers about the random system %s do not contradict each other.", async (seed) => {
  expect(await contradictionsOf(seed, QUICK)).toEqual([]);
});
