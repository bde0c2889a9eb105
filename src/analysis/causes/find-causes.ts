import type { Result } from "../../result/result.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Suspect } from "../changes/suspects/suspects.ts";
import { SEEDS } from "../search/base-run.ts";
import { coarseScale, provingScale } from "../search/coarse-scale.ts";
import { MOST_ANSWERED_GOAL } from "../search/halved-impact.ts";
import { ownOutcome } from "../search/losses.ts";
import { reducedImpacts, type TrialOutcome } from "../search/outcome.ts";
import type { Trials } from "../search/trials.ts";
import { CauseSearch, type Without } from "./cause-search.ts";
import { type Causes, groupsOf, sameGroup } from "./causes.ts";
import {
  burstGroupsWithImpact,
  suspectWithMostImpact,
  withEachBack,
  withoutAlike,
  withoutAmplifiers,
  withoutSizes,
} from "./follow-up-runs.ts";
import { searchStages } from "./search-stages.ts";
import { isAction, isBurst, isFault, isSize } from "./suspect-stages.ts";

/** If a finding is not confirmed, the search is repeated at a scale this many times as fine. */
const FINER = 4;

/** Findings about a run with missed goals. */
export interface Why {
  /** The unchanged run at the scale of the others, and its result. */
  readonly own: TrialOutcome;
  readonly result: Result;
  /** Possible causes; `causes` refers to them by index. */
  readonly suspects: readonly Suspect[];
  /** For each goal that is clearly missed. */
  readonly causes: readonly Causes[];
  /** Runs without each group of suspects that a goal depends on, and with each member put back; after a quick search, also without each suspect. */
  readonly without: readonly Without[];
  /** The run without all faults that no goal depends on, if there are any. */
  readonly innocent: Without | undefined;
}

type Confirmation = Pick<Why, "without" | "innocent">;

/**
 * Finds what each missed goal depends on. It searches at a coarse scale, where runs are cheap, and confirms at the scenario's own scale with
 * several seeds. Findings that are not confirmed are searched again at a finer scale.
 *
 * @param isQuick whether to leave out single suspects only, stop once the impact is explained, and skip the confirmation
 */
export async function why(trials: Trials, scenario: Scenario, isQuick = false): Promise<Why> {
  const result = await trials.result();
  const own = await ownOutcome(trials, scenario);
  const search = new CauseSearch(trials, scenario, own, result, isQuick);
  return isQuick ? quickSearch(search) : fullSearch(search);
}

async function quickSearch(search: CauseSearch): Promise<Why> {
  const { trials, scenario, result, goals } = search;
  const k = await provingScale(trials, search.own, scenario);
  const found = await searchStages(search, goals, k);
  const causes = goals.map((goal) => found.get(goal) ?? { goal, ways: [] });

  const each = search.suspects.map((_, i) => [i]);
  const [own, ...outcomes] = (await search.runsWithout([[], ...each], k, 1)) as [
    TrialOutcome,
    ...TrialOutcome[],
  ];
  const without: Without[] = outcomes.map((outcome, i) => ({ suspects: [i], outcome }));
  const together = await withoutAlike(search, [isFault, isAction, isBurst, isSize], k);
  without.push(...together);
  const helping = together.flatMap(({ suspects: group, helps }) => (helps ? [group] : []));
  without.push(...(await withEachBack(search, helping, without, k)));
  without.push(...(await withoutAmplifiers(search, k)));
  return { own, result, suspects: search.suspects, causes, without, innocent: undefined };
}

async function fullSearch(search: CauseSearch): Promise<Why> {
  const { trials, own, result, goals } = search;
  const { k: asked } = trials.setup.window;
  let causes: readonly Causes[] = goals.map((goal) => ({ goal, ways: [] }));
  let confirmation: Confirmation = { without: [], innocent: undefined };
  let k = await coarseScale(trials, own, goals);
  for (let open = goals; open.length > 0; k = Math.max(asked, Math.ceil(k / FINER))) {
    const found = await searchStages(search, open, k);
    causes = causes.map((cause) => found.get(cause.goal) ?? cause);
    confirmation = await confirm(search, causes, k);
    if (k === asked) break;
    open = causes.filter((cause) => !isConfirmed(cause, confirmation)).map(({ goal }) => goal);
  }
  const without = await withFollowUpRuns(search, confirmation);
  return { own, result, suspects: search.suspects, causes, without, innocent: confirmation.innocent };
}

/** Repeats the findings of scale 1/k at the scenario's own scale with several seeds: without each cause, and without all other faults. */
async function confirm(search: CauseSearch, causes: readonly Causes[], k: number): Promise<Confirmation> {
  const sparing = await suspectWithMostImpact(search, causes, k);
  const bursts = await burstGroupsWithImpact(search, k);
  const ways = sparing === undefined ? bursts : [sparing, ...bursts];
  const groups = groupsOf([...causes, { goal: MOST_ANSWERED_GOAL, ways }]);
  const others = search.faults.map((_, i) => i).filter((i) => !groups.some((group) => group.includes(i)));
  const all = others.length > 0 ? [...groups, others] : groups;
  const outcomes = await search.runsWithout(all, search.trials.setup.window.k, SEEDS);
  const withoutOthers = outcomes[groups.length];
  return {
    without: groups.map((group, i) => ({ suspects: group, outcome: outcomes[i] as TrialOutcome })),
    innocent: withoutOthers && { suspects: others, outcome: withoutOthers },
  };
}

/** Whether the goal is met without each of its causes, and is not met without the other faults. */
function isConfirmed({ goal, ways }: Causes, { without, innocent }: Confirmation): boolean {
  if (innocent?.outcome.stateOf(goal) === "kept") return false;
  return without
    .filter((run) => ways.some((way) => sameGroup(way, run.suspects)))
    .every((run) => run.outcome.stateOf(goal) === "kept");
}

/** The confirming runs, followed by runs that show how much each member of a group and each amplifier contributes. */
async function withFollowUpRuns(
  search: CauseSearch,
  { without, innocent }: Confirmation,
): Promise<Without[]> {
  const { k } = search.trials.setup.window;
  // Suspects that no goal depends on may still have an impact.
  const withImpact =
    innocent !== undefined && reducedImpacts(search.own, innocent.outcome).length > 0 ? [innocent] : [];
  const groupsWithoutSizes = [...without, ...withImpact]
    .map((run) => run.suspects)
    .filter((group) => !group.some((i) => search.suspects[i]?.isMore));
  const runs = [...without];
  runs.push(...(await withEachBack(search, groupsWithoutSizes, runs, k)));
  runs.push(...(await withoutAmplifiers(search, k)));
  runs.push(...(await withoutSizes(search, runs, k)));
  return runs;
}
