import type { z } from "zod";
import { compileDistribution } from "../../src/kernel/compile-distribution.ts";
import type { DistributionSpec } from "../../src/kernel/distribution.ts";
import { architectureSchema, type Scenario } from "../../src/scenario/scenario.ts";
import { NAME } from "../../src/scenario/schema/leaf.ts";
import {
  discriminatorOf,
  elementOf,
  exampleOf,
  leafOf,
  membersOf,
  unwrapped,
} from "../../src/scenario/schema/schema-walk.ts";
import { DEFAULT_CLOCK, printMoment } from "../../src/scenario/units/clock.ts";
import { unitNamed, unitOfDistribution } from "../../src/scenario/units/unit.ts";
import { MATTERS_WHEN, night, OTHER_NAMES, OTHERS, outcomeOf } from "./troubled-night.ts";

type Schema = z.core.$ZodType;

/** A key of the file language, and other values for it in a night that has it. */
export interface Variation {
  path: string;
  /** What the night has to be told first: the kind of part that has the key, and what it takes for the key to matter. */
  base: readonly string[];
  /** Other values, each as --set takes it, with what has to change beside it. */
  others: readonly (readonly string[])[];
}

/**
 * Parts that say nothing of the night: what it is called, how it is run, what is asked of it, what it costs, what omitted keys
 * mean, what a system of one's own does in place of the gala, and what only reports and questions read. Switches act like the
 * actions, which are varied.
 */
const NOT_OF_THE_NIGHT = new Set([
  "version",
  "kind",
  "name",
  "description",
  "defaults",
  "run",
  "budgets",
  "failures",
  "costs",
  "cluster",
  "requests",
  "items",
  "partners",
  "services",
  "published",
  "reserve",
  "switches",
  "words",
  "metrics",
  "doubts",
]);

/**
 * Keys that cannot be varied here: how a file of traffic is read is an error without one, and gone once it is read; two regions
 * have one line between them; waiting requests have one order; there is one bank; and the gala's users do not move to another
 * region.
 */
const FIXED =
  /^(traffic\.\w+\.(file|column|rows|time|unit|times|at|covers)|access\.elsewhere|\w+\.0\.between\.\d|[\w.]+\.overload\.order|[\w.]+\.partner)$/;

const before = new Map<string, string>();

/** Whether none of a key's other values changes what comes of the night. */
export function isIdle({ base, others }: Variation): boolean {
  const text = base.join(" ");
  const own = before.get(text) ?? outcomeOf(night(...base));
  before.set(text, own);
  return others.every((other) => {
    const varied = scenarioWith(...base, ...other);
    return varied === undefined || outcomeOf(varied) === own;
  });
}

/** Undefined where these changes make no scenario. */
function scenarioWith(...set: readonly string[]): Scenario | undefined {
  try {
    return night(...set);
  } catch {
    return undefined;
  }
}

/** Every key of the file language with other values for it; of lists, those of the elements that the night has. */
export function variations(): Variation[] {
  const schema = architectureSchema();
  const found: Variation[] = [];
  const scenario = night();
  for (const [key, member] of Object.entries(schema.shape)) {
    if (!NOT_OF_THE_NIGHT.has(key))
      walk(member, (scenario as Readonly<Record<string, unknown>>)[key], key, [], found);
  }
  return found.flatMap(({ path, base, others }) => {
    if (FIXED.test(path)) return [];
    const kind = /kind":"(\w+)/.exec(base.at(-1) ?? "")?.[1];
    const [, ...situation] =
      MATTERS_WHEN.find(([key]) => {
        const [of, only] = key.split(" of ");
        return `${path}.`.startsWith(`${of}.`) && (only === undefined || only === kind);
      }) ?? [];
    const own = OTHERS[path];
    return { path, base: [...base, ...situation], others: own === undefined ? others : [own, ...others] };
  });
}

