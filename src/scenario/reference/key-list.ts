import type { z } from "zod";
import { isJsonRecord } from "../../result/resolved.ts";
import { labSchema } from "../lab/lab-scenario.ts";
import { remember } from "../remember.ts";
import { architectureSchema, SCENARIO_VERSION } from "../scenario.ts";
import { type LeafRecord, NAME, targetNoun } from "../schema/leaf.ts";
import {
  defaultOf,
  discriminatorOf,
  exampleOf,
  fallbackOf,
  leafOf,
  unwrapped,
} from "../schema/schema-walk.ts";
import { FAULT_EFFECTS } from "./fault-effects.ts";
import { EXTENDS, REPLACE } from "./json-schema.ts";
import { type Defaults, defaultsOf, ELEMENT, NAMED, valueText } from "./key-defaults.ts";

type Schema = z.core.$ZodType;

/** A key of scenario files, as `hongbao keys` and the manual describe it. Texts have values in backticks. */
export interface Key extends Defaults {
  /** The keys that lead to the value. Besides keys it has NAMED, ELEMENT, and "kind=cutLine" for objects of that kind. */
  readonly path: readonly string[];
  /** The type or unit, with its range. */
  readonly type: string;
  readonly example: string;
  readonly leaf: LeafRecord;
}

/** The keys of labs stand below this word. */
export const LAB = "lab";

/** Listing the keys builds the whole schema. */
const lists = remember<readonly Key[]>();

/** All keys, in the order of the file language. */
export const allKeys = (): readonly Key[] => lists("all", listKeys);

function listKeys(): Key[] {
  const ofFile = (name: string, unit: string, description: string, example: unknown, preset?: unknown) =>
    keyOf([name], plainLeaf(unit, description, example), preset, name === "version");
  return [
    ofFile("version", "number", "Version of the scenario file format", SCENARIO_VERSION),
    ofFile(
      "kind",
      "architecture or lab",
      "Whether the file describes an online system, or a small queueing system with the keys under `lab`",
      LAB,
      "architecture",
    ),
    ofFile("extends", "file name", EXTENDS.description, "spring-festival-2015.yaml"),
    ofFile("replace", "list of keys", REPLACE.description, ["regions", "lines", "routes"]),
    ...keysOf(architectureSchema(), []),
    ...keysOf(labSchema, [LAB]),
  ];
}

/** The name of the unit at a path of `--set`; undefined if the path has no key, or keys of several units. */
export function unitNameAt(path: string): string | undefined {
  const segments = path.split(".");
  const keys = allKeys().filter((key) => {
    const pattern = key.path.filter((word, i) => !word.includes("=") && (i > 0 || word !== LAB));
    const hasPlace = key.leaf.unit === "servers" && segments.length === pattern.length + 1;
    return (
      (hasPlace || pattern.length === segments.length) &&
      pattern.every((word, i) => [segments[i], NAMED, ELEMENT].includes(word))
    );
  });
  const [unit, ...others] = new Set(keys.map(({ leaf }) => leaf.unit));
  return others.length === 0 ? unit : undefined;
}

/** Whether a key is the word that chooses its object's kind, so that its meaning is that of the kind. */
export const isKindKey = ({ path }: Key): boolean => path.at(-2)?.startsWith(`${path.at(-1)}=`) === true;

/** Everything that is said about a key, for comparing keys at different places. */
export const factsOf = ({ type, meaning, gala, neutral }: Key): string =>
  [type, meaning, gala, neutral].join("\n");

/** Of keys whose paths name a kind at `depth`, those that all kinds have alike. */
export function sharedKeys<K extends Key>(keys: readonly K[], depth: number): K[] {
  const kinds = new Set(keys.map(({ path }) => path[depth]));
  const alike = Map.groupBy(keys, (key) => `${key.path.slice(depth + 1).join(".")} ${factsOf(key)}`);
  return [...alike.values()].flatMap((same) => (same.length === kinds.size ? same : []));
}

/**
 * The keys that a schema describes, at a path and below it.
 *
 * @param inheritedDefault the key's part in the default of the map above it
 */
