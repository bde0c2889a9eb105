import { errorsIn } from "../../result/derived/evidence.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import type { Result } from "../../result/result.ts";
import type { Cure } from "../../result/schema/fixes.ts";
import { sizesText } from "../sizes-text.ts";
import { type Comparison, compareFix, isRefuted, isUselessWithOtherSeed } from "./comparison.ts";
import type { Finding, FindingOf } from "./finding.ts";
import { savedBy } from "./main-change.ts";

/**
 * The fixes that are worth recommending. A search has rerun the scenario with each fix, and stored the outcomes in `result.cures`, best
 * first. Each is compared with the unchanged run, and left out if its gain is doubtful.
 */
export function remedies(result: Result): Finding[] {
  const fixes = result.cures ?? [];
  const findings: Finding[] = [];
  for (const [index, fix] of fixes.entries()) {
    // Findings are sorted by weight, so this keeps the order of the search.
    const weight = fixes.length - index;
    if (fix.standby !== undefined) {
      findings.push({ question: "help", kind: "standby", part: fix.standby, weight });
      continue;
    }
    const comparison = compareFix(result, index);
    const goals = goalsGainedBy(result, fix);
    if (comparison === undefined || !isWorthRecommending(result, fix, comparison, goals)) continue;
    const what = fix.what === undefined ? sizesText(fix.more) : [{ name: fix.what }];
    findings.push({ question: "help", kind: "remedy", weight, what, cure: fix, changed: comparison, goals });
  }
  return findings;
}

/** Ids of the goals that are met with a fix, if only narrowly or with some seeds, and not without it. */
function goalsGainedBy(result: Result, fix: Cure): string[] {
  const { goals, closeGoals = [], unconfirmedGoals = [] } = fix;
  const metWithFix = new Set([...goals, ...closeGoals, ...unconfirmedGoals]);
  return [...metWithFix].filter((id) => {
    const isMetWithoutFix = result.goals?.find((goal) => goal.id === id)?.isKept;
    // Searches add the goal "answered" by default. Readers know its name only if this run shows it as missed.
    if (id === "answered") return isMetWithoutFix === false;
    // The search uses several seeds, so it may list a goal that this run meets anyway.
    return isMetWithoutFix !== true;
  });
}

function isWorthRecommending(
  result: Result,
  fix: Cure,
  comparison: Comparison,
  gainedGoals: readonly string[],
): boolean {
  if (wasOnlyLucky(fix, comparison, gainedGoals)) return false;
  // A goal that all seeds meet is reason enough, even if the fix's other effects depend on chance.
  if (gainedGoals.some((id) => !comparison.unconfirmedGoals?.includes(id))) return true;
  if (comparison.effect !== "better") return false;
  if (isRefuted(comparison) || isUselessWithOtherSeed(comparison)) return false;
  if (gainedGoals.length > 0) return true;
  if (onlyMovesErrors(result, fix, comparison)) return false;
  // Next to a complete fix, nobody needs one that meets no goal and makes a missed latency goal worse.
  const worsensLatencyGoal = comparison.worse.some(({ limit }) => limit !== undefined);
  return !(worsensLatencyGoal && hasCompleteFix(result));
}

/** Whether most runs with the fix still miss the goals that it gained, and another seed keeps over half of the impact. */
function wasOnlyLucky(fix: Cure, comparison: Comparison, gainedGoals: readonly string[]): boolean {
  if (gainedGoals.length === 0) return false;
  const areMostlyMissed = gainedGoals.every((id) => fix.mostlyMissed?.goals.includes(id));
  const impactWithOtherSeed = comparison.doubt?.after.value ?? 0;
  return areMostlyMissed && impactWithOtherSeed > comparison.before.value / 2;
}

/** Whether a fix helps a single request type, and the other types lose over half of what that type gains. */
function onlyMovesErrors(result: Result, fix: Cure, comparison: Comparison): boolean {
  const helpsOneRequestType = comparison.only?.length === 1;
  const savedInTotal = unansweredRequests(result).value - errorsIn(fix);
  return helpsOneRequestType && savedInTotal < savedBy(comparison) / 2;
}

const hasCompleteFix = ({ cures = [] }: Result): boolean =>
  cures.some(({ goals, missed }) => goals.length > 0 && missed?.length === 0);

/** A warning against a change that operators might make. Undefined if it has no drawback in the run with the first seed. */
export function harmful(result: Result, change: Cure, hint?: string): FindingOf<"harmful"> | undefined {
  const comparison = compareFix({ ...result, cures: [change] }, 0);
  if (comparison === undefined) return undefined;
  // Here, `goals` lists the goals that the change causes to be missed.
  const { what = "", goals } = change;
  const hasDrawback = comparison.effect === "worse" || comparison.worse.length > 0 || goals.length > 0;
  if (!hasDrawback) return undefined;
  const finding: FindingOf<"harmful"> = {
    question: "help",
    kind: "harmful",
    cure: change,
    weight: 0,
    what: [{ name: what }],
    changed: comparison,
    goals,
    isTradeOff: comparison.effect === "better",
  };
  return hint === undefined ? finding : { ...finding, hint };
}
