import type { FigureUnit } from "../figures/figure.ts";
import type { MetricNotes } from "../figures/metric-notes.ts";
import { inPlainWords } from "../lab/lab-figures.ts";
import { countText, durationText, percentText } from "../number-text.ts";
import type { DecidingDefaults } from "../schema/deciding-defaults.ts";
import { assumptionLines, passAssumptionText, type WithAssumptions } from "../schema/verdict-assumption.ts";
import { timeOfDay } from "./clock-text.ts";
import {
  distanceText,
  distinctDigits,
  distinctText,
  figureText,
  intervalText,
  limitText,
} from "./figure-text.ts";
import { listText } from "./listed.ts";
import type { ReportTable } from "./report-table.ts";
import { runAmongText } from "./seed-text.ts";

export const VERDICTS = ["pass", "fail", "undecided", "no data"] as const;

/** The errors on which the quantile of a missed latency falls. */
export interface DecidingErrors {
  /** Their share of the requests. */
  readonly share: number;
  /** Whether that share is of the worst of several time windows. */
  readonly isSliced: boolean;
}

/** The verdict of a check on one budget. */
export interface BudgetVerdict extends WithAssumptions, Readonly<MetricNotes> {
  readonly id: string;
  /** The figure in words. */
  readonly text: string;
  /** Set if the verdict is on a change of the metric. */
  readonly change?: "increase" | "decrease" | undefined;
  /** Set if a relative increase has no estimate, because the metric rose from 0. */
  readonly isFromZero?: true | undefined;
  /** Set if some runs meet the budget by far, and others miss it by far. */
  readonly isDecidedByChance?: true | undefined;
  readonly decidingErrors?: DecidingErrors | undefined;
  readonly unit: FigureUnit;
  readonly severity: "error" | "warn";
  readonly verdict: (typeof VERDICTS)[number];
  /** The verdict's effect on the build. */
  readonly level?: "none" | "warning" | "error";
  /** Why there is neither pass nor fail, or what a pass does not cover. */
  readonly why: string | null;
  /** The command that runs the worst seed again. */
  readonly replay: string | null;
  /** Defaults without which the budget is met. */
  readonly defaults?: DecidingDefaults | undefined;
  readonly estimate: number | null;
  /** Set if the estimate includes messages that a permanently stopped queue will never deliver. */
  readonly hasStoppedQueue?: true | undefined;
  /** Bounds of the figure; null where they are infinite or unknown. */
  readonly low: number | null;
  readonly high: number | null;
  readonly max: number | null;
  readonly min: number | null;
  /** How far the estimate is within the limit, as a share of the limit; negative beyond it. */
  readonly margin: number | null;
  readonly confidence: number;
  readonly samples: number;
  readonly replications: number;
  /** The time that the budget covers [ms since the scenario's start]. */
  readonly fromMs: number;
  readonly toMs: number;
  /** The replication with the worst figure, and the place and time of that figure. */
  readonly worst: {
    readonly seed: string;
    readonly value: number;
    readonly fromMs: number;
    readonly toMs: number;
    readonly part: string;
  } | null;
}

/** Whether the whole range of a figure is beyond its limit, whatever the verdict. */
export const isBeyondLimit = ({ low, high, max, min }: BudgetVerdict): boolean =>
  (max !== null && low !== null && low > max) || (min !== null && high !== null && high < min);

/** Signs beside the words, so that colour is never the only difference. The worst verdicts come first. */
export const VERDICT_STYLES = {
  fail: { sign: "✗", tone: "bad" },
  "no data": { sign: "∅", tone: "warn" },
  undecided: { sign: "?", tone: "warn" },
  pass: { sign: "✓", tone: "good" },
} as const;

/** By verdict, errors before warnings, and otherwise in the order of the file. */
export function worstFirst<Of extends BudgetVerdict>(verdicts: readonly Of[]): Of[] {
  const order = Object.keys(VERDICT_STYLES);
  const rank = ({ verdict, severity }: Of) =>
    2 * order.indexOf(verdict) + Number(severity === "warn" && verdict !== "pass");
  return verdicts.toSorted((a, b) => rank(a) - rank(b));
}

const STATES = { fail: "MISSED", "no data": "no data", undecided: "undecided", pass: "met" } as const;

