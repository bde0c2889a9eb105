import { bisectLeft, max } from "d3-array";
import { memberId } from "../../result/component-id.ts";
import { OUTAGE_MIN_MS } from "../../result/derived/loss-windows.ts";
import { mergedSpans, type Span } from "../../result/span.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import { NEVER } from "../base/never.ts";
import { Steps, turnsOf } from "../network/step-function.ts";
import type { History } from "./history.ts";
import type { Journal } from "./journal.ts";

/** This shortly before the traffic ends, a write may just have had no successor, or no time to leave for a replica [ms]. */
const LAST_MS = 1000;

/** An instance that catches up this soon after its return has been down, not behind [ms]. */
const REJOIN_MS = 1000;

/** The highest age of anything that is pending, in each window of the parts' series [ms]. */
class Ages {
  readonly values: number[];
  private readonly run: Span;
  private coveredMs: number;

  constructor(run: Span) {
    this.run = run;
    this.coveredMs = run.fromMs;
    this.values = new Array<number>(Math.max(0, Math.ceil((run.toMs - run.fromMs) / PART_WINDOW_MS))).fill(0);
  }

  /** Periods come in the order of their starts. @param lastCountedMs the last time, up to a given one, at which the age counts */
  add(fromMs: number, toMs: number, lastCountedMs = (atMs: number) => atMs): void {
    const { run, values } = this;
    const startMs = Math.max(fromMs, this.coveredMs);
    const endMs = Math.min(toMs, run.toMs);
    if (startMs >= endMs) return;
    this.coveredMs = endMs;
    const last = Math.ceil((endMs - run.fromMs) / PART_WINDOW_MS) - 1;
    for (let i = Math.floor((startMs - run.fromMs) / PART_WINDOW_MS); i <= last; i++) {
      const atMs = lastCountedMs(Math.min(endMs, run.fromMs + (i + 1) * PART_WINDOW_MS));
      if (atMs > run.fromMs + i * PART_WINDOW_MS) values[i] = Math.max(values[i], atMs - fromMs);
    }
  }
}

/** By window: the highest age of a write that an instance did not show, unless the instance was down [ms]. */
export function lagOf(
  { commitMs, visibleMs, lostMs, topology }: History,
  instance: number,
  run: Span,
  unsampled: readonly Span[] = [],
): number[] {
  const ages = new Ages(run);
  const up = topology.down[instance].periodsOf(0);
  const lastUpMs = (atMs: number) =>
    Math.min(atMs, up.findLast(({ fromMs }) => fromMs + REJOIN_MS < atMs)?.toMs ?? -NEVER);
  for (const [write, atMs] of commitMs.entries())
    ages.add(atMs, Math.min(visibleMs[instance][write], lostMs[write]), lastUpMs);
  const others = new Ages(run);
  for (const { fromMs, toMs } of unsampled) others.add(fromMs, toMs, lastUpMs);
  return ages.values.map((ms, window) => Math.max(ms, others.values[window]));
}

/** The lag that an instance knows of itself at rising times: the age of the oldest write that it has received, but not applied [ms]. */
export function ownLagOf(
  { commitMs, arrivalMs, visibleMs, topology }: History,
  instance: number,
  timesMs: readonly number[],
): (number | null)[] {
  const arrivals = arrivalMs[instance];
  const visible = visibleMs[instance];
  let write = 0;
  return timesMs.map((atMs) => {
    if (topology.down[instance].at(atMs) === 1) return null;
    while (write < commitMs.length && (visible[write] <= atMs || arrivals[write] === NEVER)) write++;
    return write < commitMs.length && arrivals[write] <= atMs ? atMs - commitMs[write] : 0;
  });
}

/** The periods in which a database with replicas had fewer than two running instances, apart from those in `except`. */
export function periodsWithoutReplica({ topology }: History, except: readonly string[] = []): Span[] {
  const { name, instances } = topology;
  const down = topology.down.filter((_, i) => !except.includes(memberId(name, instances[i].name)));
  if (down.length < 2) return [];
  const isAlone = (atMs: number) => down.filter((one) => one.at(atMs) === 0).length < 2;
  return new Steps(turnsOf(down), (atMs) => Number(isAlone(atMs))).periodsOf(1);
}

/** The lag that the writes will reach which a running instance lacks when the traffic ends; Infinity if the run does not show it [ms]. */
export function pendingLagOf(
  { commitMs, visibleMs, lostMs, topology }: History,
  trafficEndMs: number,
  except: readonly string[] = [],
): number {
  const running = visibleMs.filter(
    (_, instance) =>
      topology.down[instance].at(trafficEndMs) === 0 &&
      !except.includes(memberId(topology.name, topology.instances[instance].name)),
  );
  return (
    max(running, (visible) =>
      max(commitMs, (atMs, write) => {
        const untilMs = Math.min(visible[write], lostMs[write]);
        return atMs + LAST_MS < trafficEndMs && trafficEndMs < untilMs ? untilMs - atMs : 0;
      }),
    ) ?? 0
  );
}

