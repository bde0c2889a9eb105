import { isClearlyMore } from "../../result/derived/significance.ts";
import { type Overrides, pathOf } from "../../result/override-path.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type Change, editsOf, isUnconditional, type SizeEdit } from "../changes/change.ts";
import { limitsExceededBy, poolsToMatch } from "../changes/lacking.ts";
import { missingTimeouts } from "../changes/settings/blocking-calls.ts";
import { partsHit } from "../changes/settings/disturbed-parts.ts";
import { SEEDS, SEEDS_AT_LIMIT, SEEDS_MAX } from "../search/base-run.ts";
import { type IsKept, MOST_ANSWERED_GOAL, mainImpactKind } from "../search/halved-impact.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import { effectOf, isRegression } from "./drawbacks.ts";
import { type Effort, type FittedSizes, Sizing } from "./fit-sizes.ts";
import { type FixList, type FixSearch, type Found, unchangedAt } from "./fix-list.ts";
import { worsensQuietDay } from "./quiet-day.ts";
import { leavesOverload, NEARLY_PAID } from "./rank.ts";
import { SAME_EFFECT_RATIO_MAX } from "./setting-fixes.ts";
import { sizeCandidates } from "./size-candidates.ts";
import {
  advisedAmount,
  isUnpaid,
  type Lever,
  MORE,
  MOST,
  mayWorsenIfLarger,
  type ResizeFix,
  sizeChange,
  sizeCost,
  sizeEdit,
  sizeOf,
  sizeOverrides,
} from "./sizing.ts";

const QUICK: Effort = { multiples: [1.1, 1.5, 2.5], precision: 1.2, seeds: SEEDS };
const THOROUGH: Effort = { multiples: [1.05, 1.3, 2, 4, 8, MOST], precision: 1.06, seeds: SEEDS_AT_LIMIT };

/** Sizes that are tried together, enlarged by a factor. Last resorts and more cores are tried only if the other fixes are not good enough. */
interface Stage {
  readonly kind: "usual" | "lastResort" | "cores";
  readonly sizes: readonly Lever[];
  readonly factor: number;
}

interface SizeSearch extends FixSearch {
  readonly sizing: Sizing;
  readonly isThorough: boolean;
  /** The scale 1/k at which sizes are tried, before they are fitted at the scenario's own scale. */
  readonly k: number;
}

/** The quick search for larger sizes. It enlarges the saturated components in stages, and adds the cheapest sizes that help, roughly fitted. */
export async function trySizes(search: FixSearch): Promise<void> {
  const { trials, scenario, list, coarse } = search;
  const sizing = new Sizing(trials, scenario, list.own, list.isKept);
  const { saturated, pools, nearlySaturated, lastResorts } = sizeCandidates(scenario, list.result);
  const stages: Stage[] = [
    { kind: "usual", sizes: [...saturated, ...pools], factor: MORE },
    { kind: "usual", sizes: [...saturated, ...nearlySaturated], factor: MOST },
    { kind: "lastResort", sizes: notYetAdvised(list, lastResorts), factor: MORE },
  ];
  await unchangedAt(search, coarse);
  await tryStages({ ...search, sizing, isThorough: false, k: coarse }, stages, []);
}

/** The thorough search also tries components that are not saturated. Goals that a coarse scale leaves are searched again at the scenario's own scale. */
export async function tuneSizes(search: FixSearch): Promise<void> {
  const { trials, scenario, list, coarse } = search;
  const sizing = new Sizing(trials, scenario, list.own, list.isKept);
  const { saturated, pools, nearlySaturated, used, lastResorts, ofBadServers, cores } = sizeCandidates(
    scenario,
    list.result,
  );
  const stages: Stage[] = [
    { kind: "usual", sizes: [...saturated, ...pools], factor: MORE },
    { kind: "usual", sizes: [...saturated, ...nearlySaturated], factor: MOST },
    { kind: "usual", sizes: used, factor: MOST },
    { kind: "lastResort", sizes: notYetAdvised(list, [...lastResorts, ...ofBadServers]), factor: MORE },
    { kind: "cores", sizes: cores, factor: MORE },
  ];
  for (const k of new Set([coarse, list.own.trial.k])) {
    await unchangedAt(search, k);
    const hopelessGoals = k === coarse ? [] : await sizing.hopelessGoals(list.open);
    await tryStages({ ...search, sizing, isThorough: true, k }, stages, hopelessGoals);
  }
}

