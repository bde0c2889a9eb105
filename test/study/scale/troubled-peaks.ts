import { highestLevel, type LoadedFamily, loadOf } from "../../../src/result/figures/part-levels.ts";
import { type Result, STEPS } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { coarsestScale } from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

/** The gala's peak as it is, and in ten kinds of trouble: what is changed for each. */
export const PEAKS: Readonly<Record<string, readonly string[]>> = {
  "the gala's peak": [],
  "less WiFi": ["carriers.mix={wifi: 40%, 4g: 25%, 3g: 25%, 2g: 10%}"],
  "carriers of 25, 25 and 50 %": [
    `carriers.entries=[${["telecom", "unicom", "mobile"]
      .map((id) => {
        const share = id === "mobile" ? "50%" : "25%";
        return `{id: ${id}, name: ${id}, wifi: ${share}, cellular: ${share}, evening: []}`;
      })
      .join(", ")}]`,
    "carriers.uplink.bandwidth=20Gbps",
    "carriers.downlink.bandwidth=40Gbps",
  ],
  "3.2 k commits/s a set": ["sets.storage.commits=3.2k/s"],
  "32 logic servers a set": ["sets.logic.servers=32"],
  "a set's database down": ['faults=[{kind: setDatabaseDown, set: set-07, at: "22:30:40", for: 30s}]'],
  "the main line cut": ['faults=[{kind: cutLine, line: sz-sh-main, at: "22:30:40", for: 30s}]'],
  "groups of 60": ["packets.group.members=60"],
  "560 access servers": ["access.servers=560"],
  "groups of 100": ["packets.group.members=100"],
  "groups of 500": ["packets.group.members=500"],
};

/** What a run says of a peak: shares of each step's requests, the fullest parts, and what was given up. */
export interface Peak {
  /** Simulated requests of each step. */
  requests: number[];
  answered: number[];
  degraded: number[];
  sets: number;
  clusters: number;
  rungs: number;
  masks: number;
  lateCredits: number;
}

/** Fewer requests of a step say less of it than a percentage point. */
const REQUESTS_MIN = 2000;

function scenarioAt(name: keyof typeof PEAKS): Scenario {
  const text = "{version: 1, name: a peak, extends: gala-peak.yaml, run: {drain: 15s}, budgets: []}";
  return scenarioOf(text, PEAKS[name]);
}

/** The scale at which a run of the peak gives its verdict: its own, or the finer one that decides. */
export function scaleTaken(name: keyof typeof PEAKS): number {
  const scenario = scenarioAt(name);
  return Math.min(scenario.run.scale, coarsestScale(scenario));
}

/** Runs a stretch of the peak at scale 1/k. */
export async function peakAt(
  name: keyof typeof PEAKS,
  k: number,
  window: { fromMs: number; toMs: number; seed?: string },
): Promise<Peak> {
  const result = await run(scenarioAt(name), { k, ...window });
  const count = (kind: string) => result.timeline.filter((event) => event.kind === kind).length;
  return {
    requests: STEPS.map((step) => result.simulated[step].offered),
    answered: STEPS.map((step) => shareOf(result, step, "full") + shareOf(result, step, "degraded")),
    degraded: STEPS.map((step) => shareOf(result, step, "degraded")),
    sets: fullest(result, "sets"),
    clusters: fullest(result, "clusters"),
    rungs: count("rung"),
    masks: count("mask"),
    lateCredits: result.money.lateCredits,
  };
}

/** The mean of runs under several seeds. */
export function meanOf(peaks: readonly Peak[]): Peak {
  const mean = (figureOf: (peak: Peak) => number) =>
    peaks.reduce((sum, peak) => sum + figureOf(peak), 0) / peaks.length;
  const means = (figureOf: (peak: Peak) => number[]) =>
    STEPS.map((_, i) => mean((peak) => figureOf(peak)[i] as number));
  return {
    requests: means((peak) => peak.requests.map((requests) => requests * peaks.length)),
    answered: means((peak) => peak.answered),
    degraded: means((peak) => peak.degraded),
    sets: mean((peak) => peak.sets),
    clusters: mean((peak) => peak.clusters),
    rungs: Math.round(mean((peak) => peak.rungs)),
    masks: Math.round(mean((peak) => peak.masks)),
    lateCredits: mean((peak) => peak.lateCredits),
  };
}

/** What a coarse run is off by: in percentage points, of the worst step and the worst family of parts. */
export function offBy(coarse: Peak, fine: Peak): { shares: number; loads: number } {
  const most = (a: readonly number[], b: readonly number[]) =>
    100 * Math.max(...a.map((value, i) => Math.abs(value - (b[i] as number))));
  const withEnoughRequests = (withEnoughRequests: readonly number[]) =>
    withEnoughRequests.filter((_, i) => (coarse.requests[i] as number) >= REQUESTS_MIN);
  return {
    shares: Math.max(
      most(withEnoughRequests(coarse.answered), withEnoughRequests(fine.answered)),
      most(withEnoughRequests(coarse.degraded), withEnoughRequests(fine.degraded)),
    ),
    loads: most([coarse.sets, coarse.clusters], [fine.sets, fine.clusters]),
  };
}

function shareOf({ totals }: Result, step: (typeof STEPS)[number], how: "full" | "degraded"): number {
  return totals[step].offered === 0 ? 0 : totals[step].answered[how] / totals[step].offered;
}

function fullest(result: Result, family: LoadedFamily): number {
  const { fromMs } = result.series;
  const level = highestLevel(result, loadOf(family), undefined, {
    fromMs,
    toMs: fromMs + 24 * 3_600_000,
  });
  return level.kind === "level" ? (level.value ?? 0) : 0;
}
