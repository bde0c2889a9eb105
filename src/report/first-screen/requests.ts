import { least } from "d3-array";
import { timesOf, timeText } from "../../findings/first-screen/at-servers.ts";
import { requestNoun } from "../../findings/first-screen/words.ts";
import { countIn, percent } from "../../findings/form/cells.ts";
import { REPORTED_MIN, windowsOf } from "../../result/derived/loss-windows.ts";
import { lostIn, unansweredRequests } from "../../result/derived/unanswered.ts";
import { percentText } from "../../result/number-text.ts";
import type { Result, Step } from "../../result/result.ts";
import { usedSteps } from "../../result/steps.ts";
import {
  capitaliseSentence,
  constant,
  dividedBy,
  minus,
  msg,
  plus,
  type Sentence,
  sumAt,
  withText,
} from "../../result/text/message.ts";
import { html, type Markup } from "../markup.ts";
import { sentence } from "../sentence.ts";
import { tableMarkup } from "../table-markup.ts";
import type { View } from "../view.ts";

const COLUMNS = ["Type", "Requests", "Degraded", "Errors", "Availability in the worst ten seconds"];

/** A row for each kind of request. */
export function requests({ result }: View): Markup | null {
  const steps = usedSteps(result);
  if (steps.length === 0) return null;
  const rows = steps.map((step) => {
    const offered = sumAt(result, "totals", step, "offered");
    const degraded = sumAt(result, "totals", step, "answered", "degraded");
    const lost = unansweredRequests(result, step);
    return [
      capitaliseSentence(requestNoun(result, step)),
      [countIn(result, offered)],
      [degraded.value > 0 ? percent(dividedBy(degraded, offered)) : "none"],
      [lost.value > 0 ? countIn(result, lost) : "none"],
      lost.value > 0 ? worstShare(result, step) : [percent(constant(1))],
    ];
  });
  return html`<section id="requests" aria-labelledby="requests-title"><h2 id="requests-title">Requests by type</h2>
${tableMarkup({ caption: "", columns: COLUMNS, rows, style: "answers" })}${steps.map((step) => took(result, step))}</section>`;
}

/** Windows with few requests are left out, and so is the time after the traffic, in which only the slowest requests end. */
function worstShare(result: Result, step: Step): Sentence {
  const shares = windowsOf(result, [step]).flatMap(({ atMs, span }) => {
    const count = (name: string) => sumAt(result, "series", "steps", step, name, span);
    // As in budgets, requests count when they began. Older results know only when they ended.
    const isByStart = result.series.unanswered?.[step] !== undefined;
    const errors = isByStart ? sumAt(result, "series", "unanswered", step, span) : lostIn(result, step, span);
    const all = isByStart ? count("offered") : plus(plus(count("full"), count("degraded")), errors);
    return atMs < result.clock.toMs && all.value >= REPORTED_MIN * result.scale.k
      ? dividedBy(minus(all, errors), all)
      : [];
  });
  const worst = least(shares, ({ value }) => value);
  return [worst === undefined || worst.value === 1 ? "no data" : withText(worst, percentText)];
}

/** The median latency at the user, and without the users' network. */
function took(result: Result, step: Step): Markup | null {
  const half = timesOf(result, step, "p50");
  if (half === undefined) return null;
  const text = msg`${requestNoun(result, step)}: median latency ${timeText(half.user)} for users, ${timeText(half.servers)} server-side`;
  return html`<p class="note">${sentence(capitaliseSentence(text))}</p>`;
}
