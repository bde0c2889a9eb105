import type { AnswerDetails, Experiment } from "./answer-details.ts";

interface Question {
  /** What it asks, for `hongbao ask --help`. */
  readonly asks: string;
  /** Whether it is about the harm of a single run, whose report then contains the answer. */
  readonly isAboutRun?: boolean;
  /** Loads its search, so that the command line starts without it. */
  readonly load: () => Promise<{ readonly answer: (experiment: Experiment) => Promise<AnswerDetails> }>;
}

/** The questions of `hongbao ask`. A new question needs a row here, and a module with its search, findings and table. */
export const QUESTIONS = {
  why: {
    asks: "which fault or bottleneck caused each missed goal?",
    isAboutRun: true,
    load: () => import("./why.ts"),
  },
  cure: {
    asks: "which changes would meet the missed goals? Cheapest first",
    isAboutRun: true,
    load: () => import("./cure.ts"),
  },
  failures: {
    asks: "what happens if any one part is lost, hangs or is slow at the peak?",
    load: () => import("./failures/failures-answer.ts"),
  },
  room: {
    asks: "how much headroom is left, with the scenario's faults and without?",
    load: () => import("./room.ts"),
  },
  duration: {
    asks: "how long may a fault last, such as a table that a migration locks, until a goal is missed?",
    load: () => import("./duration.ts"),
  },
  edge: {
    asks: "from how long a fault or peak on is a goal missed, and does it not recover?",
    load: () => import("./edge/edge.ts"),
  },
  plan: {
    asks: "which action should operators take, how soon, and which never?",
    isAboutRun: true,
    load: () => import("./plan/plan.ts"),
  },
  settings: {
    asks: "which values of a timeout, retry, pool or breaker meet all goals?",
    load: () => import("./settings.ts"),
  },
  guesses: {
    asks: "which assumed values decide whether a goal is met? Measure those first",
    load: () => import("./guesses.ts"),
  },
  alerts: {
    asks: "when would your alerting rules fire? Name their files after the question",
    load: () => import("./alerts/alert-answer.ts"),
  },
} as const satisfies Readonly<Record<string, Question>>;
