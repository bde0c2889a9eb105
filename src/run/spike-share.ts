import { max, min, range, sum } from "d3-array";
import {
  blockAt,
  blockLength,
  faultEndMs,
  type ImpactSeries,
  isRaised,
} from "../result/derived/fault-periods.ts";
import { LOSS_WINDOW_MS } from "../result/derived/loss-windows.ts";
import { maxSeedDifference } from "../result/derived/significance.ts";
import { partLoads, UTILISATION_BUSY, wasSaturated } from "../result/parts/part-loads.ts";
import type { Result, Step, TimelineEvent } from "../result/result.ts";
import type { Span } from "../result/span.ts";
import { usedSteps } from "../result/steps.ts";
import { activeActions } from "../scenario/names.ts";
import { namedSetting } from "../scenario/parts/actions.ts";
import { stepsOfRung } from "../scenario/rungs.ts";
import type { Scenario } from "../scenario/scenario.ts";

/** Traffic that is higher by up to this share, apart from chance, is the same load. */
const SAME_LOAD = 0.1;
/** Number of blocks without a fault that are compared, before a fault and after it. */
const REFERENCES_MAX = 30;
/** Of the blocks before a fault that had enough load, the worst of this many counts. A rule may turn its feature on and off by chance. */
const LATEST_MAX = 3;
/** Events that may add capacity. */
const CHANGES: readonly TimelineEvent["kind"][] = ["scale", "action", "join"];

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
  result: Result,
): (series: ImpactSeries, atMs: number) => (w: number) => LoadShares {
  const { incidents = [], series: all, scale, clock, timeline } = result;
  const length = LOSS_WINDOW_MS / all.stepWindowMs;
  const blocks = range((clock.endedMs - all.fromMs) / LOSS_WINDOW_MS);
  const loads = usedSteps(result).map((step) =>
    blocks.map((b) => sum(all.steps[step].offered.slice(b * length, (b + 1) * length))),
  );
  const covers = (reference: number, block: number) =>
    loads.every((load) => {
      const [known = 0, now = 0] = [load[reference], load[block]];
      return now <= (1 + SAME_LOAD) * known + maxSeedDifference(known + now, scale.k);
    });
  const startOf = (block: number) => all.fromMs + block * LOSS_WINDOW_MS;
  const faults = incidents.map((fault) => ({ fromMs: fault.atMs, toMs: faultEndMs(result, fault) }));
  const healthy = blocks.filter((b) =>
    faults.every(({ fromMs, toMs }) => toMs <= startOf(b) || startOf(b + 1) <= fromMs),
  );
  const components = partLoads(result);
  /** Whether the requests that began in a block may have waited for a component. */
  const isBusy = (block: number) =>
    [block, block + 1].some((b) => {
      const w = Math.floor((b * LOSS_WINDOW_MS) / all.partWindowMs);
      return components.some((load) => (load.full[w] ?? 0) > UTILISATION_BUSY || wasSaturated(load, w));
    });

  return (series, atMs) => {
    const at = (block: number) => blockAt(series, block * blockLength(series));
    const shareIn = (block: number) => at(block).rate ?? 0;
    // A share that is still rising does not show what its load leads to.
    const isSettled = (b: number) => b === 0 || !isRaised(series, at(b), shareIn(b - 1), scale.k);
    const settled = healthy.filter(isSettled);
    const first = Math.max(0, Math.floor((atMs - all.fromMs) / LOSS_WINDOW_MS));
    const before = settled.filter((b) => b < first).slice(-REFERENCES_MAX);
    // With more servers, or without a feature, the system bears more than it did at the fault.
    const changes = timeline.filter(({ kind, state }) => state === "up" || CHANGES.includes(kind));
    const isUnchanged = (block: number) =>
      !changes.some(
        (one) =>
          one.atMs < startOf(block + 1) && atMs < one.atMs && startOf(block) < (one.untilMs ?? Infinity),
      );
    const after = settled
      .filter((b) => b > first)
      .slice(0, REFERENCES_MAX)
      .filter(isUnchanged);
    const expectedIn = (block: number) => {
      // If faults are active from the start, the first load is taken to be harmless.
      if (before.length === 0 && covers(0, block)) return 0;
      const isCovering = (b: number) => covers(b, block);
      // The times after a fault may still show its effects.
      return (
        max(before.filter(isCovering).slice(-LATEST_MAX), shareIn) ??
        min(after.filter(isCovering), shareIn) ??
        1
      );
    };
    const base = blocks.slice(0, first).findLast(isSettled) ?? 0;
    // No utilisation shows that a replica applies its writes too slowly.
    const rise =
      blocks.slice(first).find((b) => !covers(base, b) && (series.kind === "stale" || isBusy(b))) ?? Infinity;
    const ownShare = first < rise && rise < Infinity ? shareIn(rise - 1) : 0;
    const shares: number[] = [];
    return (window) => {
      const block = Math.floor(window / blockLength(series));
      // The effect of a spike outlasts it: a feature stays off, and a replica has to catch up.
      for (let b = first + shares.length; b <= block; b++)
        shares.push(Math.max(expectedIn(b), Math.min(shares.at(-1) ?? 0, shareIn(b))));
      const byLoad = shares[block - first] ?? 0;
      const share = blockAt(series, window, window + 1).rate ?? 0;
      return { byLoad, byRise: block < rise ? 0 : Math.min(byLoad, Math.max(0, share - ownShare)) };
    };
  };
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
