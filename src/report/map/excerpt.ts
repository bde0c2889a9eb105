import { max, sort } from "d3-array";
import { isCallId, splitCall } from "../../result/component-id.ts";
import { appearanceOf, FULL_MIN, type Moment } from "./appearance.ts";
import { type MapNode, setNode } from "./diagram.ts";
import { wholePercentText } from "./figures.ts";
import {
  BUILT_IN_DATABASE,
  byIds,
  isInCells,
  type MapLink,
  type MapPart,
  partsOfKind,
  type SystemParts,
} from "./parts.ts";

/** A map draws a system whole up to this size. Each cell counts as another set. */
export const WHOLE_MAX = { parts: 40, links: 60, sets: 48 };
/** Of a larger system it draws this many parts with problems, neighbours on each side of these, parts in all, links, and sets. */
const EXCERPT_MAX = { withProblems: 8, neighbours: 5, parts: 18, links: 30, sets: 24 };

/** A part, and its worst state in the run. */
export interface RatedPart {
  readonly part: MapPart;
  /** "12 % refused", "up to 40 % busy". */
  readonly text: string;
  readonly hasProblems: boolean;
}

/** What a map draws of a system, and the other parts, those with problems first. */
export interface Excerpt {
  readonly system: SystemParts;
  readonly others: readonly RatedPart[];
  /** Number of links that are not drawn. */
  readonly otherLinks: number;
}

/** Kinds of problems, the worst last. */
const PROBLEM_TONES = ["degraded", "late", "lost", "fault"];

/** @param wanted the id of a part that is drawn in any case */
export function excerptOf(system: SystemParts, moments: readonly Moment[], wanted?: string): Excerpt {
  const parts = [...system.parts.values()];
  const links = [...system.links.values()];
  const callers = parts.filter(
    ({ id, kind, settings }) => kind !== "replica" && (settings !== undefined || id === BUILT_IN_DATABASE),
  );
  const sets = partsOfKind(system, "set").map((set) => setNode(set, callers));
  const others: RatedPart[] = [];
  let drawnLinks = links;
  if (callers.length > WHOLE_MAX.parts || links.length > WHOLE_MAX.links) {
    const rated = byProblem(callers.map(tileOf), moments, wanted);
    const near = neighbourhood(rated, links);
    others.push(...rated.filter(({ part }) => !near.ids.has(part.id)));
    drawnLinks = near.links;
  }
  const tiles = 1 + callers.filter(isInCells).length - others.filter(({ part }) => isInCells(part)).length;
  if (sets.length * tiles > WHOLE_MAX.sets)
    others.push(...byProblem(sets, moments, wanted).slice(Math.ceil(EXCERPT_MAX.sets / tiles)));
  const hidden = new Set(others.map(({ part }) => part));
  return {
    system: { ...system, parts: byIds(parts.filter((part) => !hidden.has(part))), links: byIds(drawnLinks) },
    others: sort(others, ({ hasProblems }) => !hasProblems),
    otherLinks: links.length - drawnLinks.length,
  };
}

const tileOf = (part: MapPart): MapNode => ({ key: part.id, part, shape: "tile" });

/** Parts with faults come first, then those with losses, then the busiest. A set is rated with its services. */
function byProblem(nodes: readonly MapNode[], moments: readonly Moment[], wanted?: string): RatedPart[] {
  const onLinks = moments[0]?.figures.conditions.filter(({ id }) => isCallId(id)) ?? [];
  const rated = nodes.map((node) => {
    const { part, inside = [] } = node;
    const appearances = [node, ...inside].flatMap((one) =>
      moments.map((moment) => appearanceOf(one, moment)),
    );
    const notes = [
      ...appearances.flatMap((appearance) => appearance.notes),
      ...onLinks.flatMap(({ id, text }) => (splitCall(id).includes(part.id) ? { text, tone: "fault" } : [])),
    ];
    const level = max(notes, ({ tone }) => PROBLEM_TONES.indexOf(tone)) ?? -1;
    const busy = max(appearances, (appearance) => appearance.busy);
    const usual = busy === undefined ? "" : `up to ${wholePercentText(Math.min(1, busy))} busy`;
    return {
      part,
      text: notes.find(({ tone }) => tone === PROBLEM_TONES[level])?.text ?? usual,
      hasProblems: level >= 0 || (busy ?? 0) >= FULL_MIN,
      weight: part.id === wanted ? Infinity : 2 * level + (busy ?? 0),
    };
  });
  return sort(rated, ({ weight }) => -weight);
}

/** The first part, further parts with problems, and their neighbours. The parts with problems take turns in adding a caller and a called part. */
function neighbourhood(rated: readonly RatedPart[], links: readonly MapLink[]) {
  const place = new Map(rated.map(({ part }, i) => [part.id, i]));
  const centres = rated
    .filter(({ hasProblems }, i) => hasProblems || i === 0)
    .slice(0, EXCERPT_MAX.withProblems);
  const ids = new Set(centres.map(({ part }) => part.id));
  const candidates = [...ids].flatMap((id) =>
    [
      sort(
        links.filter(({ to }) => to === id),
        ({ from }) => place.get(from),
      ),
      sort(
        links.filter(({ from }) => from === id),
        ({ to }) => place.get(to),
      ),
    ].flatMap((side) =>
      side.map((link, turn) => ({ link, turn: ids.has(link.from) && ids.has(link.to) ? -1 : turn })),
    ),
  );
  const drawn = new Set<MapLink>();
  for (const { link, turn } of sort(candidates, ({ turn }) => turn)) {
    const hasRoom = ids.size < EXCERPT_MAX.parts || (ids.has(link.from) && ids.has(link.to));
    if (!hasRoom || turn >= EXCERPT_MAX.neighbours || drawn.size === EXCERPT_MAX.links) continue;
    ids.add(link.from).add(link.to);
    drawn.add(link);
  }
  // Calls between neighbours show how the problem reaches the users.
  for (const link of links)
    if (drawn.size < EXCERPT_MAX.links && ids.has(link.from) && ids.has(link.to)) drawn.add(link);
  return { ids, links: links.filter((link) => drawn.has(link)) };
}