/** The words with which every output of a check begins a budget. `range` is the interval of the estimate, if it has one. */
export function budgetWords(judged: BudgetVerdict) {
  const [estimate = "", range, needs = ""] = figureCells(judged);
  const state = STATES[judged.verdict];
  return { state, name: nameOf(judged), estimate, needs, range: range === "-" ? undefined : range };
}

const nameOf = ({ id, change }: BudgetVerdict): string => (change === undefined ? id : `${id}: ${change}`);

/** Whether a budget cannot fail the build. With `--fail-on warn`, one with `severity: warn` does. */
export const onlyWarns = ({ severity, level }: Pick<BudgetVerdict, "severity" | "level">): boolean =>
  severity === "warn" && level !== "error";

/** What a headline calls its verdicts. `baseline check` and `compare` judge no budget's own limit. */
export const judgedNoun = (verdicts: readonly BudgetVerdict[], count = 1): string =>
  verdicts.length > 0 && verdicts.every(({ change }) => change !== undefined)
    ? `limit${count === 1 ? "" : "s"} on a change`
    : `budget${count === 1 ? "" : "s"}`;

/** "1 of 3 budgets" */
export const someJudgedText = (count: number, all: readonly BudgetVerdict[]): string =>
  `${count} of ${all.length} ${judgedNoun(all, all.length)}`;

export const ONLY_WARNS = "This budget is only a warning (severity: warn).";

/** The reason for a verdict that the budget's numbers do not explain, or a note on what the verdict leaves out. */
export function reasonTexts(judged: BudgetVerdict): string[] {
  const { verdict, why } = judged;
  const isExplained = verdict === "pass" || (verdict === "fail" && isBeyondLimit(judged));
  return why === null ? [] : [`${isExplained ? "Note" : "Reason"}: ${why}.`];
}

/** The lines beside a met budget: what the pass does not cover, and what it assumes. */
const passDetails = (judged: BudgetVerdict): string[] => [...reasonTexts(judged), ...assumptionLines(judged)];

/** What the met budgets do not cover, and what they assume. A fact about several budgets stands once, after all their names. */
export function passNotes(verdicts: readonly BudgetVerdict[]): string[] {
  const facts = verdicts.flatMap(({ id, verdict, why, assumes = [] }) => {
    if (verdict !== "pass") return [];
    const texts = [...assumes.map(passAssumptionText), ...(why === null ? [] : [`${why}.`])];
    return texts.map((text) => ({ id, text }));
  });
  return [...Map.groupBy(facts, ({ text }) => text)].map(([text, budgets]) => {
    const names = [...new Set(budgets.map(({ id }) => `“${id}”`))];
    return `${names.length === 1 ? "Budget" : "Budgets"} ${listText(names, names.length)}: ${text}`;
  });
}

/** Each budget with the interval of its figure. Details follow each budget that does not pass. */
export function verdictTable<Of extends BudgetVerdict>(
  caption: string,
  verdicts: readonly Of[],
  detailsOf: (judged: Of) => readonly string[],
): ReportTable {
  const sorted = worstFirst(verdicts.toSorted((a, b) => (a.margin ?? 0) - (b.margin ?? 0)));
  const confidences = [...new Set(verdicts.map(({ confidence }) => percentText(confidence)))];
  return {
    caption,
    notes: [
      `The intervals are ${listText(confidences)} confidence intervals. A budget is undecided while its limit is inside its interval.`,
    ],
    columns: [
      "verdict",
      "budget",
      "result",
      "confidence interval",
      "limit",
      "margin",
      "runs",
      "samples",
      "metric",
    ],
    terminalColumns: 6,
    rows: sorted.map((judged) => [
      `${VERDICT_STYLES[judged.verdict].sign} ${STATES[judged.verdict]}`,
      nameOf(judged),
      ...figureCells(judged),
      String(judged.replications),
      countText(judged.samples),
      inPlainWords(judged.text),
    ]),
    marks: sorted.map((judged) => {
      const { tone } = VERDICT_STYLES[judged.verdict];
      if (judged.verdict === "pass") {
        const more = passDetails(judged);
        return more.length === 0 ? { tone } : { tone, more };
      }
      const warning = onlyWarns(judged) ? [ONLY_WARNS] : [];
      return {
        tone,
        more: [...detailsOf(judged), ...warning, ...(judged.replay === null ? [] : [judged.replay])],
      };
    }),
  };
}

