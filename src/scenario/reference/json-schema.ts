import { z } from "zod";
import { isJsonRecord } from "../../result/resolved.ts";
import { labSchema } from "../lab/lab-scenario.ts";
import { QUEUES } from "../parts/queues.ts";
import { architectureSchema } from "../scenario.ts";
import { distributionDefinition, distributionJsonSchema } from "../schema/distribution.ts";
import { NAME } from "../schema/leaf.ts";
import { leafOf } from "../schema/schema-walk.ts";
import { duration, money, quantityOfMany, size } from "../units/unit.ts";

type Schema = Record<string, unknown>;

/** Metadata of a leaf for reports and messages. The schema's description contains it. */
const META_KEYS = [
  "mark",
  "source",
  "role",
  "lifted",
  "unit",
  "example",
  "expected",
  "limits",
  "stated",
  "to",
];

/**
 * JSON Schema (draft 7) of the file language, for editors: completion, patterns of units, and for each key its meaning, the reliability
 * of its default and the source. It does not check references, sums, times, and keys that the extended file may set.
 */
export function scenarioJsonSchema(): object {
  const lab = membersOfKind(labSchema);
  const architecture = withOwnQueues(membersOfKind(architectureSchema()));
  // A file that extends a lab inherits its `kind`.
  const labKeys = Object.keys(lab.properties).filter((key) => !(key in architecture.properties));
  const isLab = [
    { properties: { kind: { const: "lab" } }, required: ["kind"] },
    ...labKeys.map((key) => ({ required: ["extends", key] })),
  ];
  return {
    $schema: "http://json-schema.org/draft-07/schema#",
    title: "hongbao scenario, version 1",
    type: "object",
    required: ["version"],
    if: { anyOf: isLab },
    // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
    then: lab,
    else: architecture,
    definitions: {
      [distributionDefinition(duration)]: distributionJsonSchema(duration),
      [distributionDefinition(money)]: distributionJsonSchema(money),
      [distributionDefinition(size)]: distributionJsonSchema(size),
      [distributionDefinition(quantityOfMany)]: distributionJsonSchema(quantityOfMany),
    },
  };
}

function membersOfKind(schema: z.ZodType): Schema & { properties: Schema } {
  const generated = z.toJSONSchema(schema, {
    target: "draft-7",
    io: "input",
    unrepresentable: "any",
    override: ({ zodSchema, jsonSchema }) => describeLeaf(zodSchema, jsonSchema as Schema),
  });
  const { properties, ...others } = extensible(generated as Schema);
  const { patternProperties, additionalProperties } = others;
  return {
    properties: { extends: EXTENDS, replace: REPLACE, ...(properties as Schema) },
    patternProperties,
    additionalProperties,
  };
}

/** An own queue may have the name of an optional queue of the gala, such as "orders". Its keys include those of that queue. */
function withOwnQueues<Members extends { properties: Schema }>(members: Members): Members {
  const queues = members.properties.queues as { properties: Schema; additionalProperties: Schema };
  const own = QUEUES.flatMap((name) => (name === "wallet" ? [] : [[name, queues.additionalProperties]]));
  const properties = { ...queues.properties, ...Object.fromEntries(own) };
  return { ...members, properties: { ...members.properties, queues: { ...queues, properties } } };
}

export const EXTENDS = {
  type: "string",
  description:
    "A scenario file whose values apply unless this file overrides them. Its path is relative to this file; a name that is not found there is looked up in hongbao's examples. Maps are merged, and so are lists whose elements have an id. Other lists are replaced. null removes a key.",
};

export const REPLACE = {
  type: "array",
  items: { type: "string" },
  description:
    "Keys whose values are not inherited from the extended file, so that they are not merged with this file's values.",
};

/** The author's own members, and merge keys, which some editors do not resolve. */
const OWN_MEMBERS = { "^(?:x-|<<$)": {} };

