import { extent, groups } from "d3-array";
import { latencyLimits } from "../../result/derived/people-of.ts";
import { isClearlyMore, isRoughCount, ROUGH_MARK } from "../../result/derived/significance.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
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
import { countIn } from "./cells.ts";
import { slowLabel, WAITED_LABEL } from "./impact.ts";
import type { Trial } from "./trials.ts";
import { type GoalState, STATE_WORDS, stateOf } from "./verdict.ts";

/** A terminal shows the rows that differ. If they are more, it keeps only the goals that change, the totals, and the counts that rise. */
const ROWS_MAX = 14;

/**
 * The rows of the table "What if". Its first column is the run itself, and each further column is a *trial*: the runs without a cause, or with
 * a fix. It has every goal and every count that is not 0 in all columns. Rows that tell nothing new are marked as details.
 */
export function rowsOf(result: Result, trials: readonly Trial[]): Row[] {
  if (trials.length === 0) return [];
  const rows = [...goalRows(result, trials), ...countRows(result, trials), ...seedRows(result, trials)];
  const shownCells = ({ cells }: Row) => cells.filter((_, column) => !trials[column - 1]?.column.isDetail);
  const differs = (row: Row) =>
    !isRunsRow(row) && new Set(shownCells(row).map(({ text }) => cellText(text))).size > 1;
  // An indented row needs the row above it.
  const parentOf = (row: Row) => rows.slice(0, rows.indexOf(row) + 1).findLast((other) => !isSubRow(other));
  const candidates = new Set(rows.filter(differs).flatMap((row) => [row, parentOf(row)]));
  const hasRoomForAll = candidates.size <= ROWS_MAX;
  const isShown = (row: Row): boolean => {
    const parent = parentOf(row);
    if (parent !== row && parent?.kind === "goal") return isShown(parent);
    if (!candidates.has(row)) return false;
    if (row.kind === "goal") return differs(row) || (hasRoomForAll && row.cells[0]?.state !== "met");
    const isTotal = row.about === undefined;
    return hasRoomForAll || isTotal || shownCells(row).some(({ isMore }) => isMore);
  };
  return rows.map((row) => ({ ...row, isDetail: !isShown(row) }));
}

/** Whether a row says how many runs gave the verdicts of a budget. */
const isRunsRow = ({ kind, about }: Row): boolean => kind === "seeds" && about !== undefined;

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
  const { quantile, answers } = budgetOf(result, goal) ?? {};
  if (isOn(goal, "response time") && typeof quantile === "number") return `${quantileText(quantile)} latency`;
  if (isOn(goal, "message age", "peak")) return "queue lag";
  if (isOn(goal, "replica lag")) return "replica lag";
  if (!isOn(goal, "responses", "share")) return "result";
  return answers === "full" ? "complete responses" : "availability";
}

const goalRows = (result: Result, trials: readonly Trial[]): Row[] =>
  (result.goals ?? []).flatMap((goal) => rowsOfGoal(result, trials, goal));

/** A goal's verdicts and, as far as they are known, the number of runs behind them and the values of its metric. */
function rowsOfGoal(result: Result, trials: readonly Trial[], goal: Goal): Row[] {
  const { id: about } = goal;
  const verdicts = [unchangedGoalCell(result, goal), ...trials.map((trial) => goalCell(result, trial, goal))];
  const rows: Row[] = [{ kind: "goal", about, label: `budget “${about}”`, cells: verdicts }];
  if (verdicts.some(({ seeds }) => seeds)) {
    const cells = verdicts.map((cell) => ({
      text: `${runsText(cell) ?? "-"}${isMixed(cell) ? " miss" : ""}`,
    }));
    rows.push({ kind: "seeds", about, label: "runs with this verdict", cells });
  }
  const values = trials.map((trial) =>
    isMoot(result, trial, goal) ? null : (trial.evidence?.goals[about]?.value ?? null),
  );
  if (values.some((value) => value !== null)) {
    const label = `${metricLabel(result, goal)}, must be ${needsText(goal)}`;
    const cells = [goal.value, ...values].map((value) =>
      value === null ? { text: "-" } : { text: goalFigure(goal, value), value },
    );
    rows.push({ kind: "figure", about, label, cells });
  }
  return rows;
}

