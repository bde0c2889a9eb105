import type { AskResult } from "../../../result/ask/asked.ts";
import { conditionText } from "../../changes/condition.ts";
import type { RecoveryLimits, RecoverySearch } from "./find-recovery-limit.ts";
import { lengthsOf } from "./recovery-limit.ts";

type RecoveryData = NonNullable<AskResult["edge"]>;

/** Whether the system recovers from the disturbance at the duration that the scenario gives it; null if that is not sure. */
export function recoversAsWritten(search: RecoverySearch): boolean | null {
  if (search.kind === "overload") return false;
  const { below, above, isBelowSure, isAboveSure } = search.limit;
  const { lastsMs } = search.disturbance;
  if (below !== null && lastsMs <= below) return isBelowSure && !search.blockedRun ? true : null;
  return above !== null && lastsMs >= above && isAboveSure ? false : null;
}

/** @param check a command that tests the limit in CI */
export function recoveryData(search: RecoverySearch, check: string | null): RecoveryData {
  const { disturbance, words, isAssumed, currentRps, k } = search;
  const { shortest, longest } = lengthsOf(disturbance);
  const trouble: RecoveryData["trouble"] = {
    one: words.one,
    happens: words.happens,
    kind: disturbance.kind,
    lastsMs: disturbance.lastsMs,
    isBack: recoversAsWritten(search),
  };
  if (isAssumed) trouble.isAssumed = true;
  const subject = { trouble, ownRps: currentRps, k, shortestMs: shortest, longestMs: longest };
  if (search.kind === "limits") return { ...subject, ...limitsData(search, longest), check };
  const safe = { holds: null, fails: null };
  return { ...subject, well: search.healthyLoad, safe, backAfterMs: null, points: [], remedies: [], check };
}

/** The data without any limit, for a system that stays down in the scenario's own run. */
export function staysDownData(search: RecoverySearch): RecoveryData {
  const { points: _, trouble, ...rest } = recoveryData(search, null);
  const safe = { holds: null, fails: null };
  return {
    ...rest,
    trouble: { ...trouble, isBack: false },
    points: [],
    safe,
    backAfterMs: null,
    remedies: [],
  };
}

function limitsData({ limit, budgetLimit, safeLoad, blockedRun, fixes }: RecoveryLimits, longestMs: number) {
  const always = limit.isBelowSure && !blockedRun ? limit.below : null;
  const never = limit.isAboveSure ? limit.above : null;
  const missedBudgets = budgetLimit.missed?.outcome.goalsThatAre("missed") ?? [];
  return {
    well: { holds: 1, fails: null },
    safe: safeLoad.boundary,
    backAfterMs: limit.backAfterMs,
    points: [{ load: 1, holds: limit.holds, fails: limit.fails, always, never }],
    goal: {
      keptMs: budgetLimit.kept?.ms ?? null,
      missedMs: budgetLimit.missed?.ms ?? null,
      runMs: budgetLimit.runMs,
      isSure: budgetLimit.missed === undefined || missedBudgets.length > 0,
      missed: missedBudgets,
    },
    remedies: fixes.advised.map(({ what, condition, overrides, isFree, cost, recoversMs }) => ({
      ...(condition ? { what, condition: conditionText(condition) } : { what }),
      set: [...overrides],
      isFree,
      cost: cost ?? null,
      well: { holds: 1, fails: null },
      safe: { holds: recoversMs === longestMs ? 1 : null, fails: null },
      points: [{ load: 1, holds: recoversMs, fails: null }],
    })),
  };
}
