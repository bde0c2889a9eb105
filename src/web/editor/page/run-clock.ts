import { timeOfDay } from "../../../result/text/clock-text.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { Clock } from "../messages.ts";

const DAY_MS = 86_400_000;

/** The clock of a run: moments as the file writes them, "20:02:10". */
export class RunClock {
  readonly fromMs: number;
  readonly toMs: number;
  private readonly start: string;

  constructor({ start, fromMs, toMs }: Clock) {
    this.start = start;
    this.fromMs = fromMs;
    this.toMs = toMs;
  }

  get lengthMs(): number {
    return this.toMs - this.fromMs;
  }

  text(ms: number): string {
    return timeOfDay(this.start, Math.round(ms / 1000) * 1000);
  }

  /** The first such time of day after the start [ms since the start]. */
  msOf(text: string): number {
    const [hours = 0, minutes = 0, seconds = 0] = text.split(":").map(Number);
    const [h = 0, m = 0, s = 0] = this.text(0).split(":").map(Number);
    const ms = 1000 * (3600 * (hours - h) + 60 * (minutes - m) + seconds - s);
    return ms < 0 ? ms + DAY_MS : ms;
  }

  /** Keeps a moment within the run, with some time left before its end. */
  within(ms: number, leftMs = 0): number {
    return Math.max(this.fromMs, Math.min(ms, this.toMs - leftMs));
  }
}

/** "90s" or "2min", as people write the length of a fault. */
export const lengthText = (ms: number): string =>
  ms % 60_000 === 0 ? `${ms / 60_000}min` : `${Math.max(1, Math.round(ms / 1000))}s`;

export const clockOf = ({ run }: Scenario): RunClock =>
  new RunClock({ start: run.from, fromMs: run.begin, toMs: run.to });
