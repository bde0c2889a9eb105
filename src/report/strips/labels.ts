import { max, min, range, sort, sum } from "d3-array";
import type { FaultGroup } from "../../findings/first-screen/fault-groups.ts";
import type { Span } from "../../result/span.ts";
import { capitalised, plainText, type Sentence } from "../../result/text/message.ts";
import { textWidth } from "../first-screen/text-width.ts";
import { type Box, type LaneShape, shareOf } from "./shapes.ts";
import type { Label, Tone } from "./strip.ts";

/**
 * Labels are placed for charts of these widths [px], and `strips.css` shows the widest placement that fits. A wider chart only moves its
 * labels further apart.
 */
export const WIDTHS = { large: 720, medium: 560, small: 320 } as const;

/** Font size of a label [px]. */
export const TEXT_PX = 13;
/** Height of a label [px]. */
const LINE_PX = 16;
/** Space at each side of a label [px]. */
export const SPACE_PX = 4;
/** Diameter of a fault's number [px]. */
export const BADGE_PX = 18;
/** Distance between the places that are tried for a label [px]. */
const STEP_PX = 4;
/** Maximum distance of a label from its period [px]. */
const REACH_PX = 16;

/** Heights of an area in which a label has plenty of room, and just enough [px]. */
const AREAS_PX = [2 * LINE_PX, LINE_PX - 1];
/** Space between a label and the area below it [px]. */
const LIFT_PX = 2;

export interface PlacedLabel {
  readonly box: Box;
  readonly text: Sentence;
  readonly tone: Tone | undefined;
  /** Whether it stands on its area. */
  readonly isInside: boolean;
}

/** The number of a fault at its time, with its text on one side. */
export interface PlacedFault {
  readonly fault: FaultGroup;
  readonly box: Box;
  readonly text: string;
  readonly isTextBefore: boolean;
}

/** A label or a fault that has no room in the chart. */
export type MarginNote = { readonly label: Label } | { readonly fault: FaultGroup };

const EPSILON = 1e-9;
const sharesColumns = (a: Pick<Box, "left" | "right">, b: Box): boolean =>
  a.left < b.right - EPSILON && b.left < a.right - EPSILON;
const intersects = (a: Box, b: Box): boolean => sharesColumns(a, b) && a.top < b.bottom && b.top < a.bottom;

/** Places the labels of a lane, so that they cover neither each other nor an area that they do not name. */
export class LaneLabels {
  readonly labels: PlacedLabel[] = [];
  readonly faults: PlacedFault[] = [];
  readonly margin: MarginNote[] = [];
  private readonly taken: Box[];
  private readonly shape: LaneShape;
  private readonly axis: Span;
  private readonly widthPx: number;

  constructor(shape: LaneShape, axis: Span, widthPx: number) {
    this.shape = shape;
    this.axis = axis;
    this.widthPx = widthPx;
    this.taken = [...shape.gaps, ...shape.moments];
    const { faults = [], labels, levels = [] } = shape.lane;
    // A number has only one right place, and the text of a fault is the easiest to shorten.
    const badges = faults.map((fault) => ({ fault, box: this.placeBadge(fault) }));
    for (const label of labels)
      if (label.fromMs <= axis.toMs && label.toMs >= axis.fromMs) this.placeLabel(label);
    for (const [i, { top }] of shape.levels.entries()) this.placeLevel(levels[i]?.texts ?? [], top);
    for (const { fault, box } of badges)
      if (box === undefined || !this.placeFaultText(fault, box)) this.margin.push({ fault });
  }

  private isFree(box: Box): boolean {
    return (
      box.left > -EPSILON &&
      box.right < 1 + EPSILON &&
      box.top >= this.shape.top &&
      !this.taken.some((other) => intersects(box, other))
    );
  }

  private widthOf(text: string, isBold: boolean): number {
    return (textWidth(text, TEXT_PX, isBold) + 2 * SPACE_PX) / this.widthPx;
  }

  /** The sides of all boxes of a width that are near a period, the preferred place first. */
  private sidesNear({ fromMs, toMs, prefers }: Omit<Label, "texts">, width: number) {
    const from = shareOf(this.axis, fromMs);
    const to = shareOf(this.axis, toMs);
    const step = STEP_PX / this.widthPx;
    const reach = REACH_PX / this.widthPx;
    const wanted = { start: from, middle: (from + to - width) / 2, end: to - width }[prefers ?? "middle"];
    const best = Math.max(0, Math.min(1 - width, wanted));
    const lefts = [
      ...range(best, Math.min(1 - width, to + reach) + EPSILON, step),
      ...range(best - step, Math.max(0, from - width - reach), -step),
    ];
    return sort(lefts, (left) => Math.abs(left - best)).map((left) => ({ left, right: left + width }));
  }

