import { greatest, groups, least, sort } from "d3-array";
import type { Figure, Observation } from "../../result/figures/figure.ts";
import { judgeable, type Shown } from "../../result/figures/worst.ts";
import { findOutages, type SliceValue } from "./find-outages.ts";

/** The observations of a run, in the order in which they are merged with those of other runs. */
export interface AlignedRun {
  readonly parts: Figure["parts"];
  /** The run's value in the slice that decides, if an outage affects that value. */
  readonly outage?: number | undefined;
}

/** A slice, and the index of a part. */
interface Place {
  readonly slice: number;
  readonly part: number;
}

/** A slice of one run, with the part that has its worst outage, or else the part that is worst in all runs together. */
interface RankedSlice extends Place, SliceValue {
  /** 0 for the slice that is worst in all runs together. */
  readonly rank: number;
}

/**
 * Reorders the slices of each run, so that an outage counts the same whether its time and its part are fixed or random. Runs without an outage
 * are unchanged.
 *
 * @param figures the same figure, one of each run
 * @param byClock the slices of these figures, merged by their times
 */
export function alignOutages(figures: readonly Figure[], byClock: readonly Shown[]): AlignedRun[] {
  const [first] = figures as [Figure, ...Figure[]];
  const { badSlices, overlap, better } = first;
  const badness = ({ value }: { value: number }) => (better === "less" ? value : -value);
  const slicesInAll =
    least(figures.flatMap(({ parts }) => first.parts.map((_, p) => parts[p]?.slices.length ?? 0))) ?? 0;
  // The overlapping slice may repeat an outage, which must not count twice.
  const isMovable = ({ slice }: Shown) =>
    slice < slicesInAll && (badSlices === 0 || slice !== overlap?.slice);
  const names = first.parts.map(({ part }) => part);
  const places = sort(judgeable(byClock, first).filter(isMovable), (shown) => -badness(shown)).map(
    ({ slice, part }, column) => ({ slice, part: names.indexOf(part), column }),
  );
  const values = findOutages(
    places.map((place) => figures.map(({ parts }) => observationAt(parts, place))),
    first,
  );
  const worstFirst = groups(places, ({ slice }) => slice).map(([, parts]) => parts);
  const targets = worstFirst.map(([worstPart]) => worstPart as Place);
  return figures.map(({ parts }, run) => {
    const own = worstFirst.map((ofSlice, rank) => {
      const all = ofSlice.map(({ slice, part, column }) => ({
        slice,
        part,
        rank,
        ...(values[column]?.[run] as SliceValue),
      }));
      return (greatest(
        all.filter(({ isOutage }, i) => isOutage || i === 0),
        badness,
      ) ?? all[0]) as RankedSlice;
    });
    if (!own.some(({ isOutage }) => isOutage)) return { parts };
    const ordered = withOutagesAhead(own, badness);
    const deciding = ordered.slice(0, badSlices + 1);
    return {
      parts: movedParts(parts, ordered, targets),
      outage: deciding.some(({ isOutage }) => isOutage) ? least(deciding, badness)?.value : undefined,
    };
  });
}

const observationAt = (parts: Figure["parts"], { part, slice }: Place) =>
  parts[part]?.slices[slice] as Observation;

/** Moves each outage ahead of the milder slices. These keep their order, so a fault at a fixed time still counts as the next bad slice. */
function withOutagesAhead(
  slices: readonly RankedSlice[],
  badness: (slice: RankedSlice) => number,
): RankedSlice[] {
  const outages = sort(
    slices.filter(({ isOutage }) => isOutage),
    (outage) => -badness(outage),
  );
  const ordered: RankedSlice[] = [];
  for (const usual of slices.filter(({ isOutage }) => !isOutage)) {
    const ahead = outages.findLastIndex(
      (outage) => outage.rank < usual.rank || !(badness(outage) <= badness(usual)),
    );
    ordered.push(...outages.splice(0, ahead + 1), usual);
  }
  return [...ordered, ...outages];
}

/** Moves each source to its target. All parts of a slice move together, so that an outage of several parts stays one bad slice. */
function movedParts(
  parts: Figure["parts"],
  sources: readonly Place[],
  targets: readonly Place[],
): Figure["parts"] {
  return parts.map(({ part: name, slices }, p) => {
    const moved = [...slices];
    targets.forEach((to, i) => {
      const from = sources[i] as Place;
      const part = p === to.part ? from.part : p === from.part ? to.part : p;
      moved[to.slice] = observationAt(parts, { part, slice: from.slice });
    });
    return { part: name, slices: moved };
  });
}
