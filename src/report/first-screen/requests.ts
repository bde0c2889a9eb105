import { maxIndex } from "d3-array";
import { timesOf, timeText } from "../../findings/first-screen/at-servers.ts";
import { degradedShare } from "../../findings/first-screen/left-out.ts";
import { requestNoun } from "../../findings/first-screen/words.ts";
import { countIn, percent } from "../../findings/form/cells.ts";
import { errorCountsOf, errorRates, errorsIn } from "../../result/derived/error-rate.ts";
import { LOSS_WINDOW_MS } from "../../result/derived/loss-windows.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import { percentText } from "../../result/number-text.ts";
import type { Result, Step } from "../../result/result.ts";
import { usedSteps } from "../../result/steps.ts";
import {
  capitaliseSentence,
  constant,
  minus,
  msg,
  type SourcedNumber,
  sumAt,
  withText,
} from "../../result/text/message.ts";
import { html, type Markup } from "../markup.ts";
import { sentence } from "../sentence.ts";
import { tableMarkup } from "../table-markup.ts";
import type { View } from "../view.ts";

const COLUMNS = ["Type", "Requests", "Degraded", "Errors", "Availability in the worst ten-second window"];

/** A row for each kind of request. */
export function requests({ result }: View): Markup | null {
  const steps = usedSteps(result);
  if (steps.length === 0) return null;
  const rows = steps.map((step) => {
    const offered = sumAt(result, "totals", step, "offered");
    const degraded = degradedShare(result, [step]);
    const lost = unansweredRequests(result, step);
    return [
      capitaliseSentence(requestNoun(result, step)),
      [countIn(result, offered)],
      [degraded.value > 0 ? percent(degraded) : "none"],
      [lost.value > 0 ? countIn(result, lost) : "none"],
      [withText(lost.value > 0 ? worstAvailability(result, step) : constant(1), percentText)],
    ];
  });
  return html`<section id="requests" aria-labelledby="requests-title"><h2 id="requests-title">Requests by type</h2>
${tableMarkup({ caption: "", columns: COLUMNS, rows, style: "answers" })}${steps.map((step) => took(result, step))}</section>`;
}

function worstAvailability(result: Result, step: Step): SourcedNumber {
  const length = Math.max(1, Math.round(LOSS_WINDOW_MS / result.series.stepWindowMs));
  const from = length * maxIndex(errorRates(errorCountsOf(result, step), length));
  return minus(constant(1), errorsIn(result, [step], [from, from + length]).rate);
}

/** The median latency at the user, and without the users' network. */
function took(result: Result, step: Step): Markup | null {
  const half = timesOf(result, step, "p50");
  if (half === undefined) return null;
  const text = msg`${requestNoun(result, step)}: median latency ${timeText(half.user)} for users, ${timeText(half.servers)} server-side`;
  return html`<p class="note">${sentence(capitaliseSentence(text))}</p>`;
}
