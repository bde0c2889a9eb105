import { greatest, groups, sum } from "d3-array";
import type { Span } from "../../result/span.ts";
import { highestOf, lengthMs, overlaps, totalOf } from "./columns.ts";
import { type Column, type Gap, type Lane, TONES, type Tone } from "./strip.ts";

/** A rectangle. Its sides are shares of the time axis, because strips have any width. Top and bottom are pixels from the strip's top. */
export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** A lane at its place in a strip. */
export interface LaneShape {
  readonly lane: Lane;
  /** With the space for labels above the highest column. */
  readonly top: number;
  readonly bottom: number;
  /** The stacked pieces of all columns, in order of time. */
  readonly areas: readonly (Box & { readonly tone: Tone })[];
  /** The whole columns, if a line runs along their tops. */
  readonly line: readonly Box[];
  readonly gaps: readonly Box[];
  readonly outages: readonly Box[];
  readonly moments: readonly Box[];
  readonly levels: readonly Box[];
}

/** Space above a lane for a row of labels [px]. */
const HEAD_PX = 21;
/** Space between bars [px]. */
const BAR_GAP_PX = 3;
/** A gap of a second is visible in a run of hours. */
const SHARE_MIN = 0.003;
/** One failed server of a hundred is visible [px]. */
const GAP_MIN_PX = 2;
const COLUMNS_MAX = 400;

export const shareOf = (axis: Span, ms: number): number =>
  Math.min(1, Math.max(0, (ms - axis.fromMs) / lengthMs(axis)));

/** Stacks the lanes of a strip. */
export function shapesOf(lanes: readonly Lane[], axis: Span): LaneShape[] {
  let end = 0;
  return lanes.map((lane) => {
    const top = end + (lane.isBar ? BAR_GAP_PX : 0);
    const bottom = top + (lane.isBar ? 0 : HEAD_PX) + lane.heightPx;
    end = bottom + 1;
    const sides = ({ fromMs, toMs }: Span) => ({ left: shareOf(axis, fromMs), right: shareOf(axis, toMs) });
    const columns = thinned(
      lane.columns.filter((column) => overlaps(column, axis)),
      axis,
    );
    const scale = lane.heightPx / ((lane.max ?? highestOf(columns)) || 1);
    const boxes = (spans: readonly Gap[] = []) =>
      spans
        .filter((span) => overlaps(span, axis))
        .map(({ between, ...span }) => {
          const { left, right } = sides(span);
          const [lowPx = 0, highPx = lane.heightPx] = between?.map((value) => scale * value) ?? [];
          return {
            left,
            right: Math.max(right, left + SHARE_MIN),
            top: bottom - highPx,
            bottom: bottom - Math.min(lowPx, Math.max(0, highPx - GAP_MIN_PX)),
          };
        });
    const areas = columns.flatMap((column) => {
      const edge = (tones: number) =>
        Math.round(2 * (bottom - scale * sum(TONES.slice(0, tones), (tone) => column[tone]))) / 2;
      return TONES.map((tone, i) => ({ ...sides(column), tone, top: edge(i + 1), bottom: edge(i) }));
    });
    return {
      lane,
      top,
      bottom,
      areas: areas.filter((area) => area.top < area.bottom),
      line: lane.hasLine
        ? columns.map((column) => ({ ...sides(column), top: bottom - scale * totalOf(column), bottom }))
        : [],
      gaps: boxes(lane.gaps),
      outages: boxes(lane.outages),
      moments: boxes(lane.momentsMs?.map((ms) => ({ fromMs: ms, toMs: ms }))),
      levels: (lane.levels ?? []).map(({ value }) => ({
        left: 0,
        right: 1,
        top: bottom - scale * value,
        bottom,
      })),
    };
  });
}

/** Joins the columns that would share a pixel. The worst of them stands for all, so that no peak is lost. */
function thinned(columns: readonly Column[], axis: Span): readonly Column[] {
  if (columns.length <= COLUMNS_MAX) return columns;
  return groups(columns, ({ fromMs }) => Math.floor(COLUMNS_MAX * shareOf(axis, fromMs))).map(([, some]) => ({
    ...greatest(
      some,
      (a: Column, b: Column) =>
        (a.lost ?? 0) - (b.lost ?? 0) || (a.degraded ?? 0) - (b.degraded ?? 0) || totalOf(a) - totalOf(b),
    ),
    fromMs: some[0]?.fromMs ?? 0,
    toMs: some.at(-1)?.toMs ?? 0,
  }));
}
