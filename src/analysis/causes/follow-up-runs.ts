/** Runs that follow the stages of a search for causes, to explain what single suspects do not. Suspects are given by their indexes in `search.suspects`. */
import { least } from "d3-array";
import { REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../../result/derived/losses.ts";
import type { Suspect } from "../changes/suspects/suspects.ts";
import { SEEDS } from "../search/base-run.ts";
import { keptOrSpared, MOST_ANSWERED_GOAL, mainImpactKind } from "../search/halved-impact.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import type { CauseSearch, Without } from "./cause-search.ts";
import { type Causes, groupsOf, sameGroup } from "./causes.ts";
import { isAction, isAmplifier, isBurst, isFault, isSize } from "./suspect-stages.ts";
import { explainImpact, hidesSecondFault, smallestGroup, type Together } from "./together.ts";

/** With less traffic, any fault causes fewer errors. So a burst is a cause beside a fault only if at most this share of the impact is left without it. */
const LEFT_WITHOUT_BURST = 0.05;

type Group = readonly number[];

/**
 * If no goal depends on a fault or rule: the suspect without which most of the errors are avoided, confirmed at the scenario's own scale. Traffic,
 * timeouts and sizes are considered only if some goal has no cause.
 */
export async function suspectWithMostImpact(
  search: CauseSearch,
  causes: readonly Causes[],
  k: number,
): Promise<Group | undefined> {
  const isFaultOrRule = (index: number) => index < search.faults.length;
  const blamed = groupsOf(causes).flat();
  if (blamed.some(isFaultOrRule)) return undefined;
  const hasGoalWithoutCause = causes.some(({ ways }) => ways.length === 0);
  const candidates = [...search.suspects.keys()]
    .filter((index) => !blamed.includes(index) && (hasGoalWithoutCause || isFaultOrRule(index)))
    .map((index) => [index]);
  if (candidates.length === 0) return undefined;

  const [unchanged, ...outcomes] = (await search.runsWithout([[], ...candidates], k, 1)) as [
    TrialOutcome,
    ...TrialOutcome[],
  ];
  const helpfulRuns = outcomes
    .map((outcome, i) => ({ outcome, group: candidates[i] as Group }))
    .filter(({ outcome }) => avoidsMostImpact(unchanged, outcome));
  const best = least(helpfulRuns, ({ outcome }) => outcome.affectedCount("unanswered"));
  if (best === undefined) return undefined;
  const [confirmation] = (await search.runsWithout([best.group], search.trials.setup.window.k, SEEDS)) as [
    TrialOutcome,
  ];
  return avoidsMostImpact(search.own, confirmation) ? best.group : undefined;
}

const avoidsMostImpact = (unchanged: TrialOutcome, changed: TrialOutcome): boolean =>
  keptOrSpared(() => unchanged)(changed, MOST_ANSWERED_GOAL);

/**
 * A fault may have most of its impact only together with a burst, an operator's change, or an amplifier such as retries. This leaves out each of them
 * while the faults stay, and returns the runs in which most of the impact is gone. Their suspects are added to `search.suspects`.
 */
export async function withoutAmplifiers(search: CauseSearch, k: number): Promise<Without[]> {
  const { trials, own: unchanged } = search;
  const impact = mainImpactKind(unchanged);
  if (!unchanged.isShort || impact === undefined || unchanged.affectedCount(impact) < REPORTED_MIN * k)
    return [];
  const runs: Without[] = [];
  for (const suspect of possibleAmplifiers(search, impact)) {
    if (!search.isNew(suspect)) continue;
    const outcome = await trials.runIfAffordable({ overrides: suspect.overrides, k, seeds: 1 });
    if (outcome === undefined) continue;
    const shareMax = isBurst(suspect) ? LEFT_WITHOUT_BURST : LOSS_SHARES.most;
    const reducesImpact = outcome.affectedCount(impact) <= shareMax * unchanged.affectedCount(impact);
    const savesMessages =
      impact === "late" && outcome.totalOf("missing") < shareMax * unchanged.totalOf("missing");
    if (!reducesImpact && !savesMessages) continue;
    runs.push({ suspects: [search.suspects.length], outcome });
    search.suspects = [...search.suspects, suspect];
  }
  return runs;
}

/** Without a fault, only bursts are considered. Bursts and operators' changes are left out if the search has tried their kind, but amplifiers never are. */
function possibleAmplifiers(
  { suspects: tried, stages }: CauseSearch,
  impact: "unanswered" | "late",
): Suspect[] {
  let kinds = [isBurst];
  if (tried.some(isFault)) kinds = impact === "late" ? [isAmplifier] : [isBurst, isAction, isAmplifier];
  return kinds.flatMap((isOfKind) => {
    const ofKind = stages.flat().filter(isOfKind);
    return tried.some(isOfKind) ? ofKind.filter(isAmplifier) : ofKind;
  });
}

/** Several bursts that are each enough for most of the impact, if no single change explains it. */
export async function burstGroupsWithImpact(search: CauseSearch, k: number): Promise<readonly Group[]> {
  if (search.suspects.filter(isBurst).length < 2) return [];
  const runs = await withoutAlike(search, [isBurst], k);
  return runs.filter(({ helps }) => helps).map(({ suspects }) => suspects);
}

/**
 * If each of several suspects is enough for the impact, leaving out a single one changes nothing. So this leaves out all suspects of a kind together,
 * kind after kind until that helps. A kind is skipped if the runs without single suspects explain the impact.
 */
export async function withoutAlike(
  search: CauseSearch,
  kinds: readonly ((suspect: Suspect) => boolean)[],
  k: number,
): Promise<Together[]> {
  const singles = search.suspects.map((_, i) => [i]);
  const [unchanged, ...withoutOne] = (await search.runsWithout([[], ...singles], k, 1)) as [
    TrialOutcome,
    ...TrialOutcome[],
  ];
  const runs: Together[] = [];
  for (const isOfKind of kinds) {
    const group = [...search.suspects.keys()].filter((i) => isOfKind(search.suspects[i] as Suspect));
    if (group.length < 2) continue;
    // A larger size may avoid all errors, whatever caused the load. So it does not count as an explanation for other kinds.
    const explanations = withoutOne.filter(
      (_, i) => isOfKind === isSize || search.suspects[i]?.isMore !== true,
    );
    const withoutMember = withoutOne.filter((_, i) => group.includes(i));
    const mayHideFault = isOfKind === isFault && hidesSecondFault(unchanged, withoutMember, explanations);
    if (explainImpact(unchanged, explanations) && !mayHideFault) continue;

    const run = await smallestGroup(unchanged, group, (members) => search.affordableWithout(members, k));
    if (run !== undefined) runs.push(run);
    if (run?.helps) break;
  }
  return runs;
}

/** Runs with one member of a group put back, which show what each member does without the others. */
export function withEachBack(
  search: CauseSearch,
  groups: readonly Group[],
  knownRuns: readonly Without[],
  k: number,
): Promise<Without[]> {
  const smallerGroups = groups.flatMap((group) =>
    group.map((member) => group.filter((other) => other !== member)),
  );
  return newRunsWithout(search, smallerGroups, knownRuns, k);
}

/** Runs that change only the sizes in a known group, since these may do nearly all by themselves. */
export function withoutSizes(
  search: CauseSearch,
  knownRuns: readonly Without[],
  k: number,
): Promise<Without[]> {
  const sizeGroups = knownRuns.map(({ suspects }) => suspects.filter((i) => search.suspects[i]?.isMore));
  return newRunsWithout(search, sizeGroups, knownRuns, k);
}

/** One run without each group, unless it is empty, known, or not affordable. */
async function newRunsWithout(
  search: CauseSearch,
  groups: readonly Group[],
  knownRuns: readonly Without[],
  k: number,
): Promise<Without[]> {
  const runs: Without[] = [];
  for (const group of groups) {
    const isKnown = [...knownRuns, ...runs].some((run) => sameGroup(run.suspects, group));
    if (group.length === 0 || isKnown) continue;
    const outcome = await search.affordableWithout(group, k);
    if (outcome !== undefined) runs.push({ suspects: group, outcome });
  }
  return runs;
}
