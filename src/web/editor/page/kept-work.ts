import type { GivenFiles } from "../messages.ts";
import type { SavedText } from "./editor.ts";

/** A system that the browser keeps until its user deletes it. Earlier releases have stored this form, so new members are optional. */
export interface Work {
  readonly id: string;
  readonly name: string;
  /** The file as it was opened, with its line ends. */
  readonly written: string;
  readonly editor: SavedText;
  /** Identifies the served file, link or saved page that the system came from. */
  readonly source?: string | undefined;
  readonly isEdited: boolean;
  /** The files that the system extends or measures. */
  readonly files: GivenFiles;
  /** Whether the served file lacks the last edits. */
  readonly isUnsaved: boolean;
  /** The tag of the served file that the text is based on. */
  readonly tag?: string | undefined;
  /** When it was last changed [ms since 1970]. */
  readonly atMs: number;
}

const PREFIX = "hongbao-system-";
const TAB = "hongbao-tab";

/** Browsers may forbid storage, or run out of it. */
function attempt<Value>(act: () => Value): Value | undefined {
  try {
    return act();
  } catch {
    return undefined;
  }
}

const read = (storage: () => Storage, key: string): (Work & { readonly address?: string }) | undefined =>
  attempt(() => {
    const work = JSON.parse(storage().getItem(key) ?? "") as Work;
    return typeof work.editor.doc === "string" ? work : undefined;
  });

export const keptWork = (id: string): Work | undefined => read(() => localStorage, PREFIX + id);

/** Edited systems of all tabs, the newest first. */
export const allKeptWork = (): Work[] =>
  (attempt(() => Object.keys(localStorage)) ?? [])
    .filter((key) => key.startsWith(PREFIX))
    .flatMap((key) => read(() => localStorage, key) ?? [])
    .sort((a, b) => b.atMs - a.atMs);

/**
 * Stores work. If another tab has changed the same system meanwhile, both versions stay.
 *
 * @param basedOn the text that this tab has last read or stored
 * @returns the id of the stored work; undefined if the browser refuses it
 */
export function keepWork(work: Work, basedOn: string | undefined): string | undefined {
  const stored = keptWork(work.id);
  const isReplaceable =
    stored === undefined ||
    [basedOn, work.editor.doc].includes(stored.editor.doc) ||
    // Tabs on one file have seen each other's saved edits.
    (work.tag !== undefined && stored.tag !== undefined && !stored.isUnsaved);
  const id = isReplaceable ? work.id : newId();
  return attempt(() => {
    localStorage.setItem(PREFIX + id, JSON.stringify({ ...work, id }));
    return id;
  });
}

export const deleteWork = (id: string): void => localStorage.removeItem(PREFIX + id);

/** The work that this tab showed before a reload, if its address still holds the same. */
export function workOfTab(address: string): Work | undefined {
  const work = read(() => sessionStorage, TAB);
  return work?.address === address ? work : undefined;
}

export function keepInTab(work: Work, address: string): void {
  attempt(() => sessionStorage.setItem(TAB, JSON.stringify({ ...work, address })));
}

/** An id that no other page has. */
export const newId = (): string => crypto.getRandomValues(new Uint32Array(3)).join("-");