function walk(
  schema: Schema,
  value: unknown,
  path: string,
  base: readonly string[],
  into: Variation[],
): void {
  const leaf = leafOf(schema);
  if (leaf !== undefined) {
    if (leaf.source === NAME && leaf.unit === "text" && leaf.to === undefined) return;
    const others = othersOf(schema, value);
    // Of what the night has not, the example may be what its absence means: so it is varied as well.
    if (value === undefined)
      others.push(...othersOf(schema, valueAt(path, [...base, setting(path, others[0])])));
    into.push({ path, base, others: others.map((other) => [setting(path, other)]) });
    return;
  }
  if (Array.isArray(value)) {
    value.forEach((item: unknown, i) => {
      const element = elementOf(schema, i);
      // Elements that are all alike have the same keys.
      if (element === undefined || (i > 0 && discriminatorOf(element) === undefined)) return;
      walk(element, item, `${path}.${i}`, base, into);
    });
    return;
  }
  const word = discriminatorOf(schema);
  if (value === undefined || value === null) {
    // A part that the night has not: with it, the rest of it can be looked at.
    const [added, there] = simplest(path, base, [{}, exampleOf(schema)]);
    // Of a choice, the first may be what its absence means: the others are looked at in turn.
    if (word === undefined) into.push({ path, base, others: [[added]] });
    if (there !== undefined) walk(schema, there, path, [...base, added], into);
    return;
  }
  if (typeof value !== "object") return;
  const of = value as Readonly<Record<string, unknown>>;
  for (const [key, member] of Object.entries(membersOf(schema, (name) => of[name]) ?? {})) {
    if (key !== word) walk(member, of[key], `${path}.${key}`, base, into);
  }
  // The elements of a list say what they are: they are there, one of each kind.
  if (word === undefined || /\.\d+$/.test(path)) return;
  for (const option of optionsOf(schema)) {
    const example = exampleOf(option) as Readonly<Record<string, unknown>>;
    if (example[word] === of[word]) continue;
    const [chosen, there] = simplest(path, base, [{ [word]: example[word] }, example]);
    into.push({ path: `${path}.${word}`, base, others: [[chosen], [setting(path, example)]] });
    if (there === undefined) continue;
    const members = membersOf(option, (name) => (there as Readonly<Record<string, unknown>>)[name]) ?? {};
    for (const [key, member] of Object.entries(members)) {
      const own = (there as Readonly<Record<string, unknown>>)[key];
      if (key !== word) walk(member, own, `${path}.${key}`, [...base, chosen], into);
    }
  }
}

/** The first of some values that makes a scenario, as --set takes it, and what stands there then. */
function simplest(path: string, base: readonly string[], values: readonly unknown[]): [string, unknown] {
  const found = values
    .map((value) => setting(path, value))
    .map((set): [string, unknown] => [set, valueAt(path, [...base, set])]);
  return found.find(([, there]) => there !== undefined) ?? [setting(path, values.at(-1)), undefined];
}

/** A name stands as it is; all else may need its quotes. */
function setting(path: string, value: unknown): string {
  return `${path}=${typeof value === "string" ? value : JSON.stringify(value)}`;
}

function optionsOf(schema: Schema): readonly Schema[] {
  return (unwrapped(schema)._zod.def as unknown as { options?: readonly Schema[] }).options ?? [];
}

/** What stands at a path of the night with these changes; undefined where they make no scenario. */
function valueAt(path: string, set: readonly string[]): unknown {
  let at: unknown = scenarioWith(...set);
  for (const key of path.split(".")) at = (at as Readonly<Record<string, unknown>> | undefined)?.[key];
  return at;
}

/** Other values for a leaf, in the file language: first more, then less. */
function othersOf(schema: Schema, value: unknown): unknown[] {
  const { unit, example, to } = leafOf(schema) ?? { unit: "", example: undefined, to: undefined };
  if (to !== undefined && OTHER_NAMES[to] !== undefined) return [OTHER_NAMES[to]];
  if (typeof value === "boolean") return [!value];
  const words = (unwrapped(schema)._zod.def as { entries?: Readonly<Record<string, string>> }).entries;
  if (words !== undefined) return Object.values(words).filter((word) => word !== value);
  if (unit === "moment" && typeof value === "number")
    return [value + 3000, value - 3000].map((ms) => printMoment(ms, { ...DEFAULT_CLOCK, lengthMs: 40_000 }));
  const unitFound = unitNamed(unit);
  if (unitFound !== undefined && typeof value === "number") {
    const near =
      unit === "share"
        ? [value / 2, (1 + value) / 2, 0, 1]
        : [3 * value, value / 4, 0.9 * value, value + 1, 100 * value, value / 100];
    const whole = unit === "count" || unit === "size" ? near.map(Math.round) : near;
    const texts = [...new Set(whole)].filter((other) => other !== value).map(unitFound.print);
    return [...texts.filter((text) => text !== ""), example];
  }
  const law = unitOfDistribution(unit);
  if (law !== undefined && typeof value === "object") {
    const { mean } = compileDistribution(value as DistributionSpec);
    return [3 * mean + 1, mean / 4].map((other) => ({ constant: law.print(Math.round(other)) }));
  }
  return example === undefined ? [] : [example];
}
