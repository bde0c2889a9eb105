import { basename, dirname, isAbsolute, relative, resolve } from "node:path";
import type { z } from "zod";
import { nearest } from "../../result/text/nearest.ts";
import type { Problem } from "../problem.ts";
import { SCENARIO_VERSION } from "../scenario.ts";
import { isWrittenNull, mergeNodes, withoutNulls } from "../schema/merge.ts";
import { foundText, type LocatedMap, nodesIn, placeOf, quoted, type SourceNode } from "../text/located.ts";
import { parseYaml } from "../text/parse-yaml.ts";
import { servicesWithoutSurge } from "../text/replaced-updates.ts";
import type { FilesRead } from "./files-read.ts";
import { checkSize, readSource } from "./read-source.ts";
import { replaceProblem, withoutReplaced } from "./replace.ts";

/** A scenario file, merged with all files that it extends. */
interface ExtendedScenario {
  node?: SourceNode;
  problems: Problem[];
  /** All files that were read, beginning with the scenario's file. */
  files: string[];
  /** The files that were found in the gallery. */
  galleryFiles?: string[] | undefined;
  /** `servicesWithoutSurge` of the files that it extends. */
  withoutSurge?: unknown[];
}

/** Returns the schema of one or more trees, with the names that they define. */
type SchemaOf = (...trees: SourceNode[]) => z.core.$ZodType;

/** Longest chain of files that extend one another. */
const CHAIN_MAX = 16;

/** Reads a file, or a text under a name, and everything that it extends. */
export function readExtended(
  input: { file: string } | { text: string | Buffer; name: string },
  schemaOf: SchemaOf,
  filesRead: FilesRead,
): ExtendedScenario {
  const chain = "file" in input ? [resolve(input.file)] : [];
  const name = "file" in input ? input.file : input.name;
  const source = "file" in input ? readSource(input.file, filesRead) : checkSize(input.text, input.name);
  if ("problem" in source) {
    const suggestion = "file" in input ? nearestFile(input.file, input.file, filesRead) : undefined;
    const problem = { ...source.problem, ...(suggestion === undefined ? {} : { suggestion }) };
    return { problems: [problem], files: [name] };
  }
  return readExtendedFile(source.text, name, chain, { schemaOf, filesRead });
}

interface Reading {
  readonly schemaOf: SchemaOf;
  readonly filesRead: FilesRead;
}

