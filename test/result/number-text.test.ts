import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  countText,
  durationText,
  factorText,
  moneyText,
  numberScript,
  percentText,
  rateText,
  sizeText,
} from "../../src/result/number-text.ts";
import { figureText, limitText, relativeText, roughFigureText } from "../../src/result/text/figure-text.ts";

describe("a number has three digits and a unit", () => {
  test.each([
    [
      countText,
      [0, 0.4, 48, 1234, 999_499, 999_600, 11.04e9, 2.5e12],
      "0|0.4|48|1.23 k|999 k|1 M|11 bn|2.5 tn",
    ],
    [rateText, [12, 13_930_000], "12/s|13.9 M/s"],
    [durationText, [0, 0.25, 999.4, 999.9, 2104], "0 ms|0.25 ms|999 ms|1 s|2.1 s"],
    [
      durationText,
      [59_990, 65_000, 200_000, 3_599_600, 3_900_000],
      "1 min|1 min 5 s|3 min 20 s|1 h|1 h 5 min",
    ],
    [moneyText, [3, 163e9], "0.03 CNY|1.63 bn CNY"],
    [sizeText, [0, 12, 1.15e9], "0 B|12 B|1.15 GB"],
    [factorText, [0.5, 1, 1.0034, 14.23], "0.5|1|1.003|14.2"],
    [percentText, [0, 0.0000158, 0.5, 0.9231, 1, 1.0261], "0 %|0.0016 %|50 %|92.3 %|100 %|103 %"],
  ])("%o of %j", (text, values, expected) => {
    expect(values.map((value) => text(value)).join("|")).toBe(expected);
  });
});

test("A share near 100 % has enough digits to differ from 100 %.", () => {
  expect([0.99003, 0.9953, 0.99984, 0.999984, 0.99999999].map((share) => percentText(share))).toEqual([
    "99 %",
    "99.53 %",
    "99.984 %",
    "99.9984 %",
    ">99.9999 %",
  ]);
});

test("An availability is never rounded up, and an exact one keeps its digits.", () => {
  const shares = [0.999855, 0.99896, 0.9896, 2 / 7, 0.9999, 0.999, 0.58, 1 - 0.07];
  const texts = ["99.985 %", "99.89 %", "98.9 %", "28.5 %", "99.99 %", "99.9 %", "58 %", "93 %"];
  expect(shares.map((share) => percentText(share))).toEqual(texts);
  expect(shares.map((share) => roughFigureText(share, "share"))).toEqual(texts);
});

test("A share is printed as 0 % or 100 % only if it is exactly that.", async () => {
  await fc.assert(
    fc.property(
      fc.double({ min: 1e-12, max: 1 - 1e-12, noNaN: true }),
      fc.integer({ min: 2, max: 10 }),
      (x, digits) => {
        expect(percentText(x, digits)).not.toMatch(/^(0|100) %$/);
      },
    ),
    { seed: 1 },
  );
});

test("No count has four digits before the point.", async () => {
  await fc.assert(
    fc.property(fc.double({ min: 1, max: 9e14, noNaN: true }), (x) =>
      /^\d{1,3}(\.\d+)?( \w+)?$/.test(countText(x)),
    ),
    { seed: 1 },
  );
});

test("A figure that misses its limit has enough digits to differ from it.", () => {
  expect(limitText(2600, null, "ms")).toBe("at most 2.6 s");
  expect(figureText(2604, "ms")).toBe("2.6 s");
  expect(figureText(2604, "ms", 2600)).toBe("2.604 s");
  expect(figureText(2604, "ms", 2604 + 1e-10)).toBe("2.6 s");
  expect(figureText(2600, "ms", 2600)).toBe("2.6 s");
  expect(figureText(0.99896, "share", null, 0.999)).toBe("99.89 %");
  expect(figureText(0.999004, "share", null, 0.999)).toBe("99.9004 %");
});

test("A limit is printed with all digits of the scenario.", () => {
  expect(limitText(65_430, null, "ms")).toBe("at most 1 min 5.43 s");
  expect(limitText(null, 0.999995, "share")).toBe("at least 99.9995 %");
  expect(limitText(12_345, 1.005, "1/s")).toBe("at least 1.005/s and at most 12.345 k/s");
});

test("A change is printed in per cent, and from twice the figure on as a factor.", () => {
  expect([null, -0.003, 0.1, 1.5, 12.4].map(relativeText)).toEqual([
    "from 0",
    "-0.3 %",
    "+10 %",
    "2.5 x",
    "13.4 x",
  ]);
});

test("The functions in a page's script print the same texts as the module.", () => {
  const names = ["countText", "rateText", "percentText", "durationText"];
  const own = new Function(`"use strict";\n${numberScript()}\nreturn [${names.join(", ")}];`)();
  const values = [0, 0.4, 0.99998, 12.34, 999.6, 59_990, 123_456, 3.4e7, 8.1e9];
  [countText, rateText, percentText, durationText].forEach((text, i) => {
    expect(values.map((value) => own[i](value))).toEqual(values.map((value) => text(value)));
  });
});

test("a text with more digits shows none of the binary fraction", () => {
  expect(figureText(1196.4, "ms", 1196.3)).toBe("1.1964 s");
  expect(figureText(1196.4, "count", 1196.3)).toBe("1.1964 k");
});
