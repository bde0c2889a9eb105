import { sum } from "d3-array";
import { NEVER } from "../../model/base/never.ts";
import type { WorldSnapshot } from "../../model/world-snapshot.ts";
import { countsOf } from "../../result/derived/counts.ts";
import type { Figure, Observation } from "../../result/figures/figure.ts";
import { histogramTimes } from "../../result/figures/histogram-times.ts";
import {
  highestLevel,
  hurtShare,
  type LevelOf,
  loadOf,
  queueAgeOf,
  REPLICA_LAG,
} from "../../result/figures/part-levels.ts";
import { lateCredits, lateRecords, ledgerErrorFen } from "../../result/figures/standard-figures.ts";
import type { Result } from "../../result/result.ts";
import { mergedSpans, type Span } from "../../result/span.ts";
import { BEYOND } from "../../scenario/budgets/loss-rule.ts";
import { spanInRun, spanInSeries } from "../../scenario/budgets/own-windows.ts";
import { faultSpan, isLeftOut, namesOfParts } from "../../scenario/names.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import { needsSets } from "../../scenario/services/work.ts";
import { readsAreNeverStale } from "../../scenario/storage-quorums.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import { Histogram } from "../../stats/histogram.ts";
import { staleAges } from "../collect/collect-money.ts";
import { collectDatabases } from "../databases/collect-databases.ts";
import { observeDatabase } from "../databases/database-budgets.ts";
import { withFullLastSlice } from "./last-slice.ts";
import { withoutLaterOutages } from "./later-outages.ts";
import { ageOfLost, withLastAge, withLossAge } from "./lost-messages.ts";
import { observeLatency } from "./observe-latency.ts";
import { observeRecovery } from "./observe-recovery.ts";
import { observeRequests } from "./observe-requests.ts";
import { type BudgetMeasurements, figuresOf, type ObservedRun, slicesOf } from "./observed.ts";
import { periodMeter } from "./period-levels.ts";
import { stepNumbers } from "./request-outcomes.ts";
import { stoppedBooks, unwrittenIn, withStoppedAge } from "./stopped-queues.ts";
import { observeTimeToMask } from "./time-to-mask.ts";

/** The figure that a budget limits, as measured in a run: a single figure, or one for each part. */
export function observeBudget(budget: Budget, world: WorldSnapshot, result: Result): Figure[] {
  const run = { world, result };
  const seen = withFullLastSlice(
    budget,
    observed(budget, run, spanInRun(budget, world.params)),
    world,
    (whole, span) => observed(whole, run, span),
  );
  return figuresOf(budget, seen, run);
}

/** The measurements of a budget in a period. */
export function observed(budget: Budget, seen: ObservedRun, span: Span): BudgetMeasurements {
  switch (budget.figure) {
    case "latency":
    case "meanLatency":
      return observeLatency(budget, seen, span);
    case "availability":
    case "refused":
    case "failed":
    case "goodput":
    case "amplification":
      return observeRequests(budget, seen, span);
    case "utilisation":
    case "lag":
      return observeLevels(budget, seen, span);
    case "queueAge":
      return withStoppedAge(observeLevels(budget, seen, span), budget, seen.world);
    case "timeToMask":
      return observeTimeToMask(budget, seen, span);
    case "blastRadius":
      return observeRadius(budget, seen, span);
    case "rto":
    case "rpo":
    case "lostWrites":
      return observeDatabase(budget, seen, span);
    case "staleReads":
      return observeStaleReads(budget, seen, span);
    case "staleAge":
      return observeStaleAge(budget, seen, span);
    case "ledgerError":
      return observeLedger(seen, span);
    case "count":
      return observeCount(budget, seen, span);
    case "lateCredits":
      return observeLateCredits(budget, seen, span);
    case "bookLag":
      return observeBookLag(budget, seen, span);
    case "moneyRight":
    case "allRight":
      return observeMoneyRight(budget, seen, span);
    case "lateRecords":
      return observeLateCredits({ book: budget.of }, seen, span);
    case "wrongRecords":
    case "soldOut":
    case "lapsed":
      return observeOwn(budget, seen, span);
    case "recovery":
      return observeRecovery(budget, seen, span);
  }
}

type CountBudget = Extract<Budget, { figure: "count" }>;

