import { sizesText } from "../../answer/sizes-text.ts";
import { listText } from "../../result/listed.ts";
import { plainText } from "../../result/message.ts";
import { type Headroom, hasLittleHeadroom, headroomByPart } from "../../result/parts/headroom.ts";
import type { Result } from "../../result/result.ts";
import { isClearlyMore } from "../../result/significance.ts";
import { estimateLoad, utilisationOf } from "../../scenario/flow/flow.ts";
import { inRegion, type SizeParameter, sizeParametersOf } from "../../scenario/levers.ts";
import { activeFaults } from "../../scenario/names.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { serverCount } from "../../scenario/services/work.ts";
import { SEEDS, SEEDS_AT_LIMIT, SEEDS_MAX } from "../base-run.ts";
import { limitsExceededBy, poolsToMatch, shieldedParts, undersizedParameters } from "../lacking.ts";
import type { TrialOutcome } from "../outcome.ts";
import type { Overrides } from "../overrides.ts";
import { ALIKE } from "../setting-changes/fixes.ts";
import { isRegression, rejectionOf } from "../setting-changes/regression.ts";
import { partsHit } from "../setting-changes/trouble.ts";
import {
  advisableSizes,
  advisedAmount,
  amountOf,
  type Lever,
  lastResorts,
  MORE,
  MOST,
  type ResizeFix,
  resizeFixes,
  Sizing,
  sizeOf,
} from "../sizing.ts";
import { type IsKept, lossOf, MOST_ANSWERED_GOAL } from "../spared.ts";
import type { CureSearch, Found } from "./cure-list.ts";
import { harmsQuietDay } from "./quiet-day.ts";
import { leavesOverload, NEARLY_PAID } from "./rank.ts";

/** Precision of the search for the smallest sufficient size at the scenario's own scale. */
const QUICK = { around: [1.1, 1.5, 2.5], close: 1.2, seeds: SEEDS };
const THOROUGH = { around: [1.05, 1.3, 2, 4, 8, MOST], close: 1.06, seeds: SEEDS_AT_LIMIT };

/** Networks, access servers and databases that are less busy at their peak are not enlarged. */
const USED = 0.2;

