import { z } from "zod";
import { listText } from "../../result/text/listed.ts";
import { nearest } from "../../result/text/nearest.ts";
import { complaintOf, type Problem } from "../problem.ts";
import {
  foundText,
  keyPlaceOf,
  nodeAt,
  pathText,
  placeOf,
  plainValue,
  quoted,
  type SourceNode,
} from "../text/located.ts";
import { whyOdd } from "../text/odd-text.ts";
import { helpfulKeys } from "./custom-names.ts";
import { listedSections, listedValues } from "./gala-words.ts";
import { choiceText } from "./leaf.ts";
import { elementOf, leafOf, membersOf, ownMember } from "./schema-walk.ts";

type Schema = z.core.$ZodType;

/** The problems that a schema finds in a tree, each with the position of the wrong text. */
export function problemsOf(issues: readonly z.core.$ZodIssue[], root: SourceNode, schema: Schema): Problem[] {
  const problems = issues.flatMap((issue) => {
    if (issue.code !== "unrecognized_keys") return [problemOf(issue, root, schema)];
    return issue.keys.map((key) => unknownKey([...issue.path, key], root, schema));
  });
  // A misspelt key is not also reported as missing.
  const misspelled = new Set(problems.map(({ path, suggestion }) => `${path}: ${quoted(suggestion ?? "")}`));
  return problems.filter(
    ({ kind, path, found }) => kind !== "missing-key" || !misspelled.has(`${path}: ${found}`),
  );
}

/** Turns an issue of Zod into a problem. If one of our own checks raised the issue, its complaint has the first say. */
function problemOf(issue: z.core.$ZodIssue, root: SourceNode, rootSchema: Schema): Problem {
  const { path } = issue;
  const complaint = issue.code === "custom" ? complaintOf(issue.params) : undefined;
  if (complaint?.kind === "unknown-key")
    return unknownKeyProblem(path, root, complaint.expected, complaint.suggestion);

  const schema = schemaAt(rootSchema, root, path);
  const choices = complaint?.choices ?? choicesOf(issue);
  const expected =
    choices === undefined
      ? (complaint?.expected ?? expectedBy(issue, schema))
      : choiceText(listedValues(choices, root));
  const node = nodeAt(root, path);
  const isMissing = node === undefined && path.length > 0;
  if (isMissing) {
    // A complaint or a list of kinds says exactly what is missing. Otherwise the key's own description says more than Zod.
    const isExact = complaint !== undefined || optionsOf(issue) !== undefined;
    return missingKey(path, root, isExact ? expected : (leafOf(schema)?.expected ?? expected));
  }

  const oddText = node?.kind === "scalar" && typeof node.value === "string" ? whyOdd(node.value) : undefined;
  const suggestion =
    complaint?.suggestion ??
    suggestedBy(issue, node) ??
    suggestedMap(issue, node, schema) ??
    oddText?.suggestion;
  return {
    kind: complaint?.kind ?? "bad-value",
    ...placeOf(root, path),
    path: pathText(root, path),
    found: complaint?.found ?? foundText(node),
    expected,
    why: oddText?.why ?? complaint?.why,
    suggestion,
  };
}

function missingKey(path: readonly PropertyKey[], root: SourceNode, expected: string): Problem {
  return {
    kind: "missing-key",
    ...placeOf(root, path),
    path: pathText(root, path.slice(0, -1)),
    found: quoted(String(path.at(-1))),
    expected,
  };
}

function unknownKey(path: readonly PropertyKey[], root: SourceNode, schema: Schema): Problem {
  const parent = path.slice(0, -1);
  const parentSchema = schemaAt(schema, root, parent);
  const keys = Object.keys((parentSchema && membersAt(parentSchema, root, parent)) ?? {});
  const shownKeys =
    parent.length === 0 ? listedSections(keys, root) : helpfulKeys(keys, parent.join("."), root);
  return unknownKeyProblem(path, root, shownKeys.join(", "), nearest(String(path.at(-1)), keys));
}

