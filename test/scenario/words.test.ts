import { expect, test } from "vitest";
import { simulationHash } from "../../src/result/simulation-hash.ts";
import { loadScenario } from "../../src/scenario/load.ts";

const shop = (words: string) =>
  loadScenario({
    text: `
version: 1
name: shop
defaults: neutral
partners: {provider: {serviceTime: 100ms}}
requests:
  pay: {does: [logic: 1ms, call: provider]}
words: ${words}
`,
    name: "shop.yaml",
  });

const problemsOf = (words: string) => {
  const loaded = shop(words);
  return loaded.ok ? [] : loaded.problems.map(({ path, found, suggestion }) => [path, found, suggestion]);
};

test("Words must name parts of the scenario, and do not change the simulation.", () => {
  const plain = shop("{}");
  const said = shop("{people: customers, pay: {many: payments, lost: orders}, provider: the bank}");
  if (!plain.ok || !said.ok) throw new Error("it cannot be read");
  expect(said.scenario.words).toEqual({
    people: "customers",
    pay: { many: "payments", lost: "orders" },
    provider: "the bank",
  });
  expect(simulationHash(said.scenario)).toBe(simulationHash(plain.scenario));
  expect(problemsOf("{providr: the bank}")).toEqual([["words.providr", '"the bank"', "provider"]]);
});

test("A word is a text, or a map with the plural.", () => {
  expect(problemsOf("{pay: 3}")).toEqual([["words.pay", "3", undefined]]);
  expect(problemsOf("{pay: {lost: orders}}")).toEqual([["words.pay", "a map", undefined]]);
});
