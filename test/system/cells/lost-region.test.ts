import { expect, test } from "vitest";
import { figureOf, TWO_REGIONS } from "./systems.ts";

test.each(["drain-a-cell", "mask-by-hand"])(
  "the blast radius of %s counts the sets of a lost region",
  async (name) => {
    const set = [
      "run.to=20s",
      "actions=[]",
      "faults=[{kind: loseRegion, region: eu, at: 5s}]",
      "budgets=[{id: blast, figure: blastRadius, max: 25%}]",
    ];
    expect(await figureOf(name, ...TWO_REGIONS, ...set)).toBe(0.5);
  },
);
