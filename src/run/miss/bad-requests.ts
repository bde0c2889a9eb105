/**
 * Says when, for whom and where a run missed a budget (an SLO) on requests. A *bad request* counts against the budget, for example
 * because it failed or was too slow.
 *
 *     1. timelineOf       counts all requests and the bad ones in short windows, by the time at which they began
 *     2. mainSpells       picks up to three *spells*, ranges of consecutive windows, with most bad requests
 *     3. describeSpell    adds who was affected, which components were saturated, and where requests failed
 */

import { greatest, sort, sum } from "d3-array";
import { ownerOf } from "../../result/component-id.ts";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { errorPeriodsOf } from "../../result/derived/outages.ts";
import { type Spell, spellsOf, sumIn } from "../../result/derived/spells.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import type { Observation } from "../../result/figures/figure.ts";
import type { MissPeriod } from "../../result/schema/miss.ts";
import { overlapShare, type Span } from "../../result/span.ts";
import { STEP_WINDOW_MS } from "../../scenario/windows.ts";
import { LogBinSum } from "../../stats/log-bins.ts";
import { observeLatency } from "../observe/observe-latency.ts";
import { observeRequests, type ShareBudget } from "../observe/observe-requests.ts";
import type { ObservedRun } from "../observe/observed.ts";
import type { LatencyBudget } from "../observe/unanswered.ts";
import type { MissedLimit } from "./curve.ts";
import { finestWindowMs, isOfLatency, requestBudgetOf } from "./request-budget.ts";
import { fullPartsIn, lostIn, MOST_OF_A_MISS, noConnectionIn } from "./request-parts.ts";

type RequestBudget = ShareBudget | LatencyBudget;
type Period = Omit<MissPeriod, "faults">;
type AffectedGroup = NonNullable<MissPeriod["who"]>[number];

/** Numbers of simulated requests in consecutive windows. */
interface Timeline {
  readonly fromMs: number;
  readonly windowMs: number;
  readonly all: readonly number[];
  readonly bad: readonly number[];
}

/** A group stands out if its share of all requests is at most this factor times its share of the bad requests. */
const STANDS_OUT_FACTOR = 0.75;

/** The periods in which most bad requests began, in the order of time. Undefined for a budget that is not about requests. */
export function badRequestsOf(missed: MissedLimit, run: ObservedRun): Period[] | undefined {
  const budget = requestBudgetOf(missed);
  if (budget === undefined) return undefined;
  const timeline = timelineOf(budget, countedSpan(missed), run);
  if (sum(timeline.bad) === 0) return [];
  const { spells, isOnAndOff } = mainSpells(timeline);
  const outages = isOfLatency(budget) ? [] : errorPeriodsOf(run.result);
  return sort(spells, ([from]) => from).map((spell) =>
    describeSpell(asOutage(spell, timeline, outages), isOnAndOff, timeline, budget, run),
  );
}

/** The time whose requests count. For a budget on recovery, it ends once the system has recovered: a later outage is no part of it. */
function countedSpan({ budget, figure }: MissedLimit): Span {
  const observation = figure.parts[0]?.slices[0];
  const isRecovery = isOn(budget, "responses", "duration") && observation?.kind === "level";
  const recoveredAtMs = isRecovery ? observation.atMs : undefined;
  if (recoveredAtMs === undefined) return figure;
  return { fromMs: figure.fromMs, toMs: Math.min(figure.toMs, recoveredAtMs + STEP_WINDOW_MS) };
}

function timelineOf(budget: RequestBudget, span: Span, run: ObservedRun): Timeline {
  const windowMs = finestWindowMs(budget, run.world);
  const budgetPerWindow = {
    ...budget,
    judge: "together",
    slices: { each: windowMs, bad: 0 },
  } as RequestBudget;
  const { fromMs, groups } = countRequests(budgetPerWindow, span, run);
  const windows = groups[0]?.windows ?? [];
  return {
    fromMs,
    windowMs,
    all: windows.map(({ all }) => all),
    bad: windows.map(({ bad }) => bad),
  };
}

const SPELLS_MAX = 3;

/** The largest spell, and others that matter. If they have under half of the bad requests, one "on and off" spell covers all. */
function mainSpells({ all, bad, windowMs }: Timeline): { spells: Spell[]; isOnAndOff: boolean } {
  const badIn = (spell: Spell) => sumIn(bad, spell);
  // A few requests may be bad all the time.
  const isBackground = (spell: Spell) => badIn(spell) / sumIn(all, spell) < sum(bad) / sum(all) / 2;
  const spells = spellsOf(bad, all, windowMs).filter((spell) => !isBackground(spell));
  const matters = (spell: Spell) => badIn(spell) >= (1 - MOST_OF_A_MISS) * sum(bad);
  const largest = sort(spells, (spell) => -badIn(spell))
    .slice(0, SPELLS_MAX)
    .filter((spell, rank) => rank === 0 || matters(spell));
  const isOnAndOff = spells.length > largest.length && sum(largest, badIn) < sum(bad) / 2;
  const firstToLast: Spell = [spells[0]?.[0] ?? 0, spells.at(-1)?.[1] ?? 0];
  return { spells: isOnAndOff ? [firstToLast] : largest, isOnAndOff };
}

