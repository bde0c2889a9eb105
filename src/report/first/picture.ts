import { cumsum, greatest } from "d3-array";
import { perSecond, shareText } from "../../answer/findings/count-text.ts";
import type { Finding } from "../../answer/findings/finding.ts";
import { harmAtTimeOf } from "../../answer/findings/harm-at-time.ts";
import { type Columns, columnsLike, columnsOf } from "../../answer/first/columns.ts";
import type { FaultGroup } from "../../answer/first/fault-groups.ts";
import { degradedAnswers, missingFeatureText } from "../../answer/first/left-out.ts";
import { peakOf } from "../../answer/first/peak.ts";
import { type Reaction, reactionsOf } from "../../answer/first/reactions.ts";
import { requestNoun } from "../../answer/first/words.ts";
import { judgementOf } from "../../answer/judgement.ts";
import { REPORTED_MIN } from "../../result/loss-windows.ts";
import {
  capitaliseSentence,
  dividedBy,
  minus,
  msg,
  plainText,
  plus,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
} from "../../result/message.ts";
import { approximateCountText, roundedCountText } from "../../result/people-text.ts";
import type { Step } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { coreStepsOf } from "../../result/steps.ts";
import { unansweredForChart, unansweredRequests } from "../../result/unanswered.ts";
import { html, type Markup } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import { sentence } from "../sentence.ts";
import type { View } from "../view.ts";
import { faultRows } from "./fault-rows.ts";
import { CHART_PX, chartLegend, highestRate, type RequestChart, requestChart } from "./request-chart.ts";
import { steps } from "./steps.ts";
import { axis, bars, timeRow } from "./time-row.ts";

/** Maximum number of rows for reactions to overload, and for overloaded parts. */
const [REACTIONS_MAX, FULL_MAX] = [6, 3];
/** Maximum length of the description of another run. */
const DESCRIPTION_MAX = 200;

/** The requests of the picture: of the core ones that suffered, those with most losses. */
function picturedStep(result: View["result"]): Step {
  const { who } = judgementOf(result);
  const core = coreStepsOf(result);
  const shown = who.steps.filter((step) => step === who.step || core.includes(step));
  return greatest(shown, (step) => unansweredRequests(result, step).value) ?? who.step;
}

/** The run in one picture: the harm of each fault, answered and unanswered requests, and what the system did under load. */
export function picture(view: View, findings: readonly Finding[], faults: readonly FaultGroup[]): Markup {
  const { result, clock } = view;
  const { tone } = judgementOf(result);
  const step = picturedStep(result);
  const last = Math.max(0, ...faults.map((fault) => endOfHarm(result, fault)));
  const columns = columnsOf(result, step, last);
  const full = tone === "bad" ? partsFull(findings) : [];
  const reactions = reactionsOf(result, faults, step).filter(({ spans }) =>
    spans.some(({ fromMs }) => fromMs < columns.toMs),
  );
  const own = ownChart(result, step, columns);
  const others = [...besides(result, step, columns), ...beforeChange(view, step, columns)];
  const most = highestRate([own, ...others.map((of) => of.chart)]);
  const words = requestNoun(result, step);
  const heading = [...(faults.length > 0 ? ["broke"] : []), ...(full.length > 0 ? ["was overloaded"] : [])];
  const title =
    others.length === 0
      ? capitaliseSentence(words)
      : [view.before === undefined ? "This run" : "B, after the change"];
  const { rate, usualRate, ...shape } = peakOf(result, step);
  // Without other runs, the title names the requests. The chart shows when they ended, and the label when they began.
  const peak = {
    ...shape,
    text: msg`${shape.isFlat ? "about" : "peak:"} ${perSecond(shape.isFlat ? usualRate : rate)} ${others.length === 0 ? "offered" : words} a second`,
  };
  const barRow = ({ text, spans }: Pick<Reaction, "text" | "spans">, look: string) =>
    timeRow(
      sentence(text, 100),
      html`<svg width="100%" height="6">${bars(columns, spans, look)}</svg>`,
      null,
    );
  return html`<figure class="picture" aria-label="${plainText(words)} answered and lost over time">
${
  heading.length === 0
    ? null
    : html`<div class="part">${timeRow(html`<h2>What ${heading.join(", and what ")}</h2>`, axis(columns, clock), faults.length === 0 ? null : html`<h2>Whom it hurt${reactions.some(({ fault }) => fault !== undefined) ? html`, <span class="did">and what the system did</span>` : null}</h2>`)}${faultRows(result, { faults, findings }, columns, reactions)}${full.map((part) => barRow(part, "full"))}</div>`
}
<div class="part">${timeRow(html`<h2>${sentence(title)}</h2>`, html`${requestChart(own, most, peak)}${others.length === 0 ? axis(columns, clock) : null}`, chartLegend(own))}${faults.length > 0 ? null : lostAlone(own, most)}
${others.map(({ what, description, chart }, i) =>
  timeRow(
    html`<h2><bdi>${what}</bdi></h2>${description === undefined ? null : html`<small><bdi>${shorten(description, DESCRIPTION_MAX)}</bdi></small>`}`,
    html`${requestChart(chart, most)}${i === others.length - 1 ? axis(columns, clock) : null}`,
    chartLegend(chart),
  ),
)}${reactions
  .filter(({ fault }) => fault === undefined)
  .slice(0, REACTIONS_MAX)
  .map((reaction) => barRow(reaction, "did"))}</div></figure>`;
}

