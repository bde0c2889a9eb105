import { figureText, limitText, roughFigureText } from "../../result/figure-text.ts";
import { budgetFigure } from "../../result/figures/budget-figures.ts";
import { metricNoteTexts } from "../../result/figures/metric-notes.ts";
import { hasRedeliveries } from "../../result/late-messages.ts";
import { listText } from "../../result/listed.ts";
import { REPORTED_MIN, windowsOf, windowsWithLosses } from "../../result/loss-windows.ts";
import { type FormattedNumber, type Key, msg, type Sentence, sumAt, withText } from "../../result/message.ts";
import { durationText } from "../../result/number-text.ts";
import { BUSY, hasServiceAbove } from "../../result/parts/part-loads.ts";
import { partsText, roundedCountText, wholeOf } from "../../result/people-text.ts";
import { type JsonRecord, scenarioList, textMember } from "../../result/resolved.ts";
import type { Goal, Incident, Result, Step } from "../../result/result.ts";
import { coreStepsOf, customStep, hasPackets, stepsOf, stepsOfBudget } from "../../result/steps.ts";
import { unansweredRequests } from "../../result/unanswered.ts";
import { countIn } from "../form/cells.ts";
import { calledFault, faultId } from "./fault-words.ts";
import { budgetNumber, partText, since, whenText } from "./goal-scope.ts";
import { familyWord, partLabel, requestNoun } from "./words.ts";

/** A goal in words that need no knowledge of the scenario file. */
export interface GoalWords {
  /** The limit: "99 in 100 shakes answered within 4 s". */
  readonly text: Sentence;
  /** The run's figure: "13.5 s". */
  readonly value: Sentence;
  /** Share of the allowance that was used; above 1 the goal is missed. Undefined if it has no such share. */
  readonly used?: number;
}

/** Puts the goal at this index into words. */
export function goalWords(result: Result, place: number): GoalWords {
  const goal = result.goals?.[place];
  if (goal === undefined) throw new Error(`there is no goal ${place}`);
  const budget = budgetOf(result, goal);
  const wording = budget === undefined ? undefined : BY_FIGURE[figureOfGoal(result, goal)];
  const context = { result, goal, place, budget: budget ?? {} };
  // Goals without a wording show their own text and limit.
  const { text, value } = wording?.(context) ?? { text: msg`${{ name: goal.text }}, ${limitOf(context)}` };
  const used = usedInTime(goal, budget) ?? usedOf(goal);
  const unseen = unseenText(result, goal);
  return {
    // A goal's own text names its slices and its period already.
    text: msg`${text}${budget === undefined || wording === undefined ? [] : whenText(result, budget)}${partText(result, goal, context.budget)}${unseen === "" ? [] : { name: unseen }}`,
    value: value ?? figureOf(context),
    ...(used === undefined ? {} : { used }),
  };
}

/** The figure that a goal limits. Older results name it only in the budget. */
export const figureOfGoal = (result: Result, goal: Goal): string =>
  goal.figure ?? textMember(budgetOf(result, goal) ?? {}, "figure");

/** Whether the goal is the wrong way round, as in a file that demonstrates a failure: at most 50 % answered, or at least 1 s latency. */
export function isClaim(result: Result, goal: Goal): boolean {
  const figure = budgetFigure(figureOfGoal(result, goal));
  return figure !== undefined && (figure.better === "more" ? goal.max : goal.min) !== null;
}