/** Adds larger sizes of saturated parts, then of others, to the list of cures. */
export async function findSizes(search: CureSearch, result: Result): Promise<void> {
  const { trials, scenario, list, coarse, isQuick } = search;
  const { k: asked } = list.own.trial;
  const size = new Sizing(trials, scenario, list.own, list.isKept);
  const isOffered = advisableSizes(scenario, result);
  const saturated = [...new Set(undersizedParameters(scenario, result).flat())];
  const lacked = saturated.filter(isOffered);
  const rooms = headroomByPart(result);
  const tight = [...rooms.filter(hasLittleHeadroom), ...shieldedParts(scenario, result)];
  const nearlyLacked = [...new Set(undersizedParameters(scenario, result, tight).flat())].filter(
    (lever) => !saturated.some(({ key }) => key === lever.key),
  );
  const crowded = nearlyLacked.filter(isOffered);
  // A loop of restarts lets the part behind it rest now and then. Among more servers, a bad one gets fewer calls.
  const near = [...saturated, ...nearlyLacked];
  const isOfBadServer = ({ key }: SizeParameter) =>
    activeFaults(scenario).some(
      (fault) => fault.kind === "grayService" && fault.servers && key === `services.${fault.service}.servers`,
    ) && near.every((other) => other.key !== key);
  const isLastResort = lastResorts(scenario, result);
  const last = [...near, ...(isQuick ? [] : sizeParametersOf(scenario).filter(isOfBadServer))]
    .filter(isLastResort)
    // The rate limit of a standby is among the settings, too.
    .filter(({ key }) => !list.found.some(({ cure }) => cure.set.every((set) => set.startsWith(`${key}=`))))
    // Machines have whole cores.
    .map((lever) => ({
      ...lever,
      isCounted: lever.key.endsWith(".limit") ? lever.isCounted : Number.isInteger(lever.count),
    }));
  // A queue for several cores rides out a slowdown that overloads as many single servers.
  const cores = (isQuick ? [] : near)
    .filter(
      (lever) =>
        lever.key.endsWith(".cores") && partsHit(scenario).has(lever.name ?? "") && !isLastResort(lever),
    )
    .map((lever) => ({ ...lever, isCounted: Number.isInteger(lever.count) }));
  // More databases also mean more queues, and would seem to help for that reason.
  const isUsed = ({ key, name, kinds }: SizeParameter) =>
    (name !== undefined && !key.startsWith("lines.")) ||
    rooms.some(({ load, full }) => kinds.includes(load.kind) && full.value >= USED);
  // More servers may help only because each of them brings a pool, which costs nothing.
  const pools = crowded.filter(
    ({ key }) => key.endsWith(".pool") && lacked.some(({ name }) => key.startsWith(`services.${name}.`)),
  );
  // More consumers may use up the connections to a slow partner, which had enough before.
  const isWorthTrying = (lever: SizeParameter) =>
    isOffered(lever) ? isUsed(lever) : lever.key.endsWith(".connections") && isLastResort(lever);
  const rounds = [
    { levers: [...lacked, ...pools], factor: MORE },
    { levers: [...lacked, ...crowded], factor: MOST },
    ...(isQuick ? [] : [{ levers: sizeParametersOf(scenario).filter(isWorthTrying), factor: MOST }]),
    { levers: last, factor: MORE },
    { levers: cores, factor: MORE },
  ];
  const fitted = (lever: SizeParameter) =>
    withinLimits(scenario, withMaxKept(scenario, whereNeeded(scenario, lever, rooms)));
  list.lacking = [...lacked, ...last, ...crowded].map(fitted).filter((lever) => size.isPossible(lever, MORE));
  for (const k of isQuick ? [coarse] : new Set([coarse, asked])) {
    list.compareWith((await trials.run([{ sets: [], k, seeds: 1 }]))[0] as TrialOutcome);
    const hopeless = k === coarse ? [] : await size.lostWithPlenty(list.open);
    for (const { levers: all, factor } of rounds) {
      const levers = all.map(fitted);
      // Larger pools before a saturated database only move the overload, so its cores are worth trying.
      const complete = list.found.filter(
        ({ cure }) => list.areAll(cure.goals) && cure.condition === undefined,
      );
      const movesHarm = (one: Found) => one.hasDrawback === true || leavesOverload(one);
      const isOnlyMoved = all === last && list.found.some(movesHarm) && complete.every(movesHarm);
      const open = () => [...new Set([...(isOnlyMoved ? list.missed : []), ...list.open])];
      const goals = open().filter((goal) => !hopeless.includes(goal));
      if (goals.length === 0) continue;
      // A higher rate limit of a partner is worth knowing beside a waiting room.
      const isWanted = isOnlyMoved || list.left.length > 0 || list.found.every((one) => one.isFeltByUsers);
      if ((all === last && !isWanted) || (all === cores && list.left.length === 0)) break;
      list.maybe = await resizeFixes(size, levers, factor, goals, k);
      for (const lever of levers)
        if (size.isPossible(lever, factor)) {
          const what = triedSizeText(scenario, lever, factor);
          list.tried.add(what);
          list.sizesTried.set(what, size.setsOf([lever], factor));
        }
      for (const ways of alternatives(list.maybe)) {
        if (ways.some((way) => way.goals.some((goal) => open().includes(goal))))
          await addCheapest(search, size, ways, k);
        list.maybe = list.maybe.filter((way) => !ways.includes(way));
      }
    }
  }
}

/** Follows more servers whose pools were made smaller, to stay within a connection limit. */
export const WITH_POOLS = ", with smaller pools";

/** "12 servers of web". Another number may do more, so the text has the one that was run. */
function triedSizeText(scenario: Scenario, lever: Lever, factor: number): string {
  const size = plainText(sizesText([sizeOf(lever, factor)])).replace(/ instead of .*/, "");
  const exceeded = limitsExceededBy(scenario, lever, advisedAmount(lever, factor));
  if (exceeded.length === 0) return size;
  return poolsToMatch(scenario, lever, advisedAmount(lever, factor)).length > 0
    ? `${size}${WITH_POOLS}`
    : `${size}, which need more connections than ${listText(exceeded)} takes`;
}

/** Factors on a pool, if the connection limit of its database allows no more. */
const SMALLER = [8, MORE, 3, 2.5, 2, 1.5, 1.25];

