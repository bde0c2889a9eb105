import { expect, test } from "vitest";
import { runWithWorkRange } from "../../../../src/analysis/after-run/work-range.ts";
import { main } from "../../../../src/cli/main.ts";
import { loadScenario } from "../../../../src/scenario/load.ts";
import { workRangeOf } from "../../../../src/scenario/reasoning/flow/work-range.ts";
import { fakeTerminal } from "../../../cli/fake-terminal.ts";

/** A measured mix of ten to one needs 2 of 4 cores, whichever end is true. */
const SHOP = `version: 1
name: Fitted shop
defaults: neutral
run: {from: 2026-01-01 09:00, to: 20s}
traffic:
  browse: {background: [{from: 0s, to: 20s, rate: 100/s}]}
  order: {background: [{from: 0s, to: 20s, rate: 10/s}]}
requests:
  browse: {does: [call: shop/browse]}
  order: {does: [call: shop/order]}
services:
  shop:
    servers: 1
    cores: 4
    threads: 50
    does:
      browse: [logic: {lognormal: {median: 15ms, sigma: 0.01}}]
      order: [logic: {lognormal: {median: 50ms, sigma: 0.01}}]
    workRange: [{browse: 10ms, order: 100ms}, {browse: 19ms, order: 10ms}]
budgets: [{id: all, figure: availability, steps: [browse, order], min: 92%}]
`;
const FOUR_TIMES_THE_ORDERS = "traffic.order={background: [{from: 0s, to: 20s, rate: 40/s}]}";

function loaded(...set: string[]) {
  const found = loadScenario({ text: SHOP, name: "shop.yaml" }, { set });
  if (!found.ok) throw new Error(JSON.stringify(found.problems));
  return found.scenario;
}
const workOf = (scenario: ReturnType<typeof loaded> | undefined) =>
  Object.values(scenario?.services?.shop?.does ?? {}).map(([{ logic }]) => Math.round(logic.median));

test("The measured mix of requests needs no further runs.", () => {
  expect(workRangeOf(loaded())).toBeUndefined();
});

test("For another mix of requests, a run simulates the least and the most work that the measurements allow.", () => {
  const { ends = [], why = "" } = workRangeOf(loaded(FOUR_TIMES_THE_ORDERS)) ?? {};
  expect(ends.map(workOf)).toEqual([
    [19, 10],
    [10, 100],
  ]);
  expect(why).toContain("shop/order (10 ms to 100 ms)");
});

test("A service time outside its fitted range was changed later, and counts as known.", () => {
  const changed = "services.shop.does.order=[logic: 5ms]";
  expect(workRangeOf(loaded(FOUR_TIMES_THE_ORDERS, changed))).toBeUndefined();
});

test("A run gives no verdict if the ends of a range give different ones.", async () => {
  const open = await runWithWorkRange(loaded(FOUR_TIMES_THE_ORDERS), {});
  expect(open.undecided).toContain("shop/order");
  const sure = await runWithWorkRange(loaded(FOUR_TIMES_THE_ORDERS, "services.shop.cores=16"), {});
  expect(sure.undecided).toBeUndefined();
});

test("check is undecided if the ends of a range have different verdicts.", async () => {
  const checked = async (...set: string[]) => {
    const terminal = fakeTerminal({ input: SHOP });
    const code = await main(
      ["check", "-", "--quiet", "--json", "--seeds", "5", ...set.flatMap((text) => ["--set", text])],
      terminal,
    );
    return [code, JSON.parse(terminal.printed.stdout).scenarios[0].verdicts[0].verdict];
  };
  expect(await checked()).toEqual([0, "pass"]);
  expect(await checked(FOUR_TIMES_THE_ORDERS)).toEqual([3, "undecided"]);
  expect(await checked(FOUR_TIMES_THE_ORDERS, "services.shop.cores=16")).toEqual([0, "pass"]);
});