function keysOf(schema: Schema, path: readonly string[], inheritedDefault?: unknown): Key[] {
  const preset = inheritedDefault ?? defaultOf(schema);
  const isRequired = schema._zod.optin === undefined && path.at(-1) !== NAMED;
  const leaf = leafOf(schema);
  if (leaf !== undefined) return [keyOf(path, leaf, preset, isRequired)];
  const below = keysBelow(schema, path, preset);
  const collection = collectionLeaf(schema, path, preset);
  return collection === undefined ? below : [keyOf(path, collection, preset, isRequired), ...below];
}

/** Describes a list or a pair as a value; undefined for other schemas, and for a list of maps without a default. */
function collectionLeaf(schema: Schema, path: readonly string[], preset: unknown): LeafRecord | undefined {
  const { def } = unwrapped(schema)._zod;
  if (def.type === "tuple") return pairLeaf(def as z.core.$ZodTupleDef);
  if (def.type !== "array") return undefined;
  const item = leafOf((def as z.core.$ZodArrayDef).element);
  if (item !== undefined)
    return { ...item, unit: `list of ${typeOf(item)}`, limits: "", example: [item.example] };
  if (!Array.isArray(preset) || preset.length === 0) return undefined;
  return plainLeaf("list", listDescription(path), preset.slice(0, 1));
}

/** All tuples are pairs of names. */
function pairLeaf({ items }: z.core.$ZodTupleDef): LeafRecord | undefined {
  const [first, second] = items.map(leafOf);
  if (first === undefined || second === undefined) return undefined;
  return {
    ...first,
    unit: `pair of ${first.to && targetNoun(first.to)} ids`,
    description: `First: ${first.description}. Second: ${second.description}`,
    example: first.to === "campus" ? ["sz-1", "sz-2"] : ["sz", "sh"],
  };
}

/** The keys inside a map, inside the maps of a list, or inside each shape of a choice. */
function keysBelow(schema: Schema, path: readonly string[], preset: unknown): Key[] {
  const { def } = unwrapped(schema)._zod;
  switch (def.type) {
    case "array": {
      const { element } = def as z.core.$ZodArrayDef;
      return leafOf(element) === undefined ? keysOf(element, [...path, ELEMENT]) : [];
    }
    case "union":
      return keysOfChoice(schema, def as z.core.$ZodUnionDef, path, preset);
    case "object": {
      const { shape, catchall } = def as z.core.$ZodObjectDef;
      const members = Object.entries(shape).flatMap(([key, member]) =>
        keysOf(member, [...path, key], memberOf(preset, key)),
      );
      return catchall === undefined ? members : [...members, ...keysOf(catchall, [...path, NAMED])];
    }
    default:
      return [];
  }
}

const memberOf = (preset: unknown, key: string): unknown => (isJsonRecord(preset) ? preset[key] : undefined);

function keysOfChoice(
  schema: Schema,
  { options }: z.core.$ZodUnionDef,
  path: readonly string[],
  preset: unknown,
): Key[] {
  const discriminator = discriminatorOf(schema);
  if (discriminator === undefined) return options.flatMap((option) => keysOf(option, path));
  const isInList = path.at(-1) === ELEMENT;
  // A choice that is absent by default has no default kind.
  const fallback = preset !== undefined || isInList ? fallbackOf(schema) : undefined;
  const defaultKind = memberOf(preset, discriminator) ?? fallback;
  return options.flatMap((option) => keysOfKind(option, path, discriminator, defaultKind, isInList));
}

/** What the lists with a default contain. */
const LISTS: Readonly<Record<string, string>> = {
  regions: "The regions that users connect to, each with its data centres",
  lines: "The dedicated connections between regions",
  routes: "For each pair of regions, the order in which traffic uses lines and detours",
  "carriers.entries": "The carriers: the operators of the users' networks",
  "ladder.rungs":
    "The degradation rules, least important feature first. Each turns one feature off under load",
};

const listDescription = (path: readonly string[]): string =>
  [LISTS[path.join(".")] ?? [], "A list in the file replaces the whole default list"].flat().join(". ");

