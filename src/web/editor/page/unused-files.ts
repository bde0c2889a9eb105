import { basename } from "pathe";
import { GIVEN_GALLERY, type GivenFiles } from "../messages.ts";
import type { Draft } from "./draft.ts";
import { mentionedPaths, namedPaths, placeOf } from "./named-files.ts";

/** The paths of files that did not come with hongbao. */
export const ownPaths = (files: GivenFiles): string[] =>
  Object.keys(files).filter((path) => !path.startsWith(`${GIVEN_GALLERY}/`));

const filtered = (files: GivenFiles, isWanted: (path: string) => boolean): GivenFiles =>
  Object.fromEntries(Object.entries(files).filter(([path]) => isWanted(path)));

/**
 * The files of the shown system that its text has never named. They may be anything, so they are never stored.
 * A file that was named once stays in use, because a typo or an undo must not lose it.
 */
export class UnusedFiles {
  /** A file that was chosen without a scenario waits for one. */
  private readonly paths = new Map<string, "waits" | "stays">();

  has(path: string): boolean {
    return this.paths.has(path);
  }

  usedOf(files: GivenFiles): GivenFiles {
    return filtered(files, (path) => !this.has(path));
  }

  waitingOf(files: GivenFiles): GivenFiles {
    return filtered(files, (path) => this.paths.get(path) === "waits");
  }

  /** Forgets the system before. */
  begin(unused: readonly string[]): void {
    this.paths.clear();
    for (const path of unused) this.paths.set(path, "stays");
  }

  /** The files of a system, and further files at the paths where its text looks for them. These replace no file. */
  joined(text: string, files: GivenFiles, waiting: GivenFiles): GivenFiles {
    const byName = new Map(Object.entries(waiting).map(([path, file]) => [basename(path), file]));
    const named = namedPaths(text, (path) => files[path] ?? byName.get(basename(path)));
    const all = { ...files };
    for (const [name, file] of byName) {
      const path = placeOf(name, named);
      if (Object.hasOwn(files, path)) continue;
      all[path] = file;
      this.paths.set(path, "waits");
    }
    return all;
  }

  /** The files of a system after a choice of further files. */
  withAdded(text: string, files: GivenFiles, added: GivenFiles): GivenFiles {
    const waiting = this.waitingOf(files);
    const others = filtered(files, (path) => !(path in waiting));
    for (const path of ownPaths(added)) if (this.has(path) || !(path in files)) this.paths.set(path, "waits");
    return this.joined(text, { ...others, ...added }, waiting);
  }

  /** Takes the files into use that a draft names. Returns those that have waited. */
  follow(draft: Draft): string[] {
    if (this.paths.size === 0) return [];
    const mentioned = draft.problems.length === 0 ? [] : mentionedPaths(draft.text, draft.files);
    const named = [...Object.keys(draft.neededFiles), ...mentioned];
    const waited = [...new Set(named)].filter((path) => this.paths.get(path) === "waits");
    for (const path of named) this.paths.delete(path);
    return waited;
  }
}
