/** Fixes that enlarge sizes, such as the number of servers or threads: their amounts, overrides, prices and conditions. */
import { sum } from "d3-array";
import { mergeOverrides, type Overrides } from "../../result/override-path.ts";
import type { Cure } from "../../result/schema/fixes.ts";
import { isDatabase } from "../../scenario/databases/is-database.ts";
import { extraCost, type SizeParameter } from "../../scenario/parameters/levers.ts";
import { totalOf } from "../../scenario/parts/access.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { callsOfService, serverCount } from "../../scenario/services/work.ts";
import { hasOnlyCustomRequests } from "../../scenario/steps.ts";
import { type Change, editsOf, type SizeEdit } from "../changes/change.ts";
import { allOf, type Condition, onlyIf } from "../changes/condition.ts";
import { poolsToMatch, resizeOverrides } from "../changes/lacking.ts";
import { missingTimeouts } from "../changes/settings/blocking-calls.ts";

/** Factor by which sizes are enlarged first. */
export const MORE = 4;
/** Factor by which sizes are enlarged if `MORE` does not help. */
export const MOST = 16;
/** Maximum factor on a size that has a price. */
export const BOUGHT_MAX = 3;

/** A size that a fix enlarges. With `factorMax` it grows less than the fix's other sizes: it needs less, or a limit allows no more. */
export type Lever = SizeParameter & { readonly factorMax?: number };

/** Sizes that meet some goals if they are enlarged together by a factor. */
export interface ResizeFix {
  /** The sizes. */
  readonly levers: readonly Lever[];
  readonly goals: readonly string[];
  readonly factor: number;
  /** For an equivalent of another size: what must be true for it. */
  readonly condition?: Condition | undefined;
}

type Resize = Pick<ResizeFix, "levers" | "factor">;

/** Whether these sizes are free, as pools and limits are. */
export const isUnpaid = ({ levers: sizes }: Pick<ResizeFix, "levers">): boolean => !sizes.some(hasPrice);

export const hasPrice = ({ size }: SizeParameter): boolean => size.price !== undefined;

/**
 * Enlarged sizes as a change, with their condition and price. The change also adds missing timeouts: without them, a larger size only delays the
 * moment when all threads are blocked.
 *
 * @param tooFew the largest factor that was not enough
 */
export function sizeChange(scenario: Scenario, resize: Resize, tooFew?: number): Change {
  const { levers: sizes, factor } = resize;
  return {
    what: [...missingTimeouts(scenario).flatMap(editsOf), ...sizeEdits(scenario, resize, tooFew)],
    overrides: sizeOverrides(scenario, sizes, factor),
    condition: allOf(...sizes.map((size) => conditionOf(scenario, size))),
    cost: sizeCost(scenario, resize),
  };
}

export function sizeOverrides(scenario: Scenario, sizes: readonly Lever[], factor: number): Overrides {
  const timeouts = missingTimeouts(scenario).flatMap(({ overrides }) => overrides);
  const smallerPools = sizes.map((size) => poolsToMatch(scenario, size, advisedAmount(size, factor)));
  const largerSizes = sizes.map((size) => resizeOverrides(scenario, size, advisedAmount(size, factor)));
  // Of two overrides of one key, the later one counts.
  return [...smallerPools, ...largerSizes].reduce(mergeOverrides, timeouts);
}

/** The additional cost. Undefined if a price is missing, and for autoscaled services, whose servers are billed by their largest number. */
export function sizeCost(scenario: Scenario, { levers: sizes, factor }: Resize): number | undefined {
  if (sizes.some(({ name = "" }) => scenario.services?.[name]?.scaling !== undefined)) return undefined;
  const changesBill = (size: Lever) => Boolean(extraCost(scenario, size, 2 * size.count));
  const costs = sizes
    .filter((size) => hasPrice(size) || changesBill(size))
    .map((size) => extraCost(scenario, size, advisedAmount(size, factor)));
  const isKnown = costs.length > 0 && costs.every((cost) => cost !== undefined && cost !== 0);
  return isKnown ? sum(costs) : undefined;
}

