import { architectureOf } from "./by-kind.ts";
import { checkTree, clockOf, findingProblem, schemaOf } from "./checks/check-tree.ts";
import { withDefaults } from "./defaults/defaults.ts";
import { withHints } from "./hints/with-hints.ts";
import { firstOfEach, type Problem, sortProblems } from "./problem.ts";
import { type DerivedValues, withDataFiles } from "./read/data-files.ts";
import { readExtended } from "./read/extend.ts";
import { FilesRead } from "./read/files-read.ts";
import { withOverrides } from "./read/overrides.ts";
import type { FileUse } from "./read/reading.ts";
import { withReplaceHints } from "./read/replace.ts";
import type { AnyScenario, Scenario } from "./scenario.ts";
import { withDoubts } from "./text/doubts.ts";
import type { SourceNode } from "./text/located.ts";
import { doubtsOnUpdates } from "./text/replaced-updates.ts";

/** The source of a scenario: a file, or a text with a name for messages, whose folder is where `extends` looks. */
export type ScenarioInput = ({ file: string } | { text: string | Buffer; name: string }) & {
  /** Files that are already read, so that several scenarios see the same state; by default all files are read again. */
  filesRead?: FilesRead;
};

export interface LoadOptions {
  /** `path=value` texts of `--set`, applied to the file in this order. */
  set?: readonly string[];
}

/** The files and texts of a scenario. */
export interface ScenarioSource {
  /** The scenario's file, then the files that it extends, then files of measured values. */
  files: readonly string[];
  /** The extended files that were found in the gallery. They belong to hongbao, so no command may change them. */
  galleryFiles?: readonly string[];
  /** The tree after `extends` and `--set`, before the schema's defaults. Every value has its place. */
  tree: SourceNode;
  /** Notes on skipped and changed parts of measured files. */
  notes: string[];
  /** How each request type uses its file of traffic. */
  uses?: readonly FileUse[];
  derived: readonly DerivedValues[];
  /** Whether the zone of measured traffic is known, by file. */
  zones: ReadonlyMap<string, "known" | "unknown">;
}

export type Loaded<Kind extends AnyScenario = Scenario> =
  { ok: true; scenario: Kind; source: ScenarioSource } | { ok: false; problems: Problem[] };

/** `loadAny` for callers that need an architecture: a lab is reported as a problem. */
export function loadScenario(input: ScenarioInput, options: LoadOptions = {}): Loaded {
  const loaded = loadAny(input, options);
  if (!loaded.ok) return loaded;
  const { source } = loaded;
  const scenario = architectureOf(loaded.scenario);
  if (scenario !== undefined) return { ok: true, scenario, source };
  const complaint = { kind: "bad-value", expected: "architecture" } as const;
  return { ok: false, problems: [findingProblem({ path: ["kind"], complaint, uses: [] }, source.tree)] };
}

/**
 * Reads a scenario of any kind: file, `extends`, `--set`, defaults, then checks of references and sums. It never throws for bad input:
 * `problems` has all errors, sorted by position; of similar errors, only the first few.
 */
export function loadAny(input: ScenarioInput, options: LoadOptions = {}): Loaded<AnyScenario> {
  const { filesRead = new FilesRead() } = input;
  const {
    node,
    problems,
    files,
    galleryFiles = [],
    withoutSurge = [],
  } = readExtended(input, schemaOf, filesRead);
  const fail = (all: Problem[]): Loaded<AnyScenario> => ({
    ok: false,
    problems: firstOfEach(sortProblems(all, files)),
  });
  if (node === undefined) return fail(problems);
  const check = (file: SourceNode) => checkFile(file, options.set ?? [], filesRead, withoutSurge);
  const checked = check(node);
  const { scenario, tree, data } = checked;
  if (scenario === undefined || problems.length + checked.problems.length > 0)
    return fail([...problems, ...withHints(node, checked, check)]);
  return {
    ok: true,
    scenario,
    source: {
      files: [...files, ...data.files],
      galleryFiles,
      tree,
      notes: data.notes,
      zones: data.zones,
      uses: data.uses,
      derived: data.derived,
    },
  };
}

/** A file's tree with its defaults, before and after its overrides. */
export function overriddenTree(
  node: SourceNode,
  overrides: readonly string[],
): { before: SourceNode; after: SourceNode; problems: Problem[] } {
  // `--set` may choose the defaults, and may change values that come from them.
  const chosen = overrides.filter((override) => override.startsWith("defaults="));
  const selected = withOverrides(node, chosen, schemaOf(node)).node;
  const before = withDefaults(selected, schemaOf(selected));
  const { node: after, problems } = withOverrides(before, overrides, schemaOf(before));
  return { before, after, problems };
}

/** Applies overrides and defaults to a file's tree, reads its measured values, and checks it. */
function checkFile(
  node: SourceNode,
  overrides: readonly string[],
  filesRead: FilesRead,
  withoutSurge: readonly unknown[],
) {
  const { after: overridden, problems: overrideProblems } = overriddenTree(node, overrides);
  // `--set` may have added regions, which need defaults, too.
  const doubted = withDoubts(overridden, doubtsOnUpdates(overridden, withoutSurge));
  const written = withDefaults(doubted, schemaOf(doubted));
  const { node: tree, ...data } = withDataFiles(written, schemaOf(written), clockOf(written), filesRead);
  const checked = checkTree(tree, data.unread);
  const problems = [
    ...overrideProblems,
    ...data.problems,
    ...("problems" in checked ? withReplaceHints(checked.problems, tree) : []),
  ];
  return { scenario: "scenario" in checked ? checked.scenario : undefined, tree, data, problems };
}
