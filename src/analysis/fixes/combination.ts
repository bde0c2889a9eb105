import { min } from "d3-array";
import { halvesImpact } from "../search/halved-impact.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import { addFix, designOf } from "./add-fix.ts";
import type { FixList, FixSearch } from "./fix-list.ts";
import { BURDEN, burdenOf, type Candidate } from "./loop/candidates.ts";
import { shortfallOf } from "./loop/design.ts";

/** Number of runs in which the loop may add changes. */
const RUNS = { quick: 25, thorough: 60 };

/**
 * Lets the loop combine changes, if no fix meets all budgets. A thorough search with short runs also does so beside such a fix, to find changes that
 * demand less.
 */
export async function addCombination(search: FixSearch): Promise<void> {
  const { list, coarse } = search;
  const { own, found, missed } = list;
  const isThorough = search.isThorough && own.isShort;
  const complete = found.filter(({ outcome }) => shortfallOf(own, outcome).open === 0);
  const leastBurden = min(complete, ({ change }) => burdenOf(change)) ?? Number.POSITIVE_INFINITY;
  if (missed.length === 0 || leastBurden === BURDEN.none || (complete.length > 0 && !isThorough)) return;

  const demandsLess = (change: Candidate) => burdenOf(change) < leastBurden;
  const isWanted = (outcome: TrialOutcome) => isNews(list, outcome);
  const design = await designOf(search, {
    k: coarse,
    runsMax: isThorough ? RUNS.thorough : RUNS.quick,
    known: found.map(({ change }) => change),
    // Beside a setting, a smaller purchase may be enough.
    allows: (change, made) =>
      demandsLess(change) || (burdenOf(change) === BURDEN.purchase && made.length > 0),
    isWanted: ({ changes, outcomes }) => changes.some(demandsLess) && isWanted(outcomes[0] as TrialOutcome),
  });
  if (design !== undefined) await addFix(search, design.changes, { place: -1, isWanted });
}

/** Whether a run meets all budgets, or does clearly more than each known fix. */
function isNews({ own, found }: FixList, outcome: TrialOutcome): boolean {
  const { open } = shortfallOf(own, outcome);
  const beats = (rival: TrialOutcome) => {
    const rivalOpen = shortfallOf(own, rival).open;
    return open < rivalOpen || (open === rivalOpen && open >= 1 && halvesImpact(rival, outcome));
  };
  return open === 0 || [own, ...found.map((fix) => fix.outcome)].every(beats);
}
