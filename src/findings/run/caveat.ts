import { greatest, min } from "d3-array";
import { ownerOf } from "../../result/component-id.ts";
import { queuesWithGoal } from "../../result/derived/late-messages.ts";
import { RECOVERY_MS, REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../../result/derived/losses.ts";
import { repeatedMessages } from "../../result/derived/people-of.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import type { Caveat } from "../../result/figures/figure.ts";
import { durationText } from "../../result/number-text.ts";
import { FULL, hasServiceAbove, UTILISATION_BUSY } from "../../result/parts/part-loads.ts";
import { scenarioList, scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { coreStepsOf, hasPackets, stepsOfBudget } from "../../result/steps.ts";
import {
  constant,
  minus,
  msg,
  plainText,
  type Sentence,
  sumAt,
  withText,
} from "../../result/text/message.ts";
import { roundedCountText } from "../../result/text/people-text.ts";
import { failuresOf, optionalCalls } from "../first-screen/gone-without.ts";
import { mostReduced } from "../first-screen/left-out.ts";
import { requestNoun } from "../first-screen/words.ts";
import { countIn } from "../form/cells.ts";
import { undeliveredText } from "../undelivered.ts";
import { blockedThreadsText } from "./blocked-threads.ts";
import { partOf } from "./count-text.ts";
import { cutOffText } from "./cut-off.ts";
import { idleFaultText } from "./idle-fault.ts";
import { endOfFault } from "./impact-at-time.ts";
import { saturatedAtEndText } from "./saturated-at-end.ts";
import { standstillText } from "./standstill.ts";
import { unmeasuredText } from "./unmeasured.ts";
import { unreplacedText } from "./unreplaced.ts";

interface Source {
  readonly kind: Caveat["kind"];
  /** Returns a clause that fits after "but". */
  readonly textOf: (result: Result) => Sentence | undefined;
}

const atEnd = (what: Sentence | undefined) => what && msg`at the end, ${what}`;

const SOURCES: readonly Source[] = [
  { kind: "untested", textOf: idleFaultText },
  { kind: "standstill", textOf: standstillText },
  { kind: "untested", textOf: cutOffText },
  { kind: "untested", textOf: unmeasuredText },
  { kind: "model", textOf: lenientCheckText },
  { kind: "model", textOf: recognisedText },
  { kind: "default", textOf: unreplacedText },
  { kind: "unrecovered", textOf: stillDegradedText },
  { kind: "blocked", textOf: (result) => atEnd(blockedThreadsText(result)) },
  { kind: "unanswered", textOf: unjudgedLossesText },
  {
    kind: "missing",
    textOf: (result) =>
      atEnd(hasPackets(result) ? undefined : undeliveredText(result, queuesWithGoal(result))),
  },
  { kind: "saturated", textOf: (result) => atEnd(saturatedAtEndText(result)) },
  { kind: "duplicates", textOf: repeatsText },
  { kind: "degraded", textOf: mostlyDegradedText },
];

const ALSO = ". Also, ";

/** All reasons why met goals say less than they seem to. */
export const caveatsOf = (result: Result): Caveat[] =>
  SOURCES.flatMap(({ kind, textOf }) => {
    const text = textOf(result);
    return text === undefined ? [] : [{ kind, text: plainText(text) }];
  });

/** Caveats as one warning, without its last full stop; undefined if there are none. */
export const warningText = (caveats: readonly Caveat[] = []): string | undefined =>
  caveats.map(({ text }) => text).join(ALSO) || undefined;

/** An optional call that began to fail with a fault, and never worked again. Degraded answers meet a goal on recovery. */
function stillDegradedText(result: Result): Sentence | undefined {
  const { incidents = [], clock } = result;
  const ends = incidents.map((_, place) => endOfFault(result, place) ?? constant(clock.toMs));
  const over = greatest(ends, ({ value }) => value);
  if (over === undefined || over.value + RECOVERY_MS > clock.toMs) return undefined;
  const found = optionalCalls(result).find((call) => {
    const failures = failuresOf(result, call, LOSS_SHARES.most);
    const beganMs = min(failures, ({ toMs }) => toMs) ?? 0;
    return (
      incidents.some(({ atMs }) => atMs < beganMs) &&
      failures.some(({ fromMs, toMs }) => fromMs < clock.toMs && toMs >= clock.toMs)
    );
  });
  const since = withText(minus(sumAt(result, "clock", "toMs"), over), (ms) => durationText(ms));
  return (
    found &&
    msg`most calls from ${{ name: found.caller }} to ${{ name: found.to }} still failed at the end, ${since} after the ${ends.length > 1 ? "last " : ""}fault`
  );
}

/** A health check makes its call as requests do, so it survives a failure that a real probe may not survive. */
function lenientCheckText(result: Result): Sentence | undefined {
  const found = optionalCalls(result).find(
    (call) =>
      ownerOf(String(scenarioValue(result, "services", call.caller, "health", "needs"))) === call.to &&
      failuresOf(result, call).length > 0,
  );
  return (
    found &&
    msg`the simulation assumes that the health checks of ${{ name: found.caller }} pass while ${{ name: found.to }} fails, because ${{ name: "`whenFailed`" }} also applies to them`
  );
}

/** The first of the scenario's own queues for which a count covers many of its messages. */
const queueWithMany = (result: Result, countOf: (queue: string) => number): string | undefined =>
  Object.entries(hasPackets(result) ? {} : (result.books ?? {})).find(
    ([name, { owed }]) => countOf(name) >= Math.max(REPORTED_MIN * result.scale.k, LOSS_SHARES.some * owed),
  )?.[0];

/** A copy of a message has no impact in the simulation by default, but a partner gets a call for it. */
function recognisedText(result: Result): Sentence | undefined {
  const calledBy = (queue: string) => String(scenarioValue(result, "queues", queue, "calls"));
  const copiesIn = (queue: string) => sumAt(result, "books", queue, "duplicatesStopped");
  const queue = queueWithMany(result, (name) =>
    scenarioValue(result, "partners", calledBy(name)) === undefined ? 0 : copiesIn(name).value,
  );
  return queue === undefined
    ? undefined
    : msg`the simulation assumes that ${{ name: calledBy(queue) }} recognises and ignores ${countIn(result, copiesIn(queue), roundedCountText)} duplicate messages from the queue ${{ name: queue }}`;
}

/** Many messages of one of the scenario's own queues that were handled twice. */
function repeatsText(result: Result): Sentence | undefined {
  const queue = queueWithMany(result, (name) => repeatedMessages(result, name).value);
  if (queue === undefined) return undefined;
  const part = { count: repeatedMessages(result, queue), of: sumAt(result, "books", queue, "owed") };
  return msg`${partOf(result, part)} messages in the queue ${{ name: queue }} were handled twice`;
}

/** Many unanswered requests of a core kind that no goal on availability covers. */
function unjudgedLosses(result: Result) {
  const judged = scenarioList(result, "budgets")
    .filter((budget) => isOn(budget, "responses", "share") && budget.severity !== "off")
    .flatMap((budget) => stepsOfBudget(result, budget));
  return (hasPackets(result) ? [] : coreStepsOf(result))
    .map((step) => ({
      step,
      count: unansweredRequests(result, step),
      of: sumAt(result, "totals", step, "offered"),
    }))
    .find(
      ({ step, count, of }) =>
        count.value > Math.max(REPORTED_MIN * result.scale.k, LOSS_SHARES.many * of.value) &&
        !judged.includes(step),
    );
}

function unjudgedLossesText(result: Result): Sentence | undefined {
  const found = unjudgedLosses(result);
  return (
    found &&
    msg`${partOf(result, found)} ${requestNoun(result, found.step)} were errors, and no availability budget covers them`
  );
}

function mostlyDegradedText(result: Result): Sentence | undefined {
  const most = mostReduced(result);
  if (most === undefined || most.share.value <= LOSS_SHARES.most) return undefined;
  const isAll = result.totals[most.step].answered.full === 0;
  return msg`${isAll ? "all" : "most"} responses to ${requestNoun(result, most.step)} were degraded`;
}

/** Whether services repeat calls. Retries may bring down a few runs, of which the other runs show nothing. */
export const hasRetries = ({ services = {}, scale }: Result): boolean =>
  Object.values(services).some(({ calls, tries }) => tries - calls >= REPORTED_MIN * scale.k);

export function hasRetriesByUsers(result: Result): boolean {
  const all = (name: "attempts" | "offered") => sumAt(result, "totals", "*", name).value;
  return (
    all("attempts") - all("offered") >=
    Math.max(REPORTED_MIN * result.scale.k, LOSS_SHARES.some * all("offered"))
  );
}

/** Whether retries, a busy service or a warning suggest that a run with other random numbers may fare far worse. */
export const mayBeLuckyRun = (result: Result): boolean =>
  hasRetries(result) || hasServiceAbove(result, UTILISATION_BUSY) || caveatsOf(result).length > 0;

/** Whether services may repeat calls that have timed out, or a saturated service may make users repeat requests. */
export function mayRetryUnderStress(result: Result): boolean {
  const isRetried = (from: string, to: string) => {
    const term = (key: string) => scenarioValue(result, "services", from, "calls", to, key);
    const timeout = term("timeout") ?? scenarioValue(result, "partners", to, "timeout");
    return Number(term("retries")) > 0 && Number(timeout) > 0;
  };
  const calleesOf = (from: string) => Object.keys(scenarioValue(result, "services", from, "calls") ?? {});
  if (Object.keys(result.services ?? {}).some((from) => calleesOf(from).some((to) => isRetried(from, to))))
    return true;
  const mayUsersRetry = coreStepsOf(result).some(
    (step) =>
      Number(
        scenarioValue(result, "requests", step, "retries") ?? scenarioValue(result, "client", "retries"),
      ) > 0,
  );
  return mayUsersRetry && hasServiceAbove(result, FULL);
}
