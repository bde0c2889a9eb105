import type { FaultGroup } from "../../findings/first-screen/fault-groups.ts";
import { html, type Markup } from "../markup.ts";

/** The numbers of some faults on the page: each is the fault's position among `all`. */
export const badges = (all: readonly FaultGroup[], some: readonly FaultGroup[]): Markup =>
  html`${some.map((fault) => html`<b class="badge">${all.indexOf(fault) + 1}</b> `)}`;
