import type { z } from "zod";
import { nearest } from "../result/nearest.ts";
import { wrapped } from "../result/terminal-text.ts";
import { neutralValue } from "./assumptions.ts";
import { type LeafRecord, NAME } from "./leaf.ts";
import { notSimulated } from "./not-simulated.ts";
import { architectureSchema } from "./scenario.ts";
import { defaultOf, discriminatorOf, exampleOf, leafOf, unwrapped } from "./schema-walk.ts";

/** A value of scenario files, and its description. */
interface Key {
  /** The keys that lead to the value. NAMED stands for a name from the file, and "kind=cutLine" for objects of that kind. */
  path: readonly string[];
  leaf: LeafRecord;
  preset: unknown;
  isNeeded: boolean;
}

/** A key at or below the requested place, which is the first `depth` parts of its path. */
type FoundKey = Key & { depth: number };

const NAMED = "NAME";

/**
 * Describes the keys of scenario files at a place, such as "services.calls", in lines for a terminal. Names from the file may be left
 * out. A word that is no place is searched for in all keys.
 *
 * @returns no lines if nothing matches; `meant` is the most similar word that exists, `why` the reason if hongbao does not simulate it
 */
export function keysText(place: string): {
  lines: string[];
  meant?: string | undefined;
  why?: string | undefined;
} {
  const keys = keysOf(architectureSchema(), []);
  const wanted = place.split(".").filter((part) => part !== "");
  const keysFoundWith = (allowsNames: boolean) =>
    keys.flatMap((key) => {
      const depth = depthOf(key.path, wanted, allowsNames);
      return depth === undefined ? [] : [{ ...key, depth }];
    });
  const exact = keysFoundWith(false);
  const found = exact.length > 0 ? exact : keysFoundWith(true);
  const [first] = found;
  if (first === undefined) {
    const inside = placeOfKind(place, keys);
    return inside === undefined ? alikeText(place, keys) : keysText(inside);
  }
  const at = first.path.slice(0, first.depth).join(".");
  if (first.depth === first.path.length)
    return { lines: found.flatMap((key) => [...keyText(at, key), ...detailText(key)]) };
  return { lines: [...(at === "" ? [] : [`# ${at}`]), ...membersText(found)] };
}

/** The place of a kind that is named without its section: "faults.grayService" for "grayService". */
function placeOfKind(word: string, keys: readonly Key[]): string | undefined {
  const ending = `=${word.toLowerCase()}`;
  const isKind = (part: string) => part.toLowerCase().endsWith(ending);
  const path = keys.find((key) => key.path.some(isKind))?.path ?? [];
  const kind = path.findIndex(isKind);
  if (kind < 0) return undefined;
  const section = path.slice(0, kind).filter((part) => part !== NAMED);
  return [...section, path[kind]?.split("=").at(-1)].join(".");
}

function alikeText(word: string, keys: readonly Key[]) {
  const wanted = word.toLowerCase();
  const named = keys.filter(({ path }) => path.at(-1)?.toLowerCase().includes(wanted));
  // A word may name a group of keys, as "breaker" does.
  const alike =
    named.length > 0 ? named : keys.filter(({ path }) => path.some((part) => part.toLowerCase() === wanted));
  const words = new Set(keys.flatMap(({ path }) => path.map((part) => part.split("=").at(-1) as string)));
  const meant = nearest(word.split(".").at(-1) ?? "", [...words]);
  const why = notSimulated(word);
  const lines = alike.flatMap((key) => keyText(key.path.join("."), key));
  const note = lines.length === 0 || why === undefined ? [] : ["", ...wrapped(`Note: ${why}`)];
  return { lines: [...lines, ...note], meant, why };
}

/** The keys directly at a place with their meaning, and the names of deeper keys. Keys that all kinds share are listed once. */
function membersText(found: readonly FoundKey[]): string[] {
  const members = new Map<string, FoundKey[]>();
  for (const key of found) {
    const name = key.path[key.depth] ?? "";
    members.set(name, [...(members.get(name) ?? []), key]);
  }
  const groups = [...members].map(([name, keys]) => ({ name, keys, below: namesBelow(name, keys) }));
  const [first] = groups;
  const isOfKinds = groups.every(({ name }) => name.includes("="));
  const shared = isOfKinds
    ? [...(first?.below ?? [])].filter((member) => groups.every(({ below }) => below.has(member)))
    : [];
  const common = first?.keys.filter(({ path, depth }) => shared.includes(path[depth + 1] ?? "")) ?? [];
  return [
    ...common.flatMap((key) => keyText(key.path.slice(key.depth + 1).join("."), key)),
    ...groups.flatMap(({ name, keys: [key], below }) => {
      if (key !== undefined && key.path.length === key.depth + 1) return keyText(name, key);
      const names = [...below].filter((member) => !shared.includes(member)).join(", ");
      const [discriminator, kind] = name.split("=");
      if (kind === undefined) return wrapped(`${name}: {${names}}`);
      return wrapped(`{${discriminator}: ${kind}${names === "" ? "" : `, ${names}`}}`);
    }),
  ];
}

