import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { groups } from "d3-array";
import { expect, test } from "vitest";
import { occurrences, ROOT, type Source, sources } from "./sources.ts";

const TOP_LEVEL = new Set([
  ".ci",
  ".gitattributes",
  ".github",
  ".gitignore",
  "CHANGELOG.md",
  "LICENSE",
  "README.md",
  "bin",
  "biome.json",
  "docs",
  "package-lock.json",
  "package.json",
  "reports",
  "scenarios",
  "src",
  "test",
  "tsconfig.json",
]);

const everything = ["src", "test", "bin"].flatMap(sources);
const source = sources("src");

test("no text contains notes on unfinished work", () => {
  const notes = new RegExp(`\\b(?:${["TO", "FIX"].map((start, i) => start + ["DO", "ME"][i]).join("|")})\\b`);
  expect(everything.filter(({ text }) => notes.test(text)).map(({ path }) => path)).toEqual([]);
});

test("files have names in kebab case, and none is called helpers, utils or common", () => {
  const names = everything.map(({ path }) => path.split("/").at(-1) ?? "");
  expect(names.filter((name) => !/^[a-z0-9]+(?:-[a-z0-9]+)*(?:\.[a-z]+)+$/.test(name))).toEqual([]);
  expect(source.filter(({ path }) => /\b(?:manager|helpers?|utils?|common|misc)\b/.test(path))).toEqual([]);
});

test("only the command line prints or ends the process", () => {
  const pattern = /\bconsole\.|\bprocess\.(?:exit|exitCode|abort|kill|stdout|stderr|stdin)\b/;
  expect(occurrences(outside("cli"), pattern)).toEqual([]);
  expect(occurrences(source, /\bprocess\.exit\(/)).toEqual([]);
});

test("only one file asks which kind a scenario is", () => {
  const asking = /\bkind [!=]== "lab"/;
  const others = source.filter(({ path }) => path !== "src/scenario/by-kind.ts");
  expect(occurrences(others, asking)).toEqual([]);
});

test("the simulator reads no wall clock and no chance but its own streams", () => {
  const simulator = source.filter(({ path }) => /^src\/(?:kernel|stats|model|run)\//.test(path));
  expect(
    occurrences(simulator, /\bDate\b|\bMath\.random\b|\bperformance\b|\bhrtime\b|\brandomUUID\b/),
  ).toEqual([]);
  expect(occurrences(outside("cli"), /\bDate\.now\b|\bnew Date\(\)|\bMath\.random\b/)).toEqual([]);
});

test("the digits of powers do not depend on the version of Node.js", () => {
  const figures = source.filter(({ path }) => /^src\/(?:kernel|stats|model|run|scenario)\//.test(path));
  // V8 computes powers of 2 and squares exactly. See kernel/power.ts.
  expect(occurrences(figures, /(?<!\b(?:2|2n|1024)) \*\* (?!2\b)|\bMath\.pow\b/)).toEqual([]);
});

test("no text depends on the machine's language or place", () => {
  expect(occurrences(source, /\blocaleCompare\b|\btoLocale\w*|\bIntl\b|\bgetTimezoneOffset\b/)).toEqual([]);
});

test("no module keeps state that changes", () => {
  // The report's scripts run in a page of their own: they are no modules.
  const modules = source.filter(({ path }) => path.endsWith(".ts"));
  expect(occurrences(modules, /^(?:export )?(?:let|var) /)).toEqual([]);
});

test("no two exported constants of the model share a name, because a wrong import would compile", () => {
  const constants = source
    .filter(({ path }) => path.startsWith("src/model/"))
    .flatMap(({ path, code }) =>
      [...code.matchAll(/^export const (\w+)/gm)].map(([, name]) => ({ name, path })),
    );
  const shared = groups(constants, ({ name }) => name).filter(([, all]) => all.length > 1);
  expect(shared.map(([name, all]) => `${name}: ${all.map(({ path }) => path).join(", ")}`)).toEqual([]);
});

test("every package that package.json lets users install is imported from src", () => {
  const { dependencies, peerDependencies = {} } = JSON.parse(
    readFileSync(join(ROOT, "package.json"), "utf8"),
  ) as Record<"dependencies" | "peerDependencies", Record<string, string>>;
  const pattern = /\b(?:from|import|resolve)\s*\(?\s*"(@?\w[\w@./:-]*)"/g;
  // What these import is bundled, or only builds.
  const run = source.filter(
    ({ path }) => !/^src\/(?:build\/|web\/what-if\/vega\.ts|web\/editor\/page\/)/.test(path),
  );
  const imported = run.flatMap(({ code }) =>
    [...code.matchAll(pattern)].map(([, name = ""]) => packageOf(name)),
  );
  expect(
    Object.keys({ ...dependencies, ...peerDependencies }).filter((name) => !imported.includes(name)),
  ).toEqual([]);
});

test("every package that a source, the build or a test imports is declared", () => {
  const { dependencies, devDependencies } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
  const declared = { ...dependencies, ...devDependencies };
  const pattern = /(?:^(?:import|export|\}) (?:[^"\n]* )?from |^import |\bimport\()"(@?\w[\w@./-]*)"/gm;
  const undeclared = everything.flatMap(({ path, code }) =>
    [...code.matchAll(pattern)]
      .map(([, name = ""]) => packageOf(name))
      .filter((name) => name !== "hongbao" && !(name in declared))
      .map((name) => `${path}: ${name}`),
  );
  expect(undeclared).toEqual([]);
});

test("the lock file names no host to download from", () => {
  expect(readFileSync(join(ROOT, "package-lock.json"), "utf8")).not.toMatch(/"resolved"/);
});

test("the repository's top level holds what its card allows, and nothing else", () => {
  const tracked = execFileSync("git", ["ls-files", "-z"], { cwd: ROOT, encoding: "utf8" }).split("\0");
  const top = new Set(tracked.filter((path) => path !== "").map((path) => path.split("/")[0] ?? ""));
  expect([...top].filter((entry) => !TOP_LEVEL.has(entry))).toEqual([]);
});

function outside(folder: string): Source[] {
  return source.filter(({ path }) => !path.startsWith(`src/${folder}/`));
}

/** "csv-stringify/sync" is of the package csv-stringify, "@scope/name/part" of @scope/name. */
function packageOf(name: string): string {
  return name
    .split("/")
    .slice(0, name.startsWith("@") ? 2 : 1)
    .join("/");
}

test("in the model, only the builders of places and paths know the faults of lines, campuses and regions", () => {
  const kinds =
    /"(?:cutLine|flapLine|degradeLine|partitionRegions|cutOffCampus|cutCampuses|isolateCampus|loseIdc|loseRegion)"/;
  const traits = /"(?:stops|cuts|degrades|partitions) (?:line|access|dataCentre|region)"/;
  const knowing = sources("src/model").filter(({ text }) => kinds.test(text) || traits.test(text));
  expect(knowing.map(({ path }) => path).sort()).toEqual([
    "src/model/places/line-faults.ts",
    "src/model/places/make-paths.ts",
  ]);
});
