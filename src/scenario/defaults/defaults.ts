import { sum } from "d3-array";
import type { z } from "zod";
import { memberId, segmentsOf } from "../../result/component-id.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import { PLACES_MAX } from "../parts/regions.ts";
import { mergeNodes, wordAt } from "../schema/merge.ts";
import { leafOf, membersOf, ownMember } from "../schema/schema-walk.ts";
import {
  childOf,
  defaultList,
  keysOf,
  type LocatedMap,
  type LocatedMember,
  locatedAt,
  nodesIn,
  placeOf,
  type SourceNode,
} from "../text/located.ts";
import { impliedLag } from "./allowed-lag.ts";
import { queueNames, withOnlyQueue } from "./only-queue.ts";

/**
 * Adds the defaults that depend on the tree: those of `defaults: neutral`, and the lines and routes between its own regions. The schema
 * has all others. A second call replaces the defaults of the first.
 */
export function withDefaults(given: SourceNode, schema: z.core.$ZodType): SourceNode {
  if (given.kind !== "map") return given;
  const tree = withoutAddedMembers(given);
  const filled =
    wordAt(tree, "defaults") === "neutral"
      ? neutral(withOnlyQueue(withoutDefaults(tree, schema)), schema)
      : tree;
  if (filled.kind !== "map" || !["regions", "lines"].some((key) => filled.members.has(key))) return filled;
  return withRoutes(withLines(filled));
}

function neutral(tree: SourceNode, schema: z.core.$ZodType): SourceNode {
  const base = locatedAt(neutralFor(tree), { ...placeOf(tree, ["defaults"]), byDefault: true });
  return withCommonClusters(mergeNodes(withoutLists(base, tree), tree, schema));
}

/** Removes the defaults that an earlier call has added. A value that the schema reads as a whole stays whole. */
function withoutDefaults(tree: SourceNode, schema: z.core.$ZodType | undefined): SourceNode {
  if (tree.kind !== "map" || schema === undefined || leafOf(schema) !== undefined) return tree;
  const schemas = membersOf(schema, (key) => wordAt(tree, key));
  const members = [...tree.members].flatMap(([key, member]) => {
    if (isAllDefault(member.value)) return [];
    return [[key, { ...member, value: withoutDefaults(member.value, ownMember(schemas, key)) }] as const];
  });
  return { ...tree, members: new Map(members) };
}

const isAllDefault = (node: SourceNode): boolean =>
  node.at.byDefault === true && [...nodesIn(node)].every(([{ at }]) => at.byDefault === true);

/** Removes the default lists that a file replaces. */
function withoutLists(base: SourceNode, over: SourceNode): SourceNode {
  if (base.kind !== "map") return base;
  const members = [...base.members].flatMap(([key, member]) => {
    const override = childOf(over, key);
    if (override?.kind === "list") return [];
    // Without a kind, the file's keys belong to the schema's default kind.
    if (
      override?.kind === "map" &&
      wordAt(member.value, "kind") !== undefined &&
      !override.members.has("kind")
    )
      return [];
    return [
      [
        key,
        override === undefined ? member : { ...member, value: withoutLists(member.value, override) },
      ] as const,
    ];
  });
  return { ...base, members: new Map(members) };
}

/** The defaults of `defaults: neutral` for each part that a file names. */
export const NEUTRAL_PARTS = { partners: { timeout: "none" }, queues: { consumers: "none" } };

/** The defaults of `defaults: neutral` for a file. They depend on the parts that the file describes. */
export function neutralFor(tree: SourceNode): object {
  const partners = keysOf(childOf(tree, "partners"));
  const each = (names: readonly string[], value: object) =>
    Object.fromEntries(names.map((name) => [name, value]));
  // A file that configures a part has this part.
  const reconciles = childOf(childOf(tree, "queues"), "reconciliation") !== undefined;
  const hasCache = childOf(childOf(tree, "sets"), "cache") !== undefined || losesCache(tree);
  const queueDefaults = (name: string) => {
    const allowedLag = impliedLag(tree, name);
    return [name, { ...NEUTRAL_PARTS.queues, ...(allowedLag === undefined ? {} : { allowedLag }) }];
  };
  return {
    ...NEUTRAL,
    access: { ...NEUTRAL.access, ...gateways(childOf(tree, "access")) },
    sets: { ...NEUTRAL.sets, count: databases(tree), ...(hasCache ? {} : { cache: { hit: "0%" } }) },
    queues: {
      ...Object.fromEntries(queueNames(tree).map(queueDefaults)),
      wallet: NEUTRAL_PARTS.queues,
      ...(reconciles ? {} : { reconciliation: { enabled: false } }),
    },
    ...(partners.length === 0 ? {} : { partners: each(partners, NEUTRAL_PARTS.partners) }),
  };
}

