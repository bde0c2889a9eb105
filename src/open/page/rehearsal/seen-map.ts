import { mapSvg } from "../../../report/map/draw-map.ts";
import { MapFigures, type PartState } from "../../../report/map/figures.ts";
import type { MapPart } from "../../../report/map/parts.ts";
import { placementOf } from "../../../report/map/placement.ts";
import { html, type Markup, raw } from "../../../report/markup.ts";
import { isPhone } from "../dom.ts";
import type { Evening } from "./evening.ts";

/** Widths of the map, at which its letters can be read [px]. */
const MAP_ROOM = { desk: 900, phone: 350 };

/** Figures of the map that do not tell what broke. People at work do not see that either. */
class SeenFigures extends MapFigures {
  override part(part: MapPart, window: number): PartState {
    return { ...super.part(part, window), conditions: [] };
  }
}

/** The map at the last time that was measured as a whole. */
export function seenMap({ system, result }: Evening, nowMs: number): Markup {
  const figures = new SeenFigures(result);
  const placement = placementOf(system, {
    room: isPhone() ? MAP_ROOM.phone : MAP_ROOM.desk,
    isTall: isPhone(),
  });
  const window = Math.floor((nowMs - figures.startMs(0)) / figures.windowMs) - 1;
  const options = window < 0 ? {} : { figures, window: Math.min(window, figures.count - 1) };
  const { width, height } = placement;
  return html`<svg class="system-map" aria-label="Map of the system" viewBox="-4 -4 ${width + 8} ${height + 8}">${raw(mapSvg(system, placement, options))}</svg>`;
}
