import { sha256Hex } from "../../../result/json/sha-256.ts";
import { listText } from "../../../result/text/listed.ts";
import { writtenLike } from "../file-text.ts";
import type { GivenFiles } from "../messages.ts";
import { byId } from "./dom.ts";
import { saveFiles } from "./downloads.ts";
import { keptFiles } from "./kept-files.ts";
import { allKeptWork, keepInTab, keepWork, keptWork, newId, type Work, workOfTab } from "./kept-work.ts";
import { Notices } from "./notices.ts";
import { ServedFile } from "./served-file.ts";
import { type SharedSystem, sharedText } from "./shared-system.ts";
import { emptySystem } from "./starting-systems.ts";
import type { SystemPage } from "./system-page.ts";
import { ownPaths, UnusedFiles } from "./unused-files.ts";

const KEEP_MS = 250;

/** A system that the page shows with a new history. */
export interface NewSystem extends SharedSystem {
  /** The text as its file has it, with its line ends. */
  readonly written?: string;
  readonly isReadOnly?: boolean;
  /** Whether the text exists nowhere else, so that it is kept even without an edit. */
  readonly isEdited?: boolean;
}

type Opened = Pick<Work, "id" | "written" | "source" | "isEdited">;

/** Which system the page shows, and where its text is kept: in the browser, and in the file of `hongbao open FILE`. */
export class Session {
  readonly served: ServedFile | undefined;
  private readonly page: SystemPage;
  private readonly notices = new Notices();
  private readonly unused = new UnusedFiles();
  private opened: Opened = { id: newId(), written: "", isEdited: false };
  /** The files of the shown system that came from the browser's storage. */
  private storedFiles: GivenFiles = {};
  /** The last state that exists outside this tab, too. */
  private safe: { readonly text: string; readonly isUnsaved: boolean } | undefined = {
    text: "",
    isUnsaved: false,
  };
  /** Identifies what the tab's address holds, so that a reload brings the tab's work back, and another link does not. */
  private address = "";
  /** Whether files in use were added or replaced since the system was last stored. */
  private hasNewFiles = false;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(page: SystemPage) {
    this.page = page;
    const meta = document.querySelector<HTMLMetaElement>("meta[name=hongbao-file]");
    this.served = meta === null ? undefined : this.serve(meta);
    const leave = (): boolean => {
      page.finishTyping();
      return this.keep();
    };
    // Phones close tabs without a further event.
    document.addEventListener("visibilitychange", leave);
    addEventListener("beforeunload", (event) => {
      if (!leave() || this.served?.hasEdits) event.preventDefault();
    });
  }

  /** The id of the system that the page shows. */
  get id(): string {
    return this.opened.id;
  }

  /** The served file, unless the page shows another system. */
  get shownFile(): ServedFile | undefined {
    return this.opened.source === this.served?.id ? this.served : undefined;
  }

  /** Opens the served file, or what the tab showed before a reload. Returns false if there is neither. */
  async begin(): Promise<boolean> {
    const { served } = this;
    if (served === undefined) {
      const work = workOfTab(this.address);
      return work !== undefined && this.resume(work);
    }
    await served.begin(emptySystem().text);
    const works = [workOfTab(this.address), ...allKeptWork()].filter((work) => work?.source === served.id);
    const [work] = works;
    if (work?.isUnsaved && !served.isReadOnly) served.resume(work.editor.doc, work.tag);
    this.openServed(served, works);
    if (served.hasEdits) this.page.say("Your unsaved edits are back. Undo removes them.");
    return true;
  }

  /** Opens the system of a link or a saved page, with the changes that were made to it in this browser. */
  openShared(system: SharedSystem): void {
    this.keep();
    const source = sha256Hex(sharedText(system));
    const ofTab = source === this.address ? undefined : workOfTab(source);
    const changed = allKeptWork().find((work) => work.source === source);
    if (ofTab !== undefined) this.resume(ofTab);
    else if (changed === undefined) this.open(system, source);
    else if (this.resume(changed))
      this.notices.show("system", {
        text: "This is the system with your changes.",
        actions: { "Show the original": () => this.open(system, source) },
      });
    this.address = source;
  }

