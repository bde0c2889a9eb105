import { z } from "zod";
import { type ComparedFigure, comparedFigureSchema, leftOutSchema } from "../../result/compare/comparison.ts";
import { durationText } from "../../result/number-text.ts";
import { figureText, signedPercentText } from "../../result/text/figure-text.ts";
import type { ReportTable } from "../../result/text/report-table.ts";

export const MEASURED_SCALE_FORMAT = "hongbao-scale";
export const MEASURED_SCALE_VERSION = 1;

/** The errors of a scale, measured against a finer scale. */
export const measuredScaleSchema = z.strictObject({
  format: z.literal(MEASURED_SCALE_FORMAT),
  version: z.literal(MEASURED_SCALE_VERSION),
  name: z.string(),
  /** SHA-256 of the scenario. */
  sha256: z.string(),
  /** SHA-256 of the simulated values. It does not depend on names, texts and budgets. */
  simulation: z.string().optional(),
  /** A simulated shake stands for `k` shakes, and for `finer` shakes at the finer scale. */
  k: z.number(),
  finer: z.number(),
  seeds: z.array(z.string()),
  /** The simulated period [ms since clock.start], without the time after the last arrival. */
  fromMs: z.number(),
  toMs: z.number(),
  /** In each figure, `a` is the value at the finer scale and `b` at the other; `change` is the error, with its 95 % interval. */
  figures: z.array(comparedFigureSchema),
  /** Figures without an error, and the reasons. */
  leftOut: z.array(leftOutSchema),
});

export type MeasuredScale = z.infer<typeof measuredScaleSchema>;

/** Errors up to this share of the figure are small. */
const SMALL = 0.03;

/** Whether an error is small, or no larger than chance, or neither. */
export function errorWord({ relative, low, high, change }: ComparedFigure): "small" | "chance" | "off" {
  if (change === 0 || (relative !== null && Math.abs(relative) <= SMALL)) return "small";
  return low !== null && high !== null && low <= 0 && high >= 0 ? "chance" : "off";
}

const ERROR_WORDS = { small: "within 3 %", chance: "may be chance", off: "OVER 3 %" } as const;

/** The error of each figure, for a terminal and a page. */
export function measuredScaleTable(measured: MeasuredScale): ReportTable {
  const { k, finer, figures, leftOut } = measured;
  const off = figures.filter((figure) => errorWord(figure) === "off").length;
  return {
    caption: `Deviation of each metric at scale 1/${k}`,
    columns: ["metric", `at 1/${k}`, `at 1/${finer}`, "deviation", "95 % confidence interval", "verdict"],
    rows: figures.map((figure) => [
      figure.id,
      figureText(figure.b, figure.unit, figure.a),
      figureText(figure.a, figure.unit, figure.b),
      signedPercentText(figure.relative),
      intervalOf(figure),
      ERROR_WORDS[errorWord(figure)],
    ]),
    marks: figures.map((figure) => (errorWord(figure) === "off" ? { tone: "warn" } : {})),
    notes: [...leftOut.map(({ id, why }) => `${id}: ${why}`), summaryOf(off, figures.length)],
  };
}

/** "A night: 1 min, 5 seeds each at 1/319 and at 1/39" */
export const measuredScaleText = ({ name, k, finer, seeds, fromMs, toMs }: MeasuredScale): string =>
  `${name}: ${durationText(toMs - fromMs)}, ${seeds.length} seeds each at 1/${k} and at 1/${finer}`;

function summaryOf(off: number, figures: number): string {
  if (figures === 0) return "No metric could be compared, so the accuracy of this scale is unknown.";
  if (off === 0) return "No metric deviates significantly by more than 3 %.";
  return `${off} of ${figures} metrics deviate significantly by more than 3 %.`;
}

/** The interval as shares of the figure at the finer scale; "-" if the figure is 0. */
function intervalOf({ low, high, a }: ComparedFigure): string {
  if (low === null || high === null || a === 0) return "-";
  return `${signedPercentText(low / Math.abs(a))} to ${signedPercentText(high / Math.abs(a))}`;
}
