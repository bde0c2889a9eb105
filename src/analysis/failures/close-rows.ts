/** The rows of a gate that a chosen scale does not decide. `check/close-verdict.ts` has the rule for budgets. */
import type { BudgetValue } from "../../result/ask/failures.ts";
import { isNearLimit, shareOfLimit } from "../../result/figures/near-limit.ts";
import type { GateVerdict } from "../../result/schema/gate-verdict.ts";
import type { Verdict } from "../check/check-report.ts";
import { CLEAR_MISS_FACTOR } from "../check/close-verdict.ts";
import type { Gate } from "./gate.ts";
import type { GateRow } from "./gate-row.ts";

/**
 * The rows that are near a limit, on either side of it.
 *
 * @param budgets the verdicts of the check, which the failures may provoke
 */
export function closeRows(gate: Gate, budgets: readonly Verdict[]): GateRow[] {
  const provoking = budgets.flatMap((budget) =>
    gate
      .provoking(budget.id)
      .filter(({ readings }) => readings.some(({ value }) => isNarrow({ ...budget, value })))
      .map(({ id }) => id),
  );
  return gate.rows.filter(
    (row) => provoking.includes(row.entry.failure.id) || isClose(row, gate.verdictOf(row)),
  );
}

function isClose({ entry, seen }: GateRow, judged: GateVerdict): boolean {
  if (judged.verdict === "no data") return false;
  // Chance has decided between the seeds.
  if (judged.verdict === "undecided") return judged.misses > 0;
  const values = seen.flatMap(({ budgets, lasting }) => [...budgets, ...(lasting?.budgets ?? [])]);
  if (judged.verdict === "fail") return isNarrowMiss(entry, judged, values);
  if (judged.accepted?.isNeeded) return isNearAccepted(judged, judged.accepted);
  // A failure that only has to be contained may miss budgets while it lasts.
  if (entry.rule === "contain") return false;
  return values.some(isNearOrBeyond);
}

type Reading = Pick<BudgetValue, "value" | "unit" | "max" | "min">;

const isNearOrBeyond = (reading: Reading): boolean =>
  reading.value !== null && isNearLimit(reading.value, reading);

const isFarBeyond = (reading: Reading): boolean =>
  reading.value !== null && shareOfLimit(reading.value, reading) >= CLEAR_MISS_FACTOR;

const isNarrow = (reading: Reading): boolean => isNearOrBeyond(reading) && !isFarBeyond(reading);

function isNarrowMiss(
  { rule, accepted }: GateRow["entry"],
  { loss }: GateVerdict,
  values: readonly Reading[],
): boolean {
  if (accepted !== undefined) return isNarrow({ value: loss, unit: "share", max: accepted.upTo, min: null });
  return rule === "survive" && values.some(isNarrow) && !values.some(isFarBeyond);
}

function isNearAccepted(
  { loss, lostRecords }: GateVerdict,
  accepted: NonNullable<GateVerdict["accepted"]>,
): boolean {
  const isLossNear =
    accepted.upTo < 1 && isNearLimit(loss ?? 0, { unit: "share", max: accepted.upTo, min: null });
  return isLossNear || isNearLimit(lostRecords ?? 0, { unit: "count", max: accepted.lostRecords, min: null });
}