  /** Called when the page has put a link to its system into its own address. */
  linked(shared: string): void {
    this.address = sha256Hex(shared);
  }

  /** Shows another system. Returns false if the user would rather stay with unsaved work. */
  open(
    { text, files, written = text, isReadOnly = false, isEdited = false }: NewSystem,
    source?: string,
  ): boolean {
    const unused = source === undefined ? ownPaths(files) : [];
    if (!this.switchTo({ id: newId(), written, source, isEdited }, { text, files }, unused)) return false;
    this.page.editor.open(text, isReadOnly);
    this.safe = isEdited ? undefined : { text: this.page.editor.text, isUnsaved: false };
    this.useNamedFiles();
    if (isReadOnly)
      this.notices.show("system", {
        text: "This file is not in UTF-8, so it is only shown. To change it, save it as UTF-8 first.",
      });
    return true;
  }

  /** Shows kept work with its history. Returns false if the user would rather stay with unsaved work. */
  resume({ id, written, source, isEdited, isUnsaved, editor, files }: Work): boolean {
    const file = source === this.served?.id ? this.served : undefined;
    // An older version of the served file must not overwrite it.
    const isOlder = file !== undefined && editor.doc !== file.text;
    const opened = { id, written, isEdited, source: isOlder ? undefined : source };
    const system = { text: editor.doc, files: file === undefined || isOlder ? files : file.files };
    if (!this.switchTo(opened, system)) return false;
    this.storedFiles = files;
    this.page.editor.restore(editor);
    const isStored = keptWork(id)?.editor.doc === editor.doc;
    this.safe = isStored || !isEdited ? { text: editor.doc, isUnsaved } : undefined;
    this.useNamedFiles();
    return true;
  }

  /** Adds files to the shown system, or replaces its files at the same paths. */
  addFiles(added: GivenFiles): void {
    const { page, shownFile } = this;
    const paths = ownPaths(added);
    if (shownFile !== undefined) {
      this.notices.show("system", {
        text: `${shownFile.name} reads its files from the disk. Put ${listText(paths)} in its folder.`,
      });
      return;
    }
    page.useFiles(this.unused.withAdded(page.text, page.files, added));
    this.useNamedFiles(paths);
  }

  /** Takes the files into use that the text names, and says which are new. @param chosen paths that the user has just chosen */
  private useNamedFiles(chosen: readonly string[] = []): void {
    const paths = [...new Set([...chosen, ...this.unused.follow(this.page.draft)])];
    if (paths.length === 0) return;
    const used = paths.filter((path) => !this.unused.has(path));
    const unused = paths.find((path) => this.unused.has(path));
    this.hasNewFiles ||= used.length > 0;
    const sentences = [
      used.length > 0 && `“${this.page.name}” now has ${listText(used)}.`,
      unused && `To use ${unused}, open its scenario, or write “file: ${unused}” for traffic or a time.`,
    ];
    this.notices.show("system", { text: sentences.filter(Boolean).join(" ") });
  }

