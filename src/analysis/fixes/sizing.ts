import { isClearlyMore } from "../../result/derived/significance.ts";
import { mergeOverrides, type Overrides } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import type { Cure } from "../../result/schema/fixes.ts";
import { isDatabase } from "../../scenario/databases/is-database.ts";
import { extraCost, type SizeParameter, sizeParametersOf } from "../../scenario/parameters/levers.ts";
import { totalOf } from "../../scenario/parts/access.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { callsOfService, serverCount } from "../../scenario/services/work.ts";
import { hasOnlyCustomRequests } from "../../scenario/steps.ts";
import { fewest } from "../causes/causes.ts";
import { type Change, editsOf, type SizeEdit } from "../changes/change.ts";
import { allOf, type Condition, onlyIf } from "../changes/condition.ts";
import { onlyBuffers, poolsToMatch, resizeOverrides } from "../changes/lacking.ts";
import { missingTimeouts } from "../changes/settings/blocking-calls.ts";
import { areAllSetsHit, partsBeyondHelp, partsSlowed } from "../changes/settings/disturbed-parts.ts";
import { SEEDS, type Trial } from "../search/base-run.ts";
import { type IsKept, MOST_ANSWERED_GOAL } from "../search/halved-impact.ts";
import { halve } from "../search/limit/boundary.ts";
import { lossLimitsOf } from "../search/losses.ts";
import { reducedImpacts, type TrialOutcome } from "../search/outcome.ts";
import { RunLimitError, type Trials, unlessRunLimit } from "../search/trials.ts";
import { safeFactor } from "./safe-size.ts";

/** Factor by which sizes are enlarged first. */
export const MORE = 4;
/** Factor by which sizes are enlarged if `MORE` does not help. */
export const MOST = 16;

/** Maximum factor on a current size in advice. */
export const BOUGHT_MAX = 3;
/** The smallest sufficient size without a price is enlarged by this factor, because seeds that were not tried often need more. */
const SPARE = 1.2;
/** A smaller size is no worse if a larger one reduces the impact by less than this share. */
const NO_WORSE = 0.1;
/** Sizes that are no settings: part of a machine, and the limits of partners. */
const FIXED =
  /^((?:services|databases)\..+\.cores|sets\.storage\.(commits|reads)|partners\..+\.limit|bank\..+)$/;

/** Sizes of which more may be advised: not of a part that is slow or fails as a whole, because more of it would fail, too. */
export function advisableSizes(scenario: Scenario, result: Result): (size: SizeParameter) => boolean {
  const hit = partsBeyondHelp(scenario, result);
  return (size) =>
    !FIXED.test(size.key) &&
    !hit.has(size.name ?? "") &&
    !onlyBuffers(scenario, size, ["threads", "overload.rate", "overload.limit"]) &&
    !(size.key.startsWith("sets.") && areAllSetsHit(scenario));
}

/**
 * Sizes for goals that nothing else meets: the servers of slowed services, although more of them are slow, too, and the cores of a service that is a
 * single machine, as databases are, the rate limits of partners, and the connections to a slow partner.
 */
export function lastResorts(scenario: Scenario, result: Result): (size: SizeParameter) => boolean {
  const slowed = partsSlowed(scenario, result);
  return ({ key, name = "" }) =>
    key === `services.${name}.servers`
      ? slowed.has(name)
      : key === `partners.${name}.limit` ||
        (key === `partners.${name}.connections` && slowed.has(name)) ||
        key === `databases.${name}.cores` ||
        (key === `services.${name}.cores` && (scenario.services?.[name]?.servers ?? 1) === 1);
}

/** What must be true for a larger size to help, if the scenario does not model it. */
export function conditionOf(scenario: Scenario, { key, name = "" }: Pick<SizeParameter, "key" | "name">) {
  const service = scenario.services?.[name];
  if (
    key === `services.${name}.servers` &&
    service &&
    serverCount(service, scenario) === 1 &&
    isDatabase(name, scenario)
  )
    return onlyIf("canBeSpread", name);
  if (/^(partners\..+\.c|(?:services|databases)\..+\.maxC)onnections$/.test(key))
    return onlyIf("takesConnections", name);
  if (key === `partners.${name}.limit`) return onlyIf("agrees", name);
  // A pool whose calls fail when it is full is a bulkhead.
  const [, from = "", to = ""] = /^services\.([^.]+)\.calls\.([^.]+)\.pool$/.exec(key) ?? [];
  const caller = scenario.services?.[from];
  if (caller?.calls[to]?.whenFull === "fail" && caller.threads !== "none" && !Array.isArray(caller.does))
    return onlyIf("mayBlockMore", from, to);
  if (!key.endsWith(".threads")) return undefined;
  if (service?.cores === undefined && callsOfService(service).length === 0)
    return onlyIf("hasSpareCpu", name);
  return isDatabase(name, scenario) ? onlyIf("hasMemory", name) : undefined;
}