function losesCache(tree: SourceNode): boolean {
  const faults = childOf(tree, "faults");
  return (
    faults?.kind === "list" &&
    faults.items.some((fault) => hasTrait({ kind: wordAt(fault, "kind") }, "stops setCache"))
  );
}

/** A file that sets no access servers has enough of them. If it sets the workers of each server, each worker has a core. */
function gateways(access: SourceNode | undefined): object {
  if (childOf(access, "workers") !== undefined) return {};
  if (childOf(access, "servers") !== undefined) return { cores: 4 };
  return { cores: NEUTRAL.access.workers, blocking: false };
}

const SET_NAME = /^set-(\d+)$/;

/** The number of databases: one for each region with orders of its own, and at least as many as `sets.in` lists, or faults, actions and budgets name. */
function databases(tree: SourceNode): number {
  const regions = childOf(tree, "regions");
  const homes =
    regions?.kind === "list" ? regions.items.filter((region) => childOf(region, "orders") === undefined) : [];
  const highestSet = (node: SourceNode): number => {
    if (node.kind === "scalar") return 1 + Number(SET_NAME.exec(node.text)?.[1] ?? -1);
    const parts = node.kind === "list" ? node.items : [...node.members.values()].map(({ value }) => value);
    return parts.reduce((most, part) => Math.max(most, highestSet(part)), 0);
  };
  const naming = ["faults", "actions", "switches", "budgets"].flatMap((key) => childOf(tree, key) ?? []);
  const places = childOf(childOf(tree, "sets"), "in");
  const listed = places?.kind === "list" ? places.items.length : 0;
  // Too many regions are reported as such, and not as too many sets.
  return Math.max(1, Math.min(homes.length, PLACES_MAX), listed, ...naming.map(highestSet));
}

/** If a campus has a single cluster, budgets may still name it as one of several carriers. */
function withCommonClusters(tree: SourceNode): SourceNode {
  const access = childOf(tree, "access");
  const budgets = childOf(tree, "budgets");
  if (tree.kind !== "map" || access?.kind !== "map") return tree;
  if (budgets?.kind !== "list" || wordAt(access, "balancing") !== "region") return tree;
  const entries = childOf(childOf(tree, "carriers"), "entries");
  const carriers = entries?.kind === "list" ? entries.items.map((entry) => wordAt(entry, "id")) : [];
  const items = budgets.items.map((budget) => withCommonCluster(budget, carriers));
  const member = { ...(tree.members.get("budgets") as LocatedMember), value: { ...budgets, items } };
  return { ...tree, members: new Map(tree.members).set("budgets", member) };
}

/** A budget with the names of common clusters: "main-1/fixed" and "main-1/mobile" become "main-1/access". */
function withCommonCluster(budget: SourceNode, carriers: readonly (string | undefined)[]): SourceNode {
  const parts = childOf(budget, "parts");
  if (budget.kind !== "map" || parts?.kind !== "list" || wordAt(budget, "of") !== "clusters") return budget;
  const byName = new Map<string, SourceNode>();
  for (const part of parts.items) {
    const text = part.kind === "scalar" ? part.text : "";
    const [campus = "", carrier] = segmentsOf(text);
    const name = carriers.includes(carrier) ? memberId(campus, "access") : text;
    byName.getOrInsert(name, { kind: "scalar", value: name, text: name, at: part.at });
  }
  const member = {
    ...(budget.members.get("parts") as LocatedMember),
    value: { ...parts, items: [...byName.values()] },
  };
  return { ...budget, members: new Map(budget.members).set("parts", member) };
}

/** Returns the lines that join two regions, in the order written. */
function linesByEnds(lines: SourceNode | undefined): (a: string, b: string) => string[] {
  const found = new Map<string, string[]>();
  for (const line of lines?.kind === "list" ? lines.items : []) {
    const ends = childOf(line, "between");
    const names =
      ends?.kind === "list" ? ends.items.map((end) => (end.kind === "scalar" ? end.text : "")) : [];
    found.getOrInsert(names.sort().join(" "), []).push(wordAt(line, "id") ?? "");
  }
  return (a, b) => found.get(a < b ? `${a} ${b}` : `${b} ${a}`) ?? [];
}

const GALA_LINES = "sz-sh-backup,sz-sh-main";

type Pair = readonly [string, string];

/** Gives any two regions the gala's two lines, unless the file has its own lines. */
function withLines(tree: LocatedMap): LocatedMap {
  if (tree.members.has("lines")) return tree;
  const lines = pairsOf(tree).flatMap(([a, b]) => [
    { id: `${a}-${b}-main`, between: [a, b], bandwidth: "100Gbps", delay: "15ms" },
    { id: `${a}-${b}-backup`, between: [a, b], bandwidth: "40Gbps", delay: "19ms" },
  ]);
  return withMember(tree, "lines", lines);
}

