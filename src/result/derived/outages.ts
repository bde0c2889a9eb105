/** The one list of a run's periods with errors. Requests count by when they began; older results know only when they ended. */
import { cumsum, max, pairs, range, sort, sum } from "d3-array";
import type { Result, Step } from "../result.ts";
import type { Span } from "../span.ts";
import { stepsOf } from "../steps.ts";
import type { SourcedNumber } from "../text/message.ts";
import { type ErrorCounts, errorCountsOf, errorsIn, trafficEnd } from "./error-rate.ts";
import { LOSS_WINDOW_MS, REPORTED_MIN } from "./loss-windows.ts";
import { LOSS_SHARES } from "./losses.ts";
import { type Spell, spellsOf, sumIn } from "./spells.ts";
import { unansweredByWindow } from "./unanswered.ts";

/** A period in which some request types had about the same error rate. Periods of different types may overlap. */
export interface ErrorPeriod extends Span {
  /** Its windows of `series.steps`. */
  readonly spell: Spell;
  /** The type with most errors comes first. */
  readonly steps: readonly Step[];
  readonly errors: number;
  /** The error rate of `steps`. */
  readonly share: SourcedNumber;
  /** Whether the run shows no recovery. The period then lasts until the traffic ends. */
  readonly isOpenEnded: boolean;
}

/** Simulated requests of one type in each window. */
interface Counts extends ErrorCounts {
  readonly step: Step;
}

interface TypeSpell extends Counts {
  readonly spell: Spell;
  readonly isOpenEnded: boolean;
}

/** The periods with an error rate of at least `shareMin`, if their request types had too many errors for chance. */
export const outagesOf = (result: Result, shareMin: number = LOSS_SHARES.some): ErrorPeriod[] =>
  errorPeriodsOf(result).filter(
    ({ share, steps }) =>
      share.value >= shareMin && sum(steps, (step) => sum(countsOf(result, step).errors)) >= REPORTED_MIN,
  );

/** All periods with errors, however low their rate, in order of their start. */
export function errorPeriodsOf(result: Result): ErrorPeriod[] {
  const all = stepsOf(result).flatMap((step) => spellsOfType(result, countsOf(result, step)));
  const groups: { largest: TypeSpell; steps: Step[] }[] = [];
  for (const one of sort(all, ({ errors, spell }) => -sumIn(errors, spell))) {
    const group = groups.find(({ largest }) => describes(largest, one));
    if (group === undefined) groups.push({ largest: one, steps: [one.step] });
    else if (!group.steps.includes(one.step)) group.steps.push(one.step);
  }
  const periods = groups.map(({ largest, steps }) => periodOf(result, largest, steps));
  return sort(periods, ({ fromMs }) => fromMs);
}

/** Whether a period follows another without a recovery, so that only the error rate changes. */
export const continues = (later: ErrorPeriod, earlier: ErrorPeriod): boolean =>
  later.fromMs > earlier.fromMs &&
  later.toMs > earlier.toMs &&
  later.fromMs < earlier.toMs + LOSS_WINDOW_MS &&
  later.steps.some((step) => earlier.steps.includes(step));

/** A window has notable errors if it has this share of those in an average window of their period. */
const NOTABLE_ERRORS = 1 / 4;

/** The window after a period's last notable errors. Its requests may wait for a timeout, and so fail long after new requests succeed. */
export function errorsEndOf(result: Result, { steps, spell }: ErrorPeriod): number {
  const ends = steps.map((step) => {
    const { refused, failed } = result.series.steps[step];
    const ended = refused.map((count, w) => count + (failed[w] ?? 0));
    const begun = errorCountsOf(result, step).errors;
    // Requests fail in about the order in which they began. Those that still wait at the end never do.
    const due = sumIn(begun, [0, spell[1]]) - result.totals[step].inFlight;
    const last = cumsum(ended).findIndex((count) => count >= due);
    const countMin = (NOTABLE_ERRORS * sumIn(begun, spell)) / (spell[1] - spell[0]);
    return 1 + ended.findLastIndex((count, w) => w <= last && count > countMin);
  });
  return Math.max(spell[1], ...ends);
}

