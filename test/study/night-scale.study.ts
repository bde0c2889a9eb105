import { mean } from "d3-array";
import { expect, test } from "vitest";
import { countText, durationText, percentText } from "../../src/result/number-text.ts";
import type { Result } from "../../src/result/result.ts";
import { runArguments } from "../gallery/protections.ts";
import { table } from "../manual/markdown.ts";
import { resultOf, SEEDS } from "./command-result.ts";
import { putTable } from "./put-table.ts";

const FINER = "1/212";
/** Both scales get the same seeds, because the seed decides how soon the route switches. */
const COMPARED = SEEDS.slice(0, 2);

interface Figure {
  readonly name: string;
  readonly of: (result: Result) => number | null | undefined;
  readonly text: (value: number, digits: number) => string;
  /** How far the night's own scale may be off, as a share of the finer figure. A known error has no limit. */
  readonly offMax?: number;
}

const incident = (result: Result, kind: string) => result.incidents?.find((other) => other.kind === kind);

const FIGURES: readonly Figure[] = [
  {
    name: "shakes degraded",
    of: ({ totals: { shake } }) => shake.answered.degraded / shake.offered,
    text: percentText,
    offMax: 0.02,
  },
  {
    name: "requests without avatars",
    of: ({ ladder }) => ladder?.find(({ gives }) => gives === "avatars")?.requests,
    text: countText,
    offMax: 0.25,
  },
  {
    name: "harm of the cut line",
    of: (result) => incident(result, "cutLine")?.harm?.count,
    text: countText,
    offMax: 0.1,
  },
  {
    name: "time to mask",
    of: (result) => incident(result, "setDatabaseDown")?.avoidedAfterMs,
    text: durationText,
    // After the timeout of 1 s, a coarse run waits for three simulated failures.
    offMax: 0.5,
  },
  { name: "late payments", of: ({ money }) => money.lateCredits, text: countText, offMax: 0.05 },
  {
    name: "harm of the congested carrier",
    of: (result) => incident(result, "congestCarrier")?.harm?.count,
    text: countText,
  },
];

test("the night has the same figures and meets the same goals at a scale that is five times as fine", () => {
  const own = COMPARED.map((seed) => resultOf(runArguments({ file: "night.yaml" }), seed));
  const finer = COMPARED.map((seed) => resultOf(runArguments({ file: "night.yaml", scale: FINER }), seed));
  const rows = FIGURES.map(({ name, of, text, offMax }) => {
    const values = [own, finer].map((results) => results.map((result) => of(result) ?? Number.NaN));
    expect.soft(values.flat(), name).not.toContain(Number.NaN);
    const [coarse = Number.NaN, fine = Number.NaN] = values.map((ofSeeds) => mean(ofSeeds));
    if (offMax !== undefined) expect.soft(Math.abs(coarse / fine - 1), name).toBeLessThan(offMax);
    return [name, text(coarse, 2), text(fine, 2)];
  });
  const head = ["figure", `1/${own[0]?.scale.k}`, FINER];
  putTable("docs/explanation/scale.md", "The night at a finer scale", table(head, rows).join(""));
  expect(finer.flatMap(({ goals = [] }) => goals.filter(({ isKept }) => !isKept))).toEqual([]);
});
