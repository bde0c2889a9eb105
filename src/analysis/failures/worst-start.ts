import { greatest, groups, sort } from "d3-array";
import { FAILURE_VERDICTS } from "../../result/ask/failure-verdicts.ts";
import { type FailureRow, NOTABLE_LOSS } from "../../result/ask/failures.ts";
import { isContained, isSurvived, verdictOf, worstLoss, worstRow } from "./verdict.ts";

/** The rows of one failure, by the purpose of their starts. `Peaks.withRepair` describes these. */
export interface RowsByStart {
  readonly forSpare: readonly FailureRow[];
  readonly further: readonly FailureRow[];
  readonly atPeakMs: readonly number[];
}

/** The row of a failure, for the gate and the survey: its worst start, with the errors at the peak. */
export function rowOfStarts(starts: RowsByStart): FailureRow {
  const { forSpare, further, atPeakMs } = starts;
  const rows = [...forSpare, ...further];
  const worst = worstOf([preferredOf(forSpare), ...rows]);
  const atPeak = [worst, ...rows].find(({ atMs }) => atPeakMs.includes(atMs)) ?? worst;
  return withErrorsOf(atPeak, worst);
}

/** A further start may be judged after the spike is over, so it replaces the first row only for a worse outcome or more lost data. */
const worstOf = (rows: readonly FailureRow[]): FailureRow =>
  sort(
    rows,
    (row) => Number(isContained(row)) + Number(isSurvived(row)),
    (row) => (isSurvived(row) ? 0 : FAILURE_VERDICTS.indexOf(row.verdict)),
    ({ missed }) => -missed.data.length,
    ({ data }) => -data.lost,
  )[0] as FailureRow;

/** Lasting errors count as equal from this share of the higher rate on. */
const SIMILAR = 0.8;

/** The start with most errors may be judged after the spike. So one with the same outcome and a much higher rate of lasting errors is preferred. */
function preferredOf(rows: readonly FailureRow[]): FailureRow {
  const worst = worstRow(rows);
  const lastingOf = (row: FailureRow) => worstLoss(row, "settled");
  const higher = rows.filter(
    (row) =>
      row.verdict === worst.verdict &&
      lastingOf(row) >= NOTABLE_LOSS &&
      SIMILAR * lastingOf(row) > lastingOf(worst),
  );
  return greatest(higher, lastingOf) ?? worst;
}

/** A row without lasting errors takes those of its failure at the peak, if these are more. */
function withErrorsOf(atPeak: FailureRow, row: FailureRow): FailureRow {
  const { atMs, command, lostRequests, lossesEndMs, strip } = atPeak;
  if (lostRequests <= row.lostRequests || worstLoss(row, "settled") >= NOTABLE_LOSS) return row;
  const steps = row.steps.map((step) => {
    const {
      during = 0,
      expected = 0,
      outside,
    } = atPeak.steps.find((other) => other.step === step.step) ?? {};
    return outside === undefined ? { ...step, during, expected } : { ...step, during, expected, outside };
  });
  const merged = { ...row, peakRun: { atMs, command }, lostRequests, lossesEndMs, strip, steps };
  return isSurvived(row) ? { ...merged, verdict: verdictOf(merged) } : merged;
}

/** The row of a failure, with the doubts, the risks to data and the worst value of each provoked budget from all starts. */
export function mergedStarts(starts: RowsByStart): FailureRow {
  const worst = rowOfStarts(starts);
  const rows = [worst, ...starts.forSpare, ...starts.further];
  const withDoubts = [worst, worstRow(starts.forSpare)];
  const union = (namesOf: (row: FailureRow) => string[] | undefined, among = rows) => [
    ...new Set(among.flatMap((row) => namesOf(row) ?? [])),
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
    undecided: {
      ...worst.undecided,
      settled: union((row) => row.undecided.settled, withDoubts),
      after: union((row) => row.undecided.after, withDoubts),
      data: union((row) => row.undecided.data),
    },
    provoked: groups(readings, ({ id }) => id).flatMap(([, same]) => same.slice(0, 1)),
  };
}