  /** Called after each edit. */
  edited(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.keep(), KEEP_MS);
    this.shownFile?.edit(this.page.editor.text);
  }

  /** Downloads the text as it is, and the files that it needs. */
  saveFile(): void {
    this.page.followText();
    const { name, draft, editor } = this.page;
    const others = saveFiles(name, writtenLike(editor.text, this.opened), draft.neededFiles);
    if (others.length > 0)
      this.notices.show("system", {
        text: `The file needs ${others.join(", ")} in the same folder. If your browser asks, allow several downloads.`,
      });
  }

  /** Stores the shown system in the browser. Returns false if its text exists in this tab alone. */
  keep(): boolean {
    // The stored readings must be those of the stored text.
    this.page.followText();
    this.useNamedFiles();
    clearTimeout(this.timer);
    const { editor, name, files, readings } = this.page;
    const { shownFile: file, safe } = this;
    const { text } = editor;
    if (text === "" && !editor.canUndo) return true;
    // Only its own server can save a file's edits.
    const isUnsaved = file?.hasEdits ?? safe?.isUnsaved ?? false;
    const isChanged = text !== safe?.text || isUnsaved !== safe.isUnsaved || this.hasNewFiles;
    const isEdited = this.opened.isEdited || isChanged;
    const atMs = performance.timeOrigin + performance.now();
    const work = {
      ...this.opened,
      name,
      files: keptFiles(this.unused.usedOf(files), readings, this.storedFiles),
      isEdited,
      isUnsaved,
      atMs,
      editor: editor.saved(),
      tag: file?.tag,
    };
    const id = isChanged ? keepWork(work, safe?.text) : work.id;
    if (id !== undefined) this.safe = { text, isUnsaved };
    this.hasNewFiles &&= id === undefined;
    this.opened = { ...this.opened, isEdited, id: id ?? work.id };
    keepInTab({ ...work, id: this.id }, this.address);
    const isSafe = id !== undefined || file?.hasEdits === false;
    const notice = {
      text: "Your changes are not saved: this browser's storage is full or turned off. Save the file, or delete systems under “Open”.",
      actions: { "Save the file": () => this.saveFile() },
    };
    const isBeingSaved = file !== undefined && !this.notices.has("file");
    this.notices.show("storage", isSafe || isBeingSaved ? undefined : notice);
    return isSafe;
  }

  /** @param unused the files that are stored only when the text names them */
  private switchTo(opened: Opened, { text, files }: SharedSystem, unused: readonly string[] = []): boolean {
    if (
      !this.keep() &&
      !confirm(`This browser could not save your changes to “${this.page.name}”. Discard them?`)
    )
      return false;
    this.opened = opened;
    this.storedFiles = {};
    this.hasNewFiles = false;
    // A served file, a link and a saved page bring their own files.
    const waiting = opened.source === undefined ? this.unused.waitingOf(this.page.files) : {};
    this.unused.begin(unused);
    this.page.begin(this.unused.joined(text, files, waiting));
    const { served } = this;
    const notice = served && {
      text: `This system is saved in the browser, and ${served.name} stays as it is.`,
      actions: { [`Back to ${served.name}`]: () => this.openServed(served) },
    };
    this.notices.show("system", this.shownFile === undefined ? notice : undefined);
    this.showFileName();
    return true;
  }

  private showFileName(): void {
    const file = this.shownFile;
    const isSaving = file !== undefined && !file.isReadOnly && !this.notices.has("file");
    byId("saved").textContent = isSaving ? `Edits are saved to ${file.name}` : "";
  }

  /** The history of edits comes back with its text. */
  private openServed(file: ServedFile, works: readonly (Work | undefined)[] = allKeptWork()): void {
    const work = works.find((one) => one?.source === file.id && one.editor.doc === file.text);
    if (work === undefined || file.isReadOnly) this.open(file, file.id);
    else this.resume(work);
  }

  private serve(meta: HTMLMetaElement): ServedFile {
    const { page } = this;
    const file: ServedFile = new ServedFile(meta, {
      textChanged: (isChosen) => {
        if (this.shownFile === undefined) return;
        if (this.safe?.isUnsaved === false) this.safe = { text: file.text, isUnsaved: false };
        if (file.isReadOnly || page.editor.isReadOnly) this.openServed(file);
        else if (isChosen) page.editor.change(file.text);
        else if (file.text !== page.editor.text) {
          // An undo would delete the other program's edit from the disk.
          page.editor.restart(file.text);
          page.say(`Another program changed ${file.name}. Undo does not go back past that change.`);
        }
      },
      filesChanged: () => this.shownFile && page.useFiles(file.files),
      tell: (notice) => {
        this.notices.show("file", notice);
        this.showFileName();
        this.keep();
      },
    });
    return file;
  }
}
