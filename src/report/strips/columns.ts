import { max, pairs, range, sort, sum } from "d3-array";
import { perSecond } from "../../findings/run/count-text.ts";
import type { Result } from "../../result/result.ts";
import { mergedSpans, type Span } from "../../result/span.ts";
import { constant, type Sentence, type SourcedNumber } from "../../result/text/message.ts";
import { type Column, type Lane, TONES, type Tone } from "./strip.ts";

/** A value for each window of `series.parts`. */
export type Values = readonly (number | null)[];

export interface Level extends Span {
  readonly value: number;
}

export const totalOf = (column: Column): number => sum(TONES, (tone) => column[tone]);

export const highestOf = (columns: readonly Column[]): number => max(columns, totalOf) ?? 0;

export const overlaps = (a: Span, b: Span): boolean => a.fromMs < b.toMs && b.fromMs < a.toMs;

export const lengthMs = ({ fromMs, toMs }: Span): number => toMs - fromMs;

export const wholeRun = ({ series, clock }: Result): Span => ({ fromMs: series.fromMs, toMs: clock.endedMs });

/** From the start of the first span to the end of the last span. */
export function extentOf(spans: readonly Span[]): Span {
  const all = mergedSpans(spans);
  return { fromMs: all[0]?.fromMs ?? 0, toMs: all.at(-1)?.toMs ?? 0 };
}

/** The period of a fault or event. Without an end, it lasts as long as the run. */
export const spanOf = (
  { clock }: Result,
  { atMs, untilMs }: { readonly atMs: number; readonly untilMs?: number | null | undefined },
): Span => ({ fromMs: atMs, toMs: untilMs ?? clock.endedMs });

/** Combines several series, window by window. */
export const combined = (all: readonly Values[], fold: (values: number[]) => number | undefined): number[] =>
  range(max(all, ({ length }) => length) ?? 0).map((w) => fold(all.map((values) => values[w] ?? 0)) ?? 0);

/** The sum of a metric over some parts. */
export const summed = (
  { series }: Result,
  family: string,
  parts: readonly string[],
  metric: string,
): number[] =>
  combined(
    parts.map((part) => series.parts[family]?.[part]?.[metric] ?? []),
    sum,
  );

export function levelsOf({ series: { fromMs, partWindowMs } }: Result, values: Values): Level[] {
  return values.map((value, w) => ({
    fromMs: fromMs + w * partWindowMs,
    toMs: fromMs + (w + 1) * partWindowMs,
    value: value ?? 0,
  }));
}

/** Splits a level where spans begin or end. */
export function splitAt(level: Level, spans: readonly Span[]): Level[] {
  const cuts = spans
    .flatMap(({ fromMs, toMs }) => [fromMs, toMs])
    .filter((ms) => level.fromMs < ms && ms < level.toMs);
  return pairs([level.fromMs, ...sort(new Set(cuts)), level.toMs], (fromMs, toMs) => ({
    ...level,
    fromMs,
    toMs,
  }));
}

/**
 * Rates whose windows are clipped at events, so that a line carries nothing after its cut. The idle share of a window gets the rate of the
 * idle window next to it, and the other share gets the rest of the window's count.
 *
 * @param idle periods in which the part was out of use
 * @param exactFromMs for a part whose traffic stops at once: the shortest piece that may get a higher rate than the windows around it
 */
export function clippedRates(
  result: Result,
  values: Values,
  idle: readonly Span[],
  exactFromMs = Infinity,
): Level[] {
  const spans = mergedSpans(idle);
  const isIdle = (piece: Span) =>
    spans.some(({ fromMs, toMs }) => fromMs <= piece.fromMs && piece.toMs <= toMs);
  return levelsOf(result, values).flatMap((level, w, all) => {
    const pieces = splitAt(level, spans);
    if (pieces.length === 1) return pieces;
    const near = all.slice(Math.max(0, w - 1), w + 2);
    const low = Math.min(level.value, near.find(isIdle)?.value ?? 0);
    const idleMs = sum(pieces.filter(isIdle), lengthMs);
    const rest = (level.value * lengthMs(level) - low * idleMs) / (lengthMs(level) - idleMs);
    const isExact = lengthMs(level) - idleMs >= exactFromMs;
    const high = isExact ? rest : Math.min(rest, max(near, ({ value }) => value) ?? 0);
    return pieces.map((piece) => ({ ...piece, value: isIdle(piece) ? low : high }));
  });
}

export const inTone = (levels: readonly Level[], tone: Tone): Column[] =>
  levels.map(({ fromMs, toMs, value }) => ({ fromMs, toMs, [tone]: value }));

/** A rate as one piece of text, because the outline of a second piece would cover its last digit. */
export const rateLabel = (rate: SourcedNumber): Sentence => [{ name: `${perSecond(rate).text}/s` }];

/** Gives a lane its scale: a labelled line at its highest value. By default, that value is a rate. */
export function withScale(lane: Lane, textOf = rateLabel): Lane {
  const value = lane.max ?? highestOf(lane.columns);
  return value > 0 ? { ...lane, levels: [{ value, texts: [textOf(constant(value))] }] } : lane;
}

/** A state that was on in some periods, such as a rung of a ladder. */
export interface Bars {
  readonly spans: readonly Span[];
  readonly tone: Tone;
  readonly texts: Lane["labels"][number]["texts"];
}

const BAR_PX = 18;

/** Lanes for bars. Bars that follow each other share a lane. */
export function barLanes(all: readonly Bars[]): Lane[] {
  const rows: Bars[][] = [];
  for (const bars of sort(
    all.filter(({ spans }) => spans.length > 0),
    ({ spans }) => extentOf(spans).fromMs,
  )) {
    const row = rows.find((others) =>
      others.every(({ spans }) => extentOf(spans).toMs <= extentOf(bars.spans).fromMs),
    );
    if (row === undefined) rows.push([bars]);
    else row.push(bars);
  }
  return rows.map((row) => ({
    isBar: true,
    heightPx: BAR_PX,
    columns: row.flatMap(({ spans, tone }) => mergedSpans(spans).map((span) => ({ ...span, [tone]: 1 }))),
    labels: row.map(({ spans, tone, texts }) => ({ ...extentOf(spans), tone, texts })),
  }));
}
