import { expect, test } from "vitest";
import { usualRange } from "../../../src/analysis/capacity/load-range.ts";
import { scenarioReader } from "../../../src/cli/files/scenario-reader.ts";
import { mergeOverrides } from "../../../src/result/override-path.ts";
import { SHOP } from "./order/order-of.ts";

async function highestLoad(load: number, growth: number) {
  const read = await scenarioReader({ text: SHOP.replace("12/s", "0.001/s"), name: "shop.yaml" });
  return usualRange(
    (more) => read(mergeOverrides([`traffic.load=${load}`], more)).scenario,
    () => growth * load,
  ).high;
}

test("A search goes beyond the plan only as far as the scenario accepts, and an impossible plan is named as the cause.", async () => {
  expect(await highestLoad(500, 2)).toBe(1250);
  expect(await highestLoad(500_000, 2)).toBe(1_000_000);
  await expect(highestLoad(500_000, 3)).rejects.toThrow(/^plan: /);
});