function describeLeaf(zodSchema: z.core.$ZodType, jsonSchema: Schema): void {
  const leaf = leafOf(zodSchema);
  if (leaf === undefined) return;
  for (const key of META_KEYS) delete jsonSchema[key];
  const mark = leaf.source.startsWith(leaf.mark) ? leaf.source : `${leaf.mark}: ${leaf.source}`;
  jsonSchema.description = leaf.source === NAME ? leaf.description : `${leaf.description} [${mark}]`;
}

/**
 * Lets a file that extends another omit any key, give only the id of a list's element, and remove keys with null.
 *
 * @param isMerged false within a list that replaces the extended file's list, and for the forms of a single value
 */
function extensible(generated: Schema, isMerged = true): Schema {
  const { shorthand, ...schema } = withFallback(withoutFilled(generated));
  if (typeof shorthand === "string") {
    const { description, ...member } = (schema.properties as Schema)[shorthand] as Schema;
    return { description, anyOf: [member, extensible(schema, isMerged)] };
  }
  const result: Schema = { ...schema };
  const { items, additionalProperties: named } = schema;
  if (isJsonRecord(items)) result.items = extensible(items, isMerged && hasId(items));
  if (isJsonRecord(named)) result.additionalProperties = removable(extensible(named, isMerged));
  for (const key of ["anyOf", "oneOf", "allOf"]) {
    const options = schema[key];
    if (!Array.isArray(options)) continue;
    // The extended file may have the key that chooses the kind, so the remaining keys can fit several kinds.
    const isKindInherited = isMerged && key === "oneOf";
    delete result[key];
    result[isKindInherited ? "anyOf" : key] = options.map((option) =>
      isJsonRecord(option) ? extensible(option, isKindInherited) : option,
    );
  }
  const { properties } = schema;
  if (!isJsonRecord(properties)) return result;
  const members = Object.entries(properties).map(([key, member]) => [
    key,
    removable(extensible(member as Schema, isMerged)),
  ]);
  result.properties = Object.fromEntries(members);
  result.patternProperties = OWN_MEMBERS;
  if (Array.isArray(schema.required))
    result.required = identifying(schema.required, isMerged || hasId(schema));
  return result;
}

/** Makes the keys optional that the loader fills in before it applies the schema. */
function withoutFilled({ filled, ...schema }: Schema): Schema {
  if (!Array.isArray(filled)) return schema;
  return { ...schema, required: (schema.required as string[]).filter((key) => !filled.includes(key)) };
}

/** Makes the key that selects the kind of an object optional for the default kind. */
function withFallback({ choice, fallback, ...schema }: Schema): Schema {
  if (typeof choice !== "string" || !Array.isArray(schema.oneOf)) return schema;
  const oneOf = schema.oneOf.map((option: Schema) => {
    const kind = (option.properties as Schema)[choice] as Schema;
    const isFallback = kind.const === fallback || (Array.isArray(kind.enum) && kind.enum.includes(fallback));
    const required = (option.required as string[]).filter((key) => key !== choice);
    return isFallback ? { ...option, required } : option;
  });
  return { ...schema, oneOf };
}

/** The required keys that every file needs: an element of a list needs its id. */
function identifying(required: readonly string[], isMerged: boolean): readonly string[] {
  return isMerged ? required.filter((key) => key === "id") : required;
}

const hasId = ({ properties, oneOf }: Schema): boolean =>
  Array.isArray(oneOf) ? oneOf.every(hasId) : isJsonRecord(properties) && "id" in properties;

function removable(schema: Schema): Schema {
  const { type, anyOf, enum: words } = schema;
  if ("const" in schema) return schema;
  if (Array.isArray(anyOf)) return { ...schema, anyOf: [...anyOf, { type: "null" }] };
  if (type === undefined) return schema;
  const types = { type: [...(Array.isArray(type) ? type : [type]), "null"] };
  return Array.isArray(words) ? { ...schema, ...types, enum: [...words, null] } : { ...schema, ...types };
}
