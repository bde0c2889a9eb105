import { expect, test } from "vitest";
import { usualRange } from "../../../src/analysis/capacity/load-range.ts";
import { openFile } from "../../../src/cli/subject.ts";
import { mergeOverrides } from "../../../src/result/override-path.ts";
import { SHOP } from "./order/order-of.ts";

function highestLoad(load: number, growth: number) {
  const { read } = openFile({ text: SHOP.replace("12/s", "0.001/s"), name: "shop.yaml" });
  return usualRange(
    (more) => read(mergeOverrides([`traffic.load=${load}`], more)),
    () => growth * load,
  ).high;
}

test("A search goes beyond the plan only as far as the scenario accepts, and an impossible plan is named as the cause.", () => {
  expect(highestLoad(500, 2)).toBe(1250);
  expect(highestLoad(500_000, 2)).toBe(1_000_000);
  expect(() => highestLoad(500_000, 3)).toThrow(/^plan: /);
});
