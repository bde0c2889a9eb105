// Writes the package's type declarations to `dist/types`. It checks no types, so that an install from a git address does not wait for that.
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { DIST, SRC } from "./files.ts";

const TSC = join(dirname(createRequire(import.meta.url).resolve("typescript/package.json")), "bin/tsc");
/** The `outDir` of the tsconfig.json in this folder. */
const EMITTED = join(DIST, "declarations");
const TYPES = join(DIST, "types");

/** The module that an import or export names, if its path is relative; without its extension. */
const RELATIVE = /(?:\bfrom |\bimport[ (])"(\.[^"]*)\.[jt]s"/g;

// Each further checker of tsc would infer the schemas' types again.
execFileSync(process.execPath, [TSC, "-p", join(SRC, "build"), "--checkers", "1"], { stdio: "inherit" });

// tsc writes a declaration for each imported source, but users need only those that the exported types reach.
rmSync(TYPES, { recursive: true, force: true });
const reached = new Set(["index", join("kernel/index")]);
for (const module of reached) {
  const text = readFileSync(join(EMITTED, `${module}.d.ts`), "utf8");
  mkdirSync(join(TYPES, dirname(module)), { recursive: true });
  writeFileSync(join(TYPES, `${module}.d.ts`), text);
  for (const [, path = ""] of text.matchAll(RELATIVE)) reached.add(join(dirname(module), path));
}
rmSync(EMITTED, { recursive: true });
