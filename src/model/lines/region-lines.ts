import type { RegionIndex } from "../base/numbers.ts";
import type { IncomingLine, Line } from "./line.ts";
import { NO_PATH, type Route } from "./route.ts";

/** The paths from this region to another: the route, its lines, and their opposite directions. */
export interface WayTo {
  route: Route;
  lines: readonly Line[];
  /** Names of the lines in the scenario. */
  names: readonly string[];
  /** The lines' opposite directions, as this end sees them. */
  back: readonly IncomingLine[];
  /** Regions through which the route's indirect paths lead. These paths follow the lines. */
  via: readonly number[];
}

/** In place of the index of a line. */
export const NO_LINE = -1;

/** Says which of a region's lines a message to another region takes. A message takes at most one detour. */
export class RegionLines {
  private readonly ways: readonly (WayTo | undefined)[];

  /** @param ways by region; undefined for this one */
  constructor(ways: readonly (WayTo | undefined)[]) {
    this.ways = ways;
  }

  /** The path in use to a region, or `NO_PATH`. */
  pathTo(to: number): number {
    return this.ways[to]?.route.current ?? NO_PATH;
  }

  /** The next region on a path: the destination, or the region of a detour. */
  hopOn(path: number, to: number): number {
    const { lines, via } = this.ways[to] as WayTo;
    return path < lines.length ? to : via[path - lines.length];
  }

  /** The index of the line to the next region of a path, or `NO_LINE`. A direct path has the number of its line. */
  indexOn(path: number, hop: number, to: number): number {
    return hop === to ? path : this.indexTo(hop);
  }

  /** The index of the line in use to a region, or `NO_LINE`. */
  indexTo(region: RegionIndex): number {
    const { route, lines } = this.ways[region] as WayTo;
    return route.current < lines.length ? route.current : NO_LINE;
  }

  firstHop(to: number): number {
    return this.hopOn(this.pathTo(to), to);
  }

  /** The first line on the path in use to a region. */
  firstLine(to: number): Line | undefined {
    return this.pathTo(to) === NO_PATH ? undefined : this.directLine(this.firstHop(to));
  }

  /** The line in use to a region, unless its route takes a detour. */
  directLine(to: number): Line | undefined {
    return this.ways[to]?.route.line();
  }
}
