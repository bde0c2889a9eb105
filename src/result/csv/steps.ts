import type { Result } from "../result.ts";
import { stepsOf } from "../steps.ts";
import { clockText } from "../text/clock-text.ts";
import type { Cell, Table } from "./table.ts";

/** The results of each step's requests, with a row for each window and step, in real-world units. */
export function stepsTable(result: Result): Table {
  const counts = COUNTS.map((name) => `${name} [${name === "attempts" ? name : "requests"}]`);
  return { file: "steps.csv", columns: ["clock", "fromMs [ms]", "step", ...counts], rows: rows(result) };
}

const COUNTS = ["offered", "attempts", "full", "degraded", "refused", "failed", "inFlight"] as const;

function* rows(result: Result): Generator<Cell[]> {
  const { clock, series } = result;
  const steps = stepsOf(result);
  const windows = Math.max(...steps.map((step) => series.steps[step].offered.length));
  for (let window = 0; window < windows; window++) {
    const fromMs = series.fromMs + window * series.stepWindowMs;
    const text = clockText(clock.start, fromMs);
    for (const step of steps) {
      const counts = series.steps[step];
      yield [text, fromMs, step, ...COUNTS.map((name) => counts[name][window] ?? null)];
    }
  }
}
