/** Two runs differ in many counts: errors, late messages, slow responses and more. This file chooses the one count that a finding reports. */
import { isLatenessAllowed } from "../../result/derived/late-messages.ts";
import { isOnlyRepeating, type LatencyLimit } from "../../result/derived/people-of.ts";
import type { Result, Step } from "../../result/result.ts";
import type { SourcedNumber } from "../../result/text/message.ts";
import { type Account, sumOf } from "./accounts.ts";
import { type Change, type RunPair, WORTH_SAYING } from "./run-pair.ts";
import { lossWeight, type SlowAnswers, slowAnswers } from "./slow-answers.ts";

/** A cause is minor if it caused less than this share of the impact. */
export const MINOR = 1 / 4;
/** Responses are counted instead of errors if the two savings differ by more than this share. */
const REQUEST_CHANGE_MAX = 0.5;
/** Missing messages come first if a change saves this many times as many of them as of late and missing ones together. */
const MISSING_FIRST = 2;
/** Faster responses are no gain if they come with more new errors than this share of their number. */
const TRADED = 0.1;

/**
 * What is counted. Of requests: errors (`unanswered`), responses (`answered`), `slow` and `degraded` responses. Of messages: those that are
 * `late` or missing, `missing` alone, and processed `twice`.
 */
export type Measure = "unanswered" | "answered" | "late" | "missing" | "twice" | "slow" | "degraded";

export interface MeasuredChange extends Change {
  readonly measure: Measure;
  /** The missed goal whose limit makes a response slow; without one, the limit is 10 s. */
  readonly limit?: LatencyLimit;
  /** The request types that are counted, if these are not all. */
  readonly only?: readonly Step[];
}

/** How each count differs between two runs. A member is undefined if one of the runs lacks that count. */
export interface Changes {
  readonly errors: MeasuredChange;
  /** The same as `errors`, unless the runs send such different numbers of requests that responses must be counted. */
  readonly requests: MeasuredChange;
  /** The errors of the other request types, if the change refuses some types on purpose. */
  readonly admitted: MeasuredChange | undefined;
  /** The request types that have clearly fewer errors, the largest gain first. */
  readonly improvedTypes: readonly MeasuredChange[];
  /** The missed latency goals that have clearly fewer slow responses. */
  readonly faster: readonly (MeasuredChange & { readonly limit: SlowAnswers })[];
  readonly slow: MeasuredChange | undefined;
  readonly degraded: MeasuredChange | undefined;
  readonly late: MeasuredChange | undefined;
  readonly missing: MeasuredChange | undefined;
  readonly twice: MeasuredChange | undefined;
}

/** Requests or messages that a change saves; below 0 if it makes things worse. */
export const savedBy = ({
  before,
  after,
  measure,
}: Pick<MeasuredChange, "before" | "after" | "measure">): number =>
  measure === "answered" ? after.value - before.value : before.value - after.value;

/**
 * The count that shows best what a change does. Requests come first, unless messages or slow responses are the run's larger problem. If
 * requests fare alike, any other count that clearly differs is taken.
 *
 * @param unchanged the counts of the run without the change
 */
export function mainChangeOf(result: Result, unchanged: Account, changes: Changes): MeasuredChange {
  const { errors, requests, admitted, improvedTypes, faster, slow, late, missing } = changes;
  // Fewer duplicates or degraded responses are no gain if more requests fail.
  const ifGain = (change: MeasuredChange | undefined) =>
    change?.effect === "better" && requests.effect !== "worse" ? change : undefined;
  const twice = ifGain(changes.twice);
  const degraded = ifGain(changes.degraded);

  const errorCount = errors.before.value;
  const lateCount = unchanged.late?.value ?? 0;
  const forbiddenLateCount = isLatenessAllowed(result) ? 0 : lateCount;
  const otherImpact = isOnlyRepeating(result) ? errorCount : Math.max(errorCount, lateCount);
  // More messages may be late only because more requests succeed and publish them.
  const isLateByMoreResponses = late?.effect === "worse" && requests.effect === "better";
  const slowWeightMin = Math.max(lossWeight(result) * errorCount, forbiddenLateCount);

  if (missing && mainlySavesMissing(missing, changes, lateCount)) return missing;
  if (twice && twice.before.value > otherImpact) return twice;
  if (late && hasEffect(late) && forbiddenLateCount > errorCount && !isLateByMoreResponses) return late;
  if (faster[0] && faster[0].limit.weight > slowWeightMin && !mainlySavesErrors(changes)) return faster[0];
  if (admitted?.effect === "better") return admitted;
  if (hasEffect(requests)) return requests;
  // With as many responses as before, fewer errors are a gain, however many requests were sent.
  if (errors.effect === "better") return errors;
  return [late, twice, faster[0], degraded, improvedTypes[0], slow].find(hasEffect) ?? requests;
}

const hasEffect = (change: Change | undefined): boolean => change !== undefined && change.effect !== "none";

