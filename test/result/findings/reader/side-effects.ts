import type { Compared } from "./comparisons.ts";
import { type Json, lostOf, ofBooks, type Verdict } from "./figures.ts";

/** More than chance explains, with a margin. */
const isMore = (after: number, before: number, k: number): boolean =>
  after - before > 5 * Math.sqrt(k * (after + before));

const stockOf = ({ scenario }: Json): number =>
  Object.values(scenario.resolved.items ?? {}).reduce((sum, { count, stock = 0 }) => sum + count * stock, 0);

/** Advice breaks no goal, loses or repeats no messages, and sells nothing that does not exist. */
export function hasNoSideEffect({ own, changed }: Compared): Verdict {
  const { k } = own.scale;
  const broken = (changed.goals ?? []).filter(
    ({ id, isKept }) => isKept === false && own.goals?.some((goal) => goal.id === id && goal.isKept === true),
  );
  if (broken.length > 0) return `it breaks ${broken.map(({ id }) => id).join()}`;
  // Requests that are answered publish more messages.
  const saved = Math.max(0, lostOf(own) - lostOf(changed));
  for (const name of ["missing", "writtenTwice"] as const)
    if (isMore(ofBooks(changed, name) - saved, ofBooks(own, name), k))
      return `${name}: ${ofBooks(changed, name)} instead of ${ofBooks(own, name)}`;
  return stockOf(changed) <= stockOf(own) || "it adds stock";
}
