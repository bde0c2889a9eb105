/** What the runs of single failures measured, as labelled values. */
import { greatest, max } from "d3-array";
import {
  budgetValuesOf,
  type FailureRow,
  judgedGoals,
  missedBudgets,
  missedRun,
  NOTABLE_LOSS,
} from "../../result/ask/failures.ts";
import { OUTAGE_MIN_MS } from "../../result/derived/loss-windows.ts";
import { allDigitsText, countText, durationText, percentText } from "../../result/number-text.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import { FAILURE_OUTCOMES } from "../../result/text/failure-outcomes.ts";
import { reactionsText, roundedSecondsText } from "../../result/text/failure-text.ts";
import { listText } from "../../result/text/listed.ts";

/** The error rate of the worst request type, once health checks and failovers have had time to act. */
export const lastingRate = (row: FailureRow): number =>
  Math.max(missedRun(row)?.loss ?? 0, ...row.steps.map(({ settled }) => settled));

export const lostRecordsOf = (row: FailureRow): number =>
  Math.max(row.data.lost, missedRun(row)?.lostRecords ?? 0);

/** Without the budgets that the survey adds for core request types, which the reader has never seen. */
export const missedWrittenBudgets = (row: FailureRow): string[] =>
  missedBudgets(row).filter((id) => budgetValuesOf([row], id).every(({ addedFor }) => !addedFor));

export const degradedShare = ({ steps }: FailureRow): number =>
  max(steps, ({ degraded }) => (degraded < NOTABLE_LOSS ? 0 : degraded)) ?? 0;

export const errorRateText = (share: number): string => percentText(share, share < NOTABLE_LOSS ? 1 : 2);

export const failureCountText = (count: number): string =>
  count < 1e6 ? allDigitsText(Math.round(Number(count.toPrecision(3)))) : countText(count);

/** "1,170 in 70 s" */
export function errorsText({ lostRequests, lossesEndMs }: FailureRow): string {
  const count = failureCountText(lostRequests);
  if (lostRequests === 0 || lossesEndMs === 0) return count;
  return lossesEndMs === null ? `${count} and rising` : `${count} in ${roundedSecondsText(lossesEndMs)}`;
}

/** The RTO; 0 if it is only a usual pause between two writes. */
export const writeOutageMs = ({ rtoMs }: FailureRow): number =>
  rtoMs !== null && rtoMs >= OUTAGE_MIN_MS ? rtoMs : 0;

export const rtoText = ({ rtoMs, forMs }: FailureRow): string =>
  (rtoMs ?? 0) >= forMs ? "until repair" : roundedSecondsText(rtoMs ?? 0);

const STATES = { down: "no response from", saturated: "saturated:" };

/** "no response from account in north; saturated: db in b" */
export const observedText = ({ observed = [] }: FailureRow): string =>
  Object.entries(STATES)
    .flatMap(([state, words]) => {
      const names = observed.flatMap((one) => (one.state === state ? one.name : []));
      return names.length === 0 ? [] : `${words} ${listText(names, 3)}`;
    })
    .join("; ");

const RECOVERIES = { back: "complete", down: "none", unknown: "undecided" };

/** The details of a failure, without those that have nothing to report. @param start the start of the scenario's clock */
export function failureFacts(row: FailureRow, start: string): [label: string, value: string][] {
  const { steps, data, recovery, lasting, peakRun } = row;
  const { heading, meaning } = FAILURE_OUTCOMES[row.verdict];
  const count = (value: number) => value > 0 && failureCountText(value);
  const rate = (share: number) => share > 0 && errorRateText(share);
  const rates = steps.flatMap(({ step, during, isBystander }) =>
    during > 0 ? `${step} ${rate(during)}${isBystander ? " (does not use the component)" : ""}` : [],
  );
  const slowest = greatest(steps, ({ slowP99Ms }) => slowP99Ms ?? 0);
  const facts = {
    Outcome: `${heading}: ${row.unused ?? meaning}`,
    Period: `${roundedSecondsText(row.forMs)} from ${timeOfDay(start, row.atMs)}; budgets apply after ${roundedSecondsText(row.withinMs)}`,
    "Missed budgets": missedWrittenBudgets(row).join(", "),
    "Undecided budgets": judgedGoals(row.undecided).join(", "),
    "Errors counted":
      peakRun && peakRun.atMs !== row.atMs && `for a start at ${timeOfDay(start, peakRun.atMs)}, the peak`,
    "All errors": row.lostRequests > 0 && errorsText(row),
    "Error rate": rates.join(", "),
    "Lasting errors": rate(lastingRate(row)),
    "Errors in other sets": rate(row.lostOutside),
    "p99 latency": slowest?.slowP99Ms && `${slowest.step} ${durationText(slowest.slowP99Ms, 2)}`,
    "Degraded responses": rate(degradedShare(row)),
    "No writes (RTO)": writeOutageMs(row) > 0 && rtoText(row),
    "Lost writes": count(row.lostWrites),
    "Lost messages": count(data.lost - row.lostWrites),
    "Waiting messages": count(data.missing),
    "Late messages": count(data.late),
    "Stale reads": count(data.stale),
    Observed: observedText(row),
    Mitigation: reactionsText(row.reactions),
    Recovery:
      recovery && `${RECOVERIES[recovery.how]} ${roundedSecondsText(recovery.afterMs)} after the repair`,
    "Without a repair": lasting?.state !== "untested" && lasting?.why,
    "Not fully tested": row.untested,
    "Assumes that": row.assumes?.map(({ text }) => text).join("; "),
    "Also stands for": listText(
      row.like.filter((part) => part !== row.part),
      5,
    ),
  };
  return Object.entries(facts).flatMap(([label, value]) => (value ? [[label, value]] : []));
}
