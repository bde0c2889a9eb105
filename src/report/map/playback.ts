import { pairs, sort } from "d3-array";
import { packedNumbers } from "../packed-numbers.ts";
import type { Moment } from "./appearance.ts";
import type { Caption } from "./captions.ts";
import { type MapDrawing, windowsOf } from "./draw-map.ts";
import type { MapFigures } from "./figures.ts";
import { flattened, type SvgElement } from "./svg.ts";

/** Maximum number of further steps, at which a condition begins or ends. */
const CUTS_MAX = 150;

/** What changes on the map during a run. `live/map.js` reads it. */
export interface Playback {
  /** Number of steps, and the start of each. */
  readonly steps: number;
  readonly startsMs: readonly number[];
  /** The moment that the map shows without playback. */
  readonly stillMs: number;
  readonly captions: readonly Caption[];
  /** The values of attributes and texts. */
  readonly values: readonly string[];
  /** Packed lists with an index of `values` for each step. */
  readonly tracks: readonly string[];
  /** The index of an element among those of all drawings, its attribute or "" for its text, and the index of its track. */
  readonly changes: readonly (readonly [element: number, attribute: string, track: number])[];
}

/** The windows up to a time, cut where conditions or sizes change. If there are too many cuts, those of faults come first. */
export function stepsOfRun(figures: MapFigures, endMs: number): Moment[] {
  const startMs = figures.startMs(0);
  const isInRun = (ms: number) => ms > startMs && ms < endMs;
  const resizes = figures.result.timeline.flatMap(({ kind, atMs, untilMs }) =>
    kind === "scale" || kind === "unstarted" || kind === "action" ? [atMs, untilMs ?? atMs] : [],
  );
  const cuts = new Set(
    [...figures.conditions.flatMap(({ fromMs, toMs }) => [fromMs, toMs]), ...resizes].filter(isInRun),
  );
  const windows = windowsOf(figures)
    .map(({ fromMs }) => fromMs)
    .filter(isInRun);
  const times = sort(new Set([startMs, ...windows, ...[...cuts].slice(0, CUTS_MAX), endMs]));
  return pairs(times, (fromMs, toMs) => ({ figures, fromMs, toMs }));
}

/** Compares the steps of the drawings, and keeps only the attributes and texts that differ. */
export function changesOf(
  drawings: readonly MapDrawing[],
  steps: number,
): Pick<Playback, "values" | "tracks" | "changes"> {
  const values = new Map<string, number>();
  const tracks = new Map<string, number>();
  const indexIn = (known: Map<string, number>, text: string): number => {
    if (!known.has(text)) known.set(text, known.size);
    return known.get(text) ?? 0;
  };
  const changes: [number, string, number][] = [];
  let element = 0;
  for (const { at } of drawings.flatMap(({ spots }) => spots)) {
    const byStep = Array.from({ length: steps }, (_, step) => at(step));
    const versions = new Map([...new Set(byStep)].map((drawn) => [drawn, flattened(drawn)]));
    for (const [i, first] of flattened(at(0)).entries()) {
      for (const name of [...Object.keys(first.attributes), ...(first.tag === "text" ? [""] : [])]) {
        const valueIn = (drawn: SvgElement) => {
          const { attributes, content } = versions.get(drawn)?.[i] ?? first;
          return name === "" ? content : attributes[name];
        };
        if (new Set([...versions.keys()].map(valueIn)).size === 1) continue;
        const track = packedNumbers(byStep.map((drawn) => indexIn(values, String(valueIn(drawn)))));
        changes.push([element, name, indexIn(tracks, track)]);
      }
      element++;
    }
  }
  return { values: [...values.keys()], tracks: [...tracks.keys()], changes };
}
