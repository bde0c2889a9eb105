import { live } from "lit-html/directives/live.js";
import type { MapFigures } from "../../../report/map/figures.ts";
import { raw } from "../../../report/markup.ts";
import { byId, fromReport, html, render } from "./dom.ts";
import { type BarActs, FaultBars, type Timeline } from "./fault-bars.ts";
import { type Notice, noticeLine } from "./notices.ts";

interface Shown {
  readonly timeline?: Timeline | undefined;
  readonly figures?: MapFigures | undefined;
  /** The window that the map shows. */
  readonly window: number;
  /** The strips of the report, as HTML. */
  readonly strips?: string | undefined;
  readonly areStripsOld?: boolean;
  /** How this run differs from `hongbao run` of the file, by topic. */
  readonly notices?: Readonly<Record<string, Notice | undefined>>;
}

const PLAY_MS = 12_000;

/** The run over time: the player, a bar for each fault, and the strips of the report. */
export class RunView {
  private readonly bars: FaultBars;
  private readonly seek: (window: number) => void;
  private shown: Shown = { window: 0 };
  private playing: ReturnType<typeof setInterval> | undefined;
  private isTall = false;

  constructor(acts: BarActs, seek: (window: number) => void) {
    this.bars = new FaultBars(acts);
    this.seek = seek;
    this.draw();
  }

  draw(shown = this.shown): void {
    this.shown = shown;
    const { timeline, figures, window, strips = "", areStripsOld = true, notices = {} } = shown;
    const { clock } = timeline ?? {};
    const count = windowCount(figures);
    const nowMs = figures?.startMs(window);
    const time = nowMs === undefined ? "" : clock?.text(nowMs);
    const resize = () => {
      this.isTall = !this.isTall;
      this.draw();
    };
    render(
      html`<header>
        ${Object.entries(notices).map(([topic, notice]) => notice && noticeLine(notice, topic))}
        <div class="player">
          <div class="controls">
            <button type="button" id="play" @click=${() => this.play()}>${this.playing === undefined ? "Play" : "Pause"}</button>
            <output id="clock">${time}</output>
          </div>
          <div class="track">
            <input id="slider" type="range" min="0" max=${count - 1} .value=${live(String(window))} aria-label="Time that the map shows" aria-valuetext=${time}
              @input=${({ target }: Event) => this.seek((target as HTMLInputElement).valueAsNumber)}>
            <div class="hours"><span>${clock?.text(clock.fromMs)}</span><span>${clock?.text(clock.toMs)}</span></div>
          </div>
          <div class="controls">
            <button type="button" id="rehearse" title="Practise an incident: something fails, and you are not told what">Exercise</button>
            <button type="button" id="more-charts" aria-expanded=${this.isTall} @click=${resize}>Charts</button>
          </div>
        </div>
        </header>
        <div class="fault-row" ?hidden=${this.isTall || !timeline?.bars.length}><b>Events</b><div class="track">${this.bars.element}</div></div>
        <div id="strips" aria-busy=${areStripsOld} @click=${(event: Event) => this.seekFault(event)}>${fromReport(raw(strips))}</div>`,
      byId("run"),
    );
    this.alignWithStrips();
    this.bars.draw(timeline);
  }

  /** Moves the cursor of the strips. Their axis may go on after the traffic, and then the slider and the bars end earlier. */
  private alignWithStrips(): void {
    const { figures, window, areStripsOld } = this.shown;
    const root = byId("strips").querySelector<HTMLElement>(".strips");
    if (root === null || figures === undefined || areStripsOld) return;
    const shareAt = (ms: number) => {
      const fromMs = Number(root.dataset.from);
      const toMs = Number(root.dataset.to);
      return String(Math.min(1, (ms - fromMs) / (toMs - fromMs)));
    };
    root.style.setProperty("--now", shareAt(figures.startMs(window) + figures.windowMs / 2));
    byId("run").style.setProperty("--traffic-end", shareAt(figures.result.clock.toMs));
  }

  private seekFault(event: Event): void {
    const { at } = (event.target as Element).closest<HTMLElement>("[data-at]")?.dataset ?? {};
    if (at === undefined || this.shown.figures === undefined) return;
    event.preventDefault();
    this.seek(this.shown.figures.windowAt(Number(at)));
  }

  /** Plays the run, or pauses it. With `rest`, it plays from the start, and then shows that window. */
  play(rest?: number): void {
    const wasPlaying = this.playing !== undefined;
    const isAtEnd = () => this.shown.window >= windowCount(this.shown.figures) - 1;
    this.pause();
    if (wasPlaying || this.shown.figures === undefined) return;
    this.playing = setInterval(
      () => {
        if (!isAtEnd()) return this.seek(this.shown.window + 1);
        this.pause();
        this.seek(rest ?? this.shown.window);
      },
      Math.max(80, PLAY_MS / windowCount(this.shown.figures)),
    );
    this.seek(isAtEnd() || rest !== undefined ? 0 : this.shown.window);
  }

  pause(): void {
    clearInterval(this.playing);
    this.playing = undefined;
    this.draw();
  }
}

/** The windows until the end of the traffic. Later ones only wait for answers. */
function windowCount(figures: MapFigures | undefined): number {
  if (figures === undefined) return 1;
  const windows = Math.ceil((figures.result.clock.toMs - figures.startMs(0)) / figures.windowMs);
  return Math.max(1, Math.min(figures.count, windows));
}
