import { z } from "zod";
import type { DistributionSpec } from "../../../kernel/distribution.ts";
import { countText, rateText } from "../../../result/number-text.ts";
import type { Assumption, Result } from "../../../result/result.ts";
import { schemaOfRead } from "../../checks/check-tree.ts";
import { NEUTRAL_PARTS, withDefaults } from "../../defaults/defaults.ts";
import type { KeyPath } from "../../finding.ts";
import { printServers, type ServerCounts } from "../../parts/access.ts";
import type { ShareCounts } from "../../parts/share-counts.ts";
import { remember } from "../../remember.ts";
import { architectureSchema, SCENARIO_VERSION, type Scenario, type TrafficCurve } from "../../scenario.ts";
import { type LeafRecord, NAME } from "../../schema/leaf.ts";
import { defaultOf, elementOf, leafOf, membersOf } from "../../schema/schema-walk.ts";
import { isWritten, locatedAt, nodeAt, plainValue, type SourceNode } from "../../text/located.ts";
import { type MeasuredTraffic, measuredSize } from "../../traffic-outline.ts";
import { isUndescribed } from "../../undescribed-sizes.ts";
import { type Clock, parseDateTime, printMoment } from "../../units/clock.ts";
import { plainDecimal } from "../../units/decimal.ts";
import { type Price, priceNamed } from "../../units/price.ts";
import {
  countOrNone,
  duration,
  isQuantity,
  rate,
  share,
  unitNamed,
  unitOfDistribution,
} from "../../units/unit.ts";
import { effectsIn } from "../notes/idle-keys.ts";
import { usesOf } from "./used-values.ts";

/**
 * Every parameter of a scenario with its meaning, its reliability and its source, in the order of the file language. A value is "yours" if the
 * file or `--set` wrote it, unless a scenario of the gala repeats the reference (the defaults and the published traffic), whose source it keeps.
 *
 * @param tree the scenario's source; without it, a value counts as written if it differs from a default that has a source
 */
export function assumptionsOf(scenario: Scenario, tree?: SourceNode): Assumption[] {
  const isNeutral = scenario.defaults === "neutral";
  const reference = isNeutral ? neutral() : gala();
  const presets = presetPaths(scenario);
  const written = tree && writtenPaths(scenario, tree);
  const isUsed = isNeutral ? usesOf(scenario) : () => true;
  return parametersOf(scenario).flatMap((leaf): Assumption | [] => {
    const { path, value, source } = leaf;
    if (path === "defaults" || path === "run.study") return [];
    const usual = reference.get(path);
    const isOwn = written?.has(path) ?? (source !== NAME && !isUsual(leaf, scenario, presets));
    if (isOwn && (isNeutral || value !== usual))
      return { ...leaf, mark: "yours", source: `this scenario${usual ? `; reference: ${usual}` : ""}` };
    if (source === NAME || !isUsed(path)) return [];
    if (!isNeutral || presets.has(path) || value === gala().get(path)) return leaf;
    return { ...leaf, mark: "assumed", source: NEUTRAL_SOURCE };
  });
}

/** A result whose assumptions say exactly what the scenario's files and `--set` wrote. A run alone cannot tell a repeated default. */
export const withOrigins = (result: Result, scenario: Scenario, tree: SourceNode): Result => ({
  ...result,
  scenario: { ...result.scenario, assumptions: assumptionsOf(scenario, tree) },
});

/** The paths of the values that a scenario's files or `--set` wrote. */
export function writtenPaths(scenario: Scenario, tree: SourceNode): ReadonlySet<string> {
  const paths = new Set<string>();
  eachValue(scenario, (path, _value, _leaf, _schema, keys) => {
    // A switch with a time has become an action.
    const isOfSwitch = keys[0] === "actions" && nodeAt(tree, keys.slice(0, 2)) === undefined;
    if (isOfSwitch || isWritten(nodeAt(tree, keys))) paths.add(path);
  });
  return paths;
}

