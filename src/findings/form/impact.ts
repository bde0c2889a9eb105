import { greatest } from "d3-array";
import { LONG_MS, REPORTED_MIN, SLOW_MS } from "../../result/derived/loss-windows.ts";
import { type LatencyLimit, repeatedMessages, slowerThan } from "../../result/derived/people-of.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import { allowedLagMs } from "../../result/parts/part-loads.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result, StepCounts } from "../../result/result.ts";
import type { Line } from "../../result/schema/form.ts";
import { hasPackets, usedSteps } from "../../result/steps.ts";
import {
  constant,
  dividedBy,
  minus,
  msg,
  type PathIn,
  plus,
  type Sentence,
  type SourcedNumber,
  sumAt,
  times,
  withText,
} from "../../result/text/message.ts";
import { roundedCountText } from "../../result/text/people-text.ts";
import { typeName } from "../../result/text/type-name.ts";
import { cameBack, degradedAnswers, serviceMissing } from "../first-screen/left-out.ts";
import { partLabel, requestNoun } from "../first-screen/words.ts";
import { judgementOf } from "../judgement.ts";
import { sumOf } from "../run/accounts.ts";
import { hasRetriesByUsers } from "../run/caveat.ts";
import { singularOrPlural } from "../run/count-text.ts";
import { mainObservationsOf } from "../run/impact-at-time.ts";
import { slowAnswers } from "../run/slow-answers.ts";
import { lossWords, userFacingQueues } from "../undelivered.ts";
import { countIn, lasting, percent, present } from "./cells.ts";
import { messagesOf, UNSEEN_LABEL } from "./fault-impacts.ts";

/** Requests or messages that suffered in one way. */
export interface CountedImpact {
  readonly kind: Line["kind"];
  readonly about?: string[];
  readonly count: SourcedNumber;
  /** All requests or messages of their kind. */
  readonly of?: SourcedNumber;
  /** Follows the count: "errors". */
  readonly what: Sentence;
}

/** Every impact of a run. The count of unanswered requests is always there, and comes last if it is 0. */
export function impactsOf(result: Result): CountedImpact[] {
  const of = sumAt(result, "totals", "*", "offered");
  const errors = unansweredRequests(result);
  const lost: CountedImpact = {
    kind: "unanswered",
    count: errors,
    of,
    what: singularOrPlural(errors, ["errors"]),
  };
  const all = [
    lost,
    ...inUsersWords(result),
    unseenPackets(result),
    ...lostWrites(result),
    ...ofMessages(result),
    ...ofAnswers(result),
  ];
  return present([
    ...all.filter(({ count }) => count.value > 0),
    lost.count.value === 0 && of.value > 0 && { ...lost, kind: "answered" },
  ]);
}

export const impactLines = (result: Result): Line[] =>
  impactsOf(result).map(({ count, of, what, ...impact }) => {
    const line = { question: "what", label: "Impact", ...impact, count: count.value } as const;
    // Older results lack the number of all messages. A small total would be below the bound that stands for a few.
    if (!of?.value || (count.value > 0 && isFew(result, of)))
      return { ...line, text: msg`${impactCount(result, count)} ${what}` };
    const share = count.value === 0 || isFew(result, count) ? [] : msg` (${percent(dividedBy(count, of))})`;
    const some = impactCount(result, count);
    const text =
      impact.kind === "unanswered" || impact.kind === "answered"
        ? msg`${some} ${what} in ${countIn(result, of)} requests${share}`
        : msg`${some} of ${countIn(result, of)} ${what}${share}`;
    return { ...line, of: of.value, text };
  });

/** At a coarse scale, a few simulated requests or messages may be chance. */
export const isFew = ({ scale: { k } }: Result, { value }: SourcedNumber): boolean =>
  k > 1 && value > 0 && value < REPORTED_MIN * k;

export const impactCount = (result: Result, count: SourcedNumber): Sentence =>
  isFew(result, count)
    ? msg`fewer than ${withText(times(constant(REPORTED_MIN), sumAt(result, "scale", "k")), roundedCountText)}`
    : [countIn(result, count)];

/** What users lose without an answer, if the scenario has a word for it. */
const inUsersWords = (result: Result): CountedImpact[] =>
  usedSteps(result).flatMap((step) => {
    const name = scenarioValue(result, "words", step, "lost");
    const counts = { count: unansweredRequests(result, step), of: sumAt(result, "totals", step, "offered") };
    return typeof name === "string"
      ? { kind: "lost", about: [step], ...counts, what: msg`${{ name }} lost` }
      : [];
  });

/** Members who were never shown a packet made no request, so they are not among the unanswered ones. */
const unseenPackets = (result: Result): CountedImpact => ({
  kind: "unseen",
  count: sumAt(result, "totals", "*", "unseen"),
  what: [UNSEEN_LABEL],
});

