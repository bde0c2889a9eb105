import { isClearlyMore } from "../../result/derived/significance.ts";
import type { Overrides } from "../../result/override-path.ts";
import { pathOf } from "../../result/override-path.ts";
import type { Drawback } from "../../result/schema/trials.ts";
import { type Change, editsOf, isUnconditional, type SizeEdit } from "../changes/change.ts";
import { limitsExceededBy, poolsToMatch } from "../changes/lacking.ts";
import { partsHit } from "../changes/settings/disturbed-parts.ts";
import { SEEDS, SEEDS_AT_LIMIT, SEEDS_MAX } from "../search/base-run.ts";
import { type IsKept, MOST_ANSWERED_GOAL, mainImpactKind } from "../search/halved-impact.ts";
import type { TrialOutcome } from "../search/outcome.ts";
import { effectOf, isRegression } from "./drawbacks.ts";
import { type FixList, type FixSearch, type Found, unchangedAt } from "./fix-list.ts";
import { worsensQuietDay } from "./quiet-day.ts";
import { leavesOverload, NEARLY_PAID } from "./rank.ts";
import { SAME_EFFECT_RATIO_MAX } from "./setting-fixes.ts";
import { sizeCandidates } from "./size-candidates.ts";
import {
  advisedAmount,
  type Closeness,
  isUnpaid,
  type Least,
  type Lever,
  MORE,
  MOST,
  type ResizeFix,
  resizeFixes,
  Sizing,
  sizeChange,
  sizeCost,
  sizeEdit,
  sizeOf,
  sizeOverrides,
} from "./sizing.ts";

/** Precision of the search for the smallest sufficient size at the scenario's own scale. */
const QUICK = { around: [1.1, 1.5, 2.5], close: 1.2, seeds: SEEDS };
const THOROUGH = { around: [1.05, 1.3, 2, 4, 8, MOST], close: 1.06, seeds: SEEDS_AT_LIMIT };

/** Sizes that are enlarged together by a factor. A last resort, and more cores, are tried only if other fixes leave something to wish for. */
interface Round {
  readonly kind: "usual" | "lastResort" | "cores";
  readonly levers: readonly Lever[];
  readonly factor: number;
}

/** How sizes that help at scale 1/k are fitted at the scenario's own scale. */
interface Fitting {
  /** The factor by which alternatives are priced. */
  estimate(way: ResizeFix, k: number): Promise<number>;
  /** The smallest sizes that are enough. They were found with `triedFactor`. */
  least(way: ResizeFix, triedFactor: number, k: number): Promise<Least | undefined>;
  equivalents(advised: ResizeFix, others: readonly ResizeFix[], k: number): Promise<ResizeFix[]>;
}

type SizeSearch = FixSearch & { readonly size: Sizing; readonly fitting: Fitting };

/** Adds larger sizes of saturated parts, roughly fitted. */
export async function trySizes(search: FixSearch): Promise<void> {
  const { trials, scenario, list, coarse } = search;
  const size = new Sizing(trials, scenario, list.own, list.isKept);
  const { lacked, pools, crowded, lastResorts } = sizeCandidates(scenario, list.result);
  const rounds: Round[] = [
    { kind: "usual", levers: [...lacked, ...pools], factor: MORE },
    { kind: "usual", levers: [...lacked, ...crowded], factor: MOST },
    { kind: "lastResort", levers: notYetAdvised(list, lastResorts), factor: MORE },
  ];
  await unchangedAt(search, coarse);
  await addRounds({ ...search, size, fitting: roughFitting(search, size) }, rounds, coarse);
}

/** Adds larger sizes of saturated parts, then of others. Goals that a coarse scale leaves are searched again at the scenario's own scale. */
export async function tuneSizes(search: FixSearch): Promise<void> {
  const { trials, scenario, list, coarse } = search;
  const size = new Sizing(trials, scenario, list.own, list.isKept);
  const { lacked, pools, crowded, used, lastResorts, ofBadServers, cores } = sizeCandidates(
    scenario,
    list.result,
  );
  const last = notYetAdvised(list, [...lastResorts, ...ofBadServers]);
  const rounds: Round[] = [
    { kind: "usual", levers: [...lacked, ...pools], factor: MORE },
    { kind: "usual", levers: [...lacked, ...crowded], factor: MOST },
    { kind: "usual", levers: used, factor: MOST },
    { kind: "lastResort", levers: last, factor: MORE },
    { kind: "cores", levers: cores, factor: MORE },
  ];
  for (const k of new Set([coarse, list.own.trial.k])) {
    await unchangedAt(search, k);
    const hopeless = k === coarse ? [] : await size.lostWithPlenty(list.open);
    await addRounds({ ...search, size, fitting: closeFitting(search, size) }, rounds, k, hopeless);
  }
}

