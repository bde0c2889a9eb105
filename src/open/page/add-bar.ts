import { ICONS } from "../../report/map/icons.ts";
import type { NewPart } from "./changes/blueprints.ts";
import { byId, html, render } from "./dom.ts";

const CACHE_ICON = "M8.5 1 3 8h3.500l-1 5L11 6H7.500Z";
const NEW_PARTS: readonly [NewPart | "cache", label: string, hint: string][] = [
  ["users", "Users", "One kind of request, and how many a second"],
  ["service", "Service", "Servers behind a load balancer"],
  ["database", "Database", "Eight cores, and as many connections as PostgreSQL has"],
  ["cache", "Cache", "Answers a part of the calls to a database"],
  ["queue", "Queue", "Work that is done after the answer, such as mails"],
  ["partner", "Partner", "Somebody else's system, such as a payment provider"],
];

export function drawAddBar(add: (kind: NewPart | "cache") => void): void {
  const buttons = NEW_PARTS.map(
    ([kind, label, hint]) =>
      html`<button title=${hint} @click=${() => add(kind)}><svg viewBox="0 0 14 14" aria-hidden="true"><path d=${kind === "cache" ? CACHE_ICON : (ICONS[kind] ?? "")}></path></svg>${label}</button>`,
  );
  render(html`Add ${buttons}`, byId("add"));
}
