import { shareText } from "../../answer/findings/count-text.ts";
import { timesOf, timeText } from "../../answer/first/at-servers.ts";
import { cameBack, degradedAnswers, missingFeatureText } from "../../answer/first/left-out.ts";
import { requestNoun } from "../../answer/first/words.ts";
import { REPORTED_MIN } from "../../result/loss-windows.ts";
import {
  capitaliseSentence,
  dividedBy,
  type FormattedNumber,
  msg,
  type SourcedNumber,
  sumAt,
  withText,
} from "../../result/message.ts";
import { countText, percentText } from "../../result/number-text.ts";
import type { Result, Step } from "../../result/result.ts";
import { stepsOf } from "../../result/steps.ts";
import { unansweredRequests } from "../../result/unanswered.ts";
import { html, type Markup } from "../markup.ts";
import { sentence } from "../sentence.ts";
import { tableMarkup } from "../table-markup.ts";
import type { View } from "../view.ts";
import { barOf } from "./bars.ts";

const MANY = 0.01;

/** A row for each kind of request, with its share of answers, if there are several kinds. */
export function requests({ result }: View): Markup | null {
  const asked = stepsOf(result).filter((step) => result.totals[step].offered > 0);
  const isTold = asked.some(
    (step) =>
      unansweredRequests(result, step).value / result.scale.k >= REPORTED_MIN ||
      reduced(result, step) !== null ||
      aside(result, step) !== null,
  );
  const hasTimes = asked.some((step) => took(result, step) !== null);
  if (!hasTimes && (asked.length < 2 || !isTold)) return null;
  const shareOf = (step: Step) =>
    dividedBy(unansweredRequests(result, step), sumAt(result, "totals", step, "offered"));
  const hasBars = asked.some((step) => shareOf(step).value >= MANY);
  const rows = asked.map((step) => {
    const lost = unansweredRequests(result, step);
    const share = shareOf(step);
    const isNone = lost.value / result.scale.k < REPORTED_MIN;
    const text =
      isNone && share.value < MANY
        ? msg`${withText(lost, (count) => (count === 0 ? "all" : "nearly all"))} answered`
        : isNone || share.value < MANY
          ? msg`${withText(lost, (count) => countText(count, 2))} unanswered`
          : msg`${shareText(share)} unanswered`;
    const bar = share.value < MANY || isNone ? "" : barOf(share.value, "cost");
    return [
      capitaliseSentence(requestNoun(result, step)),
      ...(hasBars ? [bar] : []),
      html`${sentence(text)}${reduced(result, step)}${aside(result, step)}${took(result, step)}`,
    ];
  });
  return html`<section id="requests" aria-labelledby="requests-title"><h2 id="requests-title">Answers by request type</h2>
${tableMarkup({ caption: "", columns: [], rows, look: hasBars ? "shares counted" : "counted" })}</section>`;
}

/** The median latency at the user, and without the users' network. */
function took(result: Result, step: Step): Markup | null {
  const half = timesOf(result, step, "p50");
  if (half === undefined) return null;
  return html`<small>${sentence(msg`median latency ${timeText(half.user)}, server-side ${timeText(half.servers)}`)}</small>`;
}

/** The share of degraded answers. */
function reduced(result: Result, step: Step): Markup | null {
  const count = degradedAnswers(result, step);
  const share = dividedBy(count, sumAt(result, "totals", step, "offered"));
  if (count.value / result.scale.k < REPORTED_MIN || share.value < MANY) return null;
  return html`<small>${sentence(msg`${withText(share, (part) => percentText(part, 2))} ${missingFeatureText(result, step)}`)}</small>`;
}

/** Numbers of users that were asked to come back later, that did so, and that never saw the packet. */
function aside(result: Result, step: Step): Markup | null {
  const counts = [
    [cameBack(result, step), "were answered when they came back later"],
    [sumAt(result, "totals", step, "refused", "later"), "of them were asked to come back later"],
    [sumAt(result, "totals", step, "unseen"), "more people were never shown the packet"],
  ] as const;
  const some = counts.filter(([count]) => count.value / result.scale.k >= REPORTED_MIN);
  if (some.length === 0) return null;
  return html`${some.map(([count, what]) => html`<small>${sentence(msg`${roundedCount(count)} ${what}`)}</small>`)}`;
}

const roundedCount = (count: SourcedNumber): FormattedNumber => withText(count, (many) => countText(many, 2));
