import { bisectLeft, cumsum, greatest, sort, sum } from "d3-array";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { lostIn } from "../../result/derived/unanswered.ts";
import type { FaultHarm, Result } from "../../result/result.ts";
import { usedSteps } from "../../result/steps.ts";
import {
  constant,
  type FormattedNumber,
  msg,
  plus,
  type Sentence,
  sumAt,
} from "../../result/text/message.ts";
import { type FaultGroup, faultGroupsOf } from "../first-screen/fault-groups.ts";
import { windowAt } from "../moments/moment.ts";
import { oncePerResult } from "../once.ts";
import {
  type HarmAtTime,
  harmAtTimeOf,
  isOfBrokenPart,
  isSameBlast,
  type LabelledCount,
  labelledCounts,
  outcomeCounts,
} from "../run/impact-at-time.ts";
import { countIn, lasting } from "./cells.ts";

/** What users suffered from the start of a fault until the recovery. Only a run without the fault proves it to be the cause. */
export interface HarmOfFaults extends Pick<FaultHarm, "of" | "fromMs"> {
  readonly kind: LabelledCount["kind"];
  readonly toMs: number;
  /** When half of the count was reached. */
  readonly medianMs: number;
  /** Several faults, in order of time, if their harms overlap. A single run cannot divide such a harm. */
  readonly faults: readonly FaultGroup[];
  readonly count: FormattedNumber;
  /** Follows the count: "errors". */
  readonly what: Sentence;
}

interface Counted extends HarmAtTime {
  readonly faults: readonly FaultGroup[];
  readonly toMs: number;
}

/** The harms of all faults. Requests that several faults have counted stand once. */
export const faultHarmsOf = oncePerResult((result): readonly HarmOfFaults[] =>
  mergedHarms(result).flatMap((one) => withWords(result, one)),
);

function mergedHarms(result: Result): Counted[] {
  const all = faultGroupsOf(result).flatMap((fault) => countedFor(result, fault));
  const merged: Counted[] = [];
  for (const next of sort(all, ({ harm }) => harm.fromMs)) {
    // A union may overlap harms that neither of its halves did.
    let joined = next;
    for (const other of sort(merged, ({ toMs }) => -toMs)) {
      const [earlier, later] = other.harm.fromMs <= joined.harm.fromMs ? [other, joined] : [joined, other];
      if (!isSameHarm(result, earlier, later)) continue;
      joined = union(result, earlier, later);
      merged.splice(merged.indexOf(other), 1);
    }
    merged.push(joined);
  }
  return sort(merged, ({ harm }) => harm.fromMs);
}

const endMsOf = ({ fromMs, windowMs, counts }: FaultHarm): number => fromMs + counts.length * windowMs;

const medianMsOf = ({ fromMs, windowMs, counts }: FaultHarm): number =>
  fromMs + windowMs * bisectLeft(cumsum(counts), sum(counts) / 2);

function countedFor(result: Result, fault: FaultGroup): Counted[] {
  const found = harmAtTimeOf(result, fault);
  if (found === undefined) return [];
  const main: Counted = { ...found, faults: [fault], toMs: endMsOf(found.harm) };
  if (found.beside !== undefined) return [main, { ...main, parts: found.beside }];
  const harm = result.incidents?.[found.place]?.unanswered;
  if (harm === undefined || harm === found.harm || harm.count < REPORTED_MIN * result.scale.k) return [main];
  const count = sumAt(result, "incidents", found.place, "unanswered", "count");
  const own = isOfBrokenPart(result, found.place, harm) && {
    parts: outcomeCounts(result, found.place, "unanswered"),
  };
  return [{ ...main, ...own, member: "unanswered", harm, count, toMs: endMsOf(harm) }, main];
}

function isSameHarm(result: Result, earlier: Counted, next: Counted): boolean {
  // These counts are of the requests that met the broken part. All others are taken from the totals of the run.
  if (earlier.parts !== undefined && next.parts !== undefined)
    return isSameBlast(result, earlier.place, next.place);
  const isOwn = ({ harm, parts }: Counted) => harm.kind === "again" || parts !== undefined;
  const a = earlier.harm;
  const b = next.harm;
  // Unanswered requests without a type include those of each type.
  const isIncluded = a.kind === "unanswered" && !(a.of && b.of);
  return (
    a.kind === b.kind &&
    (a.of === b.of || isIncluded) &&
    b.fromMs < earlier.toMs &&
    !isOwn(earlier) &&
    !isOwn(next)
  );
}

function union(result: Result, earlier: Counted, next: Counted): Counted {
  const both = {
    ...earlier,
    faults: sort([...earlier.faults, ...next.faults], ({ atMs }) => atMs),
    toMs: Math.max(earlier.toMs, next.toMs),
  };
  if (next.parts !== undefined)
    return next.count.value > earlier.count.value ? { ...next, faults: both.faults } : both;
  const { of, ...ofAllTypes } = earlier.harm;
  if (of !== next.harm.of || next.faults.length > 1) {
    const windows = [windowAt(result, earlier.harm.fromMs), windowAt(result, both.toMs)] as const;
    const lost = usedSteps(result)
      .map((step) => lostIn(result, step, windows))
      .reduce(plus);
    // A crowd that retries in vain fails only after the windows of its harm.
    const count = greatest([lost, earlier.count, next.count], ({ value }) => value) ?? lost;
    return { ...both, harm: ofAllTypes, count };
  }
  const { fromMs, windowMs, counts } = next.harm;
  const rest = [Math.round((earlier.toMs - fromMs) / windowMs), counts.length] as const;
  const more = sumAt(result, "incidents", next.place, next.member, "counts", rest);
  // How slow most answers were is known only of each harm by itself.
  const { mostOverMs, ...ofAnyDelay } = earlier.harm;
  return { ...both, harm: more.value > 0 ? ofAnyDelay : earlier.harm, count: plus(earlier.count, more) };
}

function withWords(result: Result, counted: Counted): HarmOfFaults[] {
  const { faults, harm, toMs } = counted;
  const { of, fromMs, mostOverMs } = harm;
  const most = mostOverMs === undefined ? [] : msg`, most of them over ${lasting(constant(mostOverMs))}`;
  return labelledCounts(result, counted).map(({ kind, count, what }) => ({
    faults,
    kind,
    of,
    fromMs,
    toMs,
    medianMs: medianMsOf(harm),
    count: countIn(result, count),
    what: msg`${what}${most}`,
  }));
}