/** Runs each size alone that was only tried together with others. A reader would otherwise take a size that helps for useless. */
export async function trySizesAlone({ trials, list }: FixSearch, fixes: readonly Found[]): Promise<void> {
  if (!trials.hasRunsToSpare) return;
  const { k } = list.own.trial;
  for (const { change, effect } of list.tried.beside(fixes.map((fix) => fix.change))) {
    if (effect !== undefined) continue;
    const outcome = await trials.runIfAffordable({ overrides: change.overrides, k, seeds: 1 });
    if (outcome !== undefined) list.tried.add({ change, k, effect: effectOf(list.own, outcome) });
  }
}

/** Drops sizes that the search for settings has already advised, such as the rate limit of a standby. */
function notYetAdvised({ found: fixes }: FixList, sizes: readonly Lever[]): Lever[] {
  const changesOnly = (fix: Found, key: string) =>
    fix.change.overrides.every((override) => pathOf(override) === key);
  return sizes.filter(({ key }) => !fixes.some((fix) => changesOnly(fix, key)));
}

/** Whether a fix lengthens a message queue, in which messages then only wait longer. */
export const lengthensQueue = ({ levers: sizes }: Pick<ResizeFix, "levers">): boolean =>
  sizes.some(({ key }) => key.endsWith(".depthMax"));

/** In each stage, finds the groups of sizes that meet open goals, and adds the cheapest of those with the same effect. */
async function tryStages(
  search: SizeSearch,
  stages: readonly Stage[],
  hopelessGoals: readonly string[],
): Promise<void> {
  const { list, sizing, k } = search;
  for (const stage of stages) {
    // If the fixes so far only move the problem, the last resorts are tried for all missed goals again.
    const reopenedGoals = stage.kind === "lastResort" && doFixesOnlyMoveImpact(list) ? list.missed : [];
    const openGoals = () => [...new Set([...reopenedGoals, ...list.open])];
    const goals = openGoals().filter((goal) => !hopelessGoals.includes(goal));
    if (goals.length === 0) continue;
    if (!isWorthTrying(stage, list)) break;

    // Groups stay in `list.maybe` until they are fitted, so that they can be reported if the runs are used up.
    list.maybe = await sizing.helpfulGroups(stage.sizes, stage.factor, goals, k);
    recordTriedSizes(search, stage, list.maybe);
    for (const alternatives of groupAlternatives(list.maybe)) {
      const isStillNeeded = alternatives.some((fix) => fix.goals.some((goal) => openGoals().includes(goal)));
      if (isStillNeeded) await addCheapest(search, alternatives, stage.factor);
      list.maybe = list.maybe.filter((fix) => !alternatives.includes(fix));
    }
  }
}

function isWorthTrying({ kind }: Stage, list: FixList): boolean {
  if (kind === "usual" || list.left.length > 0) return true;
  if (kind === "cores") return false;
  // If users feel all fixes so far, as they feel a waiting room, a last resort such as a higher rate limit is worth knowing.
  return doFixesOnlyMoveImpact(list) || list.found.every((fix) => fix.isFeltByUsers);
}

/** Whether some fix moves the impact elsewhere, as larger pools before a saturated database do, and no complete fix avoids that. */
function doFixesOnlyMoveImpact({ found: fixes, areAll }: FixList): boolean {
  const movesImpact = (fix: Found) => fix.hasDrawback === true || leavesOverload(fix);
  const completeFixes = fixes.filter(({ cure }) => areAll(cure.goals) && cure.condition === undefined);
  return fixes.some(movesImpact) && completeFixes.every(movesImpact);
}

