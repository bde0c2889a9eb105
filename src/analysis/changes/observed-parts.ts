import { type Headroom, headroomByPart } from "../../result/parts/headroom.ts";
import type { Result } from "../../result/result.ts";
import type { MissPeriod } from "../../result/schema/miss.ts";

const periodsOf = ({ goals = [] }: Result): MissPeriod[] =>
  goals.flatMap(({ isKept, miss }) => (isKept === false ? (miss?.periods ?? []) : []));

/** A period begins up to a window of parts before the fault that it shows. */
const earlyFaults = ({ incidents = [], series }: Result, { when, faults }: MissPeriod): number[] => {
  const lateMs = when?.requests === undefined ? series.partWindowMs : series.stepWindowMs;
  return faults.filter((place) => when !== undefined && (incidents[place]?.atMs ?? 0) < when.fromMs + lateMs);
};

/** The faults that were at work when a goal began to be missed, by their indexes in `incidents`. */
export const faultsAtOnset = (result: Result): number[] =>
  periodsOf(result).flatMap((period) => earlyFaults(result, period));

/** The parts that were full when a goal was missed, although no fault had begun and they waited for no other part. */
export function fullWithoutFault(result: Result): Headroom[] {
  const full = periodsOf(result)
    .filter((period) => earlyFaults(result, period).length === 0)
    .flatMap((period) => period.full?.slice(0, 1) ?? [])
    .filter(({ waitsFor }) => waitsFor === undefined);
  return full.length === 0
    ? []
    : headroomByPart(result).filter(({ load }) =>
        full.some(
          ({ family, metric, parts }) =>
            family === load.kind.family && metric === load.kind.metric && parts.includes(load.part),
        ),
      );
}
