import { describe, expect, test } from "vitest";
import { packedNumbers, packNumbers } from "../../src/report/packed-numbers.ts";
import {
  counted,
  countLabel,
  duration,
  exactText,
  listText,
  rate,
  share,
  withNbsp,
} from "../../src/report/words.ts";

const plain = (text: string): string => text.replaceAll("\u00a0", " ");

test("A number on a page stays on one line with its unit, and a missing one says so.", () => {
  expect(countLabel(11_012_345_678)).toBe("11\u00a0bn");
  expect(duration(null)).toBe("no data");
  expect(withNbsp("at least 100 ms, at most 3 s")).toBe("at least 100\u00a0ms, at most 3\u00a0s");
});

test("Lists are cut short, nouns follow their count, and an exact number has groups of digits.", () => {
  expect(exactText(11_012_345_678)).toBe("11,012,345,678");
  expect([counted(1, "set"), counted(1500, "set")].map(plain)).toEqual(["1 set", "1.5 k sets"]);
  expect(listText(["a", "b", "c", "d", "e"])).toBe("a, b, c and 2 more");
});

describe("the live view", () => {
  test("says figures and times in the words of the static page", async () => {
    const live = await import(new URL("../../src/report/live/words.js", import.meta.url).href);
    for (const [unit, text] of Object.entries({ count: countLabel, rate, share, ms: duration }))
      for (const value of [null, 0, 0.4, 0.99998, 12.34, 999.6, 59_990, 3.4e7])
        expect(live.said(value, unit)).toBe(plain(text(value)));
    expect(live.clock(9_640_000, 72_000_000, false)).toBe("22:40:40");
  });

  test("reads packed series back, to three digits, in a character or two where neighbours are alike", async () => {
    const live = await import(new URL("../../src/report/live/unpacked.js", import.meta.url).href);
    const values = [0, 1, 1, 1, 1, null, null, null, 0.00325, -2.5, 139e5, 139e5, 999, 1.23e40, 3e-17];
    expect(live.unpacked(packNumbers(values))).toEqual(values);
    const long = [...Array(9000).fill(7), ...Array(5000).fill(null), 7];
    expect(live.unpacked(packNumbers(long))).toEqual(long);
    expect(packNumbers(long).length).toBeLessThan(50);
    expect(live.unpacked(packNumbers([13_912_345, 0.029996]))).toEqual([139e5, 0.03]);
    const noisy = Array.from({ length: 2000 }, (_, i) => 4000 + ((i * 7919) % 400));
    expect(live.unpacked(packNumbers(noisy))).toEqual(noisy.map((v) => Number(v.toPrecision(3))));
    expect(packNumbers(noisy).length).toBeLessThan(2.2 * noisy.length);
    const numbers = [0, 23, 46, 70, null, 518, 69, 70, -379, 131_071, -131_072, 3, 3, 3, 3, 3, 3];
    expect(live.unpackedNumbers(packedNumbers(numbers))).toEqual(numbers);
  });
});