/** A size that may grow less than others: it needs less, or a limit allows no more. */
export type Lever = SizeParameter & { readonly factorMax?: number };

/** Sizes that would have met some goals if enlarged by a factor, at a coarse scale. */
export interface ResizeFix {
  readonly levers: readonly Lever[];
  readonly goals: readonly string[];
  readonly factor: number;
  /** For an equivalent of another size: what must be true for it. */
  readonly condition?: Condition | undefined;
}

export const isUnpaid = ({ levers }: Pick<ResizeFix, "levers">): boolean =>
  levers.every(({ size }) => size.price === undefined);

/** Precision of the search for the smallest sufficient size at the scenario's own scale. */
export interface Closeness {
  /** Factors to try, relative to the estimate from a coarse scale. */
  readonly around: readonly number[];
  /** Final precision, as a factor. */
  readonly close: number;
  /** Number of seeds with which a size must be enough, if runs are short. */
  readonly seeds: number;
}
/** Precision of the estimate at a coarse scale, as a factor. */
const GUESSED = 1.1;
/** Number of runs that confirm the estimate at the scenario's own scale. */
const CONFIRMED = 2;

/** Factor on a size that meets the goals, but is saturated at the end of a run. */
const WITH_HEADROOM = 1.25;

export interface Least {
  readonly levers: readonly Lever[];
  readonly factor: number;
  /** The largest factor that was tried and not enough. */
  readonly tooFew: number;
  readonly outcome: TrialOutcome;
}

/**
 * Enlarged sizes as a change, with their condition and price.
 *
 * @param tooFew the largest factor that was not enough
 */
export function sizeChange(
  scenario: Scenario,
  { levers, factor }: Pick<ResizeFix, "levers" | "factor">,
  tooFew?: number,
): Change {
  const sizes = sizeEdits(scenario, { levers, factor }, tooFew);
  return {
    what: [...missingTimeouts(scenario).flatMap(editsOf), ...sizes],
    overrides: sizeOverrides(scenario, levers, factor),
    condition: allOf(...levers.map((lever) => conditionOf(scenario, lever))),
    cost: sizeCost(scenario, { levers, factor }),
  };
}

export function sizeOverrides(
  scenario: Scenario,
  levers: readonly SizeParameter[],
  factor: number,
): Overrides {
  // Two settings may share a key.
  return [poolsToMatch, resizeOverrides]
    .flatMap((change) => levers.map((lever) => change(scenario, lever, advisedAmount(lever, factor))))
    .reduce(
      mergeOverrides,
      missingTimeouts(scenario).flatMap(({ overrides }) => overrides),
    );
}

/** Undefined without prices, and for autoscaled services, whose servers are billed by their largest number. */
export function sizeCost(
  scenario: Scenario,
  { levers, factor }: Pick<ResizeFix, "levers" | "factor">,
): number | undefined {
  const { services = {} } = scenario;
  if (levers.some(({ name = "" }) => services[name]?.scaling !== undefined)) return undefined;
  const paid = levers.filter(
    (lever) => lever.size.price !== undefined || extraCost(scenario, lever, 2 * lever.count),
  );
  if (paid.length === 0) return undefined;
  const costs = paid.map((lever) => extraCost(scenario, lever, advisedAmount(lever, factor)));
  return costs.reduce<number | undefined>(
    (sum, cost) => (sum === undefined || cost === undefined || cost === 0 ? undefined : sum + cost),
    0,
  );
}

/** Runs the scenario with larger sizes. */
export class Sizing {
  private readonly trials: Trials;
  private readonly scenario: Scenario;
  readonly own: TrialOutcome;
  private readonly isKept: IsKept;
  /** Timeouts that come with every size. Without them, a larger size only delays the moment when all threads are blocked. */
  readonly timeouts: ReturnType<typeof missingTimeouts>;

