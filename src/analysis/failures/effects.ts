import { groups, max, range, sum } from "d3-array";
import { BAR_MS, type FailureRow, judgedGoals } from "../../result/ask/failures.ts";
import { partWindowAt } from "../../result/derived/last-window.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import type { Result, Step, TimelineEvent } from "../../result/result.ts";
import { mergedAssumptions } from "../../result/schema/verdict-assumption.ts";
import type { Span } from "../../result/span.ts";
import { usedSteps } from "../../result/steps.ts";
import { isOfClosedClients } from "../../scenario/parts/traffic.ts";
import { isAmong, type Reach } from "../../scenario/reasoning/failures/reach.ts";
import { partsInUse } from "../../scenario/reasoning/tested/parts-in-use.ts";
import { assumedRemoteData } from "../../scenario/reasoning/tested/remote-data.ts";
import type { FailureExperiment } from "../experiment/failure.ts";
import {
  beyondChance,
  inBooks,
  lostRecords,
  moreLost,
  outcomesIn,
  REQUESTS_MIN,
  unsentShare,
} from "../experiment/losses.ts";
import type { FinishedRun } from "../experiment/runs.ts";
import { windowsOf } from "../experiment/timing.ts";
import {
  assumptionsOfFailure,
  counterId,
  goalsThat,
  isMissed,
  isUndecided,
  tooQuietFor,
} from "../experiment/window-budgets.ts";
import { type BrokenRuns, lastingErrorRate, retriesOutlast } from "./lasting-errors.ts";
import { withNeeds } from "./needs.ts";
import { observationsOf } from "./observations.ts";
import { effectsOnGoals } from "./provoked.ts";

export type Effects = Pick<
  FailureRow,
  | "steps"
  | "retriesOutlast"
  | "hasSpare"
  | "lostRequests"
  | "lostOutside"
  | "overloaded"
  | "strip"
  | "lossesEndMs"
  | "reactions"
  | "data"
  | "assumes"
  | "rtoMs"
  | "lostWrites"
  | "limitedWrites"
  | "exposed"
  | "exposedWithinLimits"
  | "provoked"
  | "observed"
  | "budgets"
  | "missed"
  | "undecided"
  | "tooQuiet"
>;

/** The last requests of a run fare better, because none follow them. The strip leaves out this time [ms]. */
const ENDING_MS = 10_000;
/** A bar counts as a loss from this share on. */
const BAR_MIN = 0.005;

/**
 * What a failure changed: the difference between its run and the baseline, which is the same run without faults. Differences that chance
 * explains count as none. The schema of `FailureRow` describes each member.
 */
export function effectsOf(
  experiment: FailureExperiment,
  runs: BrokenRuns,
  baseline: FinishedRun,
  reach: ReadonlyMap<string, Reach>,
): Effects {
  const { timing, broken } = experiment;
  const { result } = runs.repaired;
  const { during, settled } = windowsOf(timing);
  const steps = usedSteps(baseline.result);
  const stepEffects = steps.map((step) => effectsOnStep(experiment, runs, baseline, step));
  const strip = stripOf(experiment, runs.repaired, baseline, steps);
  const increaseOf = increaseBetween(baseline.result, result);

  // With little traffic, each bar has so few errors that chance may explain them. Errors that last until the repair end no earlier than that.
  const earliestEndMs = stepEffects.some((step) => step.settled > 0) ? timing.forMs : 0;
  const endMs = lossesEndMs(strip.lost);
  const goals = result.goals ?? [];
  const baselineGoals = baseline.result.goals;
  const tooQuiet = tooQuietFor(goals, baselineGoals ?? []);
  const assumptions = mergedAssumptions([
    assumptionsOfFailure(goals, baselineGoals ?? []),
    { assumes: assumedRemoteData(partsInUse(broken.scenario)) },
  ]);
  return {
    ...withNeeds(stepEffects, experiment, runs, baseline, reach),
    ...(retriesOutlast(result, steps, timing) && { retriesOutlast: true }),
    lostRequests: increaseOf((run) => unansweredRequests(run).value),
    strip,
    lossesEndMs: endMs === null ? null : Math.max(endMs, earliestEndMs),
    reactions: reactionsOf(result, baseline.result, during),
    data: effectsOnData(result, baseline.result),
    ...assumptions,
    ...observationsOf(result, baseline.result, settled),
    rtoMs: longestTimeWithoutWritesMs(result),
    lostWrites: increaseOf(lostWritesOf),
    ...effectsOnGoals(experiment, result),
    missed: goalsThat(isMissed, goals, baselineGoals),
    undecided: goalsThat(isUndecided, goals, baselineGoals),
    ...(judgedGoals(tooQuiet).length > 0 && { tooQuiet }),
  };
}

