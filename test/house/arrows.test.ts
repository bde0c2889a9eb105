import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { group } from "d3-array";
import { expect, test } from "vitest";
import { occurrences, ROOT, sources } from "./sources.ts";

/** Folders of src that only group other folders. */
const GROUPS = ["analysis", "web"];

/** The folders of src, and the folders that each may import. */
const MAY_IMPORT: Readonly<Record<string, readonly string[]>> = {
  kernel: [],
  stats: ["kernel"],
  result: [],
  findings: ["result"],
  scenario: ["kernel", "result"],
  model: ["kernel", "stats", "scenario", "result"],
  run: ["model", "kernel", "stats", "scenario", "result"],
  execute: ["findings", "run", "scenario", "result"],
  experiment: ["findings", "check", "execute", "run", "scenario", "result"],
  search: ["experiment", "execute", "check", "findings", "run", "scenario", "result", "stats"],
  changes: ["search", "experiment", "findings", "run", "scenario", "result"],
  causes: ["changes", "search", "findings", "run", "scenario", "result"],
  fixes: ["causes", "changes", "search", "execute", "findings", "scenario", "result"],
  failures: [
    "fixes",
    "changes",
    "search",
    "experiment",
    "execute",
    "check",
    "findings",
    "scenario",
    "result",
  ],
  "whole-check": ["failures", "search", "experiment", "execute", "check", "run", "scenario", "result"],
  "after-run": ["fixes", "causes", "search", "findings", "run", "scenario", "result"],
  ask: [
    "capacity",
    "failures",
    "fixes",
    "causes",
    "changes",
    "search",
    "experiment",
    "execute",
    "check",
    "findings",
    "run",
    "scenario",
    "result",
  ],
  sweep: ["check", "execute", "scenario", "result", "kernel"],
  capacity: [
    "whole-check",
    "failures",
    "fixes",
    "changes",
    "search",
    "sweep",
    "experiment",
    "execute",
    "check",
    "findings",
    "run",
    "model",
    "scenario",
    "result",
    "stats",
    "kernel",
  ],
  fit: ["search", "execute", "scenario", "result", "kernel", "stats"],
  import: ["run", "scenario", "result"],
  check: ["findings", "result", "stats"],
  report: ["findings", "result", "stats"],
  "what-if": ["check", "report", "run", "result", "scenario"],
  editor: [
    "ask",
    "what-if",
    "failures",
    "after-run",
    "changes",
    "search",
    "experiment",
    "execute",
    "report",
    "findings",
    "run",
    "scenario",
    "result",
  ],
  cli: [
    "editor",
    "capacity",
    "whole-check",
    "fit",
    "import",
    "ask",
    "failures",
    "after-run",
    "search",
    "sweep",
    "experiment",
    "execute",
    "check",
    "report",
    "findings",
    "run",
    "scenario",
    "result",
  ],
  build: ["report"],
  // The map of what a program can import.
  "index.ts": [
    "findings",
    "check",
    "report",
    "execute",
    "run",
    "result",
    "scenario",
    "model",
    "kernel",
    "stats",
  ],
};

/** Folders of which only types may be imported. */
const ONLY_TYPES: Readonly<Record<string, readonly string[]>> = { check: ["scenario"], report: ["scenario"] };

/** The pairs of folders in src/model that import each other. Shorten this list, but do not add to it: move the shared code to `base`. */
const MUTUAL_IN_MODEL = [
  "assembly and degradation",
  "assembly and masking",
  "databases and services",
  "degradation and sets",
  "faults and places",
  "parameters and places",
  "parameters and requests",
  "red-packets and requests",
  "red-packets and sets",
  "requests and sets",
];

/** The folders of src/scenario that describe the components of a system. These refer to each other, and so do their folders. */
const MUTUAL_IN_SCENARIO = ["databases", "places", "services"];

/** The column at which the diagram's explanations begin. */
const WORDS_FROM = 33;

/** The first module of the code that a report runs in a browser. */
const IN_BROWSERS = "src/web/editor/worker.ts";

interface Import {
  from: string;
  to: string;
  typesOnly: boolean;
  file: string;
  imported: string;
}

const source = sources("src");
const imports = source.flatMap(({ path, code }) => importsOf(path, code));

test("every folder of src has a list of allowed imports", () => {
  const folders = new Set(source.map(({ path }) => folderOf(path)));
  expect([...folders].filter((folder) => MAY_IMPORT[folder] === undefined)).toEqual([]);
});

test("a folder imports only the folders in its list", () => {
  const wrong = imports.filter(({ from, to, typesOnly }) => {
    if (from === to || MAY_IMPORT[from]?.includes(to)) return false;
    return !(typesOnly && ONLY_TYPES[from]?.includes(to));
  });
  expect(wrong.map(({ file, imported }) => `${file} imports ${imported}`)).toEqual([]);
});

test("a folder imports only from layers below its own in the diagram of ARCHITECTURE.md", () => {
  const folders = Object.keys(MAY_IMPORT).filter((name) => name !== "index.ts");
  const layers = layersIn("docs/ARCHITECTURE.md", "cli");
  expect(layers.flat().sort()).toEqual(folders.sort());
  const layerOf = (folder: string) => layers.findIndex((layer) => layer.includes(folder));
  const upwards = imports.filter(
    ({ from, to }) => from !== to && folders.includes(from) && layerOf(to) >= layerOf(from),
  );
  expect(upwards.map(({ file, imported }) => `${file} imports ${imported}`)).toEqual([]);
});

