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
    .map(([state, words]) => ({
      words,
      names: observed.filter((component) => component.state === state).map(({ name }) => name),
    }))
    .filter(({ names }) => names.length > 0)
    .map(({ words, names }) => `${words} ${listText(names, 3)}`)
    .join("; ");

const RECOVERIES = { back: "complete", down: "none", unknown: "undecided" };

/**
 * The details of a failure, without those that have nothing to report.
 *
 * @param start the start of the scenario's clock
 */
export function failureFacts(row: FailureRow, start: string): [label: string, value: string][] {
  const { data, lasting: withoutRepair } = row;
  const { heading, meaning } = FAILURE_OUTCOMES[row.verdict];
  const otherComponents = row.like.filter((component) => component !== row.part);
  // A fact that is empty or undefined has nothing to report.
  const facts: Record<string, string | undefined> = {
    Outcome: `${heading}: ${row.unused ?? meaning}`,
    Period: `${roundedSecondsText(row.forMs)} from ${timeOfDay(start, row.atMs)}; budgets apply after ${roundedSecondsText(row.withinMs)}`,
    "Missed budgets": missedWrittenBudgets(row).join(", "),
    "Undecided budgets": judgedGoals(row.undecided).join(", "),
    "Errors counted": otherStartText(row, start),
    "All errors": row.lostRequests > 0 ? errorsText(row) : "",
    "Error rate": errorRatesText(row),
    "Lasting errors": rateIfAny(lastingRate(row)),
    "Errors in other sets": rateIfAny(row.lostOutside),
    "p99 latency": slowestText(row),
    "Degraded responses": rateIfAny(degradedShare(row)),
    "No writes (RTO)": writeOutageMs(row) > 0 ? rtoText(row) : "",
    "Lost writes": countIfAny(row.lostWrites),
    "Lost messages": countIfAny(data.lost - row.lostWrites),
    "Waiting messages": countIfAny(data.missing),
    "Late messages": countIfAny(data.late),
    "Stale reads": countIfAny(data.stale),
    Observed: observedText(row),
    Mitigation: reactionsText(row.reactions),
    Recovery: recoveryText(row),
    "Without a repair": withoutRepair?.state === "untested" ? "" : withoutRepair?.why,
    "Not fully tested": row.untested,
    "Assumes that": row.assumes?.map(({ text }) => text).join("; "),
    "Also stands for": listText(otherComponents, 5),
  };
  return Object.entries(facts).filter((fact): fact is [string, string] => Boolean(fact[1]));
}

const countIfAny = (count: number): string => (count > 0 ? failureCountText(count) : "");

const rateIfAny = (share: number): string => (share > 0 ? errorRateText(share) : "");

/** The errors may come from another run, in which the failure starts at the peak of the traffic. */
function otherStartText({ peakRun, atMs }: FailureRow, start: string): string {
  if (peakRun === undefined || peakRun.atMs === atMs) return "";
  return `for a start at ${timeOfDay(start, peakRun.atMs)}, the peak`;
}

/** The error rate of each request type (`step`) during the failure. */
const errorRatesText = ({ steps }: FailureRow): string =>
  steps
    .filter(({ during: rate }) => rate > 0)
    .map(
      ({ step, during: rate, isBystander }) =>
        `${step} ${errorRateText(rate)}${isBystander ? " (does not use the component)" : ""}`,
    )
    .join(", ");

function slowestText({ steps }: FailureRow): string {
  const slowest = greatest(steps, ({ slowP99Ms }) => slowP99Ms ?? 0);
  return slowest?.slowP99Ms ? `${slowest.step} ${durationText(slowest.slowP99Ms, 2)}` : "";
}

const recoveryText = ({ recovery }: FailureRow): string =>
  recovery ? `${RECOVERIES[recovery.how]} ${roundedSecondsText(recovery.afterMs)} after the repair` : "";
