import type { FailureRow } from "../../result/ask/failures.ts";
import { secondsRangeText } from "../../result/text/failure-text.ts";
import { present } from "../form/cells.ts";
import { type FailureMatrix, impactOf, namesSet } from "./failure-matrix.ts";

export interface LegendTerm {
  readonly term: string;
  readonly meaning: string;
  /** A further sentence, for which only a page has room. */
  readonly detail?: string | undefined;
}

/** The terms that a matrix shows, and that do not explain themselves. */
export function matrixLegend(rows: readonly FailureRow[], matrix: FailureMatrix): LegendTerm[] {
  const cells = matrix.rows.flatMap((row) => row.cells);
  const shown = cells.flatMap((cell) => cell?.failures[0] ?? []);
  return present<LegendTerm>([
    cells.some((cell) => cell?.metric?.kind === "rate") && {
      term: "%",
      meaning: `lasting errors of the worst request type, after the first ${secondsRangeText(rows.map(({ withinMs }) => withinMs))}`,
    },
    shown.some((row) => impactOf(row) === "expected") && {
      term: "( )",
      meaning: "expected, because nothing can take over",
    },
    matrix.rows.some(({ count }) => count > 1) && { term: "×N", meaning: "worst of N" },
    matrix.modes.includes("slow") && {
      term: "Slow",
      meaning: "usually 10× slower",
      detail: slowDetail(rows),
    },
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
