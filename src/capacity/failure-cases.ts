import { greatest, groups, sum } from "d3-array";
import { windowOf } from "../ask/base-run.ts";
import { timingOf } from "../ask/failures/timing.ts";
import { addedGoals, USUAL_GOAL } from "../ask/goals.ts";
import type { Overrides } from "../ask/overrides.ts";
import type { Window } from "../execute/task.ts";
import type { Span } from "../result/span.ts";
import { budgetSpan, isMisfit } from "../scenario/budgets/budget-span.ts";
import { flowText } from "../scenario/edit/flow-text.ts";
import { allFailures, type Failure, failuresNamed, faultsAt } from "../scenario/failures/catalogue.ts";
import { likenessOfRegion } from "../scenario/failures/place-parts.ts";
import { requiredFailures } from "../scenario/failures/required.ts";
import { activeFaults } from "../scenario/names.ts";
import { budgetsSchema } from "../scenario/parts/budgets.ts";
import { faultsSchema } from "../scenario/parts/faults.ts";
import { coarsestScale } from "../scenario/scale-notes.ts";
import type { Budget, Scenario } from "../scenario/scenario.ts";
import { lostServers } from "./lost-servers.ts";
import { endOfPeak, JUDGED_MIN_MS, peakOf, simulatedMs } from "./peak.ts";

/** A failure that strikes shortly before the peak, and is not repaired. It replaces the scenario's own faults. */
export interface FailureCase {
  readonly id: string;
  readonly label: string;
  readonly failure: Failure;
  /** The campus, if that is what fails. */
  readonly campus?: string;
  /** Whether `failures.survive` names it. */
  readonly isRequired: boolean;
  /** The fault, and the period of each goal. */
  readonly sets: Overrides;
  readonly atMs: number;
  /** Goals count from the peak on, when the spare should have taken over. */
  readonly judgedFromMs: number;
  /** Required goals that are left out, because they are about another fault or another time. */
  readonly unjudged: readonly string[];
  /** The scale 1/k that it needs. A single server needs 1/1. */
  readonly k: number;
  /** That scale, and the part of the run that is enough to judge it. */
  readonly window: Required<Window>;
}

/** A failure of an empty system would strand no request, so the system runs for this time before it [ms]. */
const LEAD_MS = 10_000;

/** The failures that must be survived; without any, the loss of each region's largest campus, or else of one server of each service. */
export function failureCases(scenario: Scenario, window: Window): FailureCase[] {
  const required = requiredFailures(scenario).flatMap(({ failure, rule, accepted }) =>
    rule === "survive" && !accepted ? failure : [],
  );
  if (required.length > 0) return casesOf(scenario, window, required, true);
  const all = allFailures(scenario);
  const campuses = largestCampuses(scenario, all);
  return casesOf(
    scenario,
    window,
    campuses.length > 0 ? campuses : failuresNamed(all, "server/*/down"),
    false,
  );
}

/** The loss of the largest campus; undefined unless the file describes several. */
export const campusCase = (scenario: Scenario, window: Window): FailureCase | undefined =>
  casesOf(scenario, window, largestCampuses(scenario, allFailures(scenario)), false)[0];

/** The campus with most servers in each region, and of like regions only in the first. The campus with most users comes first. */
function largestCampuses(scenario: Scenario, all: readonly Failure[]): Failure[] {
  const losses = all.filter(
    ({ group, mode, isAssumed }) => group === "campus" && mode === "down" && !isAssumed,
  );
  if (losses.length < 2) return [];
  const serversOf = (loss: Failure) => sum(lostServers(scenario, loss), ({ lost }) => lost);
  return groups(scenario.regions, (_, region) => likenessOfRegion(scenario, region))
    .flatMap(([, alike]) => alike.slice(0, 1))
    .sort((a, b) => b.users / b.campuses.length - a.users / a.campuses.length)
    .flatMap(
      ({ campuses }) =>
        greatest(
          losses.filter(({ part }) => campuses.includes(part)),
          serversOf,
        ) ?? [],
    );
}

