import { sum } from "d3-array";
import { REPORTED_MIN } from "../../../result/derived/loss-windows.ts";
import { brokenGoals, reducedImpacts, type TrialOutcome } from "../../search/outcome.ts";

/** A switch is worth using if it reduces an impact by at least this share. */
export const WORTH = 0.2;

/** What a switch does to goals and users. */
export interface Effect {
  readonly does: "helps" | "harms" | "nothing";
  /** Missed goals that it meets, and met goals that it breaks. */
  readonly saved: readonly string[];
  readonly spoiled: readonly string[];
}

export const isHelp = (before: TrialOutcome, after: TrialOutcome): boolean =>
  effectOf(before, after).does === "helps";

export const isAsGood = (before: TrialOutcome, after: TrialOutcome): boolean =>
  before.goalsThatAre("kept").every((goal) => after.stateOf(goal) === "kept") &&
  reducedImpacts(after, before).length === 0;

/** The effect of a change on goals and users. Meeting goals by rejecting core requests or losing messages is a drawback. */
export function effectOf(before: TrialOutcome, after: TrialOutcome): Effect {
  const unmet = new Set([...before.goalsThatAre("missed"), ...before.missedInRun]);
  const saved = [...unmet].filter((goal) => after.stateOf(goal) === "kept");
  const spoiled = brokenGoals(before, after);
  const less = reducedImpacts(before, after, WORTH);
  const more = reducedImpacts(after, before);
  // A required goal is worth any number of warnings.
  const isRequired = (goal: string) => !before.isOnlyWarning(goal);
  const { length: cost } = saved.some(isRequired) ? spoiled.filter(isRequired) : spoiled;
  const isShedding = saved.length > 0 && cost === 0 && after.lostCore <= before.lostCore;
  const worsens =
    (more.includes("unanswered") && !isShedding) || cost > saved.length || after.losesMoreMessages(before);
  // Faster messages are no help if only goals on requests are missed.
  const isWanted = (impactKind: string) =>
    impactKind !== "late" ||
    unmet.size === 0 ||
    [...unmet].some((goal) => !before.isOf("availability", goal) && !before.isOf("latency", goal));
  const helps = saved.length > cost || less.some(isWanted) || savesOneKind(before, after);
  const does = worsens ? "harms" : helps ? "helps" : more.length > 0 ? "harms" : "nothing";
  return { does, saved, spoiled };
}

/** Whether the run with the seed at this index loses far more requests than another trial's run, or misses more goals without losing far fewer. */
export function faresWorse(one: TrialOutcome, other: TrialOutcome, run: number): boolean {
  const [lost, otherLost] = [one, other].map(({ replications }) => {
    const { people, lost: stoppedBy } = replications[run] ?? {};
    return people && stoppedBy === undefined ? sum(Object.values(people.unanswered)) : undefined;
  });
  if (lost === undefined || otherLost === undefined) return false;
  const isFarMore = (a: number, b: number) => a > (1 + WORTH) * b + REPORTED_MIN * one.trial.k;
  const missesMore = one.clearlyMissedIn(run).length > other.goalsMissedIn(run).length;
  return isFarMore(lost, otherLost) || (missesMore && !isFarMore(otherLost, lost));
}

/** The fault that a switch is for may hit a rare kind of requests, whose losses hardly show among all. */
const savesOneKind = (before: TrialOutcome, after: TrialOutcome): boolean =>
  Object.entries(before.peopleBySeed[0]?.unanswered ?? {}).some(
    ([step, lost]) =>
      lost - after.affectedCount("unanswered", step) >= Math.max(REPORTED_MIN * before.trial.k, lost / 2),
  );
