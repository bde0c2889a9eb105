import { mapMarkup } from "../../../../report/map/draw-map.ts";
import { MapFigures } from "../../../../report/map/figures.ts";
import type { Markup } from "../../../../report/markup.ts";
import { isPhone } from "../dom.ts";
import type { Evening } from "./evening.ts";

/** Widths of the map, at which its letters can be read [px]. */
const MAP_ROOM = { desk: 900, phone: 350 };

/** The map at the last time that was measured as a whole. */
export function seenMap({ system, result }: Evening, nowMs: number): Markup {
  const figures = new MapFigures(result, { isSecret: true });
  const window = Math.floor((nowMs - figures.startMs(0)) / figures.windowMs) - 1;
  const options = window < 0 ? {} : { figures, window: Math.min(window, figures.count - 1) };
  return mapMarkup(system, { ...options, room: isPhone() ? MAP_ROOM.phone : MAP_ROOM.desk });
}
