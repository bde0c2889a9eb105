import {
  differenceText,
  measuredSentence,
  measuredTable,
  worstOf,
} from "../../result/measured/measured-lines.ts";
import type { MeasuredFigure } from "../../result/measured/measured-run.ts";
import { percentText } from "../../result/number-text.ts";
import type { Span } from "../../result/span.ts";
import { html } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import { folded, tableMarkup } from "../table-markup.ts";
import type { View } from "../view.ts";
import { listText, withNbsp } from "../words.ts";
import { peakOf, topOf } from "./curves.ts";
import { area, type Curve, type Key, type Look, line, type Panel, type Row, type Unit } from "./row.ts";

/** Maximum number of metrics with a chart. */
const CHARTS_MAX = 12;
/** Maximum number of metrics in the table. */
const TABLE_MAX = 40;

const UNITS: Readonly<Record<string, Unit>> = { ms: "ms", "1/s": "rate", "0..1": "share" };

export const MEASURED_KEY: Key = { text: "measured", colour: "var(--late)", isLine: true };
export const MEASURED = line(MEASURED_KEY.colour);
const SIMULATED_KEY: Key = { text: "simulated", colour: "var(--ok)" };

/** Each measured figure as a line over the simulated figure. */
export function measurements({ measured }: View, axis: Span): Panel | undefined {
  if (measured === undefined) return undefined;
  const { leftOut, figures, close } = measured;
  const rows = worstOf(measured, CHARTS_MAX).map((figure): Row => {
    const curves = [
      curveOf(figure, "simulated", area(SIMULATED_KEY.colour)),
      curveOf(figure, "measured", MEASURED),
    ];
    const peak = peakOf(curves, axis);
    return {
      name: figure.name,
      max: topOf(curves, axis),
      curves,
      peak: peak && { ...peak, prefix: peak.curve.name },
      figures: [differenceText(figure), percentText(figure.closeShare)].map((name) => [{ name }]),
    };
  });
  const heads = ["mean difference", `within ${percentText(close)}`];
  return {
    id: "measured",
    title: "Measured",
    groups: [
      { about: "Each row is scaled to its own peak.", keys: [SIMULATED_KEY, MEASURED_KEY], heads, rows },
    ],
    notes: html`<p>${withNbsp(`${measuredSentence(measured)} A difference of +10 % means that 10 % more was measured than simulated.`)}</p>
${leftOut.length > 0 && html`<p>Not compared: ${listText(leftOut.map(({ column }) => shorten(column, 40)))}.</p>`}
${figures.length > 0 && folded("The largest differences", tableMarkup(measuredTable(measured, TABLE_MAX)))}`,
  };
}

/** The measurement of a figure, by its path in the series of the result, for the row of the simulated figure. */
export const measuredLines = ({ measured }: View, path: string, name: string): Curve[] =>
  (measured?.figures ?? [])
    .filter((figure) => figure.path === path)
    .map((figure) => ({
      ...curveOf(figure, "measured", MEASURED),
      name: `${name}, measured`,
    }));

/** The measured or the simulated values in windows of equal length; null where a row is missing. */
function curveOf({ rows, unit }: MeasuredFigure, side: "measured" | "simulated", look: Look): Curve {
  const { fromMs = 0, toMs = 1 } = rows[0] ?? {};
  const windowMs = toMs - fromMs;
  const values: (number | null)[] = [];
  for (const row of rows) {
    const at = Math.round((row.fromMs - fromMs) / windowMs);
    while (values.length < at) values.push(null);
    values[at] = row[side];
  }
  return { name: side, unit: UNITS[unit] ?? "count", look, fromMs, windowMs, values };
}
