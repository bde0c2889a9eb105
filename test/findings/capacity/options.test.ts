import { expect, test } from "vitest";
import { capacityAnswer } from "../../../src/findings/capacity/capacity-answer.ts";
import { capacityLines } from "../../../src/findings/capacity/capacity-lines.ts";
import { factsOf } from "../../../src/findings/capacity/facts.ts";
import { nextCommands } from "../../../src/findings/capacity/next-commands.ts";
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
  const choice = { sets: [], busy: 0.5, fullAtPerSecond: 777, next: null, components: [], needs: [] };
  const item = {
    key: "services.web.servers",
    what: "servers of web",
    one: "server of web",
    from: 2,
    to: 4,
    total: 2,
    cost: 80,
  };
  return orderSchema.parse({
    load: 1.5,
    growth: 1.5,
    demand: null,
    start: "",
    goals: [],
    bill: { unit: "EUR", total: 80 },
    reserve: 0.2,
    assumption: null,
    failures: { count: 1, isRequired: false, tested: [], unjudged: [], untested: [], whyUntested: [] },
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

const commandsOf = (order: Order, limit = 1.2): string[] =>
  nextCommands(searchWithLimit(limit, { order }, { command: "hongbao capacity a.yaml" })).map(
    ([, command]) => command,
  );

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
    const order = planWith(verdict, {
      failures: { count: 1, isRequired, tested: [], unjudged: [], untested: [], whyUntested: [] },
    });
    expect(shownPlan(order, limit)).toMatchObject({
      tone,
      options: { advised: { letter }, purchase: { letter: "B" } },
    });
  },
);

