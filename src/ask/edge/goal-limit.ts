import type { Replication } from "../../result/figures/figure.ts";
import { halve } from "../limit/edge.ts";
import { TrialOutcome } from "../outcome.ts";
import { disturbanceOf, ownRunWith } from "./trouble.ts";
import type { TroubleRuns } from "./trouble-runs.ts";

const SHORTEST_MS = 1000;
/** The search ends when two durations differ by at most this factor. */
const CLOSE = 1.2;

/** Factor between the durations that were found and those that a second seed confirms, because chance moves the limit. */
const BESIDE = 1.1;

/** From which duration on a trouble makes the scenario's own run miss a goal. */
export interface GoalLimit {
  /** The longest duration at which all goals are met, and the shortest at which one is missed; null if there is none [ms]. */
  readonly keptMs: number | null;
  readonly missedMs: number | null;
  /** The run of that duration. */
  readonly failed: TrialOutcome | undefined;
  /** The run without the faults, if it misses goals, too. */
  readonly anyway: TrialOutcome | undefined;
  /** Goals that are close to their limits however short the trouble is. */
  readonly close: readonly string[];
  /** Whether a second seed agrees on both durations. */
  readonly isSure: boolean;
  /** The duration of the run [ms]. */
  readonly runMs: number;
}

/** Varies the duration of the trouble within the scenario's own run. */
export async function goalLimit(runs: TroubleRuns): Promise<GoalLimit> {
  const { trials } = runs;
  const { window, seeds } = trials.setup;
  const scenario = runs.changed();
  // The faults to replace are those of this scenario.
  const disturbance = disturbanceOf(scenario, window.fromMs, window.toMs) ?? runs.disturbance;
  const outcomeAfter = async (lastsMs: number, seed = 0): Promise<TrialOutcome> => {
    runs.runs.left--;
    const changed = ownRunWith(scenario, disturbance, lastsMs);
    const replications = (await trials.runAll([
      { scenario: changed, seed: seeds[seed] ?? "", ...window },
    ])) as [Replication];
    return new TrialOutcome({ sets: [], k: window.k, seeds: 1 }, changed, replications);
  };
  let alwaysClose: readonly string[] = [];
  const isKeptIn = (outcome: TrialOutcome) =>
    outcome.goalsThatAre("missed").length === 0 &&
    outcome.closeGoals.every((goal) => alwaysClose.includes(goal));
  const isKept = async (lastsMs: number, seed = 0) => isKeptIn(await outcomeAfter(lastsMs, seed));
  const longest = Math.max(SHORTEST_MS, window.toMs - disturbance.atMs);
  const own = Math.min(longest, Math.max(SHORTEST_MS, disturbance.lastsMs));
  const ofOwn = await outcomeAfter(own);
  const ofShortest = isKeptIn(ofOwn) || own === SHORTEST_MS ? ofOwn : await outcomeAfter(SHORTEST_MS);
  alwaysClose = ofShortest.closeGoals;
  const isOwnKept = isKeptIn(ofOwn);
  const isEndKept = isOwnKept ? own === longest || (await isKept(longest)) : isKeptIn(ofShortest);
  const found =
    isOwnKept === isEndKept
      ? { holds: isOwnKept ? longest : null, fails: isOwnKept ? null : SHORTEST_MS }
      : await halve(
          isOwnKept ? { holds: own, fails: longest } : { holds: SHORTEST_MS, fails: own },
          CLOSE,
          isKept,
        );
  const isBetween = found.holds !== null && found.fails !== null;
  const keptMs = found.holds === null ? null : rounded(isBetween ? found.holds / BESIDE : found.holds);
  const missedMs =
    found.fails === null ? null : rounded(isBetween ? Math.min(longest, found.fails * BESIDE) : found.fails);
  const failed = missedMs === null ? undefined : await outcomeAfter(missedMs, 1);
  const without = keptMs === null && disturbance.kind === "faults" ? await outcomeAfter(0) : undefined;
  return {
    ...{
      keptMs,
      missedMs,
      failed,
      close: alwaysClose,
      anyway: without?.goalsThatAre("missed").length === 0 ? undefined : without,
    },
    isSure: (keptMs === null || (await isKept(keptMs, 1))) && (failed === undefined || !isKeptIn(failed)),
    runMs: window.toMs - window.fromMs,
  };
}

/** Two digits: the limit is not known more exactly. */
const rounded = (ms: number): number => Number(ms.toPrecision(2));
