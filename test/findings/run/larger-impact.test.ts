import { expect, test } from "vitest";
import { evidenceWith, sampleResult } from "../../result/sample-result.ts";
import { factsOfRun } from "../../system/cases/facts.ts";

test.each([
  ["of one kind, while it saves others", { shake: 0, send: 5000 }, ["unanswered send"]],
  ["in all, while it meets a goal", { shake: 60_000, send: 1000 }, ["unanswered", "unanswered shake"]],
  ["of one kind, as many as it saves of another", { shake: 27_000, send: 4000 }, ["unanswered send"]],
])("The column of a fix marks more unanswered requests %s.", (_, unanswered, more) => {
  const { totals, goals = [] } = sampleResult();
  const failed = (timeout: number) => ({
    ...totals.shake,
    offered: 100_000,
    refused: {},
    failed: { timeout },
  });
  const evidence = evidenceWith({ unanswered }, 10);
  const result = sampleResult({
    totals: { ...totals, shake: failed(30_000), send: failed(1000) },
    goals: goals.map((goal) => ({ ...goal, isKept: false })),
    cures: [{ goals: ["fast"], set: ["a=1"], evidence, what: "less", more: [] }],
  });
  expect(factsOfRun(result).fixes).toMatchObject([{ more }]);
});
