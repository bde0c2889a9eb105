import { nearest } from "../../result/text/nearest.ts";
import { wrapped } from "../../result/text/terminal-text.ts";
import { hasWord, OTHER_WORDS, type OtherWord } from "../hints/other-words.ts";
import { NAME } from "../schema/leaf.ts";
import { ELEMENT, keyName, NAMED } from "./key-defaults.ts";
import { allKeys, factsOf, isKindKey, type Key, sharedKeys } from "./key-list.ts";

/** A key at or below the requested place, which is the first `depth` parts of its path. */
type FoundKey = Key & { depth: number };

const isName = (part: string | undefined): boolean => part === NAMED || part === ELEMENT;

interface KeysText {
  lines: string[];
  meant?: string | undefined;
  why?: string | undefined;
}

/**
 * Describes the keys of scenario files at a place, such as "services.calls", in lines for a terminal. Names from the file may be left
 * out. A word that is no place is searched for in the names of all keys, and then in their descriptions.
 *
 * @returns no lines if nothing matches; `meant` is the most similar word that exists, `why` the reason if hongbao does not simulate it
 */
export function keysText(place: string): KeysText {
  const keys = allKeys();
  const named = placeText(place, keys);
  const rows = otherWordsFor(place, keys);
  const notes = rows.flatMap((row) => (row.place === undefined ? (row.note ?? []) : []));
  const [why] = notes;
  const ours = [...Map.groupBy(rows, (row) => row.place)].flatMap(([at, same]) => {
    if (at === undefined) return [];
    const note = same.findLast((row) => row.note !== undefined)?.note ?? `for "${place}", see these keys`;
    const heading = wrapped(`${note.charAt(0).toUpperCase()}${note.slice(1)}.`, 78);
    return [[...heading.map((line) => `# ${line.trim()}`), ...placeText(at, keys).lines]];
  });
  if (ours.length === 0 && named.lines.length === 0)
    return { ...named, lines: why === undefined ? describedText(place, keys) : [], why };
  const title = ours.length === 0 ? [] : [`# Keys with the word "${place}"`];
  const parts = [
    ...ours,
    ...(named.lines.length === 0 ? [] : [[...title, ...named.lines]]),
    ...notes.map((note) => wrapped(`Note: ${note}`)),
  ];
  return { lines: parts.flatMap((lines, i) => (i === 0 ? lines : ["", ...lines])) };
}

/** What hongbao has for a word of other tools. A word that is also the name of a key only gets the terms of the field that mean something else. */
function otherWordsFor(word: string, keys: readonly Key[]): OtherWord[] {
  const isNamed = (part: string) => part.split("=").at(-1) === word;
  const isOurs = keys.some(({ path }) => path.some(isNamed));
  return OTHER_WORDS.filter((row) => {
    if (word.includes(".") || !hasWord(row, word) || (row.place ?? row.note) === undefined) return false;
    if (!isOurs) return true;
    return row.as === "term" && !(row.place ?? "").split(".").some(isNamed);
  });
}

function placeText(place: string, keys: readonly Key[]): KeysText {
  const wanted = place
    .replaceAll(ELEMENT, "")
    .split(".")
    .filter((part) => part !== "");
  const keysFoundWith = (allowsNames: boolean) =>
    keys.flatMap((key) => {
      const depth = depthOf(key.path, wanted, allowsNames);
      return depth === undefined ? [] : [{ ...key, depth }];
    });
  const exact = keysFoundWith(false);
  const found = exact.length > 0 ? exact : keysFoundWith(true);
  if (found.length === 0) {
    const inside = placeOfKind(place, keys);
    return inside === undefined ? alikeText(place, keys) : placeText(inside, keys);
  }
  const own = found.filter(({ path, depth }) => depth === path.length);
  const below = found.filter(({ path, depth }) => depth < path.length);
  const at = keyName(below[0]?.path.slice(0, below[0].depth) ?? []);
  const ownLines = onceEach(own, detailText);
  return { lines: [...ownLines, ...(at === "" ? [] : [`# ${at}`]), ...membersText(below)] };
}

/** Describes keys. A key that several kinds have alike is described once, with these kinds. */
function onceEach(keys: readonly Key[], details: (key: Key) => string[] = () => []): string[] {
  const isKind = (part: string) => part.includes("=");
  const withoutKinds = ({ path }: Key) => keyName(path.filter((part) => !isKind(part)));
  return [...Map.groupBy(keys, (key) => `${withoutKinds(key)} ${factsOf(key)}`).values()].flatMap((same) => {
    const [key] = same as [Key];
    if (same.length === 1) return [...keyText(keyName(key.path), key), ...details(key)];
    const kinds = new Set(same.map(({ path }) => path.findLast(isKind)?.split("=")[1]));
    return [
      ...keyText(withoutKinds(key), key),
      ...details(key),
      ...indented(`For: ${[...kinds].join(", ")}`),
    ];
  });
}

