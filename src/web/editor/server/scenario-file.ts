import { createHash } from "node:crypto";
import { existsSync, readFileSync, readlinkSync, realpathSync, type Stats, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { formatProblem } from "../../../scenario/problem.ts";
import { DISK } from "../../../scenario/read/disk.ts";
import { parseYaml } from "../../../scenario/text/parse-yaml.ts";
import { whyUnreadable } from "../../../scenario/text/unreadable.ts";
import { type FileText, fileText, writtenLike } from "../file-text.ts";
import { writeKeepingAccess } from "./write-file.ts";

/** A file's state. A page may only replace the state that it has seen, which `tag` names. */
type FileState = { readonly tag: string } & (
  | { readonly kind: "text"; readonly content: FileText }
  | { readonly kind: "gone" | "locked"; readonly why: string }
);

/** Largest file that hongbao reads as a scenario [bytes]. */
export const SIZE_MAX = 1_000_000;
/** Longest chain of symbolic links, as on Linux. */
const LINKS_MAX = 40;

/** The scenario file that a page edits. */
export class ScenarioFile {
  readonly path: string;
  /** How the file was written when it was last read, so that it can be written again after it was deleted. */
  private last: { readonly written: string; readonly stats?: Stats } = { written: "" };

  constructor(path: string) {
    this.path = path;
  }

  read(): FileState {
    try {
      const bytes = readFileSync(this.path);
      const content = fileText(bytes);
      this.last = { written: content.written, stats: statSync(this.path) };
      return { kind: "text", content, tag: createHash("sha256").update(bytes).digest("hex") };
    } catch (error) {
      const isGone = error instanceof Error && "code" in error && error.code === "ENOENT";
      const kind = isGone ? "gone" : "locked";
      return { kind, why: `${basename(this.path)} ${whyUnreadable(error)}`, tag: kind };
    }
  }

  /** @throws an error of the file system, or of a text that is not YAML */
  write(text: string): void {
    const [problem] = parseYaml(text, basename(this.path)).problems;
    if (problem !== undefined) throw new Error(formatProblem(problem));
    writeKeepingAccess(this.path, writtenLike(text, this.last), this.last.stats);
  }
}

/** The file of a name, through symbolic links; or why it cannot be opened. A file that does not exist yet is created by the first edit. */
export function openScenarioFile(name: string): ScenarioFile | string {
  let path = resolve(name);
  for (let links = 0; ; links++) {
    const folder = dirname(path);
    if (!existsSync(folder) || !statSync(folder).isDirectory())
      return `the folder ${links === 0 ? dirname(name) : folder} does not exist`;
    path = join(realpathSync(folder), basename(path));
    const target = linkTarget(path);
    if (target === undefined) break;
    if (links === LINKS_MAX) return "is a circular symbolic link";
    path = target;
  }
  const found = DISK.read(path, SIZE_MAX);
  if ("why" in found && existsSync(path)) return found.why;
  if ("bytes" in found && fileText(found.bytes).text.includes("\0"))
    return "is not a text file, expected a scenario file";
  return new ScenarioFile(path);
}

/** Where a symbolic link points, even if nothing is there yet; undefined for other files. */
function linkTarget(path: string): string | undefined {
  try {
    return resolve(dirname(path), readlinkSync(path));
  } catch {
    return undefined;
  }
}
