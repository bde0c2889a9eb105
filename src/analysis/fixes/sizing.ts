/** Fixes that enlarge sizes, such as the number of servers or threads: their amounts, overrides, prices and conditions. */
import { isDatabase } from "../../scenario/databases/is-database.ts";
import { totalOf } from "../../scenario/parts/access.ts";
import {
  extraCost,
  type SizeParameter,
  sizeParametersOf,
} from "../../scenario/reasoning/parameters/levers.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { callsOfService, serverCount } from "../../scenario/services/work.ts";
import { type Change, combined, type Edit, editsOf, type SizeEdit } from "../changes/change.ts";
import { onlyIf } from "../changes/condition.ts";
import { limitsExceededBy, poolsToMatch, resizeOverrides } from "../changes/lacking.ts";
import { missingTimeouts } from "../changes/settings/blocking-calls.ts";

/** Factor by which sizes are enlarged first. */
export const MORE = 4;
/** Factor by which sizes are enlarged if `MORE` does not help. */
export const MOST = 16;
/** Maximum factor on a size that has a price. */
export const BOUGHT_MAX = 3;

/** A size that a fix enlarges. */
export type Lever = SizeParameter & {
  /** A limit elsewhere allows no larger factor. */
  readonly factorMax?: number;
  /** For a service that is far too small: the factor that its load needs by calculation. */
  readonly factorNeeded?: number;
};

export const hasPrice = ({ size }: SizeParameter): boolean => size.price !== undefined;

/**
 * A larger size as a change, with its condition and price. The change also adds missing timeouts: without them, a larger size only delays the
 * moment when all threads are blocked. It has no size if the scenario does not use this one.
 *
 * @param tooFew the largest amount that was not enough
 */
export function sizeChange(scenario: Scenario, size: SizeParameter, to: number, tooFew = size.count): Change {
  const resizes = [size, ...partitionsToMatch(scenario, size, to)]
    .map((one) => ({
      what: sizeEdit(scenario, one, to, tooFew),
      overrides: resizeOverrides(scenario, one, to),
    }))
    .filter(({ overrides }) => overrides.length > 0);
  const smallerPools = { what: [], overrides: poolsToMatch(scenario, size, to) };
  const { what, overrides } = combined([...missingTimeouts(scenario), smallerPools, ...resizes]);
  return { what, overrides, condition: conditionOf(scenario, size), cost: sizeCost(scenario, size, to) };
}

/** A consumer works only if it has a partition. */
function partitionsToMatch(scenario: Scenario, size: SizeParameter, to: number): SizeParameter[] {
  if (size.key !== `queues.${size.name}.consumers`) return [];
  return sizeParametersOf(scenario).filter(
    ({ key, count }) => key === `queues.${size.name}.partitions` && count < to,
  );
}

/** The additional cost. Undefined if a price is missing, and for autoscaled services, whose servers are billed by their largest number. */
function sizeCost(scenario: Scenario, size: SizeParameter, to: number): number | undefined {
  if (scenario.services?.[size.name ?? ""]?.scaling !== undefined) return undefined;
  return extraCost(scenario, size, to) || undefined;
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

/** A size enlarged by a factor: rounded up to whole units in each set, or to three digits. */
export function amountOf(
  { count, isCounted, step = 1 }: Pick<SizeParameter, "count" | "isCounted" | "step">,
  factor: number,
): number {
  return isCounted
    ? step * Math.ceil((factor * count) / step - EPSILON)
    : Number((factor * count).toPrecision(3));
}

/** Keeps an error of rounding from adding a whole unit. */
const EPSILON = 1e-9;

/** Advice gives a size without whole units as a factor with one decimal: "1.6 times the bandwidth". */
export const roundAmount = (size: SizeParameter, factor: number): number =>
  amountOf(size, size.isCounted ? factor : Math.ceil(10 * factor - EPSILON) / 10);

/** A size enlarged by a factor, within the limits on that factor. */
export function advisedAmount(size: Lever, wantedFactor: number): number {
  const { factorNeeded = 1, factorMax = Number.POSITIVE_INFINITY } = size;
  const usualFactor = hasPrice(size) ? Math.min(wantedFactor, BOUGHT_MAX) : wantedFactor;
  return Math.min(roundAmount(size, Math.max(usualFactor, factorNeeded)), amountOf(size, factorMax));
}

function sizeEdit(scenario: Scenario, size: SizeParameter, to: number, tooFew: number): SizeEdit {
  const { key, name = "", what, isCounted, count: from } = size;
  const scalingMinimum = totalOf(scenario.services?.[name]?.scaling?.min ?? 0);
  const isMinimum = key === `services.${name}.servers` && scalingMinimum === from;
  return { kind: "size", key, size: { what, isCounted, from, to, tooFew }, isMinimum };
}

/** A change as the list of tried changes has it. Its sizes mention connection limits, which may be why more servers did not help. */
export function withConnectionLimits(scenario: Scenario, change: Change, sizes: readonly Lever[]): Change {
  const what = editsOf(change).map((edit): Edit => {
    if (typeof edit === "string" || edit.kind !== "size") return edit;
    const size = sizes.find(({ key }) => key === edit.key);
    const exceeded = size ? limitsExceededBy(scenario, size, edit.size.to) : [];
    if (size === undefined || exceeded.length === 0) return edit;
    const hasSmallerPools = poolsToMatch(scenario, size, edit.size.to).length > 0;
    return { ...edit, pools: hasSmallerPools ? "smaller" : { exceeded } };
  });
  return { ...change, what };
}
