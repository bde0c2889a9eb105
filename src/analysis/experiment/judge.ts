/** Chooses the seeds of a search, and says whether they meet its goals. `survival.ts` does so for a component that stays broken. */

import type { GOAL_STATES } from "../../result/ask/failures.ts";
import type { Replication } from "../../result/figures/figure.ts";
import { unsettledIn } from "../../result/figures/unsettled.ts";
import { isMissed } from "../../run/budgets.ts";
import type { Verdict } from "../check/check-report.ts";
import { Decision, mayCollapseByRetries, needsAllSeeds, SHORT_EVENTS } from "../check/decide.ts";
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

/** The goals that have to be met, one for each component or region that a budget covers. */
export const requiredIn = (limits: readonly Limit[], [first]: readonly Replication[]): Judged[] =>
  first === undefined ? [] : judgedBudgetsOf(limits, first).filter(({ limit }) => limit.severity === "error");

/** Judges by the estimates of the runs so far, without intervals. That steers a search, and proves nothing. */
export function screen(required: readonly Judged[], runs: readonly Replication[]): Judgement {
  const unmet = required
    .map((goal) => ({ ...goal, excess: excessOf(goal, runs) }))
    .filter(({ excess }) => !(excess.plain <= 0));
  if (unmet.length === 0) return { state: "met", goals: [], runs };
  const missed = unmet.filter((goal) => isMissedInAnyRun(goal, runs));
  if (missed.length > 0) return { state: "missed", goals: idsOf(missed), runs };
  const isStillGrowing = unmet.some(({ id }) => unsettledIn(budgetFigures(runs, id)));
  if (isStillGrowing || runs.some(({ complete }) => !complete))
    return { state: "overloaded", goals: [], runs };
  const beyondLimit = unmet.filter(({ excess }) => isExcessKnown(excess));
  if (beyondLimit.length > 0) return { state: "undecided", goals: idsOf(beyondLimit), runs };
  return { state: "untested", goals: idsOf(unmet), runs };
}

const isMissedInAnyRun = ({ id, limit }: Judged, runs: readonly Replication[]): boolean =>
  budgetFigures(runs, id).some((figure) => isMissed(figure, limit));

const idsOf = (goals: readonly { id: string }[]): string[] => goals.map(({ id }) => id);

/** The verdicts on the required goals if a check had this many runs like these. A forecast may end a search, but never prove it. */
export function forecast(limits: readonly Limit[], runs: readonly Replication[], seeds: number): Verdict[] {
  const decision = new Decision(limits);
  decision.see(Array.from({ length: seeds }, (_, i) => runs[i % runs.length] as Replication));
  return decision.all.filter(isRequired);
}

const isRequired = ({ severity }: Verdict): boolean => severity === "error";
const isOpen = ({ verdict }: Verdict): boolean => verdict !== "pass";

/** A *look* is a number of seeds after which a check tries to decide. These numbers come before the first look, and can only show a miss. */
const EARLY = [1, 2];
const USUAL_SEEDS = Math.max(...LOOKS);

interface CheckTerms {
  /** The check gives up once this many runs like those so far would not pass. By default 20, or 40 for short runs: a search makes many checks. */
  readonly seedsMax?: number;
  /** A pass needs this many seeds even if `hongbao check` takes fewer. A few seeds may all fail to show that a metric sometimes leaps. */
  readonly seedsMin?: number;
  /** Whether the first look that passes is enough. It never is with retries, which may bring a system down with a few seeds only. */
  readonly isProvisional?: boolean;
  /** Runs with fewer events are short, and get more seeds. By default as in `hongbao check`. */
  readonly shortEvents?: number;
}

/**
 * Goals are met if `hongbao check` passes them, with its own seeds and its own statistics. Seeds are added look by look. Unlike that command,
 * this function gives up as soon as a pass is out of reach.
 *
 * @param runsOf returns at least the first runs of this number; undefined if they are not allowed
 * @returns undefined if the runs that a verdict needs are not allowed
 */
export async function check(
  limits: readonly Limit[],
  runsOf: (seeds: number) => Promise<readonly Replication[] | undefined>,
  terms: CheckTerms = {},
): Promise<Judgement | undefined> {
  const { seedsMin = 0, shortEvents = SHORT_EVENTS } = terms;
  const decision = new Decision(limits);
  for (const seeds of [...EARLY, ...LOOKS, FURTHER_LOOK]) {
    const runs = await runsOf(seeds);
    if (runs === undefined) return undefined;
    const required = requiredIn(limits, runs);
    const screened = screen(required, runs);
    if (screened.state === "missed" || screened.state === "overloaded") return screened;
    if (EARLY.includes(seeds)) continue;
    if (screened.state === "undecided") return screened;

    decision.see(runs.slice(0, seeds));
    // A decision keeps an early pass. Until there are `seedsMin` seeds, a new decision judges them afresh.
    const verdicts = seeds <= seedsMin ? forecast(limits, runs, seeds) : decision.all.filter(isRequired);
    const open = verdicts.filter(isOpen);
    if (open.length === 0) {
      if (!isFinalPass(seeds, runs, verdicts, terms)) continue;
      return { ...screened, state: required.length > 0 ? "met" : "untested" };
    }

    const isFirstRunShort = (runs[0]?.events ?? 0) < shortEvents;
    const seedsMax = terms.seedsMax ?? (isFirstRunShort ? FURTHER_LOOK : USUAL_SEEDS);
    const mayStillPass =
      seeds < seedsMax && decision.wanted !== undefined && !forecast(limits, runs, seedsMax).some(isOpen);
    if (!mayStillPass) return { state: stateOf(open, required, runs), goals: idsOf(open), runs };
  }
  return undefined;
}

/** Whether a pass with this many seeds ends the check. Short runs are cheap, so they go on if a rare bad seed could still miss a goal. */
function isFinalPass(
  seeds: number,
  runs: readonly Replication[],
  verdicts: readonly Verdict[],
  { seedsMin = 0, isProvisional = false, shortEvents = SHORT_EVENTS }: CheckTerms,
): boolean {
  if (seeds < seedsMin) return false;
  const hasShortRun = runs.some(({ events }) => events < shortEvents);
  if (seeds >= USUAL_SEEDS || !hasShortRun) return true;
  if (isProvisional && !runs.some(mayCollapseByRetries)) return true;
  return !verdicts.some((pass) => needsAllSeeds(runs, pass));
}

/** The state of goals that a check leaves open. */
function stateOf(
  open: readonly Verdict[],
  required: readonly Judged[],
  runs: readonly Replication[],
): GoalsState {
  const openGoals = required.filter(({ id }) => open.some((verdict) => verdict.id === id));
  if (openGoals.some((goal) => isMissedInAnyRun(goal, runs))) return "missed";
  return open.every(({ verdict }) => verdict === "no data") ? "untested" : "undecided";
}