/** Whether a value is the one that the scenario would have without its key. */
function isUsual({ path, value }: Assumption, scenario: Scenario, presets: ReadonlySet<string>): boolean {
  const isPreset = presets.has(path) || scenario.silent?.includes(path) === true;
  if (scenario.defaults !== "neutral") return gala().has(path) ? value === gala().get(path) : isPreset;
  if (isUndescribed(scenario, path)) return true;
  if (path === "sets.count")
    return scenario.sets.count === scenario.regions.filter(({ id, orders = id }) => orders === id).length;
  const usual = neutral().get(path) ?? ofNamedPart(path);
  return (
    value === described().get(path) ||
    value === usual ||
    (isPreset && (usual === undefined || usual === gala().get(path)))
  );
}

/** The keys whose values are the defaults of the schema. */
function presetPaths(scenario: Scenario): ReadonlySet<string> {
  const paths = new Set<string>();
  eachValue(scenario, (path, value, _, schema) => {
    if (defaultOf(schema) === undefined) return;
    const { data } = z.safeParse(schema, undefined, ONCE);
    if (JSON.stringify(data) === JSON.stringify(value)) paths.add(path);
  });
  return paths;
}

const OWN_PARTS = /^(services|databases|partners|queues|items|requests)\./;

/** Every parameter that may affect the result, including those without a source, such as the number of units of an item. */
export function parametersOf(scenario: Scenario): Assumption[] {
  const hasEffect = effectsIn(scenario);
  return leaves(scenario).filter(({ path }) => hasEffect(path));
}

/** The neutral default of a key such as "partners.bank.timeout". */
function ofNamedPart(path: string): string | undefined {
  const [family = "", , key = "", ...deeper] = path.split(".");
  const all: Readonly<Record<string, Readonly<Record<string, string>>>> = NEUTRAL_PARTS;
  return deeper.length === 0 ? all[family]?.[key] : undefined;
}

const NEUTRAL_SOURCE = "assumed: typical of a modern system (defaults: neutral)";

function valuesOf(scenario: Scenario): ReadonlyMap<string, string> {
  return new Map(leaves(scenario).map(({ path, value }) => [path, value]));
}

const schemas = remember<ReturnType<typeof architectureSchema>>();
/** The schema of the reference scenarios. */
const usualSchema = () => schemas("usual", () => architectureSchema());
/** Each reference scenario is parsed once, which takes less time than compiling parsers for the schema. */
const ONCE = { jitless: true };

/** The scenario of a file with `defaults: neutral` and the keys in `more`. */
function neutralScenario(more: object = {}): Scenario {
  const about = { version: SCENARIO_VERSION, kind: "architecture", name: "reference", defaults: "neutral" };
  const written = { ...about, ...more };
  const schema = usualSchema();
  return schema.parse(plainValue(withDefaults(locatedAt(written, { file: "reference" }), schema)), ONCE);
}

/** The defaults, with the traffic of the published night. */
export function referenceScenario(): Scenario {
  const written = { version: SCENARIO_VERSION, kind: "architecture", name: "reference" };
  return usualSchema().parse({ ...written, traffic: referenceTraffic() }, ONCE);
}

function leaves(scenario: Scenario): Assumption[] {
  const found: Assumption[] = [];
  const clock = clockOf(scenario);
  eachValue(scenario, (path, value, { mark, source, description, unit }) => {
    if (source !== NAME || unit !== "text")
      found.push({ path, value: printValue(value, unit, clock), mark, source, meaning: description });
  });
  return found;
}

/** Every value of a scenario as text, with its unit: also budgets, and values that are no assumptions. */
export function settingsOf(scenario: Scenario) {
  const found: { path: string; value: string; isDefault: boolean }[] = [];
  const presets = presetPaths(scenario);
  const clock = clockOf(scenario);
  collect(scenario, schemaOfRead(scenario), "", [], (path, value, { unit }) => {
    if (unit !== "text")
      found.push({
        path,
        value: printValue(value, unit, clock),
        isDefault: OWN_PARTS.test(path) && presets.has(path),
      });
  });
  return found;
}

function clockOf({ run }: Scenario): Clock {
  const originMs = parseDateTime(run.from);
  return { originMs: isQuantity(originMs) ? originMs : 0, lengthMs: run.to };
}

/** @param keys the path with indexes in place of names, as the scenario's source has it */
type Visit = (path: string, value: unknown, leaf: LeafRecord, schema: z.core.$ZodType, keys: KeyPath) => void;