/** What must be true for a larger size to help, and the scenario does not model. Undefined if nothing must be. */
export function conditionOf(scenario: Scenario, { key, name = "" }: Pick<SizeParameter, "key" | "name">) {
  const service = scenario.services?.[name];
  if (key === `services.${name}.servers`) {
    const isSingleServer = service !== undefined && serverCount(service, scenario) === 1;
    return isSingleServer && isDatabase(name, scenario) ? onlyIf("canBeSpread", name) : undefined;
  }
  if (CONNECTION_LIMIT.test(key)) return onlyIf("takesConnections", name);
  if (key === `partners.${name}.limit`) return onlyIf("agrees", name);
  if (key.endsWith(".threads")) {
    if (service?.cores === undefined && callsOfService(service).length === 0)
      return onlyIf("hasSpareCpu", name);
    return isDatabase(name, scenario) ? onlyIf("hasMemory", name) : undefined;
  }
  // A pool whose calls fail when it is full is a bulkhead. A larger one lets the callee block more of the caller's threads.
  const [, from = "", to = ""] = /^services\.([^.]+)\.calls\.([^.]+)\.pool$/.exec(key) ?? [];
  const caller = scenario.services?.[from];
  const isBulkhead =
    caller?.calls[to]?.whenFull === "fail" && caller.threads !== "none" && !Array.isArray(caller.does);
  return isBulkhead ? onlyIf("mayBlockMore", from, to) : undefined;
}

const CONNECTION_LIMIT = /^(partners\..+\.connections|(services|databases)\..+\.maxConnections)$/;

/**
 * Whether more of a size may make things worse. More servers may use up the connections of a database, and have more caches to fill. More consumers
 * may use up the attempts of more messages while their callee fails.
 */
export function mayWorsenIfLarger(scenario: Scenario, { key, name = "" }: SizeParameter): boolean {
  const { services = {}, queues } = scenario;
  if (key === `services.${name}.servers`) {
    return Object.entries(services[name]?.calls ?? {}).some(
      ([callee, terms]) =>
        services[callee]?.maxConnections !== undefined || terms?.cache?.location === "server",
    );
  }
  if (!key.endsWith(".consumers")) return false;
  return queuesByName(queues).get(name)?.calls !== undefined && hasOnlyCustomRequests(scenario);
}

/** A size enlarged by a factor: rounded up to whole units in each set, or to three digits. */
export function amountOf(
  { count, isCounted, step = 1 }: Pick<SizeParameter, "count" | "isCounted" | "step">,
  factor: number,
): number {
  return isCounted ? step * Math.ceil((factor * count) / step) : Number((factor * count).toPrecision(3));
}

/** The enlarged size that advice recommends: like `amountOf`, but within the limits on its factor. */
export function advisedAmount(size: Lever, wantedFactor: number): number {
  // Advice gives a size without whole units as a factor with one decimal: "1.6 times the bandwidth".
  let factor = size.isCounted ? wantedFactor : Math.ceil(10 * wantedFactor - 1e-9) / 10;
  if (size.factorMax !== undefined) factor = Math.min(factor, size.factorMax);
  if (hasPrice(size)) factor = Math.min(factor, BOUGHT_MAX);
  return amountOf(size, factor);
}

/**
 * The enlarged size as a result records it.
 *
 * @param tooFew the largest factor that was not enough
 */
export function sizeOf(size: Lever, factor: number, tooFew = 1): Cure["more"][number] {
  const knowsTooFew = tooFew !== 1 && tooFew < (size.factorMax ?? MOST);
  return {
    what: size.what,
    isCounted: size.isCounted,
    from: size.count,
    to: advisedAmount(size, factor),
    tooFew: knowsTooFew ? advisedAmount(size, tooFew) : size.count,
  };
}

export const sizeEdits = (
  scenario: Scenario,
  { levers: sizes, factor }: Resize,
  tooFew?: number,
): SizeEdit[] => sizes.map((size) => sizeEdit(scenario, size, sizeOf(size, factor, tooFew)));

export function sizeEdit(
  scenario: Scenario,
  { key, name = "" }: SizeParameter,
  record: SizeEdit["size"],
): SizeEdit {
  const scalingMinimum = totalOf(scenario.services?.[name]?.scaling?.min ?? 0);
  const isMinimum = key === `services.${name}.servers` && scalingMinimum === record.from;
  return { kind: "size", key, size: record, isMinimum };
}
