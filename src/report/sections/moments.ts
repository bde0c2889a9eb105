import { momentsOf } from "../../answer/findings/findings.ts";
import { brokeFirst } from "../../answer/findings/moments/broke-first.ts";
import { lostAtWorst, worstMinute } from "../../answer/worst-minute.ts";
import { msg, type Sentence, withTimeText } from "../../result/message.ts";
import { html, type Markup } from "../markup.ts";
import { sentence } from "../sentence.ts";
import type { View } from "../view.ts";

/** Maximum number of events before the end. The table of events has all. */
const LINKS_MAX = 9;

/**
 * The events of the run, with a mark at the part that broke first. A click on an event moves the map and all charts to its time, and
 * makes an address that other readers can open.
 */
export function moments(view: View): Markup | null {
  const all = momentsOf(view.result);
  if (all.length === 0) return null;
  const ends = all.filter(({ role }) => role === "end" || role === "open");
  const causes = all.filter((moment) => !ends.includes(moment));
  const first = brokeFirst(view.result, all);
  // The first event may have done no harm.
  const isEarliest = first === all.find(({ role }) => role === "fault" || role === "broke");
  const kept = new Set([...causes.slice(0, LINKS_MAX), ...(first === undefined ? [] : [first]), ...ends]);
  const links = all
    .filter((moment) => kept.has(moment))
    .map((moment) => {
      const { atMs, at, text, detail } = moment;
      const sign =
        moment === first && isEarliest && all.length > 1 ? html` <b class="mark">broke first</b>` : null;
      return html`<li><a href="#at=${at.text}" data-at="${Math.round(atMs)}"><time>${sentence([at])}</time></a><span>${sentence(text)}${sign}${detail.length === 0 ? null : html`<small>${sentence(detail, 200)}</small>`}</span></li>`;
    });
  const more =
    causes.length <= LINKS_MAX
      ? null
      : html`<p class="note">More in <a href="#events">the list of events</a>.</p>`;
  return html`<p class="lead">${sentence(worst(view))}</p><ol class="chain">${links}</ol>${more}`;
}

/** "In the worst minute, 22:31:20 to 22:32:20, 1 in 28 grab requests was refused or failed." */
function worst({ result }: View): Sentence {
  const minute = worstMinute(result);
  if (minute === undefined) return [];
  return msg`In the worst minute, ${withTimeText(result, minute.at)} to ${withTimeText(result, minute.until)}, ${lostAtWorst(minute)}.`;
}
