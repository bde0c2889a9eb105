import type { Result } from "../../result/result.ts";
import { escapeControlsIn } from "../safe-text.ts";
import { stripsOf } from "../strips/choose.ts";
import { stripsMarkup } from "../strips/strips-markup.ts";
import { viewOf } from "../view.ts";
import { withGoalStrips } from "./budget-strip.ts";

/** The strips of a run with the curves of its missed goals, for a page that lists their rows elsewhere. It needs `tokens.css` and `strips.css`. */
export function stripsWithCurves(result: Result): string {
  const { recorded, clock } = viewOf(escapeControlsIn(result));
  return stripsMarkup(withGoalStrips(recorded, stripsOf(recorded, { hasLatency: true }), false), clock).text;
}
