import type { FailureRow } from "../../result/ask/failures.ts";
import { secondsRangeText } from "../../result/text/failure-text.ts";
import { present } from "../form/cells.ts";
import type { CellMetric } from "./cell-metric.ts";
import { type FailureMatrix, namesSet } from "./failure-matrix.ts";

export interface LegendTerm {
  readonly term: string;
  readonly meaning: string;
  /** A further sentence, for which only a page has room. */
  readonly detail?: string | undefined;
}

/** The terms that a matrix shows, and that do not explain themselves. */
export function matrixLegend(rows: readonly FailureRow[], matrix: FailureMatrix): LegendTerm[] {
  const cells = matrix.rows.flatMap((row) => row.cells);
  const shows = (kind: CellMetric["kind"]) => cells.some((cell) => cell?.metric?.kind === kind);
  return present<LegendTerm>([
    shows("rate") && {
      term: "%",
      meaning: "lasting errors of the worst request type",
      detail: `They count after the first ${secondsRangeText(rows.map(({ withinMs }) => withinMs))}.`,
    },
    shows("budget") && { term: "> or <", meaning: "a missed budget's metric and limit" },
    shows("lost") && { term: "Lost", meaning: "writes or messages" },
    shows("late") && { term: "Late", meaning: "overdue messages" },
    shows("stale") && { term: "Stale", meaning: "reads of old data" },
    matrix.rows.some(({ count }) => count > 1) && { term: "×N", meaning: "worst of N" },
    matrix.modes.includes("slow") && {
      term: "Slow",
      meaning: "usually 10× slower",
      detail: slowDetail(rows),
    },
    rows.some(({ like }) => like.some(namesSet)) && { term: "Set", meaning: "servers with their own data" },
  ]);
}

/** The components for which "slow" means something else. */
function slowDetail(rows: readonly FailureRow[]): string | undefined {
  const slow = rows.filter(({ mode }) => mode === "slow" || mode === "lossy");
  const sentences = present([
    slow.some(({ group }) => group === "line") && "A line loses 5 % of its packets.",
    slow.some(({ group }) => group === "carrier") && "A carrier has half its bandwidth.",
    slow.some(({ group, part }) => group === "replica" && namesSet(part)) && "A set's replica lags.",
  ]);
  return sentences.join(" ") || undefined;
}
