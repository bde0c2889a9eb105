import type { z } from "zod";
import type { DistributionSpec } from "../../kernel/distribution.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import { inKeyOrder } from "../../result/key-order.ts";
import { withWrittenServices } from "../../result/service-key.ts";
import { losesPacketsForGood, RESEND } from "../defaults/omitted-keys.ts";
import { budgetsSchema } from "../parts/budgets.ts";
import type { TextContext } from "../parts/moment.ts";
import type { ShareCounts } from "../parts/share-counts.ts";
import { architectureSchema, type Budget, type Scenario } from "../scenario.ts";
import { customNamesIn } from "../schema/custom-names.ts";
import { elementOf, leafOf, membersOf, ownMember } from "../schema/schema-walk.ts";
import { withCallsPerShard } from "../services/calls-to-shards.ts";
import { DEFAULT_CLOCK, parseDateTime, printDateTime } from "../units/clock.ts";
import { plainDecimal } from "../units/decimal.ts";
import { type Price, priceNamed } from "../units/price.ts";
import { isQuantity, type Unit, unitNamed, unitOfDistribution } from "../units/unit.ts";

type WrittenValue =
  string | number | boolean | null | readonly WrittenValue[] | { readonly [key: string]: WrittenValue };

/** Leaves whose elements have their own units. */
const LISTS: ReadonlySet<string> = new Set(["frames", "measured"]);

/** Options for writing the values of a file. */
interface WriteOptions {
  reading: TextContext;
  keepsDefaults: boolean;
}

/**
 * Converts a scenario back into the notation of a file, without default values. Reading it again gives exactly the same scenario.
 *
 * @param resolved a scenario with all its defaults, as in a result. A result of an older version may lack some.
 * @param isShort whether to leave out the schema's defaults even if `defaults` or `regions` may give them other values
 */
export function writtenScenario(resolved: unknown, isShort = false): WrittenValue {
  const scenario = withWrittenServices(withCallsPerShard(inKeyOrder(resolved as Scenario))) as Readonly<
    Record<string, unknown>
  > & {
    run?: { from?: string };
  };
  const from = parseDateTime(scenario.run?.from?.replace("T", " ") ?? "");
  const originMs = isQuantity(from) ? from : DEFAULT_CLOCK.originMs;
  const reading: TextContext = { clock: { ...DEFAULT_CLOCK, originMs } };
  const schema = architectureSchema(customNamesIn(scenario));
  // The values of omitted keys depend on these two keys.
  const { defaults, regions } = schema.shape;
  // The verdict of a partition depends on whether the file says how a failover is decided.
  const isParted =
    (resolved as Partial<Scenario>).faults?.some((fault) => hasTrait(fault, "partitions replica")) === true;
  const keepsDefaults =
    !isShort &&
    (isParted ||
      !isDefault(scenario.defaults, defaults, reading) ||
      !isDefault(scenario.regions, regions, reading));
  const { silent = [], keyOrder: _, ...given } = scenario;
  const kept = (silent as readonly string[]).reduce(
    (map: object, key) => withoutPath(map, key.split(".")),
    given,
  );
  const written = (writtenValue(kept, schema, { reading, keepsDefaults }) ?? {}) as Record<
    string,
    WrittenValue
  >;
  const statesResend = losesPacketsForGood(resolved as Scenario) && !(silent as string[]).includes(RESEND);
  if (isShort || !statesResend) return written;
  return { ...written, network: { ...(written.network as object), resend: "none" } };
}

/** A budget in the notation of a file, without default values. */
export function writtenBudget(budget: Budget): Readonly<Record<string, WrittenValue>> {
  const options = { reading: { clock: DEFAULT_CLOCK }, keepsDefaults: false };
  const written = writtenValue(budget, elementOf(budgetsSchema), options) as Record<string, WrittenValue>;
  // The default of `queue` depends on the file.
  return "queue" in budget ? { ...written, queue: budget.queue } : written;
}

