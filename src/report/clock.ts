import { clockText, timeOfDay } from "../result/text/clock-text.ts";

const MONTHS = "January February March April May June July August September October November December".split(
  " ",
);
const TICK_STEPS_MS = [
  1, 2, 5, 10, 20, 50, 100, 200, 500, 1e3, 2e3, 5e3, 10e3, 15e3, 30e3, 60e3, 120e3, 300e3, 600e3, 900e3,
  1800e3, 3600e3, 7200e3, 10_800e3, 21_600e3, 43_200e3, 86_400e3, 604_800e3,
];

/** Converts milliseconds since the scenario's start to times of day, without a time zone. */
export class Clock {
  /** Time of day at which the scenario starts [ms]. */
  readonly startOfDayMs: number;
  readonly #start: string;

  /** @param start "2015-02-18T20:00:00" */
  constructor(start: string) {
    this.#start = start;
    this.startOfDayMs = Date.parse(`1970-01-01T${timeOfDay(start, 0)}Z`);
  }

  /** "18 February 2015" */
  date(): string {
    const [year, month, day] = this.#start.slice(0, "2015-02-18".length).split("-").map(Number);
    return `${day} ${MONTHS[(month ?? 0) - 1]} ${year}`;
  }

  /** "22:30", "22:30:05" or "22:30:05.250", as short as possible. */
  time(ms: number): string {
    return clockText(this.#start, Math.floor(ms)).slice("2015-02-18T".length).replace(/:00$/, "");
  }

  /** To the second: "22:30:05". */
  second(ms: number): string {
    return timeOfDay(this.#start, ms);
  }

  /** Round clock times in [fromMs, toMs], at most `countMax` of them, as ms since the scenario's start. */
  ticks(fromMs: number, toMs: number, countMax: number): number[] {
    const step = TICK_STEPS_MS.find((ms) => (toMs - fromMs) / ms <= countMax) ?? (toMs - fromMs) / countMax;
    const values: number[] = [];
    const first = Math.ceil((fromMs + this.startOfDayMs) / step) * step - this.startOfDayMs;
    for (let at = first; at <= toMs; at += step) values.push(at);
    return values;
  }
}
