import { greatest, group } from "d3-array";
import { keyName } from "../../src/scenario/reference/key-defaults.ts";
import { factsOf, type Key } from "../../src/scenario/reference/key-list.ts";
import { isKindPart } from "./choices.ts";
import { anchorOf, code, type Row, table } from "./markdown.ts";

/** The fewest repeated keys that get a link. One or two keys take less time to read again than a link takes to follow. */
const LINKED_MIN = 3;
/** A row names at most this many keys. More are "the other keys". */
const LISTED_MAX = 8;

/** The keys of one table below a place, such as `services.NAME.health`. */
interface KeyGroup {
  place: readonly string[];
  keys: readonly Key[];
  /** The heading above the table. */
  heading: string;
  /** The number of a path's parts that the heading already names. */
  headingDepth: number;
}

export const keyTable = (rows: readonly Row[]): string =>
  table(["key", "meaning", "type", "default"], rows).join("");

export function rowOf({ path, meaning, type, gala = "required", neutral }: Key, headingDepth: number): Row {
  const preset = neutral === undefined ? gala : `**neutral:** ${neutral}\n**gala:** ${gala}`;
  return [nameOf(path.slice(headingDepth)), meaning, withWordsAsCode(type), preset];
}

const withWordsAsCode = (type: string): string =>
  type.replace(/(?<=^one of ).*/, (words) => words.split(", ").map(code).join(", "));

/** Makes the rows of a page's tables, from the top. Keys that the page has already described get a link instead of a description. */
export class KeyRows {
  /** The groups that the page has described so far. */
  readonly #meaningsByGroup = new Map<KeyGroup, ReadonlySet<string>>();

  /** @param headingDepth the number of a path's parts that the heading already names */
  of(keys: readonly Key[], heading: string, headingDepth: number): Row[] {
    return this.#rowsOf({ place: keys[0]?.path.slice(0, headingDepth) ?? [], keys, heading, headingDepth });
  }

  #rowsOf(own: KeyGroup): Row[] {
    const original = this.#originalOf(own);
    const repeated = original === undefined ? [] : equalMembers(own, original);
    this.#meaningsByGroup.set(own, meaningsOf(own));
    const rows = [...membersOf(own)].flatMap(([name, keys]) => {
      if (name === undefined || repeated.includes(name)) return [];
      const member = { ...own, place: [...own.place, name], keys };
      const values = membersOf(member).get(undefined) ?? [];
      const valueRows = values.map((key) => rowOf(withLink(key, own, original), own.headingDepth));
      return [...valueRows, ...(values.length < keys.length ? this.#rowsOf(member) : [])];
    });
    return original === undefined || repeated.length === 0
      ? rows
      : [...rows, linkRow(own, original, repeated)];
  }

  /** The earlier group that describes the most keys of a group; of several, the one that shares the most defaults, too. */
  #originalOf(own: KeyGroup): KeyGroup | undefined {
    const meanings = [...meaningsOf(own)];
    const byCount = group(
      [...this.#meaningsByGroup],
      ([, known]) => meanings.filter((one) => known.has(one)).length,
    );
    const most = Math.max(LINKED_MIN, ...byCount.keys());
    const candidates = (byCount.get(most) ?? []).map(([other]) => other);
    return greatest(candidates, (other) => equalMembers(own, other).length);
  }
}

/** A group's keys by the next part of their paths. The key of the place itself is under `undefined`. */
const membersOf = ({ place, keys }: KeyGroup) =>
  group(keys, ({ path }): string | undefined => path[place.length]);

const meaningIn = ({ place }: KeyGroup, key: Key): string => `${key.path.slice(place.length)} ${key.meaning}`;

const meaningsOf = (keyGroup: KeyGroup) => new Set(keyGroup.keys.map((key) => meaningIn(keyGroup, key)));

/** The names of the members that are the same in two groups, with their types and defaults. */
function equalMembers(own: KeyGroup, original: KeyGroup): string[] {
  const factsIn = (keyGroup: KeyGroup, name: string) =>
    (membersOf(keyGroup).get(name) ?? []).map((key) => meaningIn(keyGroup, key) + factsOf(key)).join();
  return namesOf(own).filter((name) => factsIn(own, name) === factsIn(original, name));
}

const namesOf = (keyGroup: KeyGroup): string[] =>
  [...membersOf(keyGroup).keys()].flatMap((name) => name ?? []);

/** A key that differs from the original only in its type or default keeps its row, but links to the description. */
function withLink(key: Key, own: KeyGroup, original: KeyGroup | undefined): Key {
  const isDescribed = original?.keys.some((other) => meaningIn(original, other) === meaningIn(own, key));
  return original !== undefined && isDescribed ? { ...key, meaning: `As in ${linkOf(original)}` } : key;
}

/** One row for all members that repeat those of the original. */
function linkRow(own: KeyGroup, original: KeyGroup, repeated: readonly string[]): Row {
  const place = own.place.slice(own.headingDepth);
  if (repeated.length === 1 && !repeated.some(isKindPart)) {
    const member = { ...original, place: [...original.place, ...repeated] };
    return [nameOf([...place, ...repeated]), `The same as ${linkOf(member)}`, "", ""];
  }
  const lacking = namesOf(original).filter((name) => !namesOf(own).includes(name));
  const isWhole = repeated.length === namesOf(own).length;
  const isListed =
    repeated.length <= LISTED_MAX && !repeated.some(isKindPart) && !(isWhole && lacking.length === 0);
  if (isListed || place.length === 0) {
    const of = place.length === 0 ? "" : ` of ${nameOf(place)}`;
    return [repeated.map(code).join(", ") + of, `As in ${linkOf(original)}`, "", ""];
  }
  const without = lacking.length === 0 ? "" : `, without ${lacking.map(code).join(", ")}`;
  return isWhole
    ? [nameOf(place), `The same keys as ${linkOf(original)}${without}`, "", ""]
    : [`other keys of ${nameOf(place)}`, `As in ${linkOf(original)}${without}`, "", ""];
}

const linkOf = ({ place, heading }: KeyGroup): string => `[${nameOf(place)}](${anchorOf(heading)})`;

/** "`overload.target` with `kind: codel`" */
function nameOf(path: readonly string[]): string {
  const kinds = path.filter(isKindPart).map((part) => code(part.replace("=", ": ")));
  return [code(keyName(path.filter((part) => !isKindPart(part)))), ...kinds].join(" with ");
}
