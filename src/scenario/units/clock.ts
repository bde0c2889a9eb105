import { duration, isQuantity, type Ms, type NotAQuantity } from "./unit.ts";

/** The scenario's own clock. It has no summer time, and counts in UTC, so that the machine's zone cannot affect it. */
export interface Clock {
  /** Start of simulated time [ms since 1970-01-01 00:00 of this clock]. */
  readonly originMs: number;
  /** Length of the run [ms]. */
  readonly lengthMs: Ms;
  /** How far the clock is ahead of UTC, to convert measured times [ms]; undefined if the scenario does not say it. */
  readonly aheadMs?: number | undefined;
}

/** The evening of the gala, for scenarios that set no start. */
export const DEFAULT_CLOCK: Clock = { originMs: Date.UTC(2015, 1, 18, 20), lengthMs: 4.5 * 3_600_000 };

export const DAY_MS = 86_400_000;
const TIME = /^(\d{1,2}):(\d{2})(?::(\d{2})(?:\.(\d{1,3}))?)?$/;
/** The time may end with Z, as in times copied from a file. The Z is ignored. */
const DATE = /^(\d{4})-(\d{2})-(\d{2})[ T](.+?)Z?$/;

export const isTimeOfDay = (text: string): boolean => TIME.test(text);
export const isUtcDate = (text: string): boolean => text.endsWith("Z") && isQuantity(parseDateTime(text));

export const CLOCK_EXPECTED =
  "a time such as 22:30, 22:30:05.250 or 2015-02-18 22:30, or a duration after the start such as 90s";
export const DATE_EXPECTED = "a date and time such as 2015-02-18 20:00";

/** "2015-02-18 20:00[:SS[.mmm]]" -> ms since 1970 on the scenario's clock. */
export function parseDateTime(text: string): number | NotAQuantity {
  const [, year = "", month = "", day = "", time = ""] = DATE.exec(text) ?? [];
  if (year === "") return { why: "it is not a date with a time" };
  const timeMs = parseTimeOfDay(time);
  if (!isQuantity(timeMs)) return timeMs;
  const dateMs = Date.UTC(Number(year), Number(month) - 1, Number(day));
  const date = new Date(dateMs);
  // `Date.UTC` moves years below 100 to the last century.
  const found = [date.getUTCFullYear(), date.getUTCMonth() + 1, date.getUTCDate()];
  if (found.join("-") !== [year, month, day].map(Number).join("-"))
    return { why: "the calendar has no such day" };
  return dateMs + timeMs;
}

/** "22:30", "22:30:05.250" -> ms since midnight. */
function parseTimeOfDay(text: string): Ms | NotAQuantity {
  const [, hours, minutes, seconds = "0", fraction = ""] = TIME.exec(text) ?? [];
  if (hours === undefined || minutes === undefined) return { why: "it is not a time of day" };
  if (Number(hours) > 23 || Number(minutes) > 59 || Number(seconds) > 59)
    return { why: "the day has no such time" };
  const whole = (Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds);
  return whole * 1000 + Number(fraction.padEnd(3, "0"));
}

/**
 * Converts a clock time, a date with a time, or a duration to ms since the start of the scenario.
 *
 * A time of day without a date is the first after the start if that is within the run, so 00:05 may be after midnight. Otherwise it is
 * the nearest, so a round at 20:40 is over in a run from 22:29. A later time on the day of the start is measured from the end of the run.
 */
export function parseMoment(text: string, clock: Clock): Ms | NotAQuantity {
  if (DATE.test(text)) {
    const dateMs = parseDateTime(text);
    return isQuantity(dateMs) ? dateMs - clock.originMs : dateMs;
  }
  if (!text.includes(":")) {
    const after = duration.parse(text);
    return isQuantity(after) || /^\d/.test(text) ? after : { why: "it is neither a time nor a duration" };
  }
  const timeMs = parseTimeOfDay(text);
  if (!isQuantity(timeMs)) return timeMs;
  const nextMs = floorMod(timeMs - clock.originMs, DAY_MS);
  const isSameDay = nextMs <= timeMs;
  const distanceMs = isSameDay ? nextMs - clock.lengthMs : nextMs;
  return nextMs <= clock.lengthMs || distanceMs <= DAY_MS - nextMs ? nextMs : nextMs - DAY_MS;
}

/** "2015-02-18T20:00:00", with milliseconds only if they are not zero. */
export function printDateTime(dateMs: number): string {
  const iso = new Date(dateMs).toISOString();
  return iso.endsWith(".000Z") ? iso.slice(0, -".000Z".length) : iso.slice(0, -1);
}

/** The time of day at a moment of the run: "22:30" or "22:30:05.250". */
export function printMoment(atMs: Ms, clock: Clock): string {
  const time = printDateTime(clock.originMs + atMs).slice("2015-02-18T".length);
  return time.replace(/^(\d\d:\d\d):00$/, "$1");
}

function floorMod(a: number, n: number): number {
  return ((a % n) + n) % n;
}
