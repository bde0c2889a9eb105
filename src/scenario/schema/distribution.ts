import { z } from "zod";
import {
  compileDistribution,
  lognormalFromMeanSd,
  lognormalFromMedianP99,
} from "../../kernel/compile-distribution.ts";
import type { DistributionSpec } from "../../kernel/distribution.ts";
import { isJsonRecord } from "../../result/resolved.ts";
import { nearest } from "../../result/text/nearest.ts";
import { ALIKE_MAX, addProblem, type Complaint } from "../problem.ts";
import { plainDecimal } from "../units/decimal.ts";
import { factor, isQuantity, quantityOfMany, share, type Unit } from "../units/unit.ts";
import { acceptsBareNumber, leaf, type Meta, quantityJsonSchema, read } from "./leaf.ts";

/**
 * Names of distributions. A lognormal distribution has a median and 99th percentile, a mean and standard deviation, or a median and
 * sigma.
 */
export const DISTRIBUTIONS = [
  "constant",
  "exponential",
  "uniform",
  "normal",
  "lognormal",
  "pareto",
  "erlang",
  "mixture",
  "empirical",
  "histogram",
] as const;
const MIXTURE_DEPTH_MAX = 4;
/** The highest quantile that a draw of 32 random bits can reach. */
const HIGHEST_QUANTILE = 1 - 2 ** -33;

/**
 * A probability distribution over one unit: a plain quantity for a constant, or {distribution: parameters}. The result is the kernel's
 * description, in the unit's canonical numbers.
 */
export function distribution<T extends number>(unit: Unit<T>, meta: Meta) {
  const parse = (input: unknown, sink: z.core.ParsePayload): DistributionSpec =>
    new Reader(unit, sink).readSpec(input, [], 0) ?? z.NEVER;
  return leaf(read(parse), meta, {
    unit: `distribution of ${unit.name}`,
    example: unit.example,
    expected: expectedOf(unit),
    anyOf: [{ $ref: `#/definitions/${distributionDefinition(unit)}` }],
  });
}

function expectedOf<T extends number>(unit: Unit<T>): string {
  return `${unit.expected}, or a distribution of it such as {exponential: ${unit.example}}`;
}

type Path = PropertyKey[];

/** Reads a distribution, and reports errors at their position inside it. */
class Reader<T extends number> {
  private readonly unit: Unit<T>;
  private readonly sink: z.core.ParsePayload;

  constructor(unit: Unit<T>, sink: z.core.ParsePayload) {
    this.unit = unit;
    this.sink = sink;
  }

  readSpec(input: unknown, path: Path, depth: number): DistributionSpec | undefined {
    if (!isJsonRecord(input)) {
      const value = this.value(input, path, this.unit, expectedOf(this.unit));
      return value === undefined ? undefined : { kind: "constant", value };
    }
    const names = Object.keys(input).filter((key) => DISTRIBUTIONS.some((kind) => kind === key));
    for (const key of Object.keys(input))
      if (!names.includes(key)) this.unknownKey(input, path, key, [...DISTRIBUTIONS, "file"]);
    const [name] = names;
    if (name === undefined || names.length > 1) {
      if (names.length > 1 || Object.keys(input).length === 0)
        this.complain(input, path, {
          kind: "bad-value",
          expected: "one distribution",
          why: `${names.length} are given`,
        });
      return undefined;
    }
    return this.named(name as (typeof DISTRIBUTIONS)[number], input[name], [...path, name], depth);
  }

  private named(
    name: (typeof DISTRIBUTIONS)[number],
    parameters: unknown,
    path: Path,
    depth: number,
  ): DistributionSpec | undefined {
    switch (name) {
      case "constant": {
        const value = this.value(parameters, path, this.unit);
        return value === undefined ? undefined : { kind: "constant", value };
      }
      case "exponential": {
        const mean = this.value(parameters, path, this.unit, undefined, true);
        return mean === undefined ? undefined : { kind: "exponential", mean };
      }
      case "uniform": {
        const [min, max] = this.members(parameters, path, ["min", "max"]) ?? [];
        if (min === undefined || max === undefined) return undefined;
        if (!(min < max)) return this.contradiction(parameters, path, "max above min");
        return { kind: "uniform", min, max };
      }
      case "normal": {
        const [mean, sd] = this.members(parameters, path, ["mean", "sd"]) ?? [];
        return mean === undefined || sd === undefined ? undefined : { kind: "normal", mean, sd };
      }
      case "lognormal":
        return this.finite(this.lognormal(parameters, path), parameters, path, "a narrower distribution");
      case "pareto": {
        const [xm, alpha] = this.members(parameters, path, ["xm", "alpha"], ["alpha"]) ?? [];
        if (xm === undefined || alpha === undefined) return undefined;
        return this.finite({ kind: "pareto", xm, alpha }, parameters, path, "a larger alpha");
      }
      case "erlang": {
        const [k, mean] = this.members(parameters, path, ["k", "mean"], ["k"]) ?? [];
        if (k === undefined || mean === undefined) return undefined;
        if (!Number.isInteger(k)) return this.contradiction(parameters, path, "a whole k");
        return { kind: "erlang", k, mean };
      }
      case "mixture":
        return this.mixture(parameters, path, depth);
      case "empirical":
        return this.empirical(parameters, path);
      case "histogram":
        return this.histogram(parameters, path);
    }
  }

