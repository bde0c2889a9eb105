import type { AnswerDetails, Experiment } from "./answer-details.ts";

interface Question {
  /** What it asks, for `hongbao ask --help`. */
  readonly asks: string;
  /** Whether it is about the impact of a single run, whose report then contains the answer. */
  readonly isAboutRun?: boolean;
  /** The usual number of its runs, for the note on its cost before it begins. A survey counts its own. */
  readonly usualRuns?: number;
  /** Loads its search, so that the command line starts without it. */
  readonly load: () => Promise<{ readonly answer: Answer }>;
}

/** @param onPreliminary takes a first answer, if a long search follows it */
type Answer = (
  experiment: Experiment,
  onPreliminary: (details: AnswerDetails) => Promise<void>,
) => Promise<AnswerDetails>;

/** The questions of `hongbao ask`. A new question needs a row here, and a module with its search, findings and table. */
export const QUESTIONS = {
  why: {
    asks: "which fault or bottleneck caused each missed budget?",
    isAboutRun: true,
    usualRuns: 10,
    load: () => import("./why.ts"),
  },
  cure: {
    asks: "which fixes would meet the missed budgets? Cheapest first",
    isAboutRun: true,
    usualRuns: 50,
    load: () => import("./cure.ts"),
  },
  failures: {
    asks: "what happens if any one component is down, hangs or is slow at the peak?",
    load: () => import("./failures.ts"),
  },
  room: {
    asks: "how much headroom is there for more load, with and without the scenario's faults?",
    usualRuns: 120,
    load: () => import("./headroom/headroom.ts"),
  },
  duration: {
    asks: "how long can a fault, such as a locked table, last before a budget is missed?",
    usualRuns: 50,
    load: () => import("./duration.ts"),
  },
  edge: {
    asks: "how long can a fault or spike last before the system no longer recovers (its recovery limit)?",
    usualRuns: 100,
    load: () => import("./recovery-limit/recovery-limit-answer.ts"),
  },
  plan: {
    asks: "which prepared switches should operators turn on, by when, and which should they avoid?",
    isAboutRun: true,
    usualRuns: 40,
    load: () => import("./plan/plan.ts"),
  },
  settings: {
    asks: "which values of a timeout, retry, pool or circuit breaker meet all budgets?",
    usualRuns: 100,
    load: () => import("./settings.ts"),
  },
  guesses: {
    asks: "which assumed values decide whether a budget is met? Measure those first",
    usualRuns: 150,
    load: () => import("./guesses.ts"),
  },
  alerts: {
    asks: "when would your alerting rules fire? List the rule files after the question",
    load: () => import("./alerts/alert-answer.ts"),
  },
} as const satisfies Readonly<Record<string, Question>>;
