import { extent, groups } from "d3-array";
import { latencyLimits } from "../../result/derived/people-of.ts";
import { isClearlyMore, isRoughCount, ROUGH_MARK } from "../../result/derived/significance.ts";
import type { Goal, Result } from "../../result/result.ts";
import type { Cell, Row } from "../../result/schema/form.ts";
import type { GoalEvidence } from "../../result/schema/trials.ts";
import { hasPackets, stepsOf, usedSteps } from "../../result/steps.ts";
import { figureText, limitText } from "../../result/text/figure-text.ts";
import { constant, minus, msg, plainText, type SourcedNumber, sumAt } from "../../result/text/message.ts";
import { quantileText } from "../../result/text/quantile-text.ts";
import { cellText } from "../../result/text/report-table.ts";
import { typeName } from "../../result/text/type-name.ts";
import { isMetByDefinition } from "../causes/tried.ts";
import { budgetOf } from "../first-screen/budget-words.ts";
import { type Account, ownAccount, sumOf } from "../run/accounts.ts";
import { countIn, present } from "./cells.ts";
import { slowLabel, WAITED_LABEL } from "./impact.ts";
import type { Trial } from "./trials.ts";
import { type GoalState, STATE_WORDS, stateOf } from "./verdict.ts";

/** A terminal shows the rows that differ. If they are more, it keeps only the goals that change, the totals, and the counts that rise. */
const ROWS_MAX = 14;

/** Every goal and every count of every run, so that no rule has to choose one. A row of zeros is left out. */
export function rowsOf(result: Result, trials: readonly Trial[]): Row[] {
  if (trials.length === 0) return [];
  const rows = [...goalRows(result, trials), ...countRows(result, trials), ...seedRows(result, trials)];
  const shownCells = ({ cells }: Row) => cells.filter((_, i) => !trials[i - 1]?.column.isDetail);
  const differs = (row: Row) =>
    !isRunsRow(row) && new Set(shownCells(row).map(({ text }) => cellText(text))).size > 1;
  // An indented row needs the row above it.
  const headOf = (row: Row) => rows.slice(0, rows.indexOf(row) + 1).findLast((other) => !isSubRow(other));
  const different = new Set(rows.filter(differs).flatMap((row) => [row, headOf(row)]));
  const isShort = different.size <= ROWS_MAX;
  const isNews = (row: Row): boolean => {
    const head = headOf(row);
    if (head !== row && head?.kind === "goal") return isNews(head);
    if (!different.has(row)) return false;
    if (row.kind === "goal") return differs(row) || (isShort && row.cells[0]?.state !== "met");
    return isShort || row.about === undefined || shownCells(row).some(({ isMore }) => isMore);
  };
  return rows.map((row) => ({ ...row, isDetail: !isNews(row) }));
}

/** Whether a row says how many runs gave the verdicts of a budget. */
export const isRunsRow = ({ kind, about }: Row): boolean => kind === "seeds" && about !== undefined;

/** Whether the first run of a cell meets its budget, and other seeds miss it. */
const isMixed = ({ state, seeds }: Cell): boolean => state === "undecided" && Boolean(seeds?.missed);

/** "7 of 20": the runs that gave a cell's verdict, or else those that missed, of all its runs. */
function runsText(cell: Cell): string | undefined {
  const { state, seeds } = cell;
  if (seeds === undefined || state === undefined || state === "unknown") return undefined;
  return `${seeds[isMixed(cell) ? "missed" : state]} of ${seeds.met + seeds.missed + seeds.undecided}`;
}

/** "MISSED in 7 of 20 runs" */
export function verdictInRuns(cell: Cell): string {
  const runs = runsText(cell);
  const verdict = isMixed(cell) ? "undecided: missed" : STATE_WORDS[cell.state ?? "unknown"];
  return runs === undefined ? verdict : `${verdict} in ${runs} runs`;
}

/** The name of a budget's metric, if it is short enough for a row. */
function metricLabel(result: Result, goal: Goal): string {
  const { figure, quantile, answers } = budgetOf(result, goal) ?? {};
  if (figure === "latency" && typeof quantile === "number") return `${quantileText(quantile)} latency`;
  if (figure === "queueAge") return "queue lag";
  if (figure === "lag") return "replica lag";
  if (figure !== "availability") return "result";
  return answers === "full" ? "complete responses" : figure;
}