test("A change of design is the last option, has its price, is not advised, and shows its condition and its command.", () => {
  const conditions = [{ kind: "any", text: "the replicas exist" }];
  const [today, larger] = planWith("missed").choices;
  const order = planWith("missed", {
    choices: [today, { ...larger, cells: cells("met", "met", "missed") }],
    unmet: [{ purpose: "survives", cell: cells("missed")[0], full: null, command: "survey of B" }],
    redesign: {
      sets: [],
      changes: ["move"],
      items: larger?.items,
      cost: 160,
      conditions,
      cells: cells("met", "met", "met"),
      survey: "survey of C",
    },
  });
  expect(commandsOf(order).filter((command) => command.startsWith("survey"))).toEqual(["survey of C"]);
  expect(shownPlan(order).options).toMatchObject({
    all: [{}, { cost: 80 }, { cost: 160, isPartlyPriced: true }],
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
    {
      key: "services.web.servers",
      what: "web",
      one: "web",
      region: "east",
      from: 4,
      to: 6,
      total: 8,
      cost: 80,
    },
    { key: "services.api.scaling.min", what: "minimum", one: "minimum", from: 1, to: 3, total: 1, cost: 0 },
  ];
  const { options } = shownPlan(planWith("missed", { choices: [today, { ...larger, items }] }));
  expect(options?.purchase?.changes).toEqual(["web: 4 → 6 in east", "minimum: 1 → 3"]);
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

test.each([
  ["a purchase is needed", "missed", 1.2, "80 EUR"],
  ["it is only an offer", "met", 1.6, "160 requests/s"],
])("The headline is about the price if %s", (_, verdict, limit, figure) => {
  const { headline, purchases, ...answer } = shownPlan(planWith(verdict), limit);
  expect([answer.figure, headline.includes(figure), purchases?.lines.length]).toEqual([figure, true, 1]);
});

test("Page and summary name every place of a purchase, and the budget that is missed without it.", () => {
  const [today, larger] = planWith("missed").choices;
  const campuses = ["dc1", "dc2", "dc3", "dc4", "dc5", "dc6"];
  const items = campuses.map((campus) => ({ ...larger?.items[0], campus }));
  const without = { case: "planned", verdict: "missed", goals: ["swift"] };
  const purchases = [{ items: [...items.keys()], without }];
  const order = planWith("missed", { choices: [today, { ...larger, items, purchases }] });
  expect(shownPlan(order).purchases?.lines).toMatchObject([{ price: "+480" }]);
  for (const text of outputsOf(order))
    for (const word of [...campuses, "swift"]) expect(text).toContain(word);
  expect(shownPlan(order).options?.purchase?.changes.join()).toMatch(new RegExp(campuses.join(".*")));
});

test("Without a plan, the purchase of an older result has its table and its price.", () => {
  const size = {
    key: "services.web.servers",
    what: "servers of web",
    one: "server of web",
    count: 3,
    isCounted: true,
    each: 50,
  };
  const larger = { load: 1, to: [{ part: 0, count: 5 }], sets: [], cost: 100, holds: true };
  const system = { parts: [{ name: "web", full: null, size }], larger, bill: { unit: "EUR" }, command: "" };
  expect(capacityAnswer(searchWithLimit(0.7, {}, system))).toMatchObject({
    figure: "100 EUR",
    purchases: { lines: [{ price: "+100", values: [{ change: "3 → 5" }] }] },
  });
});

/** A plan whose recommended option B has these cells, and whose option C for 240 EUR has others. */
function planWithLarger(ofRecommended: object[], ofLarger: object[]): Order {
  const [today, recommended] = planWith("missed").choices;
  const items = [{ ...recommended?.items[0], to: 8, cost: 240 }];
  const larger = { ...recommended, purposes: ["survives"], items, cells: ofLarger, survey: "survey of C" };
  return planWith("missed", { choices: [today, { ...recommended, cells: ofRecommended }, larger] });
}

const ALL_MET = cells("met", "met", "met");
const DEGRADED = ALL_MET.map((cell) => ({ ...cell, degraded: 0.6 }));

test.each([
  ["survives the failure", cells("met", "met", "missed"), ALL_MET, true],
  ["misses it, too", cells("met", "met", "missed"), cells("met", "met", "missed"), false],
  ["misses the plan", cells("met", "met", "missed"), cells("missed", "met", "met"), false],
  ["does not degrade", DEGRADED, ALL_MET, true],
  ["degrades, too", DEGRADED, DEGRADED, false],
])(
  "A risk names a larger option with its price only if that avoids it: it %s",
  (_, recommended, larger, isNamed) => {
    const { risks } = shownPlan(planWithLarger(recommended, larger));
    expect(risks?.texts.map((text) => /Option C.*240 EUR/.test(text))).toEqual([isNamed]);
  },
);

test("Degraded responses are the first risk, and leave the headline to the purchase.", () => {
  const { headline, risks } = shownPlan(
    planWithLarger([...DEGRADED.slice(0, 2), ...cells("met", "met", "missed").slice(2)], ALL_MET),
  );
  expect(headline).not.toContain("60 %");
  expect(risks?.texts.map((text) => text.includes("60 %"))).toEqual([true, false]);
});

test.each([
  [0.91, true],
  [0.39, false],
])(
  "If nothing has to be bought, degradation stands once: in the answer if most responses are degraded, and else as a risk: %d",
  (degraded, isInAnswer) => {
    const choices = [
      { ...planWith("met").choices[0], cells: ALL_MET.map((cell) => ({ ...cell, degraded })) },
    ];
    const { headline, details, risks } = shownPlan(planWith("met", { choices, recommended: 0 }), 1.6);
    const places = [[headline], details, risks?.texts ?? []];
    expect(places.map((texts) => texts.join().includes("degrade"))).toEqual([false, isInAnswer, !isInAnswer]);
  },
);

test("If no purchase helps, the degradation of today's system is a risk, however many responses it affects.", () => {
  const degradedCells = cells("missed", "missed", "missed").map((cell) => ({ ...cell, degraded: 0.91 }));
  const choices = [{ ...planWith("missed").choices[0], cells: degradedCells }];
  const { details, risks } = shownPlan(planWith("missed", { choices, recommended: null }), 1.2);
  expect([details, risks?.texts ?? []].map((texts) => texts.join().includes("degrade"))).toEqual([
    false,
    true,
  ]);
});

test("On the page, the risks follow the answer instead of being a part of it.", () => {
  const order = planWithLarger(DEGRADED, ALL_MET);
  const [, page = ""] = outputsOf(order);
  expect(page.split("</header>").map((part) => part.includes("Option C avoids"))).toEqual([false, true]);
});

test.each([
  ["web", ["db"], ["web"]],
  ["db", ["web"], ["web"]],
  ["db", [], []],
])(
  "The next bottleneck is called enlarged only if the purchase enlarges it: %s, %j",
  (part, alsoFull, enlarged) => {
    const [today, larger] = planWith("missed").choices;
    const components = [
      { name: "web", busy: 0.5, isBought: true },
      { name: "db", busy: 0.5 },
    ];
    const order = planWith("missed", {
      choices: [today, larger].map((choice) => ({ ...choice, components })),
    });
    const points = [{ load: 2, verdict: "missed", goals: ["fast"], values: {} }];
    const curve = { points, busiest: { part, busy: 1 }, alsoFull };
    const facts = factsOf(searchWithLimit(1.2, { order, curve }));
    const text = facts.find(({ label }) => label === "Option B")?.texts.at(-1) ?? "";
    expect(text).toContain(part);
    expect(["web", "db"].filter((name) => text.includes(`enlarged ${name}`))).toEqual(enlarged);
  },
);

test("Every fact begins with a capital letter, also a note of the search.", () => {
  const facts = factsOf(searchWithLimit(1.2, { order: planWith("missed"), notes: ["a note"] }));
  expect(facts.at(-1)?.texts).toEqual(["A note."]);
  expect(facts.flatMap(({ texts }) => texts).filter((text) => /^[a-z]/.test(text))).toEqual([]);
});

test("The way to the survey starts from the option that survives a failure.", () => {
  expect(commandsOf(planWithLarger(cells("met", "met", "missed"), ALL_MET))).toContain("survey of C");
});

test.each([
  [3.1, true],
  [2.9, false],
])(
  "Only a system that handles twice the plan gets a command with fewer servers: limit %d",
  (limit, isShown) => {
    const commands = commandsOf(planWith("met", { fewerServers: ["services.web.servers=1"] }), limit);
    expect(commands.includes("hongbao capacity a.yaml --set services.web.servers=1")).toBe(isShown);
  },
);

test.each([
  ["missed", true],
  ["met", false],
])(
  "Faster processing is mentioned only for an option that needs it: as planned it is %s",
  (verdict, isShown) => {
    const [today, larger] = planWith(verdict).choices;
    const lessWork = { ...ALL_MET[0], case: "lessWork" };
    const order = planWith(verdict, {
      choices: [{ ...today, cells: [...cells(verdict, "missed", "missed"), lessWork] }, larger],
      assumption: { key: "logic", part: "web", meanMs: 5, mark: "yours", source: "" },
    });
    const { texts } =
      factsOf(searchWithLimit(1.2, { order })).find(({ label }) => label === "Key input") ?? {};
    expect(texts?.join().includes("option A")).toBe(isShown);
  },
);

test("If no purchase is enough, the headline names the component that stays saturated.", () => {
  const unmet = [{ purpose: "minimum", cell: cells("missed")[0], full: "provider", command: "" }];
  expect(shownPlan(planWith("missed", { recommended: null, unmet }))).toMatchObject({
    headline: expect.stringContaining("provider"),
    purchases: undefined,
  });
});

test("A purchase that adds nothing to the bill is not offered as free.", () => {
  const figureWith = (cost: number) => {
    const order = planWith("missed");
    const choices = order.choices.map((choice) => ({
      ...choice,
      items: choice.items.map((item) => ({ ...item, cost })),
    }));
    return capacityAnswer(searchWithLimit(1.2, { order: { ...order, choices } })).figure;
  };
  expect([figureWith(80), figureWith(0)]).toEqual([expect.stringMatching(/^80\sEUR/), ""]);
});
