import { byId, html, nothing, render, repeat, type TemplateResult } from "./dom.ts";
import { allKeptWork, deleteWork, keptWork, type Work } from "./kept-work.ts";
import { replacement } from "./replacement.ts";
import type { Session } from "./session.ts";
import { emptySystem, type StartingSystem } from "./starting-systems.ts";

/** Number of kept systems above the systems to start from. */
const RECENT = 3;
/** Length of the part of a line that a card shows [characters]. */
const EXCERPT = 40;

/** What people do in the dialog. */
interface StartActs {
  readonly open: (system: StartingSystem) => void;
  readonly openFiles: (files: readonly File[]) => void;
}

/** "new" offers the systems to start from, and "open" all that the browser keeps. */
type Purpose = "new" | "open";

/** The dialog of "New" and "Open". */
export class StartDialog {
  private readonly dialog = byId<HTMLDialogElement>("start");
  private readonly chooser = byId<HTMLInputElement>("chosen-file");
  private readonly session: Session;
  private readonly systems: readonly StartingSystem[];
  private readonly acts: StartActs;

  constructor(session: Session, systems: readonly StartingSystem[], acts: StartActs) {
    this.session = session;
    this.systems = systems;
    this.acts = acts;
    this.chooser.addEventListener("change", () => {
      const files = [...(this.chooser.files ?? [])];
      this.chooser.value = "";
      acts.openFiles(files);
    });
    this.dialog.addEventListener("click", ({ target }) => target === this.dialog && this.close());
  }

  /** @param problem why the page does not show what the user has asked for */
  show(purpose: Purpose, problem?: string): void {
    this.session.keep();
    const kept = allKeptWork();
    const isNew = purpose === "new";
    const empty = emptySystem(kept.map(({ name }) => name));
    render(
      html`<div class="content">
        <header>
          <h2 id="start-title">${isNew ? "What do you want to try?" : "Open a system"}</h2>
          <button type="button" ?hidden=${!isNew} title=${empty.about} @click=${() => this.choose(empty)}>${empty.name}</button>
          <button type="button" id="open-file" title="Choose a scenario together with the files that it needs" @click=${() => this.chooser.click()}>Open a file</button>
          <button type="button" id="close-start" @click=${() => this.close()}>Close</button>
        </header>
        ${problem === undefined ? nothing : html`<p role="alert">${problem}</p>`}
        <p>${isNew ? "Choose a system. Then click one of its components, break it, and see what happens." : "This browser saves each system that you change, until you delete it."}</p>
        ${kept.length === 0 ? nothing : this.keptCards(kept, purpose)}
        ${isNew ? this.examples() : nothing}
      </div>`,
      this.dialog,
    );
    if (!this.dialog.open) this.dialog.showModal();
  }

  get isOpen(): boolean {
    return this.dialog.open;
  }

  close(): void {
    this.dialog.close();
  }

  private keptCards(kept: readonly Work[], purpose: Purpose): TemplateResult {
    const shown = purpose === "new" ? kept.slice(0, RECENT) : kept;
    return html`<h3>Your systems, saved in this browser</h3>
      <div class="cards">${repeat(
        shown,
        ({ id }) => id,
        (work) => this.keptCard(work, purpose, differenceOf(work, kept)),
      )}</div>
      <button type="button" ?hidden=${shown.length === kept.length} @click=${() => this.show("open")}>Show all ${kept.length}</button>`;
  }

  private keptCard(work: Work, purpose: Purpose, difference?: string): TemplateResult {
    const { id, name, atMs } = work;
    const isShown = id === this.session.id;
    const resume = () => {
      this.close();
      if (!isShown) this.session.resume(keptWork(id) ?? work);
    };
    const remove = () => {
      if (!confirm(`Delete “${name}” from this browser? This cannot be undone.`)) return;
      deleteWork(id);
      this.show(purpose);
    };
    return html`<div class="kept">
      <button type="button" data-kept=${id} @click=${resume}><b>${name}</b><span>${isShown ? "open now" : `changed ${dateText(atMs)}`}</span>${difference && html`<span>${difference}</span>`}</button>
      <button type="button" ?hidden=${isShown} aria-label="Delete ${name}" @click=${remove}><span>Delete</span></button>
    </div>`;
  }

  /** The main examples as cards, and all others by name only. */
  private examples(): TemplateResult {
    const card = (system: StartingSystem, index: number) =>
      html`<button type="button" ?autofocus=${index === 0} @click=${() => this.choose(system)}><b>${system.name}</b><span>${system.about}</span><i aria-hidden="true">Open →</i></button>`;
    const item = (system: StartingSystem) =>
      html`<li><button type="button" title=${system.about} @click=${() => this.choose(system)}>${system.name}</button></li>`;
    const featured = this.systems.filter(({ group }) => group === undefined);
    const others = this.systems.filter(({ group }) => group !== undefined);
    const lists = [...Map.groupBy(others, ({ group }) => group)].map(
      ([group, own]) => html`<div><h3>${group}</h3><ul>${own.map(item)}</ul></div>`,
    );
    return html`<div class="featured">${featured.map(card)}</div><div class="examples">${lists}</div>`;
  }

  private choose(system: StartingSystem): void {
    this.close();
    this.acts.open(system);
  }
}

/** The first line that tells a system from others with its name. */
function differenceOf(work: Work, kept: readonly Work[]): string | undefined {
  const others = kept
    .filter(({ id, name }) => id !== work.id && name === work.name)
    .map(({ editor }) => editor.doc.split("\n"));
  if (others.length === 0) return undefined;
  const lines = work.editor.doc.split("\n");
  const at = lines.findIndex((line, i) => others.every((other) => other[i] !== line));
  const line = lines[at];
  if (line === undefined) return `${lines.length} lines`;
  // A long line is shown from a little before its difference.
  const column = Math.max(...others.map((other) => replacement(other[at] ?? "", line).changes.from));
  const from = Math.max(0, column - EXCERPT / 2);
  return `line ${at + 1}: ${from > 0 ? "…" : ""}${line.slice(from, from + EXCERPT).trim()}`;
}

/** "2026-11-27 20:15", in the time zone of the browser. */
function dateText(ms: number): string {
  const date = new Date(ms);
  const two = (number: number) => String(number).padStart(2, "0");
  return `${date.getFullYear()}-${two(date.getMonth() + 1)}-${two(date.getDate())} ${two(date.getHours())}:${two(date.getMinutes())}`;
}
