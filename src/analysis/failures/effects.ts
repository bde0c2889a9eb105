import { groups, max, range, sum } from "d3-array";
import { BAR_MS, type FailureRow, judgedGoals } from "../../result/ask/failures.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import { isOfPromotion } from "../../result/parts/needs.ts";
import type { Result, Step, TimelineEvent } from "../../result/result.ts";
import { mergedAssumptions } from "../../result/schema/verdict-assumption.ts";
import type { Span } from "../../result/span.ts";
import { stepsOf } from "../../result/steps.ts";
import { isAmong, type Reach } from "../../scenario/failures/reach.ts";
import { isOfClosedClients } from "../../scenario/parts/traffic.ts";
import { partsInUse } from "../../scenario/tested/parts-in-use.ts";
import { assumedRemoteData } from "../../scenario/tested/remote-data.ts";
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
  | "assumed"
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

export const stepsWithTraffic = (result: Result): Step[] =>
  stepsOf(result).filter((step) => result.totals[step].offered > 0);

/** What a failure changed: the difference between its run and the run without faults. */
export function effectsOf(
  experiment: FailureExperiment,
  runs: BrokenRuns,
  baseline: FinishedRun,
  reach: ReadonlyMap<string, Reach>,
): Effects {
  const { timing, broken } = experiment;
  const { result } = runs.repaired;
  const { result: usual } = baseline;
  const { during, settled, after, whole } = windowsOf(timing);
  const steps = stepsWithTraffic(usual);
  const lostInRun = (run: FinishedRun, span: Span, step: string, answers: "any" | "full" = "any") => {
    const counter = counterId(answers, step);
    const now = outcomesIn(run, counter, span);
    const before = outcomesIn(baseline, counter, span);
    const unsent = isOfClosedClients(broken.scenario, step) ? unsentShare(now, before) : 0;
    // During the failure, fewer requests may only mean slower answers.
    return Math.max(moreLost(now, before), unsent === 1 || span.fromMs >= during.toMs ? unsent : 0);
  };
  const lostIn = (span: Span, step: string) => lostInRun(runs.repaired, span, step);
  const more = (countOf: (of: Result) => number) =>
    beyondChance(countOf(result), countOf(usual), result.scale.k);
  const bars = range(whole.fromMs, whole.toMs - ENDING_MS, BAR_MS).map((ms) => ({
    fromMs: ms,
    toMs: ms + BAR_MS,
  }));
  const lost = bars.map((bar) => max(steps, (step) => lostIn(bar, step)) ?? 0);
  const assumed = (result.needs ?? []).filter(isOfPromotion).map(({ key }) => key);
  const tooQuiet = tooQuietFor(result.goals ?? [], usual.goals ?? []);
  const losses = steps.map((step) => ({
    step,
    during: lostIn(during, step),
    settled: lastingErrorRate(runs, step, timing, (run, span) => lostInRun(run, span, step)),
    after: lostIn(after, step),
    degraded: Math.max(0, lostInRun(runs.repaired, during, step, "full") - lostIn(during, step)),
    slowP99Ms: slowP99Ms(result, usual, step, during),
  }));
  // With little traffic, chance may explain each bar of errors that last until the repair.
  const lastingMs = losses.some((loss) => loss.settled > 0) ? timing.forMs : 0;
  const endMs = lossesEndMs(lost);
  return {
    ...withNeeds(losses, experiment, runs, baseline, reach),
    ...(retriesOutlast(result, steps, timing) && { retriesOutlast: true }),
    lostRequests: more((of) => unansweredRequests(of).value),
    strip: { lost, overdue: bars.map((bar) => more((of) => overdueAt(of, bar.fromMs))) },
    lossesEndMs: endMs === null ? null : Math.max(endMs, lastingMs),
    reactions: reactionsOf(result, usual, during),
    data: {
      lost: more((of) => lostWritesOf(of) + inBooks(of, lostRecords)),
      missing: more((of) => inBooks(of, (book) => Math.max(0, book.missing - lostRecords(book)))),
      late: more((of) => inBooks(of, ({ late }) => late)),
      stale: more(({ series }) => sum(series.parts.staleness?.all?.oldReads ?? [])),
    },
    ...(assumed.length > 0 && { assumed }),
    ...mergedAssumptions([
      assumptionsOfFailure(result.goals ?? [], usual.goals ?? []),
      { assumes: assumedRemoteData(partsInUse(broken.scenario)) },
    ]),
    ...observationsOf(result, usual, settled),
    rtoMs:
      max(
        [...Object.values(result.databases ?? {}), ...Object.values(result.setDatabases ?? {})],
        ({ rtoMs }) => rtoMs ?? undefined,
      ) ?? null,
    lostWrites: more(lostWritesOf),
    ...effectsOnGoals(experiment, result),
    missed: goalsThat(isMissed, result.goals ?? [], usual.goals),
    undecided: goalsThat(isUndecided, result.goals ?? [], usual.goals),
    ...(judgedGoals(tooQuiet).length > 0 && { tooQuiet }),
  };
}

