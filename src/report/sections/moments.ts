import { timelineOf } from "../../findings/form/timeline.ts";
import { brokeFirst } from "../../findings/moments/broke-first.ts";
import { momentsOf } from "../../findings/moments/moments.ts";
import { lostAtWorst, worstMinute } from "../../findings/worst-minute.ts";
import { msg, type Sentence, withTimeText } from "../../result/text/message.ts";
import { html, type Markup } from "../markup.ts";
import { sentence } from "../sentence.ts";
import type { View } from "../view.ts";

/** After this number of events, only the main ones are listed. timeline.csv has all. */
const LINKS_MAX = 20;

/**
 * The events of the run, with a mark at the part that broke first. A click on an event moves the map to its time, and
 * makes an address that other readers can open.
 */
export function moments(view: View): Markup | null {
  const timeline = timelineOf(view.result);
  if (timeline.length === 0) return null;
  const all = momentsOf(view.result);
  const first = brokeFirst(view.result, all);
  // The first event may have had no impact.
  const isEarliest = all.length > 1 && first === all.find(({ role }) => role === "fault" || role === "broke");
  const marked =
    isEarliest &&
    timeline.find(
      ({ event, atMs, part }) => event === first?.event && atMs === first.atMs && part === first.part,
    );
  const events = timeline.filter(({ at }) => at !== undefined);
  const links = events.flatMap((entry, i) => {
    const { atMs, at, label, text, isDetail } = entry;
    if (at === undefined || (isDetail && i >= LINKS_MAX)) return [];
    const next = events[i + 1];
    const effects = timeline.slice(timeline.indexOf(entry) + 1, next && timeline.indexOf(next));
    return html`<li><a href="#at=${at.text}" data-at="${Math.round(atMs)}"><time>${sentence([at])}</time></a><span><b><bdi>${label}</bdi></b> ${sentence(text, 200)}${entry === marked ? html` <b class="mark">failed first</b>` : null}${effects.map((effect) => html`<small><b>${effect.label}</b> ${sentence(effect.text, 200)}</small>`)}</span></li>`;
  });
  const more =
    links.length === events.length
      ? null
      : html`<p class="note">All events are in <code>timeline.csv</code>.</p>`;
  return html`<p class="lead">${sentence(worst(view))}</p><ol class="chain">${links}</ol>${more}`;
}

/** "In the worst minute, 22:31:20 to 22:32:20, 1 in 28 grab requests was refused or failed." */
function worst({ result }: View): Sentence {
  const minute = worstMinute(result);
  if (minute === undefined) return [];
  return msg`In the worst minute, ${withTimeText(result, minute.at)} to ${withTimeText(result, minute.until)}, ${lostAtWorst(minute)}.`;
}