function casesOf(
  scenario: Scenario,
  given: Window,
  failures: readonly Failure[],
  isRequired: boolean,
): FailureCase[] {
  const whole = windowOf(scenario, given);
  const peak = peakOf(scenario, whole);
  // A peak at the start of the run leaves a spare less time, because the peak must be judged in any case.
  const latestMs = Math.max((peak.fromMs + peak.toMs) / 2, peak.toMs - JUDGED_MIN_MS);
  return failures.map((failure) => {
    const { withinMs } = timingOf(failure, peak.fromMs, scenario.failures?.within);
    const wantedMs = Math.max(peak.fromMs, whole.fromMs + LEAD_MS + withinMs);
    const judgedFromMs = 1000 * Math.floor(Math.min(wantedMs, latestMs) / 1000);
    const atMs = Math.max(whole.fromMs, judgedFromMs - withinMs);
    const faults = faultsAt(failure, momentText(atMs));
    const k = Math.min(whole.k, coarsestScale({ ...scenario, faults: faultsSchema.parse(faults) }));
    const early = { ...whole, k, toMs: endOfPeak(peak, judgedFromMs, { ...whole, k }) };
    const late = { ...early, fromMs: Math.max(whole.fromMs, Math.min(peak.rush.fromMs, atMs - LEAD_MS)) };
    const window = simulatedMs(scenario, late) < simulatedMs(scenario, early) ? late : early;
    const { sets, unjudged } = goalsIn(scenario, { fromMs: judgedFromMs, toMs: window.toMs });
    return {
      id: failure.id,
      label: `${failure.title} ${failure.modeLabel}`,
      ...(failure.group === "campus" && { campus: failure.part }),
      sets: [`faults=${flowText(faults)}`, ...withoutReactions(scenario), ...sets],
      ...{ failure, isRequired, atMs, judgedFromMs, unjudged, k, window },
    };
  });
}

const momentText = (ms: number): string => `${ms / 1000}s`;

/** Actions after the scenario's first fault may be reactions to it, so they are left out with it. */
function withoutReactions(scenario: Scenario): Overrides {
  const firstMs = Math.min(...activeFaults(scenario).map(({ at }) => at));
  return scenario.actions.flatMap(({ at }, i) => (at >= firstMs ? `actions.${i}.off=true` : []));
}

/** The figures that can be limited to a period. The others cover the whole run. */
const TIMED: readonly string[] = budgetsSchema
  .unwrap()
  .element.options.flatMap(({ shape }) => ("when" in shape ? shape.figure.options : []));

/** Limits the goals to a period. If that leaves no goal for the answered requests, nearly all of them must be answered in it. */
function goalsIn(scenario: Scenario, judged: Span): Pick<FailureCase, "sets" | "unjudged"> {
  const usual = { ...USUAL_GOAL, id: "answered-after-failure", when: { from: momentText(judged.fromMs) } };
  const all = scenario.budgets
    .filter((budget) => !addedGoals(scenario).includes(budget))
    .map((budget) => ({ ...budget, period: periodOverrides(budget, scenario, judged) }));
  const required = all.filter(({ severity, max, min }) => severity === "error" && (max ?? min) !== undefined);
  if (required.length === 0) return { sets: [`budgets=${flowText([usual])}`], unjudged: [] };
  const unjudged = required.flatMap(({ id, period }) => (period === undefined ? id : []));
  const isCovered = required.some(({ figure, period }) => figure === usual.figure && period !== undefined);
  // An override cannot add to a list, so the usual goal takes the place of a goal that is left out.
  const replacementOf = (id: string) => (id === unjudged[0] && !isCovered ? flowText(usual) : "null");
  return { sets: all.flatMap(({ id, period }) => period ?? `budgets.${id}=${replacementOf(id)}`), unjudged };
}

/** Undefined for a budget that says nothing about the period. */
function periodOverrides(budget: Budget, scenario: Scenario, judged: Span): Overrides | undefined {
  const when = "when" in budget ? budget.when : undefined;
  const fault = "fault" in budget ? budget.fault : (when?.during ?? when?.after);
  if (fault !== undefined || budget.figure === "recovery") return undefined;
  if (budget.severity === "off" || !TIMED.includes(budget.figure)) return [];
  const own = budgetSpan(when, scenario);
  if (isMisfit(own) || own.toMs <= judged.fromMs || own.fromMs >= judged.toMs) return undefined;
  const from = momentText(Math.max(own.fromMs, judged.fromMs));
  return [`budgets.${budget.id}.when=${flowText({ from, ...(when && { to: momentText(own.toMs) }) })}`];
}
