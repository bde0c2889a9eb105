import { groups, max, range } from "d3-array";
import type { AlertStates } from "./alert-states.ts";
import { Day, type DayOptions, type RecordedRun } from "./day.ts";
import type { Promtool } from "./promtool.ts";
import type { Question } from "./question.ts";
import type { Reason } from "./reasons.ts";
import type { Rule } from "./rules.ts";
import { seriesOf } from "./simulated-series.ts";

/** Quiet time before each disturbed run in which a false alarm is noticed: the quiet run repeats after it [s]. */
const QUIET_S = 300;
const QUIET_STEPS = 5;
/** The warm-up is a multiple of this time, so that similar rules share their series [s]. */
const WARM_UP_S = 900;
/** Prometheus takes a sample of up to this age as the value of its series [s]. */
const LOOKBACK_S = 300;
const STATES = "count by (alertname, alertstate) (ALERTS)";

/** A run with its disturbances, and how alerts are judged in it. */
export interface DisturbedRun extends Pick<DayOptions, "age" | "lateS" | "holdsFromS"> {
  readonly run: RecordedRun;
  /** Time from the disturbed run's beginning in which rules are judged [s]. */
  readonly judgedS: (backS: number) => number;
}

/** Disturbed runs for a time between two scrapes. */
export interface Plan {
  readonly everyS: number;
  /** @param periodS time in which scrapes and evaluations repeat [s] */
  readonly disturbedRuns: (periodS: number) => readonly DisturbedRun[];
}

/** What an alert did in each disturbed run, in seconds since its beginning; or why Prometheus could not evaluate it. */
export type Outcome =
  | { readonly disturbedRuns: readonly AlertStates[]; readonly evaluatedS: number }
  | { readonly reason: Reason };

export interface Judging {
  readonly promtool: Promtool;
  readonly quiet: RecordedRun;
}

/** Questions that share their series and evaluations. All times are in seconds. */
interface Batch {
  readonly everyS: number;
  readonly evaluatedS: number;
  /** The longest interval of scrapes, alerts and recording rules. */
  readonly periodS: number;
  readonly warmUpS: number;
  readonly questions: readonly Question[];
}

/** Lets promtool evaluate alerts in runs with disturbances. Returns an outcome for each plan. */
export async function judge(
  questions: readonly Question[],
  plans: readonly Plan[],
  how: Judging,
): Promise<Map<Question, Outcome[]>> {
  const outcomes = new Map(questions.map((question) => [question, [] as Outcome[]]));
  for (const plan of plans)
    for (const batch of batchesOf(questions, plan.everyS))
      for (const [question, outcome] of await judgeBatch(batch, plan, how))
        outcomes.get(question)?.push(outcome);
  return outcomes;
}

