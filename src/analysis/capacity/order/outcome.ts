import { greatest, sum } from "d3-array";
import type { CaseResult, Order } from "../../../result/capacity/order.ts";
import type { TooCoarse } from "../../../result/capacity/too-coarse.ts";
import { oncePer } from "../../../result/once-per.ts";
import { saturatedBottlenecks } from "../../../result/parts/bottlenecks.ts";
import { type Headroom, hasNoHeadroom, headroomByPart } from "../../../result/parts/headroom.ts";
import { faultFreeWindowFilter } from "../../../result/parts/whole.ts";
import type { Result } from "../../../result/result.ts";
import { roundFigure } from "../../../result/text/round-figure.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { answeredIn } from "../../check/figures-of-runs.ts";
import type { Judgement } from "../../experiment/judge.ts";
import type { FailureCase } from "../failure-cases.ts";
import { resourceId } from "../parts-full.ts";

/** The components in a run. */
interface Parts {
  readonly rooms: readonly Headroom[];
  /** Those that are at least this busy, and do not only wait for another such component. */
  bottlenecks(busyMin: number): readonly Headroom[];
}

/** The result of a case, with the runs behind it. */
export interface Outcome extends Parts, Pick<Judgement, "runs"> {
  readonly caseResult: CaseResult;
  /** Whether larger sizes are of no use: the budgets are met, or no size could prove it. */
  readonly isEnough: boolean;
  /** Required goals that a failure leaves without a verdict. */
  readonly unjudged: readonly string[];
  readonly scenario: Scenario;
  /** That of the first seed. */
  readonly result: Result;
  /** Set if a verdict needs a scale that the search cannot afford. */
  readonly tooCoarse?: TooCoarse | undefined;
  /** If the failure gate was run: what it says. */
  readonly gate?: Order["gate"];
  /** If it is the worst of several failures: the outcome of each. */
  readonly byFailure?: readonly { readonly failure: FailureCase; readonly outcome: Outcome }[];
}

const BEST_FIRST: readonly CaseResult["verdict"][] = ["met", "undecided", "overloaded", "missed"];

/** Of outcomes with the same verdict, that with the most errors is the worst. */
const severityOf = ({ caseResult }: Outcome): number =>
  BEST_FIRST.indexOf(caseResult.verdict) + caseResult.lost / 2;

/** Of several failures, the worst decides, and the parts of all count. */
export function worstOf(byFailure: NonNullable<Outcome["byFailure"]>): Outcome {
  const all = byFailure.map(({ outcome }) => outcome);
  const lacking = all.filter(({ isEnough }) => !isEnough);
  const deciding = lacking.length > 0 ? lacking : all;
  const worst = greatest(deciding, severityOf) as Outcome;
  const seeds = Math.min(...deciding.map(({ caseResult }) => caseResult.seeds));
  return {
    ...worst,
    byFailure,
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
  const asked = sum(runs, ({ people }) => sum(Object.values(people?.asked ?? {})));
  const degraded = sum(runs, ({ people }) => people?.degraded) / Math.max(1, asked);
  const hasLadder = ladder.rungs.length + (ladder.access?.rungs.length ?? 0) > 0;
  return {
    lost: roundFigure(1 - answeredIn(runs), "share"),
    ...((hasLadder || degraded > 0) && { degraded: roundFigure(degraded, "share") }),
  };
}

/** The parts of a run apart from its faults, the busiest first. */
export const calmParts = ({ result }: Outcome): Headroom[] => calmPartsOf(result);

const calmPartsOf = oncePer((result: Result) => headroomByPart(result, faultFreeWindowFilter(result)));

/** The parts of a run, from a time on. */
export function partsIn(result: Result, sinceMs: number): Parts {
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