/** The place of a kind that is named without its section: "faults.grayService" for "grayService". */
function placeOfKind(word: string, keys: readonly Key[]): string | undefined {
  const ending = `=${word.toLowerCase()}`;
  const isKind = (part: string) => part.toLowerCase().endsWith(ending);
  const path = keys.find((key) => key.path.some(isKind))?.path ?? [];
  const kind = path.findIndex(isKind);
  if (kind < 0) return undefined;
  const section = path.slice(0, kind).filter((part) => !isName(part));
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
  return { lines: onceEach(alike), meant };
}

/** The keys whose name, description or source of the default has a word in any form: "sharding" finds "shards". */
function describedText(word: string, keys: readonly Key[]): string[] {
  const wanted = wordsIn(word);
  const described = keys.filter(({ path, meaning, leaf }) => {
    const words = wordsIn(`${path.at(-1)} ${meaning} ${leaf.source}`);
    return wanted.length > 0 && wanted.every((one) => words.includes(one));
  });
  if (described.length === 0) return [];
  return [`# Keys whose description or source contains "${word}"`, ...onceEach(described)];
}

/** The words of a text, in lower case and without their endings. */
const wordsIn = (text: string): string[] =>
  (text.toLowerCase().match(/[\p{L}\d]+/gu) ?? []).map((word) =>
    word.replace(/(?<=.{3})(?:ing|ed|es|e|s)$/, ""),
  );

/** The keys directly at a place with their meaning, and the names of deeper keys. Keys that all kinds share are listed once. */
function membersText(found: readonly FoundKey[]): string[] {
  const members = [...Map.groupBy(found, ({ path, depth }) => path[depth] ?? "")];
  const isOfKinds = members.every(([name]) => name.includes("="));
  const shared = isOfKinds ? sharedKeys(found, found[0]?.depth ?? 0) : [];
  const common = members[0]?.[1].filter((key) => shared.includes(key)) ?? [];
  const kindKey = isOfKinds ? found.find(isKindKey) : undefined;
  return [
    ...(kindKey?.gala === undefined ? [] : [`# ${defaultText(kindKey)}`]),
    ...common.flatMap((key) => keyText(key.path.slice(key.depth + 1).join("."), key)),
    ...members.flatMap(([name, keys]) => {
      const [key] = keys;
      if (key === undefined) return [];
      if (keys.every(({ path, depth }) => path.length === depth + 1)) return keyText(name, key);
      const names = [
        ...namesBelow(
          name,
          keys.filter((other) => !shared.includes(other)),
        ),
      ];
      if (!name.includes("=")) return wrapped(`${name}: {${names.join(", ")}}`);
      return [...wrapped(`{${[name.replace("=", ": "), ...names].join(", ")}}`), ...indented(key.meaning)];
    }),
  ];
}

/** The names of the keys below a member, without the word that chooses its kind. */
function namesBelow(member: string, keys: readonly FoundKey[]): ReadonlySet<string> {
  const names = keys.flatMap(({ path, depth }) => path.slice(depth + 1).find((part) => !isName(part)) ?? []);
  return new Set(
    names.map((name) => name.split("=").at(-1) as string).filter((name) => !member.startsWith(`${name}=`)),
  );
}

/** A key with its type, then its meaning, default and example. */
function keyText(name: string, key: Key): string[] {
  if (isKindKey(key)) return [`${name}: ${plain(key.example)}`, ...indented(key.meaning)];
  return [
    ...wrapped(`${name} (${key.type})`),
    ...indented(key.meaning),
    ...indented(`${defaultText(key)}. Example: ${plain(key.example)}`),
  ];
}

function defaultText({ gala, neutral }: Key): string {
  if (gala === undefined) return "Required";
  return plain(
    neutral === undefined ? `Default: ${gala}` : `Default: ${gala}. With "defaults: neutral": ${neutral}`,
  );
}

const plain = (text: string): string => text.replaceAll("`", "");

function detailText({ leaf }: Key): string[] {
  const source = leaf.source.startsWith(leaf.mark) ? leaf.source : `${leaf.mark}: ${leaf.source}`;
  return [
    ...indented(`Expected: ${leaf.expected}`),
    ...(leaf.source === NAME ? [] : indented(`Source of the default, ${source}`)),
  ];
}

const INDENT = "    ";
const indented = (text: string): string[] =>
  wrapped(text, 80 - INDENT.length).map((line) => `${INDENT}${line.trim()}`);

/**
 * The number of a path's parts that lead to a place; undefined if they do not.
 *
 * @param allowsNames whether a word may be a name from a file, and the kind of a map may be left out, as in a path of `--set`
 */
function depthOf(
  [part, ...path]: readonly string[],
  wanted: readonly string[],
  allowsNames: boolean,
): number | undefined {
  const [next, ...others] = wanted;
  if (next === undefined) return isName(part) ? 1 + (depthOf(path, wanted, allowsNames) ?? 0) : 0;
  const isMatch = part === next || part?.endsWith(`=${next}`);
  const isKind = part?.includes("=") === true;
  const canSkip = isName(part) || (allowsNames && isKind);
  const canBeName = allowsNames && isName(part);
  const left = isMatch ? [others] : [...(canSkip ? [wanted] : []), ...(canBeName ? [others] : [])];
  for (const rest of left) {
    const deeper = depthOf(path, rest, allowsNames);
    if (deeper !== undefined) return 1 + deeper;
  }
  return undefined;
}