/** A count of the whole run, in real-world units; no data if the scenario lacks the counted part. */
function observeCount({ of }: CountBudget, { result }: ObservedRun, span: Span): BudgetMeasurements {
  const count = countsOf(result).find(({ path }) => path === of);
  const slices = [{ kind: "level" as const, value: count?.value ?? null, samples: 1 }];
  return { span, parts: [{ part: "", slices }] };
}

type LevelBudget = Extract<Budget, { figure: "utilisation" | "queueAge" | "lag" }>;
type RadiusBudget = Extract<Budget, { figure: "blastRadius" }>;

/** The highest level of parts within the time that the budget covers. */
function observeLevels(budget: LevelBudget, { world, result }: ObservedRun, whole: Span): BudgetMeasurements {
  const { scenario } = world.params;
  const span = spanInSeries(budget, whole, world.params);
  const of = levelOf(budget);
  const slices = slicesOf(span, budget.slices?.each);
  const budgetedParts = askedParts(budget, scenario);
  const groups = budget.judge === "each" ? budgetedParts.map((part) => [part]) : [budgetedParts];
  const lostIn = (group: readonly string[], slice: Span) =>
    budget.figure === "queueAge" ? ageOfLost(budget, world, group, slice) : undefined;
  const inPeriod = periodMeter(budget, { world, result });
  const highestIn = (group: readonly string[], slice: Span) => {
    const seen = inPeriod(slice, (view, within) => highestLevel(view, of, new Set(group), within));
    if (isDiluted(budget, seen, slice, world)) return { kind: "level" as const, value: null, samples: 0 };
    const isOpen = budget.when === undefined && slice.toMs === span.toMs;
    const hasEnd = slice.fromMs < world.nowMs && (world.nowMs <= slice.toMs || isOpen);
    return budget.figure === "queueAge" && hasEnd ? withLastAge(seen, budget, world, group, slice) : seen;
  };
  // A file with a single set does not know that set's name.
  const named = <Of>(seen: Of): Of =>
    budget.figure === "queueAge" && scenario.sets.count === 1 ? { ...seen, part: "" } : seen;
  const parts = groups.map((group) => ({
    part: budget.judge === "each" ? (group[0] ?? "") : "",
    slices: slices.map((slice) => named(withLossAge(highestIn(group, slice), lostIn(group, slice)))),
  }));
  const lostMs = lostIn(budgetedParts, span)?.value;
  return { notes: lostMs ? { lostCountAsMs: lostMs } : {}, span, parts };
}

/** After the last whole window of traffic, parts are partly idle. Their load can still exceed a `max`, but says nothing about a `min`. */
const isDiluted = (
  { figure, min = 0 }: LevelBudget,
  seen: Observation,
  slice: Span,
  { params }: WorldSnapshot,
) =>
  figure === "utilisation" &&
  slice.fromMs + PART_WINDOW_MS > params.toMs &&
  seen.kind === "level" &&
  (seen.value ?? min) < min;

export function levelOf(budget: LevelBudget): LevelOf {
  switch (budget.figure) {
    case "utilisation":
      return loadOf(budget.of);
    case "queueAge":
      return queueAgeOf(budget.queue);
    case "lag":
      return {
        ...REPLICA_LAG,
        partOf: (replica) => (budget.except?.includes(replica) ? undefined : REPLICA_LAG.partOf(replica)),
      };
  }
}

export function askedParts(budget: LevelBudget, scenario: Scenario): readonly string[] {
  if (budget.figure === "utilisation") return budget.parts ?? namesOfParts(budget.of, scenario);
  if (budget.figure === "lag" && budget.sets === undefined)
    return budget.of === undefined
      ? [
          ...(needsSets(scenario) ? namesOfParts("sets", scenario) : []),
          ...Object.keys(scenario.databases ?? {}),
        ]
      : [budget.of];
  return budget.sets ?? namesOfParts("sets", scenario);
}

/** The share of a family's parts that were affected at the same time, in the worst window. */
function observeRadius(
  budget: RadiusBudget,
  { world, result }: ObservedRun,
  whole: Span,
): BudgetMeasurements {
  const span = spanInSeries(budget, whole, world.params);
  const inPeriod = periodMeter(budget, { world, result });
  const radius = inPeriod(span, (view, within) => hurtShare(view, budget.of, budget.hurt, within));
  return { span, parts: [{ part: "", slices: [radius] }] };
}

type StaleBudget = Extract<Budget, { figure: "staleReads" }>;
type AgeBudget = Extract<Budget, { figure: "staleAge" }>;

