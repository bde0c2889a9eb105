import type { z } from "zod";
import type { LeafRecord } from "./leaf.ts";

type Schema = z.core.$ZodType;

const leaves = new WeakMap<Schema, LeafRecord | undefined>();

/** The `.meta()` of a leaf's schema, also inside defaults and other wrappers; undefined if the schema is not a leaf. */
export function leafOf(schema: Schema | undefined): LeafRecord | undefined {
  return schema && leaves.getOrInsertComputed(schema, findLeaf);
}

function findLeaf(schema: Schema): LeafRecord | undefined {
  for (let at: Schema | undefined = schema; at !== undefined; at = innerSchema(at)) {
    const meta = (at as z.ZodType).meta?.() as Partial<LeafRecord> | undefined;
    if (meta?.unit !== undefined) return meta as LeafRecord;
  }
  return undefined;
}

/** The schema inside defaults, optionality and preprocessing. */
export function unwrapped(schema: Schema): Schema {
  const below = innerSchema(schema);
  return below === undefined ? schema : unwrapped(below);
}

function innerSchema(schema: Schema): Schema | undefined {
  const { def } = schema._zod as { def: z.core.$ZodTypeDef };
  switch (def.type) {
    case "default":
    case "prefault":
    case "optional":
    case "nullable":
      return (def as z.core.$ZodDefaultDef).innerType;
    case "pipe":
      // Preprocessing comes before its schema, a transformation after it.
      return (def as z.core.$ZodPipeDef).in._zod.def.type === "transform"
        ? (def as z.core.$ZodPipeDef).out
        : (def as z.core.$ZodPipeDef).in;
    default:
      return undefined;
  }
}

/** A schema's default value, as a scenario file would write it; undefined if it has none. */
export function defaultOf(schema: Schema): unknown {
  const { def } = schema._zod as { def: z.core.$ZodTypeDef };
  return def.type === "prefault" ? (def as z.core.$ZodPrefaultDef).defaultValue : undefined;
}

/** The members of a map's schema. For a choice, the members of the variant that the map selects, or of all variants. */
export function membersOf(
  schema: Schema,
  memberOf: (key: string) => unknown,
): Readonly<Record<string, Schema>> | undefined {
  const { def } = unwrapped(schema)._zod as { def: z.core.$ZodTypeDef };
  if (def.type === "object") return (def as z.core.$ZodObjectDef).shape;
  if (def.type !== "union") return undefined;
  const shapes: Readonly<Record<string, Schema>>[] = [];
  for (const option of (def as z.core.$ZodUnionDef).options) {
    const shape = membersOf(option, memberOf);
    if (shape !== undefined) shapes.push(shape);
  }
  const key = discriminatorOf(schema);
  const word = key === undefined ? undefined : (memberOf(key) ?? fallbackOf(schema));
  const chosen = key === undefined ? undefined : shapes.find((shape) => accepts(shape[key], word));
  if (chosen !== undefined) return chosen;
  return shapes.length === 0 ? undefined : Object.assign({}, ...shapes);
}

/** The schema at a key. `hasOwn`, because a key may have the name of a property that all objects inherit. */
export function ownMember(
  schemas: Readonly<Record<string, Schema>> | undefined,
  key: string,
): Schema | undefined {
  return schemas !== undefined && Object.hasOwn(schemas, key) ? schemas[key] : undefined;
}

function accepts(schema: Schema | undefined, value: unknown): boolean {
  return schema !== undefined && (schema as z.ZodType).safeParse(value).success;
}

/** The key that selects the variant of a choice; undefined if the schema is not a choice. */
export function discriminatorOf(schema: Schema): string | undefined {
  const { def } = unwrapped(schema)._zod as { def: z.core.$ZodTypeDef };
  return (def as Partial<z.core.$ZodDiscriminatedUnionDef>).discriminator;
}

/** The default variant of a choice. */
export function fallbackOf(schema: Schema): unknown {
  for (let at: Schema | undefined = schema; at !== undefined; at = innerSchema(at)) {
    const meta = (at as z.ZodType).meta?.() as { fallback?: unknown } | undefined;
    if (meta?.fallback !== undefined) return meta.fallback;
  }
  return undefined;
}

/** The schema of a list's elements, or of the element at `index`; undefined if the schema is not a list. */
export function elementOf(schema: Schema, index = 0): Schema | undefined {
  const { def } = unwrapped(schema)._zod as { def: z.core.$ZodTypeDef };
  if (def.type === "array") return (def as z.core.$ZodArrayDef).element;
  if (def.type === "tuple") return (def as z.core.$ZodTupleDef).items[index];
  if (def.type !== "union") return undefined;
  for (const option of (def as z.core.$ZodUnionDef).options) {
    const element = elementOf(option, index);
    if (element !== undefined) return element;
  }
  return undefined;
}

/** Whether a schema is a pair. */
export function isPair(schema: Schema): boolean {
  const { def } = unwrapped(schema)._zod as { def: z.core.$ZodTypeDef };
  return def.type === "tuple" && (def as z.core.$ZodTupleDef).items.length === 2;
}

/** The key whose value may be written instead of the whole map; undefined if there is none. */
export function shorthandOf(schema: Schema): string | undefined {
  const meta = (schema as z.ZodType).meta?.() as { shorthand?: string } | undefined;
  return meta?.shorthand;
}

/** A valid value, as a scenario file would write it, with only the required keys. */
export function exampleOf(schema: Schema): unknown {
  const leaf = leafOf(schema);
  if (leaf !== undefined) return leaf.example;
  const { def } = unwrapped(schema)._zod as { def: z.core.$ZodTypeDef };
  switch (def.type) {
    case "object": {
      const members = Object.entries((def as z.core.$ZodObjectDef).shape).filter(([, member]) =>
        isRequired(member),
      );
      return Object.fromEntries(members.map(([key, member]) => [key, exampleOf(member)]));
    }
    case "array":
      return [exampleOf((def as z.core.$ZodArrayDef).element)];
    case "tuple":
      return (def as z.core.$ZodTupleDef).items.map(exampleOf);
    case "union": {
      const [first] = (def as z.core.$ZodUnionDef).options;
      return first === undefined ? undefined : exampleOf(first);
    }
    case "literal":
      return (def as z.core.$ZodLiteralDef<string>).values[0];
    default:
      return undefined;
  }
}

function isRequired(schema: Schema): boolean {
  return schema._zod.optin !== "optional";
}