/** Without goals, no other cell says how many seeds were tried. */
function seedRows({ goals, search }: Result, trials: readonly Trial[]): Row[] {
  if (goals?.length || search?.unchanged === undefined) return [];
  const cells = [search.unchanged, ...trials.map(({ evidence }) => evidence)].map((evidence) =>
    evidence ? { text: String(evidence.seeds), value: evidence.seeds } : { text: "-" },
  );
  return [{ kind: "seeds", label: "runs (different seeds)", cells }];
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
function seedsCell(result: Result, goal: Goal, verdicts: GoalEvidence, isMissed: boolean): Cell {
  const narrowMisses = isMissed ? (verdicts.narrowlyMissed ?? 0) : 0;
  const seeds = {
    met: verdicts.met,
    missed: verdicts.missed + narrowMisses,
    undecided: verdicts.undecided - narrowMisses,
  };
  const isMetByFirstSeed = verdicts.state === "met";
  if (seeds.missed > 0) return { ...stateCell(isMetByFirstSeed ? "undecided" : "missed"), seeds };
  const isMet = isMetDespiteDoubts(result, goal) ? isMetByFirstSeed : seeds.undecided <= 0;
  return { ...stateCell(isMet ? "met" : "undecided"), seeds };
}

function unchangedGoalCell(result: Result, goal: Goal): Cell {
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
  const seeds = trial.evidence?.goals[goal.id];
  if (seeds === undefined) return stateCell("unknown");
  const decided = seeds.met + seeds.missed;
  if (decided + seeds.undecided === 0) return stateCell(seeds.state);
  return seeds.value === null && decided === 0
    ? stateCell("unknown")
    : seedsCell(result, goal, seeds, seeds.state === "missed");
}

/** The heading of a row of counts, and how to read its count from a run. */
interface Measure extends Pick<Row, "kind" | "about" | "label"> {
  readonly countOf: (account: Account) => SourcedNumber | undefined;
}

/** Rows that count no impact. They are shown if the runs differ by this factor. */
const NEUTRAL = { kinds: ["sent", "kept"], apart: 1.05 };

/** Begins a count that is higher than in the run itself. */
export const MORE_MARK = "▲ ";

function countRows(result: Result, trials: readonly Trial[]): Row[] {
  const unchanged = { ...ownAccount(result), degraded: sumAt(result, "totals", "*", "answered", "degraded") };
  const accounts = [unchanged, ...trials.map(({ account }) => account)];
  return [...requestMeasures(result), ...messageMeasures(result)]
    .map((measure) => {
      const { countOf: _, ...heading } = measure;
      return { ...heading, cells: accounts.map((account) => countCell(measure, account, unchanged)) };
    })
    .filter(({ kind, cells }) => {
      const [least = 0, most = 0] = extent(cells, ({ value }) => value);
      return isImpact(kind) ? most > 0 : most > NEUTRAL.apart * least;
    });
}

const isImpact = (kind: Row["kind"]): boolean => !NEUTRAL.kinds.includes(kind);

function countCell({ kind, countOf }: Measure, account: Account, unchanged: Account): Cell {
  const count = countOf(account);
  if (count === undefined) return { text: "-" };
  const { value } = count;
  const before = countOf(unchanged)?.value ?? 0;
  const hasRisen = before === 0 ? value > 0 : isClearlyMore(value, before, account.k);
  const isMore = isImpact(kind) && hasRisen;
  // A count from a run at another scale is an estimate. It is marked as rough, unless `countIn` does that anyway.
  const needsMark = account.k !== unchanged.k && !isRoughCount(value, account.k);
  const text = msg`${isMore ? MORE_MARK : ""}${needsMark ? ROUGH_MARK : ""}${countIn({ scale: account }, count)}`;
  return { text, value, isMore };
}

function requestMeasures(result: Result): Measure[] {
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

function messageMeasures(result: Result): Measure[] {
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