/** The id of a goal's budget. A goal's id may end with its part: "core[sz]". */
export const budgetIdOf = ({ id }: Pick<Goal, "id">): string => id.replace(/\[.*$/s, "");

export const budgetOf = (result: Result, goal: Goal): JsonRecord | undefined =>
  scenarioList(result, "budgets").find((budget) => textMember(budget, "id") === budgetIdOf(goal));

/** The request types that a goal covers. Empty for a goal on other things. */
export function stepsOfGoal(result: Result, goal: Goal): readonly Step[] {
  const { step, steps, judge } = budgetOf(result, goal) ?? {};
  const all = stepsOfBudget(result, { steps: step === undefined ? steps : [step] });
  return judge === "eachStep" ? all.filter((one) => goal.id.endsWith(`[${one}]`)) : all;
}

/** Whether a goal counts group members who were never shown their packet. They sent no request, so tables of requests leave them out. */
export const countsUnseen = (result: Result, goal: Goal): boolean =>
  figureOfGoal(result, goal) === "availability" &&
  stepsOfGoal(result, goal).includes("grab") &&
  sumAt(result, "totals", "grab", "unseen").value > 0;

/** Follows the words of a goal, to tell its metric from the share in the table of requests. */
export const unseenText = (result: Result, goal: Goal): string =>
  countsUnseen(result, goal) ? " (a packet that a member never saw counts as an error)" : "";

/** For a minimum, the allowance is what may be missing: 99.9 % answered allows 1 in 1,000. */
export function usedOf({
  value,
  max,
  min,
  unit,
}: Pick<Goal, "value" | "max" | "min" | "unit">): number | undefined {
  if (value === null) return undefined;
  if (max !== null) return max > 0 ? value / max : value > 0 ? Number.POSITIVE_INFINITY : 0;
  if (min === null) return undefined;
  if (unit === "share") return min < 1 ? (1 - value) / (1 - min) : value < 1 ? Number.POSITIVE_INFINITY : 0;
  return value > 0 ? min / value : Number.POSITIVE_INFINITY;
}

/** The used allowance of a latency goal whose figure is the share answered in time: of 99 in 100, one may be late. */
function usedInTime({ inTime }: Goal, budget: JsonRecord = {}): number | undefined {
  const { quantile } = budget;
  return inTime === undefined || typeof quantile !== "number" || quantile >= 1
    ? undefined
    : (1 - inTime) / (1 - quantile);
}

interface GoalContext {
  readonly result: Result;
  readonly goal: Goal;
  readonly place: number;
  readonly budget: JsonRecord;
}

/** The value is left out if its figure and unit say enough. */
type GoalWording = (goal: GoalContext) => { readonly text: Sentence; readonly value?: Sentence | undefined };

type GoalPlace = Pick<GoalContext, "result" | "goal" | "place">;

function limitOf({ result, goal: { max, min, unit }, place }: GoalPlace): FormattedNumber {
  return withText(sumAt(result, "goals", place, max === null ? "min" : "max"), () =>
    limitText(max, min, unit),
  );
}

/** A limit without "at most" or "at least". */
function bound({ result, goal: { max, unit }, place }: GoalPlace): FormattedNumber {
  return withText(sumAt(result, "goals", place, max === null ? "min" : "max"), (limit) =>
    unit === "ms" ? durationText(limit) : figureText(limit, unit),
  );
}

/** The run's figure, with its estimated range over seeds if it is uncertain. */
function figureOf({ result, goal: { value, max, min, unit, between, figure }, place }: GoalPlace): Sentence {
  if (value === null) return figure === "latency" ? ["too few requests"] : NO_DATA;
  const rough = (...path: Key[]) =>
    withText(sumAt(result, "goals", place, ...path), (figure) =>
      roughFigureText(figure, unit, max, min, unit === "factor" ? 1 : null),
    );
  if (between === undefined) return [rough("value")];
  // The range assumes that requests fare independently. Before a busy service, they wait and fail in bunches.
  return !hasPackets(result) && hasServiceAbove(result, BUSY)
    ? msg`${rough("value")} (other runs may differ widely)`
    : msg`${rough("value")} (in other runs perhaps ${rough("between", 0)} to ${rough("between", 1)})`;
}

const NO_DATA: Sentence = ["no data"];

/** A minimum share: "at least 10 in 100 shakes refused". */
function minimumShare(context: GoalPlace, what: Sentence): Omit<GoalWords, "used"> {
  const { result, goal, place } = context;
  const whole = wholeOf(goal.min ?? 1);
  const share = (name: string) =>
    withText(sumAt(result, "goals", place, name), (part) => partsText(part, whole, goal.min ?? part));
  return {
    text: msg`at least ${share("min")} ${what}`,
    value: goal.value === null ? NO_DATA : [share("value")],
  };
}

/**
 * A maximum share as parts of a round number, and the run's share in the same parts.
 *
 * @param isRest whether a minimum counts the other requests: the budget limits answered requests, and the words unanswered ones
 */
function maximumShare(context: GoalPlace, what: Sentence, isRest = false): Omit<GoalWords, "used"> {
  const { result, goal, place } = context;
  const { value, max, min } = goal;
  const isMaximum = max !== null;
  if (!isMaximum && !isRest) return minimumShare(context, what);
  const limit = isMaximum ? max : 1 - (min ?? 0);
  const whole = limit > 0 ? wholeOf(limit) : 100;
  const path = (name: string) => sumAt(result, "goals", place, name);
  const allowance = (name: string) => {
    const { value: share, from } = path(name);
    return isMaximum ? { value: share, from } : { value: 1 - share, from: `(1 - ${from})` };
  };
  const limitShare = withText(allowance(isMaximum ? "max" : "min"), (share) =>
    share === 0 ? "none" : partsText(share, whole),
  );
  return {
    text:
      limit === 0
        ? msg`${withText(allowance(isMaximum ? "max" : "min"), () => "no")} ${what}`
        : msg`at most ${limitShare} ${what}`,
    value:
      value === null ? NO_DATA : [withText(allowance("value"), (share) => lostText(share, whole, limit))],
  };
}

/** Below this share of the limit, the exact count is chance. */
const HARDLY_ANY = 0.1;

const lostText = (share: number, of: number, limit: number): string =>
  share === 0 ? "none" : share < HARDLY_ANY * limit ? "hardly any" : partsText(share, of, limit);

/** The requests that a budget is about. */
function requestsOf({ result, budget, goal }: GoalContext): Sentence {
  const { steps, judge } = budget;
  const own = stepsOf(result).find((step) => goal.id.endsWith(`[${step}]`));
  if (judge === "eachStep" && own !== undefined) return requestNoun(result, own);
  const named = stepsOfBudget(result, budget);
  if (Array.isArray(steps) || (named.length > 0 && named.length <= NAMED_MAX))
    return listed(named.map((step) => requestNoun(result, step)));
  return [
    { core: "core requests", won: "winning shakes", packets: "packet requests" }[String(steps)] ??
      "requests of all kinds",
  ];
}

/** Maximum number of request kinds to name. */
const NAMED_MAX = 2;

function listed(all: readonly Sentence[]): Sentence {
  return all.flatMap((words, i) => (i === 0 ? words : [i === all.length - 1 ? " and " : ", ", ...words]));
}

/** Whether the goal is a minimum. A file that demonstrates a failure may limit a latency from below. */
const isMinimum = ({ goal }: Pick<GoalContext, "goal">): boolean => goal.max === null;
const isAtServers = ({ budget }: GoalContext): boolean => budget.clock === "service";
const atMost = (context: GoalContext): string => (isMinimum(context) ? "at least" : "at most");
const within = (context: GoalContext): string => (isMinimum(context) ? "no sooner than" : "within");

/** The quantile as a share: "99 in 100", "at most 99 in 100" for a minimum. */
function quantileOf(context: GoalContext): Sentence {
  const quantile = budgetNumber(context.result, context.budget, "quantile");
  return msg`${isMinimum(context) ? "at most " : ""}${withText(quantile, (share) => partsText(share, wholeOf(1 - share)))}`;
}

const BLAST_RADIUS_NOUNS: Readonly<Record<string, string>> = {
  clusters: "access clusters",
  carriers: "carriers",
};

const BY_FIGURE: Readonly<Record<string, GoalWording>> = {
  latency: (of) => {
    const verb = isAtServers(of) ? "handled" : "answered";
    // Another goal may count the unanswered requests.
    const isOfAnswered =
      !isMinimum(of) &&
      of.goal.errorsCountAsMs === undefined &&
      unansweredRequests(of.result, textMember(of.budget, "step") as Step).value > 0;
    return {
      text: isOfAnswered
        ? msg`${quantileOf(of)} answered ${stepWords(of)} within ${bound(of)}${verb === "handled" ? " at the servers" : ""}`
        : msg`${quantileOf(of)} ${stepWords(of)} ${verb} within ${bound(of)}`,
      value: inTimeOf(of),
    };
  },
  meanLatency: (of) => ({
    text: isMinimum(of)
      ? msg`${stepWords(of)} answered after ${bound(of)} or more on average`
      : msg`${stepWords(of)} answered within ${bound(of)} on average${isAtServers(of) ? " at the servers" : ""}${unansweredText(of)}`,
  }),
  availability: (of) => {
    const isFull = textMember(of.budget, "answers") === "full";
    // An upper limit counts answered requests: such a budget expects a failure.
    const answered = of.goal.max !== null;
    const how = isFull ? `${answered ? "" : "not "}answered in full` : answered ? "answered" : "unanswered";
    return maximumShare(of, msg`${requestsOf(of)} ${how}`, true);
  },
  refused: (of) => maximumShare(of, msg`${requestsOf(of)} refused`),
  failed: (of) => maximumShare(of, msg`${requestsOf(of)} failed`),
  goodput: (of) => ({ text: msg`${requestsOf(of)} answered at a rate of ${atMost(of)} ${bound(of)}` }),
  blastRadius: (of) => {
    const hurt = withText(budgetNumber(of.result, of.budget, "hurt"), (share) => figureText(share, "share"));
    return {
      text: msg`${atMost(of)} ${bound(of)} of the ${BLAST_RADIUS_NOUNS[textMember(of.budget, "of")] ?? (hasPackets(of.result) ? "sets" : "databases")} lose more than ${hurt} of their requests at once`,
    };
  },
  amplification: (of) => ({
    text: msg`${atMost(of)} ${bound(of)} attempts for each of the ${requestsOf(of)}`,
  }),
  staleReads: (of) =>
    maximumShare(
      of,
      of.budget.of === undefined
        ? ["pages out of date"]
        : msg`reads of ${{ name: textMember(of.budget, "of") }}${of.budget.steps === undefined ? [] : msg` by ${requestsOf(of)}`} out of date`,
    ),
  rto: (of) => ({
    text: msg`${{ name: textMember(of.budget, "of") }} without writes for ${atMost(of)} ${bound(of)}`,
  }),
  rpo: (of) => ({
    text: msg`${{ name: textMember(of.budget, "of") }} loses the writes of ${atMost(of)} ${bound(of)}`,
  }),
  lag: (of) => {
    const { of: database, except } = of.budget;
    const all = database === undefined ? ["replicas"] : msg`replicas of ${{ name: String(database) }}`;
    const but = Array.isArray(except) ? msg` other than ${{ name: listText(except.map(String)) }}` : [];
    return { text: msg`${all}${but} ${atMost(of)} ${bound(of)} behind` };
  },
  queueAge: (of) => ({
    text: msg`${isMinimum(of) ? "some" : "no"} ${queueWord(of, "queue")} message older than ${bound(of)}`,
    value: of.goal.hasStoppedQueue ? msg`the queue has stopped permanently` : withLost(of),
  }),
  lateCredits: (of) =>
    textMember(of.budget, "book") === "wallet"
      ? maximumShare(
          of,
          msg`payments later than ${withText(sumAt(of.result, "money", "allowedLagMs"), durationText)}`,
        )
      : maximumShare(of, msg`records of ${queueWord(of, "book")} late`),
  bookLag: (of) => {
    const isPaid = textMember(of.budget, "book") === "wallet";
    const what = isPaid ? ["payments"] : msg`records of ${queueWord(of, "book")}`;
    return {
      text: msg`${quantileOf(of)} ${what} ${isPaid ? "made" : "written"} within ${bound(of)}`,
    };
  },
  lateRecords: (of) => maximumShare(of, msg`${queueWord(of, "of")} messages late or missing`),
  moneyRight: (of) => ({
    text: msg`all ${of.budget.book === "wallet" ? ["payments made"] : msg`records of ${queueWord(of, "book")} written`} ${within(of)} ${bound(of)}${since(of.result, of.budget)}`,
  }),
  allRight: (of) => ({
    text: msg`all ${queueWord(of, "of")} messages caught up ${within(of)} ${bound(of)}${since(of.result, of.budget)}`,
    value: neverCaughtUp(of) ?? byStragglers(of),
  }),
  timeToMask: (of) => ({
    text: msg`failing sets masked ${within(of)} ${bound(of)}${since(of.result, of.budget)}`,
  }),
  ledgerError: (of) => ({
    text: msg`no money missing${of.goal.max === 0 ? [] : msg`, but for ${bound(of)}`}`,
    value: ifNone(of),
  }),
  wrongRecords: (of) => ({
    text: msg`${of.goal.max === 0 ? ["no"] : msg`${atMost(of)} ${bound(of)}`} ${queueWord(of, "of")} ${isItem(of) ? "missing or given" : "messages missing or handled"} twice`,
    value: ifNone(of),
  }),
  lapsed: (of) => maximumShare(of, msg`${stepWords(of)} too late for what was held`),
  utilisation: (of) => ({ text: msg`${partsOf(of)} ${atMost(of)} ${bound(of)} busy` }),
  recovery: (of) => ({
    text: msg`${goodShare(of)}${requestsOf(of)} answered ${of.budget.answers === "full" ? "in full " : ""}again for good ${within(of)} ${bound(of)}${since(of.result, of.budget)}`,
    value: of.goal.ignoresLaterFault
      ? msg`${figureOf(of)}, apart from a later fault`
      : (neverRecovered(of) ?? afterLaterFault(of)),
  }),
};

/** A recovery to this share of the requests needs no number. */
const NEARLY_ALL = 0.999;

/** "95 in 100 " */
function goodShare({ result, budget }: GoalContext): Sentence {
  const good = budgetNumber(result, budget, "good");
  return good.value >= NEARLY_ALL
    ? []
    : msg`${withText(good, (share) => partsText(share, wholeOf(1 - share)))} `;
}

/** If requests failed until the traffic ended, the figure is only the time until then. */
function neverRecovered({ result, goal, place, budget: { steps } }: GoalContext): Sentence | undefined {
  const judged = Array.isArray(steps) ? steps.map((step) => customStep(String(step))) : coreStepsOf(result);
  const isOpen =
    (windowsWithLosses(result, windowsOf(result, judged)).at(-1)?.toMs ?? 0) >= result.clock.toMs;
  const time = withText(sumAt(result, "goals", place, "value"), (ms) => durationText(ms, 2));
  return isOpen && goal.isKept === false && goal.max !== null ? msg`${time} or more` : undefined;
}

/** If records stay wrong, the figure is only the time until the run ended. */
function neverCaughtUp({ result, goal, budget }: GoalContext): Sentence | undefined {
  const book = result.books?.[textMember(budget, "of")];
  if (book?.rightAgainAtMs !== null || goal.isKept !== false) return undefined;
  return [`never: some messages were ${book.missing > 0 ? "not handled" : "handled twice"}`];
}

/** A backlog may be gone in time, while single messages are late because a try has failed. */
function byStragglers(context: GoalContext): Sentence | undefined {
  const { result, goal, budget } = context;
  const { fromMs, partWindowMs, parts } = result.series;
  const sinceMs = result.incidents?.find((one) => faultId(result, one) === budget.fault)?.atMs ?? fromMs;
  const { depth = [] } = parts.queues?.[textMember(budget, "of")] ?? {};
  const last = depth.findLastIndex((count) => Number(count) >= REPORTED_MIN * result.scale.k);
  const isGone = last >= 0 && fromMs + (last + 2) * partWindowMs <= sinceMs + (goal.max ?? 0);
  return isGone && goal.isKept === false && goal.value !== null
    ? msg`${figureOf(context)}; the backlog was gone in time, but single messages were late after that`
    : undefined;
}

/** The last requests that failed may be those of another fault. */
function afterLaterFault(context: GoalContext): Sentence | undefined {
  const { result, goal, budget } = context;
  const isOwn = (incident: Incident) => faultId(result, incident) === budget.fault;
  const sinceMs = result.incidents?.find(isOwn)?.atMs;
  if (sinceMs === undefined || goal.isKept !== false) return undefined;
  const later = (result.incidents ?? []).filter(
    (other) => !isOwn(other) && other.atMs > sinceMs && other.atMs < sinceMs + (goal.value ?? 0),
  );
  const names = [...new Set(later.map((one) => `“${calledFault(result, faultId(result, one))}”`))];
  return names.length === 0
    ? undefined
    : msg`${figureOf(context)}, including the later ${names.length > 1 ? "faults" : "fault"} ${{ name: listText(names, 2) }}`;
}

/** A few unanswered requests raise a mean by far. */
function unansweredText({ goal }: GoalContext): Sentence {
  const [counting] = metricNoteTexts(goal);
  return counting === undefined ? [] : msg`, ${{ name: counting }}`;
}

/** Messages that were given up have no age. They miss the goal, or another goal limits them. */
function withLost(context: GoalContext): Sentence | undefined {
  const lost = sumAt(context.result, "books", textMember(context.budget, "queue"), "missing");
  const late = sumAt(context.result, "books", textMember(context.budget, "queue"), "late");
  if (lost.value > 0 && context.goal.isKept === false && context.goal.lostCountAsMs !== undefined)
    return msg`${countIn(context.result, lost, roundedCountText)} ${lost.value === 1 ? "was" : "were"} lost${late.value > lost.value ? msg`, and ${countIn(context.result, late, roundedCountText)} were late` : []}`;
  return lost.value > 0 && context.goal.isKept === true
    ? msg`${figureOf(context)}, apart from ${countIn(context.result, lost, roundedCountText)} that were lost`
    : undefined;
}

const isItem = ({ result, budget }: GoalContext): boolean =>
  Object.hasOwn(result.items ?? {}, textMember(budget, "of"));

/** The share answered in time, "57 in 100", if so many requests went unanswered that a latency says nothing. */
function inTimeOf({ result, goal, place, budget }: GoalContext): Sentence | undefined {
  if (goal.inTime === undefined || typeof budget.quantile !== "number") return undefined;
  const whole = wholeOf(1 - budget.quantile);
  return msg`${withText(sumAt(result, "goals", place, "inTime"), (share) => partsText(share, whole))} in time`;
}

/** The parts that a budget names, or their family. */
function partsOf({ result, budget }: GoalContext): Sentence {
  const { parts } = budget;
  const family = textMember(budget, "of");
  return Array.isArray(parts)
    ? listed(parts.map((part) => [{ name: partLabel(result, String(part)) }]))
    : [{ name: familyWord(result, family) ?? family }];
}

/** "none" instead of "0 CNY". */
const ifNone = (context: GoalPlace): Sentence =>
  context.goal.value === 0
    ? [withText(sumAt(context.result, "goals", context.place, "value"), () => "none")]
    : figureOf(context);

const stepWords = ({ result, budget }: GoalContext): Sentence =>
  requestNoun(result, textMember(budget, "step") as Step);

const queueWord = ({ result, budget }: GoalContext, key: string): Sentence => [
  { name: partLabel(result, textMember(budget, key)) },
];

/** Whether a goal on the age of messages may be missed by copies alone, although no message is late. */
export const countsCopies = (result: Result, goal: Goal): boolean =>
  figureOfGoal(result, goal) === "queueAge" &&
  hasRedeliveries(result, textMember(budgetOf(result, goal) ?? {}, "queue"));
