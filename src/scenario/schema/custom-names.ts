import { sort } from "d3-array";
import { z } from "zod";
import { memberId } from "../../result/component-id.ts";
import { isJsonRecord } from "../../result/resolved.ts";
import { withWrittenServices } from "../../result/service-key.ts";
import { nearest } from "../../result/text/nearest.ts";
import { addProblem } from "../problem.ts";
import { remember } from "../remember.ts";
import { childOf, plainValue, type SourceNode } from "../text/located.ts";
import { leaf, type Meta, read } from "./leaf.ts";

/**
 * The names that a scenario defines for its requests, services and other parts. The schema is built for these names, so that it
 * checks references to them, and suggests the nearest name for a wrong one.
 */
export interface CustomNames {
  readonly requests: readonly string[];
  readonly items: readonly string[];
  readonly partners: readonly string[];
  /** The named kinds of work of each service. */
  readonly services: Readonly<Record<string, readonly string[]>>;
  /** The queries of each database. */
  readonly databases: Readonly<Record<string, Readonly<Record<"reads" | "writes", readonly string[]>>>>;
  readonly queues: readonly string[];
  /** Entries in the `calls` of services: "front.calls.store". */
  readonly calls: readonly string[];
  /** The part of `calls` with a pool. */
  readonly pools: readonly string[];
  /** Named parts of the work of requests, which rungs can disable. */
  readonly parts: readonly string[];
  /** Named parts of the work of services: "front.does.adverts", without the kind of work. */
  readonly ofServices: readonly string[];
  /** Whether the scenario has `defaults: neutral`, so that messages only suggest these names, not built-in names. */
  readonly isNeutral: boolean;
}

export const NO_NAMES: CustomNames = {
  requests: [],
  items: [],
  partners: [],
  services: {},
  databases: {},
  queues: [],
  calls: [],
  pools: [],
  parts: [],
  ofServices: [],
  isNeutral: false,
};

/** Built-in keys of `queues`: all, and those that a scenario without the gala has, too. */
const BUILT_IN = ["wallet", "lists", "orders", "avatars", "allowedLag", "reconciliation"];
const ALWAYS = ["wallet", "allowedLag", "reconciliation"];

/** Keys of a scenario that define names, or that decide whether built-in names exist. */
const NAMING = ["requests", "items", "partners", "services", "databases", "queues", "defaults"] as const;

/** The names in several files together, beginning with those of the first. */
export function customNamesOf(...trees: readonly SourceNode[]): CustomNames {
  return namesIn(
    trees.map((tree) =>
      Object.fromEntries(
        NAMING.map((name) => {
          const member = childOf(tree, name);
          return [name, member && plainValue(member)];
        }),
      ),
    ),
  );
}

/** The names in a loaded scenario. */
export const customNamesIn = (scenario: object): CustomNames => namesIn([withWrittenServices(scenario)]);

/** The names of parts in a file's `requests`, which may be invalid. */
const partsIn = (requests: unknown): string[] =>
  Object.values(requests ?? {}).flatMap((request: { does?: unknown } | null) => partsOf(request?.does));

/** The names of parts in a file's `services`, which may be invalid: "front.does.adverts". */
function partsOfServices(services: unknown): string[] {
  return Object.entries(services ?? {}).flatMap(([name, service]: [string, { does?: unknown } | null]) => {
    const does = service?.does;
    const kinds: unknown[] = Array.isArray(does) ? [does] : Object.values(does ?? {});
    return kinds.flatMap(partsOf).map((part) => `${name}.does.${part}`);
  });
}

const partsOf = (does: unknown): string[] =>
  Array.isArray(does)
    ? does.flatMap((work: { part?: unknown } | null) => (typeof work?.part === "string" ? [work.part] : []))
    : [];

/** The kinds of work of each service in several files, which may be invalid. */
function kindsIn(...files: readonly unknown[]): Record<string, string[]> {
  const kinds = new Map<string, Set<string>>();
  for (const services of files)
    for (const [name, service] of Object.entries(isJsonRecord(services) ? services : {}) as [
      string,
      { does?: unknown } | null,
    ][]) {
      const does = service?.does;
      const names = isJsonRecord(does) ? Object.keys(does) : [];
      kinds.set(name, new Set([...(kinds.get(name) ?? []), ...names]));
    }
  return Object.fromEntries([...kinds].map(([service, names]) => [service, [...names]]));
}

/** The entries in the `calls` of services in several files. */
function callsIn(...files: readonly unknown[]): Pick<CustomNames, "calls" | "pools"> {
  const found = files.flatMap((services) =>
    Object.entries(services ?? {}).flatMap(([name, service]: [string, { calls?: unknown } | null]) =>
      Object.entries(service?.calls ?? {}).map(([to, terms]: [string, { pool?: unknown } | null]) => ({
        call: `${name}.calls.${to}`,
        hasPool: terms?.pool !== undefined,
      })),
    ),
  );
  const names = (calls: readonly { call: string }[]) => [...new Set(calls.map(({ call }) => call))];
  return { calls: names(found), pools: names(found.filter(({ hasPool }) => hasPool)) };
}

const mapAt = (map: unknown, key: string) => (isJsonRecord(map) && isJsonRecord(map[key]) ? map[key] : {});

