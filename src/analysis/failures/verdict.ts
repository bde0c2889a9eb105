import { max, sort } from "d3-array";
import { FAILURE_VERDICTS, type FailureVerdict, needsAttention } from "../../result/ask/failure-verdicts.ts";
import {
  type FailureRow,
  isAffectedBystander,
  judgedGoals,
  NOTABLE_LOSS,
} from "../../result/ask/failures.ts";
import type { Survival } from "../experiment/survival.ts";
import type { Effects } from "./effects.ts";

type Judged = Effects & Pick<FailureRow, "unused" | "recovery">;

/** A part without a spare may lose this much more than its share. */
export const EXCESS_MAX = 0.1;

/** The largest lost share of a kind of request. */
export const worstLoss = (
  { steps }: Pick<FailureRow, "steps">,
  window: "during" | "settled" | "after" = "during",
): number => max(steps, (step) => step[window]) ?? 0;

/** The largest loss among requests that would not have gone to the component, as a share of their request type. */
export const excessOf = ({ steps }: Pick<FailureRow, "steps">): number =>
  Math.max(0, ...steps.map(({ during, expected, outside }) => outside ?? during - expected));

/** Where the run has not counted who needed the component, errors have spread only if they are far above its share. */
const exceedsShare = ({ during, expected, avoidable }: FailureRow["steps"][number]): boolean =>
  avoidable === undefined && during - expected >= EXCESS_MAX;

/** Whether the impact is still there at the end of the run. */
export const outlastsRun = (row: Effects): boolean =>
  worstLoss(row, "after") >= NOTABLE_LOSS || row.data.missing > 0;

const isAffected = (row: Effects): boolean =>
  worstLoss(row) + worstLoss(row, "settled") > 0 || Object.values(row.missed).flat().length > 0;

/** The first rule that fits is the verdict. */
const RULES: Readonly<Record<FailureVerdict, (row: Judged) => boolean>> = {
  "stays down": (row) => outlastsRun(row) && row.recovery?.how !== "back",
  "loses data": ({ data, missed }) => data.lost > 0 || missed.data.length > 0,
  spreads: (row) =>
    row.steps.some(isAffectedBystander) ||
    row.lostOutside >= NOTABLE_LOSS ||
    (!row.hasSpare && row.steps.some(exceedsShare)),
  "spare fails": ({ steps, hasSpare, missed }) =>
    steps.some(({ avoidable, settled }) => (avoidable ?? (hasSpare ? settled : 0)) >= NOTABLE_LOSS) ||
    (hasSpare && missed.settled.length > 0),
  "short gap": (row) =>
    worstLoss(row) > 0 && worstLoss(row, "settled") === 0 && row.missed.settled.length === 0,
  "no spare": (row) => !row.hasSpare && isAffected(row),
  degrades: (row) =>
    isAffected(row) ||
    row.lossesEndMs !== 0 ||
    Object.values(row.data).some((count) => count > 0) ||
    row.steps.some(({ degraded, slowP99Ms }) => degraded >= NOTABLE_LOSS || slowP99Ms !== null),
  "no harm": ({ unused }) => unused === undefined,
  "not in use": () => true,
};

export const verdictOf = (row: Judged): FailureVerdict =>
  FAILURE_VERDICTS.find((verdict) => RULES[verdict](row)) ?? "not in use";

/** Whether requests that did not need the part fail, because its load has overloaded the servers that they use. */
export const overloadsOthers = ({ verdict, overloaded }: FailureRow): boolean =>
  verdict === "spare fails" && overloaded !== undefined;

/** Whether only requests that need the part suffer, and only until it is repaired. */
export const isContained = (row: FailureRow): boolean =>
  FAILURE_VERDICTS.indexOf(row.verdict) > FAILURE_VERDICTS.indexOf("spreads") &&
  row.missed.after.length === 0 &&
  !overloadsOthers(row);

