import { greatest, groups, least, sort } from "d3-array";
import type { Figure, Observation } from "../../result/figures/figure.ts";
import { judgeable, type Shown } from "../../result/figures/worst.ts";
import { findOutages, type SliceValue } from "./find-outages.ts";

/** The observations of a run, in the order in which they are merged with those of other runs. */
export interface AlignedRun {
  readonly parts: Figure["parts"];
  /** The run's value in the slice that decides, without sampling noise, if an outage affects that value. */
  readonly outage?: number | undefined;
}

/** A slice of time, and the index of a *part*: one of the components or regions that a budget covers. */
interface Place {
  readonly slice: number;
  readonly part: number;
}

/** A slice of one run, with the part that has its worst outage, or else the part that is worst in all runs together. */
interface RankedSlice extends Place, SliceValue {
  /** 0 for the slice that is worst in all runs together. */
  readonly rank: number;
  /** The value of this place in all runs together. */
  readonly usual: number;
}

/** A slice and part that may be moved. `column` is its index in the table of all such places. */
interface MovablePlace extends Place {
  readonly column: number;
  readonly usual: number;
}

type Badness = (slice: { value: number }) => number;

/**
 * Reorders the slices of each run, so that an outage counts the same whether its time and its part are fixed or random.
 *
 * Runs are merged slice by slice. If each of 20 runs has an outage in another minute, each merged minute would hold only a twentieth of one. So
 * each run's outages move to the slices that are worst in all runs together. Runs without an outage are unchanged.
 *
 * @param figures the same figure, one of each run
 * @param byClock the slices of these figures, merged by their times
 */
export function alignOutages(figures: readonly Figure[], byClock: readonly Shown[]): AlignedRun[] {
  const [first] = figures as [Figure, ...Figure[]];
  const badness: Badness = ({ value }) => (first.better === "less" ? value : -value);
  const places = movablePlaces(figures, byClock, badness);
  const observations = places.map((place) => figures.map(({ parts }) => observationAt(parts, place)));
  const valuesByColumn = findOutages(observations, first);
  const placesBySlice = groups(places, ({ slice }) => slice).map(([, ofSlice]) => ofSlice);
  const targets = placesBySlice.map(([worstPlace]) => worstPlace as Place);

  return figures.map(({ parts }, run) => {
    const slices = placesBySlice.map((ofSlice, rank) => {
      const candidates = ofSlice.map(({ slice, part, column, usual }) => ({
        slice,
        part,
        rank,
        usual,
        ...(valuesByColumn[column]?.[run] as SliceValue),
      }));
      return worstPartOf(candidates, badness);
    });
    if (!slices.some(({ isOutage }) => isOutage)) return { parts };
    const ordered = withOutagesAhead(slices, badness);
    // The budget allows `badSlices` bad slices, so the mildest of one more decides.
    const worstSlices = ordered.slice(0, first.badSlices + 1);
    const hasOutage = worstSlices.some(({ isCertain }) => isCertain);
    const withoutNoise = worstSlices.map(({ isCertain, value, usual }) => ({
      value: isCertain ? value : usual,
    }));
    return {
      parts: movedParts(parts, ordered, targets),
      outage: hasOutage ? least(withoutNoise, badness)?.value : undefined,
    };
  });
}

/** The places that all runs have, and that have enough samples; the worst in all runs together first. */
function movablePlaces(
  figures: readonly Figure[],
  byClock: readonly Shown[],
  badness: Badness,
): MovablePlace[] {
  const [first] = figures as [Figure, ...Figure[]];
  const { badSlices, overlap } = first;
  const sliceCounts = figures.flatMap(({ parts }) =>
    first.parts.map((_, part) => parts[part]?.slices.length ?? 0),
  );
  const commonSlices = least(sliceCounts) ?? 0;
  // The overlapping slice may repeat an outage, which must not count twice.
  const isMovable = ({ slice }: Shown) =>
    slice < commonSlices && (badSlices === 0 || slice !== overlap?.slice);
  const worstFirst = sort(judgeable(byClock, first).filter(isMovable), (merged) => -badness(merged));
  const partNames = first.parts.map(({ part }) => part);
  return worstFirst.map(({ slice, part, value }, column) => ({
    slice,
    part: partNames.indexOf(part),
    column,
    usual: value,
  }));
}

/** Of the parts of one slice: the first, which is worst in all runs together, unless another has a worse outage. */
function worstPartOf(parts: readonly RankedSlice[], badness: Badness): RankedSlice {
  const candidates = parts.filter(({ isOutage }, i) => isOutage || i === 0);
  return (greatest(candidates, badness) ?? parts[0]) as RankedSlice;
}

const observationAt = (parts: Figure["parts"], { part, slice }: Place) =>
  parts[part]?.slices[slice] as Observation;

/** Moves each outage ahead of the milder slices. These keep their order, so a fault at a fixed time still counts as the next bad slice. */
function withOutagesAhead(slices: readonly RankedSlice[], badness: Badness): RankedSlice[] {
  const outages = sort(
    slices.filter(({ isOutage }) => isOutage),
    (outage) => -badness(outage),
  );
  const ordered: RankedSlice[] = [];
  for (const usual of slices.filter(({ isOutage }) => !isOutage)) {
    const lastAhead = outages.findLastIndex(
      (outage) => outage.rank < usual.rank || !(badness(outage) <= badness(usual)),
    );
    ordered.push(...outages.splice(0, lastAhead + 1), usual);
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
      // The source's part and the target's part swap their places.
      let part = p;
      if (p === to.part) part = from.part;
      else if (p === from.part) part = to.part;
      moved[to.slice] = observationAt(parts, { part, slice: from.slice });
    });
    return { part: name, slices: moved };
  });
}