const spanOf = ([from, to]: Spell, { fromMs, windowMs }: Timeline): Span => ({
  fromMs: fromMs + from * windowMs,
  toMs: fromMs + to * windowMs,
});

/** A spell and an outage are the same event if they have this share of their time in common. */
const SAME_EVENT = 0.9;

/** A budget may count only some requests of an outage. Its spell takes the times of that outage, within the budget's period. */
function asOutage(spell: Spell, timeline: Timeline, outages: readonly Span[]): Spell {
  const overlapOf = (outage: Span) => overlapShare(outage, spanOf(spell, timeline));
  const outage = greatest(outages, overlapOf);
  if (outage === undefined || overlapOf(outage) < SAME_EVENT) return spell;
  const windowAt = (ms: number) => Math.round((ms - timeline.fromMs) / timeline.windowMs);
  return [Math.max(0, windowAt(outage.fromMs)), Math.min(timeline.all.length, windowAt(outage.toMs))];
}

function describeSpell(
  spell: Spell,
  isOnAndOff: boolean,
  timeline: Timeline,
  budget: RequestBudget,
  run: ObservedRun,
): Period {
  const span = spanOf(spell, timeline);
  const all = sumIn(timeline.all, spell);
  const bad = sumIn(timeline.bad, spell);
  const requests = {
    ofMiss: bad / sum(timeline.bad),
    badShare: bad / all,
    // Each simulated request represents k real ones.
    rps: (1000 * run.result.scale.k * all) / (span.toMs - span.fromMs),
  };
  return {
    when: { ...span, ...(isOnAndOff && { isOnAndOff }), requests },
    ...whoAndWhere(budget, span, bad, run),
  };
}

function whoAndWhere(
  budget: RequestBudget,
  span: Span,
  badCount: number,
  run: ObservedRun,
): Omit<Period, "when"> {
  const who = badCount < REPORTED_MIN ? [] : affectedGroups(budget, span, run);
  const users = who.find(({ by }) => by === "users");
  const region = users && ownerOf(users.name);
  const saturated = fullPartsIn(budget, span, region === undefined ? budget.regions : [region], run);
  const noConnection = noConnectionIn(budget, span, run);
  const realBadCount = run.result.scale.k * badCount;
  const failedAt = isOfLatency(budget) ? undefined : lostIn(budget, span, realBadCount, saturated, run);
  return {
    ...(who.length > 0 && { who }),
    ...(saturated.length > 0 && { full: saturated }),
    ...(noConnection && { noConnection }),
    ...(failedAt && { lost: failedAt }),
  };
}

/** The group of users and the request type ("step") that have most of the bad requests, but clearly less of the traffic. */
function affectedGroups(budget: RequestBudget, span: Span, run: ObservedRun): AffectedGroup[] {
  const groupings: AffectedGroup["by"][] = isOfLatency(budget) ? ["users"] : ["users", "step"];
  return groupings.flatMap((by) => {
    const budgetPerGroup = { ...budget, judge: by === "users" ? "each" : "eachStep" } as RequestBudget;
    const groups = countRequests(budgetPerGroup, span, run).groups.flatMap(({ name, windows }) =>
      windows.map((counts) => ({ name, ...counts })),
    );
    const worst = greatest(groups, ({ bad }) => bad);
    if (worst === undefined) return [];
    const shareOfBad = worst.bad / sum(groups, ({ bad }) => bad);
    const shareOfAll = worst.all / sum(groups, ({ all }) => all);
    const standsOut = shareOfBad >= MOST_OF_A_MISS && shareOfAll <= STANDS_OUT_FACTOR * shareOfBad;
    return standsOut ? { by, name: worst.name, ofMiss: shareOfBad, ofRequests: shareOfAll } : [];
  });
}

/** Counts all requests and the bad ones. The budget's `judge` divides them into groups, and its `slices` into windows. */
function countRequests(budget: RequestBudget, span: Span, run: ObservedRun) {
  const observed = isOfLatency(budget)
    ? observeLatency(budget, run, span, false)
    : observeRequests(budget, run, span);
  const groups = observed.parts.map(({ part, slices }) => ({
    name: part,
    windows: slices.map((slice) => ({ all: slice.samples, bad: badAmong(slice, budget) })),
  }));
  return { fromMs: observed.span.fromMs, groups };
}

/** The ratio of availability counts good requests, and other ratios count bad ones. In a histogram, latencies above `max` are bad. */
function badAmong(observed: Observation, budget: RequestBudget): number {
  if (observed.kind === "ratio")
    return isOn(budget, "responses") ? observed.whole - observed.part : observed.part;
  if (observed.kind === "level" || observed.samples === 0) return 0;
  const histogram = new LogBinSum(observed.binsAnOctave);
  histogram.add(observed);
  return Math.round(observed.samples * (1 - histogram.shareUpTo(budget.max ?? 0)));
}
