/** What a property declares, and which of its pairs CI runs. */
import { sort } from "d3-array";
import { openStream } from "../../../src/kernel/random.ts";
import { type Difference, differencesOf, type Twins } from "./compare.ts";
import { type Event, eventText, type Kind, kindOf } from "./events.ts";
import type { System } from "./systems.ts";

export interface Pair {
  readonly title: string;
  readonly twins: Twins;
  /** Whether CI runs the pair even if the selection does not draw it. */
  readonly isAlwaysRun?: boolean;
}

/** Some metrics of some pairs, by their names and titles. */
interface Scope {
  readonly pairs: RegExp;
  readonly metrics: RegExp;
}

export interface Property {
  /** One word, by which `-t` selects the property. */
  readonly name: string;
  readonly rule: string;
  readonly pairs: () => Pair[];
  /** The kinds of fault and action that must occur in the pairs. */
  readonly kinds: readonly Kind[];
  /** The kinds of which CI runs at least one pair; by default, all of `kinds`. */
  readonly kindsInCi?: readonly Kind[];
  /** Number of pairs that CI draws, whatever their kinds. */
  readonly sampleSize: number;
  /** The metrics that must agree; all by default. */
  readonly metrics?: RegExp;
  /** Whether the twins draw the same random numbers, so that no tolerance applies. */
  readonly isExact?: boolean;
  /** Differences that are right. */
  readonly exceptions?: readonly (Scope & { readonly why: string })[];
  /** Expected failures, each with the rule that the simulator breaks. Every pair in the scope must differ. */
  readonly knownBugs?: readonly (Scope & { readonly rule: string })[];
}

export const titleOf = ({ name }: System, ...events: Event[]): string =>
  `${name}: ${events.map(eventText).join("; ")}`;

export const kindsOf = ({ twins }: Pair): Kind[] =>
  twins.flatMap(({ events }) => events.map(({ event }) => kindOf(event)));

/** A seeded order that depends on each item's name alone, so that a new item does not reorder the others. */
export const shuffled = <T>(items: readonly T[], seed: string, nameOf: (item: T) => string): T[] =>
  sort(items, (item) => openStream(seed, nameOf(item)).uniform());

/** The pairs that CI runs. All properties draw in the same order, so that they share runs. */
export function selectionOf({ pairs, kinds, kindsInCi = kinds, sampleSize }: Property): Pair[] {
  const all = shuffled(pairs(), "selection", ({ title }) => title);
  const selection = all.filter(({ isAlwaysRun }, i) => isAlwaysRun || i < sampleSize);
  for (const kind of kindsInCi) {
    const hasKind = (pair: Pair) => kindsOf(pair).includes(kind);
    if (!selection.some(hasKind)) selection.push(...all.filter(hasKind).slice(0, 1));
  }
  return selection;
}

/** The differences that nothing explains, and the rules of the known bugs that did not show. Both must be empty. */
export async function judge(
  { metrics = /./, exceptions = [], knownBugs = [], isExact }: Property,
  { title, twins }: Pair,
): Promise<{ alarms: Difference[]; fixedBugs: string[] }> {
  const covers = (scope: Scope, metric: string) => scope.pairs.test(title) && scope.metrics.test(metric);
  const differences = await differencesOf(
    twins,
    (metric) => metrics.test(metric) && !exceptions.some((exception) => covers(exception, metric)),
    isExact,
  );
  return {
    alarms: differences.filter(({ metric }) => !knownBugs.some((bug) => covers(bug, metric))),
    fixedBugs: knownBugs
      .filter((bug) => bug.pairs.test(title) && !differences.some(({ metric }) => covers(bug, metric)))
      .map(({ rule }) => rule),
  };
}
