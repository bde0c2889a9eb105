import { greatest, max } from "d3-array";
import { textWidth } from "../../../report/first-screen/text-width.ts";
import type { TimelineBar } from "../messages.ts";
import { isSpike, stepMs } from "./changes/bars.ts";
import { html, render, styled } from "./dom.ts";
import type { RunClock } from "./run-clock.ts";

/** What people do with a bar. `place` is its index in `timelineBars(draft.scenario)`. */
export interface BarActs {
  chooseBar(place: number): void;
  shiftBar(place: number, byMs: number, isOnlyEnd: boolean): void;
  removeBar(place: number): void;
}

export interface Timeline {
  readonly clock: RunClock;
  readonly bars: readonly TimelineBar[];
  /** Whether the bars are not those of the file, so that they cannot be changed. */
  readonly isFixed?: boolean;
}

/** Font size of the text of a bar, and the space around it [px]. */
const BAR_TEXT = { size: 12, space: 14 };
/** Places for the text of a bar, the best one first. */
const SIDES = ["inside", "after", "before"] as const;
const LANE_PX = 24;
/** Movement until which a pressed mouse button is a click [px]. */
const CLICK_PX = 2;

/** A bar for each fault, which people move and stretch with the mouse or the arrow keys. */
export class FaultBars {
  readonly element = Object.assign(document.createElement("div"), { id: "faults" });
  private readonly acts: BarActs;
  private timeline: Timeline | undefined;
  private dragged: { readonly place: number; readonly bar: TimelineBar } | undefined;

  constructor(acts: BarActs) {
    this.acts = acts;
    addEventListener("resize", () => this.draw(this.timeline));
  }

  draw(timeline: Timeline | undefined): void {
    this.timeline = timeline;
    const placed = timeline === undefined ? [] : inLanes(timeline, this.element);
    this.element.style.height = `${(max(placed, ({ lane }) => lane + 1) ?? 0) * LANE_PX}px`;
    render(timeline && placed.map((one, place) => this.button(timeline, one, place)), this.element);
  }

  private button({ clock, isFixed }: Timeline, { bar, side, lane, textPx }: PlacedBar, place: number) {
    const { fromMs, toMs, text } = this.dragged?.place === place ? this.dragged.bar : bar;
    const says = `${text}, ${clock.text(fromMs)} to ${clock.text(toMs)}`;
    const left = percentOf(clock, fromMs);
    const right = percentOf(clock, toMs);
    const box = { left: `${left}%`, width: `${Math.max(1, right - left)}%`, top: `${lane * LANE_PX}px` };
    return html`<button type="button" class="bar ${side} ${isSpike(bar) ? "spike" : ""}" data-bar=${place} ?disabled=${isFixed} aria-label=${says}
      title=${isFixed ? says : `${says}. Click to change it, drag to move it.`} ${styled({ ...box, "--text-width": `${textPx}px` })}
      @pointerdown=${(event: PointerEvent) => !isFixed && this.drag(event, clock, bar, place)}
      @keydown=${(event: KeyboardEvent) => this.key(event, clock, place)}><span>${text}</span><i></i></button>`;
  }

  private drag(down: PointerEvent, clock: RunClock, bar: TimelineBar, place: number): void {
    const button = down.currentTarget as HTMLElement;
    const isEnd = (down.target as Element).tagName === "I";
    const shiftMs = ({ clientX }: PointerEvent) =>
      ((clientX - down.clientX) * clock.lengthMs) / this.element.clientWidth;
    button.setPointerCapture(down.pointerId);
    button.onpointermove = (event) => {
      this.dragged = { place, bar: shifted(bar, shiftMs(event), isEnd) };
      this.draw(this.timeline);
    };
    button.onpointerup = (event) => {
      if (Math.abs(event.clientX - down.clientX) <= CLICK_PX) this.acts.chooseBar(place);
      else this.acts.shiftBar(place, shiftMs(event), isEnd);
    };
    button.onlostpointercapture = () => {
      button.onpointermove = null;
      button.onpointerup = null;
      this.dragged = undefined;
      this.draw(this.timeline);
    };
  }

  private key(event: KeyboardEvent, clock: RunClock, place: number): void {
    const steps = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (event.key === "Delete" || event.key === "Backspace") this.acts.removeBar(place);
    else if (event.key === "Enter" || event.key === " ") this.acts.chooseBar(place);
    else if (steps !== undefined) this.acts.shiftBar(place, steps * stepMs(clock), event.shiftKey);
    else return;
    event.preventDefault();
  }
}

const percentOf = (clock: RunClock, ms: number): number =>
  (100 * (clock.within(ms) - clock.fromMs)) / clock.lengthMs;

const shifted = (bar: TimelineBar, ms: number, isOnlyEnd: boolean): TimelineBar => ({
  ...bar,
  fromMs: bar.fromMs + (isOnlyEnd ? 0 : ms),
  toMs: bar.toMs + ms,
});

interface PlacedBar {
  readonly bar: TimelineBar;
  readonly side: (typeof SIDES)[number];
  readonly lane: number;
  readonly textPx: number;
}

/** A short bar has its text beside it. Bars share a lane if their texts have room. */
function inLanes({ clock, bars }: Timeline, track: HTMLElement): PlacedBar[] {
  const roomPx = Math.max(1, track.clientWidth);
  // Texts may reach into the margin of the row.
  const row = track.closest(".fault-row") ?? track;
  const end = (100 * (row.getBoundingClientRect().right - track.getBoundingClientRect().left)) / roomPx;
  const lanes: number[] = [];
  return bars.map((bar) => {
    const left = percentOf(clock, bar.fromMs);
    const right = percentOf(clock, bar.toMs);
    const textShare = (100 * (textWidth(bar.text, BAR_TEXT.size) + BAR_TEXT.space)) / roomPx;
    const rooms = { inside: right - left, after: end - right, before: left };
    const side = greatest(SIDES, (one) => Math.min(textShare, rooms[one])) ?? "inside";
    const textPx = rooms[side] < textShare ? (roomPx * rooms[side]) / 100 - BAR_TEXT.space : roomPx;
    const begin = side === "before" ? left - textShare : left;
    const free = lanes.findIndex((taken) => taken <= begin);
    const lane = free < 0 ? lanes.length : free;
    lanes[lane] = side === "after" ? right + textShare : right;
    return { bar, side, lane, textPx };
  });
}
