import type { DistributionSpec } from "../../../kernel/distribution.ts";
import type { Scenario } from "../../scenario.ts";
import type { LeafRecord } from "../../schema/leaf.ts";
import { NO_LIMIT, share, type Unit, unitNamed, unitOfDistribution } from "../../units/unit.ts";
import { effectsIn } from "../notes/idle-keys.ts";
import { eachValue, percentile99 } from "./assumptions.ts";

/** A number or a distribution in a scenario, which can be multiplied. */
export interface NumberParameter {
  /** Path for `--set`. */
  readonly path: string;
  readonly mark: LeafRecord["mark"];
  readonly role: LeafRecord["role"];
  readonly meaning: string;
  /** The current value, as `--set` takes it. */
  readonly text: string;
  /** Returns the overrides that multiply the value; undefined if that changes nothing, or is not possible. By default, the value is rounded to two digits. */
  times(
    factor: number,
    digits?: number,
  ): { readonly text: string; readonly overrides: readonly string[] } | undefined;
}

/** All values that can be multiplied, in the order of the file language. */
export function numberParametersOf(scenario: Scenario): NumberParameter[] {
  const shares: { path: string; value: number }[] = [];
  const found: NumberParameter[] = [];
  const hasEffect = effectsIn(scenario);
  eachValue(scenario, (key, written, { unit, mark, role, description: meaning }) => {
    if (!hasEffect(key)) return;
    // The consumers of a queue for all sets are written as {all: 4}.
    const isOfAll = typeof written === "object" && written !== null && "all" in written;
    const [path, value] = isOfAll ? [`${key}.all`, written.all] : [key, written];
    if (unit === share.name && typeof value === "number") shares.push({ path, value });
    const text = textOf(value, unit, 1);
    if (text === undefined) return;
    found.push({
      path,
      mark,
      role,
      meaning,
      text,
      times: (factor, digits) => {
        const changed = textOf(value, unit, factor, digits);
        if (changed === undefined || changed === text) return undefined;
        const others = unit === share.name ? othersOf(path, shares) : [];
        const overrides =
          others.length === 0
            ? [`${path}=${changed}`]
            : partOverrides(path, timesAsMuch(Number(value), unit, factor), Number(value), others);
        return overrides.length === 0 ? undefined : { text: changed, overrides };
      },
    });
  });
  return found;
}

/** A number in its unit, or a distribution with its numbers; undefined for other values, and for a 0 that cannot grow. */
function textOf(value: unknown, unit: string, factor: number, digits?: number): string | undefined {
  if (typeof value === "number") {
    const numberUnit = unitNamed(["count or none", "count or sets"].includes(unit) ? "count" : unit);
    if (numberUnit === undefined || unit === "scale" || value === NO_LIMIT) return undefined;
    // A count of 0 grows to 1, then to 2.
    if (value === 0)
      return unit === "count" && factor >= 1 ? numberUnit.print(Math.round(Math.log2(factor))) : undefined;
    return printed(timesAsMuch(value, unit, factor), numberUnit, factor, digits);
  }
  const distributionUnit = unitOfDistribution(unit);
  return (
    distributionUnit &&
    distributionText(value as DistributionSpec, (number) =>
      printed(number * factor, distributionUnit, factor, digits),
    )
  );
}

/** A value times a factor. If a share would exceed 100 %, the rest is divided by the factor instead. */
function timesAsMuch(value: number, unit: string, factor: number): number {
  const more = value * factor;
  return unit === share.name && more > 1 ? 1 - (1 - value) / factor : more;
}

/** Significant digits of a value that is tried, but not recommended. */
const DIGITS = 2;
const EXACT = 4;
/** Below this sigma, the p99 of a lognormal distribution is less than twice its median. */
const NARROW = 0.3;

function printed(value: number, unit: Unit<number>, factor: number, wanted?: number): string {
  const isExact = factor === 1;
  // Answers speak of "half or twice" a value, and half of 25 ms is not 13 ms.
  const digits = wanted ?? (factor === 2 || factor === 1 / 2 ? DIGITS + 1 : DIGITS);
  const exact = isExact ? unit.print(value) : "";
  const short = Number(value.toPrecision(isExact ? EXACT : digits));
  // A unit such as bytes has no text for fractions.
  return exact || unit.print(short) || unit.print(Math.round(short));
}

/** A distribution as a scenario file writes it; undefined for measured distributions. */
function distributionText(
  distribution: DistributionSpec,
  print: (value: number) => string,
): string | undefined {
  switch (distribution.kind) {
    case "constant":
      return distribution.value === 0 ? undefined : print(distribution.value);
    case "exponential":
      return `{exponential: ${print(distribution.mean)}}`;
    case "uniform":
      return `{uniform: {min: ${print(distribution.min)}, max: ${print(distribution.max)}}}`;
    case "normal":
      return `{normal: {mean: ${print(distribution.mean)}, sd: ${print(distribution.sd)}}}`;
    case "lognormal": {
      const [median, p99] = [distribution.median, Number(percentile99(distribution).toPrecision(EXACT))].map(
        print,
      );
      // People know a p99, but rounding would distort a narrow distribution.
      const spread =
        distribution.sigma < NARROW
          ? `sigma: ${Number(distribution.sigma.toPrecision(EXACT))}`
          : `p99: ${p99}`;
      return `{lognormal: {median: ${median}, ${spread}}}`;
    }
    case "pareto":
      return `{pareto: {xm: ${print(distribution.xm)}, alpha: ${distribution.alpha}}}`;
    case "erlang":
      return `{erlang: {k: ${distribution.k}, mean: ${print(distribution.mean)}}}`;
    default:
      return undefined;
  }
}

/** The other parts of the whole that a share belongs to: shares whose paths differ in one segment, if all add up to 1. */
function othersOf(path: string, shares: readonly { path: string; value: number }[]) {
  const steps = path.split(".");
  for (const [place] of steps.entries()) {
    const all = shares.filter(({ path: other }) => {
      const otherSteps = other.split(".");
      return (
        otherSteps.length === steps.length && otherSteps.every((step, i) => i === place || step === steps[i])
      );
    });
    const sum = all.reduce((total, { value }) => total + value, 0);
    if (all.length > 1 && Math.abs(sum - 1) < 1e-9) return all.filter((other) => other.path !== path);
  }
  return [];
}

/** The overrides that change one part of a whole, and the others so that all add up to 100 % again. */
function partOverrides(
  path: string,
  to: number,
  from: number,
  others: readonly { path: string; value: number }[],
): string[] {
  if (to >= 1) return [];
  const percents = others.map(({ value }) => Math.round((1e4 * value * (1 - to)) / (1 - from)) / 100);
  const rest = 100 - percents.reduce((sum, percent) => sum + percent, 0);
  const all = [
    { path, percent: rest },
    ...others.map((other, i) => ({ path: other.path, percent: percents[i] ?? 0 })),
  ];
  return all.map((part) => `${part.path}=${Number(part.percent.toFixed(2))}%`);
}
