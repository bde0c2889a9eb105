// Runs after `tsc`, which writes a declaration for each source. Users need only those that the package's exports reach.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { DIST } from "./files.js";

const TYPES = join(DIST, "types");

/** The module that an import or export names, if its path is relative; without its extension. */
const RELATIVE = /(?:\bfrom |\bimport[ (])"(\.[^"]*)\.[jt]s"/g;

rmSync(TYPES, { recursive: true, force: true });
const reached = new Set(["index", join("kernel/index")]);
for (const module of reached) {
  const text = readFileSync(join(DIST, `${module}.d.ts`), "utf8");
  mkdirSync(join(TYPES, dirname(module)), { recursive: true });
  writeFileSync(join(TYPES, `${module}.d.ts`), text);
  for (const [, path] of text.matchAll(RELATIVE)) reached.add(join(dirname(module), path));
}
