/**
 * A pass of a whole check must also hold in two variants of its scenario: in longer runs if the runs end saturated, and with the usual other value
 * of each key that it assumes. This file decides what to simulate, and what follows. `whole-check/confirm-passes.ts` makes the runs.
 */

import { mean } from "d3-array";
import { figureHas, isOn } from "../../result/figures/budget-figures.ts";
import type { Caveat, Replication } from "../../result/figures/figure.ts";
import { durationText } from "../../result/number-text.ts";
import { mergedAssumptions, type WithAssumptions } from "../../result/schema/verdict-assumption.ts";
import { figureText } from "../../result/text/figure-text.ts";
import { listText } from "../../result/text/listed.ts";
import type { Budget } from "../../scenario/scenario.ts";
import type { Verdict } from "./check-report.ts";
import { answeredIn } from "./figures-of-runs.ts";

/** A component near its capacity is idle at the end of many runs by chance, so this share of the runs is enough. */
const SATURATED_SHARE = 1 / 3;

/** An overload of one percent shows only after many requests, so a longer run has about this number of events, within limits on its length. */
const LONGER_EVENTS = 5e5;
const LENGTH_FACTOR = { min: 4, max: 50 };

/** How many times as long the runs must be that confirm a pass; undefined if the runs do not end saturated. */
export function lengthFactor(runs: readonly Replication[]): number | undefined {
  if (runs.filter(({ endsSaturated }) => endsSaturated).length < SATURATED_SHARE * runs.length)
    return undefined;
  const factor = Math.round(LONGER_EVENTS / (mean(runs, ({ events }) => events) ?? 0));
  return Math.min(LENGTH_FACTOR.max, Math.max(LENGTH_FACTOR.min, factor));
}

/** The kind of warning that a whole check with these runs replaces: its longer runs judge saturation, except for a queue within its allowed lag. */
export const replacedCaveat = (runs: readonly Replication[]): Caveat["kind"] | undefined =>
  runs.some(({ endsSaturated }) => endsSaturated) ? "saturated" : undefined;

/** Counts above 0 and amounts add up in any system, and a peak of utilisation only rises by chance. So their limits say nothing about a longer run. */
export function appliesToLongerRuns(budget: Budget): boolean {
  if (figureHas(budget, "shape", "total")) return budget.max === 0 && !isOn(budget, "money");
  return !isOn(budget, "load");
}

/** If the share of answered requests falls by less, a lower goodput comes from less traffic. */
const ANSWERED_TOLERANCE = 0.01;

interface JudgedRuns {
  readonly runs: readonly Replication[];
  readonly verdicts: readonly Verdict[];
}

/** Withholds a pass unless the longer runs pass, too. @param lengthMs the length of these runs */
export function afterLongerRuns<Pass extends Verdict>(
  pass: Pass,
  ownRuns: readonly Replication[],
  longer: JudgedRuns,
  lengthMs: number,
): Pass {
  const other = longer.verdicts.find(({ id }) => id === pass.id);
  const hasOnlyLessTraffic =
    other !== undefined &&
    pass.unit === "1/s" &&
    answeredIn(longer.runs) > answeredIn(ownRuns) - ANSWERED_TOLERANCE;
  if (other?.verdict === "pass" || hasOnlyLessTraffic) return pass;
  const why = `the runs end with a saturated component, and in runs of ${durationText(lengthMs)} ${outcomeText(other)}`;
  return { ...pass, verdict: "undecided", why };
}

/** The overrides that give the assumed keys of some passes their usual other values. */
export const usualOverrides = (passes: readonly WithAssumptions[]): string[] => [
  ...new Set(passes.flatMap(({ assumes = [] }) => assumes.flatMap(({ usual = [] }) => usual))),
];

/** The verdict on a budget, or on a failure of the gate. */
type AnyVerdict = Pick<Verdict, "verdict" | "why"> & WithAssumptions;

/**
 * A pass that also holds with the usual other values no longer assumes their keys. Any other pass that assumes them is withheld.
 *
 * @param other the verdict with `usualOverrides`; undefined if those runs were not made
 */
export function afterUsualValues<Pass extends AnyVerdict>(
  pass: Pass,
  other: (AnyVerdict & Partial<Verdict>) | undefined,
): Pass {
  const tested = pass.assumes?.filter(({ usual }) => usual !== undefined) ?? [];
  if (tested.length === 0) return pass;
  const { assumes: _, ...rest } = pass;
  const settled = rest as Pass;
  if (other?.verdict === "pass") {
    const untested = [pass, other].map(({ assumes }) => ({
      assumes: assumes?.filter(({ usual }) => !usual),
    }));
    return { ...settled, ...mergedAssumptions(untested) };
  }
  const keys = listText(tested.map(({ key }) => key));
  const outcome = `with ${listText(usualOverrides([pass]))}, ${outcomeText(other)}`;
  const advice = tested.map((assumption) => assumption.advice).join(" ");
  const why = `the file does not set ${keys}, and ${outcome}. ${advice.replace(/\.$/, "")}`;
  return { ...settled, verdict: "undecided", why };
}

function outcomeText(other: (AnyVerdict & Partial<Verdict>) | undefined): string {
  if (other === undefined) return "it could not be simulated";
  const { verdict, why, estimate = null, unit, max = null, min = null } = other;
  const value = estimate === null || unit === undefined ? "" : ` (${figureText(estimate, unit, max, min)})`;
  if (verdict === "fail") return `it is missed${value}`;
  return `it has no verdict${value}${why === null ? "" : `: ${why}`}`;
}
