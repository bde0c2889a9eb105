import { z } from "zod";
import { isJsonRecord } from "../../result/resolved.ts";
import { addProblem } from "../problem.ts";
import { plainDecimal } from "../units/decimal.ts";
import { isQuantity, NO_LIMIT, type NotAQuantity, type Unit } from "../units/unit.ts";
import { readDescription, type StatedDefault } from "./stated-default.ts";

/** How well a default value is known: see "Sources of defaults" in docs/reference/scenario-files.md. */
type Mark = "published" | "measured" | "derived" | "weak" | "assumed";

/**
 * The role of a parameter for operators: how long a caller waits; whether, how soon and how often it retries; a maximum number at a time; when
 * a breaker stops calls; the number or speed of a part; or a decision of a team.
 */
type Role = "wait" | "retry" | "room" | "breaker" | "size" | "decision";

/** The description of a parameter in reports. */
export interface LeafMeta {
  /** Meaning, in one sentence. It may mark a default: see `readDescription`. */
  description: string;
  mark: Mark;
  /** The source of the default, as a short citation. */
  source: string;
  /** Absent if the parameter has none of these roles. */
  role?: Role;
  /** If the default limits or delays something: a value at which it does not, as `--set` takes it. */
  lifted?: string;
}

/** A value that this project has chosen because no source names it, with the reason. */
interface AssumedMeta extends Pick<LeafMeta, "description"> {
  assumed: string;
}

/** The description of a leaf. It is a text alone if the value is the user's own, so that no source is needed. */
export type Meta = LeafMeta | AssumedMeta | string;

function metaOf(meta: Meta): LeafMeta {
  if (typeof meta === "string") return { description: meta, mark: "assumed", source: NAME };
  return "assumed" in meta ? assumed(meta.description, meta.assumed) : meta;
}

/** The metadata of a leaf, next to the JSON Schema of its text. */
export interface LeafRecord extends LeafMeta {
  /** Name of the unit or notation, which knows how to print the value. */
  unit: string;
  /** A valid value in the file language. */
  example: unknown;
  /** Description of a valid value, for messages. */
  expected: string;
  /** The range of the value in words; "" if its unit says it. */
  limits?: string;
  stated?: StatedDefault;
  /** The kind of object that the value names, if it is a reference. */
  to?: Target;
}

/** Kinds of objects that references in an architecture may name. `scenario/checks/references.ts` lists their ids. */
export type ArchitectureTarget =
  | "region"
  | "campus"
  | "line"
  | "carrier"
  | "set"
  | "copy"
  | "cache"
  | "queue"
  | "partner"
  | "service"
  | "database"
  | "database or set"
  | "service or partner"
  | "service or access"
  | "item"
  | "record"
  | "step"
  | "book"
  | "rung"
  | "fault"
  | "round"
  | "budget";
/** Kinds of objects that references in a lab may name. */
export type LabTarget =
  "station" | "station, replica group, link or packets" | "source, station, replica group, link or packets";
export type Target = ArchitectureTarget | LabTarget;

/** The targets that messages call by another name. */
const TARGET_NOUNS: Partial<Record<Target, string>> = {
  campus: "data centre",
  copy: "replica",
  partner: "external service",
  "service or partner": "service or external service",
  "service or access": "service, or `access`",
  record: "item or queue",
  step: "request type",
  book: "queue",
  rung: "degradation rule",
  round: "spike",
};

export const targetNoun = (to: Target): string => TARGET_NOUNS[to] ?? to;

interface Limits {
  /** Smallest and largest canonical number allowed. */
  min?: number;
  max?: number;
  /** Whether zero is refused. */
  positive?: boolean;
}