/** The names of the keys below a member, without the word that chooses its kind. */
function namesBelow(member: string, keys: readonly FoundKey[]): ReadonlySet<string> {
  const names = keys.flatMap(({ path, depth }) => path.slice(depth + 1).find((part) => part !== NAMED) ?? []);
  return new Set(
    names.map((name) => name.split("=").at(-1) as string).filter((name) => !member.startsWith(`${name}=`)),
  );
}

/** "queue: 100", then its meaning. */
function keyText(name: string, { path, leaf, preset, isNeeded }: Key): string[] {
  const neutral = path.length === 1 ? undefined : neutralValue(path.join("."));
  const notes = [
    ...(preset === undefined ? [isNeeded ? "required" : "optional"] : []),
    ...(neutral === undefined ? [] : [`with defaults: neutral ${neutral}`]),
  ];
  const value = preset ?? (leaf.unit === "text" ? `(${leaf.expected})` : leaf.example);
  const line = `${name}: ${flowText(value)}`;
  return [notes.length === 0 ? line : `${line}    # ${notes.join("; ")}`, ...indented(leaf.description)];
}

function detailText({ leaf }: Key): string[] {
  const expected = [leaf.expected, leaf.limits ?? ""].filter((text) => text !== "").join(", ");
  const source = leaf.source.startsWith(leaf.mark) ? leaf.source : `${leaf.mark}: ${leaf.source}`;
  return [
    ...indented(`Expected: ${expected}`),
    ...(leaf.source === NAME ? [] : indented(`Default ${source}`)),
  ];
}

const INDENT = "    ";
const indented = (text: string): string[] =>
  wrapped(text, 80 - INDENT.length).map((line) => `${INDENT}${line.trim()}`);

/** "{exponential: 1ms}", as in a file. */
function flowText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flowText).join(", ")}]`;
  if (typeof value !== "object" || value === null) return value === "" ? `""` : String(value);
  const members = Object.entries(value).map(([key, member]) => `${key}: ${flowText(member)}`);
  return `{${members.join(", ")}}`;
}

/**
 * The number of a path's parts that lead to a place; undefined if they do not.
 *
 * @param allowsNames whether a word may be a name from a file
 */
function depthOf(
  [part, ...path]: readonly string[],
  wanted: readonly string[],
  allowsNames: boolean,
): number | undefined {
  const [next, ...others] = wanted;
  if (next === undefined) return part === NAMED ? 1 + (depthOf(path, wanted, allowsNames) ?? 0) : 0;
  const isMatch = part === next || part?.endsWith(`=${next}`);
  const left = isMatch ? [others] : part !== NAMED ? [] : allowsNames ? [wanted, others] : [wanted];
  for (const rest of left) {
    const deeper = depthOf(path, rest, allowsNames);
    if (deeper !== undefined) return 1 + deeper;
  }
  return undefined;
}

/** All keys below a schema, in the order of the file language. */
function keysOf(schema: z.core.$ZodType, path: readonly string[]): Key[] {
  const leaf = leafOf(schema);
  if (leaf !== undefined)
    return [{ path, leaf, preset: defaultOf(schema), isNeeded: schema._zod.optin === undefined }];
  const { def } = unwrapped(schema)._zod;
  switch (def.type) {
    case "array":
      return keysOf((def as z.core.$ZodArrayDef).element, [...path, NAMED]);
    case "tuple": {
      // All tuples are pairs of names.
      const [first, second] = (def as z.core.$ZodTupleDef).items.flatMap((item) => keysOf(item, path));
      if (first === undefined || second === undefined) return [];
      const description = `First: ${first.leaf.description}. Second: ${second.leaf.description}`;
      return [{ ...first, leaf: { ...first.leaf, unit: "list", description, example: ["a", "b"] } }];
    }
    case "union": {
      const discriminator = discriminatorOf(schema);
      return (def as z.core.$ZodUnionDef).options.flatMap((option) =>
        keysOf(option, discriminator === undefined ? path : [...path, kindOf(option, discriminator)]),
      );
    }
    case "object": {
      const { shape, catchall } = def as z.core.$ZodObjectDef;
      const members = Object.entries(shape).flatMap(([key, member]) => keysOf(member, [...path, key]));
      return catchall === undefined ? members : [...members, ...keysOf(catchall, [...path, NAMED])];
    }
    default:
      return [];
  }
}

/** The word that chooses a shape: "kind=cutLine". */
function kindOf(option: z.core.$ZodType, discriminator: string): string {
  const { shape } = unwrapped(option)._zod.def as z.core.$ZodObjectDef;
  const word = String(exampleOf(shape[discriminator] as z.core.$ZodType)).replaceAll(
    /\.a(?=\.|$)/g,
    `.${NAMED}`,
  );
  return `${discriminator}=${word}`;
}
