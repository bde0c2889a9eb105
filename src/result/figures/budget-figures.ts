/** The metrics that budgets can limit, and their traits. Other code asks for a trait, and never for a name. */
import type { Figure } from "./figure.ts";

/** What a metric measures. Metrics with the same subject differ only in their shape. */
export type Subject =
  | "response time"
  | "responses"
  | "refusals"
  | "failures"
  | "attempts"
  | "expired holds"
  | "message age"
  | "late messages"
  | "write outage"
  | "lost writes"
  | "stale reads"
  | "replica lag"
  | "load"
  | "affected parts"
  | "masks"
  | "wrong records"
  | "money"
  | "stock"
  | "counter";

/** How observations become a value. A `peak` is the highest level of a series, and a `duration` the time that something lasts. */
export type Shape = "quantile" | "mean" | "share" | "rate" | "peak" | "total" | "duration";

/** The kind of a budget's target. Each has one file in `run/metrics`. */
export type About = "requests" | "messages" | "database" | "components" | "records";

/** A kind of harm to users that the first screen counts. */
type Impact =
  | "unanswered"
  | "lost"
  | "unseen"
  | "reduced"
  | "slow"
  | "retries"
  | "lostWrites"
  | "late"
  | "missing"
  | "twice";

interface Traits extends Pick<Figure, "better"> {
  /** The description in `hongbao keys`. */
  readonly meaning: string;
  readonly unit: Exclude<Figure["unit"], "B">;
  readonly about: About;
  readonly subject: Subject;
  readonly shape: Shape;
  /** What has a value: every `minute` of a run, any `span` as a whole, only the whole `run`, or the time `since` a fault or a spike. */
  readonly period: "minute" | "span" | "run" | "since";
  /**
   * How the experiment of a failure judges it: in each of its `windows`, by the `data` that its whole run leaves, as the time until the spare
   * has `settled`, by the `trend` of its queue, or `never`.
   */
  readonly inGate: "windows" | "data" | "settled" | "trend" | "never";
  /** Whether a maximum is a deadline for a recovery, which has to hold in every run and not only on average. */
  readonly isDeadline: boolean;
  /** Whether it stays at 0 unless a component fails. */
  readonly isProvoked: boolean;
  /** The impacts that it counts. */
  readonly impacts: readonly Impact[];
  /** Its name in a chart; undefined if the budget's name is enough. */
  readonly label: string | undefined;
}

const ORDINARY = { isDeadline: false, isProvoked: false, label: undefined } as const;
const BY_MINUTE = { ...ORDINARY, period: "minute", inGate: "windows" } as const;
const OF_RUN = { ...ORDINARY, period: "run" } as const;
const SINCE_EVENT = { ...ORDINARY, period: "since", inGate: "never" } as const;

const OF_REQUESTS = { ...BY_MINUTE, about: "requests" } as const;
const RESPONSE_TIME = {
  ...OF_REQUESTS,
  subject: "response time",
  unit: "ms",
  better: "less",
  impacts: ["slow", "unanswered", "lost"],
} as const;

const OF_FAILOVER = { ...OF_RUN, about: "database", isProvoked: true } as const;

const OF_MESSAGES = { about: "messages", better: "less", impacts: ["late", "missing"] } as const;
const MESSAGE_AGE = { ...OF_MESSAGES, subject: "message age", unit: "ms" } as const;
const LATE = { ...OF_MESSAGES, subject: "late messages" } as const;
const LATE_SHARE = { ...OF_RUN, ...LATE, shape: "share", unit: "share", inGate: "trend" } as const;
const CATCHING_UP = { ...SINCE_EVENT, ...LATE, shape: "duration", unit: "ms" } as const;