/** A quantity with its unit, "30ms" in the file, a canonical number in the Scenario. */
export function quantity<T extends number>(unit: Unit<T>, meta: Meta, limits: Limits = {}) {
  const about = {
    unit: unit.name,
    example: exampleWithin(unit, limits),
    expected: unit.expected,
    limits: limitsText(unit, limits),
    ...quantityJsonSchema(unit),
  };
  return parsed(meta, about, (input) => {
    const text = typeof input === "number" && acceptsBareNumber(unit) ? plainDecimal(input) : input;
    if (typeof text !== "string") return typeof input === "number" ? { why: "it has no unit" } : undefined;
    const value = unit.parse(text);
    return (isQuantity(value) ? whyOutside(value, unit, limits) : undefined) ?? value;
  });
}

/** A quantity that may not be zero. */
export const positive = <T extends number>(
  unit: Unit<T>,
  meta: Meta,
  limits: Omit<Limits, "positive"> = {},
) => quantity(unit, meta, { ...limits, positive: true });

/** Counts and factors need no unit, so a YAML number may stand for them. */
export function acceptsBareNumber<T extends number>(unit: Unit<T>): boolean {
  return typeof unit.example === "number";
}

/** JSON Schema of a quantity's text, for editors. */
export function quantityJsonSchema<T extends number>(unit: Unit<T>): Record<string, unknown> {
  const pattern = `^${unit.pattern}$`;
  return acceptsBareNumber(unit)
    ? { type: ["number", "string"], minimum: 0, pattern }
    : { type: "string", pattern };
}

function whyOutside<T extends number>(
  value: T,
  unit: Unit<T>,
  { min, max, positive }: Limits,
): Refusal | undefined {
  if (value === NO_LIMIT) return undefined;
  if (positive && value === 0) return { why: "it may not be zero" };
  if (min !== undefined && value < min) return { expected: `at least ${unit.print(min as T)}` };
  if (max === undefined || value <= max) return undefined;
  return { expected: `at most ${unit.print(max as T)}${isQuantity(unit.parse("none")) ? ", or none" : ""}` };
}

function limitsText<T extends number>(unit: Unit<T>, { min, max, positive }: Limits): string {
  const least = min === undefined ? (positive ? ["above zero"] : []) : [`at least ${unit.print(min as T)}`];
  return [...least, ...(max === undefined ? [] : [`at most ${unit.print(max as T)}`])].join(", ");
}

function exampleWithin<T extends number>(unit: Unit<T>, limits: Limits): unknown {
  const value = unit.parse(String(unit.example));
  if (!isQuantity(value) || whyOutside(value, unit, limits) === undefined) return unit.example;
  return unit.print((limits.min ?? limits.max ?? value) as T);
}

/** A schema whose value is read by a function. */
export function read<T>(parse: (input: unknown, sink: z.core.ParsePayload) => T) {
  const schema = z.transform(parse);
  // Otherwise the key of a transformed value would be optional.
  schema._zod.optin = undefined;
  return schema;
}

/** Why a value is invalid. A value beyond a limit only names the limit, because the examples of its unit may be beyond it, too. */
export type Refusal = NotAQuantity | { readonly expected: string };

type About = Pick<LeafRecord, "unit" | "example" | "expected"> & Record<string, unknown>;

/** A leaf whose value is read by a function. This returns undefined for a value of another type, or the reason why the value is invalid. */
export function parsed<T extends number | string | object>(
  meta: Meta,
  about: About,
  parse: (input: unknown) => T | Refusal | undefined,
) {
  const parseOrReport = (input: unknown, sink: z.core.ParsePayload): T => {
    const found = parse(input);
    const isRefused = typeof found === "object" && ("why" in found || "expected" in found);
    if (found !== undefined && !isRefused) return found as T;
    addProblem(sink, input, {
      kind: "bad-value",
      expected: about.expected,
      ...(found as Refusal | undefined),
    });
    return z.NEVER;
  };
  return leaf(read(parseOrReport), meta, about);
}