/** Lists each size of a stage among the tried changes, with its effect if it helps alone. */
function recordTriedSizes(
  { scenario, list, sizing, k }: SizeSearch,
  { sizes, factor }: Stage,
  fixes: readonly ResizeFix[],
): void {
  for (const size of sizes.filter((candidate) => sizing.isPossible(candidate, factor))) {
    const change = triedChange(scenario, [size], factor);
    const fixAlone = fixes.find(({ levers }) => levers.every((member) => member === size));
    if (fixAlone === undefined) list.tried.add({ change, k });
    else {
      const meets = list.missed.filter((goal) => fixAlone.goals.includes(goal));
      list.tried.add({ change, k, effect: { meets, helps: true } });
    }
  }
}

/** Sizes as the list of tried changes has them. It mentions connection limits, which may be why more servers did not help. */
function triedChange(scenario: Scenario, sizes: readonly Lever[], factor: number): Change {
  const edits = sizes.map((size): SizeEdit => {
    const record = sizeOf(size, factor);
    const edit = sizeEdit(scenario, size, record);
    const exceeded = limitsExceededBy(scenario, size, record.to);
    if (exceeded.length === 0) return edit;
    const hasSmallerPools = poolsToMatch(scenario, size, record.to).length > 0;
    return { ...edit, pools: hasSmallerPools ? "smaller" : { exceeded } };
  });
  const timeouts = missingTimeouts(scenario).flatMap(editsOf);
  return { ...sizeChange(scenario, { levers: sizes, factor }), what: [...timeouts, ...edits] };
}

/** Groups the fixes that meet the same goals, most goals first. A group is left out if earlier groups meet all its goals. */
function groupAlternatives(fixes: readonly ResizeFix[]): ResizeFix[][] {
  const coveredGoals = new Set<string>();
  const groups: ResizeFix[][] = [];
  for (const { goals } of fixes.toSorted((a, b) => b.goals.length - a.goals.length)) {
    if (goals.every((goal) => coveredGoals.has(goal))) continue;
    groups.push(fixes.filter((fix) => goals.every((goal) => fix.goals.includes(goal))));
    for (const goal of goals) coveredGoals.add(goal);
  }
  return groups;
}

/** Fits alternatives with the same effect, the cheapest first, and adds those without a drawback. It stops at the first one without a condition. */
async function addCheapest(
  search: SizeSearch,
  alternatives: readonly ResizeFix[],
  triedFactor: number,
): Promise<void> {
  const { scenario, list, k } = search;
  const ranked = await cheapestFirst(search, alternatives);
  for (const [place, candidate] of ranked.entries()) {
    const fitted = search.isThorough
      ? await fitThoroughly(search, candidate, triedFactor)
      : await fitQuickly(search, candidate);
    if (fitted === undefined) continue;
    const { levers: sizes, factor, tooFew, outcome } = fitted;
    const fix = { ...candidate, levers: sizes, factor };
    if (!isUnpaid(fix) && !isWorthBuying(list, outcome)) continue;

    const asTried = triedChange(scenario, sizes, factor);
    const singleSizes = candidate.levers.map((size) => triedChange(scenario, [size], triedFactor));
    const mayWorsen = sizes.some((size) => mayWorsenIfLarger(scenario, size));
    if (mayWorsen && (await worsensQuietDay(search, outcome.trial.overrides, k))) {
      list.reject(outcome, asTried, singleSizes, { kind: "harmsQuietDay" });
      continue;
    }

    const others = await equivalentFixes(search, fix, ranked.slice(place + 1));
    const change = sizeChange(scenario, fix, tooFew);
    if (isUnconditional(change)) await addFewerServers(search, fix);
    const isAdded = list.add(outcome, change, { way: fix, others });
    if (!isAdded) list.reject(outcome, asTried, singleSizes);
    if (isAdded && isUnconditional(change)) return;
  }
}

