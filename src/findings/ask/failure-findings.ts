import { greatest, max } from "d3-array";
import { type FailureRow, isHarmedBystander, judgedGoals, NOTABLE_LOSS } from "../../result/ask/failures.ts";
import { durationText, percentText } from "../../result/number-text.ts";
import {
  budgetsAreText,
  omittedKeyTexts,
  reactionsText,
  roundedSecondsText,
  undecidedBudgetsText,
} from "../../result/text/failure-text.ts";
import { listText } from "../../result/text/listed.ts";
import { capitalised } from "../../result/text/message.ts";
import { errorRateText, failureCountText, type ShownRow, shownSteps } from "./failure-tables.ts";

/** The sentence on the error rate of each request type during a failure; empty without errors. */
export function errorRatesText(row: FailureRow): string {
  const failing = row.steps.filter(({ during }) => during > 0);
  const names = shownSteps({ steps: failing.map(({ step }) => step), rows: [row] });
  const rates = failing.flatMap(({ step, during }) =>
    names.includes(step) ? `${step} ${errorRateText(during)}` : [],
  );
  if (rates.length === 0) return "";
  const omitted = failing.length - rates.length;
  const more = omitted > 0 ? `, and ${omitted} more request type${omitted === 1 ? "" : "s"}` : "";
  const bystanders = failing.filter(isHarmedBystander).map(({ step }) => step);
  const spread =
    bystanders.length === 0
      ? ""
      : ` The ${listText(bystanders)} requests fail although they do not use the component.`;
  return `Error rate during the failure: ${rates.join(", ")}${more}.${spread}`;
}

/** What a failure did, apart from its error rates, as sentences. */
export function failureFindings(row: ShownRow): string[] {
  const missed = judgedGoals(row.missed);
  const undecided = judgedGoals(row.undecided);
  const withoutRepair = row.lasting?.state === "untested" ? undefined : row.lasting?.why;
  return [
    errorsText(row),
    dataText(row),
    responsesText(row),
    row.lostOutside < NOTABLE_LOSS ? "" : `Error rate in other sets: ${percentText(row.lostOutside, 2)}.`,
    missed.length === 0 ? "" : `${capitalised(budgetsAreText(missed))} missed.`,
    undecided.length === 0 ? "" : `${capitalised(undecidedBudgetsText(undecided))}.`,
    withoutRepair === undefined ? "" : `In a longer run without a repair: ${withoutRepair}.`,
    ...omittedKeyTexts(row.omitted),
    row.unused === undefined ? "" : `Not tested, because ${row.unused}.`,
    equivalentsText(row),
  ].filter((text) => text !== "");
}

/** The number of errors, their end, and the system's reaction; empty if there is none of these. */
export function errorsText(row: FailureRow): string {
  const reactions = reactionsText(row.reactions);
  const end = endText(row);
  const amount = `${failureCountText(row.lostRequests)} error${row.lostRequests === 1 ? "" : "s"}`;
  const errors = row.lostRequests > 0 ? [amount, end && `which ${end}`] : [end && `the impact ${end}`];
  const text = [errors.filter(Boolean).join(", "), reactions].filter(Boolean).join("; ");
  return text === "" ? "" : `${capitalised(text)}.`;
}

function endText({ lossesEndMs: endMs, forMs, recovery }: FailureRow): string {
  const afterRepair = (ms: number) => `${roundedSecondsText(ms)} after the component was back`;
  if (recovery?.how === "down") return `had not stopped ${afterRepair(recovery.afterMs)}`;
  if (recovery?.how === "unknown") return `may last longer than ${afterRepair(recovery.afterMs)}`;
  if (recovery !== undefined && !endMs) return `stopped ${afterRepair(recovery.afterMs)}`;
  if (endMs === null) return "lasted until the end of the run";
  if (endMs === 0) return "";
  if (endMs > forMs) return `stopped ${afterRepair(endMs - forMs)}`;
  return endMs === forMs
    ? "stopped when the component was back"
    : `occurred mostly in the first ${roundedSecondsText(endMs)}`;
}

const DATA_NAMES = [
  ["lost", "lost writes or messages"],
  ["missing", "messages still waiting at the end"],
  ["late", "late messages"],
  ["stale", "stale reads"],
] as const;

export function dataText({ data }: FailureRow): string {
  const counts = DATA_NAMES.flatMap(([kind, name]) =>
    data[kind] > 0 ? `${name}: ${failureCountText(data[kind])}` : [],
  );
  return counts.length === 0 ? "" : `${capitalised(counts.join("; "))}.`;
}

/** How slow and how degraded the responses of the worst request type were; empty if they were as usual. */
export function responsesText({ steps }: FailureRow): string {
  const degraded = max(steps, (step) => step.degraded) ?? 0;
  const slowest = greatest(steps, (step) => step.slowP99Ms ?? 0);
  return [
    ...(slowest?.slowP99Ms
      ? [`The p99 latency of ${slowest.step} requests rises to ${durationText(slowest.slowP99Ms, 2)}.`]
      : []),
    ...(degraded < NOTABLE_LOSS ? [] : [`Up to ${percentText(degraded, 2)} of responses are degraded.`]),
  ].join(" ");
}

function equivalentsText(row: ShownRow): string {
  const equals = row.equals.flatMap((other) => (other.group === row.group ? other.like : other.id));
  const all = [...row.like.filter((part) => part !== row.part), ...equals];
  return all.length === 0 ? "" : `Equivalent components: ${listText(all, 5)}.`;
}
