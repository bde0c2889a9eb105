import { ICONS } from "../../../report/map/icons.ts";
import { byId, html, nothing, render } from "./dom.ts";
import type { Addition } from "./panel/additions.ts";

/** Outlines of 14 × 14 px. */
const OUTLINES: Readonly<Record<string, string | undefined>> = {
  cache: "M8.5 1 3 8h3.5l-1 5L11 6H7.5Z",
  replica: "M4.5 4.5h8v8h-8ZM1.5 9.5v-8h8",
  set: "M1.5 1.5h11v11h-11ZM7 1.5v11M1.5 7h11",
  zone: "M2 12.5v-7l5-4 5 4v7ZM5.5 12.5v-4h3v4",
  region: "M1.5 5V1.5H5M9 1.5h3.5V5M12.5 9v3.5H9M5 12.5H1.5V9",
  budgets: "M3 13V1.5h8.5l-2 3 2 3H3",
  system: "M1 4h12M1 10h12M4.5 2v4M9.5 8v4",
  ...ICONS,
};

const BUILT_IN =
  "The gala’s requests are built in. For services and databases, choose another system under New.";

const tool = (kind: string, label: string, hint: string, click: () => void) =>
  html`<button type="button" title=${hint} @click=${click}><svg viewBox="0 0 14 14" aria-hidden="true"><path d=${OUTLINES[kind] ?? ""}></path></svg>${label}</button>`;

/** The bar above the map: parts to add, and the panels that belong to no part. */
export function drawAddBar(
  additions: readonly Addition[],
  add: (addition: Addition) => void,
  open: (id: string) => void,
): void {
  const bar = html`<p><span>Add</span>${additions.map((one) => tool(one.kind, one.label, one.hint, () => add(one)))}</p>
    ${additions.some(({ kind }) => kind === "service") ? nothing : html`<span>${BUILT_IN}</span>`}
    <p>
      ${tool("budgets", "Budgets", "Add, change and remove budgets (SLOs)", () => open("budgets"))}
      ${tool("system", "System", "Name, traffic, clients and regions", () => open("system"))}
    </p>`;
  render(additions.length === 0 ? nothing : bar, byId("add"));
}