/** Free sizes come first, and longer queues after others. The price decides the rest, or the factor if prices are missing. */
async function cheapestFirst(
  { scenario, sizing, isThorough, k }: SizeSearch,
  alternatives: readonly ResizeFix[],
): Promise<ResizeFix[]> {
  const withEstimate = async (fix: ResizeFix) => ({ ...fix, factor: await sizing.estimate(fix, k) });
  const fixes = isThorough ? await Promise.all(alternatives.map(withEstimate)) : alternatives;
  const hasPrices = fixes.every((fix) => isUnpaid(fix) || sizeCost(scenario, fix) !== undefined);
  const priceOf = (fix: ResizeFix) =>
    hasPrices && !isUnpaid(fix) ? (sizeCost(scenario, fix) ?? 0) : fix.factor;
  return fixes.toSorted(
    (a, b) =>
      Number(isUnpaid(b)) - Number(isUnpaid(a)) ||
      Number(lengthensQueue(a)) - Number(lengthensQueue(b)) ||
      priceOf(a) - priceOf(b),
  );
}

/** Nobody buys servers that meet no missed goal and leave many errors. */
function isWorthBuying({ missed, own: unchanged }: FixList, outcome: TrialOutcome): boolean {
  const meetsGoal = missed.some((goal) => outcome.stateOf(goal) === "kept");
  return missed.length === 0 || meetsGoal || avoidsNearlyAllErrors(unchanged, outcome);
}

const avoidsNearlyAllErrors = (unchanged: TrialOutcome, changed: TrialOutcome): boolean =>
  changed.affectedCount("unanswered") <= NEARLY_PAID * unchanged.affectedCount("unanswered");

/** Such a fix is better left as large as it was found: its smallest sufficient size would still leave half of the impact. */
const onlyHalvesImpact = ({ goals }: ResizeFix): boolean =>
  goals.every((goal) => goal === MOST_ANSWERED_GOAL);

async function fitQuickly(search: SizeSearch, fix: ResizeFix): Promise<FittedSizes | undefined> {
  const { list, sizing, k } = search;
  const isCostly = lengthensQueue(fix) || (list.missed.length > 0 && !isUnpaid(fix));
  let fitted = isCostly && onlyHalvesImpact(fix) ? await sizing.unfitted(fix) : undefined;
  fitted ??= await fitToLateMessages(search, fix, QUICK);
  fitted ??= await sizing.smallest(fix, k, QUICK);
  return fitted === undefined ? undefined : sizing.trimmed(fitted, QUICK);
}

async function fitThoroughly(
  search: SizeSearch,
  fix: ResizeFix,
  triedFactor: number,
): Promise<FittedSizes | undefined> {
  const { sizing, k } = search;
  let fitted = onlyHalvesImpact(fix) ? await sizing.unfitted({ ...fix, factor: triedFactor }) : undefined;
  fitted ??= await fitToLateMessages(search, fix, THOROUGH);
  fitted ??= await sizing.smallest(fix, k, THOROUGH);
  fitted ??= await sizing.smallestForSomeGoals(fix, k, THOROUGH);
  fitted ??= await sizing.unfitted(fix);
  return fitted === undefined ? undefined : sizing.trimmed(fitted, THOROUGH);
}

/** If messages are late, but no goal is missed: the smallest sizes with which nearly all messages are in time. Half of them would be a poor aim. */
async function fitToLateMessages({ trials, scenario, list, k }: SizeSearch, fix: ResizeFix, effort: Effort) {
  const unchanged = list.own;
  if (list.missed.length > 0 || mainImpactKind(unchanged) !== "late") return undefined;
  const lateMax = NEARLY_PAID * unchanged.affectedCount("late");
  const isMet: IsKept = (outcome, goal) =>
    list.isKept(outcome, goal) && outcome.affectedCount("late") <= lateMax;
  return new Sizing(trials, scenario, unchanged, isMet).smallest(fix, k, effort);
}

