import { sum } from "d3-array";
import type { Caveat } from "../figures/figure.ts";
import type { Goal, Result } from "../result.ts";
import type { People } from "../schema/people.ts";
import type { Evidence, GoalEvidence } from "../schema/trials.ts";
import { hasPackets } from "../steps.ts";
import { peopleOf } from "./people-of.ts";

type Verdict = Pick<Goal, "id" | "value" | "min" | "max" | "isKept" | "unsettled">;

/** What one seed of a trial has shown. */
export interface JudgedRun {
  readonly seed: string;
  readonly goals: readonly Verdict[];
  readonly people: People | undefined;
  readonly caveats: readonly Caveat[];
}

export const judgedRun = (result: Result, caveats: readonly Caveat[] = []): JudgedRun => ({
  seed: result.seed,
  goals: (result.goals ?? []).map((goal) => (result.complete ? goal : { ...goal, isKept: null })),
  people: peopleOf(result),
  caveats,
});

/** The record of a trial at scale 1/k: the figures of its first seed, and the verdicts of all seeds. */
export function evidenceOf(k: number, first: JudgedRun, others: readonly JudgedRun[] = []): Evidence {
  const runs = [first, ...others];
  return {
    k,
    seeds: runs.length,
    goals: Object.fromEntries(first.goals.map((goal) => [goal.id, goalEvidence(goal, runs)])),
    ...(first.people && { people: first.people }),
    caveats: [...first.caveats],
  };
}

/** The record of a change that was not run. */
export const noEvidence = (k: number): Evidence => ({ k, seeds: 0, goals: {}, caveats: [] });

function goalEvidence({ id, value, isKept, unsettled }: Verdict, runs: readonly JudgedRun[]): GoalEvidence {
  const all = runs.flatMap(({ seed, goals }) =>
    goals.filter((goal) => goal.id === id).map((goal) => ({ ...goal, seed })),
  );
  const having = (verdict: boolean | null) => all.filter((goal) => goal.isKept === verdict);
  const [miss] = having(false);
  const narrowlyMissed = having(null).filter(isBeyond).length;
  return {
    value: Number.isFinite(value) ? value : null,
    state: isKept === null ? "undecided" : isKept ? "met" : "missed",
    met: having(true).length,
    missed: having(false).length,
    undecided: having(null).length,
    ...(narrowlyMissed > 0 && { narrowlyMissed }),
    ...(miss && { missedWith: miss.seed }),
    ...(unsettled !== undefined && { unsettled }),
  };
}

const isBeyond = ({ value, min, max }: Verdict): boolean =>
  value !== null && (value < (min ?? value) || value > (max ?? value));

type Trial = { readonly evidence: Evidence };

/** The errors of a trial's first seed. */
export const errorsIn = ({ evidence }: Trial): number =>
  sum(Object.values(evidence.people?.unanswered ?? {}));

/** The late and missing messages of a trial's first seed. Of the gala's queues, only late payments affect users. */
export function lateMessagesIn(result: Result, { evidence }: Trial): number {
  const { late = {} } = evidence.people ?? {};
  return hasPackets(result) ? (late.wallet ?? 0) : sum(Object.values(late));
}
