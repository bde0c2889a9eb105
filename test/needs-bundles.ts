import { existsSync, readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const TESTS = fileURLToPath(new URL(".", import.meta.url));

const PATH_IN_DIST = /["'`/]dist["'`/]/;

/** The path of a relative import, or of a worker thread's file. */
const RELATIVE_MODULE = /"(\.\.?\/[^"]*)\.[jt]s"/g;
const TYPE_IMPORT = /^(?:import|export) type [^;]*;/gm;

/** Whether these test files, or any module that they import, may use a bundle. Other tests need only the compiled modules. */
export function needsBundles(testFiles: readonly string[]): boolean {
  const reached = new Set(testFiles.map((file) => resolve(file)));
  for (const file of reached) {
    const code = readFileSync(file, "utf8").replace(TYPE_IMPORT, "");
    // A process that a test starts may be the command line, or npm.
    const startsProcess = file.startsWith(TESTS) && code.includes('"node:child_process"');
    if (startsProcess || PATH_IN_DIST.test(code)) return true;
    for (const [, path] of code.matchAll(RELATIVE_MODULE)) {
      const module = [".ts", ".js"].map((type) => resolve(dirname(file), path + type)).find(existsSync);
      if (module !== undefined) reached.add(module);
    }
  }
  return false;
}
