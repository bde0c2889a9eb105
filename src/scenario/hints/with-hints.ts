import { isLabTree } from "../by-kind.ts";
import type { Path, Problem } from "../problem.ts";
import { wordAt } from "../schema/merge.ts";
import { childOf, nodeAt, plainValue, type SourceNode } from "../text/located.ts";
import { editsText, withEdit } from "./edit.ts";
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
  const problems = withoutRepeatedEdits(
    checked.problems.map((problem) => withHint(problem, file, checked.tree, values)),
  );
  const edits = problems.flatMap((problem) => problem.edits ?? []);
  if (edits.length === 0 || problems.every((problem) => problem.edits !== undefined)) return problems;
  // The edited file is checked again, to see which of the other problems remain.
  const remaining = new Set(check(edits.reduce(withEdit, file)).problems.map(identityOf));
  return problems.filter((problem) => problem.edits !== undefined || remaining.has(identityOf(problem)));
}

/** Of several problems with the same edits, only the first is reported. */
function withoutRepeatedEdits(problems: readonly Problem[]): Problem[] {
  const edits = problems.map((problem) => JSON.stringify(problem.edits));
  return problems.filter(
    (problem, i) => problem.edits === undefined || edits.indexOf(edits[i] as string) === i,
  );
}

const identityOf = ({ file, line, column, path, kind, found }: Problem): string =>
  JSON.stringify([file, line, column, path, kind === "missing-key" ? found : ""]);

const HINTED_KINDS: readonly Problem["kind"][] = ["unknown-key", "missing-key", "bad-value", "bad-reference"];

/** Explains a problem by the first row of `OTHER_WORDS` that matches it and has an edit or a note. */
function withHint(problem: Problem, file: SourceNode, tree: SourceNode, values: Written["file"]): Problem {
  const { kind, suggestion, found } = problem;
  const problemPath = pathOf(problem.path, tree);
  if (problemPath === undefined || !HINTED_KINDS.includes(kind)) return problem;
  // A problem with a key has the path of the map, and the key in quotes as `found`.
  const isOfKey = kind === "unknown-key" || kind === "missing-key";
  const path = isOfKey ? [...problemPath, found.slice(1, -1)] : problemPath;
  const written = writtenAt(path, file, values);
  const word = wordOf(isOfKey ? path.at(-1) : written.value);
  // An edit needs the wrong text in a file, and not in a default or an override.
  const isEditable = written.has(kind === "missing-key" ? written.here : path) && problem.line !== undefined;
  const rows = OTHER_WORDS.filter((row) => isForKind(row, kind) && row.at.test(problemPath.join(".")));
  for (const row of rows) {
    if (row.words !== undefined && !hasWord(row, word)) continue;
    const edited = isEditable ? withTranslation(problem, row, written, file) : undefined;
    if (edited !== undefined) return edited;
    // A typing slip keeps its suggestion.
    if (row.note === undefined || suggestion !== undefined) continue;
    const reference = row.place === undefined ? "" : `. See "hongbao keys ${row.place}"`;
    return { ...problem, why: `${row.note}${reference}` };
  }
  return problem;
}

function writtenAt(path: Path, file: SourceNode, values: Written["file"]): Written {
  const here = path.slice(0, -1);
  return {
    path,
    here,
    value: valueAt(values, ...path),
    beside: recordOf(valueAt(values, ...here)),
    name: String(path[1] ?? ""),
    file: values,
    has: (at) => nodeAt(file, at) !== undefined,
  };
}

function isForKind({ as }: OtherWord, kind: Problem["kind"]): boolean {
  if (as === "term") return kind === "unknown-key" || kind === "bad-value";
  if (kind === "unknown-key") return as === "key";
  return as === (kind === "missing-key" ? "missing" : "value");
}

/** A problem with what a row says to write instead; undefined if the row cannot translate what is written. */
function withTranslation(
  problem: Problem,
  row: OtherWord,
  written: Written,
  file: SourceNode,
): Problem | undefined {
  const hint = row.translate?.(written);
  if (hint === undefined) return undefined;
  return explained(problem, { ...hint, note: hint.note ?? row.note }, file, written.here);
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
    const key = node?.kind === "list" ? indexNamed(name, node.items) : name;
    if (key === undefined || childOf(node, key) === undefined) return undefined;
    path.push(key);
  }
  return path;
}

/** The index of the element with this id, or else the name as a number; undefined if several elements have the id. */
function indexNamed(name: string, items: readonly SourceNode[]): number | undefined {
  const [item, another] = items.filter((candidate) => wordAt(candidate, "id") === name);
  if (another !== undefined) return undefined;
  return item === undefined ? Number(name) : items.indexOf(item);
}
