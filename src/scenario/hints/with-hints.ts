import { isLabTree } from "../by-kind.ts";
import type { Problem } from "../problem.ts";
import { childOf, nodeAt, plainValue, type SourceNode } from "../read/located.ts";
import { wordAt } from "../read/merge.ts";
import { editsText, type Path, withEdit } from "./edit.ts";
import { hasWord, OTHER_WORDS, type OtherWord } from "./other-words.ts";
import { reshapedFile } from "./shapes.ts";
import { type Hint, recordOf, valueAt, type Written, wordOf } from "./written.ts";

/** The problems of a file, and its tree with overrides and defaults. */
export interface CheckedFile {
  readonly tree: SourceNode;
  readonly problems: readonly Problem[];
}

/** Maximum number of problems that get a hint. A text with more is no scenario. */
const HINTED_MAX = 200;
/** Longest text of a hint's edits [characters]. Nobody would paste more. */
const TEXT_MAX = 1500;

/**
 * Adds what to write to each problem with another tool's word. Problems that the edits mend, too, are left out.
 *
 * @param file the tree as written
 * @param check finds the problems of a changed file
 */
export function withHints(
  file: SourceNode,
  checked: CheckedFile,
  check: (file: SourceNode) => CheckedFile,
): readonly Problem[] {
  if (isLabTree(file) || checked.problems.length > HINTED_MAX) return checked.problems;
  const reshaped = reshapedFile(file, checked.tree, checked.problems);
  if (reshaped !== undefined) {
    const { problem, hint } = reshaped;
    return [
      explained(problem, hint, file, []) ?? { ...problem, why: hint.note },
      ...withHints(reshaped.file, check(reshaped.file), check),
    ];
  }
  const values = recordOf(plainValue(checked.tree));
  const said = new Set<string>();
  const problems = checked.problems.flatMap((problem) => {
    const hinted = withHint(problem, file, checked.tree, values);
    const edits = JSON.stringify(hinted.edits);
    if (hinted.edits !== undefined && said.has(edits)) return [];
    said.add(edits);
    return hinted;
  });
  const edits = problems.flatMap((problem) => problem.edits ?? []);
  if (edits.length === 0 || problems.every((problem) => problem.edits !== undefined)) return problems;
  const left = new Set(check(edits.reduce(withEdit, file)).problems.map(identityOf));
  return problems.filter((problem) => problem.edits !== undefined || left.has(identityOf(problem)));
}

const identityOf = ({ file, line, column, path, kind, found }: Problem): string =>
  JSON.stringify([file, line, column, path, kind === "missing-key" ? found : ""]);

function withHint(problem: Problem, file: SourceNode, tree: SourceNode, values: Written["file"]): Problem {
  const { kind, suggestion, found } = problem;
  const isOfKey = kind === "unknown-key" || kind === "missing-key";
  const above = pathOf(problem.path, tree);
  if (above === undefined || !(isOfKey || kind === "bad-value" || kind === "bad-reference")) return problem;
  const path = isOfKey ? [...above, found.slice(1, -1)] : above;
  const here = path.slice(0, -1);
  const written: Written = {
    path,
    here,
    value: valueAt(values, ...path),
    beside: recordOf(valueAt(values, ...here)),
    name: String(path[1] ?? ""),
    file: values,
    has: (at) => nodeAt(file, at) !== undefined,
  };
  const word = wordOf(isOfKey ? path.at(-1) : written.value);
  for (const row of OTHER_WORDS) {
    if (!fits(row, kind) || !row.at.test(above.join(".")) || (row.words && !hasWord(row, word))) continue;
    // An edit needs the wrong text in a file, and not in a default or an override.
    const isInFile = written.has(kind === "missing-key" ? here : path) && problem.line !== undefined;
    const hint = isInFile ? row.translate?.(written) : undefined;
    const hinted = hint && explained(problem, { ...hint, note: hint.note ?? row.note }, file, here);
    if (hinted !== undefined) return hinted;
    // A typing slip keeps its suggestion.
    if (row.note === undefined || suggestion !== undefined) continue;
    const more = row.place === undefined ? "" : `. See "hongbao keys ${row.place}"`;
    return { ...problem, why: `${row.note}${more}` };
  }
  return problem;
}

function fits({ as }: OtherWord, kind: Problem["kind"]): boolean {
  if (as === "term") return kind === "unknown-key" || kind === "bad-value";
  return as === (kind === "unknown-key" ? "key" : kind === "missing-key" ? "missing" : "value");
}

/** A problem with the text of a hint; undefined if the text would be too long. */
function explained(
  problem: Problem,
  { edits, note }: Hint,
  file: SourceNode,
  here: Path,
): Problem | undefined {
  const plain = { ...problem, suggestion: undefined };
  if (edits.length === 0) return { ...plain, why: note };
  if (JSON.stringify(edits).length > 10 * TEXT_MAX) return undefined;
  const text = editsText(edits, file, here);
  const why = note === undefined ? text : `${note}. ${text.charAt(0).toUpperCase()}${text.slice(1)}`;
  return text.length > TEXT_MAX ? undefined : { ...plain, why, edits };
}

/** The keys of a problem's path, which names elements of lists by their ids; undefined if a name is ambiguous or has a dot. */
function pathOf(text: string, tree: SourceNode): Path | undefined {
  const path: (string | number)[] = [];
  for (const name of text === "" ? [] : text.split(".")) {
    const node = nodeAt(tree, path);
    const items = node?.kind === "list" ? node.items : undefined;
    const named = (items ?? []).flatMap((item, i) => (wordAt(item, "id") === name ? i : []));
    const key = items === undefined ? name : (named[0] ?? Number(name));
    if (named.length > 1 || childOf(node, key) === undefined) return undefined;
    path.push(key);
  }
  return path;
}
