import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../../", import.meta.url));
export const SRC = join(ROOT, "src/");
export const DIST = join(ROOT, "dist/");

/** The last file that a build writes: its time shows whether the build is complete and up to date. */
export const PAGE = join(DIST, "browser", "open.html");

/** The files below `src` that go into a build. */
export const sourceNames = () =>
  readdirSync(SRC, { recursive: true }).filter((name) => /\.(?:ts|js|css|html)$/.test(name));

/** When a file was last written [ms], or 0 if it is missing. */
export const changedMs = (file) => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