/** Whether the failure is contained, and all goals are met again while the part is still broken. */
export const isSurvived = (row: FailureRow): boolean =>
  isContained(row) &&
  row.verdict !== "spare fails" &&
  row.missed.settled.length === 0 &&
  row.lasting?.state !== "missed";

/** A row with the run in which its part stays broken. A miss there decides the verdict, unless the repaired run was worse. */
export function withSurvival(
  row: FailureRow,
  { state, isMissing, goals, why, loss, lostRecords, budgets, experiment, flags }: Survival,
  commandOf: (flags: readonly string[]) => string,
): FailureRow {
  const { atMs, forMs } = experiment.timing;
  const run = { atMs, forMs, loss, lostRecords, budgets: [...budgets], command: commandOf(flags()) };
  const lasting = { state, goals: [...goals], ...(why && { why }), ...run };
  if (state === "untested")
    return {
      ...row,
      lasting,
      untested: row.untested ?? (isMissing ? `the longer run without a repair has no result: ${why}` : why),
      ...(isMissing && { lacksRun: true }),
    };
  if (state !== "missed" || needsAttention(row.verdict)) return { ...row, lasting };
  return { ...row, lasting, verdict: row.hasSpare ? "spare fails" : "no spare" };
}

/** A row in which a goal on lost writes takes the place of the rule that none may be lost. */
export function withoutLimitedLoss(row: FailureRow): FailureRow {
  if (row.limitedWrites === undefined || row.missed.data.length > 0) return row;
  const rest = { ...row, data: { ...row.data, lost: Math.max(0, row.data.lost - row.limitedWrites) } };
  return { ...rest, verdict: verdictOf(rest) };
}

/** The worst of the rows that a failure has at different times. */
export const worstRow = (rows: readonly FailureRow[]): FailureRow =>
  sort(
    rows,
    (row) => Number(isContained(row)) + Number(isSurvived(row)),
    (row) => Number(isSurvived(row) && worstLoss(row, "settled") < NOTABLE_LOSS),
    (row) => Number(isSurvived(row) && judgedGoals(row.undecided).length === 0),
    ({ verdict }) => FAILURE_VERDICTS.indexOf(verdict),
    (row) => -worstLoss(row),
  )[0] as FailureRow;

/** Sorts by verdict, then by the loss beyond the expected share. Slow servers come last, because the chosen factor decides their impact. */
export function ranked(rows: readonly FailureRow[]): FailureRow[] {
  const shown: FailureRow[] = [];
  return sort(
    rows,
    ({ verdict }) => FAILURE_VERDICTS.indexOf(verdict),
    ({ group, mode }) => Number(group === "server" && mode === "slow"),
    (row) => -excessOf(row),
  ).map((row) => {
    const equal = shown.find((earlier) => areEqual(earlier, row));
    if (equal === undefined) shown.push(row);
    return equal === undefined ? row : { ...row, equalTo: equal.id };
  });
}

/** Groups whose parts do the same job. Two services with equal figures are still two findings. */
const INTERCHANGEABLE = ["carrier", "campus", "region", "line", "set", "leader", "cell"];

/** Whether two rows are the same run, or the same failure of two such parts with nearly the same figures. */
function areEqual(a: FailureRow, b: FailureRow): boolean {
  if (a.verdict === b.verdict && a.set.join() === b.set.join()) return true;
  const kindOf = ({ verdict, group, mode, missed, unused, lasting }: FailureRow) =>
    [verdict, group, mode, judgedGoals(missed), unused, lasting?.state, lasting?.goals].join();
  const isNear = (x: number, y: number, slack: number) => Math.abs(x - y) <= slack + 0.1 * Math.max(x, y);
  return (
    INTERCHANGEABLE.includes(a.group) &&
    a.atMs === b.atMs &&
    kindOf(a) === kindOf(b) &&
    a.steps.every(({ during }, i) => isNear(during, b.steps[i]?.during ?? 0, NOTABLE_LOSS)) &&
    isNear(a.data.lost, b.data.lost, 0) &&
    isNear(a.rtoMs ?? 0, b.rtoMs ?? 0, 1000)
  );
}
