// Writes a JavaScript module for each TypeScript source, without checking types. All JavaScript in `dist` comes from here: `tsc` only checks
// types and writes declarations, which takes many times as long.
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { transformSync } from "rolldown/utils";
import { DIST, filesIn, hashOf, MANIFESTS, ROOT, textOf } from "./files.js";

/** The hashes of the compiler's settings and of each source, as they were last compiled. */
const STAMP = join(DIST, "compiled.json");

const { version } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));

/** As in tsconfig.json. Without `useDefineForClassFields`, a field without a value is not written, which hot code relies on. */
const OPTIONS = {
  tsconfig: false,
  target: "es2023",
  sourcemap: true,
  define: { HONGBAO_VERSION: JSON.stringify(version) },
  assumptions: { setPublicClassFields: true },
  typescript: {
    onlyRemoveTypeImports: true,
    removeClassFieldsWithoutInitializer: true,
    rewriteImportExtensions: "rewrite",
  },
};

const moduleOf = (source) => join(DIST, relative("src", source).replace(/ts$/, "js"));

/** Compiles the sources that have changed, and removes the modules of deleted sources. */
export function compile() {
  const last = JSON.parse(textOf(STAMP) || '{"sources": {}}');
  const settings = hashOf([...MANIFESTS, "src/build/compile.js"]);
  const sources = Object.fromEntries(filesIn("src", /\.ts$/).map((source) => [source, hashOf([source])]));
  const outdated = Object.keys(last.sources).filter(
    (source) => settings !== last.settings || sources[source] !== last.sources[source],
  );
  const added = Object.keys(sources).filter((source) => !(source in last.sources));
  // Modules are removed before the stamp changes, so that a build that fails midway leaves only missing modules and current ones.
  for (const source of [...outdated, ...added]) rmSync(moduleOf(source), { force: true });
  if (outdated.length + added.length > 0) writeWhole(STAMP, JSON.stringify({ settings, sources }));
  for (const source of Object.keys(sources))
    if (!existsSync(moduleOf(source))) compileFile(join(ROOT, source), moduleOf(source));
}

/** Writes a file so that an interrupted build leaves no part of it. */
function writeWhole(file, text) {
  const temporary = `${file}.${process.pid}`;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(temporary, text);
  renameSync(temporary, file);
}

function compileFile(source, target) {
  const { code, map, errors, helpersUsed } = transformSync(source, readFileSync(source, "utf8"), OPTIONS);
  if (errors.length > 0) throw errors[0];
  // The compiler imports its helpers from a package that is not installed.
  const [helper] = Object.keys(helpersUsed);
  if (helper !== undefined)
    throw new Error(`${source} uses syntax that needs the compiler's helper ${helper}`);
  const sources = [relative(dirname(target), source).replaceAll("\\", "/")];
  writeWhole(`${target}.map`, JSON.stringify({ ...map, sources, sourcesContent: undefined }));
  writeWhole(target, `${code}//# sourceMappingURL=${basename(target)}.map\n`);
}
