import { trafficFrom } from "../../analysis/fit/traffic.ts";
import { clockText } from "../../result/text/clock-text.ts";
import { InputError } from "../../scenario/input-error.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { stepNames } from "../../scenario/steps.ts";
import type { Arguments } from "../command.ts";
import { type Measurement, readMeasurement, spanOf } from "../measured/read-measured.ts";

/** The measurements that were exported from a dashboard. */
export interface Export {
  /** The columns of each file. */
  readonly tables: Measurement["columns"][];
  readonly notes: readonly string[];
  /** Whether the files are logs of requests that are too short for a single reading. */
  readonly isTooShort: boolean;
  /** The scenario at the time of the export. */
  readonly scenario: Scenario;
}

/** Reads an export. If it lies outside the scenario's period, the scenario is moved there, and loses its faults and actions. */
export async function readExport(
  files: readonly string[],
  args: Arguments,
  scenario: Scenario,
): Promise<Export> {
  const { from: start, begin: fromMs, to: toMs, zone } = scenario.run;
  const clock = { start, fromMs, toMs, zone, steps: stepNames(scenario) };
  const measured = await readFiles(files, args, clock);
  const { firstMs, lastMs } = measured;
  if (firstMs >= fromMs && lastMs <= toMs) return { ...measured, scenario };

  // The moved scenario starts with the export's first second, so all times are read again, relative to that.
  const movedStart = clockText(start, Math.floor(firstMs / 1000) * 1000);
  const movedToMs = 2 * (lastMs - firstMs);
  const moved = await readFiles(files, args, { ...clock, start: movedStart, fromMs: 0, toMs: movedToMs });
  // If the periods overlap, the traffic keeps its times of day. Otherwise it starts with the export.
  const overlaps = firstMs < toMs && lastMs > fromMs;
  const traffic = trafficFrom(scenario, overlaps ? firstMs - moved.firstMs : 0);
  const run = { ...scenario.run, from: movedStart, begin: 0, to: movedToMs };
  const notes = [...moved.notes];
  if (scenario.faults.length + scenario.actions.length > 0)
    notes.push("the scenario's faults and actions are ignored, because the export covers another time");
  return { ...moved, notes, scenario: { ...scenario, run, traffic, faults: [], actions: [] } };
}

async function readFiles(
  files: readonly string[],
  args: Arguments,
  clock: Parameters<typeof readMeasurement>[2],
) {
  const measurements = await Promise.all(files.map((file) => readMeasurement(file, args, clock)));
  // A log that was cut off is whole within its period. Missing series would give wrong service times.
  for (const { file, read } of measurements)
    if ("incomplete" in read && read.incomplete !== undefined)
      throw new InputError(`${file}: ${read.incomplete}`);
  const timesMs = measurements.flatMap(({ read }) => spanOf(read));
  return {
    tables: measurements.map(({ columns }) => columns),
    notes: measurements.flatMap(({ notes }) => notes),
    isTooShort: measurements.every(
      ({ read, columns }) => "requests" in read && columns.every(({ readings }) => readings.length === 0),
    ),
    firstMs: Math.min(...timesMs),
    lastMs: Math.max(...timesMs),
  };
}