  constructor(trials: Trials, scenario: Scenario, own: TrialOutcome, isKept: IsKept) {
    this.trials = trials;
    this.scenario = scenario;
    this.own = own;
    this.isKept = isKept;
    this.timeouts = missingTimeouts(scenario);
  }

  keeps(outcome: TrialOutcome, goals: readonly string[]): boolean {
    return goals.every((goal) => this.isKept(outcome, goal));
  }

  /** Whether a size can be changed: faults may name sets that a new number of sets renames, and a scenario may not use the size. */
  isPossible(lever: SizeParameter, factor: number): boolean {
    const overrides = resizeOverrides(this.scenario, lever, advisedAmount(lever, factor));
    return overrides.length > 0 && this.trials.isValid(overrides);
  }

  /**
   * More consumers may use up the tries of more messages on a part that fails. More servers may use up the connections of a database, and have
   * more caches to fill.
   */
  mayWorsen({ key, name = "" }: SizeParameter): boolean {
    const { services = {} } = this.scenario;
    if (key === `services.${name}.servers`)
      return Object.entries(services[name]?.calls ?? {}).some(
        ([to, terms]) => services[to]?.maxConnections !== undefined || terms?.cache?.location === "server",
      );
    return (
      key.endsWith(".consumers") &&
      queuesByName(this.scenario.queues).get(name)?.calls !== undefined &&
      hasOnlyCustomRequests(this.scenario)
    );
  }

  /** A size with a condition is worse than one with a price, and that is worse than a free one. */
  drawbackOf(lever: SizeParameter): number {
    return conditionOf(this.scenario, lever) === undefined ? Number(lever.size.price !== undefined) : 2;
  }

  /** Goals that are met with each group of sizes enlarged by a factor. */
  async kept(
    goals: readonly string[],
    groups: readonly (readonly SizeParameter[])[],
    factor: number,
    k: number,
  ): Promise<ReadonlySet<string>[]> {
    const trials = groups.map((levers) => ({
      overrides: sizeOverrides(this.scenario, levers, factor),
      k,
      seeds: 1,
    }));
    const outcomes = await this.trials.run(trials);
    return outcomes.map((outcome) => new Set(goals.filter((goal) => this.isKept(outcome, goal))));
  }

  /** Goals that are missed at the scenario's own scale even if all sizes are far larger. */
  async lostWithPlenty(goals: readonly string[]): Promise<string[]> {
    if (goals.length === 0) return [];
    const levers = sizeParametersOf(this.scenario).filter((lever) => this.isPossible(lever, MOST));
    const [kept] = await this.kept(goals, [levers], MOST, this.own.trial.k);
    return goals.filter((goal) => kept?.has(goal) !== true);
  }

  /** Runs the scenario with enlarged sizes, as far as its goals need. */
  async with({ levers, goals }: ResizeFix, factor: number, { k, seeds }: Pick<Trial, "k" | "seeds">) {
    const until = lossLimitsOf(this.scenario, this.own).filter(({ goal }) => goals.includes(goal));
    return this.trials.runOne({ overrides: sizeOverrides(this.scenario, levers, factor), k, seeds, until });
  }

  /** Estimates the smallest sufficient factor at a coarse scale, as precisely as the remaining runs allow. */
  async guess(way: ResizeFix, k: number): Promise<number> {
    let enough = way.factor;
    const isLacking = async (x: number) => {
      // Leaves the runs that confirm the estimate. The events of a large system are enough for one only.
      if (this.trials.runsLeftAt(this.own.trial.k) < (this.own.isShort ? CONFIRMED : 1))
        throw new RunLimitError();
      const is = !this.keeps(await this.with(way, x, { k, seeds: 1 }), way.goals);
      if (!is) enough = x;
      return is;
    };
    await untilTooMany(() => halve({ holds: 1, fails: way.factor }, GUESSED, isLacking));
    return enough;
  }

