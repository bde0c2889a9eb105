import { max, min, range, sum } from "d3-array";
import { blockAt, blockLength, type ImpactSeries, isRaised } from "../result/derived/fault-periods.ts";
import type { Result, Step, TimelineEvent } from "../result/result.ts";
import type { Span } from "../result/span.ts";
import { activeActions } from "../scenario/names.ts";
import { namedSetting } from "../scenario/parts/actions.ts";
import { stepsOfRung } from "../scenario/reasoning/failures/reach.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { LoadBlocks } from "./load-blocks.ts";

/** Number of blocks without a fault that are compared, before a fault and after it. */
const REFERENCES_MAX = 30;
/** Of the blocks before a fault that had enough load, the worst of this many counts. A rule may turn its feature on and off by chance. */
const LATEST_MAX = 3;
/** Events that may add capacity. */
const CHANGES: readonly TimelineEvent["kind"][] = ["scale", "scaleConsumers", "action", "join"];

/** The requests of some types, by the windows of components. */
export function offeredByPartWindow({ series }: Result, steps: readonly Step[]): number[] {
  const length = series.partWindowMs / series.stepWindowMs;
  const all = steps.map((step) => series.steps[step].offered);
  return range((max(all, (offered) => offered.length) ?? 0) / length).map((w) =>
    sum(all, (offered) => sum(offered.slice(w * length, (w + 1) * length))),
  );
}

/** The share of a window's requests that the traffic would affect without a fault. */
export interface LoadShares {
  /** The share at another time of the run that has no fault, and at least the same load. Without such a time it is 1. */
  readonly byLoad: number;
  /**
   * For a fault that can have the effect by itself: 0 until the load rises above that before the fault. From then on it is `byLoad`, but
   * the fault keeps the share that it showed before the rise.
   */
  readonly byRise: number;
}

/** Returns the shares of a series that the traffic explains during a fault, by window. */
export function spikeShareOf(
  scenario: Scenario,
  result: Result,
): (series: ImpactSeries, atMs: number) => (w: number) => LoadShares {
  const blocks = new LoadBlocks(scenario, result);
  return (series, atMs) => {
    const fault = { result, blocks, series, atMs };
    const first = blocks.at(atMs);
    const expectedIn = sharesWithoutFault(fault);
    const rise = riseAfter(fault);
    const ownShare = first < rise && rise < Infinity ? shareIn(series, rise - 1) : 0;
    const shares: number[] = [];
    return (window) => {
      const block = Math.floor(window / blockLength(series));
      // The effect of a spike outlasts it: a feature stays off, and a replica has to catch up.
      for (let b = first + shares.length; b <= block; b++)
        shares.push(Math.max(expectedIn(b), Math.min(shares.at(-1) ?? 0, shareIn(series, b))));
      const byLoad = shares[block - first] ?? 0;
      const share = blockAt(series, window, window + 1).rate ?? 0;
      return { byLoad, byRise: block < rise ? 0 : Math.min(byLoad, Math.max(0, share - ownShare)) };
    };
  };
}

/** A series, and the time at which a fault begins in it. */
interface FaultInSeries {
  readonly result: Result;
  readonly blocks: LoadBlocks;
  readonly series: ImpactSeries;
  readonly atMs: number;
}

const countsIn = (series: ImpactSeries, block: number) => blockAt(series, block * blockLength(series));

const shareIn = (series: ImpactSeries, block: number): number => countsIn(series, block).rate ?? 0;

/** A share that is still rising does not show what its load leads to. */
const isSettled = ({ series, result }: FaultInSeries, block: number): boolean =>
  block === 0 || !isRaised(series, countsIn(series, block), shareIn(series, block - 1), result.scale.k);

/** Returns the share of healthy blocks that had at least the traffic of a block; 1 if there are none. */
function sharesWithoutFault(fault: FaultInSeries): (block: number) => number {
  const { result, blocks, series, atMs } = fault;
  const first = blocks.at(atMs);
  const settled = blocks.healthy.filter((b) => isSettled(fault, b));
  const before = settled.filter((b) => b < first).slice(-REFERENCES_MAX);
  // With more servers, or without a feature, the system bears more than it did at the fault.
  const changes = result.timeline.filter(
    (event) => (event.state === "up" || CHANGES.includes(event.kind)) && atMs < event.atMs,
  );
  const isUnchanged = (b: number) =>
    !changes.some((one) => one.atMs < blocks.startMs(b + 1) && blocks.startMs(b) < (one.untilMs ?? Infinity));
  const after = settled
    .filter((b) => b > first)
    .slice(0, REFERENCES_MAX)
    .filter(isUnchanged);
  return (block) => {
    // If faults are active from the start, the first load is taken to be harmless.
    if (before.length === 0 && blocks.covers(0, block)) return 0;
    const sharesOf = (references: readonly number[]) =>
      references.filter((b) => blocks.covers(b, block)).map((b) => shareIn(series, b));
    // The times after a fault may still show its effects.
    return max(sharesOf(before).slice(-LATEST_MAX)) ?? min(sharesOf(after)) ?? 1;
  };
}

/** The first block of a fault whose traffic is higher than before it, and may have the effect by itself. */
function riseAfter(fault: FaultInSeries): number {
  const { blocks, series, atMs } = fault;
  const first = blocks.at(atMs);
  const base = blocks.all.slice(0, first).findLast((b) => isSettled(fault, b)) ?? 0;
  // No utilisation shows that a replica applies its writes too slowly.
  const isRise = (b: number) => !blocks.covers(base, b) && (series.kind === "stale" || blocks.isBusy(b));
  return blocks.all.slice(first).find(isRise) ?? Infinity;
}

/** The times in which operators keep a feature off, or leave out calls. */
export function switchedOffSpans(scenario: Scenario): Span[] {
  const switches = activeActions(scenario).filter(
    ({ set }) => set === "ladder.byHand" || /\.(made|share)$/.test(namedSetting(set)?.pattern ?? ""),
  );
  return [...switches, ...scenario.ladder.byHand].map(({ at, for: ms = Infinity }) => ({
    fromMs: at,
    toMs: at + ms,
  }));
}

/** The times in which degradation rules keep a feature of a request type off. */
export function ruleSpans(scenario: Scenario, { timeline }: Result, step: Step): Span[] {
  const { rungs, access } = scenario.ladder;
  const names = [
    ...rungs.filter((rung) => stepsOfRung(rung, scenario).includes(step)),
    ...(step === "shake" ? access.rungs : []),
  ].map(({ name }) => name);
  return timeline.flatMap(({ state, rung = "", atMs, untilMs }) =>
    state === "up" && names.includes(rung) ? { fromMs: atMs, toMs: untilMs ?? Infinity } : [],
  );
}
