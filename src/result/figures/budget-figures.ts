import type { Figure } from "./figure.ts";

/** Properties of a figure that budgets can limit. */
interface BudgetFigure extends Pick<Figure, "better"> {
  readonly unit: Exclude<Figure["unit"], "B">;
  /** The description in `hongbao keys`. */
  readonly meaning: string;
  /** What the figure says about requests: whether they were answered, or how fast. Undefined for other figures. */
  readonly tells?: "whether" | "how fast";
  /** Whether the figure counts late work, which is less serious than lost work. */
  readonly ofLateness?: true;
  /** Whether the figure depends on the age of messages, or on the lag of replicas. */
  readonly ofBacklog?: true;
  /** Whether every minute of a run has its own value. */
  readonly byMinute?: true;
}

const figure = (
  unit: BudgetFigure["unit"],
  better: Figure["better"],
  meaning: string,
  more: Omit<BudgetFigure, "unit" | "better" | "meaning"> = {},
): BudgetFigure => ({ unit, better, meaning, ...more });

const BY_MINUTE = { byMinute: true } as const;
const FAST = { ...BY_MINUTE, tells: "how fast" } as const;
const WHETHER = { ...BY_MINUTE, tells: "whether" } as const;
const BACKLOG = { ofBacklog: true } as const;
const LATE = { ...BACKLOG, ofLateness: true } as const;

/** All figures that budgets can limit. Their keys are in the schema, their measurement in `run/observe`. */
export const BUDGET_FIGURES = {
  latency: figure(
    "ms",
    "less",
    "A quantile of the latency, such as the p99. A request counts in the period in which it began",
    FAST,
  ),
  meanLatency: figure(
    "ms",
    "less",
    "The mean latency. A request counts in the period in which it began",
    FAST,
  ),
  availability: figure("share", "more", "Share of the requests that got a successful response", WHETHER),
  refused: figure(
    "share",
    "less",
    "Share of the requests that the system refused, for example with HTTP 503",
    WHETHER,
  ),
  failed: figure(
    "share",
    "less",
    "Share of the requests that got no successful response in time, without those that were refused",
    WHETHER,
  ),
  goodput: figure("1/s", "more", "Rate of the requests that got a successful response", WHETHER),
  amplification: figure(
    "factor",
    "less",
    "Mean number of attempts per request, including retries",
    BY_MINUTE,
  ),
  rto: figure(
    "ms",
    "less",
    "Recovery time (RTO): the longest time from the failure of a database's primary, or from an attempt to write, until the next acknowledged write",
  ),
  rpo: figure(
    "ms",
    "less",
    "Recovery point (RPO): the longest period of acknowledged writes that a database lost when its primary failed",
    BACKLOG,
  ),
  lostWrites: figure("count", "less", "Number of acknowledged writes that a database lost", BACKLOG),
  staleReads: figure(
    "share",
    "less",
    "Share of the reads that were stale: they missed an acknowledged write. In `databases`, only writes of the same user count",
    { ...BACKLOG, ...BY_MINUTE },
  ),
  staleAge: figure(
    "ms",
    "less",
    "A quantile of the time from a write to a stale read that missed it",
    BACKLOG,
  ),
  lag: figure("ms", "less", "Longest replication lag of any replica in any 10 s", {
    ...BACKLOG,
    ...BY_MINUTE,
  }),
  queueAge: figure(
    "ms",
    "less",
    "Highest age of the oldest message in a queue; a lost message counts as too old",
    {
      ...LATE,
      ...BY_MINUTE,
    },
  ),
  lateCredits: figure(
    "share",
    "less",
    "Share of the records, such as wallet credits, that are missing or later than `queues.allowedLag`",
    LATE,
  ),
  bookLag: figure(
    "ms",
    "less",
    "A quantile of the time from a commit until its record, such as a wallet credit, is written. A missing record counts as late by the length of the run",
    LATE,
  ),
  moneyRight: figure(
    "ms",
    "less",
    "Time from a fault, or from the start of the run, until no record, such as a wallet credit, is late any more",
    LATE,
  ),
  lateRecords: figure(
    "share",
    "less",
    "Share of the messages of one of your own queues that are late or missing",
    LATE,
  ),
  allRight: figure(
    "ms",
    "less",
    "Time from a fault, or from the start of the run, until no message of one of your own queues is late any more",
    LATE,
  ),
  wrongRecords: figure("count", "less", "Number of records that are missing or duplicated"),
  soldOut: figure("ms", "less", "Time from the start of the run until an item is sold out"),
  lapsed: figure(
    "share",
    "less",
    "Share of the responses which say that the reservation (`hold`) of an item has expired",
  ),
  ledgerError: figure(
    "fen",
    "less",
    "Money that is wrong at the end: missing from the records, credits lost permanently, and double credits never reversed",
  ),
  count: figure("count", "less", "Any counter in result.json"),
  utilisation: figure(
    "share",
    "less",
    "The highest utilisation of a component in any 10 s. These windows are fixed, so a burst may be divided between two. For a service, it is the mean of the running servers that get requests",
    BY_MINUTE,
  ),
  timeToMask: figure(
    "ms",
    "less",
    "Time from a fault's start until all sets that it affects are masked, automatically or by hand, in every region that sends new data to them. A set that joins during the fault counts from then. It is the rest of the run if a set is never masked, and 0 if the fault is off",
  ),
  blastRadius: figure(
    "share",
    "less",
    "Share of the components of one type, such as sets, that are affected at the same time, in the worst 10 s",
  ),
  recovery: figure(
    "ms",
    "less",
    "Time from a fault's start, or a spike's end, to the last second in which availability was below `good`. The outage of a fault that begins after the recovery does not count. It is 0 if the fault is off",
  ),
};

export type BudgetFigureName = keyof typeof BUDGET_FIGURES;

/** The figure's properties by a name from a stored result. Undefined for other names, such as those of labs. */
export const budgetFigure = (name: unknown): BudgetFigure | undefined =>
  (BUDGET_FIGURES as Readonly<Partial<Record<string, BudgetFigure>>>)[String(name)];

/** Whether a maximum of this figure is a deadline for a recovery, which has to hold in every run and not only on average. */
export const isDeadline = (name: unknown): boolean => name === "recovery" || name === "rto" || name === "rpo";
