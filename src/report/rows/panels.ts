import type { Span } from "../../result/span.ts";
import type { View } from "../view.ts";
import { availability } from "./availability.ts";
import { latency } from "./latency.ts";
import { load } from "./load.ts";
import { measurements } from "./measured.ts";
import { oldData } from "./old-data.ts";
import type { Panel } from "./row.ts";

/** The sections with rows on the time axis, in the order of the page. */
export const panelsOf = (view: View, axis: Span): Panel[] =>
  [measurements, availability, latency, load, oldData].flatMap((panelOf) => panelOf(view, axis) ?? []);
