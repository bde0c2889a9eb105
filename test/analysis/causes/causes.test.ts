import * as fc from "fast-check";
import { expect, test } from "vitest";
import { causesOf } from "../../../src/analysis/causes/causes.ts";

/** Groups of suspects: each group breaks the goal if all of it is at work. */
const world = fc.integer({ min: 1, max: 7 }).chain((suspects) =>
  fc.record({
    suspects: fc.constant(suspects),
    harm: fc.array(fc.uniqueArray(fc.nat(suspects - 1), { minLength: 1, maxLength: 3 }), {
      minLength: 1,
      maxLength: 4,
    }),
  }),
);

test("A goal is met without a named group of causes, and missed without only a part of it.", async () => {
  await fc.assert(
    fc.property(world, async ({ suspects, harm }) => {
      const isKept = (without: readonly number[]) =>
        harm.every((group) => group.some((i) => without.includes(i)));
      const [found] = await causesOf(["goal"], suspects, async (groups) =>
        groups.map((without) => new Set(isKept(without) ? ["goal"] : [])),
      );
      const ways = found?.ways ?? [];
      expect(ways.length).toBeGreaterThan(0);
      for (const way of ways) {
        expect(isKept(way)).toBe(true);
        for (const i of way) expect(isKept(way.filter((other) => other !== i))).toBe(false);
      }
      const alone = Array.from({ length: suspects }, (_, i) => i).filter((i) => isKept([i]));
      if (alone.length > 0) expect(ways).toEqual(alone.map((i) => [i]));
    }),
    { seed: 1 },
  );
});

test("A goal that is missed without all suspects has no cause among them.", async () => {
  const probe = async (groups: readonly (readonly number[])[]) => groups.map(() => new Set<string>());
  expect(await causesOf(["goal"], 3, probe)).toEqual([{ goal: "goal", ways: [] }]);
  expect(await causesOf(["goal"], 0, probe)).toEqual([{ goal: "goal", ways: [] }]);
});