  /** Finds the smallest sufficient factor at the scenario's own scale with all seeds. Undefined if none is enough. */
  async least(way: ResizeFix, k: number, { around, close, seeds }: Closeness): Promise<Least | undefined> {
    const { k: asked } = this.own.trial;
    const outcomes = new Map<number, TrialOutcome>();
    let tooFew = 1;
    let enough = Number.POSITIVE_INFINITY;
    const isEnough = async (x: number): Promise<boolean> => {
      const outcome = await this.confirmed(way, x, seeds);
      if (outcome === undefined) tooFew = Math.max(tooFew, x);
      if (outcome === undefined) return false;
      outcomes.set(x, outcome);
      enough = Math.min(enough, x);
      return true;
    };
    const isGuessed = k !== asked;
    const guess = isGuessed ? await this.guess(way, k) : way.factor;
    // Other seeds may need more than the first one.
    for (const times of isGuessed ? around : [1, ...around])
      if (await isEnough(Math.min(MOST, times * guess))) break;
    if (enough === Number.POSITIVE_INFINITY) return undefined;
    // Around an estimate, slightly less is hardly ever enough.
    let next = isGuessed ? enough / close : Math.sqrt(enough);
    await untilTooMany(async () => {
      while (enough > close * tooFew) {
        await isEnough(next);
        next = Math.sqrt(enough * tooFew);
      }
    });
    const spare = isUnpaid(way) ? SPARE : 1;
    const safe = Math.min(MOST, safeFactor(this.scenario, way.levers, spare * enough));
    await untilTooMany(async () => {
      if (safe > enough && (await isEnough(safe))) enough = safe;
      // The calculation knows no faults. A size that stays saturated meets its goals only in a short run.
      const larger = Math.min(MOST, WITH_HEADROOM * enough);
      const isSaturatedAt = (x: number) => outcomes.get(x)?.isEverSaturatedAtEnd;
      if (isSaturatedAt(enough) && (await isEnough(larger)) && !isSaturatedAt(larger)) enough = larger;
    });
    return { levers: way.levers, factor: enough, tooFew, outcome: outcomes.get(enough) as TrialOutcome };
  }

  /** Like `least`, for the goals that all seeds meet with far larger sizes. Another goal may land on its limit. */
  async leastForSome(way: ResizeFix, k: number, closeness: Closeness): Promise<Least | undefined> {
    const outcome = await this.with({ ...way, goals: [] }, MOST, { k: this.own.trial.k, seeds: SEEDS });
    const goals = way.goals.filter((goal) => this.isKept(outcome, goal));
    return goals.every((goal) => goal === MOST_ANSWERED_GOAL) || goals.length === way.goals.length
      ? undefined
      : this.least({ ...way, goals }, k, closeness);
  }

  /** Sizes as they were found, with all seeds. If some seeds miss the goals with them, they may still spare most users. */
  async unfitted({ levers, factor }: ResizeFix): Promise<Least | undefined> {
    const { trial, seedsAtLimit: seeds } = this.own;
    const outcome = await this.trials.runIfAffordable({
      overrides: sizeOverrides(this.scenario, levers, factor),
      k: trial.k,
      seeds,
    });
    return outcome && { levers, factor, tooFew: 1, outcome };
  }

  /**
   * Halves each size as long as that is no worse. Of sizes that help only together, one decides the factor. A size that meets no goal may be far
   * beyond the point from which another part limits.
   */
  async trimmed(least: Least, { seeds }: Closeness): Promise<Least> {
    const goals = this.own.goalsThatAre("missed").filter((goal) => this.isKept(least.outcome, goal));
    const isFitted = least.levers.length === 1 && goals.length > 0;
    let best = least;
    await untilTooMany(async () => {
      // Once a later size is smaller, more of an earlier one may be useless.
      const places = [...least.levers.keys()];
      for (const place of isFitted ? [] : [...places, ...places.slice(0, -1)])
        for (
          let factorMax = Math.min(least.factor, best.levers[place]?.factorMax ?? least.factor) / 2;
          factorMax > SPARE;
          factorMax /= 2
        ) {
          const levers = best.levers.map((lever, i) => (i === place ? { ...lever, factorMax } : lever));
          const outcome = await this.confirmed(
            { levers, goals, factor: least.factor },
            least.factor,
            goals.length > 0 ? seeds : SEEDS,
          );
          if (
            outcome === undefined ||
            [this.own, least.outcome].some((other) => outcome.losesMoreMessages(other))
          )
            break;
          // If some seeds collapse and others do not, their ranges overlap, however far the means are apart.
          const lost = [outcome, least.outcome].map((one) => one.affectedCount("unanswered")) as [
            number,
            number,
          ];
          if (isClearlyMore((1 - NO_WORSE) * lost[0], lost[1], outcome.trial.k)) break;
          if (reducedImpacts(outcome, least.outcome, NO_WORSE).length > 0) break;
          best = { ...least, levers, outcome };
        }
    });
    return best;
  }

