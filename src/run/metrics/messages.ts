/** The metrics of the messages of a queue. */
import { sum } from "d3-array";
import { NEVER } from "../../model/base/never.ts";
import { histogramTimes } from "../../result/figures/histogram-times.ts";
import {
  correctAgainMetric,
  lateMetric,
  queueAgeMetric,
  queueMessagesText,
} from "../../result/figures/metric-text.ts";
import { queueAgeOf } from "../../result/figures/part-levels.ts";
import { lateCredits, lateRecords } from "../../result/figures/standard-figures.ts";
import { limitedQueue } from "../../result/figures/target.ts";
import { mergedSpans, type Span } from "../../result/span.ts";
import { quantileText } from "../../result/text/quantile-text.ts";
import type { BudgetOn } from "../../scenario/budgets/budget-on.ts";
import { BEYOND } from "../../scenario/budgets/loss-rule.ts";
import { faultInWords, faultSpan, isLeftOut } from "../../scenario/names.ts";
import { Histogram } from "../../stats/histogram.ts";
import { withoutLaterOutages } from "../observe/later-outages.ts";
import { ageOfLost, withLastAge, withLossAge } from "../observe/lost-messages.ts";
import type { BudgetMeasurements, ObservedRun } from "../observe/observed.ts";
import { stoppedBooks, unwrittenIn, withStoppedAge } from "../observe/stopped-queues.ts";
import { askedParts, observeLevels } from "./levels.ts";
import type { Measurement, Measurements } from "./measurement.ts";

const LATE_SHARE: Measurement<BudgetOn<"late messages", "share">> = {
  measure: observeLateShare,
  name: (budget) => lateMetric(limitedQueue(budget)),
};

const CATCHING_UP: Measurement<BudgetOn<"late messages", "duration">> = {
  measure: observeCatchingUp,
  name: (budget, scenario) =>
    correctAgainMetric(limitedQueue(budget), budget.fault && faultInWords(scenario, budget.fault)),
};

export const OF_MESSAGES: Measurements<"messages"> = {
  queueAge: { measure: observeAge, name: ({ queue }) => queueAgeMetric(queue) },
  bookLag: {
    measure: observeBookLag,
    name: ({ quantile, book }) => `${quantileText(quantile)} lag of ${queueMessagesText(book)}`,
  },
  lateCredits: LATE_SHARE,
  lateRecords: LATE_SHARE,
  moneyRight: CATCHING_UP,
  allRight: CATCHING_UP,
};

/** The age of the oldest message. Messages that are lost, or in a queue that has stopped for good, count as too old. */
function observeAge(
  budget: BudgetOn<"message age", "peak">,
  run: ObservedRun,
  whole: Span,
): BudgetMeasurements {
  const { world } = run;
  const { scenario } = world.params;
  const ages = observeLevels(budget, run, whole, queueAgeOf(budget.queue), (seen, sets, slice, period) => {
    const isOpen = budget.when === undefined && slice.toMs === period.toMs;
    const hasEnd = slice.fromMs < world.nowMs && (world.nowMs <= slice.toMs || isOpen);
    const waiting = hasEnd ? withLastAge(seen, budget, world, sets, slice) : seen;
    return withLossAge(waiting, ageOfLost(budget, world, sets, slice));
  });
  const lostMs = ageOfLost(budget, world, askedParts(budget, scenario), ages.span)?.value;
  return withStoppedAge({ ...ages, notes: lostMs ? { lostCountAsMs: lostMs } : {} }, budget, world);
}

/** Messages in a stopped queue are late before they are overdue. */
function observeLateShare(
  budget: BudgetOn<"late messages", "share">,
  { world, result }: ObservedRun,
  span: Span,
): BudgetMeasurements {
  const book = limitedQueue(budget);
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
  { book, quantile, max = 0 }: BudgetOn<"message age", "quantile">,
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
function observeCatchingUp(
  budget: BudgetOn<"late messages", "duration">,
  { world, result }: ObservedRun,
  span: Span,
): BudgetMeasurements {
  const { fault } = budget;
  const book = limitedQueue(budget);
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
