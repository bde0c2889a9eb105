import type { Simulation } from "../../kernel/simulation.ts";
import { activeActions } from "../../scenario/names.ts";
import { orderOf, planOfRung, type RungPlan } from "../../scenario/rungs.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type Load, limitLoad, poolLoad } from "../assembly/watch/loads.ts";
import type { FaultSchedule } from "../base/fault-schedule.ts";
import { counterIncrease } from "../measure/part-series.ts";
import type { TimelineSink } from "../measure/timeline.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import type { SetCell } from "../sets/set-cell.ts";
import { Ladder, type RungParams } from "./ladder.ts";

/** Figures for rungs besides the load; `RungTrigger` refers to them by index. */
export const FIGURES = ["queueWait", "failures", "queueDepth"] as const;

/** Rungs that also relieve the database, because they stop a whole step. All others relieve only the logic servers. */
const CLOSES: ReadonlySet<string> = new Set(["share", "open", "grab"]);

type Rungs = Scenario["ladder"]["rungs"] | Scenario["ladder"]["access"]["rungs"];

/** The parameters of a ladder's rungs. */
export function rungParams(rungs: Rungs): RungParams[] {
  return rungs.map(({ name, gives, on, off, also }) => ({
    name,
    // Without thresholds, no utilisation takes the rung, or keeps it taken.
    on: on ?? Number.POSITIVE_INFINITY,
    off: off ?? Number.POSITIVE_INFINITY,
    wide: CLOSES.has(gives),
    also: also.map((trigger) => ({
      figure: FIGURES.indexOf(trigger.trigger),
      on: trigger.on,
      off: trigger.off,
    })),
  }));
}

/** No load has this name, so a ladder never takes the rungs of other ladders. */
const OF_OTHERS = "";

/** The ladder of a set, a cell or a region. All number the rungs as the scenario does, but take only their own. */
export function makeLadder(
  scenario: Scenario,
  part: string,
  isOwn: (plan: RungPlan) => boolean,
  sink: TimelineSink,
): Ladder {
  const { ladder } = scenario;
  const rungs = rungParams(ladder.rungs).map((rung, i) => {
    const plan = planOfRung(ladder.rungs[i], scenario);
    return { ...rung, watches: isOwn(plan) ? orderOf(plan) : OF_OTHERS };
  });
  return new Ladder({ ...ladder, part, rungs }, sink);
}

/** A mean over all calls of the last `checks`, so that checks without a call do not lower it. */
export function meanPerCall(amount: Load, calls: Load, checks: number): Load {
  const meanAmount = movingMean(amount, checks);
  const meanCalls = movingMean(calls, checks);
  return (everyMs) => meanAmount(everyMs) / Math.max(1 / checks, meanCalls(everyMs));
}

/** `meanPerCall` for two running totals. */
export const movingRatio = (amount: () => number, calls: () => number, checks: number): Load =>
  meanPerCall(counterIncrease(amount), counterIncrease(calls), checks);

/** The mean wait in a set, for logic servers, commits, reads and workers [ms], and the share of its requests that were refused or failed. */
export const waitAndErrorMeters = (cell: SetCell, checks: number): Load[] => [
  movingRatio(
    () => cell.waitedMs + (cell.parts.reads.limit?.waitedMs ?? 0),
    () => cell.parts.logic.arrived,
    checks,
  ),
  movingRatio(
    () => cell.refused + cell.expired + cell.unavailable,
    () => cell.refused + cell.expired + cell.entered,
    checks,
  ),
];

/** The figures for the gala's rungs in a set's ladder: means over the ladder's window, and the current queue depth. */
export class LadderCheck {
  utilisation = 0;
  /** Utilisation of the logic servers alone. */
  logicUtilisation = 0;
  /** By `FIGURES`: mean wait [ms], share of the requests refused or failed, messages in the wallet queue. */
  readonly figures = new Float64Array(FIGURES.length);

  private readonly busy: (everyMs: number) => number;
  private readonly logicBusy: (everyMs: number) => number;
  private readonly others: readonly ((everyMs: number) => number)[];

  constructor(cell: SetCell, sim: Simulation, { scenario, k }: WorldParams) {
    const { every, window, rungs } = scenario.ladder;
    const checks = Math.max(1, Math.round(window / every));
    const now = () => sim.now;
    const logicLoad = logicMeter(cell, now);
    const databaseLoad = databaseMeter(cell, now);
    let ofLogic = 0;
    this.logicBusy = movingMean((everyMs) => (ofLogic = logicLoad(everyMs)), checks);
    this.busy = movingMean((everyMs) => Math.max(ofLogic, databaseLoad(everyMs)), checks);
    // Figures that no rung uses are not computed.
    this.others = rungs.every(({ also }) => also.length === 0)
      ? []
      : [...waitAndErrorMeters(cell, checks), () => k * cell.wallet.queue.depth];
  }

  /** Updates the figures for the last everyMs. */
  take(everyMs: number): void {
    this.logicUtilisation = this.logicBusy(everyMs);
    this.utilisation = this.busy(everyMs);
    this.others.forEach((meter, figure) => {
      this.figures[figure] = meter(everyMs);
    });
  }
}

/** The mean of a meter's last `checks` values. */
export function movingMean(
  meter: (windowMs: number) => number,
  checks: number,
): (windowMs: number) => number {
  const last = new Float64Array(checks);
  let at = 0;
  return (windowMs) => {
    last[at] = meter(windowMs);
    at = (at + 1) % checks;
    // Not `reduce`, which calls a function for each value: this runs for every set in every simulated second.
    let sum = 0;
    for (let i = 0; i < checks; i++) sum += last[i];
    return sum / checks;
  };
}

/** Utilisation of a set's logic servers since the last check. */
const logicMeter = ({ parts: { logic } }: SetCell, now: () => number): Load => poolLoad(logic, now);

/** Utilisation of a set's commits or of its database's workers, whichever is higher. */
function databaseMeter({ parts: { commits, workers } }: SetCell, now: () => number): Load {
  const committing = limitLoad(commits, now);
  if (workers === undefined) return committing;
  const working = poolLoad(workers.pool, now);
  return (windowMs) => Math.max(committing(windowMs), working(windowMs));
}

/** A part with rungs that can be taken by hand. */
interface PartWithRungs {
  takeByHand(nowMs: number, rung: number, taken: boolean): void;
}

/** Takes and returns rungs of a part in this region by hand, at the times in the scenario. */
export function takeRungsByHand(
  scenario: Scenario,
  region: string,
  schedule: FaultSchedule,
  taker: PartWithRungs,
  { rungs }: Ladder,
): void {
  for (const { rung, at, for: lasts, regions } of rungsByHand(scenario)) {
    const index = rungs.findIndex(({ name, watches }) => name === rung && watches !== OF_OTHERS);
    if (index < 0 || (regions !== "all" && !regions.includes(region))) continue;
    schedule.add({
      atMs: at,
      untilMs: at + (lasts ?? Number.POSITIVE_INFINITY),
      apply: (nowMs) => taker.takeByHand(nowMs, index, true),
      revert: (nowMs) => taker.takeByHand(nowMs, index, false),
    });
  }
}

/** Rungs taken by hand, as set in the ladder or by operators' actions. */
function rungsByHand({ actions, ladder }: Scenario): Scenario["ladder"]["byHand"] {
  const taken = activeActions({ actions }).flatMap((action) =>
    action.set === "ladder.byHand"
      ? [{ rung: action.to, at: action.at, for: action.for, regions: "all" as const }]
      : [],
  );
  return [...ladder.byHand, ...taken];
}