/** The alternatives that do as much as the advised fix, without a drawback. Only the thorough search names them, and only for a fix without new timeouts. */
async function equivalentFixes(
  { trials, scenario, list, isThorough, k }: SizeSearch,
  advisedFix: ResizeFix,
  alternatives: readonly ResizeFix[],
): Promise<ResizeFix[]> {
  if (!isThorough || missingTimeouts(scenario).length > 0) return [];
  const run = (overrides: Overrides, seeds = 1) => trials.runIfAffordable({ overrides, k, seeds });
  const unchanged = await run([]);
  if (alternatives.length === 0) return [];
  const advised = await run(sizeOverrides(scenario, advisedFix.levers, advisedFix.factor));
  if (unchanged === undefined || advised === undefined) return [];

  const errorsMax = SAME_EFFECT_RATIO_MAX * advised.affectedCount("unanswered");
  const isAsGood = (outcome: TrialOutcome) =>
    advised.goalsThatAre("kept").every((goal) => outcome.stateOf(goal) === "kept") &&
    !isClearlyMore(outcome.affectedCount("unanswered"), errorsMax, k);
  // An alternative was fitted to the first seed, so it must pass as many seeds as the advised fix.
  const seeds = list.own.isQuick && trials.hasRunsToSpare ? SEEDS_MAX : list.own.seedsAtLimit;
  const equivalents: ResizeFix[] = [];
  for (const fix of alternatives) {
    const firstRun = await run(sizeOverrides(scenario, fix.levers, fix.factor));
    if (firstRun === undefined || !isAsGood(firstRun) || isRegression(unchanged, firstRun)) continue;
    const allRuns = await run(firstRun.trial.overrides, seeds);
    // The output names an equivalent in a few words, and cannot add a warning of its own.
    if (allRuns === undefined || !allRuns.hasOnlyCaveatsOf(advised)) continue;
    const meetsGoals = advisedFix.goals.every((goal) => list.isKept(allRuns, goal) && !allRuns.isClose(goal));
    if (meetsGoals) equivalents.push({ ...fix, condition: sizeChange(scenario, fix).condition });
  }
  return equivalents;
}

/**
 * If a fault hits some servers of a service, a goal may need very many more, only to lower the share of requests that reach the failed ones. So beside
 * a fix that at least doubles such servers, this adds the fewest servers that avoid nearly all errors.
 */
async function addFewerServers({ trials, scenario, list }: FixSearch, fix: ResizeFix): Promise<void> {
  const unchanged = list.own;
  const [servers, ...otherSizes] = fix.levers;
  if (servers === undefined || otherSizes.length > 0 || !servers.key.endsWith(".servers")) return;
  const { count, name = "" } = servers;
  const advisedCount = advisedAmount(servers, fix.factor);
  if (advisedCount < 2 * count || !partsHit(scenario).has(name) || mainImpactKind(unchanged) !== "unanswered")
    return;

  let fewest: { readonly factor: number; readonly outcome: TrialOutcome } | undefined;
  for (let added = Math.floor((advisedCount - count) / 2); added > 0; added = Math.floor(added / 2)) {
    // Half a server less, because sizes are rounded up.
    const factor = (count + added - 0.5) / count;
    const overrides = sizeOverrides(scenario, [servers], factor);
    const outcome = await trials.runIfAffordable({ overrides, k: unchanged.trial.k, seeds: SEEDS });
    if (outcome === undefined || !avoidsNearlyAllErrors(unchanged, outcome)) break;
    fewest = { factor, outcome };
  }
  if (fewest === undefined) return;
  const smallerFix = { levers: fix.levers, goals: fix.goals, factor: fewest.factor };
  list.add(fewest.outcome, sizeChange(scenario, smallerFix), { way: smallerFix });
}
