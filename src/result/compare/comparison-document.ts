import { inPlainWords } from "../../lab/result/lab-figures.ts";
import { changeIntervalText, changeText, figureText, relativeText } from "../figure-text.ts";
import type { Tone } from "../judgement.ts";
import { firstRows, type ReportDocument, type ReportTable } from "../report-table.ts";
import { byNotice, comparisonAnswer, onceEach, settingsIn, surenessText } from "./better-side.ts";
import { type ComparedFigure, type ComparedSide, type Comparison, MOVE_SIGNS } from "./comparison.ts";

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
        : ["No run was needed: every figure would be the same to the digit."]),
      `A: ${sideText(a)}`,
      `B: ${sideText(b)}`,
      ...(flags.length === 0 ? [] : [`both ${flags.join(" ")}`]),
    ],
    tables: [changesTable(changes), ...(isRun ? [figuresTable(comparison)] : [])],
  };
}

/** The settings that differ between two sides. */
export function changesTable(all: Comparison["changes"]): ReportTable {
  const changes = settingsIn(all);
  return firstRows(
    {
      caption: changes.length === 0 ? "In the scenario nothing changed." : "In the scenario",
      columns: ["setting", "A", "B"],
      rows: changes.map(({ path, before, after }) => [path, before, after]),
    },
    CHANGES_MAX,
    "the JSON (--json)",
  );
}

/** The figures that differ, over all seeds of both sides. Figures that users notice first come first. */
export function figuresTable(comparison: Comparison): ReportTable {
  const { leftOut, confidence } = comparison;
  const isStill = ({ move }: ComparedFigure) => move === "no change seen";
  const counted = { ...comparison, figures: onceEach(comparison.figures) };
  const figures = counted.figures
    .filter(({ move }) => move !== "same")
    .toSorted((a, b) => Number(isStill(a)) - Number(isStill(b)) || byNotice(a, b));
  const interval = `${Math.round(100 * confidence)} % interval`;
  return {
    caption: "In the figures",
    columns: ["moved", "figure", "A", "B", "change", "in per cent", interval, "in words"],
    terminalColumns: 7,
    rows: figures.map((figure) => [
      `${MOVE_SIGNS[figure.move]} ${figure.move}`,
      figure.id,
      figureText(figure.a, figure.unit, figure.b),
      figureText(figure.b, figure.unit, figure.a),
      changeText(figure.change, figure.unit),
      relativeText(figure.relative),
      changeIntervalText(figure.low, figure.high, figure.unit),
      inPlainWords(figure.text),
    ]),
    marks: figures.map(({ move }) => ({ tone: TONES[move] })),
    notes: [
      ...leftOut.map(({ id, why }) => `not compared: ${id}, ${why}`),
      `${movesText(counted)}.`,
      methodText(counted),
    ],
  };
}

/** "night.yaml --set a=1: A night (scale 1/319, 5 seeds from gala on, hongbao 0.1.0)", and incomplete runs. */
function sideText({ file, flags, name, k, seeds, engine, incomplete }: ComparedSide): string {
  const under = seeds.length === 1 ? `seed ${seeds[0]}` : `${seeds.length} seeds from ${seeds[0]} on`;
  const facts = [
    ...(k === null ? [] : [`scale 1/${k}`]),
    seeds.length === 0 ? "not run" : under,
    `hongbao ${engine}`,
    ...incomplete.map((why) => `INCOMPLETE: ${why}`),
  ];
  return `${[file, ...flags].join(" ")}: ${name} (${facts.join(", ")})`;
}

/** "41 figures: 4 better, 2 worse, 2 perhaps, 30 with no change seen, 3 the same to the digit" */
function movesText({ figures, pairs }: Comparison): string {
  if (figures.length === 0) return "Nothing is compared: no figure is in both with enough samples";
  const all = `${figures.length} figure${figures.length === 1 ? "" : "s"}`;
  if (figures.every(({ move }) => move === "not judged"))
    return `${all}, none of them judged: ${pairs < 2 ? "one run of each side gives no interval" : "a run was cut short"}`;
  const count = (...moves: ComparedFigure["move"][]) =>
    figures.filter(({ move }) => moves.includes(move)).length;
  const moved = `${count("better")} better, ${count("worse")} worse, ${count("perhaps better", "perhaps worse")} perhaps`;
  return `${all}: ${moved}, ${count("no change seen")} with no change seen, ${count("same")} the same to the digit`;
}

/** The basis of the intervals, and the meaning of "better" and "perhaps". */
function methodText({ pairs, paired, confidence, figures }: Comparison): string {
  const traffic = paired
    ? "Both runs of a pair had the same seed, and so the same traffic."
    : "The two sides ran under different seeds: part of every difference is chance.";
  if (pairs < 2)
    return `One run of each side, so there is no interval: several seeds would give one. ${traffic}`;
  return `${pairs} pairs of runs. ${traffic} ${surenessText({ confidence, figures })}`;
}
