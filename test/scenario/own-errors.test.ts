import { expect, test } from "vitest";
import { loadScenario } from "../../src/scenario/load.ts";
import { formatProblem } from "../../src/scenario/problem.ts";

const SHOP = `version: 1
name: a shop
defaults: neutral
run: {from: 2026-09-12 10:00, to: "10:05"}
traffic:
  buy: {background: [{from: "10:00", to: "10:05", rate: 100/s}]}
requests:
  buy: {does: [logic: 1ms], then: [{request: pay}]}
  pay: {does: [write: 1]}
budgets:
  - {id: fast, figure: latency, step: buy, max: 2s}
`;

function problems(from: string, to: string, ...set: string[]): string[] {
  const loaded = loadScenario({ text: SHOP.replace(from, to), name: "scenarios/shop.yaml" }, { set });
  return loaded.ok ? [] : loaded.problems.map(formatProblem);
}

test("a file with its own requests must set `defaults`, which is its only error", () => {
  const mix = "carriers.mix={wifi: 70%, 4g: 30%}";
  expect(problems("", "", mix)).toEqual([]);
  expect(problems("defaults: neutral\n", "", mix)).toEqual([
    expect.stringMatching(
      /^scenarios\/shop\.yaml:7:\d: requests: found no "defaults", expected the line "defaults: neutral"/,
    ),
  ]);
});

test.each([
  ["burst: 5", "burst", "`limit` to be set, too"],
  ["whenFull: refuse", "whenFull", "`limit` or `connections` to be set, too"],
])("a partner with %s lacks a key", (terms, key, expected) => {
  const partners = `partners: {card: {serviceTime: 1s, ${terms}}}\nbudgets:`;
  expect(problems("budgets:", partners)).toEqual([expect.stringContaining(`partners.card.${key}: `)]);
  expect(problems("budgets:", partners)[0]).toContain(`expected ${expected}`);
});

test.each([
  ["step: buy", "step: xx", "the name of a request type: buy, pay"],
  ["  buy: {background", "  look: {background", "one of buy, pay"],
  [
    "budgets:",
    'ladder: {rungs: [{name: a, gives: xx, "on": 80%, "off": 60%}]}\nbudgets:',
    "a feature \\(`part`\\) of a request type or a service, but there is none",
  ],
])("only names that the scenario defines are valid in place of %s", (from, to, expected) => {
  const [first, ...others] = problems(from, to);
  expect(first).toMatch(new RegExp(`expected ${expected}$`));
  expect(others).toEqual([]);
});

test("an unknown region of a traffic file is a single error", () => {
  const file = "buy: {file: ticket-sale-traffic.csv, column: {mian: browse}, unit: /s}";
  expect(problems('buy: {background: [{from: "10:00", to: "10:05", rate: 100/s}]}', file)).toEqual([
    'scenarios/shop.yaml:6:49: found "mian", expected the id of a region: main (did you mean "main"?)',
  ]);
});

test("a name that is too long is reported as too long", () => {
  const name = "list-items-of-a-category-with-their-prices";
  const long = SHOP.replaceAll(/\bbuy\b/g, name);
  const loaded = loadScenario({ text: long, name: "shop.yaml" }, {});
  const errors = loaded.ok ? [] : loaded.problems.map(formatProblem);
  expect(errors).toEqual([
    `shop.yaml:8:47: requests.${name}: found "${name}", which has 42, expected at most 40 letters`,
  ]);
  expect(
    loadScenario({ text: SHOP.replaceAll(/\bbuy\b/g, name.slice(0, 40)), name: "shop.yaml" }, {}).ok,
  ).toBe(true);
});