export const BUDGET_FIGURES = {
  latency: {
    ...RESPONSE_TIME,
    shape: "quantile",
    label: "latency",
    meaning: "A quantile of the latency, such as the p99. A request counts in the period in which it began",
  },
  meanLatency: {
    ...RESPONSE_TIME,
    shape: "mean",
    meaning: "The mean latency. A request counts in the period in which it began",
  },
  availability: {
    ...OF_REQUESTS,
    subject: "responses",
    shape: "share",
    unit: "share",
    better: "more",
    impacts: ["unanswered", "lost", "unseen", "reduced"],
    label: "availability",
    meaning: "Share of the requests that got a successful response",
  },
  refused: {
    ...OF_REQUESTS,
    subject: "refusals",
    shape: "share",
    unit: "share",
    better: "less",
    impacts: ["unanswered", "lost"],
    meaning: "Share of the requests that the system refused, for example with HTTP 503",
  },
  failed: {
    ...OF_REQUESTS,
    subject: "failures",
    shape: "share",
    unit: "share",
    better: "less",
    impacts: ["unanswered", "lost"],
    meaning: "Share of the requests that got no successful response in time, without those that were refused",
  },
  goodput: {
    ...OF_REQUESTS,
    subject: "responses",
    shape: "rate",
    unit: "1/s",
    better: "more",
    impacts: ["unanswered", "lost"],
    label: "goodput",
    meaning: "Rate of the requests that got a successful response",
  },
  amplification: {
    ...OF_REQUESTS,
    subject: "attempts",
    shape: "mean",
    unit: "factor",
    better: "less",
    impacts: ["retries"],
    meaning: "Mean number of attempts per request, including retries",
  },
  rto: {
    ...OF_FAILOVER,
    subject: "write outage",
    shape: "duration",
    unit: "ms",
    better: "less",
    isDeadline: true,
    inGate: "settled",
    impacts: [],
    meaning:
      "Recovery time (RTO): the longest time from the failure of a database's primary, or from an attempt to write, until the next acknowledged write",
  },
  rpo: {
    ...OF_FAILOVER,
    subject: "lost writes",
    shape: "duration",
    unit: "ms",
    better: "less",
    isDeadline: true,
    inGate: "data",
    impacts: ["lostWrites"],
    meaning:
      "Recovery point (RPO): the longest period of acknowledged writes that a database lost when its primary failed",
  },
  lostWrites: {
    ...OF_FAILOVER,
    subject: "lost writes",
    shape: "total",
    unit: "count",
    better: "less",
    inGate: "data",
    impacts: ["lostWrites"],
    meaning: "Number of acknowledged writes that a database lost",
  },
  staleReads: {
    ...BY_MINUTE,
    subject: "stale reads",
    shape: "share",
    unit: "share",
    better: "less",
    about: "database",
    impacts: [],
    meaning:
      "Share of the reads that were stale: they missed an acknowledged write. In `databases`, only writes of the same user count",
  },
  staleAge: {
    ...OF_RUN,
    subject: "stale reads",
    shape: "quantile",
    unit: "ms",
    better: "less",
    about: "database",
    inGate: "never",
    impacts: [],
    meaning: "A quantile of the time from a write to a stale read that missed it",
  },
  lag: {
    ...BY_MINUTE,
    subject: "replica lag",
    shape: "peak",
    unit: "ms",
    better: "less",
    about: "database",
    impacts: [],
    meaning: "Longest replication lag of any replica in any 10 s",
  },
  queueAge: {
    ...BY_MINUTE,
    ...MESSAGE_AGE,
    shape: "peak",
    label: "age of the oldest message",
    meaning: "Highest age of the oldest message in a queue; a lost message counts as too old",
  },
  lateCredits: {
    ...LATE_SHARE,
    meaning:
      "Share of the records, such as wallet credits, that are missing or later than `queues.allowedLag`",
  },
  bookLag: {
    ...OF_RUN,
    ...MESSAGE_AGE,
    shape: "quantile",
    inGate: "trend",
    meaning:
      "A quantile of the time from a commit until its record, such as a wallet credit, is written. A missing record counts as late by the length of the run",
  },
  moneyRight: {
    ...CATCHING_UP,
    meaning:
      "Time from a fault, or from the start of the run, until no record, such as a wallet credit, is late any more",
  },
  lateRecords: {
    ...LATE_SHARE,
    meaning: "Share of the messages of one of your own queues that are late or missing",
  },
  allRight: {
    ...CATCHING_UP,
    meaning:
      "Time from a fault, or from the start of the run, until no message of one of your own queues is late any more",
  },
  wrongRecords: {
    ...OF_RUN,
    subject: "wrong records",
    shape: "total",
    unit: "count",
    better: "less",
    about: "records",
    inGate: "data",
    impacts: ["missing", "twice", "lostWrites"],
    meaning: "Number of records that are missing or duplicated",
  },
  soldOut: {
    ...OF_RUN,
    subject: "stock",
    shape: "duration",
    unit: "ms",
    better: "less",
    about: "records",
    inGate: "never",
    impacts: [],
    meaning: "Time from the start of the run until an item is sold out",
  },
  lapsed: {
    ...OF_RUN,
    subject: "expired holds",
    shape: "share",
    unit: "share",
    better: "less",
    about: "requests",
    inGate: "never",
    impacts: [],
    meaning: "Share of the responses which say that the reservation (`hold`) of an item has expired",
  },
  ledgerError: {
    ...OF_RUN,
    subject: "money",
    shape: "total",
    unit: "fen",
    better: "less",
    about: "records",
    inGate: "data",
    impacts: [],
    meaning:
      "Money that is wrong at the end: missing from the records, credits lost permanently, and double credits never reversed",
  },
  count: {
    ...OF_RUN,
    subject: "counter",
    shape: "total",
    unit: "count",
    better: "less",
    about: "records",
    inGate: "never",
    impacts: [],
    meaning: "Any counter in result.json",
  },
  utilisation: {
    ...BY_MINUTE,
    subject: "load",
    shape: "peak",
    unit: "share",
    better: "less",
    about: "components",
    impacts: [],
    meaning:
      "The highest utilisation of a component in any 10 s. These windows are fixed, so a burst may be divided between two. For a service, it is the mean of the running servers that get requests",
  },
  timeToMask: {
    ...SINCE_EVENT,
    subject: "masks",
    shape: "duration",
    unit: "ms",
    better: "less",
    about: "components",
    impacts: [],
    meaning:
      "Time from a fault's start until all sets that it affects are masked, automatically or by hand, in every region that sends new data to them. A set that joins during the fault counts from then. It is the rest of the run if a set is never masked, and 0 if the fault is off",
  },
  blastRadius: {
    ...OF_RUN,
    subject: "affected parts",
    shape: "share",
    unit: "share",
    better: "less",
    about: "components",
    period: "span",
    isProvoked: true,
    inGate: "never",
    impacts: [],
    meaning:
      "Share of the components of one type, such as sets, that are affected at the same time, in the worst 10 s",
  },
  recovery: {
    ...SINCE_EVENT,
    subject: "responses",
    shape: "duration",
    unit: "ms",
    better: "less",
    about: "requests",
    isDeadline: true,
    impacts: ["unanswered", "lost", "reduced"],
    meaning:
      "Time from a fault's start, or a spike's end, to the last second in which availability was below `good`. The outage of a fault that begins after the recovery does not count. It is 0 if the fault is off",
  },
} as const satisfies Record<string, Traits>;

