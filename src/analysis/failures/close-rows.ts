/** The rows of a gate that a chosen scale does not decide. `check/close-verdict.ts` has the rule for budgets. */
import type { BudgetValue } from "../../result/ask/failures.ts";
import { isNearLimit } from "../../result/figures/near-limit.ts";
import type { GateVerdict } from "../../result/schema/gate-verdict.ts";
import type { Verdict } from "../check/check-report.ts";
import type { Gate } from "./gate.ts";
import type { GateRow } from "./gate-row.ts";

/**
 * The rows that do not pass, or only narrowly.
 *
 * @param budgets the verdicts of the check, which the failures may provoke
 */
export function closeRows(gate: Gate, budgets: readonly Verdict[]): GateRow[] {
  const provoking = budgets.flatMap((budget) =>
    gate
      .provoking(budget.id)
      .filter(({ readings }) => readings.some(({ value, isKept }) => !isKept || isNearLimit(value, budget)))
      .map(({ id }) => id),
  );
  return gate.rows.filter(
    (row) => provoking.includes(row.entry.failure.id) || isClose(row, gate.verdictOf(row)),
  );
}

function isClose({ entry, seen }: GateRow, judged: GateVerdict): boolean {
  if (judged.verdict !== "pass") return true;
  if (judged.accepted?.isNeeded) return isNearAccepted(judged, judged.accepted);
  // A failure that only has to be contained may miss budgets while it lasts.
  if (entry.rule === "contain") return false;
  return seen
    .flatMap(({ budgets = [], lasting }) => [...budgets, ...(lasting?.budgets ?? [])])
    .some(isNarrow);
}

const isNarrow = (budget: BudgetValue): boolean => budget.value !== null && isNearLimit(budget.value, budget);

function isNearAccepted(
  { loss, lostRecords }: GateVerdict,
  accepted: NonNullable<GateVerdict["accepted"]>,
): boolean {
  const isLossNear =
    accepted.upTo < 1 && isNearLimit(loss ?? 0, { unit: "share", max: accepted.upTo, min: null });
  return isLossNear || isNearLimit(lostRecords ?? 0, { unit: "count", max: accepted.lostRecords, min: null });
}
