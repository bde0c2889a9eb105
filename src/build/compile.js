// Writes a JavaScript module for each TypeScript source, without checking types. All JavaScript in `dist` comes from here: `tsc` only checks
// types and writes declarations, which takes many times as long.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { transformSync } from "rolldown/utils";
import { changedMs, DIST, SRC, sourceNames } from "./files.js";

/** As in tsconfig.json. Without `useDefineForClassFields`, a field without a value is not written, which hot code relies on. */
const OPTIONS = {
  tsconfig: false,
  target: "es2023",
  sourcemap: true,
  assumptions: { setPublicClassFields: true },
  typescript: {
    onlyRemoveTypeImports: true,
    removeClassFieldsWithoutInitializer: true,
    rewriteImportExtensions: "rewrite",
  },
};

/** Compiles the sources that are newer than their modules. */
export function compile() {
  for (const name of sourceNames().filter((file) => file.endsWith(".ts"))) {
    const source = join(SRC, name);
    const target = join(DIST, name.replace(/ts$/, "js"));
    if (changedMs(target) < changedMs(source)) compileFile(source, target);
  }
}

function compileFile(source, target) {
  const { code, map, errors, helpersUsed } = transformSync(source, readFileSync(source, "utf8"), OPTIONS);
  if (errors.length > 0) throw errors[0];
  // The compiler imports its helpers from a package that is not installed.
  const [helper] = Object.keys(helpersUsed);
  if (helper !== undefined)
    throw new Error(`${source} uses syntax that needs the compiler's helper ${helper}`);
  const sources = [relative(dirname(target), source).replaceAll("\\", "/")];
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(`${target}.map`, JSON.stringify({ ...map, sources, sourcesContent: undefined }));
  writeFileSync(target, `${code}//# sourceMappingURL=${basename(target)}.map\n`);
}