const goalRows = (result: Result, trials: readonly Trial[]): Row[] =>
  (result.goals ?? []).flatMap((goal) => {
    const { id: about } = goal;
    const values = trials.map((trial) =>
      isMoot(result, trial, goal) ? null : (trial.evidence?.goals[about]?.value ?? null),
    );
    const cells = [ownGoalCell(result, goal), ...trials.map((trial) => goalCell(result, trial, goal))];
    return present<Row>([
      { kind: "goal", about, label: `budget “${about}”`, cells },
      cells.some(({ seeds }) => seeds) && {
        kind: "seeds",
        about,
        label: "runs with this verdict",
        cells: cells.map((cell) => ({ text: `${runsText(cell) ?? "-"}${isMixed(cell) ? " miss" : ""}` })),
      },
      values.some((value) => value !== null) && {
        kind: "figure",
        about,
        label: `${metricLabel(result, goal)}, must be ${needsText(goal)}`,
        cells: [goal.value, ...values].map((value) => ({
          text: goalFigure(goal, value),
          ...(value !== null && { value }),
        })),
      },
    ]);
  });

/** Without goals, no other cell says how many seeds were tried. */
function seedRows({ goals, search }: Result, trials: readonly Trial[]): Row[] {
  const all = [search?.unchanged, ...trials.map(({ evidence }) => evidence)];
  const cells = all.map((evidence) =>
    evidence ? { text: String(evidence.seeds), value: evidence.seeds } : { text: "-" },
  );
  return goals?.length || search === undefined
    ? []
    : [{ kind: "seeds", label: "runs (different seeds)", cells }];
}

export const goalFigure = ({ unit, min, max }: Goal, value: number | null): string =>
  value === null ? "-" : figureText(value, unit, min, max);

export const needsText = ({ max, min, unit }: Goal): string => limitText(max, min, unit, ["≥", "≤"]);

const stateCell = (state: GoalState): Cell => ({ state, text: STATE_WORDS[state] });

/** Whether the run's verdict on a goal is "met", although other seeds leave it undecided. No cell may then be stricter than that verdict. */
const isMetDespiteDoubts = (result: Result, goal: Goal): boolean =>
  stateOf(result, goal) === "met" && (result.search?.unchanged?.goals[goal.id]?.undecided ?? 0) > 0;

/**
 * The worst verdict of any seed, and how many seeds gave each verdict. Once a goal is missed, its narrow misses count, too. The metric below the
 * cell is that of the first seed, so a goal that only other seeds miss is undecided.
 */
function seedsCell(result: Result, goal: Goal, found: GoalEvidence, isMissed: boolean): Cell {
  const narrow = isMissed ? (found.narrowlyMissed ?? 0) : 0;
  const seeds = { met: found.met, missed: found.missed + narrow, undecided: found.undecided - narrow };
  const isOpen = isMetDespiteDoubts(result, goal) ? found.state !== "met" : seeds.undecided > 0;
  const ifMissed = found.state === "met" ? "undecided" : "missed";
  const state = seeds.missed > 0 ? ifMissed : isOpen ? "undecided" : "met";
  return { ...stateCell(state), seeds };
}

function ownGoalCell(result: Result, goal: Goal): Cell {
  const seeds = result.search?.unchanged?.goals[goal.id];
  if (seeds === undefined || goal.value === null) return stateCell(stateOf(result, goal));
  // Many narrow misses may have decided a goal that each seed leaves undecided.
  return seedsCell(result, goal, seeds, goal.isKept === false);
}

/** Whether a goal is about a fault that the trial leaves out, so that its figure proves nothing. */
const isMoot = (result: Result, trial: Trial, goal: Goal): boolean =>
  trial.kind === "rerun" &&
  !trial.record.missed.includes(goal.id) &&
  isMetByDefinition(result, goal, trial.record);

export function goalCell(result: Result, trial: Trial, goal: Goal): Cell {
  if (isMoot(result, trial, goal)) return stateCell("unknown");
  if (trial.evidence === undefined) return stateCell(olderState(trial, goal));
  const seeds = trial.evidence.goals[goal.id];
  return seeds === undefined || (seeds.value === null && seeds.met + seeds.missed === 0)
    ? stateCell("unknown")
    : seedsCell(result, goal, seeds, seeds.state === "missed");
}

/** Older results have only lists of goals, and none for a goal that the run itself leaves undecided. */
function olderState(trial: Trial, { id, isKept }: Goal): GoalState {
  if (trial.kind === "rejected") return "unknown";
  const { missed, closeGoals, others = [] } = trial.record;
  const has = (...lists: (readonly string[] | undefined)[]) => lists.some((list) => list?.includes(id));
  if (has(closeGoals)) return "undecided";
  if (has(missed)) return "missed";
  if (has(...others.map((other) => other.missed))) return "undecided";
  if (trial.kind === "rerun") return has(trial.record.onEdge) ? "undecided" : "met";
  const { goals, unconfirmedGoals, probablyMissed, missedByChance } = trial.record;
  if (has(unconfirmedGoals, probablyMissed, missedByChance?.goals)) return "undecided";
  return isKept || has(goals) ? "met" : "unknown";
}

