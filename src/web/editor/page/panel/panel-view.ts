import { live } from "lit-html/directives/live.js";
import { InputError } from "../../../../scenario/input-error.ts";
import { byId, html, nothing, render, repeat } from "../dom.ts";
import type { Action, Button, Field } from "../fields/controls.ts";
import type { Panel, Section } from "./panel.ts";

/** What people do in the panel. */
interface PanelActs {
  /** Returns why the action was refused. */
  readonly perform: (action: Action) => string | undefined;
  readonly remove: () => void;
  readonly close: () => void;
  readonly say: (text: string) => void;
}

const NAME = "Name";

/**
 * Draws the panel of the chosen part.
 *
 * A press on a button first enters the text that people have typed, which changes the file. So the panel stands still until the click is
 * over, and the click then uses the same control of the newest panel.
 */
export class PanelView {
  private readonly element = byId("panel");
  private readonly acts: PanelActs;
  private panel: Panel | undefined;
  private isPressed = false;
  private isNew = false;
  /** Text that is not entered yet, and why the last text was refused, each with the key of its field. */
  private typed: { key: string; text: string } | undefined;
  private refused: { key: string; why: string } | undefined;
  private readonly unfolded = new Set<string>();

  constructor(acts: PanelActs) {
    this.acts = acts;
    this.element.addEventListener("mousedown", ({ button, target }) => {
      // An open menu keeps the release of the mouse button to itself.
      this.isPressed = button === 0 && !(target instanceof HTMLSelectElement);
    });
    for (const end of ["mouseup", "dragend"]) addEventListener(end, () => setTimeout(() => this.release()));
    this.element.addEventListener("keydown", ({ key }) => {
      if (key !== "Escape") return;
      if (this.typed === undefined) acts.close();
      this.typed = undefined;
      this.render();
    });
  }

  draw(panel: Panel | undefined): void {
    const isOther = panel?.path.join() !== this.panel?.path.join() || panel?.name !== this.panel?.name;
    if (isOther) [this.typed, this.refused] = [undefined, undefined];
    this.panel = panel;
    this.render();
  }

  /** Enters a typed text, before another part is chosen or the page is left. */
  finishTyping(): void {
    if (this.typed !== undefined) this.element.querySelector<HTMLElement>(":focus")?.blur();
  }

  /** Shows the top of a new panel. @param focus the name, so that people can type another one, or the first button */
  start(focus: "name" | "button" | undefined): void {
    this.isNew = true;
    if (focus === undefined) this.render();
    else this.release();
    if (focus === "name") this.element.querySelector<HTMLInputElement>("h2 input")?.select();
    if (focus === "button") this.element.querySelector<HTMLElement>(".close")?.focus();
  }

  private release(): void {
    this.isPressed = false;
    this.render();
  }

  private render(): void {
    if (this.isPressed) return;
    const { panel } = this;
    this.element.hidden = panel === undefined;
    render(panel === undefined ? nothing : this.panelMarkup(panel), this.element);
    if (this.isNew) this.element.scrollTop = 0;
    this.isNew = false;
  }

  /** Titles have names and numbers in them, so a section whose title is gone is looked for in its place. */
  private newest({ title }: Section, place: number): Section | undefined {
    return this.panel?.sections.find((one) => one.title === title) ?? this.panel?.sections[place];
  }

  private enter(key: string, actionOf: () => Action | undefined): void {
    this.typed = undefined;
    let why: string | undefined;
    try {
      why = this.acts.perform(actionOf() ?? { note: "The panel has changed. Please try again." });
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      why = error.message;
      this.acts.say(why);
    }
    if (why !== undefined) this.refused = { key, why };
    else if (this.refused?.key === key) this.refused = undefined;
    this.render();
  }

  private panelMarkup({ name, kind, rename, remove, sections }: Panel) {
    const enterName = (text: string) => this.enter(NAME, () => this.panel?.rename?.(text));
    const hasGuess = sections.some(({ fields }) => fields?.some(({ isGuess }) => isGuess));
    return html`<header>
        <h2 aria-label=${name}>${rename === undefined ? name : this.input(NAME, { label: NAME, value: name }, enterName)}</h2>
        <span>${kind}</span>
        ${remove && html`<button type="button" @click=${this.acts.remove}>Remove</button>`}
        <button type="button" class="close" aria-label="Close" @click=${this.acts.close}>×</button>
      </header>
      ${this.refusal(NAME)}
      ${repeat(
        sections,
        ({ title }) => title,
        (section, place) => this.sectionMarkup(section, place),
      )}
      ${hasGuess ? html`<p class="guesses"><abbr>≈</abbr> marks a guess. Replace it with your own number.</p>` : nothing}`;
  }