/** Returns a function that says by how much the failure has raised a count. */
function increaseBetween(baseline: Result, result: Result) {
  return (countOf: (run: Result) => number) =>
    beyondChance(countOf(result), countOf(baseline), result.scale.k);
}

/** The error rates of a request type in each window, and how degraded or slow its responses were. */
function effectsOnStep(experiment: FailureExperiment, runs: BrokenRuns, baseline: FinishedRun, step: Step) {
  const { repaired } = runs;
  const { during, after } = windowsOf(experiment.timing);
  const errorRate = addedErrorRate(experiment, baseline, step, "any");
  const errorOrDegradedRate = addedErrorRate(experiment, baseline, step, "full");
  return {
    step,
    during: errorRate(repaired, during),
    settled: lastingErrorRate(runs, step, experiment.timing, errorRate),
    after: errorRate(repaired, after),
    degraded: Math.max(0, errorOrDegradedRate(repaired, during) - errorRate(repaired, during)),
    slowP99Ms: slowP99Ms(repaired.result, baseline.result, step, during),
  };
}

/**
 * Returns a function that gives the error rate of a request type in a period of a run, beyond that of the baseline.
 *
 * @param goodResponses with "full", a degraded response counts as an error, too
 */
function addedErrorRate(
  { timing, broken }: FailureExperiment,
  baseline: FinishedRun,
  step: Step,
  goodResponses: "any" | "full",
) {
  const counter = counterId(goodResponses, step);
  const repairMs = windowsOf(timing).during.toMs;
  return (run: FinishedRun, span: Span): number => {
    const counts = outcomesIn(run, counter, span);
    const baselineCounts = outcomesIn(baseline, counter, span);
    // A blocked closed-loop client sends no more requests, and these count as errors. During the failure, fewer requests may only mean
    // slower responses, so they count only if none is sent at all.
    const unsent = isOfClosedClients(broken.scenario, step) ? unsentShare(counts, baselineCounts) : 0;
    const countsUnsent = unsent === 1 || span.fromMs >= repairMs;
    return Math.max(moreLost(counts, baselineCounts), countsUnsent ? unsent : 0);
  };
}

/** The bars of the failure's chart: the highest error rate of any request type, and the number of overdue messages. */
function stripOf(
  experiment: FailureExperiment,
  run: FinishedRun,
  baseline: FinishedRun,
  steps: readonly Step[],
): Effects["strip"] {
  const { whole } = windowsOf(experiment.timing);
  const bars = range(whole.fromMs, whole.toMs - ENDING_MS, BAR_MS).map((fromMs) => ({
    fromMs,
    toMs: fromMs + BAR_MS,
  }));
  const errorRates = steps.map((step) => addedErrorRate(experiment, baseline, step, "any"));
  const increaseOf = increaseBetween(baseline.result, run.result);
  return {
    lost: bars.map((bar) => max(errorRates, (errorRate) => errorRate(run, bar)) ?? 0),
    overdue: bars.map((bar) => increaseOf((result) => overdueAt(result, bar.fromMs))),
  };
}

function effectsOnData(result: Result, baseline: Result): Effects["data"] {
  const increaseOf = increaseBetween(baseline, result);
  return {
    lost: increaseOf((run) => lostWritesOf(run) + inBooks(run, lostRecords)),
    missing: increaseOf((run) => inBooks(run, (book) => Math.max(0, book.missing - lostRecords(book)))),
    late: increaseOf((run) => inBooks(run, ({ late }) => late)),
    stale: increaseOf(({ series }) => sum(series.parts.staleness?.all?.oldReads ?? [])),
  };
}

function longestTimeWithoutWritesMs({ databases = {}, setDatabases = {} }: Result): number | null {
  const allDatabases = [...Object.values(databases), ...Object.values(setDatabases)];
  return max(allDatabases, ({ rtoMs }) => rtoMs ?? undefined) ?? null;
}

