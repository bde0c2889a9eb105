import { FAILURE_VERDICTS } from "../ask/failure-verdicts.ts";
import type { GateVerdict } from "../schema/gate-verdict.ts";

export const HOW_TO_ACCEPT = "To accept this outcome (`as`) and error rate (`upTo`), add to failures.accept:";

/** The line of YAML that accepts a failure as its runs showed it; none if all runs tolerated the failure. */
export function acceptLines(row: GateVerdict): string[] {
  const { id, misses, loss, accepted } = row;
  const { outcome, lostRecords } = row.risk ?? row;
  if (misses === 0) return [];
  // The new entry replaces an earlier one, so it has to cover the runs that the earlier one accepts.
  const worst = FAILURE_VERDICTS.find((verdict) => verdict === outcome || verdict === accepted?.as);
  const percent = Math.min(100, Math.ceil(100 * (loss ?? 0)));
  const records = lostRecords ? `, lostRecords: ${Math.ceil(lostRecords)}` : "";
  return [`- {failure: ${id}, as: ${worst}, upTo: ${percent}%${records}, why: YOUR REASON}`];
}