interface Measure extends Pick<Row, "kind" | "about" | "label"> {
  readonly countOf: (account: Account) => SourcedNumber | undefined;
}

/** Rows that count no impact. They are shown if the runs differ by this factor. */
const NEUTRAL = { kinds: ["sent", "kept"], apart: 1.05 };

/** Begins a count that is higher than in the run itself. */
export const MORE_MARK = "▲ ";

function countRows(result: Result, trials: readonly Trial[]): Row[] {
  const own = { ...ownAccount(result), degraded: sumAt(result, "totals", "*", "answered", "degraded") };
  const accounts = [own, ...trials.map(({ account }) => account)];
  return [...ofRequests(result), ...ofMessages(result)].flatMap(({ countOf, ...row }) => {
    const isImpact = !NEUTRAL.kinds.includes(row.kind);
    const was = countOf(own)?.value ?? 0;
    const cells = accounts.map((account): Cell => {
      const count = countOf(account);
      if (count === undefined) return { text: "-" };
      const { value } = count;
      const isMore = isImpact && (was === 0 ? value > 0 : isClearlyMore(value, was, account.k));
      // A rough count has the mark already.
      const mark = account.k === own.k || isRoughCount(value, account.k) ? "" : ROUGH_MARK;
      const text = msg`${isMore ? MORE_MARK : ""}${mark}${countIn({ scale: account }, count)}`;
      return { text, value, isMore };
    });
    const [least = 0, most = 0] = extent(cells, ({ value }) => value);
    return most > (isImpact ? 0 : NEUTRAL.apart * least) ? { ...row, cells } : [];
  });
}

function ofRequests(result: Result): Measure[] {
  const steps = usedSteps(result);
  // Several goals may have the same limit.
  const limits = groups(
    latencyLimits(result),
    ({ step, limitMs, isAtServers }) => `${step} ${limitMs.value} ${isAtServers}`,
  ).flatMap(([, same]) => same.slice(0, 1));
  return [
    { kind: "sent", label: "requests sent", countOf: ({ asked }) => asked && sumOf(asked, stepsOf(result)) },
    {
      kind: "unanswered",
      label: "errors",
      countOf: ({ unanswered }) => sumOf(unanswered, stepsOf(result)),
    },
    ...(steps.length > 1 ? steps : []).map(
      (step): Measure => ({
        kind: "unanswered",
        about: step,
        label: `in ${typeName(step)} requests`,
        countOf: ({ unanswered }) => unanswered(step),
      }),
    ),
    ...limits.map(
      (limit): Measure => ({
        kind: "slow",
        about: limit.id,
        label: plainText(slowLabel(limit)),
        countOf: ({ tooSlow }) => tooSlow(limit.id),
      }),
    ),
    {
      kind: "waited",
      label: plainText(WAITED_LABEL),
      countOf: ({ waited }) => waited && sumOf(waited, stepsOf(result)),
    },
    { kind: "degraded", label: "responses degraded", countOf: ({ degraded }) => degraded },
    { kind: "lostWrites", label: "acknowledged writes lost", countOf: ({ lostWrites }) => lostWrites },
    { kind: "kept", label: "items sold", countOf: ({ kept }) => kept },
  ];
}

function ofMessages(result: Result): Measure[] {
  const inQueue = (about: string, name: string): Measure => ({
    kind: "lateOrMissing",
    about,
    label: `${name} late or unprocessed`,
    countOf: ({ lateIn }) => lateIn?.(about),
  });
  if (hasPackets(result)) return [inQueue("wallet", "payments")];
  const queues = Object.keys(result.books ?? {});
  const onlyLate = ({ late = constant(0), missing = constant(0) }: Account) =>
    late.value > missing.value ? minus(late, missing) : constant(0);
  return [
    { kind: "late", label: "messages late", countOf: onlyLate },
    { kind: "missing", label: "messages unprocessed", countOf: ({ missing = constant(0) }) => missing },
    ...(queues.length > 1 ? queues : []).map((queue) => inQueue(queue, `${queue}:`)),
    { kind: "twice", label: "messages processed twice", countOf: ({ twice = constant(0) }) => twice },
  ];
}

/** Whether a row is indented, because it belongs to a row above it. */
export const isSubRow = ({ kind, about }: Row): boolean =>
  kind === "figure" || ((kind === "unanswered" || kind === "seeds") && about !== undefined);
