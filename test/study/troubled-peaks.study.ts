import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { ROOT } from "../house/sources.ts";
import { meanOf, offBy, PEAKS, peakAt, scaleTaken } from "./scale/troubled-peaks.ts";

const SEEDS = ["1", "2", "3"].slice(0, Number(process.env.HONGBAO_SEEDS ?? 3));
/** How many times as fine the other scale is. */
const FINER = Number(process.env.HONGBAO_FINER ?? 4);
/** 22:30 to 22:31 [ms since 20:00]. */
const WINDOW = { fromMs: 9_000_000, toMs: 9_060_000 };

/**
 * Points by which shares may be off. With groups of 100 chance decides when a rung of the ladder is switched on and off. Groups of 500
 * overload all sets: that is seen at every scale, but how much is lost differs.
 */
const OFF_MAX: Readonly<Record<string, number>> = { "groups of 100": 1.5, "groups of 500": 7 };

const PAGE = `${ROOT}/docs/evidence/scale.md`;

/** Each peak renews its own row of the page's table. */
test.each(Object.keys(PEAKS))(
  "a verdict on the gala's peak (%s) rests on a scale that says what a finer one says",
  async (name) => {
    const k = scaleTaken(name);
    const finer = Math.max(1, Math.round(k / FINER));
    const peaks = [];
    for (const seed of SEEDS) peaks.push(await peakAt(name, k, { ...WINDOW, seed }));
    const { shares, loads } = offBy(meanOf(peaks), await peakAt(name, finer, WINDOW));
    const row = `| ${name} | 1/${k} | 1/${finer} | ${shares.toFixed(1)} | ${loads.toFixed(1)} |`;
    console.log(row);
    writeFileSync(PAGE, withRow(readFileSync(PAGE, "utf8"), name, row));
    expect(shares).toBeLessThan(OFF_MAX[name] ?? 1);
    expect(loads).toBeLessThan(3);
  },
);

/** The page with a row in the place of the peak's old one, or at the end of the table. */
function withRow(page: string, name: string, row: string): string {
  const old = page.split("\n").find((line) => line.startsWith(`| ${name} |`));
  if (old !== undefined) return page.replace(old, () => row);
  return page.replace(/(^\| peak \|.*\n(?:\|.*\n)+)/m, (table) => `${table}${row}\n`);
}
