import { extent, mean, range } from "d3-array";
import { expect, test } from "vitest";
import { countText, durationText, percentText } from "../../src/result/number-text.ts";
import type { Result } from "../../src/result/result.ts";
import { table } from "../manual/markdown.ts";
import { runArguments } from "../system/gallery/protections.ts";
import { resultOf, SEEDS } from "./command-result.ts";
import { putTable } from "./put-table.ts";

const PAGE = "docs/evidence/scale.md";
const OWN = "1/1060";
const FINER = "1/212";
/** Both scales get the same seeds, because the seed decides how soon the route switches. */
const COMPARED = SEEDS.slice(0, 2);

interface Figure {
  readonly name: string;
  readonly of: (result: Result) => number | null | undefined;
  readonly text: (value: number, digits: number) => string;
  /** How far the night's own scale may be off, as a share of the finer figure. */
  readonly offMax: number;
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
    name: "impact of the cut line",
    of: (result) => {
      const { harm, touched } = incident(result, "cutLine") ?? {};
      return harm && touched && harm.count + touched.membersUnseen;
    },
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
];

test("the night has the same figures and meets the same goals at a scale that is five times as fine", () => {
  const own = COMPARED.map((seed) => resultOf(runArguments({ file: "night.yaml" }), seed));
  const finer = COMPARED.map((seed) => resultOf(runArguments({ file: "night.yaml", scale: FINER }), seed));
  expect(`1/${own[0]?.scale.k}`).toBe(OWN);
  const rows = FIGURES.map(({ name, of, text, offMax }) => {
    const values = [own, finer].map((results) => results.map((result) => of(result) ?? Number.NaN));
    expect.soft(values.flat(), name).not.toContain(Number.NaN);
    const [coarse = Number.NaN, fine = Number.NaN] = values.map((ofSeeds) => mean(ofSeeds));
    expect.soft(Math.abs(coarse / fine - 1), name).toBeLessThan(offMax);
    return [name, text(coarse, 2), text(fine, 2)];
  });
  const head = ["metric", OWN, FINER];
  putTable(PAGE, "The night at a finer scale", table(head, rows).join(""));
  expect(finer.flatMap(({ goals = [] }) => goals.filter(({ isKept }) => !isKept))).toEqual([]);
});

/** The carrier alone is quick enough for many seeds. */
const ALONE = { file: "test/system/gallery/one-carrier.yaml", seeds: range(1, 21).map(String) };

test("the errors of the congested carrier scatter between seeds, but have the same mean at both scales", () => {
  const errorsOf = (words: readonly string[], seeds: readonly string[]) =>
    seeds.map((seed) => incident(resultOf(words, seed), "congestCarrier")?.harm?.count ?? Number.NaN);
  const coarse = errorsOf(["run", ALONE.file], ALONE.seeds);
  const fine = errorsOf(["run", ALONE.file, "--scale", FINER], ALONE.seeds);
  const row = (scenario: string, scale: string, errors: readonly number[]) => [
    scenario,
    scale,
    String(errors.length),
    ...[mean(errors), ...extent(errors)].map((count = Number.NaN) => countText(count, 2)),
  ];
  const rows = [
    row("the night", OWN, errorsOf(runArguments({ file: "night.yaml" }), SEEDS)),
    row("the night", FINER, errorsOf(runArguments({ file: "night.yaml", scale: FINER }), COMPARED)),
    row("the carrier alone", OWN, coarse),
    row("the carrier alone", FINER, fine),
  ];
  const head = ["scenario", "scale", "seeds", "mean", "lowest", "highest"];
  putTable(PAGE, "Rough counts", table(head, rows).join(""));
  expect([...coarse, ...fine]).not.toContain(Number.NaN);
  const ratio = (mean(coarse) ?? Number.NaN) / (mean(fine) ?? Number.NaN);
  expect(Math.max(ratio, 1 / ratio)).toBeLessThan(1.5);
});
