import { LOSS_WINDOW_MS, SLOW_MS } from "../../result/derived/loss-windows.ts";
import type { Result, Step } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import { listText } from "../../result/text/listed.ts";
import { constant, joined, msg, plus, type Sentence, withTimeText } from "../../result/text/message.ts";
import { typeName } from "../../result/text/type-name.ts";
import type { FaultGroup } from "../first-screen/fault-groups.ts";
import { cameBack } from "../first-screen/left-out.ts";
import { partLabel, requestNoun } from "../first-screen/words.ts";
import { lateWords, singularOrPlural } from "../run/count-text.ts";
import type { Observation } from "../run/impact-at-time.ts";
import { countIn, lasting } from "./cells.ts";

export const UNSEEN_LABEL = "group members never shown a shared red packet";

/** The age from which the series `oldReads` counts a read [ms]. */
const OLD_MS = 1000;
/** Maximum number of request types that a line names. */
const TYPES_MAX = 5;

export const messagesOf = (result: Result, queue: string): Sentence =>
  hasPackets(result) && queue === "wallet"
    ? ["payments"]
    : msg`messages in “${{ name: partLabel(result, queue) }}”`;

/** The words after a count: "payments late", "errors in browse requests" */
export function observedLabel(result: Result, { kind, of, count, parts }: Observation): Sentence {
  const names = parts.map((part) => typeName(part.of));
  const types = names.length >= TYPES_MAX || names.includes("") ? [] : msg`${{ name: listText(names) }} `;
  switch (kind) {
    case "unanswered":
      return msg`${singularOrPlural(count, ["errors"])}${of === undefined ? [] : msg` in ${requestNoun(result, of as Step)}`}`;
    case "slow":
      return msg`${types}responses slower than ${lasting(constant(SLOW_MS))}`;
    case "degraded": {
      // Only the totals of a run tell these apart.
      const hasPostponed = parts.some((part) => cameBack(result, part.of as Step).value > 0);
      return msg`${types}${singularOrPlural(count, ["responses"])} degraded${hasPostponed ? " or postponed" : ""}`;
    }
    case "unseen":
      return [UNSEEN_LABEL];
    case "late":
      return msg`${messagesOf(result, of ?? "")} ${lateWords(result)}`;
    case "stale":
      return msg`${singularOrPlural(count, ["reads"])} got data over ${lasting(constant(OLD_MS))} old`;
  }
}

/** "1,210 errors in pay requests, 703 in ship requests (already 50 in the 10 s before)" */
export function observedText(result: Result, observation: Observation): Sentence {
  const { kind, parts, mostOverMs } = observation;
  const [first, ...others] = kind === "unanswered" ? parts : [];
  const main = { ...observation, ...first };
  const rest = others.slice(TYPES_MAX - 1).map(({ count }) => count);
  const counts = [
    msg`${countIn(result, main.count)} ${observedLabel(result, main)}`,
    ...others
      .slice(0, TYPES_MAX - 1)
      .map((part) => msg`${countIn(result, part.count)} in ${requestNoun(result, part.of as Step)}`),
    ...(rest.length > 0 ? [msg`${countIn(result, rest.reduce(plus))} in other requests`] : []),
    ...(mostOverMs === undefined ? [] : [msg`most of them over ${lasting(constant(mostOverMs))}`]),
  ];
  return msg`${joined(counts, ", ")}${beforeText(result, observation)}`;
}

export const beforeText = (result: Result, { before }: Observation): Sentence =>
  before === undefined
    ? []
    : msg` (already ${countIn(result, before)} in the ${lasting(constant(LOSS_WINDOW_MS))} before)`;

/** "during the fault", "during and after the fault", "during faults 2 and 3" */
export function duringText({ ongoing, faults, toMs }: Observation, all: readonly FaultGroup[]): Sentence {
  const own = faults.map(({ places }) => 1 + all.findIndex((fault) => fault.places[0] === places[0]));
  const numbers = [...ongoing, ...own].map(String);
  const isOutlasted =
    ongoing.length === 0 &&
    faults.every(({ untilMs }) => untilMs !== null && toMs > untilMs + LOSS_WINDOW_MS);
  const which = numbers.length === 1 ? "the fault" : msg`faults ${{ name: listText(numbers) }}`;
  return msg`during ${isOutlasted ? "and after " : ""}${which}`;
}

function ongoingText({ ongoing }: Observation): Sentence {
  const numbers = { name: listText(ongoing.map(String)) };
  return ongoing.length === 0
    ? []
    : msg`, with fault${ongoing.length > 1 ? "s" : ""} ${numbers} still active`;
}

/** "from 20:01:00 to 20:02:00, with fault 1 still active" */
export function periodText(result: Result, observation: Observation): Sentence {
  const { fromMs, toMs, faults } = observation;
  const time = (ms: number) => withTimeText(result, constant(ms));
  const shared =
    faults.length > 1 ? msg`, during ${{ name: String(faults.length) }} simultaneous faults` : [];
  const when = toMs - fromMs < 1000 ? msg`at ${time(fromMs)}` : msg`from ${time(fromMs)} to ${time(toMs)}`;
  return msg`${when}${shared}${ongoingText(observation)}`;
}