/** Runs each size alone that was only tried together with others. A reader would otherwise take a size that helps for useless. */
export async function trySizesAlone({ trials, list }: FixSearch, cures: readonly Found[]): Promise<void> {
  const { k } = list.own.trial;
  for (const { change, effect } of list.tried.beside(cures.map((one) => one.change))) {
    if (effect !== undefined || !trials.hasRunsToSpare) continue;
    const outcome = await trials.runIfAffordable({ overrides: change.overrides, k, seeds: 1 });
    if (outcome !== undefined) list.tried.add({ change, k, effect: effectOf(list.own, outcome) });
  }
}

/** The rate limit of a standby is among the settings, too. */
const notYetAdvised = ({ found }: FixList, levers: readonly Lever[]): Lever[] =>
  levers.filter(
    ({ key }) => !found.some(({ change }) => change.overrides.every((set) => pathOf(set) === key)),
  );

/** In a longer queue, messages only wait longer. */
export const isWaiting = ({ levers }: Pick<ResizeFix, "levers">): boolean =>
  levers.some(({ key }) => key.endsWith(".depthMax"));

/** Without a goal, the smallest size would be one that still loses half as much. */
const meetsNoGoal = ({ goals }: ResizeFix): boolean => goals.every((goal) => goal === MOST_ANSWERED_GOAL);

const roughFitting = (search: FixSearch, size: Sizing): Fitting => ({
  estimate: async ({ factor }) => factor,
  least: async (way, _, k) => {
    const hasPrice = isWaiting(way) || (search.list.missed.length > 0 && !isUnpaid(way));
    const least =
      (hasPrice && meetsNoGoal(way) ? await size.unfitted(way) : undefined) ??
      (await leastInTime(search, way, k, QUICK)) ??
      (await size.least(way, k, QUICK));
    return least && size.trimmed(least, QUICK);
  },
  equivalents: async () => [],
});

const closeFitting = (search: FixSearch, size: Sizing): Fitting => ({
  estimate: (way, k) => size.guess(way, k),
  least: async (way, factor, k) => {
    const least =
      (meetsNoGoal(way) ? await size.unfitted({ ...way, factor }) : undefined) ??
      (await leastInTime(search, way, k, THOROUGH)) ??
      (await size.least(way, k, THOROUGH)) ??
      (await size.leastForSome(way, k, THOROUGH)) ??
      (await size.unfitted(way));
    return least && size.trimmed(least, THOROUGH);
  },
  equivalents: async (advised, others, k) =>
    size.timeouts.length > 0 ? [] : equivalentSizes(search, advised, others, k),
});

async function addRounds(
  search: SizeSearch,
  rounds: readonly Round[],
  k: number,
  hopeless: readonly string[] = [],
): Promise<void> {
  const { list, size } = search;
  for (const { kind, levers, factor } of rounds) {
    // Larger pools before a saturated database only move the overload, so its cores are worth trying.
    const complete = list.found.filter(({ cure }) => list.areAll(cure.goals) && cure.condition === undefined);
    const movesImpact = (one: Found) => one.hasDrawback === true || leavesOverload(one);
    const isOnlyMoved = kind === "lastResort" && list.found.some(movesImpact) && complete.every(movesImpact);
    const open = () => [...new Set([...(isOnlyMoved ? list.missed : []), ...list.open])];
    const goals = open().filter((goal) => !hopeless.includes(goal));
    if (goals.length === 0) continue;
    // A higher rate limit of a partner is worth knowing beside a waiting room.
    const isWanted = isOnlyMoved || list.left.length > 0 || list.found.every((one) => one.isFeltByUsers);
    if ((kind === "lastResort" && !isWanted) || (kind === "cores" && list.left.length === 0)) break;
    list.maybe = await resizeFixes(size, levers, factor, goals, k);
    for (const lever of levers.filter((one) => size.isPossible(one, factor))) {
      const alone = list.maybe.find((way) => way.levers.every((one) => one === lever));
      const effect = alone && {
        meets: list.missed.filter((goal) => alone.goals.includes(goal)),
        helps: true,
      };
      list.tried.add({ change: triedSizes(search, [lever], factor), k, ...(effect && { effect }) });
    }
    for (const ways of alternatives(list.maybe)) {
      if (ways.some((way) => way.goals.some((goal) => open().includes(goal))))
        await addCheapest(search, ways, k);
      list.maybe = list.maybe.filter((way) => !ways.includes(way));
    }
  }
}