/** Whether enough requests load the component while its spare is judged. Health checks may use a component that no request does. */
export function hasRequests(
  { failure, timing }: FailureExperiment,
  baseline: FinishedRun,
  reach: ReadonlyMap<string, Reach>,
): boolean {
  const counts = [...reach]
    .filter(([, { loads }]) => isAmong(failure, loads))
    .map(([step]) => outcomesIn(baseline, counterId("any", step), windowsOf(timing).settled).all);
  return counts.length === 0 || sum(counts) >= REQUESTS_MIN;
}

/** The end of the last bar with losses; null if that is the last bar. A single bar after a good one counts only if there is no other. */
export function lossesEndMs(lost: readonly number[]): number | null {
  const isBad = (bar: number) => (lost[bar] ?? 0) >= BAR_MIN;
  const last = lost.findLastIndex((_, bar) => isBad(bar) && (bar === 0 || isBad(bar - 1)));
  if (last === lost.length - 1) return null;
  const endingBar = last >= 0 ? last : lost.findIndex((_, bar) => isBad(bar));
  return BAR_MS * (1 + endingBar);
}

const overdueAt = (result: Result, ms: number): number =>
  sum(
    Object.values(result.series.parts.books ?? {}),
    ({ overdueCount }) => overdueCount?.[partWindowAt(result, ms)],
  );

const lostWritesOf = ({ staleness }: Result): number => staleness.lostWrites ?? 0;

/** Responses are much slower if a quantile takes twice as long as in the baseline, plus `byMs`, in a window with enough responses for it. */
const SLOWER = [
  { metric: "clientP50Ms", responsesMin: 5, byMs: 100 },
  { metric: "clientP99Ms", responsesMin: 150, byMs: 500 },
];

/** The p99 latency of the worst window; null unless responses are much slower than in the baseline. */
function slowP99Ms(result: Result, baseline: Result, step: Step, { fromMs, toMs }: Span): number | null {
  const worstMs = (run: Result, metric: string, responsesMin: number) => {
    const latency = run.series.latency[step];
    const windows = range(partWindowAt(run, fromMs), partWindowAt(run, toMs));
    const busyWindows = windows.filter(
      (window) => (latency.answered?.[window] ?? 0) >= responsesMin * run.scale.k,
    );
    return max(busyWindows, (window) => latency[metric]?.[window] ?? undefined);
  };
  const isSlower = SLOWER.some(({ metric, responsesMin, byMs }) => {
    const usualMs = worstMs(baseline, metric, responsesMin);
    return usualMs !== undefined && (worstMs(result, metric, responsesMin) ?? 0) > 2 * usualMs + byMs;
  });
  return isSlower ? (worstMs(result, "clientP99Ms", 1) ?? null) : null;
}

type Reaction = Effects["reactions"][number];

const REACTION_OF: Readonly<Partial<Record<TimelineEvent["kind"], Reaction["kind"]>>> = {
  mask: "masked",
  switch: "rerouted",
  failover: "failover",
  rung: "degraded",
  breaker: "breaker",
  scale: "scaled",
};

/** The first reaction of each kind during the failure, unless the baseline has it, too. */
function reactionsOf(result: Result, baseline: Result, { fromMs, toMs }: Span): Reaction[] {
  const keyOf = ({ kind, part, rung }: TimelineEvent) => `${kind} ${part} ${rung}`;
  const baselineKeys = new Set(baseline.timeline.filter(({ atMs }) => atMs < toMs).map(keyOf));
  const reactions: Reaction[] = [];
  for (const event of result.timeline) {
    const kind = REACTION_OF[event.kind];
    // A failover counts when it is complete.
    const atMs = kind === "failover" ? (event.untilMs ?? event.atMs) : event.atMs;
    const isReaction = event.state !== "back" && event.to !== null && !baselineKeys.has(keyOf(event));
    if (kind === undefined || !isReaction || atMs < fromMs || atMs >= toMs) continue;
    const afterMs = Math.round(atMs - fromMs);
    const isOfSet = Object.hasOwn(result.series.parts.sets ?? {}, event.part);
    if (kind === "masked") reactions.push({ kind, of: isOfSet ? "set" : "server", afterMs });
    else reactions.push({ kind, afterMs });
  }
  reactions.sort((a, b) => a.afterMs - b.afterMs);
  return groups(reactions, ({ kind, of }) => `${kind} ${of}`).flatMap(([, ofKind]) => ofKind.slice(0, 1));
}
