import { html, type Markup } from "../markup.ts";

/** A link that simulates changes with the page's "What if" panel; hidden if the page has none. */
export const tryIt = (overrides: readonly string[]): Markup =>
  html` <a class="try" hidden href="#${overrides.map((one) => encodeURIComponent(one).replace("%3D", "=")).join("&")}">try it</a>`;
