import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readMeasurement } from "../../../../src/cli/measured/read-measured.ts";
import { compareWithMeasured } from "../../../../src/result/measured/beside-measured.ts";
import { readTraffic } from "../read-traffic.ts";
import { type Entry, MINUTES, type Played } from "./hours.ts";
import type { Writer } from "./writers.ts";

/** How well a file tells what happened: exactly, with a note on what it cannot tell, or not at all. */
export type Outcome = "exact" | "a note" | "wrong";

/** Largest error of a time [s]. Servers save whole seconds, and durations are rounded to them. */
const SLACK_S = 1.5;
/** Notes that say what a file does not show. */
const NOTES =
  /does not show how long|If requests queued at that time|waited for each response|read as requests per second/;

/** Compares the traffic in a written file with the requests that really began. */
export function trafficBack({ write, side, beside }: Writer, played: Played): Outcome {
  const { measured = [], notes } = readTraffic(write(played), beside, MINUTES);
  const begun = (entries: readonly Entry[], s: number) =>
    entries.filter(({ beganMs }) => beganMs < 1000 * s).length;
  const isExact = measured.every(({ to }, i) => {
    const read = measured
      .slice(0, i + 1)
      .reduce((sum, { from, to: end, rate }) => sum + (rate * (end - from)) / 1000, 0);
    const s = to / 1000;
    // A few requests are on their way between the clocks of a dashboard.
    const slack = 1e-6 * read;
    return (
      read >= begun(played[side], s - SLACK_S) - slack && read <= begun(played[side], s + SLACK_S) + slack
    );
  });
  if (measured.length > 0 && isExact) return "exact";
  return notes.some((note) => NOTES.test(note)) ? "a note" : "wrong";
}

const folder = () => mkdtempSync(join(tmpdir(), "hongbao-round-trip-"));

/** How far the figures in a text are from those of the run that it was written from, by name. */
export async function differences(
  text: string,
  { result }: Played,
  said: readonly string[] = [],
): Promise<Readonly<Record<string, number | string | null>>> {
  const here = folder();
  const file = join(here, "measured.log");
  writeFileSync(file, text);
  const run = {
    start: result.clock.start,
    fromMs: result.clock.fromMs,
    toMs: result.clock.toMs,
    zone: "+00:00",
    steps: ["browse"],
  };
  const { columns } = await readMeasurement(file, { "measured-as": said }, run);
  rmSync(here, { recursive: true });
  const { figures, leftOut } = compareWithMeasured(result, columns, file);
  return Object.fromEntries([
    ...figures.map(({ name, difference }) => [name, difference] as const),
    ...leftOut.map(({ column, why }) => [column, why] as const),
  ]);
}
