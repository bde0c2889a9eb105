import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** The module that an import or export names, if its path is relative; without its extension. */
const RELATIVE = /(?:\bfrom |\bimport[ (])"(\.[^"]*)\.[jt]s"/g;

/**
 * Copies the declarations that some modules reach. The compiler writes one for each source, but users need only those of the exports.
 *
 * @param modules paths below the compiler's folder, without an extension
 */
export function copyDeclarations(modules, from, to) {
  rmSync(to, { recursive: true, force: true });
  const reached = new Set(modules.map((module) => join(module)));
  for (const module of reached) {
    const text = readFileSync(join(from, `${module}.d.ts`), "utf8");
    mkdirSync(join(to, dirname(module)), { recursive: true });
    writeFileSync(join(to, `${module}.d.ts`), text);
    for (const [, path] of text.matchAll(RELATIVE)) reached.add(join(dirname(module), path));
  }
}
