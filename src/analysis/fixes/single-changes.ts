/** The first step of the search. It runs each change alone, and lets the loop reduce and confirm those that reach an aim without a fix. */
import { sort, sum } from "d3-array";
import type { Scenario } from "../../scenario/scenario.ts";
import { isUnconditional } from "../changes/change.ts";
import { missingTimeouts } from "../changes/settings/blocking-calls.ts";
import { MOST_ANSWERED_GOAL } from "../search/halved-impact.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import { unlessRunLimit } from "../search/trials.ts";
import { addFix, designOf, isWorthBuying } from "./add-fix.ts";
import { type ChangeGroup, changeGroups, cheapestFirst } from "./change-groups.ts";
import { drawbackOf, effectOf, isRegression, sellsLess } from "./drawbacks.ts";
import type { FixSearch } from "./fix-list.ts";
import type { Candidate } from "./loop/candidates.ts";
import { changeOf, type Design } from "./loop/design.ts";
import { Situations } from "./loop/situations.ts";
import { withConnectionLimits } from "./sizing.ts";

/** Share of the remaining runs that one group may use to try its changes. */
const GROUP_SHARE = 0.7;
/** A change that reaches no aim is still worth reporting if less than this share of the errors remains. */
const REMAINING_SHARE_MAX = 0.8;

/** An option of a group, and what its first run shows. */
interface Probe {
  readonly parts: readonly Candidate[];
  readonly change: Candidate;
  readonly outcome: TrialOutcome;
  readonly aims: readonly string[];
  readonly reducesErrors: boolean;
  /** Its place in its group. */
  readonly place: number;
}

/** Adds the fixes among all groups of changes. Returns the settings without a condition that reduce the errors, the best first. */
export async function addSingleChanges(search: FixSearch): Promise<Candidate[]> {
  const settings: Probe[] = [];
  for (const group of changeGroups(search)) {
    const probes = await tryGroup(search, group);
    if (group.kind === "settings") settings.push(...probes);
  }
  const sparing = settings.filter(({ change, reducesErrors }) => reducesErrors && isUnconditional(change));
  return sort(sparing, errorsOf).map(({ change }) => change);
}

const errorsOf = ({ outcome }: Probe): number => outcome.affectedCount("unanswered");

const goalCountOf = ({ aims }: Probe): number => aims.filter((aim) => aim !== MOST_ANSWERED_GOAL).length;

/** Tries the options of a group until no aim is left to it, and adds the fixes among them. */
async function tryGroup(search: FixSearch, group: ChangeGroup): Promise<Probe[]> {
  const { list } = search;
  const options = group.aimsOf().length > 0 ? group.options() : [];
  const runsMax = Math.ceil(GROUP_SHARE * search.trials.runsLeftAt(group.k));
  const isComplete = (probe: Probe) => probe.aims.length > 0 && goalCountOf(probe) === list.missed.length;
  // A thorough search compares all sizes, to advise the cheapest.
  const comparesAll = search.isThorough && group.kind === "sizes";
  const probes: Probe[] = [];
  let judgedCount = 0;
  let isLimited = false;
  for (const [place, parts] of options.entries()) {
    const change = changeOf(parts);
    if (list.tried.has(change, group.k)) continue;
    // Beside a complete setting, only one without a condition is of interest.
    if (group.kind === "settings" && !isUnconditional(change) && probes.slice(judgedCount).some(isComplete))
      continue;
    const tried =
      place < runsMax ? await tryOption(search, group, parts, place).catch(unlessRunLimit) : undefined;
    isLimited = tried === undefined;
    if (tried === undefined) break;
    probes.push(...tried);
    if (comparesAll || parts.length > 1 || !isUnconditional(change) || !tried.some(isComplete)) continue;
    await addNeeded(search, group, probes.slice(judgedCount));
    judgedCount = probes.length;
    if (group.aimsOf().length === 0) break;
  }
  await addNeeded(search, group, probes.slice(judgedCount));
  if (isLimited && group.aimsOf().length > 0) list.untried.add(group.kind);
  return probes;
}

/** Runs an option with the first seed, and lists it among the tried changes. Returns no probe if it is invalid or cannot become a fix. */
async function tryOption(
  { trials, scenario, list }: FixSearch,
  { kind, k }: ChangeGroup,
  parts: readonly Candidate[],
  place: number,
): Promise<Probe[]> {
  const situations = await Situations.at(trials, k);
  const { unchanged } = situations.first;
  // The result of a run with larger sizes shows the demand on them.
  const outcome = (await situations.run(parts, kind === "sizes"))?.outcomes[0];
  if (outcome === undefined) return [];
  const change = changeOf(parts);
  const aims = list.aimsMetBy(outcome, unchanged);
  const drawback = drawbackOf(unchanged, outcome, change.refuses);
  // A drawback explains why a promising change is not advised. Lower sales need one, too, because no count in the output shows them.
  const effect = effectOf(
    unchanged,
    outcome,
    aims.length > 0 || sellsLess(unchanged, outcome) ? drawback : undefined,
  );
  list.tried.add({ change: withConnectionLimits(scenario, change, change.sizes ?? []), k, effect });
  // The drawback of an ample size may vanish once it is reduced.
  if (drawback !== undefined && kind !== "sizes") return [];
  if (change.isPurchase && !isWorthBuying(list, outcome)) return [];
  return [{ parts, change, outcome, aims, reducesErrors: reducesErrors(unchanged, outcome), place }];
}

