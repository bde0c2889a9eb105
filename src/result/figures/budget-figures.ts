import type { Figure } from "./figure.ts";

/** Properties of a figure that budgets can limit. */
interface BudgetFigure extends Pick<Figure, "better"> {
  readonly unit: Exclude<Figure["unit"], "B">;
  /** The description in `hongbao keys`. */
  readonly meaning: string;
  /** What the figure says about requests: whether they were answered, or how fast. Undefined for other figures. */
  readonly tells?: "whether" | "how fast";
  /** Whether the figure counts late work, which is less harmful than lost work. */
  readonly ofLateness?: true;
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
const LATE = { ofLateness: true } as const;

/** All figures that budgets can limit. Their keys are in the schema, their measurement in `run/observe`. */
export const BUDGET_FIGURES = {
  latency: figure(
    "ms",
    "less",
    "A quantile of the latency; a request counts at the time when it began",
    FAST,
  ),
  meanLatency: figure("ms", "less", "The mean latency; a request counts at the time when it began", FAST),
  availability: figure("share", "more", "Share of the requests that were answered", WHETHER),
  refused: figure("share", "less", "Share of the requests that got a busy page", WHETHER),
  failed: figure("share", "less", "Share of the requests that got no good reply in time", WHETHER),
  goodput: figure("1/s", "more", "Rate of answered requests", WHETHER),
  amplification: figure("factor", "less", "Mean number of attempts for each request", BY_MINUTE),
  rto: figure(
    "ms",
    "less",
    "Longest time from the failure of a database's primary, or from a try to write, until the next acknowledged write",
  ),
  rpo: figure("ms", "less", "Longest period of acknowledged writes that a database lost with its primary"),
  lostWrites: figure("count", "less", "Number of acknowledged writes that a database lost"),
  staleReads: figure(
    "share",
    "less",
    "Share of the reads that missed a write; in `databases`, a write of the same user",
    BY_MINUTE,
  ),
  staleAge: figure("ms", "less", "A quantile of the time from a write to a read that missed it"),
  lag: figure("ms", "less", "Longest replication lag of any replica in any 10 s", BY_MINUTE),
  queueAge: figure("ms", "less", "Highest age of the oldest message; a lost message counts as too old", {
    ...LATE,
    ...BY_MINUTE,
  }),
  lateCredits: figure(
    "share",
    "less",
    "Share of the records that are later than queues.allowedLag, or missing",
    LATE,
  ),
  bookLag: figure(
    "ms",
    "less",
    "A quantile of the time from a commit to its record; a missing record counts with the length of the run",
    LATE,
  ),
  moneyRight: figure(
    "ms",
    "less",
    "Time from a fault, or the start of the run, until no record is late",
    LATE,
  ),
  lateRecords: figure(
    "share",
    "less",
    "Share of the messages of a custom queue that are late or missing",
    LATE,
  ),
  allRight: figure(
    "ms",
    "less",
    "Time from a fault, or the start of the run, until no message of a custom queue is late",
    LATE,
  ),
  wrongRecords: figure("count", "less", "Number of records that are missing, or were made twice"),
  soldOut: figure("ms", "less", "Time from the start of the run until no unit is free"),
  lapsed: figure("share", "less", "Share of the answers that say that the hold on a unit has expired"),
  ledgerError: figure(
    "fen",
    "less",
    "Money missing from the books, credits lost for good, and double credits never taken back",
  ),
  count: figure("count", "less", "Any count in result.json"),
  utilisation: figure(
    "share",
    "less",
    "The highest utilisation in any 10 s; of a service, the mean of the running servers that get requests",
    BY_MINUTE,
  ),
  timeToMask: figure(
    "ms",
    "less",
    "Time from a fault's start until all sets that it hits are masked, by their failures or by hand; the rest of the run if one never is, and 0 if the fault is off",
  ),
  blastRadius: figure(
    "share",
    "less",
    "Share of a family's parts that are affected at once, in the worst 10 s",
  ),
  recovery: figure(
    "ms",
    "less",
    "Time from a fault's start, or a round's end, to the last second in which too few requests were answered, apart from the outage of a fault that begins after the recovery; 0 if the fault is off",
  ),
};

export type BudgetFigureName = keyof typeof BUDGET_FIGURES;

/** The figure's properties by a name from a stored result. Undefined for other names, such as those of labs. */
export const budgetFigure = (name: unknown): BudgetFigure | undefined =>
  (BUDGET_FIGURES as Readonly<Partial<Record<string, BudgetFigure>>>)[String(name)];