/** A pool grows only as far as its database takes connections, and cores only as far as threads can use them. */
function withinLimits(scenario: Scenario, lever: SizeParameter): Lever {
  const threads = Number(scenario.services?.[lever.name ?? ""]?.threads);
  if (lever.key.endsWith(".cores") && threads > lever.count && threads < MOST * lever.count)
    return { ...lever, factorMax: threads / lever.count };
  const fits = (factor: number) => limitsExceededBy(scenario, lever, amountOf(lever, factor)).length === 0;
  const factorMax = !lever.key.endsWith(".pool") || fits(MOST) ? undefined : SMALLER.find(fits);
  return factorMax === undefined ? lever : { ...lever, factorMax };
}

/** A scaling rule whose maximum is enough for the peak keeps it. A higher one would need smaller pools, or cost more. */
function withMaxKept(scenario: Scenario, lever: SizeParameter): SizeParameter {
  const { name = "", key, count } = lever;
  const service = scenario.services?.[name];
  if (key !== `services.${name}.servers` || service?.scaling === undefined) return lever;
  const load = estimateLoad(scenario).services.get(name);
  if (load === undefined) return lever;
  const most = serverCount({ ...service, servers: service.scaling.max }, scenario);
  return { ...lever, keepsMax: (utilisationOf(load) * count) / most < service.scaling.target };
}