  /** Refuses a distribution whose tail is so heavy that rare draws are infinite. */
  private finite(
    spec: DistributionSpec | undefined,
    parameters: unknown,
    path: Path,
    expected: string,
  ): DistributionSpec | undefined {
    if (spec === undefined || Number.isFinite(compileDistribution(spec).quantile(HIGHEST_QUANTILE)))
      return spec;
    this.complain(parameters, path, {
      kind: "contradiction",
      expected,
      why: "its rarest values are infinite",
    });
    return undefined;
  }

  private lognormal(parameters: unknown, path: Path): DistributionSpec | undefined {
    const keys = isJsonRecord(parameters) ? Object.keys(parameters) : [];
    if (keys.includes("sigma")) {
      const [median, sigma] = this.members(parameters, path, ["median", "sigma"], ["sigma"]) ?? [];
      return median === undefined || sigma === undefined ? undefined : { kind: "lognormal", median, sigma };
    }
    if (keys.includes("mean") || keys.includes("sd")) {
      const [mean, sd] = this.members(parameters, path, ["mean", "sd"]) ?? [];
      return mean === undefined || sd === undefined ? undefined : lognormalFromMeanSd(mean, sd);
    }
    const [median, p99] = this.members(parameters, path, ["median", "p99"]) ?? [];
    if (median === undefined || p99 === undefined) return undefined;
    if (!(median < p99)) return this.contradiction(parameters, path, "p99 above median");
    return lognormalFromMedianP99(median, p99);
  }

  private mixture(items: unknown, path: Path, depth: number): DistributionSpec | undefined {
    const expected = "a list of {weight: 99%, of: {exponential: ...}}";
    if (!Array.isArray(items) || items.length === 0 || depth >= MIXTURE_DEPTH_MAX) {
      this.complain(items, path, { kind: "bad-value", expected });
      return undefined;
    }
    const parts = items.map((part: unknown, i) => this.part(part, [...path, i], depth, expected));
    const whole = parts.flatMap((part) => (part === undefined ? [] : [part]));
    if (whole.length < parts.length) return undefined;
    const sum = whole.reduce((total, part) => total + part.weight, 0);
    if (Math.abs(sum - 1) > 1e-9) return this.contradiction(items, path, "weights that add up to 100%");
    return { kind: "mixture", parts: whole };
  }

  /** Measured values, all equally likely. */
  private empirical(list: unknown, path: Path): DistributionSpec | undefined {
    if (!Array.isArray(list) || list.length === 0) {
      const expected = `a list of measured values, such as [${this.unit.example}]`;
      this.complain(list, path, { kind: "bad-value", expected });
      return undefined;
    }
    const values = list.map((value: unknown, i) => this.value(value, [...path, i], this.unit));
    const whole = values.filter((value) => value !== undefined);
    return whole.length < values.length ? undefined : { kind: "empirical", values: whole };
  }

  /** The number of values up to the end of each bucket. Within a bucket, they are spread evenly. */
  private histogram(list: unknown, path: Path): DistributionSpec | undefined {
    const expected = `a list of buckets, such as [{le: ${this.unit.example}, count: 98}]`;
    if (!Array.isArray(list) || list.length === 0) {
      this.complain(list, path, { kind: "bad-value", expected });
      return undefined;
    }
    const whole: Bucket[] = [];
    for (let i = 0; i < list.length && i - whole.length < ALIKE_MAX; i++) {
      const bucket = this.bucket(list[i], [...path, i], expected);
      if (bucket !== undefined) whole.push(bucket);
    }
    if (whole.length < list.length) return undefined;
    const points = quantilesOf(whole);
    if (!("bucket" in points)) return { kind: "quantiles", points };
    const { bucket, key, ...complaint } = points;
    const at = whole.indexOf(bucket);
    this.complain(list[at][key], [...path, at, key], { kind: "bad-value", ...complaint });
    return undefined;
  }

