import { countText, durationText, percentText, rateText } from "../number-text.ts";
import { timeOfDay } from "../text/clock-text.ts";
import { relativeText } from "../text/figure-text.ts";
import type { ReportTable } from "../text/report-table.ts";
import { terminalTable } from "../text/terminal-table.ts";
import { clip } from "../text/terminal-text.ts";
import type { MeasuredFigure, MeasuredRun } from "./measured-run.ts";

/** Maximum number of figures in the terminal. A table of a result may have hundreds. */
const FIGURES_MAX = 12;
const LEFT_OUT_MAX = 4;

/** The model's error, for a terminal. */
export function measuredLines(run: MeasuredRun): string[] {
  const { figures, leftOut, file } = run;
  const more = figures.length - FIGURES_MAX;
  return [
    measuredSentence(run),
    "",
    ...terminalTable(measuredTable(run, FIGURES_MAX)),
    ...(more > 0 ? [`and ${more} metrics with smaller differences in measured.json`] : []),
    ...leftOut.slice(0, LEFT_OUT_MAX).map(({ column, why }) => `Not compared: ${clip(column, 40)}: ${why}`),
    ...(leftOut.length > LEFT_OUT_MAX
      ? [`Not compared: ${leftOut.length - LEFT_OUT_MAX} more columns of ${clip(file, 60)}`]
      : []),
    ...(run.notes ?? []).map((note) => `Note: ${note}`),
  ];
}

/** The difference of each figure from the simulated one. */
export const measuredTable = (run: MeasuredRun, most: number): ReportTable => ({
  caption: "Measured values compared with the simulation",
  columns: ["metric", "mean difference", "largest difference", `time within ${percentText(run.close)}`],
  rows: worstOf(run, most).map((figure) => [
    clip(figure.name, 40),
    differenceText(figure),
    farthestText(figure, run.start),
    percentText(figure.closeShare),
  ]),
});

/** The answer in a sentence. */
export function measuredSentence({ figures, file, close }: MeasuredRun): string {
  if (figures.length === 0) return `Nothing in ${clip(file, 60)} could be compared.`;
  const share = figures.reduce((sum, { closeShare }) => sum + closeShare, 0) / figures.length;
  const many = figures.length === 1 ? "1 metric was" : `${figures.length} metrics were`;
  return `${many} compared with ${clip(file, 60)}. The simulation is within ${percentText(close)} of the measurement for ${percentText(share)} of the time.`;
}

/** The figures in the order of the file; if there are too many, the figures with the largest errors. */
export function worstOf({ figures }: MeasuredRun, most: number): readonly MeasuredFigure[] {
  if (figures.length <= most) return figures;
  return figures.toSorted((a, b) => a.closeShare - b.closeShare).slice(0, most);
}

/** "+10 %" if the measured value is 10 % higher than the simulated value. */
export function differenceText({ difference, rows }: MeasuredFigure): string {
  if (difference !== null) return difference === 0 ? "0 %" : relativeText(difference);
  return rows.every(({ measured }) => measured === 0) ? "both 0" : "simulated 0";
}

/** "22:31:00 12 M/s, simulated 14 M/s" */
function farthestText({ rows, farthest, unit }: MeasuredFigure, start: string): string {
  const row = rows[farthest];
  if (row === undefined || row.measured === row.simulated) return "-";
  const measured = valueText(row.measured, unit);
  const simulated = valueText(row.simulated, unit);
  return `${timeOfDay(start, row.fromMs)}: ${measured}, simulated ${simulated}`;
}

/** A value with its unit, as the result's tables name it. */
function valueText(value: number, unit: string): string {
  if (unit === "ms") return durationText(value);
  if (unit === "1/s") return rateText(value);
  if (unit === "0..1") return percentText(value);
  return `${countText(value)}${unit === "count" ? "" : ` ${unit}`}`;
}
