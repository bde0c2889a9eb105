import { min, sum } from "d3-array";
import { REPORTED_MIN, windowsOf } from "../../result/derived/loss-windows.ts";
import type { Result } from "../../result/result.ts";
import type { FaultGroup } from "../first-screen/fault-groups.ts";
import { ownAccount, rerunAndUnchangedCounts } from "../run/accounts.ts";
import { hasRetries } from "../run/caveat.ts";
import { gainWithOtherSeed } from "../run/comparison.ts";
import type { Finding, FindingOf } from "../run/finding.ts";
import { estimatedImpact } from "../run/impact-at-time.ts";
import { savedBy } from "../run/main-change.ts";
import { LEAD_MS, lastingOutageOf } from "../run/outage.ts";
import { faultName } from "./fault-names.ts";
import { ENOUGH, JOINT_SAVING_SHARE, stillMissed, type Tried } from "./tried.ts";

/**
 * The finding that some faults did not matter, because the impact is as large without them. Several faults may have an impact only together,
 * so a single rerun has to leave out all of them.
 */
export function harmless(result: Result, tried: readonly Tried[], faults: readonly FaultGroup[]): Finding[] {
  if (faults.length === 0) return [];
  const proof = tried.find(
    ({ comparison, goals, groups: leftOutFaults }) =>
      comparison.effect === "none" &&
      goals.length === 0 &&
      faults.every((fault) => leftOutFaults.includes(fault)),
  );
  if (proof === undefined || !isConclusive(result, proof, faults)) return [];
  // The name of a rerun also covers changes that are no faults.
  const name = proof.leftOut ?? proof.rerun.what;
  const finding: FindingOf<"harmless"> = {
    question: "why",
    kind: "harmless",
    weight: 0,
    without: proof.comparison,
    isDuringOutage: isDownBefore(result, min(faults, ({ atMs }) => atMs) ?? 0),
    what: name === undefined ? proof.groups.map((fault) => faultName(result, fault)) : [[{ name }]],
    faults: faults.flatMap(({ places }) => places),
  };
  const otherSeed = gainWithOtherSeed(result, proof.at, proof.comparison);
  return [otherSeed === undefined ? finding : { ...finding, otherSeed }];
}

/** "No clear effect" may also mean too little evidence. The rerun must keep about the same impact, or else still miss a goal. */
function isConclusive(result: Result, proof: Tried, faults: readonly FaultGroup[]): boolean {
  const { rerun, comparison } = proof;
  if (savesMostBadMessages(result, proof)) return false;
  const hasOtherSeeds = Boolean(rerun.others?.length);
  if (!hasOtherSeeds && mayHaveTriggered(result, faults)) return false;

  const missesGoal = stillMissed(result, rerun).length > 0;
  // A few errors are within chance even if all of them vanish.
  const keepsImpact = comparison.after.value >= (1 - ENOUGH) * comparison.before.value;
  if (!keepsImpact) return missesGoal;
  if (comparison.before.value === 0) {
    if (missesGoal) return true;
    // Two counts of 0 say nothing about a goal that is not met.
    if (result.goals?.some(({ isKept: isMet }) => isMet !== true)) return false;
  }
  return !savesErrorsOfFaults(result, faults, savedBy(comparison));
}

function isDownBefore(result: Result, atMs: number): boolean {
  const { lost = 0, answered = 0 } = windowsOf(result).findLast(({ toMs }) => toMs <= atMs) ?? {};
  return lost >= REPORTED_MIN * result.scale.k && lost > answered;
}

/** Whether a rerun ends most missing or repeated messages. These may be too few to prove a cause, but then no fault is cleared either. */
function savesMostBadMessages(result: Result, { at: index }: Tried): boolean {
  const before = ownAccount(result);
  const after = rerunAndUnchangedCounts(result, index)?.after;
  return (["missing", "twice"] as const).some(
    (impactKind) =>
      (after?.[impactKind]?.value ?? 0) + result.scale.k <
      JOINT_SAVING_SHARE * (before[impactKind]?.value ?? 0),
  );
}

/** Retries that begin a lasting outage do so within this time after a fault [ms]. */
const TRIGGER_MS = 30_000;

/** Whether a lasting outage with retries began just after one of these faults. A single run without it may have collapsed by chance. */
function mayHaveTriggered(result: Result, faults: readonly FaultGroup[]): boolean {
  const outage = hasRetries(result) ? lastingOutageOf(result) : undefined;
  if (outage === undefined) return false;
  return faults.some(({ atMs }) => atMs <= outage.fromMs + LEAD_MS && outage.fromMs < atMs + TRIGGER_MS);
}

/** Whether a rerun saves at least half as many errors as occurred during the faults. Then even a small saving is no chance. */
function savesErrorsOfFaults(result: Result, faults: readonly FaultGroup[], saved: number): boolean {
  const errors = sum(faults, (fault) => estimatedImpact(result, fault, "unanswered"));
  return errors >= REPORTED_MIN * result.scale.k && saved >= errors / 2;
}
