import { spawnSync } from "node:child_process";
import { mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import type { Plugin } from "vitest/config";
import type { TestProject } from "vitest/node";
import { compile } from "../src/build/compile.ts";
import { needsBundles } from "./needs-bundles.ts";
import { findProgram } from "./programs.ts";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const SRC = join(ROOT, "src/");
/** The sources in this folder are not compiled. */
const BUILD = join(SRC, "build/");

const compiledFile = (module: string): string => join(ROOT, "dist", `${module}.js`);

/**
 * Has tests import the build of a source. Node loads it as it does for users; vitest would wrap each import in a getter,
 * which costs a simulation a quarter of its time.
 *
 * @param fileOf the built file of a module, such as "run/run"
 */
export function importBuilt(fileOf = compiledFile): Plugin {
  return {
    name: "import-built",
    enforce: "pre",
    resolveId(wanted, importer) {
      if (importer === undefined || !wanted.startsWith(".")) return;
      const source = resolve(dirname(importer), wanted);
      if (!source.startsWith(SRC) || source.startsWith(BUILD) || !source.endsWith(".ts")) return;
      // Vite names modules with forward slashes on every system.
      return fileOf(source.slice(SRC.length, -".ts".length).replaceAll(sep, "/")).replaceAll(sep, "/");
    },
  };
}

function buildProgram(): void {
  const { status } = spawnSync(process.execPath, [join(BUILD, "build.ts")], { stdio: "inherit" });
  if (status !== 0) throw new Error("the build failed");
}

/** Before the tests: compiles the sources that have changed, and bundles them if one of the chosen tests needs that. */
export default async function build({ vitest }: TestProject): Promise<() => void> {
  if (needsBundles(vitest.state.getPaths())) buildProgram();
  // Vitest has loaded the compiler already, so this is quicker than another process.
  else await compile();
  // The tests' processes inherit this folder, so that their temporary files are removed with it.
  const folder = mkdtempSync(join(realpathSync(tmpdir()), "hb-"));
  for (const name of ["TMPDIR", "TEMP", "TMP"]) process.env[name] = folder;
  // hongbao itself looks for promtool only on the PATH.
  const promtool = findProgram("promtool");
  if (promtool !== undefined) process.env.PATH += delimiter + dirname(promtool);
  return () => rmSync(folder, { recursive: true, force: true });
}
