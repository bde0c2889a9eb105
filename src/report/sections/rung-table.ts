import { sort } from "d3-array";
import { countIn } from "../../findings/form/cells.ts";
import { countText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import { cellAt, membersAt, memberTable } from "../../result/text/member-table.ts";
import { sumAt } from "../../result/text/message.ts";
import { html, type Markup } from "../markup.ts";
import { rungSpans } from "../spans.ts";
import { tableMarkup } from "../table-markup.ts";
import type { View } from "../view.ts";
import { counted } from "../words.ts";

/** Each rung of the ladders: where and how long it was taken, and the requests that it cost. */
export function rungTable({ result }: View): Markup | null {
  const countOf = ([, place]: readonly unknown[], name: "requests" | "parts") =>
    sumAt(result, "ladder", Number(place), name);
  const rungs = sort(membersAt(result, "ladder"), (rung) => -countOf(rung, "requests").value);
  if (rungs.length === 0) return null;
  if (result.ladder?.every(({ taken }) => taken === 0)) return html`<p>No feature was turned off.</p>`;
  return tableMarkup({
    ...memberTable(result, rungs, {
      caption: "Durations are sums over all sets or regions.",
      columns: {
        "degradation rule": "rung",
        where: ([, place]) => placesText(result, Number(place)),
        "turned off for": (rung) =>
          countOf(rung, "parts").value === 0 ? "–" : cellAt(result, [...rung, "heldMs"]),
        "degraded requests": (rung) => [countIn(result, countOf(rung, "requests"), countText)],
      },
    }),
    style: "numbers",
  });
}

/** "6 sets", "2 regions". A rule for a service acts in each set if the service runs in sets, which only the timeline shows. */
function placesText({ ladder, timeline, topology, clock }: Result, place: number): string {
  const { parts = 0, where, rung } = ladder?.[place] ?? {};
  const isSet = (part: string) => topology.nodes.some(({ id, kind }) => kind === "set" && id === part);
  const isInSets =
    where === "services"
      ? rungSpans(timeline, clock.endedMs).some((span) => span.rung === rung && isSet(span.part))
      : where === "sets";
  return parts === 0 ? "nowhere" : counted(parts, isInSets ? "set" : "region");
}