  /** The outcome with enlarged sizes, if it meets the goals with all seeds. A size that was fitted to three seeds may be too small for others. */
  private async confirmed(way: ResizeFix, factor: number, most: number): Promise<TrialOutcome | undefined> {
    const isKeptBy = async (seeds: number) => {
      const outcome = await this.with(way, factor, { k: this.own.trial.k, seeds });
      return this.keeps(outcome, way.goals) ? outcome : undefined;
    };
    const outcome = (await isKeptBy(1)) && (await isKeptBy(SEEDS));
    return outcome && this.own.isShort ? (await isKeptBy(most)) && outcome : outcome;
  }
}

/** Ends a search without an error when no more runs are allowed. */
const untilTooMany = (search: () => Promise<unknown>) => search().catch(unlessRunLimit);

/** The smallest groups of sizes that meet goals if enlarged by a factor. */
export async function resizeFixes(
  size: Sizing,
  all: readonly SizeParameter[],
  factor: number,
  goals: readonly string[],
  k: number,
): Promise<ResizeFix[]> {
  const levers = all.filter((lever) => size.isPossible(lever, factor));
  const placeOf = (way: ResizeFix) => levers.findIndex((lever) => way.levers.includes(lever));
  // Of sizes that help only together, the first ones are dropped if later ones do as much.
  const byDrawback = levers.toSorted((a, b) => size.drawbackOf(b) - size.drawbackOf(a));
  const ways = await fewest(
    byDrawback,
    goals,
    (groups) => size.kept(goals, groups, factor, k),
    (lever) => size.mayWorsen(lever),
  );
  return ways
    .map((way) => ({
      factor,
      levers: levers.filter((lever) => way.changes.includes(lever)),
      goals: way.goals,
    }))
    .sort((a, b) => placeOf(a) - placeOf(b));
}

/** A size enlarged by a factor: rounded up to whole units in each set, or to three digits. */
export function amountOf(
  { count, isCounted, step = 1 }: Pick<SizeParameter, "count" | "isCounted" | "step">,
  factor: number,
): number {
  return isCounted ? step * Math.ceil((factor * count) / step) : Number((factor * count).toPrecision(3));
}

/** The enlarged size that advice recommends. Sizes with a price grow by a factor of `BOUGHT_MAX` at most. */
export function advisedAmount(lever: Lever, wanted: number): number {
  // A size that is not counted is told by its factor, which has one decimal.
  const factor = lever.isCounted ? wanted : Math.ceil(10 * wanted - 1e-9) / 10;
  return amountOf(
    lever,
    Math.min(factor, lever.factorMax ?? factor, lever.size.price === undefined ? factor : BOUGHT_MAX),
  );
}

/** The enlarged size as a result records it. */
export const sizeOf = (lever: Lever, factor: number, tooFew = 1): Cure["more"][number] => ({
  what: lever.what,
  isCounted: lever.isCounted,
  from: lever.count,
  to: advisedAmount(lever, factor),
  tooFew: tooFew === 1 || tooFew >= (lever.factorMax ?? MOST) ? lever.count : advisedAmount(lever, tooFew),
});

export const sizeEdits = (
  scenario: Scenario,
  { levers, factor }: Pick<ResizeFix, "levers" | "factor">,
  tooFew?: number,
): SizeEdit[] => levers.map((lever) => sizeEdit(scenario, lever, sizeOf(lever, factor, tooFew)));

export function sizeEdit(scenario: Scenario, lever: SizeParameter, size: SizeEdit["size"]): SizeEdit {
  const { key, name = "" } = lever;
  const minimum = totalOf(scenario.services?.[name]?.scaling?.min ?? 0);
  return {
    kind: "size",
    key,
    size,
    isMinimum: key === `services.${name}.servers` && minimum === size.from,
  };
}
