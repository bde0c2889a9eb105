import {
  type ComparedFigure,
  type ComparedSide,
  type Comparison,
  MOVE_SIGNS,
} from "../../result/compare/comparison.ts";
import { inPlainWords } from "../../result/lab/lab-figures.ts";
import { changeIntervalText, changeText, figureText, relativeText } from "../../result/text/figure-text.ts";
import type { Tone } from "../../result/text/report-table.ts";
import { firstRows, type ReportDocument, type ReportTable } from "../../result/text/report-table.ts";
import { comparisonAnswer, surenessText } from "./better-side.ts";
import { byNotice, isAskedFor, isRedundant, movesFar, omitsLosses, onceEach } from "./noticed.ts";
import { settingsIn } from "./setting-text.ts";

const TONES: Readonly<Partial<Record<ComparedFigure["move"], Tone>>> = {
  better: "good",
  worse: "bad",
  "perhaps better": "warn",
  "perhaps worse": "warn",
};

const CHANGES_MAX = 80;

/** A comparison for every medium: the better side, the changed settings, then the figures. */
export function comparisonDocument(comparison: Comparison): ReportDocument {
  const { a, b, changes, pairs, flags } = comparison;
  const { headline, details } = comparisonAnswer(comparison);
  const isRun = pairs > 0;
  return {
    title: "hongbao compare",
    sentences: [
      ...(isRun
        ? [headline, ...details]
        : ["No run was needed: A and B simulate the same system, so every metric is identical."]),
      `A: ${sideText(a)}`,
      `B: ${sideText(b)}`,
      ...(flags.length === 0 ? [] : [`Options of both: ${flags.join(" ")}`]),
    ],
    tables: [changesTable(changes), ...(isRun ? [figuresTable(comparison)] : [])],
  };
}

/** The settings that differ between two sides. */
export function changesTable(all: Comparison["changes"]): ReportTable {
  const changes = settingsIn(all);
  return firstRows(
    {
      caption: changes.length === 0 ? "No setting differs." : "Settings that differ",
      columns: ["setting", "A", "B"],
      rows: changes.map(({ path, before, after }) => [path, before, after]),
    },
    CHANGES_MAX,
    "the JSON (--json)",
  );
}

/** A large difference that may be chance, because the runs of a side differ as much. */
const isUnclear = (figure: ComparedFigure): boolean => figure.move === "no change seen" && movesFar(figure);

/** A share of at most 100 % cannot change by more. */
const possible = (change: number | null, { unit, a, b }: ComparedFigure): number | null =>
  change !== null && unit === "share" && Math.max(a, b) <= 1 ? Math.max(-1, Math.min(1, change)) : change;

/** The figures that differ, over all seeds of both sides. Figures that users notice first come first. */
export function figuresTable(comparison: Comparison): ReportTable {
  const { leftOut, confidence } = comparison;
  const isStill = (figure: ComparedFigure) => figure.move === "no change seen" && !isUnclear(figure);
  const counted = { ...comparison, figures: onceEach(comparison.figures) };
  const figures = counted.figures
    .filter((figure) => figure.move !== "same" && !isRedundant(figure, comparison.figures))
    .toSorted(
      (a, b) =>
        Number(isStill(a)) - Number(isStill(b)) ||
        Number(isAskedFor(b)) - Number(isAskedFor(a)) ||
        byNotice(a, b),
    );
  const interval = `${Math.round(100 * confidence)} % confidence interval`;
  return {
    caption: "Metrics of A and B",
    columns: ["result", "metric", "A", "B", "change", "relative", interval, "meaning"],
    terminalColumns: 7,
    rows: figures.map((figure) => [
      isUnclear(figure) ? "? unclear" : `${MOVE_SIGNS[figure.move]} ${figure.move}`,
      figure.id,
      figureText(figure.a, figure.unit, figure.b),
      figureText(figure.b, figure.unit, figure.a),
      changeText(figure.change, figure.unit),
      relativeText(figure.relative),
      changeIntervalText(possible(figure.low, figure), possible(figure.high, figure), figure.unit),
      inPlainWords(figure.text),
    ]),
    marks: figures.map((figure) => ({ tone: isUnclear(figure) ? "warn" : TONES[figure.move] })),
    notes: [
      ...figures
        .filter((figure) => omitsLosses(figure, comparison.figures))
        .slice(0, 1)
        .map(({ id }) => `Latencies such as ${id} do not count errors.`),
      ...leftOut
        .filter(({ id, hasNoSamples }) => !(id.includes(".") && hasNoSamples))
        .map(({ id, why }) => `Not compared: ${id}: ${why}`),
      `${countsText(counted, figures.length)}.`,
      methodText(counted),
    ],
  };
}

/** "night.yaml --set a=1: A night (scale 1/319, 5 seeds from gala on, hongbao 0.1.0)", and incomplete runs. */
function sideText({ file, flags, name, k, seeds, engine, incomplete }: ComparedSide): string {
  const under = seeds.length === 1 ? `seed ${seeds[0]}` : `${seeds.length} seeds, starting with ${seeds[0]}`;
  const facts = [
    ...(k === null ? [] : [`scale 1/${k}`]),
    seeds.length === 0 ? "not run" : under,
    `hongbao ${engine}`,
    ...incomplete.map((why) => `INCOMPLETE: ${why}`),
  ];
  return `${[file, ...flags].join(" ")}: ${name} (${facts.join(", ")})`;
}

/** The number of figures, and why some have no row. */
function countsText({ figures, pairs }: Comparison, listed: number): string {
  if (figures.length === 0) return "Nothing is compared: no metric has enough samples on both sides";
  const all = `${figures.length} metric${figures.length === 1 ? "" : "s"}`;
  if (figures.every(({ move }) => move === "not judged"))
    return `${all}, none of them judged: ${pairs < 2 ? "one run of each side gives no confidence interval" : "a run was cut short"}`;
  if (figures.every(({ move }) => move === "same")) return `${all}, all identical`;
  return listed === figures.length
    ? all
    : `${all}, of which ${listed} ${listed === 1 ? "is" : "are"} listed. The others hardly changed, or follow from the listed metrics (--json has all)`;
}

/** The basis of the intervals, and the meaning of "better" and "perhaps". */
function methodText({ pairs, paired, confidence, figures }: Comparison): string {
  const traffic = paired
    ? "Both runs of a pair had the same seed."
    : "The two sides ran with different seeds, so part of every difference is chance.";
  if (pairs < 2) return `Each side ran once; a confidence interval needs several seeds. ${traffic}`;
  return `${pairs} pairs of runs. ${traffic} ${surenessText({ confidence, figures })}`;
}
