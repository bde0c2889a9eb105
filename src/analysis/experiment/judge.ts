/** Chooses the seeds of a search, and says whether they meet its goals. `survival.ts` does so for a part that stays broken. */

import type { GOAL_STATES } from "../../result/ask/failures.ts";
import type { Replication } from "../../result/figures/figure.ts";
import { unsettledIn } from "../../result/figures/unsettled.ts";
import { isMissed } from "../../run/budgets.ts";
import type { Verdict } from "../check/check-report.ts";
import { Decision, needsAllSeeds, SHORT_EVENTS } from "../check/decide.ts";
import { budgetFigures } from "../check/figures-of-runs.ts";
import { FURTHER_LOOK, type Limit, LOOKS } from "../check/limit.ts";
import { excessOf, isExcessKnown, type Judged, judgedBudgetsOf } from "./excess.ts";

export type GoalsState = (typeof GOAL_STATES)[number];

export interface Judgement {
  readonly state: GoalsState;
  /** The goals that are not met. */
  readonly goals: string[];
  readonly runs: readonly Replication[];
}

/** The goals that have to be met, each with the parts that a run has of it. */
export const requiredIn = (limits: readonly Limit[], [first]: readonly Replication[]): Judged[] =>
  first === undefined ? [] : judgedBudgetsOf(limits, first).filter(({ limit }) => limit.severity === "error");

/** Judges by the estimates of the runs so far, without intervals. That steers a search, and proves nothing. */
export function screen(required: readonly Judged[], runs: readonly Replication[]): Judgement {
  const open = required
    .map((goal) => ({ ...goal, excess: excessOf(goal, runs) }))
    .filter(({ excess }) => !(excess.plain <= 0));
  if (open.length === 0) return { state: "met", goals: [], runs };
  const all = open.map((goal) => ({ ...goal, figures: budgetFigures(runs, goal.id) }));
  const missed = all.filter(({ figures, limit }) => figures.some((figure) => isMissed(figure, limit)));
  if (missed.length > 0) return { state: "missed", goals: missed.map(({ id }) => id), runs };
  if (runs.some(({ complete }) => !complete) || all.some(({ figures }) => unsettledIn(figures)))
    return { state: "overloaded", goals: [], runs };
  const beyond = all.filter(({ excess }) => isExcessKnown(excess));
  const [state, goals] = beyond.length > 0 ? (["undecided", beyond] as const) : (["untested", all] as const);
  return { state, goals: goals.map(({ id }) => id), runs };
}

/** The verdicts on the required goals if a check had this many runs like these. A forecast may end a search, but never prove it. */
export function forecast(limits: readonly Limit[], runs: readonly Replication[], seeds: number): Verdict[] {
  const decision = new Decision(limits);
  decision.see(Array.from({ length: seeds }, (_, i) => runs[i % runs.length] as Replication));
  return decision.all.filter(isRequired);
}

const isRequired = ({ severity }: Verdict): boolean => severity === "error";
export const hasRetries = ({ isRetrying, mayRetry }: Replication): boolean => Boolean(isRetrying || mayRetry);
const isOpen = ({ verdict }: Verdict): boolean => verdict !== "pass";

/** A miss ends a check after any of these numbers of seeds, which come before its first look. */
const EARLY = [1, 2];
const USUAL_SEEDS = Math.max(...LOOKS);

interface CheckTerms {
  /** The check gives up once this many runs like those so far would not pass. By default 20, or 40 for short runs: a search makes many checks. */
  readonly seedsMax?: number;
  /** A pass needs this many seeds even if `hongbao check` takes fewer: where a figure leaps, a few may miss that it does. */
  readonly seedsMin?: number;
  /** Whether the first look that passes is enough. It never is with retries, which may bring a system down with a few seeds only. */
  readonly isProvisional?: boolean;
  /** Runs with fewer events are short, and get more seeds. By default as in `hongbao check`. */
  readonly shortEvents?: number;
}

/**
 * Goals are met if `hongbao check` passes them, with its own seeds and its own statistics.
 *
 * @param runsOf returns at least the first runs of this number; undefined if they are not allowed
 * @returns undefined if the runs that a verdict needs are not allowed
 */
export async function check(
  limits: readonly Limit[],
  runsOf: (seeds: number) => Promise<readonly Replication[] | undefined>,
  { seedsMax, seedsMin = 0, isProvisional = false, shortEvents = SHORT_EVENTS }: CheckTerms = {},
): Promise<Judgement | undefined> {
  const decision = new Decision(limits);
  for (const seeds of [...EARLY, ...LOOKS, FURTHER_LOOK]) {
    const runs = await runsOf(seeds);
    if (runs === undefined) return undefined;
    const required = requiredIn(limits, runs);
    const seen = screen(required, runs);
    if (seen.state === "missed" || seen.state === "overloaded") return seen;
    if (EARLY.includes(seeds)) continue;
    if (seen.state === "undecided") return seen;
    decision.see(runs.slice(0, seeds));
    const verdicts = seeds <= seedsMin ? forecast(limits, runs, seeds) : decision.all.filter(isRequired);
    const open = verdicts.filter(isOpen);
    const isShort = runs.some(({ events }) => events < shortEvents);
    if (open.length === 0) {
      const isFinal =
        seeds >= USUAL_SEEDS ||
        !isShort ||
        (isProvisional && !runs.some(hasRetries)) ||
        !verdicts.some(({ max }) => needsAllSeeds(runs, max));
      if (isFinal && seeds >= seedsMin) return { ...seen, state: required.length > 0 ? "met" : "untested" };
      continue;
    }
    const most = seedsMax ?? ((runs[0]?.events ?? 0) < shortEvents ? FURTHER_LOOK : USUAL_SEEDS);
    if (seeds >= most || decision.wanted === undefined || forecast(limits, runs, most).some(isOpen))
      return { state: stateOf(open, required, runs), goals: open.map(({ id }) => id), runs };
  }
  return undefined;
}

/** The state of goals that a check leaves open. */
function stateOf(
  open: readonly Verdict[],
  required: readonly Judged[],
  runs: readonly Replication[],
): GoalsState {
  const goals = required.filter(({ id }) => open.some((verdict) => verdict.id === id));
  if (goals.some(({ id, limit }) => budgetFigures(runs, id).some((figure) => isMissed(figure, limit))))
    return "missed";
  return open.every(({ verdict }) => verdict === "no data") ? "untested" : "undecided";
}
