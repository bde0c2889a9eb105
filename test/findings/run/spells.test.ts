import { mean } from "d3-array";
import { expect, test } from "vitest";
import { openStream } from "../../../src/kernel/random.ts";
import { spellsOf } from "../../../src/result/derived/spells.ts";

/** By second, the number of requests lost and of all requests: "60 s: 90 %, 120 s: 0 %". */
function counts(losses: string, perS = 100, seed = "spells"): Parameters<typeof spellsOf> {
  const draws = openStream(seed, "losses");
  const shares = [...losses.matchAll(/(\d+) s: (\d+) %/g)].flatMap(([, seconds, percent]) =>
    Array.from({ length: Number(seconds) }, () => Number(percent) / 100),
  );
  const lost = shares.map(
    (share) => Array.from({ length: perS }, () => draws.chance(share)).filter(Boolean).length,
  );
  return [lost, lost.map(() => perS), 1000];
}

test.each([
  ["120 s: 0 %, 60 s: 90 %, 120 s: 0 %", "120-180", 1],
  ["100 s: 0 %, 30 s: 5 %, 60 s: 95 %, 100 s: 0 %", "100-130 130-190", 1],
  ["50 s: 0 %, 90 s: 80 %, 60 s: 0 %, 40 s: 80 %, 50 s: 0 %", "50-140 200-240", 1],
  // The end of an overload is a part of it, although its share is far below the mean.
  ["60 s: 0 %, 1 s: 5 %, 9 s: 0 %, 45 s: 100 %, 60 s: 55 %, 45 s: 27 %, 20 s: 0 %", "70-220", 3],
  ["20 s: 0 %, 30 s: 100 %, 40 s: 0 %, 30 s: 100 %, 60 s: 0 %", "20-50 90-120", 1],
  // A pause of 3 s is not worth a word.
  ["50 s: 0 %, 9 s: 80 %, 3 s: 0 %, 40 s: 80 %", "50-102", 1],
  // Rare losses begin and end by chance.
  ["300 s: 3 %", "0-300", 5],
  // The mean of a bad phase and a long, mild one would describe neither.
  ["60 s: 100 %, 600 s: 10 %", "0-60 60-660", 10],
  // The peak of a second, mild outage is not all of it.
  ["60 s: 0 %, 27 s: 100 %, 50 s: 0 %, 10 s: 20 %, 1 s: 100 %, 10 s: 20 %, 80 s: 0 %", "60-87 137-158", 2],
])(
  "A sentence about losses names the times in which nearly all of them happened: %s",
  (losses, times, within) => {
    const ends = spellsOf(...counts(losses)).flat();
    const expected = times.split(/[- ]/).map(Number);
    expect(ends).toHaveLength(expected.length);
    for (const [i, end] of ends.entries())
      expect(Math.abs(end - (expected[i] ?? 0))).toBeLessThanOrEqual(within);
  },
);

test("With two requests a second, a stray loss minutes before or after an outage hardly moves its times.", () => {
  const off = Array.from({ length: 100 }, (_, seed) => {
    const spells = spellsOf(...counts("120 s: 1 %, 90 s: 90 %, 150 s: 1 %", 2, String(seed)));
    return Math.abs((spells[0]?.[0] ?? 0) - 120) + Math.abs((spells.at(-1)?.[1] ?? 0) - 210);
  });
  expect(mean(off)).toBeLessThan(10);
});

test("A series without any counts has no spell.", () => {
  expect(spellsOf([0, 0], [0, 0], 1000)).toEqual([]);
});

test("Three bursts of losses are three spells, although few requests come between them.", () => {
  const isBurst = (second: number) => second % 60 < 5 && second >= 60;
  const seconds = Array.from({ length: 200 }, (_, second) => second);
  const [lost, all] = [0, 2].map((usual) => seconds.map((second) => (isBurst(second) ? 100 : usual)));
  expect(spellsOf(lost ?? [], all ?? [], 1000)).toEqual([
    [60, 65],
    [120, 125],
    [180, 185],
  ]);
});

test("The edges of two outages form no spell between them, but errors all through that time do.", () => {
  const spellsAround = (pause: readonly number[]) => {
    const errors = [...Array(5).fill(50), ...pause, ...Array(30).fill(50)];
    return spellsOf(
      errors,
      errors.map(() => 50),
      1000,
    );
  };
  expect(spellsAround([8, 1, ...Array(12).fill(0), 1])).toEqual([
    [0, 5],
    [20, 50],
  ]);
  expect(spellsAround(Array(15).fill(2))).toEqual([
    [0, 5],
    [5, 20],
    [20, 50],
  ]);
});
