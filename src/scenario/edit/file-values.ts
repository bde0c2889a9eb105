import type { Document } from "yaml";
import { z } from "zod";
import { canonicalJson, type Json } from "../../result/json/canonical-json.ts";
import { keyOrderOf } from "../../result/key-order.ts";
import { isJsonRecord } from "../../result/resolved.ts";
import { schemaOf } from "../checks/check-tree.ts";
import { extendedBy } from "../read/extend.ts";
import { schemaAt } from "../schema/issues.ts";
import { haveIds } from "../schema/merge.ts";
import { locatedAt, plainValue, type SourceNode } from "../text/located.ts";
import { nodeReader, parsedText } from "../text/parse-yaml.ts";

/** The values of a text, as the loader reads them before it adds defaults. */
export interface FileValues {
  readonly document: Document;
  /** The value of a node of the document. */
  readonly nodeValue: (node: unknown) => unknown;
  /** The inherited value, without the keys that the text replaces. */
  readonly kept: unknown;
  /** The value of the text alone; undefined if it has errors. */
  readonly own: unknown;
  readonly value: unknown;
}

export const treeOfValue = (value: unknown): SourceNode => locatedAt(value, { file: "" });

/** The clone gives maps a prototype, without which they cannot be converted to texts. */
export const valueOfTree = (node: SourceNode | undefined): unknown =>
  node && structuredClone(plainValue(node));

/** @param inherited the value of the file that the text extends */
export function fileValues(text: string, inherited: unknown): FileValues {
  const parsed = parsedText(text);
  const { document } = parsed;
  const read = nodeReader(parsed);
  const tree = read(document.contents);
  const own = valueOfTree(tree) ?? undefined;
  const ofText = { document, own, nodeValue: (node: unknown) => valueOfTree(read(node)) };
  if (inherited === undefined || tree?.kind !== "map")
    return { ...ofText, kept: inherited, value: own ?? inherited };
  const { kept, node } = extendedBy(treeOfValue(inherited), tree, schemaOf);
  return { ...ofText, kept: valueOfTree(kept), value: valueOfTree(node) };
}

/** Whether a value is a list that `extends` merges by the ids of its elements. */
export function isListWithIds(value: unknown): value is unknown[] {
  const list = treeOfValue(value);
  return list.kind === "list" && haveIds(list);
}

/** Whether two files have the same values, in the same order wherever the order matters. */
export function isSameFile(a: unknown, b: unknown): boolean {
  // YAML has `.inf` and `.nan`, which JSON cannot hold.
  const asJson = (value: unknown): Json =>
    JSON.parse(
      JSON.stringify(value, (_, member) =>
        typeof member === "number" && !Number.isFinite(member) ? { number: String(member) } : member,
      ),
    );
  const textOf = (file: unknown) => canonicalJson(asJson([file, keyOrderOf(file)])).normalize("NFC");
  return textOf(a) === textOf(b);
}

/** Maps that add a component or turn a feature on, although their schema does not show it. */
const DECLARING = /^(?:(?:queues|partners|items)\.[^.]+|failures|sets\.cache)$/;
/** A call has the same defaults without an entry. */
const CALL = /^services\.[^.]+\.calls\.[^.]+$/;

/** Whether an empty map at a path of a file differs from no map, as `breaker: {}` does. */
export function mattersIfEmpty(file: unknown, path: readonly PropertyKey[]): boolean {
  if (DECLARING.test(path.join("."))) return true;
  if (CALL.test(path.join("."))) return false;
  const tree = treeOfValue(file);
  const schema = schemaAt(schemaOf(tree), tree, path);
  const [empty, absent] = [{}, undefined].map(
    (value) => schema && z.safeParse(schema, value, { jitless: true }).data,
  );
  return (
    isJsonRecord(empty) && Object.keys(empty).length > 0 && JSON.stringify(empty) !== JSON.stringify(absent)
  );
}
