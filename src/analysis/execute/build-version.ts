import { hash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { engineVersion } from "../../result/engine-version.ts";
import { inPackage } from "../../result/in-package.ts";

/**
 * The version of hongbao with a hash of its code: "0.1.0+5bc1aa90cf2e". Stored runs contain it, because changed code can give other
 * results before the version number changes.
 */
export function buildVersion(bundle = fileURLToPath(inPackage("dist/bundle"))): string {
  const files = readdirSync(bundle).filter((name) => name.endsWith(".js"));
  // The hash ignores file names, because systems sort them differently.
  const digests = files.map((name) => hash("sha256", readFileSync(join(bundle, name)))).sort();
  return `${engineVersion()}+${hash("sha256", digests.join()).slice(0, 12)}`;
}