/** Servers are added only in the region that lacks them, if that is a single one. */
function whereNeeded(scenario: Scenario, lever: SizeParameter, rooms: readonly Headroom[]): SizeParameter {
  const lacking = rooms.filter((room) => room.load.name === lever.name && hasLittleHeadroom(room));
  const [region, ...others] = new Set(lacking.map(({ load }) => load.part.split(":")[1]));
  return region === undefined || others.length > 0 ? lever : inRegion(scenario, lever, region);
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
async function addCheapest(
  search: CureSearch,
  size: Sizing,
  ways: readonly ResizeFix[],
  k: number,
): Promise<void> {
  const { scenario, list, isQuick } = search;
  const measured = isQuick
    ? ways
    : await Promise.all(ways.map(async (way) => ({ ...way, factor: await size.guess(way, k) })));
  const triedFactor = ways[0]?.factor ?? MORE;
  const isUnpaid = (way: ResizeFix) => way.levers.every(({ size }) => size.price === undefined);
  const hasPrices = measured.every((way) => isUnpaid(way) || size.costOf(way) !== undefined);
  const priceOf = (way: ResizeFix) => (hasPrices && !isUnpaid(way) ? (size.costOf(way) ?? 0) : way.factor);
  // In a longer queue, messages only wait longer.
  const isWaiting = (way: ResizeFix) => way.levers.some(({ key }) => key.endsWith(".depthMax"));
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
    outcome.people("unanswered") <= NEARLY_PAID * list.own.people("unanswered");
  for (const [place, untrimmed] of ranked.entries()) {
    // Without a goal, the smallest size would be one that still loses half as much.
    const costsMoney = list.missed.length > 0 && !isUnpaid(untrimmed);
    const isForLosses =
      (isWaiting(untrimmed) || costsMoney || !isQuick) &&
      untrimmed.goals.every((goal) => goal === MOST_ANSWERED_GOAL);
    const least =
      (isForLosses ? await size.unfitted({ ...untrimmed, factor: triedFactor }) : undefined) ??
      (await leastInTime(search, untrimmed, k)) ??
      (await size.least(untrimmed, k, isQuick ? QUICK : THOROUGH)) ??
      (isQuick
        ? undefined
        : ((await size.leastForSome(untrimmed, k, THOROUGH)) ?? (await size.unfitted(untrimmed))));
    if (least === undefined) continue;
    const { levers, factor, tooFew, outcome } = await size.trimmed(least, isQuick ? QUICK : THOROUGH);
    const way = { ...untrimmed, levers };
    if (!isUnpaid(way) && !isWorthBuying(outcome)) continue;
    if (levers.some((lever) => size.mayHarm(lever)) && (await harmsQuietDay(search, outcome.trial.sets, k)))
      continue;
    const others =
      isQuick || size.timeouts.length > 0
        ? []
        : await equivalentSizes(search, size, { ...way, factor }, ranked.slice(place + 1), k);
    const how = size.recordOf({ levers, factor }, tooFew);
    const { condition } = how;
    if (condition === undefined) await addFewerServers(search, size, way, factor);
    if (list.add(outcome, how, { way: { ...way, factor }, others }) && condition === undefined) return;
    const harm = rejectionOf(list.own, outcome);
    if (harm !== undefined)
      for (const lever of untrimmed.levers)
        list.noteOnTried(
          triedSizeText(scenario, lever, triedFactor),
          harm,
          // The harm is that of all these sizes together.
          listText(levers.map((one) => triedSizeText(scenario, one, factor))),
        );
  }
}

/** The smallest sizes that have nearly all messages in time, if no goal limits late messages. Half of them would be a poor aim. */
async function leastInTime({ trials, scenario, list, isQuick }: CureSearch, way: ResizeFix, k: number) {
  if (list.missed.length > 0 || lossOf(list.own) !== "late") return undefined;
  const isKept: IsKept = (outcome, goal) =>
    list.isKept(outcome, goal) && outcome.people("late") <= NEARLY_PAID * list.own.people("late");
  return new Sizing(trials, scenario, list.own, isKept).least(way, k, isQuick ? QUICK : THOROUGH);
}

/** The sizes that do as much as the advised one at scale 1/k, and no other harm. */
async function equivalentSizes(
  { trials, list }: CureSearch,
  size: Sizing,
  advised: ResizeFix,
  ways: readonly ResizeFix[],
  k: number,
): Promise<ResizeFix[]> {
  const run = (sets: Overrides, seeds = 1) => trials.runIfAffordable({ sets, k, seeds });
  const before = await run([]);
  const best = ways.length === 0 ? undefined : await run(size.setsOf(advised.levers, advised.factor));
  if (before === undefined || best === undefined) return [];
  const isAlike = (after: TrialOutcome) =>
    best.goalsThatAre("kept").every((goal) => after.stateOf(goal) === "kept") &&
    !isClearlyMore(after.people("unanswered"), ALIKE * best.people("unanswered"), k);
  const found: ResizeFix[] = [];
  for (const way of ways) {
    const after = await run(size.setsOf(way.levers, way.factor));
    if (after === undefined || !isAlike(after) || isRegression(before, after)) continue;
    // The size was fitted to the first seed, so it is held to as many seeds as the advised one.
    const seeds = list.own.isQuick && trials.hasRunsToSpare ? SEEDS_MAX : list.own.seedsAtLimit;
    const confirmed = await run(after.trial.sets, seeds);
    // The sentence about such a size has no room for a warning.
    if (confirmed === undefined || (confirmed.caveat ?? best.caveat) !== best.caveat) continue;
    if (advised.goals.every((goal) => list.isKept(confirmed, goal) && !confirmed.isClose(goal)))
      found.push({ ...way, condition: size.recordOf(way).condition });
  }
  return found;
}

/**
 * Adds the fewest servers that answer nearly all requests, if a goal needs at least twice as many servers as there are, of which a fault hits
 * some. Many servers only lower the share of requests that reach the failed ones.
 */
async function addFewerServers(
  { trials, scenario, list }: CureSearch,
  size: Sizing,
  { levers, goals }: ResizeFix,
  factor: number,
): Promise<void> {
  const { own } = list;
  const [lever, ...others] = levers;
  if (lever === undefined || others.length > 0 || !lever.key.endsWith(".servers")) return;
  const { count, name = "" } = lever;
  if (advisedAmount(lever, factor) < 2 * count || !partsHit(scenario).has(name)) return;
  if (lossOf(own) !== "unanswered") return;
  const halfOf = (more: number) => Math.floor(more / 2);
  let fewest: { readonly factor: number; readonly outcome: TrialOutcome } | undefined;
  for (let more = halfOf(advisedAmount(lever, factor) - count); more > 0; more = halfOf(more)) {
    // Sizes are rounded up.
    const less = (count + more - 0.5) / count;
    const sets = size.setsOf([lever], less);
    const outcome = await trials.runIfAffordable({ sets, k: own.trial.k, seeds: SEEDS });
    if (outcome === undefined || outcome.people("unanswered") > NEARLY_PAID * own.people("unanswered")) break;
    fewest = { factor: less, outcome };
  }
  if (fewest === undefined) return;
  const way = { levers, goals, factor: fewest.factor };
  list.add(fewest.outcome, size.recordOf(way), { way });
}
