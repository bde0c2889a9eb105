import { greatest, sum } from "d3-array";
import type { CaseResult } from "../../../result/capacity/order.ts";
import { neededScale } from "../../../result/figures/busy-components.ts";
import { saturatedBottlenecks } from "../../../result/parts/bottlenecks.ts";
import { type Headroom, hasNoHeadroom, headroomByPart } from "../../../result/parts/headroom.ts";
import type { Result } from "../../../result/result.ts";
import { roundFigure } from "../../../result/text/round-figure.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { answeredIn } from "../../check/figures-of-runs.ts";
import type { Judgement } from "../../experiment/judge.ts";
import { bottlenecksOfMiss } from "../bottleneck.ts";
import { NEARLY, partName, resourceId } from "../parts-full.ts";
import type { HardSeed } from "./lessons.ts";
import type { Reading } from "./smallest.ts";

/** The result of a case, with the runs behind it. */
export interface Outcome extends Reading, Pick<Judgement, "runs"> {
  readonly caseResult: CaseResult;
  /** The result of a seed that misses a budget on its own, or else of the first seed. */
  readonly result: Result;
  /** That seed, if guesses do not try it yet. */
  readonly newMiss?: HardSeed | undefined;
  /** Required goals that a failure leaves without a verdict. */
  readonly unjudged: readonly string[];
}

const BEST_FIRST: readonly CaseResult["verdict"][] = ["met", "undecided", "overloaded", "missed"];

/** Of outcomes with the same verdict, that with the most errors is the worst. */
export const severityOf = ({ caseResult }: Outcome): number =>
  BEST_FIRST.indexOf(caseResult.verdict) + caseResult.lost / 2;

/** Of several failures, the worst decides, and the parts of all count. */
export function worstOf(all: readonly Outcome[]): Outcome {
  const lacking = all.filter(({ isEnough }) => !isEnough);
  const deciding = lacking.length > 0 ? lacking : all;
  const worst = greatest(deciding, severityOf) as Outcome;
  const seeds = Math.min(...deciding.map(({ caseResult }) => caseResult.seeds));
  return {
    ...worst,
    ...(worst.isEnough && { caseResult: { ...worst.caseResult, seeds } }),
    unjudged: [...new Set(all.flatMap(({ unjudged }) => unjudged))],
    rooms: all.flatMap(({ rooms }) => rooms),
    bottlenecks: (busyMin) => deciding.flatMap(({ bottlenecks }) => bottlenecks(busyMin)),
  };
}

export function sharesOf(
  { ladder }: Scenario,
  runs: Judgement["runs"],
): Pick<CaseResult, "lost" | "degraded"> {
  // The shares are wrong if a light component was busy.
  if (neededScale(runs) !== undefined) return { lost: 0 };
  const asked = sum(runs, ({ people }) => sum(Object.values(people?.asked ?? {})));
  const degraded = sum(runs, ({ people }) => people?.degraded) / Math.max(1, asked);
  const hasLadder = ladder.rungs.length + (ladder.access?.rungs.length ?? 0) > 0;
  return {
    lost: roundFigure(1 - answeredIn(runs), "share"),
    ...((hasLadder || degraded > 0) && { degraded: roundFigure(degraded, "share") }),
  };
}

/** The parts behind the budgets that an outcome does not meet, or else its busy parts. A fault may saturate others, which no budget needs. */
export function partsBehind({ caseResult, result, rooms, bottlenecks }: Outcome): readonly Headroom[] {
  const names = caseResult.goals.flatMap((goal) => bottlenecksOfMiss(result, goal)).map(({ part }) => part);
  const named = rooms.filter((room) => names.includes(partName(result, room)));
  return named.length > 0 ? named : bottlenecks(NEARLY);
}

/** The parts of a run, from a time on. */
export function partsIn(result: Result, sinceMs: number): Pick<Reading, "rooms" | "bottlenecks"> {
  const { fromMs, partWindowMs } = result.series;
  const rooms = headroomByPart(result, (window) => fromMs + (window + 1) * partWindowMs > sinceMs);
  return {
    rooms,
    bottlenecks: (busyMin) => {
      const busy = new Map(
        rooms
          .filter((room) => hasNoHeadroom(room) || room.full.value >= busyMin)
          .map((room) => [resourceId(room.load), room]),
      );
      const isBusy = (room: Headroom) => busy.has(resourceId(room.load));
      return saturatedBottlenecks(result, isBusy, isBusy).flatMap(
        (room) => busy.get(resourceId(room.load)) ?? [],
      );
    },
  };
}