/** Share of reads that missed a write acknowledged before they began. */
function observeStaleReads(
  budget: StaleBudget,
  { world, result }: ObservedRun,
  whole: Span,
): BudgetMeasurements {
  const everything = budget.when === undefined && budget.slices === undefined;
  const span = spanInSeries(budget, whole, world.params);
  const { of = "", steps } = budget;
  const { parts } = result.series;
  const ofSteps = steps && collectDatabases(world, stepNumbers(steps, world)).find(({ name }) => name === of);
  const { reads, staleReads } = ofSteps?.totals ?? result.databases?.[of] ?? result.staleness;
  const series = ofSteps?.series ?? parts.databases?.[of] ?? parts.staleness?.all;
  const slices = everything
    ? [readsRatio(staleReads, reads, result)]
    : slicesOf(span, budget.slices?.each).map((slice) => readsIn(result, slice, series));
  const isImpossible = readsAreNeverStale(world.params.scenario);
  const isShorter = span.fromMs > whole.fromMs || span.toMs < Math.min(whole.toMs, world.params.toMs);
  return {
    span,
    isShortened: budget.when !== undefined && isShorter && span.fromMs < span.toMs,
    parts: [{ part: "", slices: isImpossible ? slices.map((seen) => ({ ...seen, isImpossible })) : slices }],
  };
}

function readsIn(
  result: Result,
  { fromMs, toMs }: Span,
  all?: Readonly<Record<string, readonly (number | null)[]>>,
): Observation {
  const { series } = result;
  const first = (fromMs - series.fromMs) / series.partWindowMs;
  const end = (toMs - series.fromMs) / series.partWindowMs;
  const sum = (values: readonly (number | null)[] = []) =>
    values
      .slice(Math.max(0, first), Math.max(0, end))
      .reduce<number>((total, value) => total + (value ?? 0), 0);
  return readsRatio(sum(all?.staleReads), sum(all?.reads), result);
}

function readsRatio(part: number, whole: number, { scale }: Result): Observation {
  return { kind: "ratio", part: part / scale.k, whole: whole / scale.k, samples: whole / scale.k };
}

/** Age of the data that stale reads returned, over the whole run. */
function observeStaleAge({ quantile }: AgeBudget, { world }: ObservedRun, span: Span): BudgetMeasurements {
  const ages = staleAges(world, collectDatabases(world));
  return {
    take: quantile,
    span,
    parts: [{ part: "", slices: [histogramTimes(ages.toJSON())] }],
  };
}

type LateBudget = Pick<Extract<Budget, { figure: "lateCredits" }>, "book">;
type LagBudget = Extract<Budget, { figure: "bookLag" }>;
type RightBudget = Extract<Budget, { figure: "moneyRight" | "allRight" }>;

function observeLedger({ result }: ObservedRun, span: Span): BudgetMeasurements {
  const slices = [{ kind: "level" as const, value: ledgerErrorFen(result), samples: 1 }];
  return {
    span,
    parts: [{ part: "", slices }],
  };
}

/** Messages in a stopped queue are late before they are overdue. */
function observeLateCredits(
  { book }: LateBudget,
  { world, result }: ObservedRun,
  span: Span,
): BudgetMeasurements {
  const stopped = stoppedBooks(book, world);
  const late = sum(stopped, ({ centre }) => unwrittenIn(centre) - centre.missing);
  const seen = book === "wallet" ? lateCredits(result) : lateRecords(result, book);
  const withLate =
    seen.kind === "ratio"
      ? { ...seen, part: seen.part + late, whole: seen.whole + late, samples: seen.samples + late }
      : seen;
  return {
    span,
    parts: [{ part: "", slices: [withLate] }],
    stoppedParts: stopped.length > 0 ? [""] : [],
  };
}