/** Visits every value of a scenario that may affect figures, in the order of the file language. */
export function eachValue(scenario: Scenario, visit: Visit): void {
  // Budgets, the failure gate, switches that nobody uses, and published figures affect no simulated figure.
  collect(
    {
      ...scenario,
      budgets: [],
      failures: undefined,
      switches: undefined,
      published: undefined,
      doubts: undefined,
    },
    schemaOfRead(scenario),
    "",
    [],
    visit,
  );
}

function collect(value: unknown, schema: z.core.$ZodType, path: string, keys: KeyPath, visit: Visit): void {
  if (value === undefined) return;
  const leaf = leafOf(schema);
  if (leaf !== undefined) {
    visit(path, value, leaf, schema, keys);
    return;
  }
  if (Array.isArray(value)) {
    const element = elementOf(schema);
    value.forEach((item: unknown, i) => {
      if (element !== undefined) collect(item, element, `${path}.${segment(value, i)}`, [...keys, i], visit);
    });
    return;
  }
  if (typeof value !== "object" || value === null) return;
  const record = value as Record<string, unknown>;
  const members = membersOf(schema, (key) => record[key]) ?? {};
  for (const [key, member] of Object.entries(members))
    collect(record[key], member, path === "" ? key : `${path}.${key}`, [...keys, key], visit);
}

/** The name of a list's element in `--set` paths: its id or name, or its index if an earlier element has the same name. */
function segment(items: readonly unknown[], index: number): string {
  const name = nameOf(items[index]);
  return String(
    name !== undefined && items.findIndex((item) => nameOf(item) === name) === index ? name : index,
  );
}

function nameOf(item: unknown): unknown {
  const { id, name } =
    typeof item === "object" && item !== null ? (item as { id?: unknown; name?: unknown }) : {};
  return id ?? name;
}

/** Printed numbers, because scenarios share most values. */
const numbers = remember<string>(10_000);

/**
 * A value of a scenario as text, with its unit.
 *
 * @param unit the leaf's unit, as in its metadata; a value without a unit is printed unchanged
 */
function printValue(value: unknown, unit: string, clock: Clock): string {
  const named = unitNamed(unit);
  if (typeof value === "number" && named !== undefined)
    return numbers(`${value} ${unit}`, () => named.print(value));
  if (typeof value === "number" && unit === "moment") return printMoment(value, clock);
  if (unit === "date") return String(value).replace("T", " ");
  if (unit === "names" && Array.isArray(value)) return value.join(", ");
  if (unit === countOrNone.name && typeof value === "object")
    return `all: ${countOrNone.print((value as { all: number }).all)}`;
  if (unit === "word" && typeof value === "object") return `call: ${(value as { call: string }).call}`;
  if (unit === "servers") return printServers(value as ServerCounts);
  if (unit === "shares") return printShares(value as ShareCounts);
  if (unit === "measured") return printMeasured(value as MeasuredTraffic);
  if (unit === "frames") return printFrames(value as TrafficCurve["rounds"][number]["frames"]);
  const price = priceNamed(unit);
  if (price !== undefined) return price.print(value as Price);
  const valueUnit = unitOfDistribution(unit);
  if (valueUnit !== undefined) return printDistribution(value as DistributionSpec, valueUnit.print);
  return String(value);
}

function printShares(counts: ShareCounts): string {
  const [first] = counts;
  if (counts.length === 1 && first !== undefined) return String(first.shares);
  return counts.map(({ shares, weight }) => `${shares}: ${share.print(weight)}`).join(", ");
}

function printMeasured(measured: MeasuredTraffic): string {
  const { requests, peakRps } = measuredSize(measured);
  return `${measured.length} rates, ${countText(requests)} requests in all, at most ${rateText(peakRps)}`;
}

function printFrames(frames: TrafficCurve["rounds"][number]["frames"]): string {
  return frames
    .map(({ after, rate: rateRps, approach }) => {
      const suffix = approach === "exponential" ? " (exponential)" : "";
      return `${duration.print(after)}: ${rate.print(rateRps)}${suffix}`;
    })
    .join(", ");
}

