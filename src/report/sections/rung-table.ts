import { sort } from "d3-array";
import { countIn } from "../../findings/form/cells.ts";
import { countText } from "../../result/number-text.ts";
import { cellAt, membersAt, memberTable } from "../../result/text/member-table.ts";
import { sumAt } from "../../result/text/message.ts";
import { html, type Markup } from "../markup.ts";
import { tableMarkup } from "../table-markup.ts";
import type { View } from "../view.ts";
import { counted } from "../words.ts";

/** Each rung of the ladders: where and how long it was taken, and the requests that it cost. */
export function rungTable({ result }: View): Markup | null {
  const rungs = sort(membersAt(result, "ladder"), (rung) => -sumAt(result, ...rung, "requests").value);
  if (rungs.length === 0) return null;
  if (result.ladder?.every(({ taken }) => taken === 0)) return html`<p>No feature was turned off.</p>`;
  return tableMarkup({
    ...memberTable(result, rungs, {
      caption: "Durations are sums over all sets or regions.",
      columns: {
        "degradation rule": "rung",
        where: ([, place]) => {
          const { parts = 0, where } = result.ladder?.[Number(place)] ?? {};
          return parts === 0 ? "nowhere" : counted(parts, where === "sets" ? "set" : "region");
        },
        "turned off for": (rung) =>
          sumAt(result, ...rung, "parts").value === 0 ? "–" : cellAt(result, [...rung, "heldMs"]),
        "degraded requests": (rung) => [countIn(result, sumAt(result, ...rung, "requests"), countText)],
      },
    }),
    style: "numbers",
  });
}
