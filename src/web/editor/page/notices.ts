import { byId, html, render, type TemplateResult } from "./dom.ts";

/** A message that stays in sight, with the actions that it offers, by their labels. */
export interface Notice {
  readonly text: string;
  readonly actions?: Readonly<Record<string, () => void>>;
}

export const noticeLine = ({ text, actions = {} }: Notice, topic: string): TemplateResult =>
  html`<p class="row notice" data-topic=${topic}><span>${text}</span>${Object.entries(actions).map(
    ([label, act]) => html`<button type="button" @click=${act}>${label}</button>`,
  )}</p>`;

/** The served file, the browser's storage, or the origin of the shown system. */
type Topic = "file" | "storage" | "system";

/** Shows the newest notice on each topic. A failure to save stays until it is over. */
export class Notices {
  private readonly shown = new Map<Topic, Notice>();

  has(topic: Topic): boolean {
    return this.shown.has(topic);
  }

  show(topic: Topic, notice: Notice | undefined): void {
    if (notice === undefined) this.shown.delete(topic);
    else this.shown.set(topic, notice);
    const lines = [...this.shown].map(([topic, notice]) => {
      const close = topic === "system" ? { Close: () => this.show(topic, undefined) } : {};
      return noticeLine({ ...notice, actions: { ...notice.actions, ...close } }, topic);
    });
    byId("trouble").hidden = lines.length === 0;
    render(lines, byId("trouble"));
  }
}