  private sectionMarkup(section: Section, place: number) {
    const { title, style, note, fields = [], buttons = [] } = section;
    const newest = () => this.newest(section, place);
    const content = () =>
      html`${repeat(
        fields,
        ({ label }) => label,
        (field) =>
          this.fieldMarkup(`${title}: ${field.label}`, field, () =>
            newest()?.fields?.find(({ label }) => label === field.label),
          ),
      )}
      ${note === undefined ? nothing : html`<p class="note">${note}</p>`}
      ${buttons.length > 0 ? html`<p class="row">${buttons.map((button, i) => this.buttonMarkup(section, button, () => sameButton(newest(), button, i)))}</p>` : nothing}`;
    if (style !== "folded")
      return html`<div class="group ${style ?? ""}" role="group" aria-label=${title}><h3>${title}</h3>${content()}</div>`;
    const isOpen = this.unfolded.has(title);
    const toggle = ({ target }: Event): void => {
      if ((target as HTMLDetailsElement).open) this.unfolded.add(title);
      else this.unfolded.delete(title);
      this.render();
    };
    return html`<details class="group" ?open=${isOpen} @toggle=${toggle}><summary>${title}</summary>${isOpen ? content() : nothing}</details>`;
  }

  private buttonMarkup(
    { title, style }: Section,
    { label, hint, remove }: Button,
    newest: () => Button | undefined,
  ) {
    // The second click of a double click would add a fault twice, or remove the neighbour that has moved up.
    const once = (actionOf: () => Action | undefined) => (event: MouseEvent) =>
      event.detail < 2 && this.enter(title, actionOf);
    const main = html`<button type="button" title=${hint ?? nothing} aria-label=${style === "break" ? `${title}: ${label}` : nothing} @click=${once(newest)}>${label}</button>`;
    if (remove === undefined) return main;
    return html`<span class="removable">${main}<button type="button" aria-label="Remove ${label}" @click=${once(() => newest()?.remove)}>×</button></span>`;
  }

  private fieldMarkup(key: string, field: Field, newest: () => Field | undefined) {
    const { label, hint = nothing, value, options, otherwise } = field;
    const enter = (text: string) => this.enter(key, () => newest()?.enter(text));
    if (field.isCheckbox)
      return html`<label class="check" title=${hint}><input type="checkbox" .checked=${live(value === "true")} @change=${(event: Event) => enter(String(inputOf(event).checked))}>${label}</label>${this.refusal(key)}`;
    const step = (way: "less" | "more", sign: string) =>
      (field.less ?? field.more) &&
      html`<button type="button" tabindex="-1" aria-label="${label}: ${way}" ?disabled=${field[way] === undefined} @click=${() => enter(newest()?.[way] ?? newest()?.value ?? value)}>${sign}</button>`;
    const control =
      options === undefined
        ? html`<span class="stepper">${step("less", "−")}${this.input(key, field, enter)}${step("more", "+")}</span>`
        : html`<select aria-label=${label} @change=${(event: Event) => enter(inputOf(event).value)}>
            ${options.map((option) => html`<option value=${option} .selected=${live(option === value)}>${option || otherwise}</option>`)}
          </select>`;
    return html`<div class="field" title=${hint}><span>${label}${field.isGuess ? html` <abbr>≈</abbr>` : nothing}</span>${control}</div>${this.refusal(key)}`;
  }

  private input(
    key: string,
    { label, value, otherwise }: Omit<Field, "enter">,
    enter: (text: string) => void,
  ) {
    const type = (event: Event): void => {
      this.typed = { key, text: inputOf(event).value };
    };
    const finish = (): void => {
      if (this.typed?.key === key) enter(this.typed.text.trim());
    };
    return html`<input aria-label=${label} placeholder=${otherwise ?? nothing} spellcheck="false" autocomplete="off"
      .value=${live(this.typed?.key === key ? this.typed.text : value)} @input=${type} @change=${finish} @blur=${finish}>`;
  }

  private refusal(key: string) {
    return this.refused?.key === key ? html`<small role="alert">${this.refused.why}</small>` : nothing;
  }
}

const inputOf = ({ target }: Event) => target as HTMLInputElement;

/** Two faults may have the same label, and a new name changes labels. In both cases the place decides. */
function sameButton(section: Section | undefined, { label }: Button, place: number): Button | undefined {
  const [first, second] = section?.buttons?.filter((one) => one.label === label) ?? [];
  return first === undefined || second !== undefined ? section?.buttons?.[place] : first;
}