/** Whether a change mostly turns missing messages into late ones. That is a gain, which their sum (`late`) hardly shows. */
function mainlySavesMissing(
  missing: MeasuredChange,
  { requests, late }: Changes,
  lateCount: number,
): boolean {
  if (missing.effect !== "better" || hasEffect(requests)) return false;
  const savedLate = late === undefined ? 0 : savedBy(late);
  const factorMin = missing.after.value === 0 ? 1 : MISSING_FIRST;
  if (savedBy(missing) > factorMin * savedLate) return true;
  return missing.after.value < MINOR * missing.before.value && savedLate < MINOR * lateCount;
}

/** Whether a change ends most errors, and few slow responses. Judged by slow responses, it would seem to be no cause. */
const mainlySavesErrors = ({ errors, requests, faster }: Changes): boolean =>
  requests.effect === "better" &&
  errors.after.value < errors.before.value / 2 &&
  faster.every((change) => savedBy(change) < MINOR * change.before.value);

/**
 * @param steps the request types that both runs send
 * @param overrides the change, as `--set` takes it
 * @param refusedSteps the request types that the change refuses on purpose
 */
export function changesBetween(
  result: Result,
  runs: RunPair,
  steps: readonly Step[],
  overrides: readonly string[],
  refusedSteps: readonly string[],
): Changes {
  const errors = errorChange(runs, steps);
  const requests = requestChange(runs, steps, errors, overrides);
  const admittedSteps = steps.filter((step) => !refusedSteps.includes(step));
  const isShedding = admittedSteps.length < steps.length;
  const admitted = isShedding ? { ...errorChange(runs, admittedSteps), only: admittedSteps } : undefined;
  // A request that fails does not count as slow, so more errors would look like faster responses.
  const hasMoreErrors = (admitted ?? requests).effect === "worse";
  const changeIn = (measure: Measure, countOf: (account: Account) => SourcedNumber | undefined) =>
    otherChange(runs, errors, measure, countOf(runs.before), countOf(runs.after));
  return {
    errors,
    requests,
    admitted,
    improvedTypes: requests.measure === "unanswered" ? improvedRequestTypes(runs, steps, errors) : [],
    faster: hasMoreErrors ? [] : fasterResponses(result, runs, steps, errors),
    slow: changeIn("slow", ({ waited }) => waited && sumOf(waited, steps)),
    degraded: changeIn("degraded", ({ degraded }) => degraded),
    late: changeIn("late", ({ late }) => late),
    missing: changeIn("missing", ({ missing }) => missing),
    twice: changeIn("twice", ({ twice }) => twice),
  };
}

const errorChange = (runs: RunPair, steps: readonly Step[], differenceMin?: number): MeasuredChange => ({
  ...runs.change(runs.errorsOf(steps), "fewer", differenceMin),
  measure: "unanswered",
});

/** Clients that wait for a response send more requests when the system is faster. Then responses, not errors, show what a change is worth. */
function requestChange(
  runs: RunPair,
  steps: readonly Step[],
  errors: MeasuredChange,
  overrides: readonly string[],
): MeasuredChange {
  const responses = runs.responsesOf(steps);
  // Less traffic has fewer responses by design. So does a longer hold, with which fewer users get an item and pay.
  const changesTraffic = overrides.some((override) => /^(traffic\.|items\..+\.hold=)/.test(override));
  if (responses === undefined || changesTraffic) return errors;
  const saved = savedBy(errors);
  const gained = responses.after.value - responses.before.value;
  const disagree =
    Math.abs(gained - saved) > REQUEST_CHANGE_MAX * Math.max(Math.abs(saved), Math.abs(gained));
  return disagree ? { ...runs.change(responses, "more"), measure: "answered" } : errors;
}

/** The change of another count than errors. It has an effect only if it is notable next to the errors, too. */
function otherChange(
  runs: RunPair,
  errors: Change,
  measure: Measure,
  before: SourcedNumber | undefined,
  after: SourcedNumber | undefined,
): MeasuredChange | undefined {
  if (before === undefined || after === undefined) return undefined;
  const differenceMin = WORTH_SAYING * Math.max(before.value, errors.before.value);
  return { ...runs.change({ before, after }, "fewer", differenceMin), measure };
}

/** A change may help a request type that is too rare to show in the total. */
function improvedRequestTypes(runs: RunPair, steps: readonly Step[], errors: Change): MeasuredChange[] {
  return steps
    .filter((step) => {
      const responses = runs.responsesOf([step]);
      return responses === undefined || responses.after.value >= responses.before.value;
    })
    .map((step) => ({ ...errorChange(runs, [step], WORTH_SAYING * errors.before.value), only: [step] }))
    .filter(({ effect }) => effect === "better")
    .toSorted((a, b) => savedBy(b) - savedBy(a));
}

function fasterResponses(
  result: Result,
  runs: RunPair,
  steps: readonly Step[],
  errors: Change,
): Changes["faster"] {
  const faster = [];
  for (const limit of slowAnswers(result).filter(({ step }) => steps.includes(step))) {
    const slow = otherChange(runs, errors, "slow", limit.count, runs.after.tooSlow(limit.id));
    if (slow?.effect !== "better") continue;
    const errorsOfType = errorChange(runs, [limit.step]);
    const newErrors = -savedBy(errorsOfType);
    const isTraded = runs.isNotablyMore(errorsOfType) && newErrors > TRADED * savedBy(slow);
    if (!isTraded) faster.push({ ...slow, limit });
  }
  return faster;
}
