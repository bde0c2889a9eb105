import { cross, greatest, least } from "d3-array";
import { isClearlyMore } from "../../../result/derived/significance.ts";
import { type Change, isUnconditional } from "../change.ts";
import type { TrialOutcome } from "../trials/outcome.ts";
import { shareKey } from "../trials/overrides.ts";
import { type Trials, unlessRunLimit } from "../trials/trials.ts";
import type { CureList, CureSearch, Found } from "./fix-list.ts";

/** Searches for cures in trials that have a first change already. */
type SearchOnTop = (trials: Trials) => Promise<readonly Found[]>;

/** Completes fixes that meet only some goals, or that cost messages. */
export async function addSecondChanges(search: CureSearch, onTop: SearchOnTop): Promise<void> {
  const { own, missed } = search.list;
  // A change that answers more requests also publishes more messages, for which the other change was too small.
  const answering = least(await addBoth(search), ({ cure }) => cure.unanswered);
  if (answering !== undefined) {
    const left = missed.filter((goal) => !answering.cure.goals.includes(goal));
    await addFor(search, onTop, answering.change, left);
  }
  if (own.isShort) await addForMessages(search, onTop);
}

/** If no change meets all missed goals, but two share them, tries both together. Returns the two if that has failed. */
export async function addBoth(search: CureSearch): Promise<Found[]> {
  const { found, areAll } = search.list;
  const plain = found.filter(({ change }) => isUnconditional(change));
  if (plain.some(({ cure }) => areAll(cure.goals))) return [];
  // Together, two changes may also meet a goal that one of them meets only with some seeds.
  const goalsOf = ({ cure }: Found) =>
    [cure.goals, cure.closeGoals ?? [], cure.unconfirmedGoals ?? []].flat();
  const pair = [...cross(plain, plain), ...cross(plain, found)].find(
    (both) => !both.some((one) => areAll(goalsOf(one))) && areAll(both.flatMap(goalsOf)),
  );
  if (pair === undefined) return [];
  const meetsAll = (outcome: TrialOutcome) => areAll(outcome.goalsThatAre("kept"));
  return (await search.addPair(search, pair[0].change, pair[1].change, meetsAll)) ? [] : pair;
}

/** If goals are left, searches again on top of the changes that came closest. */
export async function addOnTopOfPartial(search: CureSearch, onTop: SearchOnTop): Promise<void> {
  const { list } = search;
  for (const first of partialFixes(list)) {
    // If all fixes of a goal have a condition, two changes without one are news.
    const conditional = list.missed.filter(
      (goal) => !list.found.some(({ change, cure }) => isUnconditional(change) && cure.goals.includes(goal)),
    );
    const left = list.left.length === 0 && isUnconditional(first) ? conditional : list.left;
    if (left.length > 0) await addFor(search, onTop, first, left);
  }
}

/** A change brings goals closer if it leaves less than this share of their distance from their limits. */
const CLOSER = 0.95;

/** Changes to go on from, one without a condition and one with a condition: the change that spares most requests, or else comes closest. */
const partialFixes = ({ found, partial }: CureList): Change[] =>
  [false, true].flatMap((hasCondition): Change | Change[] => {
    const fits = ({ condition }: Change) => (condition !== undefined) === hasCondition;
    const best = least(
      found.filter(({ change }) => fits(change)),
      ({ outcome }) => outcome.people("unanswered") + outcome.people("late"),
    );
    const closest = least(partial.filter(fits), ({ distance }) => distance);
    if (best !== undefined || closest === undefined || !(closest.distance < CLOSER))
      return best?.change ?? [];
    return closest;
  });

/** Adds a change together with a second one for these goals, which a quick search finds on top of the first one. */
async function addFor(
  search: CureSearch,
  onTop: SearchOnTop,
  first: Change,
  left: readonly string[],
): Promise<void> {
  const { trials, list } = search;
  const isLeft = (goal: string) => left.includes(goal);
  const cures = ((await onTop(trials.on(first.overrides)).catch(unlessRunLimit)) ?? []).filter(
    ({ change }) => list.left.length > 0 || isUnconditional(change),
  );
  const second = greatest(
    cures.filter(({ cure }) => cure.goals.some(isLeft)),
    ({ cure }) => 2 * cure.goals.filter(isLeft).length + Number(cure.condition === undefined),
  );
  if (second === undefined || shareKey(first.overrides, second.cure.set)) return;
  // The first change may be needless then, and do harm of its own.
  const { own, missed } = list;
  const alone = await trials.runIfAffordable({
    overrides: second.cure.set,
    k: own.trial.k,
    seeds: own.seedsAtLimit,
  });
  const isEnough = alone !== undefined && missed.every((goal) => list.isKept(alone, goal));
  if (isEnough && list.addAgain(alone, second, second.way && { way: second.way })) return;
  await search.addPair(search, first, second.change, (outcome) => outcome.goalsThatAre("kept").some(isLeft));
}

/** More answered requests publish more messages. If a queue then loses more of them, adds the fix together with one for the queue. */
async function addForMessages(search: CureSearch, onTop: SearchOnTop): Promise<void> {
  const { own, found } = search.list;
  const lost = own.totalOf("missing");
  const first = found.find(({ change }) => isUnconditional(change));
  if (first === undefined || !isClearlyMore(first.cure.missing ?? 0, lost, own.trial.k)) return;
  const cures = await onTop(search.trials.on(first.change.overrides)).catch(unlessRunLimit);
  const second = cures?.find(({ change }) => isUnconditional(change));
  const isEnough = (both: TrialOutcome) =>
    both.totalOf("missing") <= lost && first.cure.goals.every((goal) => both.stateOf(goal) === "kept");
  if (second !== undefined) await search.addPair(search, first.change, second.change, isEnough);
}
