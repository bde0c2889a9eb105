import { byId, html, render } from "./dom.ts";

/** The tabs beside the map, by the ids of their contents. */
const TABS = { answer: "Result", survey: "Failures", editor: "File" } as const;
type Tab = keyof typeof TABS;
const IDS = Object.keys(TABS) as Tab[];

export function showTab(shown: Tab): void {
  const buttons = IDS.map(
    (id) =>
      html`<button type="button" id="tab-${id}" aria-controls=${id} aria-pressed=${id === shown} @click=${() => showTab(id)}>${TABS[id]}</button>`,
  );
  render(buttons, byId("tabs"));
  for (const id of IDS) byId(id).classList.toggle("shown", id === shown);
}

/** The tabs lie on top of each other, so they keep their scroll positions. The Tab key brings each to the front. */
export function startTabs(): void {
  for (const id of IDS) byId(id).addEventListener("focusin", () => showTab(id));
  showTab("answer");
}