/** Whether enough requests load the part while its spare is judged. Health checks may use a part that no request does. */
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
  return BAR_MS * (1 + (last >= 0 ? last : lost.findIndex((_, bar) => isBad(bar))));
}

const windowAt = ({ series }: Result, ms: number): number =>
  Math.floor((ms - series.fromMs) / series.partWindowMs);

const overdueAt = (result: Result, ms: number): number =>
  sum(
    Object.values(result.series.parts.books ?? {}),
    ({ overdueCount }) => overdueCount?.[windowAt(result, ms)],
  );

const lostWritesOf = ({ staleness }: Result): number => staleness.lostWrites ?? 0;

/** Answers are much slower if a quantile is twice as long as usual and this much longer, in a window with enough answers for it. */
const SLOWER = [
  { metric: "clientP50Ms", answers: 5, byMs: 100 },
  { metric: "clientP99Ms", answers: 150, byMs: 500 },
];

function slowP99Ms(result: Result, usual: Result, step: Step, { fromMs, toMs }: Span): number | null {
  const worst = (of: Result, metric: string, answers: number) => {
    const latency = of.series.latency[step];
    return max(range(windowAt(of, fromMs), windowAt(of, toMs)), (window) =>
      (latency.answered?.[window] ?? 0) >= answers * of.scale.k
        ? (latency[metric]?.[window] ?? undefined)
        : undefined,
    );
  };
  const isSlower = SLOWER.some(
    ({ metric, answers, byMs }) =>
      (worst(result, metric, answers) ?? 0) >
      2 * (worst(usual, metric, answers) ?? Number.POSITIVE_INFINITY) + byMs,
  );
  return isSlower ? (worst(result, "clientP99Ms", 1) ?? null) : null;
}

const REACTION_OF: Readonly<Partial<Record<TimelineEvent["kind"], Effects["reactions"][number]["kind"]>>> = {
  mask: "masked",
  switch: "rerouted",
  failover: "failover",
  rung: "degraded",
  breaker: "breaker",
  scale: "scaled",
};

/** The first reaction of each kind during the failure, unless the baseline has it, too. */
function reactionsOf(result: Result, usual: Result, { fromMs, toMs }: Span): Effects["reactions"] {
  const keyOf = ({ kind, part, rung }: TimelineEvent) => `${kind} ${part} ${rung}`;
  const anyway = new Set(usual.timeline.filter(({ atMs }) => atMs < toMs).map(keyOf));
  const all = result.timeline.flatMap((event): Effects["reactions"][number] | [] => {
    const kind = REACTION_OF[event.kind];
    const atMs = kind === "failover" ? (event.untilMs ?? event.atMs) : event.atMs;
    const isReaction = event.state !== "back" && event.to !== null && !anyway.has(keyOf(event));
    if (kind === undefined || !isReaction || atMs < fromMs || atMs >= toMs) return [];
    const of = Object.hasOwn(result.series.parts.sets ?? {}, event.part) ? "set" : "server";
    return { kind, ...(kind === "masked" && { of }), afterMs: Math.round(atMs - fromMs) };
  });
  return groups(
    all.sort((a, b) => a.afterMs - b.afterMs),
    ({ kind, of }) => `${kind} ${of}`,
  ).flatMap(([, same]) => same.slice(0, 1));
}
