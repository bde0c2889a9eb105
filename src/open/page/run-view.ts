import { greatest } from "d3-array";
import { textWidth } from "../../report/first/text-width.ts";
import type { MapFigures } from "../../report/map/figures.ts";
import { html, raw } from "../../report/markup.ts";
import { rateText } from "../../result/number-text.ts";
import { stepsOf } from "../../result/steps.ts";
import { unansweredForChart } from "../../result/unanswered.ts";
import type { TimelineBar } from "../messages.ts";
import { byId, fill } from "./dom.ts";
import { lengthText, type RunClock } from "./run-clock.ts";

/** What people do on the timeline. */
interface RunActs {
  readonly seek: (window: number) => void;
  readonly chooseBar: (place: number, isByKey: boolean) => void;
  readonly moveBar: (place: number, at: string, length: string, to: string) => void;
  readonly removeBar: (place: number) => void;
}

interface Run {
  readonly figures: MapFigures;
  readonly clock: RunClock;
  readonly bars: readonly TimelineBar[];
  readonly chosen?: number | undefined;
}

/** Faults move in whole steps, so that the file has round numbers. */
const STEPS = 60;
/** Font size of the text of a bar, and the space around it [px]. */
const BAR_TEXT = { size: 12, space: 14 };
/** Places for the text of a bar, the best one first. */
const SIDES = ["inside", "after", "before"] as const;
const LANE_PX = 24;
const CHART = { width: 1000, height: 60 };
const PLAY_MS = 12_000;

/** The run over time: answered and unanswered requests, a bar for each fault, and the moment that the map shows. */
export class RunView {
  private readonly acts: RunActs;
  private readonly bars = byId("faults");
  private readonly slider = byId<HTMLInputElement>("slider");
  private run: Run | undefined;
  private playing: number | undefined;

  constructor(acts: RunActs) {
    this.acts = acts;
    this.slider.addEventListener("input", () => acts.seek(this.slider.valueAsNumber));
    byId("play").addEventListener("click", () => this.play());
    this.bars.addEventListener("pointerdown", (event) => this.drag(event));
    this.bars.addEventListener("keydown", (event) => this.key(event));
    addEventListener("resize", () => this.run && this.drawBars(this.run));
  }

  draw(run: Run): void {
    this.run = run;
    const { figures, clock } = run;
    const counts = countsOf(figures).slice(0, this.count);
    const most = Math.max(1, ...counts.map(({ all }) => all));
    const each = CHART.width / counts.length;
    const columns = counts.map(({ all, lost }, i) => {
      const [top, bad] = [(CHART.height * all) / most, (CHART.height * lost) / most];
      const at = `x="${(i * each).toFixed(1)}" width="${each.toFixed(1)}"`;
      return `<rect class="answered" ${at} y="${(CHART.height - top).toFixed(1)}" height="${(top - bad).toFixed(1)}"/><rect class="lost" ${at} y="${(CHART.height - bad).toFixed(1)}" height="${bad.toFixed(1)}"/>`;
    });
    fill(byId("chart"), raw(columns.join("")));
    this.slider.max = String(this.count - 1);
    byId("most").textContent = rateText((1000 * most) / figures.windowMs, 2);
    byId("from").textContent = clock.text(clock.fromMs);
    byId("to").textContent = clock.text(clock.toMs);
    this.drawBars(run);
  }

  show(window: number): void {
    if (this.run === undefined) return;
    const { figures, clock } = this.run;
    const time = clock.text(figures.startMs(window));
    this.slider.value = String(window);
    this.slider.setAttribute("aria-valuetext", time);
    byId("now").style.left = `${(100 * (window + 0.5)) / this.count}%`;
    byId("clock").textContent = time;
  }

  play(): void {
    const isPlaying = this.playing === undefined && this.run !== undefined;
    clearInterval(this.playing);
    this.playing = undefined;
    const { count } = this;
    if (isPlaying) {
      if (this.slider.valueAsNumber >= count - 1) this.acts.seek(0);
      this.playing = setInterval(
        () => {
          if (this.slider.valueAsNumber >= count - 1) this.play();
          else this.acts.seek(this.slider.valueAsNumber + 1);
        },
        Math.max(80, PLAY_MS / count),
      );
    }
    byId("play").textContent = isPlaying ? "Pause" : "Play";
  }

  clear(): void {
    if (this.playing !== undefined) this.play();
    this.run = undefined;
    for (const id of ["faults", "chart"]) byId(id).replaceChildren();
  }

  /** The windows until the end of the traffic. Later ones only wait for answers. */
  private get count(): number {
    if (this.run === undefined) return 1;
    const { figures, clock } = this.run;
    return Math.max(
      1,
      Math.min(figures.count, Math.ceil((clock.toMs - figures.startMs(0)) / figures.windowMs)),
    );
  }