/** The names in several files, which may be invalid. */
function namesIn(files: readonly Readonly<Partial<Record<(typeof NAMING)[number], unknown>>>[]): CustomNames {
  const keys = (name: (typeof NAMING)[number]) => [
    ...new Set(files.flatMap((file) => Object.keys(isJsonRecord(file[name]) ? file[name] : {}))),
  ];
  const all = files.map((file) => file.services);
  const services = kindsIn(...all);
  const queries = (name: string, kind: string) => [
    ...new Set(files.flatMap(({ databases }) => Object.keys(mapAt(mapAt(databases, name), kind)))),
  ];
  const databases = Object.fromEntries(
    keys("databases").map((name) => [
      name,
      { reads: queries(name, "reads"), writes: queries(name, "writes") },
    ]),
  );
  const requests = keys("requests");
  const ofAny = {
    partners: keys("partners"),
    services,
    databases,
    ...callsIn(...all),
    ofServices: [...new Set(all.flatMap(partsOfServices))],
    isNeutral: files.some(({ defaults }) => defaults === "neutral"),
  };
  // A scenario that defines no requests has the gala's steps, which can call services.
  if (requests.length === 0)
    return Object.keys({ ...services, ...databases }).length === 0 ? NO_NAMES : { ...NO_NAMES, ...ofAny };
  return {
    ...ofAny,
    requests,
    items: keys("items"),
    queues: keys("queues").filter((key) => !(ofAny.isNeutral ? ALWAYS : BUILT_IN).includes(key)),
    parts: [...new Set(files.flatMap((file) => partsIn(file.requests)))],
  };
}

/** The names that calls can have: those of services, or "cards/visa" for a service with several kinds of work. */
export function calledNames({ services, databases }: Pick<CustomNames, "services" | "databases">): string[] {
  const queries = Object.entries(databases).map(
    ([name, { reads, writes }]) => [name, [...reads, ...writes]] as const,
  );
  return [...Object.entries(services), ...queries].flatMap(([name, kinds]) =>
    kinds.length === 0 ? [name] : kinds.map((kind) => memberId(name, kind)),
  );
}

/** Maps with built-in keys and keys that the scenario defines. */
const SHARED: readonly string[] = ["traffic", "queues"];

/** The keys of a map that an error message should suggest: with `defaults: neutral`, no built-in keys in `traffic` and `queues`. */
export function helpfulKeys(keys: readonly string[], map: string, tree: SourceNode): readonly string[] {
  const { requests, queues, isNeutral } = customNamesOf(tree);
  return isNeutral && SHARED.includes(map)
    ? keys.filter((key) => [...requests, ...queues].includes(key))
    : keys;
}

/** The schema of a map with the given keys; without `names`, any key is valid, for editors. */
export function mapOf<T extends z.ZodType>(names: readonly string[] | undefined, each: T) {
  return withNames(z.strictObject({}), names, each) as unknown as z.ZodType<Record<string, z.output<T>>>;
}

/**
 * Like `mapOf`, for a map that has only a few of its possible keys. zod visits every key of a schema, so the `calls` of thousands of
 * services would take quadratic time. This schema lists all keys, but reads a map with a schema of the keys that the map has.
 */
export function sparseMapOf<T extends z.ZodType>(
  names: readonly string[] | undefined,
  each: z.ZodOptional<T>,
) {
  const schema = mapOf(names, each);
  if (names === undefined) return schema;
  const positions = new Map(names.map((name, i) => [name, i]));
  const schemas = remember<z.ZodType>(SPARSE_SCHEMAS_MAX);
  schema._zod.run = (payload, context) => {
    const keys = isJsonRecord(payload.value) ? Object.keys(payload.value) : [];
    const known = sort(
      keys.filter((key) => positions.has(key)),
      (key) => positions.get(key),
    );
    return schemas(JSON.stringify(known), () => mapOf(known, each))._zod.run(payload, context);
  };
  return schema;
}

const SPARSE_SCHEMAS_MAX = 1000;

/** Adds the given keys to a map's schema; without `names`, any key is valid, for editors. */
export function withNames<T extends z.ZodObject>(
  map: T,
  names: readonly string[] | undefined,
  each: z.ZodType,
): T {
  const open = names === undefined ? map.catchall(each) : map.extend(membersOf(names, each));
  return open as unknown as T;
}

const membersOf = (names: readonly string[], each: z.ZodType) =>
  Object.fromEntries(names.map((name) => [name, each]));

/** The schema of a reference to a name that the scenario defines. */
export function customName(names: readonly string[] | undefined, what: string, meta: Meta) {
  const known = names && new Set(names);
  const parse = (input: unknown, sink: z.core.ParsePayload): string => {
    if (typeof input === "string" && (known?.has(input) ?? true)) return input;
    addProblem(sink, input, unknownName(input, names ?? [], what));
    return z.NEVER;
  };
  return leaf(read(parse), meta, {
    unit: "text",
    example: names?.[0] ?? "a",
    expected: `the name of ${what}`,
    type: "string",
  });
}

export function unknownName(input: unknown, names: readonly string[], what: string) {
  const suggestion = typeof input === "string" ? nearest(input, names) : undefined;
  return {
    kind: "bad-reference" as const,
    expected: names.length === 0 ? `${what}, but there is none` : `the name of ${what}: ${names.join(", ")}`,
    suggestion,
  };
}
