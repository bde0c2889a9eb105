import { expect, test } from "vitest";
import { capacityAnswer } from "../../../src/findings/capacity/capacity-answer.ts";
import { capacityLines } from "../../../src/findings/capacity/capacity-lines.ts";
import { cellOf, optionsOf } from "../../../src/findings/capacity/options.ts";
import { renderCapacity } from "../../../src/report/capacity/capacity-report.ts";
import { type Order, orderSchema } from "../../../src/result/capacity/order.ts";
import { searchWithLimit, shownPlan } from "./shown-plan.ts";

const cells = (...verdicts: string[]) =>
  ["planned", "moreWork", "failure"].map((kind, i) => ({
    case: kind,
    verdict: verdicts[i],
    goals: [],
    seeds: 5,
    lost: 0,
    command: `check ${kind}`,
  }));

/** A plan for 150 requests a second, in which today's system has this verdict. */
function planWith(verdict: string, more: object = {}): Order {
  const choice = { sets: [], busy: 0.5, fullAtPerSecond: 777, needs: [] };
  const item = { key: "services.web.servers", what: "servers of web", from: 2, to: 4, total: 2, cost: 80 };
  return orderSchema.parse({
    load: 1.5,
    growth: 1.5,
    demand: null,
    start: "",
    goals: [],
    bill: { unit: "EUR", total: 80 },
    reserve: 0.2,
    assumption: null,
    failures: { count: 1, isRequired: false, unjudged: [], untested: [] },
    choices: [
      {
        ...choice,
        purposes: verdict === "met" ? ["nothing", "minimum"] : ["nothing"],
        items: [],
        cells: cells(verdict, "missed", "missed"),
      },
      { ...choice, purposes: ["reserve"], items: [item], cells: cells("met", "met", "met") },
    ],
    recommended: 1,
    unmet: [],
    next: null,
    runs: 0,
    ...more,
  });
}

const outputsOf = (order: Order): string[] => {
  const result = searchWithLimit(1.2, { order });
  return [capacityLines(result).join("\n"), renderCapacity(result).replace(/^.*<header/s, "")];
};

test("Page and summary have the proven limit, and neither its interval nor an estimated capacity.", () => {
  for (const text of outputsOf(planWith("missed"))) {
    expect(text).toMatch(/120\srequests/);
    expect(text).not.toMatch(/124|131|777/);
  }
});

test.each([
  ["today's system meets the plan", "met", 1.6, false, "A", "good"],
  ["it misses the plan", "missed", 1.2, false, "B", "bad"],
  ["its limit is just below the plan", "met", 1.48, false, "B", "warn"],
  ["it misses a required failure", "met", 1.6, true, "B", "warn"],
])(
  "A reserve is only an offer if today's system is proven to be enough: %s",
  (_, verdict, limit, isRequired, letter, tone) => {
    const order = planWith(verdict, { failures: { count: 1, isRequired, unjudged: [], untested: [] } });
    expect(shownPlan(order, limit)).toMatchObject({
      tone,
      options: { advised: { letter }, purchase: { letter: "B" } },
    });
  },
);

test("A change of design is the last option, has no price, is not advised, and shows its condition and its command.", () => {
  const conditions = [{ kind: "any", text: "the replicas exist" }];
  const order = planWith("missed", {
    redesign: { sets: [], changes: ["move"], conditions, cells: cells("met", "met", "met") },
  });
  expect(shownPlan(order).options).toMatchObject({
    all: [{}, { cost: 80 }, { cost: null }],
    advised: { letter: "B" },
  });
  for (const text of outputsOf(order))
    expect(text).toMatch(/the replicas exist.*Verify option C.{0,20}check failure/s);
});

test.each([
  [false, "missed"],
  [true, "undecided"],
])(
  "A lost data centre is missed today if its run at today's load missed a budget: holds %s",
  (holds, verdict) => {
    const afterFailures = [{ id: "campus/a/down", label: "", today: 1, met: { load: 0.6 }, missed: null }];
    const result = searchWithLimit(
      0.6,
      { afterFailures },
      { lost: { campus: "a", load: 1, answered: 0.7, holds } },
    );
    expect(cellOf(optionsOf(result)?.all[0], "failure")?.verdict).toBe(verdict);
  },
);

test("Without a limit in the range, only the check of a plan shows that today's system is enough.", () => {
  const headlineOf = (order?: Order) =>
    capacityAnswer(searchWithLimit(1, { status: "all hold", limit: null, proven: null, order })).headline;
  expect(headlineOf()).not.toMatch(/enough|handles/);
  expect(headlineOf(planWith("met"))).toContain("enough");
});

test("A plan does not hide that today's system passes only with a warning, or without its faults.", () => {
  const choices = planWith("met").choices.map((choice) => ({ ...choice, caveat: "web is saturated" }));
  expect(shownPlan(planWith("met", { choices }), 1.6).tone).toBe("warn");
  expect(shownPlan(planWith("met", { recommended: 0, withoutFaults: ["up"] })).purchase).toContain("faults");
});

test("An option names the region of its servers, and a scaling minimum that costs nothing.", () => {
  const [today, larger] = planWith("missed").choices;
  const items = [
    { key: "services.web.servers", what: "web", region: "east", from: 4, to: 6, total: 8, cost: 80 },
    { key: "services.api.scaling.min", what: "minimum", from: 1, to: 3, total: 1, cost: 0 },
  ];
  const { options } = shownPlan(planWith("missed", { choices: [today, { ...larger, items }] }));
  expect(options?.purchase?.changes).toEqual(["web: 8 → 10 (+2 in east)", "minimum: 1 → 3"]);
});

test.each([
  [0.8, true],
  [1.2, false],
])(
  "Without a plan, the answer names a required failure if today's load misses it: missed at %d",
  (load, isNamed) => {
    const id = "service/web/down";
    const afterFailures = [
      { id, label: "", isRequired: true, today: 1, met: { load: 0.6 }, missed: { load }, unjudged: [] },
    ];
    expect(capacityAnswer(searchWithLimit(2, { afterFailures })).but?.includes(id)).toBe(isNamed);
  },
);