/** Sizes as the list of tried changes has them. A connection limit may be why more servers did not help. */
function triedSizes({ scenario, size }: SizeSearch, levers: readonly Lever[], factor: number): Change {
  const edits = levers.map((lever): SizeEdit => {
    const wanted = sizeOf(lever, factor);
    const edit = sizeEdit(scenario, lever, wanted);
    const exceeded = limitsExceededBy(scenario, lever, wanted.to);
    if (exceeded.length === 0) return edit;
    return {
      ...edit,
      pools: poolsToMatch(scenario, lever, wanted.to).length > 0 ? "smaller" : { exceeded },
    };
  });
  return { ...sizeChange(scenario, { levers, factor }), what: [...size.timeouts.flatMap(editsOf), ...edits] };
}

/** Groups of sizes that meet the same goals, most goals first. Goals of an earlier group are skipped. */
function alternatives(ways: readonly ResizeFix[]): ResizeFix[][] {
  const most = [...ways].sort((a, b) => b.goals.length - a.goals.length);
  const saved = new Set<string>();
  const found: ResizeFix[][] = [];
  for (const { goals } of most) {
    if (goals.every((goal) => saved.has(goal))) continue;
    found.push(ways.filter((way) => goals.every((goal) => way.goals.includes(goal))));
    for (const goal of goals) saved.add(goal);
  }
  return found;
}

/** Adds the cheapest of several sizes with the same effect that is confirmed with other seeds at the scenario's own scale. */
async function addCheapest(search: SizeSearch, ways: readonly ResizeFix[], k: number): Promise<void> {
  const { scenario, list, size, fitting } = search;
  const measured = await Promise.all(
    ways.map(async (way) => ({ ...way, factor: await fitting.estimate(way, k) })),
  );
  const triedFactor = ways[0]?.factor ?? MORE;
  const hasPrices = measured.every((way) => isUnpaid(way) || sizeCost(scenario, way) !== undefined);
  const priceOf = (way: ResizeFix) =>
    hasPrices && !isUnpaid(way) ? (sizeCost(scenario, way) ?? 0) : way.factor;
  // Pools and limits are free, servers are not.
  const ranked = [...measured].sort(
    (a, b) =>
      Number(isUnpaid(b)) - Number(isUnpaid(a)) ||
      Number(isWaiting(a)) - Number(isWaiting(b)) ||
      priceOf(a) - priceOf(b),
  );
  // Nobody buys servers that meet no goal and leave many requests unanswered.
  const isWorthBuying = (outcome: TrialOutcome) =>
    list.missed.length === 0 ||
    list.missed.some((goal) => outcome.stateOf(goal) === "kept") ||
    outcome.affectedCount("unanswered") <= NEARLY_PAID * list.own.affectedCount("unanswered");
  for (const [place, untrimmed] of ranked.entries()) {
    const least = await fitting.least(untrimmed, triedFactor, k);
    if (least === undefined) continue;
    const { levers, factor, tooFew, outcome } = least;
    const way = { ...untrimmed, levers, factor };
    if (!isUnpaid(way) && !isWorthBuying(outcome)) continue;
    const candidates = untrimmed.levers.map((lever) => triedSizes(search, [lever], triedFactor));
    const reject = (drawback?: Drawback) =>
      list.reject(outcome, triedSizes(search, levers, factor), candidates, drawback);
    if (
      levers.some((lever) => size.mayWorsen(lever)) &&
      (await worsensQuietDay(search, outcome.trial.overrides, k))
    ) {
      reject({ kind: "harmsQuietDay" });
      continue;
    }
    const others = await fitting.equivalents(way, ranked.slice(place + 1), k);
    const change = sizeChange(scenario, way, tooFew);
    if (isUnconditional(change)) await addFewerServers(search, way);
    if (!list.add(outcome, change, { way, others })) reject();
    else if (isUnconditional(change)) return;
  }
}