/** Whether clearly fewer requests are unanswered, and this net gain is at least what other request types lose. */
function reducesErrors(unchanged: TrialOutcome, changed: TrialOutcome): boolean {
  const errorsBefore = unchanged.affectedCount("unanswered");
  const errorsAfter = changed.affectedCount("unanswered");
  const requestTypes = Object.keys(changed.replications[0]?.people?.unanswered ?? {});
  const addedErrors = sum(requestTypes, (type) =>
    Math.max(0, changed.affectedCount("unanswered", type) - unchanged.affectedCount("unanswered", type)),
  );
  return errorsAfter < REMAINING_SHARE_MAX * errorsBefore && addedErrors <= errorsBefore - errorsAfter;
}

/** Adds the probes that reach an aim without a fix. Single changes come first, by the goals that they meet, or else by their errors. */
async function addNeeded(search: FixSearch, group: ChangeGroup, probes: readonly Probe[]): Promise<void> {
  const { list } = search;
  const sorted = sort(
    probes,
    ({ parts }) => parts.length,
    (probe) => -goalCountOf(probe),
    (probe) => (goalCountOf(probe) === 0 ? errorsOf(probe) : 0),
  );
  for (const [i, probe] of sorted.entries()) {
    const isNeeded = (aims: readonly string[]) =>
      group.aimsOf(probe.change).some((aim) => aims.includes(aim));
    // Several sizes are needed only for an aim that none of them reaches alone.
    const wanted =
      probe.parts.length > 1 ? list.aimsWithout(({ change }) => change.sizes !== undefined) : list.aims;
    if (!isNeeded(probe.aims.filter((aim) => wanted.includes(aim)))) continue;
    // A goal that only some seeds meet is still worth knowing. The record of the fix says so.
    const isWanted = (outcome: TrialOutcome) =>
      isNeeded([...list.aimsMetBy(outcome), ...outcome.goalsThatAre("borderline")]);
    const [cheapest, ...others] = search.isThorough ? await equalSizes(search, group, sorted.slice(i)) : [];
    const parts = cheapest
      ? [cheapest]
      : ((await reducedDesign(search, group, probe))?.changes ?? probe.parts);
    const place = group.kind === "settings" ? probe.place : Number.MAX_SAFE_INTEGER;
    const hasRuns = await addFix(search, parts, { place, others, isWanted, candidate: probe.change });
    if (!hasRuns) list.untried.add(group.kind);
  }
}

/** Lets the loop reduce and confirm the changes of a probe. Changes that leave threads blocked get the timeouts that they lack. */
function reducedDesign(
  search: FixSearch,
  { kind, k }: ChangeGroup,
  { parts, change, outcome }: Probe,
): Promise<Design | undefined> {
  const isBlocked = outcome.doubts.includes("blocked");
  const timeouts = isBlocked ? missingTimeouts(search.trials.scenarioAt(change.overrides) as Scenario) : [];
  const scale = search.isThorough && kind === "sizes" ? search.list.own.trial.k : k;
  return designOf(search, { start: [...parts, ...timeouts], k: scale, runsMax: 0 });
}

/** For a single size that meets goals: all that do as much without a condition or a drawback, reduced, the cheapest first. */
async function equalSizes(
  search: FixSearch,
  group: ChangeGroup,
  [probe, ...later]: readonly Probe[],
): Promise<Candidate[]> {
  const isSingleSize = ({ change }: Probe) => change.sizes?.length === 1 && isUnconditional(change);
  if (probe === undefined || !isSingleSize(probe) || goalCountOf(probe) === 0) return [];
  const { list } = search;
  const doesAsMuch = (outcome: TrialOutcome) =>
    probe.aims.every((aim) => aim === MOST_ANSWERED_GOAL || outcome.stateOf(aim) === "kept");
  const equals: Candidate[] = [];
  for (const other of [probe, ...later].filter((one) => isSingleSize(one) && doesAsMuch(one.outcome))) {
    const design = await reducedDesign(search, group, other);
    if (design?.outcomes.every((outcome) => doesAsMuch(outcome) && !isRegression(list.own, outcome)))
      equals.push(changeOf(design.changes));
  }
  return cheapestFirst(equals);
}
