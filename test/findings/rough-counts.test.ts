import { expect, test } from "vitest";
import { formOf } from "../../src/findings/form/form.ts";
import { summary } from "../../src/findings/summary.ts";
import { explanationMarkup } from "../../src/report/form-markup.ts";
import { ROUGH_BELOW, ROUGH_MARK, scaledCountText } from "../../src/result/derived/significance.ts";
import { figuresIn } from "../report/first-screen/figures-in.ts";
import { stored } from "./stored.ts";

const isMarked = (text: string): boolean => text.startsWith(ROUGH_MARK);

test("A count is marked as rough only if it is scaled, and rests on few simulated requests.", () => {
  const simulated = [0, 1, ROUGH_BELOW - 1, ROUGH_BELOW];
  const marksAt = (k: number) => simulated.map((count) => isMarked(scaledCountText(count * k, k, String)));
  expect(marksAt(1060)).toEqual([false, true, true, false]);
  expect(marksAt(1)).toEqual([false, false, false, false]);
});

test("The night's timeline marks the errors of the congested carrier as rough, but not the late payments.", () => {
  const text = summary(stored("night"), { colour: false });
  const counts = [/(\S+)\s+errors\s+in\s+shakes/, /(\S+)\smillion\s+payments\s+late/].map(
    (words) => words.exec(text)?.[1],
  );
  expect(counts.map((count) => count && isMarked(count))).toEqual([true, false]);
});

test.each([
  [1, false],
  [100, true],
])("At scale 1/%i, the mark on the shop's errors in the page is %s.", (k, expected) => {
  const shop = stored("shop");
  const form = formOf({ ...shop, scale: { ...shop.scale, k } });
  const errors = figuresIn(explanationMarkup(form).text).find(({ from }) => from.includes("failed"));
  expect(isMarked(errors?.text ?? "")).toBe(expected);
});