  private bucket(bucket: unknown, path: Path, expected: string): Bucket | undefined {
    if (!isJsonRecord(bucket)) {
      this.complain(bucket, path, { kind: "bad-value", expected });
      return undefined;
    }
    for (const key of Object.keys(bucket))
      if (key !== "le" && key !== "count") this.unknownKey(bucket, path, key, ["le", "count"]);
    const isOpen = typeof bucket.le === "string" && /^\+?inf(?:inity)?$/i.test(bucket.le);
    const le = isOpen ? Number.POSITIVE_INFINITY : this.value(bucket.le, [...path, "le"], this.unit);
    const count = this.value(bucket.count, [...path, "count"], quantityOfMany);
    return le === undefined || count === undefined ? undefined : { le, count };
  }

  private part(part: unknown, path: Path, depth: number, expected: string) {
    if (!isJsonRecord(part)) {
      this.complain(part, path, { kind: "bad-value", expected });
      return undefined;
    }
    for (const key of Object.keys(part))
      if (key !== "weight" && key !== "of") this.unknownKey(part, path, key, ["weight", "of"]);
    const weight = this.value(part.weight, [...path, "weight"], share);
    const spec =
      part.of === undefined
        ? this.missing([...path, "of"], '"of"')
        : this.readSpec(part.of, [...path, "of"], depth + 1);
    return weight === undefined || spec === undefined ? undefined : { weight, of: spec };
  }

  /** The named parameters of a distribution. All are positive except uniform's min; those in `bare` are plain numbers. */
  private members(parameters: unknown, path: Path, names: readonly string[], bare: readonly string[] = []) {
    if (!isJsonRecord(parameters)) {
      this.complain(parameters, path, { kind: "bad-value", expected: `{${names.join(": ..., ")}: ...}` });
      return undefined;
    }
    for (const key of Object.keys(parameters))
      if (!names.includes(key)) this.unknownKey(parameters, path, key, names);
    const values = names.map((name) =>
      bare.includes(name)
        ? this.value(parameters[name], [...path, name], factor, undefined, true)
        : this.value(parameters[name], [...path, name], this.unit, undefined, name !== "min"),
    );
    return values.includes(undefined) ? undefined : values;
  }

  private value<U extends number>(
    input: unknown,
    path: Path,
    unit: Unit<U>,
    expected = unit.expected,
    positive = false,
  ): number | undefined {
    if (input === undefined) return this.missing(path, expected);
    const text = typeof input === "number" && acceptsBareNumber(unit) ? plainDecimal(input) : input;
    const value = typeof text === "string" ? unit.parse(text) : undefined;
    const why = typeof input === "number" ? "it has no unit" : undefined;
    if (value === undefined)
      this.complain(input, path, { kind: "bad-value", expected, ...(why ? { why } : {}) });
    else if (!isQuantity(value)) this.complain(input, path, { kind: "bad-value", expected, why: value.why });
    else if (positive && value === 0)
      this.complain(input, path, { kind: "bad-value", expected, why: "it may not be zero" });
    else return value;
    return undefined;
  }

  private missing(path: Path, expected: string): undefined {
    this.complain(undefined, path, { kind: "missing-key", expected });
    return undefined;
  }

  private unknownKey(input: unknown, path: Path, key: string, names: readonly string[]): void {
    const suggestion = nearest(key, names);
    this.complain(input, [...path, key], {
      kind: "unknown-key",
      expected: names.join(", "),
      suggestion,
    });
  }

  private contradiction(input: unknown, path: Path, expected: string): undefined {
    this.complain(input, path, { kind: "contradiction", expected });
    return undefined;
  }

  private complain(input: unknown, path: Path, complaint: Complaint): void {
    addProblem(this.sink, input, complaint, path);
  }
}

/** The number of values up to `le`: all of them, or only those above the previous bucket. */
interface Bucket {
  /** Upper end, inclusive; infinite in the last bucket of monitoring. */
  readonly le: number;
  readonly count: number;
}

type Point = readonly [share: number, value: number];

