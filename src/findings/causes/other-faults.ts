import { min, sum } from "d3-array";
import { REPORTED_MIN, windowsOf } from "../../result/derived/loss-windows.ts";
import type { Result } from "../../result/result.ts";
import type { FaultGroup } from "../first-screen/fault-groups.ts";
import { ownAccount, rerunAndUnchangedCounts } from "../run/accounts.ts";
import { hasRetries } from "../run/caveat.ts";
import { gainWithOtherSeed, savedBy } from "../run/comparison.ts";
import type { Finding } from "../run/finding.ts";
import { estimatedImpact } from "../run/impact-at-time.ts";
import { LEAD_MS, lastingOutageOf } from "../run/outage.ts";
import { faultName } from "./fault-names.ts";
import { ENOUGH, JOINT_SAVING_SHARE, stillMissed, type Tried } from "./tried.ts";

/** Faults without which the impact is as large. Several may have an impact only together, so a single rerun has to leave out all of them. */
export function harmless(
  result: Result,
  tried: readonly Tried[],
  unblamed: readonly FaultGroup[],
): Finding[] {
  const proof = tried.find(
    (run) =>
      run.comparison.effect === "none" &&
      run.goals.length === 0 &&
      unblamed.every((group) => run.groups.includes(group)),
  );
  if (unblamed.length === 0 || proof === undefined || savesFewMessages(result, proof)) return [];
  const { before, after } = proof.comparison;
  const what = proof.leftOut ?? proof.rerun.what;
  // Few losses are within chance even if all of them vanish.
  const isSame = after.value >= (1 - ENOUGH) * before.value;
  const missed = isSame && before.value > 0 ? [] : stillMissed(result, proof.rerun);
  // Without lost requests, their count says nothing about a goal that is not met.
  const isUnproven = before.value === 0 && result.goals?.some(({ isKept }) => isKept !== true) === true;
  if ((!isSame || isUnproven) && missed.length === 0) return [];
  if (missed.length === 0 && isSavedAtItsTime(result, unblamed, savedBy(proof.comparison))) return [];
  const otherSeed = gainWithOtherSeed(result, proof.at, proof.comparison);
  if (!proof.rerun.others?.length && mayHaveTriggered(result, unblamed)) return [];
  return [
    {
      question: "why",
      kind: "harmless",
      weight: 0,
      without: proof.comparison,
      ...(otherSeed && { otherSeed }),
      isDuringOutage: isDownBefore(result, min(unblamed, ({ atMs }) => atMs) ?? 0),
      // The words of a rerun also name changes that are no faults.
      what: what === undefined ? proof.groups.map((group) => faultName(result, group)) : [[{ name: what }]],
      faults: unblamed.flatMap(({ places }) => places),
    },
  ];
}

function isDownBefore(result: Result, atMs: number): boolean {
  const { lost = 0, answered = 0 } = windowsOf(result).findLast(({ toMs }) => toMs <= atMs) ?? {};
  return lost >= REPORTED_MIN * result.scale.k && lost > answered;
}

/** Whether a run ends most missing or repeated messages. These may be too few to prove a cause, but they acquit no fault either. */
function savesFewMessages(result: Result, { at }: Tried): boolean {
  const before = ownAccount(result);
  const after = rerunAndUnchangedCounts(result, at)?.after;
  return (["missing", "twice"] as const).some(
    (impactKind) =>
      (after?.[impactKind]?.value ?? 0) + result.scale.k <
      JOINT_SAVING_SHARE * (before[impactKind]?.value ?? 0),
  );
}

/** Retries that begin a lasting outage do so within this time after a fault [ms]. */
const TRIGGER_MS = 30_000;

/** Whether a lasting outage with retries began just after one of these faults. A single run without it may have collapsed by chance. */
function mayHaveTriggered(result: Result, groups: readonly FaultGroup[]): boolean {
  const beganMs = hasRetries(result) ? lastingOutageOf(result)?.fromMs : undefined;
  return groups.some(
    ({ atMs }) => beganMs !== undefined && atMs <= beganMs + LEAD_MS && beganMs < atMs + TRIGGER_MS,
  );
}

/** A difference that chance could explain is no chance if about as many requests were lost at the time of the faults. */
function isSavedAtItsTime(result: Result, groups: readonly FaultGroup[], saved: number): boolean {
  const lost = sum(groups, (group) => estimatedImpact(result, group, "unanswered"));
  return lost >= REPORTED_MIN * result.scale.k && 2 * saved >= lost;
}
