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

/** Less traffic loses fewer requests to any fault. So a burst is a cause beside a fault only if at most this share of the impact is left without it. */
const LEFT_WITHOUT_BURST = 0.05;

/**
 * The suspect without which most of the unanswered requests are answered, if no goal depends on a fault or rule. Traffic, timeouts and sizes
 * count only if some goal is missed in any case. Confirmed at the scenario's own scale.
 */
export async function suspectWithMostImpact(
  search: CauseSearch,
  causes: readonly Causes[],
  k: number,
): Promise<readonly number[] | undefined> {
  const { trials, own, faults } = search;
  const isOpen = causes.some(({ ways }) => ways.length === 0);
  const blamed = groupsOf(causes).flat();
  if (blamed.some((i) => i < faults.length)) return undefined;
  const some = search.suspects.flatMap((_, i) =>
    (isOpen || i < faults.length) && !blamed.includes(i) ? [[i]] : [],
  );
  if (some.length === 0) return undefined;
  const [as, ...outcomes] = (await search.runsWithout([[], ...some], k, 1)) as [
    TrialOutcome,
    ...TrialOutcome[],
  ];
  const isSparing = keptOrSpared(() => as);
  const [best] = outcomes
    .flatMap((outcome, i) =>
      isSparing(outcome, MOST_ANSWERED_GOAL) ? [{ outcome, group: some[i] ?? [] }] : [],
    )
    .sort((a, b) => a.outcome.affectedCount("unanswered") - b.outcome.affectedCount("unanswered"));
  if (best === undefined) return undefined;
  const [outcome] = (await search.runsWithout([best.group], trials.setup.window.k, SEEDS)) as [TrialOutcome];
  return keptOrSpared(() => own)(outcome, MOST_ANSWERED_GOAL) ? best.group : undefined;
}

/** Runs without a burst that leave hardly any losses, or without an operator's change or an amplifier that leave under half, although the faults stay. A fault alone would then be half of the cause. */
export async function withoutAmplifiers(search: CauseSearch, k: number): Promise<Without[]> {
  const { trials, own, stages } = search;
  const impactKind = mainImpactKind(own);
  if (!own.isShort || !impactKind || own.affectedCount(impactKind) < REPORTED_MIN * k) return [];
  const besideFault = impactKind === "late" ? [isAmplifier] : [isBurst, isAction, isAmplifier];
  const untried = (search.suspects.some(isFault) ? besideFault : [isBurst]).flatMap((isOfKind) =>
    stages.flat().filter((one) => isOfKind(one) && (isAmplifier(one) || !search.suspects.some(isOfKind))),
  );
  const found: Without[] = [];
  for (const suspect of untried) {
    if (!search.isNew(suspect)) continue;
    const outcome = await trials.runIfAffordable({ overrides: suspect.overrides, k, seeds: 1 });
    if (outcome === undefined) continue;
    const left = isBurst(suspect) ? LEFT_WITHOUT_BURST : LOSS_SHARES.most;
    const savesMessages = impactKind === "late" && outcome.totalOf("missing") < left * own.totalOf("missing");
    if (outcome.affectedCount(impactKind) > left * own.affectedCount(impactKind) && !savesMessages) continue;
    found.push({ suspects: [search.suspects.length], outcome });
    search.suspects = [...search.suspects, suspect];
  }
  return found;
}

/** Several bursts that are each enough for most of the impact, if no single change explains it. */
export async function burstGroupsWithImpact(
  search: CauseSearch,
  k: number,
): Promise<readonly (readonly number[])[]> {
  if (search.suspects.filter(isBurst).length < 2) return [];
  const found = await withoutAlike(search, [isBurst], k);
  return found.flatMap(({ suspects: group, helps }) => (helps ? [group] : []));
}

/** Runs without several suspects of a kind, of which each may be enough for the impact: then leaving out a single one changes nothing. */
export async function withoutAlike(
  search: CauseSearch,
  kinds: readonly ((suspect: Suspect) => boolean)[],
  k: number,
): Promise<Together[]> {
  const each = search.suspects.map((_, i) => [i]);
  const [as, ...alone] = (await search.runsWithout([[], ...each], k, 1)) as [TrialOutcome, ...TrialOutcome[]];
  const found: Together[] = [];
  for (const isAlike of kinds) {
    // A larger size may spare all requests, whatever caused the load.
    const rivals = alone.filter((_, i) => isAlike === isSize || search.suspects[i]?.isMore !== true);
    const group = search.suspects.flatMap((suspect, i) => (isAlike(suspect) ? [i] : []));
    const members = group.flatMap((i) => alone[i] ?? []);
    const isExplained =
      explainImpact(as, rivals) && !(isAlike === isFault && hidesSecondFault(as, members, rivals));
    if (group.length < 2 || isExplained || found.some(({ helps }) => helps)) continue;
    const together = await smallestGroup(as, group, (some) => search.affordableWithout(some, k));
    if (together !== undefined) found.push(together);
  }
  return found;
}

/** Runs with one member of a group put back, which show what each of them does without the others. */
export async function withEachBack(
  search: CauseSearch,
  groups: readonly (readonly number[])[],
  known: readonly Without[],
  k: number,
): Promise<Without[]> {
  const fewer = groups.flatMap((group) =>
    group.length < 2 ? [] : group.map((i) => group.filter((other) => other !== i)),
  );
  const found: Without[] = [];
  for (const group of fewer) {
    const isKnown = [...known, ...found].some((run) => sameGroup(run.suspects, group));
    const outcome = isKnown ? undefined : await search.affordableWithout(group, k);
    if (outcome !== undefined) found.push({ suspects: group, outcome });
  }
  return found;
}

/** Runs that change only the sizes in a known group, since these may do nearly all by themselves. */
export async function withoutSizes(
  search: CauseSearch,
  known: readonly Without[],
  k: number,
): Promise<Without[]> {
  const found: Without[] = [];
  for (const { suspects: group } of known) {
    const sizes = group.filter((i) => search.suspects[i]?.isMore);
    const isNew = sizes.length > 0 && ![...known, ...found].some((run) => sameGroup(run.suspects, sizes));
    const outcome = isNew ? await search.affordableWithout(sizes, k) : undefined;
    if (outcome !== undefined) found.push({ suspects: sizes, outcome });
  }
  return found;
}
