import { group } from "d3-array";
import { expect, test } from "vitest";
import { budgetIdOf, goalWords } from "../../../src/findings/first-screen/budget-words.ts";
import { BUDGET_FIGURES, type BudgetFigureName } from "../../../src/result/figures/budget-figures.ts";
import { plainText } from "../../../src/result/text/message.ts";
import { run } from "../../../src/run/run.ts";
import { budgetsSchema } from "../../../src/scenario/parts/budgets.ts";
import { smallNight } from "../../system/laws/small-night.ts";

/** Keys that say how strictly a figure is judged, not what it measures. How errors count is said only if a run has errors. */
const OF_JUDGING = /^(id|figure|max.*|min|severity|confidence|samples|doubt|errors)$/;

/** Figures of a scenario's own queues and items, whose only key of their own is their name. */
const OF_OWN_PARTS = ["lateRecords", "allRight", "wrongRecords", "soldOut", "lapsed"];

/** Keys that a figure needs. */
const NEEDED: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  latency: { step: "grab" },
  meanLatency: { step: "grab" },
  count: { of: "money.lateCredits" },
  utilisation: { of: "sets" },
  recovery: { fault: "down" },
  timeToMask: { fault: "down" },
  rto: { of: "db" },
  rpo: { of: "db" },
  lostWrites: { of: "db" },
};

/** Values other than the default, by key, or by figure and key. */
const OTHERS: Readonly<Record<string, readonly string[]>> = {
  step: ["open"],
  steps: ["[open]", "[grab]", "whole"],
  clock: ["service"],
  answers: ["full"],
  quantile: ["90%"],
  regions: ["[sz]", "[sh]"],
  carriers: ["[mobile]"],
  sets: ["[set-03, set-04]"],
  parts: ["[set-03]"],
  // The worst of all parts is the default where they are not judged together.
  judge: ["each"],
  slices: ["{each: 10s}", "{each: 10s, bad: 1}"],
  when: [
    "{from: '20:00:10'}",
    "{to: '20:00:30'}",
    "{phase: 'round 20:00'}",
    "{during: down}",
    "{during: down, margin: 10s}",
    "{after: down, for: 10s}",
  ],
  queue: ["lists"],
  book: ["lists"],
  fault: ["slow"],
  good: ["90%"],
  hurt: ["5%"],
  of: ["archive"],
  "staleReads.steps": ["[open], of: db", "[grab], of: db"],
  except: ["[set-03/1]"],
  "count.of": ["money.missingCredits"],
  "utilisation.of": ["lines"],
  "blastRadius.of": ["clusters"],
  // A recovery counts from a fault or from a round.
  "recovery.phase": [],
};

const LIMITS = { ms: "1s", share: "50%", "1/s": "5/s", factor: "2", fen: "1 CNY", count: "1" };

test("Each key that changes what a goal measures changes the words of the goal.", async () => {
  const budgets = budgetsSchema
    .unwrap()
    .element.options.map(({ shape }) => ({
      figure: shape.figure.options[0] as BudgetFigureName,
      keys: Object.keys(shape),
    }))
    .filter(({ figure }) => !OF_OWN_PARTS.includes(figure))
    .flatMap(({ figure, keys }) => {
      const changes = keys
        .filter((key) => !OF_JUDGING.test(key))
        .flatMap((key) => {
          const values = OTHERS[`${figure}.${key}`] ?? OTHERS[key];
          if (values === undefined) throw new Error(`no other value for ${figure}.${key}`);
          return values.map((value) => ({ [key]: value }));
        });
      const { unit, better } = BUDGET_FIGURES[figure];
      const limit = { [better === "more" ? "min" : "max"]: LIMITS[unit] };
      return [{}, ...changes].map((change) =>
        Object.entries({ figure, ...NEEDED[figure], ...change, ...limit })
          .map(([key, value]) => `${key}: ${value}`)
          .join(", "),
      );
    });
  const result = await run(
    smallNight(
      "run.scale=1/1000",
      "run.drain=10s",
      "queues.lists={}",
      "databases={db: {writes: {put: [wait: 1ms]}}, archive: {writes: {put: [wait: 1ms]}}}",
      "faults=[{kind: setDatabaseDown, set: set-03, at: '20:00:20', for: 10s, name: down}, {kind: setDatabaseDown, set: set-04, at: '20:00:40', for: 10s, name: slow}]",
      `budgets=[${budgets.map((budget, i) => `{id: b${i}, ${budget}}`)}]`,
    ),
  );
  const texts = (result.goals ?? []).map((goal, place) => ({
    id: budgetIdOf(goal),
    text: plainText(goalWords(result, place).text),
  }));
  // A budget that judges each region by itself has a text for each.
  const byWords = group(
    group(texts, ({ id }) => id),
    ([, own]) => own.map(({ text }) => text).join("; "),
  );
  const alike = [...byWords].flatMap(([words, goals]) =>
    goals.length > 1 ? [[words, ...goals.map(([id]) => budgets[Number(id.slice(1))])].join(" | ")] : [],
  );
  expect(alike).toEqual([]);
  expect(byWords.size).toBe(budgets.length);
});
