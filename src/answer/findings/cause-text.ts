import { lateQueues } from "../../result/late-messages.ts";
import { REPORTED_MIN } from "../../result/loss-windows.ts";
import { capitalised, joined, msg, plainText, type Sentence, withTimeText } from "../../result/message.ts";
import { overridesAt } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import { unansweredRequests } from "../../result/unanswered.ts";
import { endlessCallsText } from "./blocked-threads.ts";
import {
  alsoText,
  byLossesText,
  doubtText,
  isOnlyTrigger,
  lateButMetText,
  outcome,
  stillLostText,
  verdict,
  worseText,
} from "./change-text.ts";
import { type Comparison, recounted } from "./comparison.ts";
import { keptConnectionsText, refusedServersText } from "./connections-text.ts";
import { type FindingOf, isMinorCause } from "./finding.ts";
import { byCertainty, goalsText, verdictText } from "./verdict-text.ts";

export function cause(result: Result, finding: FindingOf<"cause">): Sentence {
  const {
    what,
    happened = what,
    called,
    isEachEnough,
    isAmbiguous,
    shortage,
    faults,
    without,
    goals,
  } = finding;
  const named = msg`${isAmbiguous ? "one or more of these: " : ""}${happened}${called === undefined ? [] : msg` (“${{ name: called }}”)`}${isEachEnough ? `. Each of them ${without.effect === "none" ? "is enough to miss a goal" : "does most of the harm by itself"}` : ""}`;
  const then = outcomeAndGoals(result, without, goals);
  if (shortage?.isMain) return msg`Second cause: ${what}. Without that, and with ${shortage.more}, ${then}`;
  if (shortage !== undefined)
    return msg`Cause: ${what}, and ${shortage.what}. Without ${what} and with ${shortage.more}, ${then}`;
  if (finding.rest !== undefined)
    return finding.rest.beside === undefined
      ? msg`Second cause: ${finding.rest.what}. Without both ${without.set.every((set) => set.startsWith("faults.")) ? "faults" : "causes"}, ${then}`
      : msg`${finding.rest.areSeveral ? "Other causes" : "Another cause"}: ${finding.rest.what}. Without ${finding.rest.areSeveral ? "them" : "that"} and without ${finding.rest.beside}, ${then}`;
  if (finding.goalsOfBoth !== undefined)
    return msg`Leaving out both ${what} would also have met ${{ name: goalsText(finding.goalsOfBoth) }}.`;
  if (finding.whole !== undefined) return partText(result, finding, finding.whole.goals);
  const them =
    (faults.length > 1 && happened === what) ||
    finding.isList ||
    /^the (“[^”]+” requests$|retries |hedged |messages |\d+ bursts )/.test(plainText(happened))
      ? "them"
      : "that";
  return joined(
    [
      msg`${isMinorCause(finding) ? "Minor cause" : "Cause"}: ${named}. Without ${them}, ${then}`,
      ...contextText(result, finding),
      ...lastingText(result, finding),
    ],
    " ",
  );
}

/** A part of the cause before it: first the goals that it meets, then those that need the whole. */
function partText(
  result: Result,
  { what, without, goals, missed }: FindingOf<"cause">,
  ofWhole: readonly string[],
): Sentence {
  const isClose = missed.length === 0 && without.closeGoals.some((id) => !goals.includes(id));
  const tooLittle = msg`${isClose ? "may not be" : "is not"} enough for ${{ name: goalsText(ofWhole) }}`;
  // After two verdicts, a colon would tie the count to the second one.
  const counts =
    without.effect === "none"
      ? ["."]
      : msg`${goals.length > 0 ? ". In that run," : without.after.value === 0 ? ", although" : ":"} ${outcomeAndGoals(result, without, [], { beforeHarm: "And" })}`;
  const met = goals.length === 0 ? [] : msg`${{ name: verdictText("cause", without, goals) }}. That `;
  return msg`Leaving out only ${what} ${met}${tooLittle}${counts}`;
}

/** What else the runs show about a cause. */
export function contextText(result: Result, finding: FindingOf<"cause">): Sentence[] {
  const { goals = [] } = result;
  const { recoveredMs, missed, without } = finding;
  const still = missed.filter((id) => goals.some((goal) => goal.id === id && goal.isKept === false));
  const newly = missed.filter((id) => !still.includes(id));
  const others = newly.length === 0 ? "" : `, and ${goalsText(newly)} too`;
  return [
    ...(recoveredMs === undefined
      ? []
      : [msg`The outage would then have ended by ${withTimeText(result, recoveredMs)}.`]),
    ...(without.doubt === undefined ? otherSeedText(finding) : []),
    ...(still.length === 0
      ? []
      : [msg`${{ name: `${capitalised(goalsText(still))} would still have been missed${others}` }}.`]),
    ...byLossesText(result, without, still),
    ...keptConnectionsText(result, without.set),
    ...refusedServersText(result, without.set),
    // More CPU as a fix also raises the request, and may then do more than no limit.
    ...overridesAt(without.set, "services.*.scaling.request").map(
      ([, cores = ""]) =>
        msg`That run keeps the CPU request of ${{ name: cores }}, by which the autoscaler adds servers.`,
    ),
  ];
}