export type BudgetFigureName = keyof typeof BUDGET_FIGURES;

/** The names of the metrics that have some traits. */
export type NameWith<Some extends Partial<Traits>> = {
  [Name in BudgetFigureName]: (typeof BUDGET_FIGURES)[Name] extends Some ? Name : never;
}[BudgetFigureName];

/** A budget, a stored budget, a verdict or a measured figure. */
export type WithFigure = { readonly figure?: unknown } | undefined;

/** Undefined for a name that no budget of an architecture has, such as one of a lab. */
export const traitsOf = (item: WithFigure): Traits | undefined =>
  (BUDGET_FIGURES as Readonly<Partial<Record<string, Traits>>>)[String(item?.figure)];

/** Whether the metric has one of these subjects, and this shape if there is one. */
export function isOn<Item extends WithFigure, const Of extends Subject, const As extends Shape = Shape>(
  item: Item,
  subjects: Of | readonly Of[],
  shape?: As,
): item is Item & { readonly figure: NameWith<{ subject: Of; shape: As }> } {
  const traits = traitsOf(item);
  if (traits === undefined || (shape ?? traits.shape) !== traits.shape) return false;
  return ([subjects].flat() as Subject[]).includes(traits.subject);
}

/** Whether the metric has this value of a trait. */
export const figureHas = <
  Item extends WithFigure,
  Trait extends keyof Traits,
  const Value extends Traits[Trait],
>(
  item: Item,
  trait: Trait,
  value: Value,
): item is Item & { readonly figure: NameWith<{ [Key in Trait]: Value }> } =>
  traitsOf(item)?.[trait] === value;
