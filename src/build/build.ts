// Builds the program, without checking types, unless the build is up to date.
import { existsSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { compile } from "./compile.ts";
import { DIST, filesIn, hashOf, MANIFESTS, STAMP, textOf } from "./files.ts";

await compile();
export const hasNewBundles = await updateBundles();

/** @returns whether the bundles were outdated */
async function updateBundles(): Promise<boolean> {
  // Examples are no input, although the editor's page contains some: users edit them, and each release changes package.json anyway.
  const inputs = hashOf([...MANIFESTS, ...filesIn("src", /\.(?:ts|js|css|html)$/)]);
  if (textOf(STAMP) === inputs && existsSync(join(DIST, "browser"))) return false;
  rmSync(STAMP, { force: true });
  // The bundler is slow to load, and an up-to-date build does not need it.
  const { bundle } = await import("./bundle.ts");
  await bundle();
  writeFileSync(STAMP, inputs);
  return true;
}