/** Whether the estimate is the age with which lost messages count, and not that of any message. */
export const isOfLostMessages = ({ lostCountAsMs, estimate }: BudgetVerdict): boolean =>
  lostCountAsMs !== undefined && durationText(lostCountAsMs) === durationText(estimate ?? 0);

/** Whether the estimate is the age with which the messages of a stopped queue count. */
export const isOfStoppedQueue = ({ hasStoppedQueue, unit, verdict }: BudgetVerdict): boolean =>
  verdict === "fail" && unit === "ms" && hasStoppedQueue === true;

/** An estimate has the same digits as its interval. Otherwise, rounding could put it outside. */
export function estimateDigits({ estimate, low, high, max, min, unit }: BudgetVerdict): number {
  const digits = estimate === null ? 3 : distinctDigits(3, estimate, unit, [max, min]);
  return low === null ? digits : distinctDigits(digits, low, unit, [high]);
}

/** Estimate, interval, limit and margin. A figure that only depends on the end of the run has neither interval nor margin. */
function figureCells(judged: BudgetVerdict): string[] {
  const { estimate, low, high, max, min, unit, verdict } = judged;
  const digits = estimateDigits(judged);
  const figure = estimate === null ? "-" : distinctText(digits, estimate, unit, [max, min]);
  const limit = limitText(max, min, unit);
  if (verdict === "fail" && isOfLostMessages(judged)) return ["messages lost", "-", limit, "-"];
  if (judged.isFromZero) return ["up from 0", "-", limit, "-"];
  if (isOfStoppedQueue(judged)) return ["queue stopped", "-", limit, "-"];
  if (verdict === "fail" && judged.isUnrecovered) return [`over ${figure}`, "-", limit, "-"];
  const margin = estimate === null || judged.margin === null ? "-" : distanceText(estimate, max, min, unit);
  return [figure, intervalText(low, high, unit, digits), limit, margin];
}

type Period = Pick<BudgetVerdict, "fromMs" | "toMs">;

/** The time for late answers belongs to the run. In a text, readers would take its end for the end of the traffic. */
export const isWholeRun = ({ fromMs, toMs }: Period, verdicts: readonly Period[]): boolean =>
  verdicts.every((other) => other.fromMs >= fromMs && other.toMs <= toMs);

/** The check of one scenario. */
export interface VerdictContext {
  /** The start of the scenario's clock; null to leave out periods. */
  readonly start: string | null;
  readonly verdicts: readonly Period[];
  readonly seeds?: readonly string[] | undefined;
}

/** The sentence on the worst run of a budget. */
export function worstRunText(
  { seed, part, fromMs, toMs }: NonNullable<BudgetVerdict["worst"]>,
  value: string,
  { start, verdicts, seeds }: VerdictContext,
): string {
  const when =
    start === null || isWholeRun({ fromMs, toMs }, verdicts)
      ? ""
      : `, ${clockPeriodText(start, fromMs, toMs)}`;
  return `Worst run: ${value}${part === "" ? "" : ` at ${part}`}${when} (${runAmongText(seed, seeds)}).`;
}

export const clockPeriodText = (start: string, fromMs: number, toMs: number): string =>
  toMs > fromMs
    ? `from ${timeOfDay(start, fromMs)} to ${timeOfDay(start, toMs)}`
    : `at ${timeOfDay(start, fromMs)}`;

/** A check that may have covered only a part of its scenario's run. */
export interface WithPeriod {
  readonly start?: string | null;
  readonly period?: Period | undefined;
}

/** " from 12:00:00 to 12:00:30", to follow a verdict on a part of a run; empty for a whole run. */
export const partialPeriodText = ({ start, period }: WithPeriod): string =>
  start == null || period === undefined ? "" : ` ${clockPeriodText(start, period.fromMs, period.toMs)}`;

/** The reason of a verdict, and its worst run. */
export const verdictDetails =
  (context: VerdictContext) =>
  (judged: BudgetVerdict): string[] => {
    const { worst, unit, max, min } = judged;
    const worstRun =
      worst === null ? [] : [worstRunText(worst, figureText(worst.value, unit, max, min), context)];
    return [...reasonTexts(judged), ...worstRun];
  };