/** A copy of a map without the value at a path. */
function withoutPath(map: object, [key = "", ...rest]: readonly string[]): object {
  const { [key]: member, ...others } = map as Record<string, unknown>;
  if (rest.length === 0 || typeof member !== "object" || member === null) return others;
  return { ...map, [key]: withoutPath(member, rest) };
}

function writtenValue(
  value: unknown,
  schema: z.core.$ZodType | undefined,
  options: WriteOptions,
): WrittenValue | undefined {
  if (value === undefined) return undefined;
  const leaf = leafOf(schema);
  if (leaf !== undefined && !LISTS.has(leaf.unit))
    return leafText(value, leaf.unit, options.reading.clock.originMs);
  if (Array.isArray(value))
    return value.map((item: unknown) => writtenValue(item, schema && elementOf(schema), options) ?? null);
  if (typeof value !== "object" || value === null) return value as WrittenValue;
  const map = value as Record<string, unknown>;
  const schemas = schema && membersOf(schema, (key) => map[key]);
  const members = Object.entries(map).flatMap(([key, member]) => {
    // An unknown key is kept, so that reading the file reports it.
    const memberSchema = ownMember(schemas, key);
    const isOmitted = !options.keepsDefaults && isDefault(member, memberSchema, options.reading);
    const text = isOmitted ? undefined : writtenValue(member, memberSchema, options);
    return text === undefined ? [] : [[key, text] as const];
  });
  return Object.fromEntries(members);
}

function isDefault(value: unknown, schema: z.core.$ZodType | undefined, reading: TextContext): boolean {
  const found = (schema as z.ZodType | undefined)?.safeParse(undefined, reading);
  return found?.success === true && JSON.stringify(found.data) === JSON.stringify(value);
}

/** A value of a scenario in the notation of its unit. */
export function leafText(value: unknown, unit: string, originMs: number): WrittenValue {
  const valueUnit = unitOfDistribution(unit);
  if (valueUnit !== undefined) return writtenDistribution(value as DistributionSpec, valueUnit);
  if (unit === "shares")
    return Object.fromEntries(
      (value as ShareCounts).map(({ shares, weight }) => [shares, printNumber(weight, "share")]),
    );
  const price = priceNamed(unit);
  if (price !== undefined) return price.print(value as Price);
  if (typeof value !== "number") return value as WrittenValue;
  // A moment is written with its date, so that it stays the same if run.from changes.
  return unit === "moment" ? printDateTime(originMs + value).replace("T", " ") : printNumber(value, unit);
}

function printNumber(value: number, unit: string): string | number {
  const text = unitNamed(unit)?.print(value) ?? String(value);
  return String(Number(text)) === text ? Number(text) : text;
}

function writtenDistribution(distribution: DistributionSpec, unit: Unit<number>): WrittenValue {
  const { print } = unit;
  switch (distribution.kind) {
    case "constant":
      return print(distribution.value);
    case "exponential":
      return { exponential: print(distribution.mean) };
    case "uniform":
      return { uniform: { min: print(distribution.min), max: print(distribution.max) } };
    case "normal":
      return { normal: { mean: print(distribution.mean), sd: print(distribution.sd) } };
    case "lognormal":
      return { lognormal: { median: print(distribution.median), sigma: plainDecimal(distribution.sigma) } };
    case "pareto":
      return { pareto: { xm: print(distribution.xm), alpha: plainDecimal(distribution.alpha) } };
    case "erlang":
      return { erlang: { k: distribution.k, mean: print(distribution.mean) } };
    case "mixture":
      return {
        mixture: distribution.parts.map(({ weight, of }) => ({
          weight: printNumber(weight, "share"),
          of: writtenDistribution(of, unit),
        })),
      };
    case "empirical":
      return { empirical: distribution.values.map(print) };
    case "quantiles":
      return {
        histogram: distribution.points.map(([share, value]) => ({
          le: print(value),
          count: plainDecimal(share),
        })),
      };
    default:
      throw new Error(`scenario files have no notation for a distribution of kind ${distribution.kind}`);
  }
}
