import type { Result } from "../../result/result.ts";
import { escapeControlsIn } from "../safe-text.ts";
import { viewOf } from "../view.ts";
import { stripsOf } from "./choose.ts";
import { stripsMarkup } from "./strips-markup.ts";

/** The strips of a report and the latency, as HTML for another page. That page needs `tokens.css` and `strips.css`. */
export function runStrips(result: Result): string {
  const { recorded, clock } = viewOf(escapeControlsIn(result));
  return stripsMarkup(stripsOf(recorded, { hasLatency: true }), clock).text;
}