/** The keys of one shape of a choice, beginning with the word that chooses the shape. */
function keysOfKind(
  option: Schema,
  path: readonly string[],
  discriminator: string,
  defaultKind: unknown,
  isRequired: boolean,
): Key[] {
  const word = (unwrapped(option)._zod.def as z.core.$ZodObjectDef).shape[discriminator] as Schema;
  const kind = String(exampleOf(word)).replaceAll(/\.a(?=\.|$)/g, `.${NAMED}`);
  const at = [...path, `${discriminator}=${kind}`];
  const effects: Readonly<Record<string, string>> = FAULT_EFFECTS;
  const leaf = { ...(leafOf(word) ?? plainLeaf(kind, effects[kind] ?? "", kind)), example: kind };
  return [
    keyOf([...at, discriminator], leaf, defaultKind, isRequired),
    ...keysOf(option, at).filter((key) => !isKindKey(key) || key.path.length > at.length + 1),
  ];
}

function keyOf(path: readonly string[], leaf: LeafRecord, preset: unknown, isRequired: boolean): Key {
  const type = [typeOf(leaf), leaf.limits ?? ""].filter((text) => text !== "").join(", ");
  // The example of a flag is the opposite of its default.
  const example = leaf.unit === "flag" ? preset !== true : exampleValue(path, leaf);
  return { path, leaf, type, example: valueText(example), ...defaultsOf(path, leaf, preset, isRequired) };
}

function exampleValue(path: readonly string[], leaf: LeafRecord): unknown {
  const anyName = leaf.expected === "a text" ? "some text" : "main";
  const sample = SAMPLES[leaf.to ?? ""] ?? SAMPLES[path.at(-1) ?? ""] ?? anyName;
  return withSample(typicalValue(path, leaf) ?? leaf.example, sample);
}

function plainLeaf(unit: string, description: string, example: unknown): LeafRecord {
  return {
    unit,
    expected: unit,
    description: description.replace(/\.$/, ""),
    example,
    mark: "assumed",
    source: NAME,
  };
}

/** Units whose names tell a reader less than the description of a valid value. */
const NOTATIONS = new Set([
  "word",
  "text",
  "flag",
  "names",
  "frames",
  "measured",
  "pages",
  "servers",
  "shares",
  "replicas",
  "words",
  "figure",
  "known value",
]);

const typeOf = ({ unit, expected }: LeafRecord): string =>
  NOTATIONS.has(unit) ? expected.replace(/^(?:an?|the) /, "") : unit;

/** Examples of names, by the kind of object that a key refers to, or by the key. The schema's example of any name is "a". */
const SAMPLES: Readonly<Record<string, string>> = {
  region: "sz",
  regions: "sz",
  campus: "sz-1",
  campuses: "sz-1",
  line: "sz-sh-main",
  carrier: "mobile",
  carriers: "mobile",
  set: "set-07",
  sets: "set-07",
  parts: "set-07",
  queue: "wallet",
  book: "wallet",
  partner: "bank",
  service: "web",
  "service or partner": "db",
  "service or access": "web",
  call: "db",
  item: "seats",
  record: "seats",
  step: "grab",
  rung: "avatars",
  fault: "cutLine",
  round: "sale",
  budget: "core",
  file: "traffic.csv",
  encoding: "windows-1251",
  part: "reviews",
  work: "order",
  take: "seats",
  keep: "seats",
  publish: "tickets",
  needs: "db",
  calls: "db",
  request: "pay",
  rows: "/api/pay",
  time: "Time",
  date: "2026-03-02",
};

/** An example for keys whose smallest valid value, which the schema offers, would mislead or have no effect. */
function typicalValue(path: readonly string[], { unit }: LeafRecord): unknown {
  if (path.at(-1) === "confidence") return "95%";
  return unit === "factor" && ["factor", "slower"].includes(path.at(-1) ?? "") ? 5 : undefined;
}

function withSample(example: unknown, sample: string): unknown {
  if (Array.isArray(example)) return example.map((item) => withSample(item, sample));
  return example === "a" ? sample : example;
}
