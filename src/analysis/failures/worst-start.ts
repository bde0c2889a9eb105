import { greatest, groups, sort } from "d3-array";
import { FAILURE_VERDICTS } from "../../result/ask/failure-verdicts.ts";
import { type FailureRow, NOTABLE_LOSS } from "../../result/ask/failures.ts";
import { isContained, isSurvived, verdictOf, worstLoss, worstRow } from "./verdict.ts";

/** The rows of one failure: those whose spare is judged at a peak, and those that begin at the highest rate of writes. */
export interface RowsByStart {
  readonly atPeaks: readonly FailureRow[];
  readonly atWrites: readonly FailureRow[];
}

/** A failure at the highest rate of writes may be judged after the spike is over, so it is shown only for a worse outcome or more lost data. */
const worstStart = ({ atPeaks, atWrites }: RowsByStart, preferred = worstRow(atPeaks)): FailureRow =>
  sort(
    [preferred, ...atPeaks, ...atWrites],
    (row) => Number(isContained(row)) + Number(isSurvived(row)),
    (row) => (isSurvived(row) ? 0 : FAILURE_VERDICTS.indexOf(row.verdict)),
    ({ missed }) => -missed.data.length,
    ({ data }) => -data.lost,
  )[0] as FailureRow;

/** Lasting errors count as equal from this share of the higher rate on. */
const SIMILAR = 0.8;

/** The start with most errors may be judged after the spike. So a survey prefers one with the same outcome and a much higher rate of lasting errors. */
export function shownStart(starts: RowsByStart): FailureRow {
  const worst = worstRow(starts.atPeaks);
  const lastingOf = (row: FailureRow) => worstLoss(row, "settled");
  const higher = starts.atPeaks.filter(
    (row) =>
      row.verdict === worst.verdict &&
      lastingOf(row) >= NOTABLE_LOSS &&
      SIMILAR * lastingOf(row) > lastingOf(worst),
  );
  return worstStart(starts, greatest(higher, lastingOf));
}

/**
 * A row with the errors of its failure at the peak, if these are more. That run is judged after the spike, so it decides the row only if its
 * outcome is worse.
 */
export function withErrorsOf(atPeak: FailureRow, row: FailureRow): FailureRow {
  const { atMs, command, lostRequests, lossesEndMs, strip } = atPeak;
  const peakRun = { atMs, command };
  if (worstStart({ atPeaks: [row], atWrites: [atPeak] }) === atPeak) return { ...atPeak, peakRun };
  if (lostRequests <= row.lostRequests) return row;
  const steps = row.steps.map((step) => ({
    ...step,
    during: atPeak.steps.find((other) => other.step === step.step)?.during ?? 0,
  }));
  const merged = { ...row, peakRun, lostRequests, lossesEndMs, strip, steps };
  return isSurvived(row) ? { ...merged, verdict: verdictOf(merged) } : merged;
}

/** The worst row, with the risks to data and the worst value of each provoked budget from all starts. */
export function mergedStarts(starts: RowsByStart): FailureRow {
  const worst = worstStart(starts);
  const rows = [worst, ...starts.atPeaks, ...starts.atWrites];
  const union = (namesOf: (row: FailureRow) => string[] | undefined) => [
    ...new Set(rows.flatMap((row) => namesOf(row) ?? [])),
  ];
  const readings = sort(
    rows.flatMap(({ provoked = [], command }) => provoked.map((reading) => ({ ...reading, command }))),
    ({ isKept }) => [false, null, true].indexOf(isKept),
    ({ value }) => -value,
  );
  return {
    ...worst,
    exposed: union((row) => row.exposed),
    exposedWithinLimits: union((row) => row.exposedWithinLimits),
    undecided: { ...worst.undecided, data: union((row) => row.undecided.data) },
    provoked: groups(readings, ({ id }) => id).flatMap(([, same]) => same.slice(0, 1)),
  };
}
