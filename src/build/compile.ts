// Writes a JavaScript module for each TypeScript source, without checking types. All JavaScript in `dist` comes from here: `tsc` only checks
// types and writes declarations, which takes many times as long. The build itself gets no modules, because Node.js runs its sources.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import type { TransformOptions } from "rolldown/utils";
import { filesIn, hashOf, MANIFESTS, ROOT, SRC, textOf } from "./files.ts";

const { version } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")) as { version: string };

/** As in tsconfig.json. Without `useDefineForClassFields`, a field without a value is not written, which hot code relies on. */
const OPTIONS: TransformOptions = {
  tsconfig: false,
  target: "es2025",
  sourcemap: true,
  define: { HONGBAO_VERSION: JSON.stringify(version) },
  assumptions: { setPublicClassFields: true },
  typescript: {
    onlyRemoveTypeImports: true,
    removeClassFieldsWithoutInitializer: true,
    rewriteImportExtensions: "rewrite",
  },
};

const moduleOf = (source: string): string => source.replace(/^src(.*)ts$/, "dist$1js");

/** Compiles the sources that have changed, and removes the modules of deleted sources. */
export async function compile(): Promise<void> {
  const sources = filesIn("src", /\.ts$/).filter((source) => !source.startsWith("src/build/"));
  removeModulesExcept(new Set(sources.map(moduleOf)));
  const settings = hashOf([...MANIFESTS, "src/build/compile.ts"]);
  for (const source of sources) {
    const target = join(ROOT, moduleOf(source));
    // A module ends with the hashes of its inputs, so it is also replaced if it is incomplete, or if another version has written it.
    const ending = `// ${settings} ${hashOf([source])}\n//# sourceMappingURL=${basename(target)}.map\n`;
    if (!textOf(target).endsWith(ending)) await compileFile(join(ROOT, source), target, ending);
  }
}

function removeModulesExcept(wanted: ReadonlySet<string>): void {
  const modules = readdirSync(SRC).flatMap((folder) => filesIn(`dist/${folder}`, /\.js$/));
  for (const module of modules) if (!wanted.has(module)) rmSync(join(ROOT, module));
}

async function compileFile(source: string, target: string, ending: string): Promise<void> {
  // An up-to-date build works without the compiler.
  const { transformSync } = await import("rolldown/utils");
  const { code, map, errors, helpersUsed } = transformSync(source, readFileSync(source, "utf8"), OPTIONS);
  if (errors.length > 0) throw errors[0];
  // The compiler imports its helpers from a package that is not installed.
  const [helper] = Object.keys(helpersUsed);
  if (helper !== undefined)
    throw new Error(`${source} uses syntax that needs the compiler's helper ${helper}`);
  const sources = [relative(dirname(target), source).replaceAll("\\", "/")];
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(`${target}.map`, JSON.stringify({ ...map, sources, sourcesContent: undefined }));
  writeFileSync(target, code + ending);
}