test("a folder of src/scenario imports only from layers below its own in the diagram of its README", () => {
  const layers = layersIn("src/scenario/README.md", "write");
  // The files directly in src/scenario are in the layer of the components. Each layer may use those that import nothing above it.
  const folderIn = (path: string) => /^src\/scenario\/((?:reasoning\/)?[^/]+(?=\/)|load\.ts)/.exec(path)?.[1];
  const layerOf = (folder = "services") => layers.findIndex((layer) => layer.includes(folder));
  const folders = new Set(source.flatMap(({ path }) => folderIn(path) ?? []));
  expect(layers.flat().sort()).toEqual([...folders].sort());

  const inside = imports.filter((one) => one.from === "scenario" && one.to === "scenario");
  const foldersBehind = (path: string): string[] =>
    [
      folderIn(path) ?? inside.flatMap((one) => (one.file === path ? foldersBehind(one.imported) : [])),
    ].flat();
  const upwards = inside.filter(({ file, imported }) => {
    const from = folderIn(file) ?? "services";
    const isBeside = (to: string) => [from, to].every((folder) => MUTUAL_IN_SCENARIO.includes(folder));
    return foldersBehind(imported).some((to) => to !== from && !isBeside(to) && layerOf(to) >= layerOf(from));
  });
  expect(upwards.map(({ file, imported }) => `${file} imports ${imported}`)).toEqual([]);
});

test("no two top folders of src import each other, types included", () => {
  expect(mutualPairs("src")).toEqual([]);
});

test("only the listed folders of the model import each other, types included", () => {
  expect(mutualPairs("src/model")).toEqual(MUTUAL_IN_MODEL);
});

test("no files import each other in circles, types included", () => {
  const next = group(imports, ({ file }) => file);
  const done = new Set<string>();
  const circles: string[] = [];
  const follow = (file: string, way: readonly string[]): void => {
    if (way.includes(file)) circles.push([...way.slice(way.indexOf(file)), file].join(" -> "));
    if (done.has(file)) return;
    done.add(file);
    for (const { imported } of next.get(file) ?? []) follow(imported, [...way, file]);
  };
  for (const file of next.keys()) follow(file, []);
  expect(circles).toEqual([]);
});

test("code that runs in browsers as well imports nothing of Node but paths", () => {
  const next = group(imports, ({ file }) => file);
  const reached = new Set([IN_BROWSERS]);
  for (const file of reached)
    for (const { imported, typesOnly } of next.get(file) ?? []) {
      const forBrowsers = imported.replace(/\.ts$/, ".browser.ts");
      if (!typesOnly) reached.add(existsSync(join(ROOT, forBrowsers)) ? forBrowsers : imported);
    }
  expect(reached.size).toBeGreaterThan(300);
  const ofNode =
    /\b(?:from|import|require)\s*\(?\s*"node:(?!path")|\bimport\.meta\b|\bprocess\.(?!ts")|\b__dirname\b/;
  const code = source.filter(({ path }) => reached.has(path));
  expect(occurrences(code, ofNode)).toEqual([]);
});

test("the arrows are read from imports of every form", () => {
  const code = [
    'import type { A } from "../run/a.ts";',
    'import { b } from "../../model/site/b.ts";',
    'export { c } from "./c.ts";',
    'import "../d.ts";',
    'const e = await import("../report/e.ts");',
    'import {\n  f,\n  type G,\n} from "../stats/f.ts";',
  ].join("\n");
  expect(importsOf("src/cli/commands/x.ts", code).map(({ to, typesOnly }) => `${to} ${typesOnly}`)).toEqual([
    "cli true",
    "model false",
    "cli false",
    "cli false",
    "cli false",
    "cli false",
  ]);
});

/** The layers of a page's diagram, from the lowest. @param top the first word of the diagram */
function layersIn(page: string, top: string): string[][] {
  const diagram = new RegExp(`\`\`\`text\\n(${top} [^\`]*)\`\`\``).exec(
    readFileSync(join(ROOT, page), "utf8"),
  );
  const lines = (diagram?.[1] ?? "").trimEnd().split("\n").reverse();
  return lines.map((line) => line.slice(0, WORDS_FROM).trim().split(/\s+/));
}

/** The pairs of folders directly in `parent` that import each other, as "a and b", sorted. */
function mutualPairs(parent: string): string[] {
  const inChild = new RegExp(`^${parent}/([^/]+)/`);
  const childOf = (path: string) => inChild.exec(path)?.[1];
  const arrows = new Set<string>();
  const pairs = new Set<string>();
  for (const { file, imported } of imports) {
    const from = childOf(file);
    const to = childOf(imported);
    if (from === undefined || to === undefined || from === to) continue;
    arrows.add(`${from} -> ${to}`);
    if (arrows.has(`${to} -> ${from}`)) pairs.add([from, to].sort().join(" and "));
  }
  return [...pairs].sort();
}

function importsOf(path: string, code: string): Import[] {
  const pattern = /(?:\b(import|export)\s+(type\s)?[^"';]*?from\s*|\bimport\s*\(?\s*)"(\.[^"]+)"/g;
  return [...code.matchAll(pattern)].map(([, , typesOnly, target = ""]) => {
    const imported = posix.join(posix.dirname(path), target);
    return {
      from: folderOf(path),
      to: folderOf(imported),
      typesOnly: typesOnly !== undefined,
      file: path,
      imported,
    };
  });
}

/** The folder of src that contains a file, or the file itself if it is directly in src. In a group, it is the folder below. */
function folderOf(path: string): string {
  const [, folder = path, inGroup = folder] = path.split("/");
  return GROUPS.includes(folder) ? inGroup : folder;
}