function printDistribution(distribution: DistributionSpec, print: (value: number) => string): string {
  const shortNumber = (value: number): string => {
    const short = Number(value.toPrecision(4));
    // Money and bytes have to be whole, or they have no text.
    return print(short) || print(Math.round(short));
  };
  switch (distribution.kind) {
    case "constant":
      return print(distribution.value);
    case "exponential":
      return `exponential, mean ${print(distribution.mean)}`;
    case "uniform":
      return `uniform, ${print(distribution.min)} to ${print(distribution.max)}`;
    case "normal":
      return `normal, mean ${print(distribution.mean)}, standard deviation ${print(distribution.sd)}`;
    case "lognormal":
      return `lognormal, median ${shortNumber(distribution.median)}, 99 % below ${shortNumber(percentile99(distribution))}`;
    case "pareto":
      return `Pareto, from ${print(distribution.xm)}, alpha ${plainDecimal(distribution.alpha)}`;
    case "erlang":
      return `Erlang, ${distribution.k} stages, mean ${print(distribution.mean)}`;
    case "mixture":
      return distribution.parts
        .map(({ weight, of }) => `${share.print(weight)}: ${printDistribution(of, print)}`)
        .join("; ");
    case "empirical":
      return `${distribution.values.length} measured values, from ${print(Math.min(...distribution.values))} to ${print(Math.max(...distribution.values))}`;
    case "quantiles":
      return `a histogram, from ${shortNumber(distribution.points[0]?.[1] ?? 0)} to ${shortNumber(distribution.points.at(-1)?.[1] ?? 0)}`;
    default:
      return distribution.kind;
  }
}

export function percentile99({ median, sigma }: { median: number; sigma: number }): number {
  return median * Math.exp(2.3263478740408408 * sigma);
}

/**
 * The traffic of the published evening, as a file would state it, because traffic has no defaults. Only the peak of 14 M/s at 22:30, 7.2
 * bn shakes by then and 11 bn in all are published; the curve reproduces them.
 */
function referenceTraffic(): object {
  const early = round("10.3M/s", "0.382M/s");
  const late = round("10M/s", "0.364M/s");
  return {
    shake: {
      background: [
        { from: "20:00", to: "22:30", rate: "0.15M/s" },
        { from: "22:30", to: "00:00", rate: "0.076M/s" },
      ],
      rounds: [
        ...["20:40", "21:05", "21:35", "22:00"].map((at) => ({ name: `round ${at}`, at, frames: early })),
        { name: "round 22:30", at: "22:30", frames: PEAK },
        ...["23:05", "23:35"].map((at) => ({ name: `round ${at}`, at, frames: late })),
      ],
    },
    send: {
      background: [{ from: "20:00", to: "00:30", rate: "10.4k/s" }],
      rounds: [{ name: "midnight", at: "23:50", frames: MIDNIGHT }],
    },
  };
}

function round(peak: string, end: string): object[] {
  return [
    { after: "0s", rate: "0/s" },
    { after: "12s", rate: peak },
    { after: "350s", rate: end, approach: "exponential" },
  ];
}

const PEAK = [
  { after: "0s", rate: "0/s" },
  { after: "10s", rate: "12.93M/s" },
  { after: "40s", rate: "13.93M/s" },
  { after: "70s", rate: "12.93M/s" },
  { after: "120s", rate: "13.1M/s" },
  { after: "300s", rate: "3.38M/s", approach: "exponential" },
];

const MIDNIGHT = [
  { after: "0s", rate: "0/s" },
  { after: "11min", rate: "7.8k/s" },
  { after: "35min", rate: "0/s" },
];

/** Values of reference scenarios. Each takes as long as reading a file, so it is computed once, when it is needed. */
const references = remember<ReadonlyMap<string, string>>();

const gala = () => references("gala", () => valuesOf(referenceScenario()));
const neutral = () => references("neutral", () => valuesOf(neutralScenario()));
/** Values that exist only if a file describes their part. */
const described = () =>
  references("described", () => {
    const more = { access: { servers: 1 }, sets: { cache: {} }, queues: { reconciliation: {} } };
    const all = [...valuesOf(neutralScenario(more))];
    return new Map(all.filter(([path, value]) => path !== "access.servers" && neutral().get(path) !== value));
  });