/** Time from commit to record. A record missing at the end counts with the length of the whole run, and one in a stopped queue as too late. */
function observeBookLag(
  { book, quantile, max = 0 }: LagBudget,
  { world }: ObservedRun,
  span: Span,
): BudgetMeasurements {
  const lags = new Histogram();
  const stopped = stoppedBooks(book, world).map(({ centre }) => centre);
  const runMs = span.toMs - span.fromMs;
  const neverMs = Math.max(BEYOND * max, runMs);
  for (const idc of world.idcs) {
    for (const cell of idc.cells) {
      const centre = cell.books.find(({ name }) => name === book)?.centre;
      if (centre === undefined) continue;
      lags.merge(Histogram.fromJSON(centre.lags));
      if (stopped.includes(centre)) lags.addMany(neverMs, unwrittenIn(centre));
      else lags.addMany(runMs, centre.missing);
    }
  }
  return {
    take: quantile,
    notes: stopped.length > 0 && neverMs > runMs ? { stoppedCountAsMs: neverMs } : {},
    stoppedParts: stopped.length > 0 ? [""] : [],
    span,
    parts: [{ part: "", slices: [histogramTimes(lags.toJSON())] }],
  };
}

/**
 * Time from the start of the fault (or of the run) until no record is overdue any more. If that never happens, the time to the
 * end of the run, which exceeds any limit. Without data if the run's window lacks the start of the fault. Records that a later fault
 * delays do not count.
 */
function observeMoneyRight(
  budget: RightBudget,
  { world, result }: ObservedRun,
  span: Span,
): BudgetMeasurements {
  const { fault } = budget;
  const book = budget.figure === "allRight" ? budget.of : budget.book;
  const since = fault === undefined ? span : (faultSpan(world.params.scenario, fault) ?? span);
  const centres = world.idcs
    .flatMap(({ cells }) => cells.flatMap(({ books }) => books))
    .flatMap(({ name, centre }) => (name === book ? centre : []));
  const wrong = mergedSpans(centres.flatMap(({ wrongPeriods }) => wrongPeriods));
  const recovery = { budget, fromMs: since.fromMs, leadMs: centres[0]?.allowedLag ?? 0 };
  const last = (fault === undefined ? wrong : withoutLaterOutages(wrong, recovery, { world, result })).at(-1);
  const rightAgainAtMs = last?.toMs === NEVER ? null : (last?.toMs ?? 0);
  const isWithin = since.fromMs >= span.fromMs && since.fromMs < span.toMs;
  const isOver = fault !== undefined && isLeftOut(world.params.scenario, fault);
  const tookMs = isOver ? 0 : Math.max(0, (rightAgainAtMs ?? span.toMs) - since.fromMs);
  const value = isWithin ? tookMs : null;
  const atMs = rightAgainAtMs ?? result.clock.endedMs;
  return {
    notes: last === wrong.at(-1) ? {} : { ignoresLaterFault: true },
    span,
    parts: [{ part: "", slices: [{ kind: "level", value, ...(value ? { atMs } : {}), samples: 1 }] }],
  };
}

type OwnBudget = Extract<Budget, { figure: "wrongRecords" | "soldOut" | "lapsed" }>;

/** Figures of the scenario's own items, queues and requests, over the whole run. */
function observeOwn(budget: OwnBudget, { result }: ObservedRun, span: Span): BudgetMeasurements {
  const observedAs = (slice: Observation): BudgetMeasurements => ({
    span,
    parts: [{ part: "", slices: [slice] }],
  });
  switch (budget.figure) {
    case "wrongRecords":
      return observedAs(level(wrongRecords(result, budget.of)));
    case "soldOut": {
      // If it is never sold out, the whole run counts. That can break a maximum, but not meet it.
      const atMs = result.items?.[budget.of]?.soldOutAtMs ?? null;
      const tookMs = Math.max(0, (atMs ?? span.toMs) - span.fromMs);
      const value = atMs === null && tookMs <= (budget.max ?? -1) ? null : tookMs;
      return observedAs({ kind: "level", value, samples: 1 });
    }
    case "lapsed":
      return observedAs(lapsedShare(result, budget));
  }
}

const level = (value: number): Observation => ({ kind: "level", value, samples: 1 });

function wrongRecords({ items = {}, books = {} }: Result, name: string): number {
  const { missing = 0, writtenTwice = 0, takenBack = 0, publishedTwice = 0 } = books[name] ?? {};
  const { twice = 0, lost = 0 } = items[name] ?? {};
  return twice + lost + missing + writtenTwice - takenBack + publishedTwice;
}

function lapsedShare(
  { totals, scale }: Result,
  { step }: Extract<OwnBudget, { figure: "lapsed" }>,
): Observation {
  const { answered, failed } = totals[step];
  const tooLate = (failed.lapsed ?? 0) / scale.k;
  const all = (answered.full + answered.degraded) / scale.k + tooLate;
  return { kind: "ratio", part: tooLate, whole: all, samples: all };
}
