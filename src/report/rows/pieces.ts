import type { Span } from "../../result/span.ts";
import type { Box } from "../strips/shapes.ts";
import type { Look, WindowValues } from "./row.ts";

/** The place of a row's curves: `max` is drawn at `top`, and 0 at `bottom` [px]. */
export interface Scale {
  readonly max: number;
  readonly top: number;
  readonly bottom: number;
}

/**
 * The steps of a curve in a period, in order of time. The highest of the windows that would share a pixel stands for all, so that no peak is
 * lost. This function calls no other, because `assets.ts` copies its source into the page, where it draws a zoomed row.
 */
export function piecesOf(
  { fromMs, windowMs, values }: WindowValues,
  { mark, shades }: Look,
  shown: Span,
  scale: Scale,
): (Box & { readonly colour: string })[] {
  const columnsMax = 360;
  const lengthMs = shown.toMs - shown.fromMs;
  const each = Math.ceil(lengthMs / windowMs / columnsMax);
  const edge = (w: number) => Math.min(1, Math.max(0, (fromMs + w * windowMs - shown.fromMs) / lengthMs));
  const end = Math.min(values.length, Math.ceil((shown.toMs - fromMs) / windowMs));
  const pieces: { left: number; right: number; top: number; bottom: number; colour: string }[] = [];
  for (let w = Math.max(0, Math.floor((shown.fromMs - fromMs) / windowMs)); w < end; w += each) {
    const until = Math.min(end, w + each);
    const value = Math.max(...values.slice(w, until).map((one) => one ?? -1));
    const colour = shades.findLast(([from]) => value >= from)?.[1];
    if (colour === undefined) continue;
    const heightPx = (scale.bottom - scale.top) * (mark === "cells" ? 1 : value / (scale.max || 1));
    // The smallest area is visible, and a line at 0 lies on the base line below it.
    const roundedPx = Math.round(2 * heightPx) / 2;
    const top = scale.bottom - (mark === "line" ? roundedPx - 0.5 : Math.max(1, roundedPx));
    const last = pieces.at(-1);
    if (last?.right === edge(w) && last.top === top && last.colour === colour) last.right = edge(until);
    else pieces.push({ left: edge(w), right: edge(until), top, bottom: scale.bottom, colour });
  }
  return pieces;
}
