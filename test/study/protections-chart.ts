import { parse, View } from "vega";
import { compile, type TopLevelSpec } from "vega-lite";
import { countText } from "../../src/result/number-text.ts";

/** The mean impact of a scenario with and without a protection. */
export interface Worth {
  readonly name: string;
  readonly file: string;
  readonly withIt: number;
  readonly withoutIt: number;
}

// A page may be light or dark, whatever the reader's system prefers. So the chart brings its own background.
const PAPER = "#ffffff";
const INK = "#1f2328";
const MUTED = "#59636e";
const RULE = "#d1d9e0";
const WITH = "#1b5e83";
const WITHOUT = "#c4122f";

const TICKS = [0, 1e5, 1e6, 1e7, 1e8, 1e9];

/** A dumbbell chart as SVG. Its axis is logarithmic, but has a place for 0. */
export async function worthChart(rows: readonly Worth[]): Promise<string> {
  const x = (field: keyof Worth) => ({
    field,
    type: "quantitative",
    scale: { type: "symlog", constant: 1e4, domain: [0, 1e10] },
    axis: {
      values: TICKS,
      labelExpr: `${JSON.stringify(Object.fromEntries(TICKS.map((tick) => [tick, countText(tick)])))}[datum.value]`,
      title: "errors or lost payments, mean of five seeds (logarithmic)",
    },
  });
  const end = (field: "withIt" | "withoutIt", color: string, label: object) => [
    {
      mark: { type: "point", size: 70, opacity: 1, color, fill: field === "withIt" ? PAPER : color },
      encoding: { x: x(field) },
    },
    {
      mark: { type: "text", color, fontSize: 12, ...label },
      encoding: { x: x(field), text: { field: `${field}Text` } },
    },
  ];
  const name = (field: keyof Worth, mark: object) => ({
    mark: { type: "text", align: "left", x: -215, ...mark },
    encoding: { text: { field } },
  });
  // The first row is the legend.
  const values = rows.map((row, i) => ({
    ...row,
    withItText: `${i === 0 ? "with: " : ""}${countText(row.withIt, 2)}`,
    withoutItText: `${i === 0 ? "without: " : ""}${countText(row.withoutIt, 2)}`,
  }));
  const spec = {
    width: 480,
    height: { step: 36 },
    padding: { left: 231, right: 16, top: 12, bottom: 52 },
    autosize: { type: "none" },
    background: PAPER,
    data: { values },
    encoding: { y: { field: "name", type: "nominal", sort: null, axis: null } },
    layer: [
      {
        mark: { type: "rule", color: MUTED, strokeWidth: 2 },
        encoding: { x: x("withIt"), x2: { field: "withoutIt" } },
      },
      ...end("withIt", WITH, { align: "right", dx: -9 }),
      ...end("withoutIt", WITHOUT, { align: "left", dx: 9, fontWeight: "bold" }),
      name("name", { color: INK, fontSize: 13, fontWeight: "bold", dy: -6 }),
      name("file", { color: MUTED, fontSize: 11, dy: 8 }),
    ],
    config: {
      aria: false,
      font: "Helvetica, Arial, sans-serif",
      view: { stroke: null },
      axis: {
        domain: false,
        ticks: false,
        gridColor: RULE,
        labelColor: MUTED,
        labelFontSize: 11,
        labelPadding: 6,
        labelFlush: false,
        titleColor: MUTED,
        titleFontSize: 12,
        titleFontWeight: "normal",
        titlePadding: 8,
      },
    },
  };
  const svg = await new View(parse(compile(spec as unknown as TopLevelSpec).spec), {
    renderer: "none",
  }).toSVG();
  // Screen readers get one title, and the page's table, instead of the roles of Vega's groups.
  return svg
    .replace(/ (?:role|aria-roledescription)="[^"]*"/g, "")
    .replace(">", "><title>The impact with and without each protection</title>");
}
