import { failuresOf, optionalCalls } from "../first/gone-without.ts";
import { mostReduced } from "../first/left-out.ts";
import { requestNoun } from "../first/words.ts";
import { queuesWithGoal } from "../late-messages.ts";
import { REPORTED_MIN } from "../loss-windows.ts";
import { LOSS_SHARES } from "../losses.ts";
import { msg, type Sentence, sumAt } from "../message.ts";
import { repeatedMessages } from "../people-of.ts";
import { scenarioList, scenarioValue } from "../resolved.ts";
import type { Result, Step } from "../result.ts";
import { coreStepsOf, hasPackets } from "../steps.ts";
import { unansweredRequests } from "../unanswered.ts";
import { undeliveredText } from "../undelivered.ts";
import { blockedThreadsText } from "./blocked-threads.ts";
import { partOf } from "./count-text.ts";
import { cutOffText } from "./cut-off.ts";
import { idleFaultText } from "./idle-fault.ts";
import { saturatedAtEndText } from "./saturated-at-end.ts";
import { standstillText } from "./standstill.ts";

/** Why met goals say less than they seem to, as a clause that fits after "but". */
export const caveatText = (result: Result): Sentence | undefined =>
  idleFaultText(result) ?? standstillText(result) ?? cutOffText(result) ?? lenientCheckText(result);

/** A health check makes its call as requests do, so it survives a failure that a real probe may not survive. */
function lenientCheckText(result: Result): Sentence | undefined {
  const found = optionalCalls(result).find(
    (call) =>
      String(scenarioValue(result, "services", call.caller, "health", "needs")).split("/")[0] === call.to &&
      failuresOf(result, call).length > 0,
  );
  return (
    found &&
    msg`${LENIENT_CHECKS} ${{ name: found.caller }} go on without ${{ name: found.to }}, as its requests do`
  );
}

/** The beginnings of the caveats on degraded answers. */
export const [MOSTLY_DEGRADED, LENIENT_CHECKS] = [
  "most answers to",
  "this assumes that the health checks of",
];

/** Many messages of one of the scenario's own queues that were handled twice. */
function repeatsText(result: Result): Sentence | undefined {
  const [queue] =
    Object.entries(hasPackets(result) ? {} : (result.books ?? {})).find(
      ([name, { owed }]) =>
        repeatedMessages(result, name).value >=
        Math.max(REPORTED_MIN * result.scale.k, LOSS_SHARES.some * owed),
    ) ?? [];
  if (queue === undefined) return undefined;
  const part = { count: repeatedMessages(result, queue), of: sumAt(result, "books", queue, "owed") };
  return msg`${partOf(result, part)} messages of ${{ name: queue }} were handled twice`;
}

/** The end of the caveat on losses. A fix needs no such caveat, because its own sentence counts its losses. */
export const UNJUDGED_LOSSES = "went unanswered, and no goal on availability covers them";

/** Many unanswered requests of a core kind that no goal on availability covers. */
function unjudgedLossesText(result: Result): Sentence | undefined {
  const isJudged = (step: Step) =>
    scenarioList(result, "budgets").some(
      ({ figure, steps }) => figure === "availability" && (!Array.isArray(steps) || steps.includes(step)),
    );
  const found = (hasPackets(result) ? [] : coreStepsOf(result))
    .map((step) => ({
      step,
      count: unansweredRequests(result, step),
      of: sumAt(result, "totals", step, "offered"),
    }))
    .find(
      ({ step, count, of }) =>
        count.value > Math.max(REPORTED_MIN * result.scale.k, LOSS_SHARES.many * of.value) && !isJudged(step),
    );
  return found && msg`${partOf(result, found)} ${requestNoun(result, found.step)} ${UNJUDGED_LOSSES}`;
}

/** The caveat of a check, which prints no other findings of a run. */
export function caveatOfCheck(result: Result): Sentence | undefined {
  const most = mostReduced(result);
  const isMostlyDegraded = most !== undefined && most.share.value > LOSS_SHARES.most;
  const lost = hasPackets(result) ? undefined : undeliveredText(result, queuesWithGoal(result));
  const atEnd = blockedThreadsText(result) ?? saturatedAtEndText(result) ?? lost;
  return (
    caveatText(result) ??
    (atEnd && msg`at the end, ${atEnd}`) ??
    repeatsText(result) ??
    (isMostlyDegraded
      ? msg`${MOSTLY_DEGRADED} ${requestNoun(result, most.step)} were degraded`
      : unjudgedLossesText(result))
  );
}

/** Whether services repeat calls. Retries may bring down a few runs, of which the other runs show nothing. */
export const hasRetries = ({ services = {}, scale }: Result): boolean =>
  Object.values(services).some(({ calls, tries }) => tries - calls >= REPORTED_MIN * scale.k);