/** By window: the highest age of an acknowledged write that was going to be lost with its primary [ms]. */
export function lostPeriodsOf({ losses }: History, run: Span): number[] {
  const ages = new Ages(run);
  for (const { firstMs, periodMs } of losses) ages.add(firstMs, firstMs + periodMs);
  return ages.values;
}

/** For each primary whose last commits were lost without an acknowledgement: the period in which it ran, and they waited. */
export function lostWaitsOf({ logs, lostMs, topology }: History): Span[] {
  let first = 0;
  return logs.flatMap(({ term, commitMs, ackMs }) => {
    const offset = first;
    first += commitMs.length;
    const fromMs = commitMs.find((_, write) => ackMs[write] === NEVER && lostMs[offset + write] < NEVER);
    if (fromMs === undefined) return [];
    const { primary, toMs } = topology.terms[term];
    const silent = topology.silent[primary];
    return silent.at(fromMs) === 1 ? [] : { fromMs, toMs: Math.min(toMs, silent.untilMs(fromMs)) };
  });
}

/** Calls `found` for each read that missed an acknowledged write of its user, with the time since the oldest such write. */
export function findStaleReads(
  { user, ackMs, visibleMs, lostMs }: History,
  journals: readonly Journal[],
  found: (atMs: number, ageMs: number, step: number) => void,
): void {
  const newest = new Map<number, number>();
  const previous = new Int32Array(user.length);
  for (const [write, writer] of user.entries()) {
    previous[write] = newest.get(writer) ?? -1;
    newest.set(writer, write);
  }
  for (const { rereads } of journals)
    for (const [read, atMs] of rereads.atMs.entries()) {
      const visible = visibleMs[rereads.instance[read]];
      let missedMs = NEVER;
      for (
        let write = newest.get(rereads.user[read]) ?? -1;
        write >= 0 && atMs < visible[write];
        write = previous[write]
      )
        if (ackMs[write] <= atMs && atMs < lostMs[write]) missedMs = ackMs[write];
      if (missedMs < NEVER) found(atMs, atMs - missedMs, rereads.step[read]);
    }
}

/** The periods in which a named database has no primary that works. */
export const failuresOf = ({ topology }: History): Span[] =>
  topology.terms.flatMap((term) => [
    { fromMs: term.failedMs, toMs: term.fromMs },
    ...topology.usable[term.primary].periodsOf(0).map(({ fromMs, toMs }) => ({
      fromMs: Math.max(fromMs, term.fromMs),
      toMs: Math.min(toMs, term.toMs),
    })),
  ]);

/**
 * By window: the longest time in which no write succeeded for its caller, counted from a caller's try or from the failure of a primary [ms].
 * Named databases and sets share this definition of the RTO.
 *
 * @param trafficEndMs an outage that no write ends is counted until then, and `isDown`
 */
export function writeOutagesOf(
  allFailures: readonly Span[],
  journals: readonly Pick<Journal, "triedMs" | "succeededMs">[],
  run: Span,
  trafficEndMs: number,
): { outageMs: number[]; outages: Span[]; isDown: boolean } {
  const acks = Float64Array.from(journals.flatMap(({ succeededMs }) => succeededMs)).sort();
  const nextAckMs = (atMs: number) => acks[bisectLeft(acks, atMs)] ?? NEVER;
  const failures = allFailures.filter(({ fromMs, toMs }) => fromMs < Math.min(toMs, trafficEndMs));
  // Writes that a cut-off primary still takes do not end its failure.
  const endsMs = new Map(failures.toReversed().map(({ fromMs, toMs }) => [fromMs, toMs]));
  const ages = new Ages(run);
  const outages: Span[] = [];
  let isDown = false;
  for (const fromMs of Float64Array.from(
    journals.flatMap(({ triedMs }) => triedMs).concat([...endsMs.keys()]),
  ).sort()) {
    const toMs = nextAckMs(endsMs.get(fromMs) ?? fromMs);
    isDown ||= toMs === NEVER && (endsMs.has(fromMs) || fromMs + LAST_MS < trafficEndMs);
    const endMs = toMs === NEVER ? trafficEndMs : toMs;
    ages.add(fromMs, endMs);
    if (endMs - fromMs >= OUTAGE_MIN_MS && endMs > (outages.at(-1)?.toMs ?? run.fromMs))
      outages.push({ fromMs, toMs: endMs });
  }
  return { outageMs: ages.values, outages: mergedSpans(outages), isDown };
}
