import { groups, max, sort } from "d3-array";
import { needsAttention } from "../../result/ask/failure-verdicts.ts";
import type { FailureRow, FailureSurvey } from "../../result/ask/failures.ts";
import { countText, durationText, wholeText } from "../../result/number-text.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import { FAILURE_OUTCOMES } from "../../result/text/failure-outcomes.ts";
import { roundedSecondsText, secondsRangeText } from "../../result/text/failure-text.ts";
import { listText } from "../../result/text/listed.ts";
import type { ReportTable, Tone } from "../../result/text/report-table.ts";

const REQUIRE_FALLBACK =
  "Nothing can take over, so these errors are expected. If the system must survive one of these failures, add its id to failures.survive.";

/** A row of a table for people, with the rows that are merged into it. */
export interface ShownRow extends FailureRow {
  readonly equals: readonly FailureRow[];
}

/** The rows of each verdict, the worst first. */
export const failureGroups = ({ rows }: FailureSurvey) =>
  groups(rows, ({ verdict }) => verdict).map(([verdict, all]) => ({
    verdict,
    ...FAILURE_OUTCOMES[verdict],
    advice: verdict === "no spare" ? REQUIRE_FALLBACK : undefined,
    count: all.length,
    isFolded: !needsAttention(verdict),
    rows: all
      .filter(({ equalTo }) => equalTo === undefined)
      .map((row): ShownRow => ({ ...row, equals: all.filter(({ equalTo }) => equalTo === row.id) })),
  }));

/** The rows that are neither met nor missed if their part stays broken. */
const openRows = (rows: readonly FailureRow[]): string[] =>
  rows.flatMap(({ id, lasting }) =>
    lasting?.state === "undecided" || lasting?.state === "overloaded" ? id : [],
  );

export function failuresHeadline({ rows, notRun, missedAnyway }: FailureSurvey): {
  headline: string;
  tone: Tone;
} {
  const count = rows.filter(({ verdict }) => needsAttention(verdict)).length;
  const isTested =
    rows.some(({ unused }) => unused === undefined) &&
    rows.every(({ untested }) => untested === undefined) &&
    openRows(rows).length === 0;
  return {
    headline: `${count} of ${rows.length} single failure${rows.length === 1 ? "" : "s"} need${count === 1 ? "s" : ""} attention${notRun.length > 0 ? `; ${notRun.length} more could not be run` : ""}.`,
    tone: count > 0 ? "bad" : notRun.length + missedAnyway.length > 0 || !isTested ? "warn" : "good",
  };
}

/** The rows that are not from the busiest minute, each with its start. */
export const otherStarts = ({ start, atMs, rows }: FailureSurvey): string[] =>
  rows.flatMap((row) => (row.atMs === atMs ? [] : `${row.id} (${timeOfDay(start, row.atMs)})`));

/** When the failures began, how long they lasted, and when budgets had to be met again. */
function termsOf({ start, atMs, seed, rows }: FailureSurvey): string[] {
  if (rows.length === 0) return [];
  const coarsest = max(rows, ({ k }) => k) ?? 1;
  const isOneScale = rows.every(({ k }) => k === coarsest);
  const lengths = secondsRangeText(rows.map(({ forMs }) => forMs));
  const delaysMs = rows.map(({ withinMs }) => withinMs);
  const delays = `${secondsRangeText(delaysMs)}${new Set(delaysMs).size > 1 ? ", depending on the component" : ""}`;
  return [
    `Each failure was simulated alone for ${lengths}, from the busiest minute (${timeOfDay(start, atMs)}, seed ${seed}). Budgets apply only after health checks and failovers have had time to act (${delays}).`,
    ...(coarsest === 1
      ? []
      : [
          `Counts are estimates: ${isOneScale ? "" : "at least "}1 in ${wholeText(coarsest)} requests was simulated.`,
        ]),
  ];
}

export const OTHER_PEAK = "Shown at another time, where the impact is larger";
export const MISSED_ANYWAY = "Budgets that are missed even without a failure";

/** The conditions of a survey, and the budgets about which its rows say nothing. */
export function surveyNotes(survey: FailureSurvey): string[] {
  const { rows, missedAnyway, notJudged } = survey;
  const others = otherStarts(survey);
  const open = openRows(rows);
  return [
    ...termsOf(survey),
    ...(others.length === 0 ? [] : [`${OTHER_PEAK}: ${listText(others, 5)}`]),
    ...groups(rows, ({ untested }) => untested).flatMap(([why, some]) =>
      why === undefined
        ? []
        : `Not fully tested: ${listText(
            some.map(({ id }) => id),
            5,
          )} (${why})`,
    ),
    ...(open.length === 0 ? [] : [`Undecided if the component is not repaired: ${listText(open, 5)}`]),
    ...(missedAnyway.length === 0 ? [] : [`${MISSED_ANYWAY}: ${missedAnyway.join(", ")}`]),
    ...(notJudged.length === 0 ? [] : [`Budgets that are not judged: ${notJudged.join(", ")}`]),
  ];
}

const STEPS_MAX = 6;

/** The kinds of requests that get a column: those with the largest unexpected losses, in the order of the file. */
export function shownSteps({ steps, rows }: Pick<FailureSurvey, "steps" | "rows">): string[] {
  const all = rows.flatMap((row) => row.steps);
  const excessOf = (name: string) =>
    max(all, ({ step, during, expected }) => (step === name ? during - expected : 0)) ?? 0;
  const worst = sort(steps, (name) => -excessOf(name)).slice(0, STEPS_MAX);
  return steps.filter((name) => worst.includes(name));
}

export const errorRateText = (share: number): string =>
  `${share < 0.001 ? "<0.1" : (100 * share).toFixed(share < 0.0995 ? 1 : 0)} %`;

export const failureCountText = (count: number): string =>
  count < 1e6 ? wholeText(Math.round(Number(count.toPrecision(3)))) : countText(count);

/** RTO and lost writes for the loss of each primary, campus and region; no rows without a named database, or a budget on those of sets. */
export function databaseTable(
  { rows }: FailureSurvey,
  nameOf: (row: FailureRow) => string,
): ReportTable<string> {
  const losses = ["database", "leader", "campus", "region"].flatMap((group) =>
    sort(
      rows.filter((row) => row.group === group && row.mode === "down"),
      ({ id }) => id,
    ),
  );
  return {
    caption: "Databases",
    columns: ["Failure", "Writes stop for (RTO)", "Lost writes", "Outcome"],
    rows: losses.flatMap((row) => {
      if (row.rtoMs === null) return [];
      const rto =
        row.rtoMs >= row.forMs ? `${roundedSecondsText(row.rtoMs)} (until repair)` : durationText(row.rtoMs);
      return [[nameOf(row), rto, failureCountText(row.lostWrites), FAILURE_OUTCOMES[row.verdict].heading]];
    }),
  };
}

export const notRunTable = ({ notRun }: FailureSurvey): ReportTable<string> => ({
  caption: "Not run",
  columns: ["Failure", "Reason"],
  rows: notRun.map(({ id, why }) => [id, why]),
});
