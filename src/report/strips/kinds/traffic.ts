import { greatest, groups, max, pairs, range, sort, sum } from "d3-array";
import { type Columns, columnsOf } from "../../../findings/first-screen/columns.ts";
import {
  degradedAnswers,
  degradedShare,
  missingFeatureText,
  mostReduced,
} from "../../../findings/first-screen/left-out.ts";
import { peakOf } from "../../../findings/first-screen/peak.ts";
import { countIn, lasting, percent, present } from "../../../findings/form/cells.ts";
import { impactCount, isFew } from "../../../findings/form/impact.ts";
import { judgementOf } from "../../../findings/judgement.ts";
import { rungOffText } from "../../../findings/moments/events.ts";
import { momentsOf } from "../../../findings/moments/moments.ts";
import { kinds } from "../../../findings/run/count-text.ts";
import { REPORTED_SHARE_MIN, windowsWithLosses } from "../../../result/derived/loss-windows.ts";
import { LOSS_SHARES } from "../../../result/derived/losses.ts";
import { unansweredForChart, unansweredRequests } from "../../../result/derived/unanswered.ts";
import type { Result, Step } from "../../../result/result.ts";
import { mergedSpans, type Span } from "../../../result/span.ts";
import { hasPackets, usedSteps } from "../../../result/steps.ts";
import {
  capitaliseSentence,
  constant,
  msg,
  plainText,
  plus,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
} from "../../../result/text/message.ts";
import { intervals, rungSpans } from "../../spans.ts";
import { type Bars, barLanes, highestOf, lengthMs, rateLabel, totalOf, withScale } from "../columns.ts";
import type { Column, Fact, Label, Lane, Strip, Tone } from "../strip.ts";
import { degradationLoad } from "./degradation-load.ts";

const LANE_PX = 84;
/** A thinner area is hardly visible. */
const VISIBLE_PX = 4;
/** Columns are joined until each has this many simulated requests, so that chance hardly shows. */
const SMOOTH_COUNT = 800;
/** Joining stops when this number of columns is left. */
const COLUMNS_MIN = 60;
/** Requests pile up if a smaller share of the offered ones ends. */
const ENDED_MIN = 0.8;
/** Height of the lane that enlarges such losses. */
const LOSSES_PX = 20;
/** Maximum number of bars for rungs, for overloaded parts, and for operators' actions. */
const BARS_MAX = 3;

/** A line above this share of the peak cannot be told from the line of the peak. */
const BELOW_PEAK = 0.85;

type Counts = Pick<Columns, "whole" | "reduced" | "lost"> & { readonly offered?: readonly number[] };

/** Another run of the same hours. */
interface Twin extends Pick<Strip, "title" | "about" | "facts"> {
  readonly counts: readonly Counts[];
  readonly lost: Fact["value"];
  /** Ends each of its facts, so that readers do not take them for facts of this run. */
  readonly where: string;
}

/**
 * The requests of a run by their answers, and those of other runs on the same scale. Their time axis is that of all strips.
 *
 * @param untilMs the axis reaches at least this far
 * @param before the run before a change
 */
export function trafficStrips(
  result: Result,
  untilMs: number,
  before?: Result,
): { axis: Span; traffic: Strip; twins: Strip[] } {
  const steps = shownSteps(result);
  const grid = columnsOf(result, steps[0], untilMs);
  const columnsIn = (counts: readonly Counts[]) => columnsFrom(result, grid, counts);
  const own = columnsIn(countsOf(result, steps));
  const others = [...besides(result, steps), ...beforeChange(result, steps, before)].map((twin) => ({
    ...twin,
    columns: columnsIn(twin.counts),
  }));
  const peak = peakOf(result, ...steps);
  const highest = Math.max(peak.value, highestOf([...own, ...others.flatMap(({ columns }) => columns)]));
  const noun = kinds(result, steps);
  const lacking = missingFeatureText(
    result,
    greatest(steps, (step) => degradedAnswers(result, step).value) ?? steps[0],
  );
  const lane = laneOf(own, highest, lacking);
  const rungs = rungBars(result);
  const isDegraded = rungs.length > 0 || steps.some((step) => degradedAnswers(result, step).value > 0);
  const [figure, ...facts] = factsOf(result, steps, lacking);
  return {
    axis: { fromMs: grid.fromMs, toMs: grid.toMs },
    traffic: {
      kind: "traffic",
      title: isDegraded ? "Degradation" : "Requests",
      about: capitaliseSentence(
        msg`${isDegraded ? "the traffic: " : ""}${noun} a second, by outcome, counted when they end${before ? ". B, after the change" : ""}`,
      ),
      lanes: [
        {
          ...lane,
          levels: [
            { value: peak.value, texts: [msg`peak load: ${peak} a second`, msg`peak: ${peak}/s`] },
            ...degradationLevel(result, steps, peak.value),
          ],
        },
        ...enlargedLosses(own, highest),
        ...barLanes(
          [rungs, overloadBars(result), actionBars(result)].flatMap((bars) => bars.slice(0, BARS_MAX)),
        ),
      ],
      figure,
      facts,
    },
    twins: others.map(({ title, about, facts, columns, lost, where }) => ({
      kind: "beside",
      title,
      about,
      facts,
      lanes: [
        {
          ...laneOf(columns, highest, ["degraded"]),
          levels: [{ value: peak.value, texts: [msg`${peak}/s`] }],
        },
      ],
      figure: {
        value: lost,
        tone: columns.some((one) => one.lost) ? "lost" : "served",
        what: msg`${noun} ended in an error ${where}`,
      },
    })),
  };
}