  private take<Place extends Pick<Box, "left" | "right">>(
    places: readonly Place[],
    boxAt: (place: Place) => Box | undefined,
  ): Box | undefined {
    for (const place of places) {
      const box = boxAt(place);
      if (box === undefined || !this.isFree(box)) continue;
      this.taken.push(box);
      return box;
    }
    return undefined;
  }

  private placeBadge({ atMs }: FaultGroup): Box | undefined {
    const top = this.shape.top + 1;
    return this.take(this.sidesNear({ fromMs: atMs, toMs: atMs }, BADGE_PX / this.widthPx), (sides) => ({
      ...sides,
      top,
      bottom: top + BADGE_PX,
    }));
  }

  /** @returns whether a text has room */
  private placeFaultText(fault: FaultGroup, badge: Box): boolean {
    for (const text of [fault.text, fault.brief, fault.short].map(capitalised)) {
      const width = this.widthOf(text, false);
      const sides = [
        { left: badge.right, right: badge.right + width },
        { left: badge.left - width, right: badge.left },
      ];
      const box = this.take(sides, (side) => ({ ...badge, ...side }));
      if (box === undefined) continue;
      this.faults.push({ fault, box: badge, text, isTextBefore: box.left < badge.left });
      return true;
    }
    this.faults.push({ fault, box: badge, text: "", isTextBefore: false });
    return false;
  }

  /** The label of a dashed line stays on that line. It covers an area only if it has no other place. */
  private placeLevel(texts: readonly Sentence[], linePx: number): void {
    const label: Label = { ...this.axis, texts, prefers: "end" };
    const bottom = linePx - LIFT_PX;
    for (const areas of [this.shape.areas, []])
      for (const text of texts) {
        const box = this.take(this.sidesNear(label, this.widthOf(plainText(text), false)), (sides) => {
          const place = { ...sides, top: bottom - LINE_PX, bottom };
          return areas.some((area) => intersects(place, area)) ? undefined : place;
        });
        if (box === undefined) continue;
        this.labels.push({ box, text, tone: undefined, isInside: false });
        return;
      }
    this.margin.push({ label });
  }

  private placeLabel(label: Label): void {
    const { texts, tone } = label;
    for (const areaPx of tone === undefined ? [0] : [...AREAS_PX, 0])
      for (const text of texts) {
        const isInside = areaPx > 0;
        const near = this.sidesNear(label, this.widthOf(plainText(text), tone !== undefined));
        // The next bar in the lane has the same colour, but another meaning.
        const places =
          isInside && this.shape.lane.isBar ? near.filter((sides) => this.isWithin(sides, label)) : near;
        const box = this.take(places, (sides) =>
          isInside ? this.boxInside(sides, tone, areaPx) : this.boxAbove(sides, tone),
        );
        if (box === undefined) continue;
        this.labels.push({ box, text, tone, isInside });
        return;
      }
    this.margin.push({ label });
  }

  private isWithin({ left, right }: Pick<Box, "left" | "right">, { fromMs, toMs }: Span): boolean {
    return left > shareOf(this.axis, fromMs) - EPSILON && right < shareOf(this.axis, toMs) + EPSILON;
  }

  /** In the middle of an area, if that is high enough over the whole width. */
  private boxInside(
    sides: Pick<Box, "left" | "right">,
    tone: Tone | undefined,
    heightPx: number,
  ): Box | undefined {
    const pieces = this.shape.areas.filter((area) => area.tone === tone && sharesColumns(sides, area));
    const covered = sum(
      pieces,
      ({ left, right }) => Math.min(right, sides.right) - Math.max(left, sides.left),
    );
    const top = max(pieces, (area) => area.top) ?? 0;
    const bottom = min(pieces, (area) => area.bottom) ?? 0;
    if (covered < sides.right - sides.left - EPSILON || bottom - top < heightPx) return undefined;
    return { ...sides, top: (top + bottom - LINE_PX) / 2, bottom: (top + bottom + LINE_PX) / 2 };
  }

  /** Just above the areas, or at the top of a lane with a line. A red label may stand within the frame of an outage. */
  private boxAbove(sides: Pick<Box, "left" | "right">, tone: Tone | undefined): Box {
    const { lane, areas, outages, moments, top: head, bottom: base } = this.shape;
    if (lane.hasLine) return { ...sides, top: head + LIFT_PX, bottom: head + LIFT_PX + LINE_PX };
    const frame = outages.find(
      ({ left, right }) => tone === "lost" && left <= sides.left && sides.right <= right,
    );
    const below = [...areas, ...outages, ...moments].filter(
      (box) => box !== frame && sharesColumns(sides, box),
    );
    const floor = min(below, ({ top }) => top) ?? base;
    const bottom =
      frame === undefined
        ? floor - (this.shape.lane.isBar ? 0 : LIFT_PX)
        : floor - frame.top > TEXT_PX
          ? (frame.top + floor + LINE_PX) / 2
          : frame.top;
    return { ...sides, top: bottom - LINE_PX, bottom };
  }
}
