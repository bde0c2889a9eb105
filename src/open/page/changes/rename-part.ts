import type { EditedText, Path } from "../../../scenario/edit/edited-text.ts";
import type { PartPath } from "./calls.ts";

/** Keys whose values name parts. */
export const NAMING = new Set([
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
]);

/** Gives a part another name, everywhere in the file. */
export function renamePart(file: EditedText, [section, name]: PartPath, next: string): void {
  const isRequest = section === "requests";
  const renamed = (word: string): string => {
    if (word === name || word.startsWith(`${name}/`)) return next + word.slice(name.length);
    // A service's work for one kind of request has the request's name.
    return isRequest && word.endsWith(`/${name}`) ? word.slice(0, -name.length) + next : word;
  };
  const isOwnKey = ([top, second, third, fourth, ...rest]: Path): boolean => {
    const isSection = top === section || top === "words" || (isRequest && top === "traffic");
    if (isSection && third === undefined) return second === name;
    if (top !== "services" || fourth !== name || rest.length > 0) return false;
    return third === "calls" ? !isRequest : third === "does" && isRequest;
  };
  const setting = `${section}.${name}.`;
  file.replaceWords((word, path, isKey) => {
    if (isKey) return isOwnKey(path) ? next : word;
    const key = String(path.findLast((each) => typeof each === "string"));
    if (key === "set" && word.startsWith(setting)) return `${section}.${next}.${word.slice(setting.length)}`;
    // The `from` of a query names a role, even if a part has the same name.
    if (key === "from" && path[0] === "services") return word;
    return NAMING.has(key) || path[0] === "chain" ? renamed(word) : word;
  });
}