function unknownKeyProblem(
  path: readonly PropertyKey[],
  root: SourceNode,
  expected: string,
  suggestion: string | undefined,
): Problem {
  return {
    kind: "unknown-key",
    ...keyPlaceOf(root, path),
    path: pathText(root, path.slice(0, -1)),
    found: quoted(String(path.at(-1))),
    expected: expected === "" ? "no key here" : `one of ${expected}`,
    suggestion,
  };
}

function expectedBy(issue: z.core.$ZodIssue, schema: Schema | undefined): string {
  switch (issue.code) {
    case "invalid_union":
      return leafOf(schema)?.expected ?? "another shape";
    case "too_small":
      return issue.origin === "array" ? `at least ${issue.minimum} in the list` : "a text that is not empty";
    case "too_big":
      return issue.origin === "array"
        ? `at most ${issue.maximum} in the list`
        : `at most ${issue.maximum} characters`;
    case "invalid_type":
      return issue.expected === "object" ? mapText(schema) : nameOfType(issue.expected);
    default:
      return leafOf(schema)?.expected ?? "something else";
  }
}

/** Maximum number of keys by which a message describes a map. */
const SHOWN_KEYS_MAX = 4;

function mapText(schema: Schema | undefined): string {
  const keys = Object.keys((schema && membersOf(schema, () => undefined)) ?? {});
  return keys.length === 0 || keys.length > SHOWN_KEYS_MAX
    ? nameOfType("object")
    : `a map of ${listText(keys)}`;
}

/** The words of the key that chooses between several shapes, such as a fault's kind. */
function optionsOf(issue: z.core.$ZodIssue): string[] | undefined {
  return issue.code === "invalid_union" && "options" in issue && Array.isArray(issue.options)
    ? issue.options.map(String)
    : undefined;
}

const choicesOf = (issue: z.core.$ZodIssue): string[] | undefined =>
  issue.code === "invalid_value" ? issue.values.map(String) : optionsOf(issue);

function nameOfType(type: string): string {
  switch (type) {
    case "object":
      return "a map of keys and values";
    case "array":
    case "tuple":
      return "a list";
    case "string":
      return "a text";
    case "boolean":
      return "true or false";
    default:
      return `a ${type}`;
  }
}

function suggestedBy(issue: z.core.$ZodIssue, node: SourceNode | undefined): string | undefined {
  if (node?.kind !== "scalar") return undefined;
  if (issue.code === "invalid_type" && issue.expected === "string" && typeof node.value === "number")
    return node.text;
  return typeof node.value === "string" ? nearest(node.value, choicesOf(issue) ?? []) : undefined;
}

/** Suggests `{wifi: 5s, cellular: 5s}` for `timeout: 5s`, if all keys of a small map accept the value. */
function suggestedMap(
  issue: z.core.$ZodIssue,
  node: SourceNode | undefined,
  schema: Schema | undefined,
): string | undefined {
  if (issue.code !== "invalid_type" || issue.expected !== "object" || node?.kind !== "scalar")
    return undefined;
  const members = Object.entries((schema && membersOf(schema, () => undefined)) ?? {});
  const isAccepted = members.every(([, member]) => z.safeParse(member, node.value).success);
  return isAccepted && members.length > 0 && members.length <= SHOWN_KEYS_MAX
    ? `{${members.map(([key]) => `${key}: ${node.text}`).join(", ")}}`
    : undefined;
}

/** The schema of the value at a path. If it has several shapes, the tree decides. */
export function schemaAt(schema: Schema, root: SourceNode, path: readonly PropertyKey[]): Schema | undefined {
  let at: Schema | undefined = schema;
  for (const [i, key] of path.entries()) {
    if (at === undefined) return undefined;
    const element: Schema | undefined = elementOf(at, Number(key));
    const members: Readonly<Record<string, Schema>> | undefined =
      element === undefined ? membersAt(at, root, path.slice(0, i)) : undefined;
    at = element ?? ownMember(members, String(key));
  }
  return at;
}

function membersAt(schema: Schema, root: SourceNode, path: readonly PropertyKey[]) {
  return membersOf(schema, (key) => {
    const node = nodeAt(root, [...path, key]);
    return node === undefined ? undefined : plainValue(node);
  });
}