async function judgeBatch(batch: Batch, plan: Plan, how: Judging): Promise<[Question, Outcome][]> {
  const { questions, evaluatedS, periodS } = batch;
  if (questions.length === 0) return [];
  const days = plan.disturbedRuns(periodS).map((run) => dayOf(batch, run, how.quiet));
  const { results, errors } = await how.promtool.replay({
    evaluatedS,
    rules: questions.flatMap(({ rules }) => rules.map((rule) => forPromtool(rule, batch))),
    groups: days.map((day) => ({ ...day, queries: day.times.map((atS) => ({ expr: STATES, atS })) })),
  });
  const failed = new Map(
    questions.flatMap((question): [Question, Outcome][] => {
      const [error] = question.rules.flatMap(({ alert, record = "" }) => errors.get(alert ?? record) ?? []);
      return error === undefined
        ? []
        : [[question, { reason: { kind: "evaluation", what: error.split(/[:;{]/)[0] ?? "" } }]];
    }),
  );
  if (failed.size > 0) {
    const others = questions.filter((question) => !failed.has(question));
    return [...failed, ...(await judgeBatch({ ...batch, questions: others }, plan, how))];
  }
  return questions.map((question) => {
    const disturbedRuns = days.map(({ times, beginS }, day) => {
      const timesIn = (state: keyof AlertStates) =>
        times
          .filter((_, i) =>
            results[day]?.[i]?.some((one) => one.alertname === question.id && one.alertstate === state),
          )
          .map((atS) => atS - beginS);
      // A group with an offset sees the disturbance later. The quiet time before it is always the same.
      const delayed = (atS: number) => (atS < 0 ? atS : atS + question.alert.offsetS);
      return { pending: timesIn("pending").map(delayed), firing: timesIn("firing").map(delayed) };
    });
    return [question, { disturbedRuns, evaluatedS }];
  });
}

/** The expressions that have a result at the end of a disturbed run, among some that read the series of each question. */
export async function heldAtEnd(
  asked: ReadonlyMap<Question, readonly string[]>,
  {
    promtool,
    quiet,
    everyS,
    disturbedRun,
  }: Judging & { readonly everyS: number; readonly disturbedRun: DisturbedRun },
): Promise<Set<string>> {
  const held = new Set<string>();
  for (const batch of batchesOf([...asked.keys()], everyS)) {
    const { questions, evaluatedS } = batch;
    const exprs = questions.flatMap((question) => asked.get(question) ?? []);
    if (exprs.length === 0) continue;
    const day = dayOf(batch, disturbedRun, quiet);
    const recordings = questions.flatMap(({ rules }) => rules.filter(({ record }) => record !== undefined));
    const { results } = await promtool.replay({
      evaluatedS,
      rules: recordings.map((rule) => forPromtool(rule, batch)),
      groups: [{ ...day, queries: exprs.map((expr) => ({ expr, atS: day.times.at(-1) ?? 0 })) }],
    });
    for (const [i, expr] of exprs.entries()) if (results[0]?.[i]?.length) held.add(expr);
  }
  return held;
}

function batchesOf(all: readonly Question[], everyS: number): Batch[] {
  const timesOf = ({ alert, rules, warmUpS }: Question) => {
    const evaluatedS = alert.intervalS || everyS;
    // A rule that stands before its recording rule reads the evaluation before.
    const neededS = warmUpS + everyS + rules.length * evaluatedS;
    const periodS = Math.max(everyS, ...rules.map(({ intervalS }) => intervalS));
    return { everyS, evaluatedS, periodS, warmUpS: WARM_UP_S * Math.ceil(neededS / WARM_UP_S) };
  };
  return groups(all, (question) => JSON.stringify(timesOf(question))).map(([, questions]) => ({
    ...timesOf(questions[0] as Question),
    questions,
  }));
}

/** promtool has one interval for all rules, so a recording rule with a longer interval repeats its last value in between. */
function forPromtool(rule: Rule, { everyS, evaluatedS }: Batch): object {
  const { alert, record, labels, keep_firing_for, reads } = rule;
  const intervalS = rule.intervalS || everyS;
  const expr =
    intervalS > evaluatedS && reads.selectors.length > 0
      ? `last_over_time((${rule.expr}\n)[${1000 * Math.min(intervalS, LOOKBACK_S) - 1}ms:${1000 * intervalS}ms])`
      : rule.expr;
  return { alert, record, expr, labels, for: rule.for, keep_firing_for };
}

/** The series of a day with a disturbed run, the evaluations that count, and when the run begins [s]. */
function dayOf(
  { everyS, evaluatedS, warmUpS, questions }: Batch,
  { run, judgedS, ...how }: DisturbedRun,
  quiet: RecordedRun,
) {
  const quietS = evaluatedS * Math.max(QUIET_STEPS, Math.ceil(QUIET_S / evaluatedS));
  const togetherS = leastCommonMultiple(everyS, evaluatedS);
  const leadS = togetherS * Math.ceil((warmUpS + quietS) / togetherS);
  const judged = judgedS(max(questions, ({ reachS }) => reachS) ?? 0);
  const day = new Day({ disturbedRun: run, quiet, everyS, leadS, judgedS: judged, ...how });
  return {
    placeS: everyS / 3,
    series: [...new Set(questions.flatMap(({ needs }) => needs))].flatMap((need) => seriesOf(need, day)),
    times: range(leadS - quietS, leadS + judged, evaluatedS),
    beginS: leadS + how.lateS,
  };
}

function leastCommonMultiple(a: number, b: number): number {
  let multiple = a;
  while (multiple % b !== 0) multiple += a;
  return multiple;
}