/** Maximum number of detours around a failed line. Further detours do not help, but each is tried every second. */
const DETOURS_MAX = 8;

/** Routes traffic between two regions over their lines in the order written, then through a third region with lines to both. */
function withRoutes(tree: LocatedMap): LocatedMap {
  const lines = childOf(tree, "lines");
  const ids = lines?.kind === "list" ? lines.items.map((line) => wordAt(line, "id")) : [];
  // The gala's own lines, in any order, get the gala's route.
  if (tree.members.has("routes") || [...ids].sort().join() === GALA_LINES) return tree;
  const joining = linesByEnds(lines);
  const regions = regionIds(tree);
  const routes = pairsOf(tree).flatMap(([a, b]) => {
    const direct = joining(a, b);
    if (direct.length === 0) return [];
    const isDetour = (id: string) =>
      id !== a && id !== b && joining(a, id).length * joining(id, b).length > 0;
    const via = regions.values().filter(isDetour).take(DETOURS_MAX).toArray();
    return [{ id: `${a}-${b}`, between: [a, b], lines: direct, via }];
  });
  return withMember(tree, "routes", routes);
}

/** The ids of a tree's regions, or those of the gala if it names none. */
export function regionIds(tree: SourceNode): string[] {
  const regions = childOf(tree, "regions");
  if (regions?.kind !== "list") return ["sz", "sh"];
  return regions.items.flatMap((region) => wordAt(region, "id") ?? []);
}

/** All pairs of regions; none if there are too many places, which the checks report. */
function pairsOf(tree: LocatedMap): Pair[] {
  const ids = placeCount(tree) > PLACES_MAX ? [] : regionIds(tree);
  return ids.flatMap((a, i) => ids.slice(i + 1).map((b): Pair => [a, b]));
}

/** Number of regions and campuses. A region needs at least one campus. */
function placeCount(tree: LocatedMap): number {
  const itemsOf = (node: SourceNode | undefined) => (node?.kind === "list" ? node.items : []);
  return sum(
    itemsOf(childOf(tree, "regions")),
    (region) => 1 + Math.max(1, itemsOf(childOf(region, "campuses")).length),
  );
}

/** Adds a member with the position of the regions or lines, so that errors in it are reported there. */
function withMember(tree: LocatedMap, key: string, items: readonly object[]): LocatedMap {
  const at = placeOf(tree, tree.members.has("regions") ? ["regions"] : ["lines"]);
  const member: LocatedMember = { keyAt: { ...at, byDefault: true }, value: defaultList(items, at) };
  return { ...tree, members: new Map(tree.members).set(key, member) };
}

/** Removes what `withMember` has added. A `--set` of any part of such a member gives its key a new position, so that the member stays. */
function withoutAddedMembers(tree: LocatedMap): LocatedMap {
  const members = new Map(tree.members);
  for (const key of ["lines", "routes"]) if (members.get(key)?.keyAt.byDefault) members.delete(key);
  return { ...tree, members };
}

/**
 * The values of omitted keys under `defaults: neutral`, in the file language: a present-day system in one region, without the gala. All other keys
 * have the schema's default, which may limit the system: see `lifted-defaults.ts`.
 */
export const NEUTRAL = {
  run: { from: "2026-01-01 09:00", to: "1h", scale: "1/1", seed: "1" },
  regions: [{ id: "main", name: "Main", users: "100%", campuses: ["main-1", "main-2", "main-3"] }],
  traffic: { shake: {}, send: {} },
  carriers: {
    mix: { wifi: "60%", "4g": "40%", "3g": "0%", "2g": "0%" },
    entries: [
      { id: "fixed", name: "Fixed line", wifi: "100%", cellular: "0%" },
      { id: "mobile", name: "Mobile", wifi: "0%", cellular: "100%" },
    ],
    access: { "4g": { rtt: { lognormal: { mean: "50ms", sd: "20ms" } }, loss: "1%" } },
    uplink: { bandwidth: "100Gbps" },
    downlink: { bandwidth: "100Gbps" },
  },
  access: {
    workers: 200,
    blocking: true,
    balancing: "region",
    serviceTime: { exponential: "1ms" },
    overload: { kind: "none" },
  },
  sets: {
    logic: { servers: "none", overload: { kind: "none" } },
    storage: { commits: "none" },
  },
  network: { resend: "tcp" },
  ladder: { rungs: [] },
  // Nobody wins packets, and sent packets go to no group.
  packets: { release: { rate: "0/s" }, personal: { shares: 1, kept: 1 } },
};