/** The beginning of results and other documents that hongbao writes. */
const OWN_DOCUMENT = /^\s*\{\s*"format":\s*"(hongbao-[a-z-]+)"/;

/** A manifest is not parsed, because the errors would quote its values, which may be passwords. */
const isManifest = (text: string): boolean => /^apiVersion:/m.test(text) && !/^version:/m.test(text);

function readExtendedFile(text: string, name: string, chain: string[], reading: Reading): ExtendedScenario {
  const format = OWN_DOCUMENT.exec(text)?.[1] ?? (isManifest(text) ? "Kubernetes manifest" : undefined);
  if (format !== undefined) {
    const problem = { found: name, why: `is a ${format}`, expected: "a scenario file" };
    return { problems: [{ kind: "file", file: name, path: "", ...problem }], files: [name] };
  }
  const { schemaOf, filesRead } = reading;
  const { node: written, problems } = filesRead.trees(`${name}\n${text}`, () => parseYaml(text, name));
  const files = [name];
  if (written === undefined) return { problems, files };
  const node = withPlainVersion(written);
  const unsupported = versionProblem(node, name);
  if (unsupported !== undefined) return { problems: [unsupported], files };
  if (node.kind !== "map") return { node, problems, files };
  const replace = node.members.get("replace")?.value;
  if (!node.members.has("extends"))
    return replace === undefined
      ? { node, problems, files }
      : { problems: [...problems, replaceProblem(replace, "this file extends no other")], files };
  const base = readBase(node, name, chain, reading);
  const all = { problems: [...problems, ...base.problems], files: [...files, ...base.files] };
  if (base.node === undefined) return all;
  // The description of an extended file belongs to that file's name.
  const inherited = node.members.has("name") ? withoutKey(base.node, "description") : base.node;
  const merged = extendedBy(inherited, node, schemaOf);
  if (merged.problems.length > 0) return { ...all, problems: [...all.problems, ...merged.problems] };
  const withoutSurge = [...(base.withoutSurge ?? []), ...servicesWithoutSurge(base.node)];
  return { ...all, galleryFiles: base.galleryFiles, withoutSurge, node: merged.node };
}

/** Merges a file into the tree that it extends. `kept` is the part of that tree that the file inherits. */
export function extendedBy(
  base: SourceNode,
  { members, at }: LocatedMap,
  schemaOf: SchemaOf,
): { node: SourceNode; kept: SourceNode; problems: Problem[] } {
  const extension: LocatedMap = {
    kind: "map",
    members: new Map([...members].filter(([key]) => key !== "extends" && key !== "replace")),
    at,
  };
  const schema = schemaOf(base, extension);
  const { node: kept, problems } = withoutReplaced(noStudy(base), members.get("replace")?.value, schema);
  const merged = mergeNodes(kept, extension, schema);
  const hasNulls = [...nodesIn(merged)].some(([value]) => isWrittenNull(value));
  // The schema of the base does not know a misspelt name, such as that in `services: {wbe: null}`.
  return { node: hasNulls ? withoutNulls(merged, schemaOf(base)) : merged, kept, problems };
}

function withoutKey(node: SourceNode, removed: string): SourceNode {
  if (node.kind !== "map") return node;
  return { ...node, members: new Map([...node.members].filter(([key]) => key !== removed)) };
}

/** Removes `study` from an extended file, because its variants are usually short. */
function noStudy(node: SourceNode): SourceNode {
  const run = node.kind === "map" ? node.members.get("run") : undefined;
  if (node.kind !== "map" || run?.value.kind !== "map") return node;
  return {
    ...node,
    members: new Map(node.members).set("run", { ...run, value: withoutKey(run.value, "study") }),
  };
}

/** A name that is looked up in the gallery, too: "night.yaml", "start/chat.yaml", but not "./night.yaml". */
const GALLERY_NAME = /^(?:[\w-]+\/)*[\w-][\w.-]*$/;

function readBase(node: LocatedMap, name: string, chain: string[], reading: Reading): ExtendedScenario {
  const value = node.members.get("extends")?.value;
  const fail = (why?: string, suggestion?: string): ExtendedScenario => {
    const problem: Problem = {
      kind: "bad-value",
      ...placeOf(node, ["extends"]),
      path: "extends",
      found: foundText(value),
      expected: "a scenario file, relative to this one or to the shipped examples",
      why,
      suggestion,
    };
    return { problems: [problem], files: [] };
  };
  if (value?.kind !== "scalar" || typeof value.value !== "string") return fail();
  const folder = dirname(name);
  const { filesRead } = reading;
  const beside = resolve(folder, value.value);
  const inGallery = GALLERY_NAME.test(value.value) ? resolve(filesRead.disk.gallery, value.value) : beside;
  const exists = (path: string) => filesRead.disk.namesIn(dirname(path)).includes(basename(path));
  // A variant may have the name of the gallery's file that it extends.
  const isBeside = beside !== chain.at(-1) && exists(beside);
  const file = !isBeside && exists(inGallery) ? inGallery : beside;
  if (chain.includes(file)) return fail("it extends this file in turn");
  if (chain.length >= CHAIN_MAX) return fail(`more than ${CHAIN_MAX} files extend one another`);
  const source = readSource(file, filesRead);
  if ("problem" in source && source.problem.line === undefined)
    return fail(
      `it ${source.problem.why}`,
      nearestFile(beside, value.value, filesRead) ?? nearestFile(inGallery, value.value, filesRead),
    );
  if ("problem" in source) return { problems: [source.problem], files: [] };
  if (file !== beside) {
    const base = readExtendedFile(source.text, relative(resolve(), file), [...chain, file], reading);
    return { ...base, galleryFiles: base.files };
  }
  const shown = folder === "." || isAbsolute(value.value) ? value.value : `${folder}/${value.value}`;
  return readExtendedFile(source.text, shown, [...chain, file], reading);
}

/** The file in the same folder with the most similar name. */
export function nearestFile(file: string, name: string, { disk }: FilesRead): string | undefined {
  const names = disk.namesIn(dirname(file)).sort();
  const match = names.find((other) => other === `${basename(file)}.yaml`) ?? nearest(basename(file), names);
  return match === undefined || match === basename(file)
    ? undefined
    : name.slice(0, name.length - basename(name).length) + match;
}

/** Reads version: "1" as version 1, because files of other tools have their version in quotes. */
function withPlainVersion(node: SourceNode): SourceNode {
  const version = node.kind === "map" ? node.members.get("version") : undefined;
  if (node.kind !== "map" || version?.value.kind !== "scalar") return node;
  if (version.value.value !== String(SCENARIO_VERSION)) return node;
  const value: SourceNode = { ...version.value, value: SCENARIO_VERSION };
  return { ...node, members: new Map(node.members).set("version", { ...version, value }) };
}

/** Refuses a file in another version of the language, whose keys may have other meanings. */
function versionProblem(node: SourceNode, file: string): Problem | undefined {
  if (node.kind !== "map") return undefined;
  const version = node.members.get("version")?.value;
  if (version?.kind === "scalar" && version.value === SCENARIO_VERSION) return undefined;
  const expected = `version: ${SCENARIO_VERSION}, the only one that this hongbao reads`;
  if (version !== undefined)
    return {
      kind: "version",
      ...placeOf(node, ["version"]),
      file,
      path: "version",
      found: foundText(version),
      expected,
    };
  const similar = [...node.members].find(([key]) => nearest(key, ["version"]) !== undefined);
  if (similar === undefined)
    return { kind: "missing-key", ...node.at, file, path: "version", found: '"version"', expected };
  const [key, { keyAt }] = similar;
  return { kind: "unknown-key", ...keyAt, path: "", found: quoted(key), expected, suggestion: "version" };
}
