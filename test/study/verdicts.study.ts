import { expect, test } from "vitest";
import {
  badRuns,
  failures,
  type KnownFigure,
  levels,
  responses,
  slicesOf,
  spells,
  type Tally,
  tallyOf,
} from "../analysis/check/honesty.ts";

const CHECKS = 1000;

/** Failures of which most runs see none. */
const RARE: readonly KnownFigure[] = [
  spells(0.2, 4, 100_000),
  spells(0.5, 15, 100_000),
  spells(1, 4, 100_000),
  badRuns(5, 25, 100_000),
];

const KNOWN: readonly KnownFigure[] = [
  responses(0.5, 5000, 0.99),
  responses(0.8, 3000, 0.99),
  responses(0.9, 2000, 0.9),
  failures(0.01, 100_000, 0.02),
  failures(0.01, 100_000, 0.5),
  failures(0.0001, 20_000, 0.1),
  spells(3, 15, 100_000),
  ...RARE,
  levels(0.05),
  levels(0.5),
  levels(0.8),
  slicesOf(failures(0.01, 10_000, 0.05), 20),
];

/** Cheap runs get up to 640 seeds. Simulating queues takes too long for that, so quantiles get 40. */
const eventsOf = ({ take }: KnownFigure): number => (take === undefined ? 0 : 1e6);

/** Prints a row for each figure: per cent that pass / fail / are undecided / seeds taken. Summed up in docs/evidence/commands.md. */
test("a figure 3 % beyond its limit passes in under 1 of 100 checks, one 3 % inside fails in under 5, at the limit most are undecided", () => {
  const rows = KNOWN.map((known) => {
    const [beyond, at, inside] = [0.03, 0, -0.03].map((by) => tallyOf(known, by, CHECKS, 1, eventsOf(known)));
    return { name: known.name, beyond, at, inside };
  });
  for (const { name, beyond, at, inside } of rows)
    process.stdout.write(`| ${name} | ${cell(beyond)} | ${cell(at)} | ${cell(inside)} |\n`);
  for (const { name, beyond, at, inside } of rows) {
    expect(beyond?.pass, name).toBeLessThan(0.01 * CHECKS);
    expect(inside?.fail, name).toBeLessThan(0.05 * CHECKS);
    expect(at?.undecided, name).toBeGreaterThan(0.5 * CHECKS);
  }
});

/** Verdicts on figures whose true value is a tenth, a thirtieth and a hundredth of the limit. */
test("a figure far within its limit is decided after few seeds, be it made of rare failures or of eight budgets", () => {
  for (const known of [...RARE, spells(3, 15, 100_000), failures(0.0001, 100_000, 0.5), levels(0.5)]) {
    const [ten, thirty, hundred] = [10, 30, 100].map((times) => tallyOf(known, 1 / times - 1, CHECKS, 8));
    process.stdout.write(`| ${known.name} | ${cell(ten)} | ${cell(thirty)} | ${cell(hundred)} |\n`);
    expect(hundred?.pass, known.name).toBeGreaterThan(0.99 * CHECKS);
  }
});

/** The limits of the guarantee, which docs/evidence/commands.md lists. Each has the events of a run, which decide the last look. */
test.each([
  [spells(0.36, 100, 100_000), 0],
  [responses(0.9, 5000, 0.99), 1e6],
  [badRuns(13, 20_000, 100_000), 0],
  [spells(0.2, 4, 100_000), 1e7],
] as const)(
  "a figure outside the guarantee passes in over 1 of 100 checks at 3 percent beyond its limit: %#",
  (known, events) => {
    const tally = tallyOf(known, 0.03, CHECKS, 1, events);
    process.stdout.write(`| ${known.name} | ${cell(tally)} |\n`);
    expect(tally.pass).toBeGreaterThan(0.01 * CHECKS);
  },
);

function cell(tally: Tally | undefined): string {
  return [tally?.pass, tally?.fail, tally?.undecided]
    .map((count) => `${((100 * (count ?? 0)) / CHECKS).toFixed(1)}`)
    .concat((tally?.replications ?? 0).toFixed(1))
    .join(" / ");
}
