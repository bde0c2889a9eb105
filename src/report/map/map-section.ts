import { greatest } from "d3-array";
import { allDigitsText } from "../../result/number-text.ts";
import type { Result } from "../../result/result.ts";
import { html, type Markup } from "../markup.ts";
import { escapeControlsIn } from "../safe-text.ts";
import { overlaps } from "../strips/columns.ts";
import type { View } from "../view.ts";
import { counted, duration } from "../words.ts";
import type { Moment } from "./appearance.ts";
import { captionsOf } from "./captions.ts";
import { drawingMarkup, drawingOf, scenesOf } from "./draw-map.ts";
import { type Excerpt, excerptOf, WHOLE_MAX } from "./excerpt.ts";
import { MapFigures } from "./figures.ts";
import { changesOf, type Playback, stepsOfRun } from "./playback.ts";
import { replicaLegend } from "./replica-marks.ts";
import { systemOfResult } from "./system.ts";

/** Widths of the map beside its caption, and on a phone [px]. */
const ROOM = { wide: 972, phone: 358 };
/** Maximum number of windows in a playback. Over the whole gala, a window then takes a minute. */
const WINDOWS_MAX = 300;

function drawn(result: Result, moments: readonly Moment[], step: number) {
  const excerpt = excerptOf(systemOfResult(result), moments);
  const scenes = scenesOf(excerpt.system, moments);
  const wide = drawingOf(scenes, ROOM.wide);
  const phone = drawingOf(scenes, ROOM.phone);
  const hasReplicas = [...scenes.appearances.values()].some(([first]) => first?.replicas?.length);
  const markup = html`<div class="maps">${drawingMarkup(wide, step, "wide")}${drawingMarkup(phone, step, "phone")}${hasReplicas && replicaLegend()}${othersList(excerpt)}</div>`;
  return { markup, drawings: [wide, phone] };
}

function othersList({ others, otherLinks }: Excerpt): Markup | null {
  if (others.length + otherLinks === 0) return null;
  const withProblems = others.filter(({ hasProblems }) => hasProblems).length;
  return html`<details class="not-drawn"><summary>Not drawn: ${counted(others.length, "component")} (${withProblems || "none"} with problems)${otherLinks > 0 && ` and ${allDigitsText(otherLinks)} of the calls`}</summary>
<p class="muted">With more than ${WHOLE_MAX.parts} components, ${WHOLE_MAX.links} calls or ${WHOLE_MAX.sets} sets, the map shows the components with the worst problems, or else the busiest ones, and their neighbours.</p>
<ul>${others.map(({ part, text }) => html`<li><b><bdi>${part.name}</bdi></b> ${text}</li>`)}</ul></details>`;
}

/** The map of a run at its busiest moment, for pages without scripts. */
export function busiestMap(stored: Result): Markup {
  const figures = new MapFigures(escapeControlsIn(stored));
  return drawn(figures.result, [{ figures, ...figures.span(figures.busiestWindow()) }], 0).markup;
}

/**
 * The step that the page opens with. It is in the first whole window of a mask, or else in the window with the most unanswered requests. Of
 * several steps, that with the most kinds of conditions is taken, and then the busiest. A run without faults and losses opens at its peak.
 */
function stillStep(figures: MapFigures, steps: readonly Moment[]): Moment {
  const mask = figures.conditions.find(
    ({ kind, toMs, fromMs }) => kind === "mask" && toMs - fromMs >= 2 * figures.windowMs,
  );
  const lossy = figures.worstWindow();
  const busiest = figures.busiestWindow();
  const isCalm = lossy === undefined && !figures.result.timeline.some(({ kind }) => kind === "fault");
  const chosen = isCalm ? busiest : mask ? figures.windowAt(mask.fromMs) + 1 : lossy;
  const window = figures.span(chosen ?? busiest);
  const weight = (step: Moment) =>
    new Set(figures.conditions.filter((condition) => overlaps(condition, step)).map(({ kind }) => kind))
      .size + (overlaps(step, window) ? (chosen === undefined ? 0.5 : 100) : 0);
  return greatest(steps, weight) as Moment;
}

/** The map with its time and the newest event. The axis of the page moves all three. */
export function mapSection({ recorded, clock, toMs }: View): { markup: Markup; playback: Playback } {
  const figures = new MapFigures(recorded, { countMax: WINDOWS_MAX });
  const steps = stepsOfRun(figures, toMs);
  const still = stillStep(figures, steps);
  // The axis moves in whole seconds.
  const second = 1000 * Math.ceil(still.fromMs / 1000);
  const stillMs = second < still.toMs ? second : still.fromMs;
  const { markup: maps, drawings } = drawn(recorded, steps, steps.indexOf(still));
  const captions = captionsOf(recorded).map(
    ([atMs, text]) => [atMs, `${clock.second(atMs)} ${text}`] as const,
  );
  const markup = html`<section id="map" aria-labelledby="map-title"><div class="map-caption">
<h2 id="map-title">The system at <output id="now" aria-live="off">${clock.second(stillMs)}</output></h2>
<p id="said">${captions.findLast(([atMs]) => atMs <= stillMs)?.[1]}</p>
<p class="muted">Percentages show utilisation${Object.keys(recorded.books ?? {}).length > 0 && " (for a queue: of its consumers)"}, measured over ${duration(figures.windowMs)}. Errors count when requests end.</p></div>
${maps}
</section>`;
  const startsMs = steps.map(({ fromMs }) => fromMs);
  return {
    markup,
    playback: { steps: steps.length, startsMs, stillMs, captions, ...changesOf(drawings, steps.length) },
  };
}
