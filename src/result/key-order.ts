import { intersection, sort } from "d3-array";
import { isJsonRecord, type JsonRecord } from "./resolved.ts";
import type { Result } from "./result.ts";
import { withWrittenServices } from "./service-key.ts";

/** The keys of maps in the order of the scenario's file, by the path of the map. Results and hashes sort keys, but not lists. */
export type KeyOrder = Readonly<Record<string, readonly string[]>>;

/**
 * The maps whose order a file chooses. The model numbers components and places servers in this order. All other maps that are simulated
 * get their order from the schema. "*" stands for each member of a map.
 */
const ORDERED = [
  "requests",
  "items",
  "partners",
  "queues",
  "access.servers",
  "services",
  "services.*.does",
  "services.*.servers",
  "services.*.scaling.min",
  "services.*.scaling.max",
  "databases",
  "databases.*.reads",
  "databases.*.writes",
];

type MapAtPath = readonly [path: string, map: JsonRecord];

function mapsAt(value: unknown, [key, ...rest]: readonly string[], path: readonly string[]): MapAtPath[] {
  if (!isJsonRecord(value)) return [];
  if (key === undefined) return [[path.join("."), value]];
  return (key === "*" ? Object.keys(value) : [key]).flatMap((name) =>
    mapsAt(value[name], rest, [...path, name]),
  );
}

/** The order of the maps in a scenario, or in the value of its file. */
export function keyOrderOf(scenario: unknown): KeyOrder {
  const maps = ORDERED.flatMap((pattern) => mapsAt(scenario, pattern.split("."), []));
  const orders = maps.map(([path, map]) => [path, Object.keys(map)] as const);
  return Object.fromEntries(orders.filter(([, keys]) => keys.length > 1));
}

/** Empty for the results of versions that did not store the order. */
const storedOrder = (resolved: unknown): KeyOrder =>
  (resolved as { keyOrder?: KeyOrder } | null)?.keyOrder ?? {};

/** A result's scenario with its order. Older results have the order only in their list of assumptions. */
export function withStoredOrder({ resolved, assumptions }: Result["scenario"]): JsonRecord {
  if (!isJsonRecord(resolved) || resolved.keyOrder !== undefined) return resolved as JsonRecord;
  const orders = Object.entries(keyOrderOf(withWrittenServices(resolved))).map(([map, keys]) => {
    const listed = assumptions.flatMap(({ path, value }) => {
      // Servers by place are a single value: "west: 2, east: 4".
      if (path === map) return value.split(", ").map((place) => place.split(":")[0]);
      return path.startsWith(`${map}.`) ? path.slice(map.length + 1).split(".", 1) : [];
    });
    return [map, [...intersection([...listed, ...sort(keys)], keys)]] as const;
  });
  return { ...resolved, keyOrder: Object.fromEntries(orders) };
}

/** A stored scenario whose maps have the order of its file again. */
export function inKeyOrder<Resolved>(resolved: Resolved): Resolved {
  const orders = new Map(Object.entries(storedOrder(resolved)));
  const ordered = (value: unknown, path: readonly string[]): unknown => {
    if (!isJsonRecord(value)) return value;
    const positions = new Map(orders.get(path.join("."))?.map((key, i) => [key, i]));
    const keys = sort(Object.keys(value), (key) => positions.get(key) ?? positions.size);
    return Object.fromEntries(keys.map((key) => [key, ordered(value[key], [...path, key])]));
  };
  return ordered(resolved, []) as Resolved;
}

/** The maps in which the keys that two resolved scenarios share have different orders. */
export function orderChanges(a: unknown, b: unknown): { path: string; before: string; after: string }[] {
  const shared = (keys: readonly string[], others: readonly string[]) =>
    [...intersection(keys, others)].join(", ");
  return Object.entries(storedOrder(b)).flatMap(([path, later]) => {
    const earlier = storedOrder(a)[path] ?? [];
    const [before, after] = [shared(earlier, later), shared(later, earlier)];
    return before === after ? [] : { path: `${path} (order)`, before, after };
  });
}
