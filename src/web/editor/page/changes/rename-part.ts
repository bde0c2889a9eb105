import { isMemberNamed, isSelfOrMemberOf } from "../../../../result/component-id.ts";
import type { EditedText, Path } from "../../../../scenario/edit/edited-text.ts";
import type { PartPath } from "./calls.ts";

/** Keys whose values name parts. */
export const NAMING = [
  "call",
  "calls",
  "publish",
  "service",
  "partner",
  "queue",
  "from",
  "to",
  "request",
  "step",
  "steps",
  "of",
  "needs",
  "parts",
  "watches",
];

/** Gives a part another name, everywhere in the file. */
export function renamePart(file: EditedText, [section, name]: PartPath, next: string): void {
  const isRequest = section === "requests";
  const renamed = (word: string): string => {
    if (isSelfOrMemberOf(word, name)) return next + word.slice(name.length);
    // A service's work for one kind of request has the request's name.
    return isRequest && isMemberNamed(word, name) ? word.slice(0, -name.length) + next : word;
  };
  const isOwnKey = ([top, second, third, fourth, ...rest]: Path): boolean => {
    const isSection = top === section || top === "words" || (isRequest && top === "traffic");
    if (isSection && third === undefined) return second === name;
    if (top !== "services" || fourth !== name || rest.length > 0) return false;
    return third === "calls" ? !isRequest : third === "does" && isRequest;
  };
  file.replaceWords((word, path, isKey) => {
    if (isKey) return isOwnKey(path) ? next : word;
    const key = String(path.findLast((each) => typeof each === "string"));
    if (isCompound(path)) return withSegment(word, name, next, path);
    // The `from` of a query names a role, even if a part has the same name.
    if (key === "from" && path[0] === "services") return word;
    // A feature's own name stays, even if a part has the same name.
    if (key === "gives") return section === "services" && word !== name ? renamed(word) : word;
    return NAMING.includes(key) || path[0] === "chain" ? renamed(word) : word;
  });
}

/** Keys whose values name places and goals, by the kind of what they name. */
const REFERRING = {
  regions: ["region", "regions", "between", "via", "orders"],
  campuses: ["campuses", "idc", "in", "primary", "between"],
  lines: ["line", "lines", "to"],
  budgets: ["budget"],
};

/** Gives a place or a goal another id, everywhere in the file. */
export function renameId(file: EditedText, kind: keyof typeof REFERRING, id: string, next: string): void {
  file.replaceWords((word, path, isKey) => {
    const key = String(path.findLast((each) => typeof each === "string"));
    const isPlace = kind !== "budgets";
    if (isPlace && !isKey && isCompound(path)) return withSegment(word, id, next, path);
    const isNaming = isKey
      ? isPlace && (path.at(-2) === "servers" || path.at(-2) === "words")
      : REFERRING[kind].includes(key) || (key === "id" && path[0] === kind);
    return isNaming && word === id ? next : word;
  });
}

/** Whether a value has names as segments: "services.shop.servers", "server/shop/lost", "shop > payments". */
const isCompound = (path: Path): boolean =>
  path[0] === "failures"
    ? path.at(-1) !== "why" && path.at(-1) !== "as"
    : path.at(-1) === "set" || path.at(-2) === "parts";

/** The first segment of a key or a failure is a word of the file language, even if a part has the same name. */
function withSegment(word: string, name: string, next: string, path: Path): string {
  const first = path.at(-2) === "parts" ? 0 : 1;
  return word
    .split(/([./]| ?> ?)/)
    .map((segment, i) => (i >= first && segment === name ? next : segment))
    .join("");
}