function lostWrites(result: Result): CountedImpact[] {
  const ofItems = Object.keys(result.items ?? {}).map(
    (name): CountedImpact => ({
      kind: "lostWrites",
      about: [name],
      count: sumAt(result, "items", name, "lost"),
      what: msg`acknowledged writes of ${{ name }} lost`,
    }),
  );
  return ofItems.some(({ count }) => count.value > 0)
    ? ofItems
    : [
        {
          kind: "lostWrites",
          count: sumAt(result, "staleness", "lostWrites"),
          what: ["acknowledged writes lost"],
        },
      ];
}

/** The gala's reconciliation takes repeated payments back. */
function ofMessages(result: Result): CountedImpact[] {
  const isGala = hasPackets(result);
  return userFacingQueues(result).flatMap((queue) => {
    const impact = (kind: CountedImpact["kind"], count: SourcedNumber, how: Sentence): CountedImpact => ({
      kind,
      about: [queue],
      count,
      of: sumAt(result, "books", queue, "owed"),
      what: msg`${messagesOf(result, queue)} ${how}`,
    });
    const counted = (name: "late" | "missing") =>
      isGala ? sumAt(result, "money", `${name}Credits`) : sumAt(result, "books", queue, name);
    return present([
      impact("missing", counted("missing"), [lossWords(result, queue) ?? "still unprocessed at the end"]),
      impact("late", counted("late"), msg`delayed by more than ${lasting(allowedLagMs(result, queue))}`),
      !isGala && impact("twice", repeatedMessages(result, queue), ["processed twice"]),
    ]);
  });
}

/** "page responses slower than 500 ms at the servers" */
export const slowLabel = ({ step, limitMs, isAtServers }: LatencyLimit): Sentence =>
  msg`${{ name: typeName(step) }} responses slower than ${lasting(limitMs)}${isAtServers ? " at the servers" : ""}`;

export const WAITED_LABEL = msg`responses slower than ${lasting(constant(LONG_MS))}`;

/** Answers that were slow, lacked something, or took several attempts. */
function ofAnswers(result: Result): CountedImpact[] {
  const total = (...path: PathIn<StepCounts>) => sumAt(result, "totals", "*", ...path);
  const of = total("answered", "*");
  // Requests whose work alone takes that long have no count of waits.
  const waiting = usedSteps(result).filter((step) => result.totals[step].waited);
  const missing = serviceMissing(result);
  return present<CountedImpact>([
    ...slowAnswers(result).map(
      (slow): CountedImpact => ({
        kind: "slow",
        about: [slow.step],
        count: slow.count,
        of: slow.of,
        what: msg`successful ${slowLabel(slow)}`,
      }),
    ),
    ...(slowAnswers(result).length > 0 ? [] : slowDuringFault(result)),
    {
      kind: "waited",
      count: sumOf((step) => slowerThan(result, step, LONG_MS), waiting),
      of,
      what: msg`successful ${WAITED_LABEL}`,
    },
    {
      kind: "reduced",
      count: sumOf((step) => degradedAnswers(result, step), usedSteps(result)),
      of: total("offered"),
      what: msg`requests degraded${missing === undefined ? [] : msg`, without a reply from ${{ name: partLabel(result, missing) }}`}`,
    },
    {
      kind: "reduced",
      about: ["open"],
      count: cameBack(result, "open"),
      what: ["requests succeeded only after their users were told to try later"],
    },
    hasRetriesByUsers(result) && {
      kind: "retries",
      count: minus(total("attempts"), total("offered")),
      what: ["retries by clients"],
    },
  ]);
}

/** Without a missed goal on latency, the fault with most slow answers and no worse impact tells what is slow. */
function slowDuringFault(result: Result): CountedImpact[] {
  const most = greatest(
    mainObservationsOf(result).filter(({ kind }) => kind === "slow"),
    ({ count }) => count.value,
  );
  if (most === undefined) return [];
  const { of, count } = most;
  const which = of === undefined ? [] : msg`${{ name: typeName(of) }} `;
  return [
    {
      kind: "slow",
      about: present([of]),
      count,
      what: msg`${which}responses slower than ${lasting(constant(SLOW_MS))} during a fault`,
    },
  ];
}

/** Other scenarios that were simulated over the same hours, by the requests that the picture shows. */
export function besideLines(result: Result): Line[] {
  const { step } = judgementOf(result).who;
  return (result.reruns ?? []).flatMap(({ series, what: name, missed }, at): Line[] => {
    if (series?.[step] === undefined || name === undefined) return [];
    const total = (counts: "answered" | "unanswered") => sumAt(result, "reruns", at, "series", step, counts);
    const share = dividedBy(total("unanswered"), plus(total("answered"), total("unanswered")));
    const goals = `${missed.length} budget${missed.length === 1 ? "" : "s"}`;
    const text = msg`“${{ name }}”: ${{ name: goals }} missed, and ${percent(share)} of ${requestNoun(result, step)} were errors`;
    return [{ question: "what", kind: "beside", label: "Compared with", goals: missed, text }];
  });
}
