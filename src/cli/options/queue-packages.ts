import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { InputError } from "../input-error.ts";

/**
 * The oldest version of each package that `--queue` works with; later major versions are untested. package.json accepts any version,
 * because npm would otherwise refuse to install hongbao into a project that has another.
 */
const OLDEST = { bullmq: [6, 7], ioredis: [5, 4] } as const;

export const INSTALL_QUEUE_PACKAGES = `npm install ${Object.entries(OLDEST)
  .map(([name, [major]]) => `${name}@${major}`)
  .join(" ")}`;

/** The version of the package that a module would load; undefined if it is in no folder. */
function installedVersion(name: string, importer: string): string | undefined {
  // A package need not export its package.json.
  const folders = createRequire(importer).resolve.paths(name) ?? [];
  const file = folders.map((folder) => join(folder, name, "package.json")).find(existsSync);
  return file && String(JSON.parse(readFileSync(file, "utf8")).version);
}

/** @throws InputError if a package of the queue is installed in a version that hongbao cannot use */
export function checkQueuePackages(importer = import.meta.url): void {
  const wrong = Object.entries(OLDEST).flatMap(([name, [major, minor]]) => {
    const version = installedVersion(name, importer);
    const [itsMajor, itsMinor = 0] = version?.split(".").map(Number) ?? [];
    if (version === undefined || (itsMajor === major && itsMinor >= minor)) return [];
    return `found ${name} ${version}, expected ${major}.${minor} or a later ${major}.x`;
  });
  if (wrong.length > 0)
    throw new InputError(
      `--queue: ${wrong.join("; ")}. Run: ${INSTALL_QUEUE_PACKAGES}. If your project needs its own versions, install hongbao and these packages in another folder`,
    );
}
