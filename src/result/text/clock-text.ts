/**
 * The scenario's time at a moment of the run, "2015-02-18T22:30:00", with milliseconds unless they are zero. It has no time zone; UTC is used
 * only to make it independent of the machine's zone.
 *
 * @param start "2015-02-18T20:00:00", the result's `clock.start`
 * @param atMs simulated time since then [ms]
 */
export function clockText(start: string, atMs: number): string {
  const iso = new Date(Date.parse(`${start}Z`) + Math.round(atMs)).toISOString();
  return iso.endsWith(".000Z") ? iso.slice(0, -".000Z".length) : iso.slice(0, -1);
}

/** The time of day in whole seconds: "22:30:00". */
export function timeOfDay(start: string, atMs: number): string {
  return clockText(start, Math.floor(atMs / 1000) * 1000).slice("2015-02-18T".length);
}