function countsOf(result: Result, step: Step): Counts {
  const { errors, requests } = errorCountsOf(result, step);
  const simulated = (count: number) => count / result.scale.k;
  return { step, errors: errors.map(simulated), requests: requests.map(simulated) };
}

function spellsOfType(result: Result, counts: Counts): TypeSpell[] {
  return spellsOf(counts.errors, counts.requests, result.series.stepWindowMs).map((spell, i, all) => {
    const isOpenEnded = i === all.length - 1 && !hasEnded(result, counts, spell);
    return { ...counts, isOpenEnded, spell: isOpenEnded ? [spell[0], trafficEnd(result)] : spell };
  });
}

const rateIn = ({ errors, requests }: Counts, spell: Spell): number =>
  sumIn(errors, spell) / sumIn(requests, spell);

/** Whether the time from a spell to the end of the traffic shows a recovery. */
function hasEnded(result: Result, counts: Counts, spell: Spell): boolean {
  const rest: Spell = [spell[1], trafficEnd(result)];
  const isIdle =
    sumIn(counts.requests, rest) === 0 && (rest[1] - rest[0]) * result.series.stepWindowMs >= LOSS_WINDOW_MS;
  // Clients that wait forever send no further requests.
  if (isIdle) return result.totals[counts.step].inFlight === 0;
  const withErrors = range(...spell).filter((w) => counts.errors[w]);
  // The last error may be a stray one, so the pause before it does not count.
  const longestPause = max(pairs(withErrors.slice(0, -1), (before, after) => after - before)) ?? 1;
  if (rest[1] - rest[0] <= longestPause) return false;
  if (sum(unansweredByWindow(result, counts.step).slice(rest[1] - longestPause)) === 0) return true;
  // The last requests of an overload may succeed only because the traffic ends while they wait.
  const { offered, full, degraded } = result.series.steps[counts.step];
  const backlog = sumIn(offered, rest) - sumIn(full, rest) - sumIn(degraded, rest);
  const expectedErrors = rateIn(counts, spell) * sumIn(offered, rest);
  return backlog < Math.max(expectedErrors / 2, REPORTED_MIN * result.scale.k);
}

/** Request types share a period only if their error rates differ by less than this factor. */
const SIMILAR_RATIO = 2;
/** A shared period must keep this share of each type's errors, and of its error rate. */
const KEPT_MIN = 0.75;

/** Whether the times and the error rate of one type's spell describe the spell of another type, too. */
function describes(main: TypeSpell, other: TypeSpell): boolean {
  const rate = rateIn(other, main.spell);
  const ratio = rate / rateIn(main, main.spell);
  const common: Spell = [Math.max(main.spell[0], other.spell[0]), Math.min(main.spell[1], other.spell[1])];
  return (
    (main.isOpenEnded || !other.isOpenEnded) &&
    sumIn(other.errors, common) >=
      KEPT_MIN * Math.max(sumIn(other.errors, other.spell), sumIn(other.errors, main.spell)) &&
    rate >= KEPT_MIN * rateIn(other, other.spell) &&
    Math.max(ratio, 1 / ratio) < SIMILAR_RATIO
  );
}

function periodOf(result: Result, { spell, isOpenEnded }: TypeSpell, steps: readonly Step[]): ErrorPeriod {
  const { fromMs, stepWindowMs } = result.series;
  const { count, rate } = errorsIn(result, steps, spell);
  return {
    fromMs: fromMs + spell[0] * stepWindowMs,
    toMs: fromMs + spell[1] * stepWindowMs,
    spell,
    steps,
    errors: count.value,
    share: rate,
    isOpenEnded,
  };
}