  private drawBars({ clock, bars, chosen }: Run): void {
    const share = (ms: number) => (100 * (clock.within(ms) - clock.fromMs)) / clock.lengthMs;
    const roomPx = Math.max(1, this.bars.clientWidth);
    const focused = (document.activeElement as HTMLElement | null)?.dataset.bar;
    const lanes: number[] = [];
    const drawn = bars.map(({ fromMs, toMs, text }, place) => {
      const [left, right] = [share(fromMs), share(toMs)];
      const textShare = (100 * (textWidth(text, BAR_TEXT.size) + BAR_TEXT.space)) / roomPx;
      // A short bar has its text beside it. Bars share a lane if their texts have room.
      const rooms = { inside: right - left, after: 100 - right, before: left };
      const side = greatest(SIDES, (one) => Math.min(textShare, rooms[one])) ?? "inside";
      const textPx = rooms[side] < textShare ? (roomPx * rooms[side]) / 100 - BAR_TEXT.space : roomPx;
      const begin = side === "before" ? left - textShare : left;
      const free = lanes.findIndex((taken) => taken <= begin);
      const lane = free < 0 ? lanes.length : free;
      lanes[lane] = side === "after" ? right + textShare : right;
      const says = `${text}, ${clock.text(fromMs)} to ${clock.text(toMs)}`;
      const markup = html`<button class="bar ${side}" data-bar="${place}" aria-pressed="${String(place === chosen)}" aria-label="${says}" title="${says}. Click to change it, drag to move it."><span>${text}</span><i></i></button>`;
      return { markup, left, width: Math.max(1, right - left), lane, textPx };
    });
    fill(this.bars, html`${drawn.map(({ markup }) => markup)}`);
    this.bars.style.height = `${lanes.length * LANE_PX}px`;
    [...this.bars.querySelectorAll<HTMLElement>(".bar")].forEach(({ style }, i) => {
      const { left = 0, width = 0, lane = 0, textPx = 0 } = drawn[i] ?? {};
      style.setProperty("--text-width", `${textPx}px`);
      Object.assign(style, { left: `${left}%`, width: `${width}%`, top: `${lane * LANE_PX}px` });
    });
    if (focused !== undefined) this.bars.querySelector<HTMLElement>(`[data-bar="${focused}"]`)?.focus();
  }

  private place(place: number, fromMs: number, toMs: number): void {
    const { clock } = this.run ?? {};
    if (clock === undefined) return;
    const step = Math.max(1000, Math.round(clock.lengthMs / STEPS / 1000) * 1000);
    const snap = (ms: number) => Math.round(ms / step) * step;
    const from = clock.within(snap(fromMs), step);
    const length = Math.max(step, snap(toMs) - snap(fromMs));
    this.acts.moveBar(place, clock.text(from), lengthText(length), clock.text(clock.within(from + length)));
  }

  private drag(event: PointerEvent): void {
    const bar = (event.target as Element).closest<HTMLElement>("[data-bar]");
    const place = Number(bar?.dataset.bar);
    const { clock, bars } = this.run ?? {};
    const shown = bars?.[place];
    if (bar === null || shown === undefined || clock === undefined) return;
    const isEnd = (event.target as Element).tagName === "I";
    const msPerPixel = clock.lengthMs / this.bars.clientWidth;
    const [left, width] = [bar.offsetLeft, bar.offsetWidth];
    bar.setPointerCapture(event.pointerId);
    bar.onpointermove = ({ clientX }) => {
      const by = clientX - event.clientX;
      if (isEnd) bar.style.width = `${Math.max(8, width + by)}px`;
      else bar.style.left = `${Math.max(0, left + by)}px`;
    };
    bar.onpointerup = ({ clientX }) => {
      bar.onpointermove = null;
      bar.onpointerup = null;
      const by = clientX - event.clientX;
      if (Math.abs(by) <= 2) this.acts.chooseBar(place, false);
      else this.place(place, shown.fromMs + (isEnd ? 0 : by * msPerPixel), shown.toMs + by * msPerPixel);
    };
  }

  private key(event: KeyboardEvent): void {
    const place = Number((event.target as HTMLElement).dataset.bar);
    const { clock, bars } = this.run ?? {};
    const bar = bars?.[place];
    if (bar === undefined || clock === undefined) return;
    const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    const ms = ((by ?? 0) * clock.lengthMs) / STEPS;
    if (event.key === "Delete" || event.key === "Backspace") this.acts.removeBar(place);
    else if (event.key === "Enter" || event.key === " ") this.acts.chooseBar(place, true);
    else if (by !== undefined) this.place(place, bar.fromMs + (event.shiftKey ? 0 : ms), bar.toMs + ms);
    else return;
    event.preventDefault();
  }
}

/** Requests of all kinds in each window of the map, and those that went unanswered. */
function countsOf({ result, count, windowMs }: MapFigures): { all: number; lost: number }[] {
  const each = Math.max(1, Math.round(windowMs / result.series.stepWindowMs));
  const counts = Array.from({ length: count }, () => ({ all: 0, lost: 0 }));
  for (const step of stepsOf(result)) {
    const lost = unansweredForChart(result, step);
    const { full, degraded } = result.series.steps[step];
    for (const [i, unanswered] of lost.entries()) {
      const window = counts[Math.floor(i / each)];
      if (window === undefined) continue;
      window.lost += unanswered;
      window.all += unanswered + (full[i] ?? 0) + (degraded[i] ?? 0);
    }
  }
  return counts;
}
