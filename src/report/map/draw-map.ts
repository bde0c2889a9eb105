import { group, range } from "d3-array";
import { html, type Markup } from "../markup.ts";
import { type Appearance, appearanceOf, type Moment } from "./appearance.ts";
import { type Diagram, diagramOf, type MapItem, sizeKeyOf } from "./diagram.ts";
import { itemDrawer, tieOf } from "./draw-item.ts";
import { excerptOf } from "./excerpt.ts";
import type { MapFigures } from "./figures.ts";
import { sizeOf } from "./label.ts";
import type { SystemParts } from "./parts.ts";
import { placementOf } from "./placement.ts";
import { moved, type Size, type Spot } from "./shapes.ts";
import { type SvgElement, svgMarkup } from "./svg.ts";

/** Space around a map, for the strokes at its edge [px]. */
const MARGIN = 3;

/** A diagram, and the appearance of each item in each step of time. Equal appearances are one object. */
export interface Scenes {
  readonly diagram: Diagram;
  readonly appearances: ReadonlyMap<MapItem, readonly Appearance[]>;
}

export interface DrawnSpot extends Spot {
  /** Steps that look the same give the same object. */
  readonly at: (step: number) => SvgElement;
}

/** A map for one width. Nothing on it moves from step to step. */
export interface MapDrawing extends Size {
  readonly spots: readonly DrawnSpot[];
}

function cached<Key, T>(known: Map<Key, T>, key: Key, make: () => T): T {
  if (!known.has(key)) known.set(key, make());
  return known.get(key) as T;
}

/** A moment for each window of a run. */
export const windowsOf = (figures: MapFigures): Moment[] =>
  range(figures.count).map((window) => ({ figures, ...figures.span(window) }));

/** Without moments, there is one step, which shows the parts and their settings. */
export function scenesOf(system: SystemParts, moments: readonly Moment[] = []): Scenes {
  const diagram = diagramOf(system);
  const appearancesOf = (item: MapItem): Appearance[] => {
    const known = new Map<string, Appearance>();
    return (moments.length > 0 ? moments : [undefined]).map((moment) => {
      const appearance = appearanceOf(item, moment);
      // The figure says how long the bar is.
      return cached(
        known,
        JSON.stringify([appearance.figure, appearance.notes, appearance.states, appearance.replicas]),
        () => appearance,
      );
    });
  };
  return { diagram, appearances: new Map(diagram.items.map((item) => [item, appearancesOf(item)])) };
}

/** @param room the width that the map should keep to [px] */
export function drawingOf({ diagram, appearances }: Scenes, room: number): MapDrawing {
  const distinct = (item: MapItem) => [...new Set(appearances.get(item))];
  const peers = group(diagram.items, sizeKeyOf);
  const sizes = new Map<string, Size>();
  const block = placementOf(diagram, room - 2 * MARGIN, (item, widthMax) =>
    cached(sizes, `${sizeKeyOf(item)} ${widthMax}`, () =>
      sizeOf(item, (peers.get(sizeKeyOf(item)) ?? []).flatMap(distinct), widthMax),
    ),
  );
  const spots = moved(block, MARGIN, MARGIN).map((spot): DrawnSpot => {
    const { item } = spot;
    if (item === undefined) {
      const tie = tieOf(spot);
      return { ...spot, at: () => tie };
    }
    const draw = itemDrawer(item, spot, distinct(item));
    const drawn = new Map<Appearance, SvgElement>();
    const at = (step: number) => {
      const appearance = appearances.get(item)?.[step] as Appearance;
      return cached(drawn, appearance, () => draw(appearance));
    };
    return { ...spot, at };
  });
  return { width: Math.round(block.width) + 2 * MARGIN, height: Math.ceil(block.height) + 2 * MARGIN, spots };
}

/** A step as an `<svg>` element. `style/system-map.css` has its colours. */
export const drawingMarkup = ({ width, height, spots }: MapDrawing, step: number, classes = ""): Markup =>
  html`<svg class="system-map ${classes}" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="group" aria-label="Map of the system">${spots.map(({ at }) => svgMarkup(at(step)))}</svg>`;

export interface MapOptions {
  /** The figures of a run. Without them, the map shows only the parts and their settings. */
  readonly figures?: MapFigures;
  /** The window of the run that the map shows; default: the first. */
  readonly window?: number;
}

/** The map of a run in progress. It uses nothing after its window, so not even the size of a box tells what will break. */
export function mapMarkup(
  system: SystemParts,
  { room, figures, window = 0 }: MapOptions & { room: number },
): Markup {
  const moments = figures ? windowsOf(figures).slice(0, window + 1) : [];
  const scenes = scenesOf(excerptOf(system, moments).system, moments);
  return drawingMarkup(drawingOf(scenes, room), Math.max(0, moments.length - 1));
}