function degradationLevel(result: Result, steps: readonly Step[], peak: number): NonNullable<Lane["levels"]> {
  const value = degradationLoad(result, steps);
  if (value === undefined || value > BELOW_PEAK * peak) return [];
  const load = rateLabel(constant(Number(value.toPrecision(2))));
  return [{ value, texts: [msg`degrades at ${load}`] }];
}

/**
 * All requests, the most frequent first. The gala's shakes would hide its other requests, so it shows one kind: that which suffered most, or
 * the most frequent one if no impact stands out from chance.
 */
function shownSteps(result: Result): [Step, ...Step[]] {
  const { who } = judgementOf(result);
  const [most = who.step, ...others] = sort(usedSteps(result), (step) => -result.totals[step].offered);
  if (!hasPackets(result)) return [most, ...others];
  const hurt = windowsWithLosses(result).length > 0 ? [who.step, most, ...others] : [];
  return [
    mostReduced(result)?.step ?? greatest(hurt, (step) => unansweredRequests(result, step).value) ?? most,
  ];
}

const countsOf = (result: Result, steps: readonly Step[]): Counts[] =>
  steps.map((step) => {
    const { offered, full, degraded } = result.series.steps[step];
    return { offered, whole: full, reduced: degraded, lost: unansweredForChart(result, step) };
  });

/** A request counts when it ends. Waiting requests fill the gap up to the offered rate, or else a standstill would look like a pause. */
function columnsFrom(
  { series: { stepWindowMs }, scale, clock, incidents = [] }: Result,
  grid: Columns,
  counts: readonly Counts[],
): Column[] {
  const { length } = grid.whole;
  const simulated = (sum([...grid.whole, ...grid.reduced, ...grid.lost]) * grid.columnMs) / 1000 / scale.k;
  const joined = Math.max(
    1,
    Math.floor(Math.min((SMOOTH_COUNT * length) / (simulated || 1), length / COLUMNS_MIN)),
  );
  const windowOf = (ms: number) => Math.floor((ms - grid.fromMs) / stepWindowMs);
  const width = (joined * grid.columnMs) / stepWindowMs;
  const end = windowOf(grid.toMs);
  // A column begins with each fault, so that no loss is drawn before its cause.
  const cuts = [...incidents.map(({ atMs }) => atMs), clock.toMs]
    .map(windowOf)
    .filter((w) => w > 0 && w < end);
  const regular = range(width, end, width).filter((w) => cuts.every((cut) => 2 * Math.abs(cut - w) >= width));
  return pairs(sort(new Set([0, ...cuts, ...regular, end])), (from, to) => {
    const span = { fromMs: grid.fromMs + from * stepWindowMs, toMs: grid.fromMs + to * stepWindowMs };
    const rate = (name: keyof Counts) =>
      (1000 * sum(counts, (one) => sum(one[name]?.slice(from, to) ?? []))) / lengthMs(span);
    const column = { ...span, served: rate("whole"), degraded: rate("reduced"), lost: rate("lost") };
    const ended = totalOf(column);
    const begun = rate("offered");
    return { ...column, waiting: ended < ENDED_MIN * begun ? begun - ended : 0 };
  });
}

/** The longest period in which an area is visible. */
const visibleSpan = (columns: readonly Column[], tone: Tone, highest: number): Span | undefined =>
  greatest(
    mergedSpans(columns.filter((column) => (column[tone] ?? 0) * LANE_PX > VISIBLE_PX * highest)),
    lengthMs,
  );

function laneOf(columns: readonly Column[], highest: number, lacking: Sentence): Lane {
  const label = (tone: Tone, ...texts: Sentence[]): Label | undefined => {
    const span = visibleSpan(columns, tone, highest);
    return span && { ...span, tone, texts };
  };
  const degraded = label("degraded", lacking, ["degraded"]);
  const labels = [
    label("lost", ["errors"]),
    sum(columns, ({ waiting }) => waiting) > highest && label("waiting", ["backlog grows"], ["backlog"]),
    degraded,
    degraded ? label("served", ["complete responses"], ["complete"]) : label("served", ["successful"]),
  ];
  return { heightPx: LANE_PX, max: highest, columns, labels: present(labels) };
}