/** When a fault is over, and nearly all harm with it. */
function endOfHarm(result: View["result"], fault: FaultGroup): number {
  const ends = (harmAtTimeOf(result, fault)?.over ?? []).map(({ fromMs, windowMs, counts, count }) => {
    const last = cumsum(counts).findIndex((total) => total >= NEARLY_ALL * count);
    return fromMs + (last + 1) * windowMs;
  });
  return Math.max(fault.atMs + 1000, fault.untilMs ?? 0, ...ends);
}

const NEARLY_ALL = 0.98;

/** If unanswered requests are drawn lower than `SEEN_PX`, they are invisible, and get a chart of their own of `ALONE_PX`. */
const [SEEN_PX, ALONE_PX] = [5, 40];
/** If a smaller share of requests was lost, no extra chart shows when. */
const RARE = 0.001;

/** A chart of the lost requests only, if they are too few to be visible in the chart of all requests. */
function lostAlone({ columns, legend }: RequestChart, most: number): Markup | null {
  const { whole, reduced, lost } = columns;
  const worst = Math.max(0, ...lost);
  const isTold =
    legend.some(({ look }) => look === "lost") && sum(lost) >= RARE * (sum(whole) + sum(reduced));
  if (!isTold || (worst / most) * CHART_PX >= SEEN_PX) return null;
  const heights = lost.map((count) => (count / worst) * ALONE_PX);
  return timeRow(
    html`<h2>Only requests without an answer</h2><small>on a larger scale</small>`,
    html`<svg class="sheet" width="100%" height="${ALONE_PX + 8}">${steps(heights, "lost", 4, ALONE_PX, true)}</svg>`,
    null,
  );
}

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);

/** Overloaded parts in order of time, which shows how the overload spread. */
function partsFull(findings: readonly Finding[]): { text: Sentence; spans: readonly Span[] }[] {
  return findings
    .filter((finding) => finding.kind === "moment")
    .flatMap(({ full }) => (full === undefined || full.spans.length === 0 ? [] : [full]))
    .slice(0, FULL_MAX);
}

/** The requests of the page's own run. */
function ownChart(result: View["result"], step: Step, columns: Columns): RequestChart {
  const all = sumAt(result, "totals", step, "answered", "*");
  return {
    columns,
    legend: legendOf(result, step, all, degradedAnswers(result, step), unansweredRequests(result, step)),
  };
}

/** The numbers of full answers, degraded answers and unanswered requests. Numbers that may be chance are left out. */
function legendOf(
  result: View["result"],
  step: Step,
  answered: SourcedNumber,
  reduced: SourcedNumber,
  lost: SourcedNumber,
): RequestChart["legend"] {
  const { k } = result.scale;
  const isReduced = reduced.value > SOME * answered.value;
  const whole = isReduced ? minus(answered, reduced) : answered;
  const share = dividedBy(lost, plus(answered, lost));
  return [
    {
      look: "whole",
      text: msg`${withText(whole, roundedCountText)} ${isReduced ? "whole answers" : "answered"}`,
    },
    ...(isReduced
      ? [
          {
            look: "reduced" as const,
            text: msg`${withText(reduced, roundedCountText)} ${missingFeatureText(result, step)}`,
          },
        ]
      : []),
    ...(lost.value / k < REPORTED_MIN
      ? []
      : [
          {
            look: "lost" as const,
            isBad: share.value >= RARE,
            text:
              share.value >= RARE
                ? msg`${withText(lost, approximateCountText)} unanswered (${shareText(share)})`
                : msg`${withText(lost, approximateCountText)} unanswered`,
          },
        ]),
  ];
}

const SOME = 0.01;

interface OtherRun {
  readonly what: string;
  readonly description?: string | undefined;
  readonly chart: RequestChart;
}

/** Runs of other scenarios (`--beside`) over the same hours, in the same columns. */
function besides(result: View["result"], step: Step, columns: Columns): OtherRun[] {
  return (result.reruns ?? []).flatMap(({ series, what = "", description }, place) => {
    const of = series?.[step];
    if (of === undefined) return [];
    const { answered, degraded = [], unanswered } = of;
    const [all, reduced, lost] = ["answered", "degraded", "unanswered"].map((name) =>
      sumAt(result, "reruns", place, "series", step, name),
    ) as [SourcedNumber, SourcedNumber, SourcedNumber];
    const whole = answered.map((count, w) => count - (degraded[w] ?? 0));
    const chart: RequestChart = {
      columns: columnsLike(columns, result.series.stepWindowMs, {
        whole,
        reduced: degraded,
        lost: unanswered,
      }),
      legend: legendOf(result, step, all, reduced, lost),
    };
    return [{ what, description, chart }];
  });
}

/** The run before a change, in the columns of the run after it. Its figures are plain text, as they are in another result. */
function beforeChange({ before, result }: View, step: Step, columns: Columns): OtherRun[] {
  if (before === undefined) return [];
  const { series: of } = before.result;
  if (of.steps[step] === undefined) return [];
  if (of.fromMs !== result.series.fromMs || of.stepWindowMs !== result.series.stepWindowMs) return [];
  const { full: whole, degraded: reduced } = of.steps[step];
  const own = ownChart(before.result, step, columns);
  const chart: RequestChart = {
    columns: columnsLike(columns, of.stepWindowMs, {
      whole,
      reduced,
      lost: unansweredForChart(before.result, step),
    }),
    legend: own.legend.map(({ text, ...of }) => ({ ...of, text: [{ name: plainText(text) }] })),
  };
  return [{ what: "A, before the change", chart }];
}
