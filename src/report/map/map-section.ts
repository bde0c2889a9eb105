import type { Result } from "../../result/result.ts";
import { html, type Markup, raw } from "../markup.ts";
import { escapeControlsIn } from "../safe-text.ts";
import type { View } from "../view.ts";
import { duration } from "../words.ts";
import { mapSvg } from "./draw-map.ts";
import { MapFigures } from "./figures.ts";
import type { SystemParts } from "./parts.ts";
import { placementOf } from "./placement.ts";
import { type Playback, playbackOf } from "./playback.ts";
import type { Placement } from "./shapes.ts";
import { systemOfResult } from "./system.ts";

/** Widths of a page's column [px]. Maps are never smaller than drawn, so that people can read them. */
const ROOM = { wide: 1168, phone: 366, paper: 740 };
/** A map of few parts is drawn larger. */
const SCALE_MAX = 1.25;

interface MapSection {
  readonly markup: Markup;
  readonly playback: Playback;
}

function svgOf({ width, height }: Placement, room: number, name: string, content: string): Markup {
  const scale = Math.min(SCALE_MAX, Math.max(1, room / width));
  const [right, bottom] = [Math.ceil(width), Math.ceil(height)];
  return raw(
    `<svg class="system-map ${name}" width="${Math.floor(scale * right)}" height="${Math.ceil(scale * bottom)}" viewBox="0 0 ${right} ${bottom}" role="group" aria-label="Map of the system">${content}</svg>`,
  );
}

/** Calls from left to right or from top to bottom, whichever leaves more of the page. */
function onPaper(system: SystemParts): Placement {
  const [flat, tall] = [false, true].map((isTall) => placementOf(system, { room: ROOM.paper, isTall })) as [
    Placement,
    Placement,
  ];
  return flat.height <= tall.height ? flat : tall;
}

/** The drawings of a system in a window of a run: for desktops, for phones, and for paper if the first is too wide for it. */
function drawings(result: Result, windowOf: (figures: MapFigures) => number) {
  const system = systemOfResult(result);
  const figures = new MapFigures(result);
  const window = windowOf(figures);
  const wide = placementOf(system, { room: ROOM.wide });
  const phone = placementOf(system, { room: ROOM.phone, isTall: true });
  const isPaper = wide.width <= ROOM.paper;
  const maps = [
    { name: isPaper ? "wide paper" : "wide", room: ROOM.wide, placement: wide },
    { name: "phone", room: ROOM.phone, placement: phone },
    ...(isPaper ? [] : [{ name: "paper", room: ROOM.paper, placement: onPaper(system) }]),
  ];
  const placements = maps.map(({ placement }) => placement);
  const markup = html`<div class="maps">${maps.map(({ name, room, placement }) => svgOf(placement, room, name, mapSvg(system, placement, { figures, window, placements })))}</div>`;
  return { markup, system, figures, placements, fromMs: figures.startMs(window) };
}

/** The map of a run at its busiest moment, for pages without scripts. */
export const busiestMap = (result: Result): Markup =>
  drawings(escapeControlsIn(result), (figures) => figures.busiestWindow()).markup;

/** The system when most requests went unanswered, with the controls for playback. */
export function mapSection(view: View): MapSection {
  const { recorded, clock } = view;
  const {
    markup: maps,
    system,
    figures,
    placements,
    fromMs,
  } = drawings(recorded, (all) => all.worstWindow() ?? all.busiestWindow());
  const what = figures.worstWindow() === undefined ? "" : "unanswered ";
  const markup = html`<section id="map" aria-label="The system">
<p class="map-when"><output id="now" for="slider" aria-live="off">${clock.second(fromMs)}</output> <span id="said">The ${duration(figures.windowMs)} with the most ${what}requests</span></p>
${maps}
</section>`;
  return { markup, playback: playbackOf(view, system, placements, fromMs) };
}