/** Attaches the metadata for reports and for the JSON Schema to a new schema. */
export function leaf<T extends z.ZodType>(schema: T, meta: Meta, more: About): T {
  const own = metaOf(meta);
  // `meta()` would return a copy, so half of a scenario's schemas would be created twice.
  z.globalRegistry.add(schema, { ...own, ...readDescription(own.description), ...more });
  return schema;
}

/** A text that the user chooses, such as a name in reports. */
export function text(meta: Meta) {
  const schema = z.string().min(1).max(TEXT_MAX);
  return leaf(schema, meta, { unit: "text", example: "a", expected: "a text" });
}

/** A text that may be empty. */
export function maybeText(meta: Meta) {
  return leaf(z.string().max(TEXT_MAX), meta, { unit: "text", example: "a", expected: "a text" }).prefault(
    "",
  );
}

const TEXT_MAX = 2000;

/** An id, by which faults, `--set` paths and other places of the file name an object. */
export function identifier(meta: Meta) {
  const schema = z.string().regex(IDENTIFIER);
  return leaf(schema, meta, {
    unit: "text",
    example: "a",
    expected: "up to 64 letters, digits, - and _, a letter or digit first",
  });
}

/** Dots are refused, because they separate the segments of a path. Any script is allowed, as regions may have Chinese names. */
const IDENTIFIER = /^[\p{L}\p{N}][\p{L}\p{M}\p{N}_-]{0,63}$/u;

/** The id of an object elsewhere in the file. Editors offer the ids in `offered`, which always exist. */
export function reference(to: Target, meta: Meta, offered: readonly string[] = []) {
  const more = offered.length === 0 ? {} : { examples: offered };
  const noun = targetNoun(to);
  const schema = leaf(z.string(), meta, {
    unit: "text",
    example: "a",
    expected: `the id of ${/^[aeiou]/.test(noun) ? "an" : "a"} ${noun}`,
    ...more,
  });
  return refersTo(to, schema);
}

/** Sets the kind of object that a new leaf's value names. `checkReferences` reports ids that do not exist. */
export function refersTo<T extends z.ZodType>(to: Target, schema: T): T {
  z.globalRegistry.add(schema, { ...schema.meta(), to });
  return schema;
}

/** One of a few words. */
export function enumLeaf<const T extends readonly [string, ...string[]]>(words: T, meta: Meta) {
  return leaf(z.enum(words), meta, { unit: "word", example: words[0], expected: choiceText(words) });
}

/** true or false. */
export function flag(meta: Meta) {
  return leaf(z.boolean(), meta, { unit: "flag", example: false, expected: "true or false" });
}

/** "a or b", "one of a, b, c". */
export function choiceText(words: readonly string[]): string {
  return words.length > 2 ? `one of ${words.join(", ")}` : words.join(" or ");
}

export const role = (name: Role, meta: Meta): LeafMeta => ({ ...metaOf(meta), role: name });

/** Declares the value at which a default no longer limits or delays anything. It is tried when a budget is missed. */
export const lifted = (value: string, meta: Meta): LeafMeta => ({ ...metaOf(meta), lifted: value });

/** The metadata of an assumed value. */
export function assumed(description: string, why: string): LeafMeta {
  return { description, mark: "assumed", source: `assumed: ${why}` };
}

/** The metadata of a value for a failure or change that a scenario tries out. */
export function whatIf(description: string): LeafMeta {
  return assumed(description, "a what-if of this scenario");
}

/** Source of a value that is the user's own. */
export const NAME = "name";

type Option = z.core.$ZodTypeDiscriminable;

/**
 * A choice between several shapes, by the word at `key`. A file without this word means `fallback`. A new kind is one more shape in the
 * list.
 */
export function choice<const Options extends readonly [Option, ...Option[]]>(
  key: string,
  fallback: string,
  options: Options,
) {
  const withKind = (input: unknown): unknown =>
    isJsonRecord(input) && !(key in input) ? { ...input, [key]: fallback } : input;
  return z.preprocess(withKind, z.discriminatedUnion(key, options)).meta({ choice: key, fallback });
}
