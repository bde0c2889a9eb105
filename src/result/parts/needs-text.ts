import { groups } from "d3-array";
import { countText, durationText } from "../number-text.ts";
import type { Result } from "../result.ts";
import {
  constant,
  joined,
  msg,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
} from "../text/message.ts";
import type { SizeWords } from "./kinds.ts";
import { units } from "./kinds.ts";
import type { Need } from "./need.ts";
import {
  CALL_TIMEOUT_KEY,
  componentOfNeed,
  fullDefaultQueues,
  hasHitDefaultTimeout,
  isOfSetDatabase,
  isSlowed,
  kindOfNeed,
  type NeedKind,
} from "./needs.ts";

/** "the database handles 900 writes a second", or "would have to handle" them. */
interface Words {
  /** `*` is the component's name. */
  readonly subject: string;
  readonly has: string;
  readonly would: string;
  /** Absent if the need has no number. */
  readonly unit?: Required<SizeWords>;
  /** Follows all numbers of a clause. */
  readonly ending?: string;
}

const verb = (has: string, infinitive = has) => ({ has, would: `would have to ${infinitive}` });
const HAS = { has: "has", would: "would need" };
const OF_DATABASE = { subject: "database", ...verb("handles", "handle"), ending: " a second" };
const promoting = (replica: string): Words => ({
  subject: "*",
  ...verb(`promotes ${replica}`, `promote ${replica}`),
});

const WORDS: Readonly<Record<NeedKind, Words>> = {
  cores: { subject: "each server of *", ...HAS, unit: units("core") },
  reads: { ...OF_DATABASE, unit: units("read") },
  writes: { ...OF_DATABASE, unit: units("write") },
  logic: { subject: "the request logic", ...HAS, unit: units("core") },
  consumers: { subject: "the queue *", ...HAS, unit: units("consumer") },
  partnerLimit: {
    subject: "*",
    ...verb("can take", "take"),
    unit: units("call"),
    ending: " in the busiest second",
  },
  healthChecks: { subject: "the health checks of *", ...verb("remove failed servers") },
  serverQueue: {
    subject: "each server of *",
    has: "lets at most",
    would: "would let at most",
    unit: units("call"),
    ending: " wait",
  },
  cacheHits: { subject: "the cache", ...verb("serves", "serve"), unit: units("% of the read") },
  cacheLocation: { subject: "the cache of *", ...verb("outlives its servers", "outlive its servers") },
  startTime: { subject: "new servers of *", ...verb("are ready at once", "be ready at once") },
  consumerStart: { subject: "new consumers of *", ...verb("are ready at once", "be ready at once") },
  asyncPromotion: promoting("a replica that was not synchronous"),
  laggingPromotion: promoting("a replica that lacks over 1 MB of its log"),
  clientTimeout: {
    subject: "clients",
    ...verb("wait up to"),
    unit: { what: "s", one: "s" },
    ending: " for each response",
  },
};

function wordsOf(need: Need): Words | undefined {
  const kind = kindOfNeed(need);
  return kind && WORDS[kind];
}

const figureIn = (result: Result, need: Need): SourcedNumber =>
  sumAt(result, "needs", result.needs?.indexOf(need) ?? 0, "most");

/** "5 cores"; empty if the need has no number. */
function amountText(need: Need, figure: SourcedNumber): Sentence {
  const { unit } = wordsOf(need) ?? {};
  return unit
    ? msg`${withText(figure, (count) => countText(count))} ${need.most === 1 ? unit.one : unit.what}`
    : [];
}

function subjectText(need: Need, { subject }: Words): Sentence {
  const { parts = 1 } = need;
  if (!isOfSetDatabase(need)) return [{ name: subject.replace("*", () => componentOfNeed(need) ?? "") }];
  return parts === 1 ? ["the database"] : msg`each of ${withText(constant(parts), countText)} databases`;
}

/**
 * "each server of app has 5 cores", "each of 12 databases would have to do 90,000 reads and 60,000 writes a second".
 *
 * @param figureOf the figure with its place in a result
 */
export function needsSentence(
  needs: readonly Need[],
  how: "has" | "would",
  figureOf: (need: Need) => SourcedNumber = ({ most }) => constant(most),
): Sentence {
  // The reads and writes of a database share a clause.
  const clauses = groups(
    needs,
    (need) => isOfSetDatabase(need) || `${kindOfNeed(need)} ${componentOfNeed(need)}`,
  ).flatMap(([, some]) => {
    const first = some[0] as Need;
    const words = wordsOf(first);
    if (words === undefined) return [];
    const start = msg`${subjectText(first, words)} ${words[how]}`;
    const amounts = some.map((need) =>
      need.aboveMeasured ? msg`more cores than were measured` : amountText(need, figureOf(need)),
    );
    return [words.unit ? msg`${start} ${joined(amounts, " and ")}${words.ending ?? ""}` : start];
  });
  return joined(clauses, ", and ");
}

/** `needsSentence` with the places of the figures in a result. */
export const needsTold = (result: Result, needs: readonly Need[], how: "has" | "would"): Sentence =>
  needsSentence(needs, how, (need) => figureIn(result, need));

/** A capacity without a limit: "database", and "needs 900 writes a second in the busiest set". */
export function usageText(result: Result, need: Need): { component: string; used: Sentence } {
  const { subject = "", ending = "" } = wordsOf(need) ?? {};
  const amount = msg`${amountText(need, figureIn(result, need))}${ending}${need.parts === undefined ? "" : " in the busiest set"}`;
  return {
    component: componentOfNeed(need) ?? subject,
    used: isSlowed(result, need)
      ? msg`needs a capacity of ${amount} to keep up when it is slowed`
      : msg`needs ${amount}`,
  };
}

/** Follows needs that are far above the traffic, because a fault slows a database. */
export const whenSlowedText = (result: Result, needs: readonly Need[]): string =>
  needs.some((need) => isSlowed(result, need))
    ? ". A database needs that much to keep up when a fault slows it"
    : "";

/** "Not set in the file: `services.app.cores`" */
export const keysSentence = (needs: readonly Need[]): Sentence =>
  msg`Not set in the file: ${{ name: needs.map(({ key }) => `\`${key}\``).join(", ") }}`;

/** Limits that the file does not set, if requests failed because of them. */
export const defaultLimits = (result: Result): Sentence =>
  joined(
    [defaultQueues(result), defaultTimeout(result)].filter((sentence) => sentence.length > 0),
    " ",
  );

/** "The timeout of 1 s for calls to databases is a default (network.callTimeout)." */
function defaultTimeout(result: Result): Sentence {
  if (!hasHitDefaultTimeout(result)) return [];
  const timeout = sumAt(result, "scenario", "resolved", "network", "callTimeout");
  return msg`The timeout of ${withText(timeout, (ms) => durationText(ms))} for calls to databases is a default (${{ name: CALL_TIMEOUT_KEY }}).`;
}

/** "A server refuses further calls when 100 are waiting. This limit is a default (services.web.queue)", if calls were refused. */
function defaultQueues(result: Result): Sentence {
  const queues = fullDefaultQueues(result);
  const [first] = queues;
  if (first === undefined) return [];
  const most = withText(figureIn(result, first), (count) => countText(count));
  return msg`A server refuses further calls when ${most} are waiting. This limit is a default (${{ name: queues.map(({ key }) => key).join(", ") }}).`;
}
