import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { InputError } from "../input-error.ts";

/**
 * The oldest version of each package that `--queue` works with, and the newest major version that was tested. package.json
 * accepts any version, because npm would otherwise refuse to install hongbao into a project that has another.
 */
const VERSIONS = { bullmq: { oldest: [6, 7], newest: 6 }, ioredis: { oldest: [5, 4], newest: 6 } } as const;

export const INSTALL_QUEUE_PACKAGES = `npm install ${Object.entries(VERSIONS)
  .map(([name, { newest }]) => `${name}@${newest}`)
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
  const wrong = Object.entries(VERSIONS).flatMap(([name, { oldest, newest }]) => {
    const [major, minor] = oldest;
    const version = installedVersion(name, importer);
    const [itsMajor = 0, itsMinor = 0] = version?.split(".").map(Number) ?? [];
    const isTooOld = itsMajor < major || (itsMajor === major && itsMinor < minor);
    if (version === undefined || (!isTooOld && itsMajor <= newest)) return [];
    return `found ${name} ${version}, expected ${major}.${minor} to ${newest}.x`;
  });
  if (wrong.length > 0)
    throw new InputError(
      `--queue: ${wrong.join("; ")}. Run: ${INSTALL_QUEUE_PACKAGES}. If your project needs its own versions, install hongbao and these packages in another folder`,
    );
}
