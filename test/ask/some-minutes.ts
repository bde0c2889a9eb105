import { expect } from "vitest";
import { questioned } from "./every-question.ts";

/** The sentences of an answer about a system that runs for some minutes. Runs must refute none of them. */
export async function answerTo(question: "why" | "cure", text: string, minutes = 3): Promise<string[]> {
  const { ask, refuted } = questioned(
    `version: 1\nname: small\ndefaults: neutral\nrun: {from: 2026-05-04 10:00, to: ${minutes}min}\n${text}`,
  );
  const answer = await ask(question);
  expect(await refuted(answer)).toEqual([]);
  return [answer.headline, ...answer.told];
}

export const steady = (rate: number, minutes = 3) =>
  `{background: [{from: 0s, to: ${minutes}min, rate: ${rate}/s}]}`;
