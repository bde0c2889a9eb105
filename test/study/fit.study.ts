import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { type Answer, askFitted } from "../analysis/fit/ask-fitted.ts";
import { randomSystem } from "../analysis/fit/random-system.ts";
import { putTable } from "./put-table.ts";

const PAGE = fileURLToPath(new URL("../../docs/evidence/commands.md", import.meta.url));
const ANSWERS = ["right", "range", "refused", "misled"] as const satisfies readonly Answer[];

/** A hundred systems in ten slices, so that one of them can be run again by itself. */
const SLICES = Array.from({ length: 10 }, (_, i) => i);
const found = new Map<string, Answer[]>();

test.each(SLICES)("a fitted file misleads hardly anybody about other traffic: slice %i", async (slice) => {
  const misled: number[] = [];
  for (let seed = 10 * slice + 1; seed <= 10 * slice + 10; seed++) {
    const { answers, text } = await askFitted(randomSystem(seed));
    console.log(seed, answers, Object.values(answers).includes("refused") ? text : "");
    for (const [question, answer] of Object.entries(answers))
      found.set(question, [...(found.get(question) ?? []), answer]);
    if (Object.values(answers).includes("misled")) misled.push(seed);
  }
  expect(misled.length, `systems ${misled.join(", ")}`).toBeLessThanOrEqual(1);
});

afterAll(() => {
  const rows = [...found].map(([question, answers]) => {
    const counts = ANSWERS.map((word) => answers.filter((answer) => answer === word).length);
    return `| ${[question, ...counts].join(" | ")} |`;
  });
  const head = "| asked about | right | no verdict | `fit` refused | wrong |";
  const count = Math.max(...[...found.values()].map(({ length }) => length));
  putTable(
    PAGE,
    "Fitted service times",
    [head, "| --- | --- | --- | --- | --- |", ...rows, "", `Each row has ${count} systems.`].join("\n"),
    true,
  );
});
