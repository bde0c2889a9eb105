import { extent, greatest } from "d3-array";
import type { FaultGroup } from "../../findings/first-screen/fault-groups.ts";
import { goalsWithMiss, missRows } from "../../findings/form/miss-rows.ts";
import { traitsOf } from "../../result/figures/budget-figures.ts";
import type { Goal, Result } from "../../result/result.ts";
import { MISS_LABELS, type MissCurve } from "../../result/schema/miss.ts";
import type { Span } from "../../result/span.ts";
import { figureText, limitText, roughFigureText, sliceText } from "../../result/text/figure-text.ts";
import type { Sentence } from "../../result/text/message.ts";
import type { RunStrips } from "../strips/choose.ts";
import type { Column, Fact, Lane, Strip } from "../strips/strip.ts";
import { withNbsp } from "../words.ts";

/** Maximum number of missed goals that a page draws. */
export const DRAWN_MAX = 6;
const LANE_PX = 56;
/** Room below the lowest value of a curve that hangs from its limit, as a share of its range. */
const FOOT = 0.15;

const words = (text: string): Sentence => [{ name: withNbsp(text) }];

interface Shown {
  /** The figure beside the curve, and what follows its limit. Default: the run's own. */
  readonly estimate?: string;
  /** Replaces the limit after the figure. */
  readonly follows?: string;
  readonly about?: string;
  readonly remark?: string | undefined;
  readonly hasRows?: boolean;
}

/** A missed goal: its figure over time against its limit, and its rows, which `missed.css` puts below the chart. */
export function goalStrip(result: Result, goal: Goal, run: RunStrips, shown: Shown = {}): Strip {
  const { id, text, value, unit, max, min, miss } = goal;
  const { estimate = figureText(value ?? 0, unit, max, min), about = text, remark, hasRows = true } = shown;
  const numbered = (fault: FaultGroup | undefined) =>
    run.faults.filter(({ places }) => places.includes(fault?.places[0] ?? -1));
  const facts = (hasRows ? missRows(result, goal) : []).map(
    ({ kind, what, detail, fault }, i, rows): Fact => ({
      value: kind === rows[i - 1]?.kind ? "" : MISS_LABELS[kind],
      tone: "context",
      what: [...words(what), " ", ...words(detail && `(${detail})`)],
      faults: numbered(fault),
    }),
  );
  const needs = words(shown.follows ?? `but it must be ${limitText(max, min, unit)}`);
  return {
    kind: "goal",
    title: `Budget “${id}”`,
    about: words(about),
    lanes: miss?.curve === undefined ? [] : [laneOf(miss.curve, run.axis, goal.figure)],
    figure: {
      value: withNbsp(estimate),
      tone: "lost",
      what: remark ? [...needs, " ", ...words(remark)] : needs,
    },
    facts,
  };
}

/** A run's strips, followed by those of its missed goals. */
export function withGoalStrips(result: Result, run: RunStrips, hasRows = true): RunStrips {
  const goals = goalsWithMiss(result).filter(({ miss }) => hasRows || miss?.curve !== undefined);
  const strips = goals.slice(0, DRAWN_MAX).map((goal) => goalStrip(result, goal, run, { hasRows }));
  return { ...run, strips: [...run.strips, ...strips] };
}

/** Red is the distance from the limit: above it for a figure that should be low, and hanging from it for one that should be high. */
function laneOf(
  { values, fromMs, windowMs, limit, better, unit, standIn }: MissCurve,
  axis: Span,
  metric = "",
): Lane {
  const levels = values
    .flatMap((value, w) =>
      value === null ? [] : { fromMs: fromMs + w * windowMs, toMs: fromMs + (w + 1) * windowMs, value },
    )
    .filter((level) => level.fromMs < axis.toMs);
  const [low = 0, high = 0] = extent([limit, ...levels.map(({ value }) => value)]);
  const floor = better === "more" && unit === "share" ? Math.max(0, low - FOOT * (high - low)) : 0;
  const columns = levels.map(
    ({ value, ...span }): Column =>
      better === "less"
        ? { ...span, served: Math.min(value, limit), lost: Math.max(0, value - limit) }
        : { ...span, context: value - floor, lost: Math.max(0, limit - value) },
  );
  const worst = greatest(levels, ({ value }) => (better === "less" ? value : -value));
  const figure = worst && roughFigureText(worst.value, unit, limit);
  const name = traitsOf({ figure: standIn ?? metric })?.label;
  const extreme = `${better === "less" ? "up" : "down"} to ${figure}`;
  const inWorstSlice = `(worst ${sliceText(windowMs)} window)`;
  const texts = (
    name === undefined
      ? [`${extreme} ${inWorstSlice}`, extreme]
      : [`${name} ${figure} ${inWorstSlice}`, `${name} ${extreme}`, extreme]
  ).map(words);
  const line = `limit: ${figureText(limit, unit)}`;
  return {
    heightPx: LANE_PX,
    max: high - floor,
    columns,
    levels: [{ value: limit - floor, texts: [words(standIn ? `${name}, ${line}` : line)] }],
    labels: worst === undefined ? [] : [{ fromMs: worst.fromMs, toMs: worst.toMs, tone: "lost", texts }],
  };
}