/** The bucket that makes a histogram invalid, and why. */
interface WrongBucket {
  readonly bucket: Bucket;
  readonly key: "le" | "count";
  readonly expected: string;
  readonly why: string;
}

/**
 * The distribution function of a histogram, linear between its points: values are spread evenly within a bucket, and the first bucket
 * starts at 0. Counts that never fall are cumulative, as monitoring exports them. Otherwise each count is that of its bucket alone.
 */
function quantilesOf(buckets: readonly Bucket[]): readonly Point[] | WrongBucket {
  const sorted = buckets.toSorted((a, b) => a.le - b.le);
  const duplicate = sorted.find(({ le }, i) => le === sorted[i - 1]?.le);
  if (duplicate !== undefined)
    return {
      bucket: duplicate,
      key: "le",
      expected: "the buckets of one histogram",
      why: "two buckets end there",
    };
  // increase() leaves rounding errors in equal counts.
  const isNoise = (count: number, before: number) => Math.abs(count - before) < 1e-12 * before;
  const isCumulative = sorted.every(({ count }, i) => {
    const before = sorted[i - 1]?.count ?? 0;
    return count >= before || isNoise(count, before);
  });
  let sum = 0;
  const cumulative = sorted.map((bucket) => {
    if (!isCumulative) sum += bucket.count;
    else if (!isNoise(bucket.count, sum)) sum = bucket.count;
    return { bucket, sum };
  });
  const [last, before] = cumulative.toReversed();
  if (last === undefined || sum === 0)
    return {
      bucket: buckets[0] as Bucket,
      key: "count",
      expected: "a value in any bucket",
      why: "all buckets are empty",
    };
  const beyond = Number.isFinite(last.bucket.le) ? 0 : sum - (before?.sum ?? 0);
  if (beyond > 0) {
    const why = `${beyond} of ${sum} values lie above the previous bucket, and their maximum is unknown`;
    return { bucket: last.bucket, key: "le", expected: "the largest possible value instead", why };
  }
  const points = cumulative
    .filter(({ bucket }) => Number.isFinite(bucket.le))
    .map(({ bucket, sum: below }): Point => [below / sum, bucket.le]);
  return withoutEmptyEnds([[0, 0], ...points]);
}

/** Drops empty buckets at both ends. */
function withoutEmptyEnds(points: readonly Point[]): readonly Point[] {
  const first = points.findLastIndex(([share]) => share === 0);
  const last = points.findIndex(([share]) => share === 1);
  return points.slice(first, last + 1);
}

type Schema = Record<string, unknown>;

/** The name of the distributions over a unit in the JSON Schema. */
export function distributionDefinition<T extends number>(unit: Unit<T>): string {
  return `${unit.name}Distribution`;
}

/** JSON Schema of a distribution over one unit as it is written in a file. */
export function distributionJsonSchema<T extends number>(unit: Unit<T>): Schema {
  const quantity = quantityJsonSchema(unit);
  const number = quantityJsonSchema(factor);
  const itself = { $ref: `#/definitions/${distributionDefinition(unit)}` };
  const lognormal = [
    object({ median: quantity, p99: quantity }),
    object({ mean: quantity, sd: quantity }),
    object({ median: quantity, sigma: number }),
  ];
  const bound = { anyOf: [quantity, { const: "+Inf" }] };
  const count = quantityJsonSchema(quantityOfMany);
  const part = object({ weight: quantityJsonSchema(share), of: itself });
  return {
    anyOf: [
      quantity,
      object({ constant: quantity }),
      object({ exponential: quantity }),
      object({ uniform: object({ min: quantity, max: quantity }) }),
      object({ normal: object({ mean: quantity, sd: quantity }) }),
      object({ lognormal: { anyOf: lognormal } }),
      object({ pareto: object({ xm: quantity, alpha: number }) }),
      object({ erlang: object({ k: number, mean: quantity }) }),
      object({ mixture: { type: "array", minItems: 1, items: part } }),
      object({ empirical: { type: "array", minItems: 1, items: quantity } }),
      object({ histogram: { type: "array", minItems: 1, items: object({ le: bound, count }) } }),
      object(
        { file: { type: "string" } },
        { column: { type: "string" }, rows: { type: "string" }, encoding: { type: "string" } },
      ),
    ],
  };
}

function object(required: Record<string, Schema>, optional: Record<string, Schema> = {}): Schema {
  return {
    type: "object",
    properties: { ...required, ...optional },
    required: Object.keys(required),
    additionalProperties: false,
  };
}