/** No sentence if the outage began during its cause, and ended with it. */
export function lastingText(result: Result, { overMs, afterMs, faults }: FindingOf<"cause">): Sentence[] {
  if (overMs !== undefined)
    return [
      msg`The ${faults.length > 1 ? "last fault" : faults.length > 0 ? "fault" : "rush"} ended at ${withTimeText(result, overMs)}, but the system had not recovered when the run ended.`,
      ...endlessCallsText(result, faults),
    ];
  if (afterMs === undefined) return [];
  const isOfQueue = faults.some((place) => result.incidents?.[place]?.kind === "stopConsumers");
  return [
    msg`The outage began only after ${isOfQueue ? "the consumers had started on their backlog" : "the fault had ended"} at ${withTimeText(result, afterMs)}.`,
  ];
}

/** The outcome of a change, and the goals that it meets. If it alters no count, or only how many requests clients send, the goals are enough. */
export function outcomeAndGoals(
  result: Result,
  comparison: Comparison,
  goals: readonly string[],
  { beforeHarm = "But", isLarger = false } = {},
): Sentence {
  const { effect, measure, after, worse } = comparison;
  const met = verdictText("cause", comparison, goals);
  const { clear, close, unconfirmed } = byCertainty(goals, comparison);
  if (effect === "none" || (measure === "answered" && worse.length === 0 && goals.length > 0))
    return clear.length === goals.length
      ? msg`${{ name: goalsText(goals) }} would have been met.`
      : close.length === goals.length
        ? msg`${{ name: goalsText(goals) }} would probably have been met.`
        : msg`the system ${{ name: met }}.`;
  const missed = result.goals?.filter(({ isKept }) => isKept === false) ?? [];
  // Without any loss, nobody needs to hear that the only goals are met.
  // A count of answers does not decide a goal on latency or on messages, and of several changes, some may be needed only for that goal. Other causes may meet only some of the goals.
  const hasOtherGoal =
    missed.some(({ figure }) => figure === "utilisation") ||
    (missed.some(({ unit }) => unit !== "share") &&
      (measure === "unanswered" || comparison.set.length > 1 || missed.length > 1));
  // Beside another cause that is said to meet the goals, silence would read as a miss.
  const hasRival = result.reruns?.some(
    (other) =>
      !other.set.some((set) => comparison.set.includes(set)) &&
      goals.every((goal) => !other.missed.includes(goal)) &&
      (recounted(result, other, comparison)?.value ?? 0) > 0,
  );
  const isObvious =
    after.value === 0 &&
    goals.length === missed.length &&
    !hasRival &&
    !hasOtherGoal &&
    unconfirmed.length === 0 &&
    (measure === "unanswered"
      ? lateQueues(result).length === 0
      : unansweredRequests(result).value < REPORTED_MIN);
  const meets =
    isObvious || (!isLarger && isOnlyTrigger(comparison))
      ? []
      : [...verdict(met), ...lateButMetText(result, comparison, goals)];
  return joined(
    [
      msg`${outcome(result, comparison)}.`,
      ...alsoText(result, comparison, [...meets, ...stillLostText(result, comparison)]),
      ...worseText(result, comparison, beforeHarm),
      ...doubtText(comparison, isLarger ? "remedy" : "cause"),
    ],
    " ",
  );
}

/** The change whose run proves a cause: "without the cut line". */
export const withoutText = ({ what, shortage }: FindingOf<"cause">): Sentence =>
  msg`without ${what}${shortage === undefined ? [] : msg` and with ${shortage.more}`}`;

/** "ten times as many", if the shortage has named the same size. */
export function moreText({ what, more }: FindingOf<"tooSmall">): Sentence {
  const [, few, size] = /^too (few|little) (.+)$/.exec(plainText(what)) ?? [];
  if (/^the (\w+ )?limit [^,]+$/.test(plainText(what)) && !/,| and /.test(plainText(more)))
    return ["ten times that limit"];
  const [, service] = /^cores for (.+)$/.exec(size ?? "") ?? [];
  if (plainText(more) === `ten times the servers of ${service}`)
    return ["ten times as many servers, and thus cores"];
  return plainText(more) === `ten times the ${size}`
    ? [`ten times as ${few === "few" ? "many" : "much"}`]
    : more;
}

/** The counts of two runs whose difference may be chance, or else the goals that both miss. */
export function sameText(result: Result, { without, missed }: FindingOf<"harmless">): Sentence {
  if (missed.length > 0) return msg`${{ name: goalsText(missed) }} would have been missed`;
  return without.after.value === without.before.value
    ? [
        `just as many requests would have ${without.measure === "answered" ? "been answered" : "gone unanswered"}`,
      ]
    : msg`${outcome(result, without)}, a difference that may be chance`;
}

/** What another seed shows of a change that makes little or no difference to this run. */
export const otherSeedText = ({ without, otherSeed: doubt }: FindingOf<"harmless" | "cause">): Sentence[] =>
  doubt === undefined ? [] : doubtText({ ...without, doubt }, "cause");

export const possibleCause = (result: Result, finding: FindingOf<"harmless">): Sentence =>
  joined(
    [
      msg`Possible cause: ${joined(finding.what, " and ")}.`,
      finding.missed.length > 0
        ? msg`In this run, ${sameText(result, finding)} without it, too.`
        : ["In this run, it made no clear difference."],
      ...otherSeedText(finding),
    ],
    " ",
  );