/** Losses that matter may be too few to be visible among all requests. */
function enlargedLosses(all: readonly Column[], highest: number): Lane[] {
  const columns = all.map(({ fromMs, toMs, lost = 0 }) => ({ fromMs, toMs, lost }));
  const span = visibleSpan(columns, "lost", max(columns, totalOf) ?? 0);
  if (
    span === undefined ||
    visibleSpan(all, "lost", highest) ||
    sum(columns, totalOf) < REPORTED_SHARE_MIN * sum(all, totalOf)
  )
    return [];
  return [
    withScale({
      heightPx: LOSSES_PX,
      columns,
      labels: [{ ...span, tone: "lost", texts: [["errors, magnified"]] }],
    }),
  ];
}

const totalFor = (steps: readonly Step[], countOf: (step: Step) => SourcedNumber) =>
  steps.map(countOf).reduce(plus);

/** The larger impact comes first. */
function factsOf(result: Result, steps: readonly Step[], lacking: Sentence): [Fact, ...Fact[]] {
  const noun = kinds(result, steps);
  const offered = totalFor(steps, (step) => sumAt(result, "totals", step, "offered"));
  const reduced = totalFor(steps, (step) => degradedAnswers(result, step));
  const count = totalFor(steps, (step) => unansweredRequests(result, step));
  const isChance = isFew(result, count) && count.value < LOSS_SHARES.some * offered.value;
  const isImpact = count.value > 0 && !isChance;
  const lost: Fact = {
    value: isChance ? plainText(impactCount(result, count)) : countIn(result, count),
    tone: isImpact ? "lost" : "served",
    isErrorCount: true,
    what: msg`${noun} ended in an error`,
  };
  if (reduced.value <= 0)
    return [
      isImpact
        ? lost
        : {
            value: countIn(result, offered),
            tone: "served",
            what: msg`${noun}, with ${isChance ? impactCount(result, count) : "no"} errors`,
          },
    ];
  const degraded: Fact = {
    value: percent(degradedShare(result, steps)),
    tone: "served",
    what: msg`of ${noun} got a response ${lacking}`,
  };
  return reduced.value > count.value ? [degraded, lost] : [lost, degraded];
}

function rungBars(result: Result): Bars[] {
  return groups(rungSpans(result.timeline, result.clock.endedMs), ({ rung }) => rung).map(([rung, taken]) => {
    const spans = mergedSpans(taken);
    const text = rungOffText(rung, spans.length);
    const total = lasting(constant(sum(spans, lengthMs)), 2);
    return {
      spans,
      tone: "degraded",
      texts: [
        spans.length > 1 ? msg`${text}, ${total} in total` : msg`${text} for ${total}`,
        text,
        msg`“${{ name: rung }}” off`,
      ],
    };
  });
}

/** Overloaded parts in order of time, which shows how the overload spread. */
const overloadBars = (result: Result): Bars[] =>
  judgementOf(result).tone === "bad"
    ? momentsOf(result).flatMap(({ full }) =>
        full?.spans.length ? { spans: full.spans, tone: "context", texts: [full.text] } : [],
      )
    : [];

const actionBars = (result: Result): Bars[] =>
  intervals(result, "action", result.clock.endedMs).map(({ part, text, ...span }) => ({
    spans: [span],
    tone: "context",
    texts: [msg`operator: ${{ name: part }}, ${{ name: text }}`],
  }));

/** Runs of other scenarios (`--beside`). */
function besides(result: Result, shown: readonly Step[]): Twin[] {
  return (result.reruns ?? []).flatMap(({ series = {}, what = "", description = "", missed }, place) => {
    const steps = shown.filter((step) => series[step] !== undefined);
    if (steps.length === 0) return [];
    const where = "in that other system";
    const goals: Fact = {
      value: withText(constant(missed.length), String),
      tone: "served",
      what: [`${missed.length === 1 ? "budget" : "budgets"} missed ${where}`],
    };
    return {
      title: what,
      about: [{ name: description }],
      where,
      counts: steps
        .flatMap((step) => series[step] ?? [])
        .map(({ answered, degraded = [], unanswered }) => ({
          whole: answered.map((count, w) => count - (degraded[w] ?? 0)),
          reduced: degraded,
          lost: unanswered,
        })),
      lost: countIn(
        result,
        totalFor(steps, (step) => sumAt(result, "reruns", place, "series", step, "unanswered")),
      ),
      facts: [goals],
    };
  });
}

/** The figure of the run before a change is plain text, because it is not in this result. */
function beforeChange({ series }: Result, shown: readonly Step[], before: Result | undefined): Twin[] {
  if (before?.series.fromMs !== series.fromMs || before.series.stepWindowMs !== series.stepWindowMs)
    return [];
  const steps = shown.filter((step) => before.series.steps[step] !== undefined);
  if (steps.length === 0) return [];
  const lost = countIn(
    before,
    totalFor(steps, (step) => unansweredRequests(before, step)),
  ).text;
  const counts = countsOf(before, steps);
  return [{ title: "A, before the change", about: [], where: "in A", counts, lost, facts: [] }];
}