/** The smallest sizes that have nearly all messages in time, if no goal limits late messages. Half of them would be a poor aim. */
async function leastInTime(
  { trials, scenario, list }: FixSearch,
  way: ResizeFix,
  k: number,
  closeness: Closeness,
) {
  if (list.missed.length > 0 || mainImpactKind(list.own) !== "late") return undefined;
  const isKept: IsKept = (outcome, goal) =>
    list.isKept(outcome, goal) &&
    outcome.affectedCount("late") <= NEARLY_PAID * list.own.affectedCount("late");
  return new Sizing(trials, scenario, list.own, isKept).least(way, k, closeness);
}

/** The sizes that do as much as the advised one at scale 1/k, and no other drawback. */
async function equivalentSizes(
  { trials, scenario, list }: FixSearch,
  advised: ResizeFix,
  ways: readonly ResizeFix[],
  k: number,
): Promise<ResizeFix[]> {
  const run = (overrides: Overrides, seeds = 1) => trials.runIfAffordable({ overrides, k, seeds });
  const before = await run([]);
  const best =
    ways.length === 0 ? undefined : await run(sizeOverrides(scenario, advised.levers, advised.factor));
  if (before === undefined || best === undefined) return [];
  const isAlike = (after: TrialOutcome) =>
    best.goalsThatAre("kept").every((goal) => after.stateOf(goal) === "kept") &&
    !isClearlyMore(
      after.affectedCount("unanswered"),
      SAME_EFFECT_RATIO_MAX * best.affectedCount("unanswered"),
      k,
    );
  const found: ResizeFix[] = [];
  for (const way of ways) {
    const after = await run(sizeOverrides(scenario, way.levers, way.factor));
    if (after === undefined || !isAlike(after) || isRegression(before, after)) continue;
    // The size was fitted to the first seed, so it is held to as many seeds as the advised one.
    const seeds = list.own.isQuick && trials.hasRunsToSpare ? SEEDS_MAX : list.own.seedsAtLimit;
    const confirmed = await run(after.trial.overrides, seeds);
    // The sentence about such a size has no room for a warning.
    if (confirmed === undefined || !confirmed.hasOnlyCaveatsOf(best)) continue;
    if (advised.goals.every((goal) => list.isKept(confirmed, goal) && !confirmed.isClose(goal)))
      found.push({ ...way, condition: sizeChange(scenario, way).condition });
  }
  return found;
}

/**
 * Adds the fewest servers that answer nearly all requests, if a goal needs at least twice as many servers as there are, of which a fault hits
 * some. Many servers only lower the share of requests that reach the failed ones.
 */
async function addFewerServers(
  { trials, scenario, list }: FixSearch,
  { levers, goals, factor }: ResizeFix,
): Promise<void> {
  const { own } = list;
  const [lever, ...others] = levers;
  if (lever === undefined || others.length > 0 || !lever.key.endsWith(".servers")) return;
  const { count, name = "" } = lever;
  if (advisedAmount(lever, factor) < 2 * count || !partsHit(scenario).has(name)) return;
  if (mainImpactKind(own) !== "unanswered") return;
  const halfOf = (more: number) => Math.floor(more / 2);
  let fewest: { readonly factor: number; readonly outcome: TrialOutcome } | undefined;
  for (let more = halfOf(advisedAmount(lever, factor) - count); more > 0; more = halfOf(more)) {
    // Sizes are rounded up.
    const less = (count + more - 0.5) / count;
    const overrides = sizeOverrides(scenario, [lever], less);
    const outcome = await trials.runIfAffordable({ overrides, k: own.trial.k, seeds: SEEDS });
    if (
      outcome === undefined ||
      outcome.affectedCount("unanswered") > NEARLY_PAID * own.affectedCount("unanswered")
    )
      break;
    fewest = { factor: less, outcome };
  }
  if (fewest === undefined) return;
  const way = { levers, goals, factor: fewest.factor };
  list.add(fewest.outcome, sizeChange(scenario, way), { way });
}
