import { Document, isCollection, stringify, visit } from "yaml";
import { isJsonRecord, type JsonRecord } from "../../result/resolved.ts";

/** A value as YAML in one line: `{servers: 2, does: [logic: 10ms, call: shop]}`. */
export function flowText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(itemText).join(", ")}]`;
  return isJsonRecord(value) ? `{${membersText(value)}}` : scalarText(value);
}

/** An element of a list. People write a map with one key without braces: `call: shop`. */
export const itemText = (value: unknown): string =>
  isJsonRecord(value) && Object.keys(value).length === 1 ? membersText(value) : flowText(value);

const membersText = (value: JsonRecord): string =>
  Object.entries(value)
    .filter(([, member]) => member !== undefined)
    .map(([key, member]) => `${scalarText(key)}: ${flowText(member)}`)
    .join(", ");

/** A key, a number or a text, in quotes if YAML would read it as something else. */
export function scalarText(value: unknown): string {
  if (typeof value === "number" && !Number.isFinite(value)) return stringify(value).trimEnd();
  if (typeof value !== "string") return String(value);
  // Older readers of YAML take 20:02 for a number.
  if (/^\d+:\d/.test(value) || value === "") return JSON.stringify(value);
  const list = new Document([value]);
  visit(list, (_, node) => {
    if (isCollection(node)) node.flow = true;
  });
  const text = list.toString({ lineWidth: 0, flowCollectionPadding: false }).trimEnd();
  return text.slice(1, -1);
}
