import { NEVER } from "../base/never.ts";
import { Steps, turnsOf } from "./step-function.ts";

/** In place of a delay: no line or detour works; or messages have to wait until the route has found one that does. */
export const CUT = -1;
export const SWITCHING = -2;

/** In place of a location: the part is down. */
export const NOWHERE = -1;

/** The one-way delay from one location to another, during the whole run [ms]. */
export class Path extends Steps {
  /** The delay without faults [ms]. */
  get usualMs(): number {
    return this.values[0];
  }

  works(atMs: number): boolean {
    return this.at(atMs) >= 0;
  }

  /** When a sender that keeps trying from `sentMs` on makes the try that arrives [ms]; Infinity if never. */
  leaveMs(sentMs: number): number {
    const { fromMs, values } = this;
    for (let i = this.indexAt(sentMs); i < values.length; i++) {
      const leaveMs = Math.max(sentMs, fromMs[i]);
      const diesOnTheWay = i + 1 < values.length && values[i + 1] < 0 && fromMs[i + 1] < leaveMs + values[i];
      if (values[i] >= 0 && !diesOnTheWay) return leaveMs;
    }
    return NEVER;
  }

  /** When a message arrives whose sender keeps trying [ms]; Infinity if never. */
  arrivalMs(sentMs: number): number {
    const leaveMs = this.leaveMs(sentMs);
    return leaveMs === NEVER ? NEVER : leaveMs + this.at(leaveMs);
  }
}

interface PathsOptions {
  /** By location: its region. */
  regionOf: readonly number[];
  /** By location: 1 while it is lost. */
  lost: readonly Steps[];
  /** By location: 1 while it is lost or isolated. An edge is gone with the last campus of its region. */
  gone: readonly Steps[];
  /** When the campuses' own networks cut or mend anything [ms]. */
  campusTurnsMs: readonly number[];
  /** 1 while the campuses' own networks lose what one location sends to another. */
  severed: (from: number, to: number) => Steps;
  /** The path between the edges of two regions. */
  route: (from: number, to: number) => Path;
  campusDelayMs: number;
}

/**
 * Which location reaches which, and how soon. A location has the number of its district: edges first, then campuses. Faults are input, so
 * all answers are functions of time, and each thread computes the same.
 *
 * Calls are lost on a path that does not work, and streams wait for it. Parts learn of a cut only by timeouts and checks: nothing but a
 * time of arrival may be read ahead of the clock.
 */
export class Paths {
  readonly regionOf: readonly number[];
  readonly lost: readonly Steps[];
  readonly gone: readonly Steps[];
  readonly campusTurnsMs: readonly number[];
  readonly campusDelayMs: number;
  /** Whether no fault ever cuts or takes away a campus. Calls then need no look-ups. */
  private readonly isAlwaysIntact: boolean;
  private readonly options: PathsOptions;
  private readonly paths: Path[][];
  private readonly cuts: Steps[][];

  constructor(options: PathsOptions) {
    this.options = options;
    this.regionOf = options.regionOf;
    this.lost = options.lost;
    this.gone = options.gone;
    this.campusTurnsMs = options.campusTurnsMs;
    this.campusDelayMs = options.campusDelayMs;
    this.isAlwaysIntact =
      options.campusTurnsMs.length === 0 && options.gone.every(({ values }) => !values.includes(1));
    this.paths = options.regionOf.map(() => []);
    this.cuts = options.regionOf.map(() => []);
  }

  /** Whether a location runs, although it may be isolated. */
  isUp(location: number, atMs: number): boolean {
    return this.lost[location].at(atMs) === 0;
  }

  /** Whether a location is neither lost nor isolated. */
  isPresent(location: number, atMs: number): boolean {
    return this.isAlwaysIntact || this.gone[location].at(atMs) === 0;
  }

  /** The path of a stream, such as replication. It may lead to a campus that is lost: see `isUp`. */
  between(from: number, to: number): Path {
    this.paths[from][to] ??= this.compose(from, to);
    return this.paths[from][to];
  }

  /**
   * Whether the campuses' networks let a call pass. It also needs the path from the edge of its caller's region, where the balancers
   * stand. Between regions a call is a message on a `Line`, which decides the rest.
   */
  carriesCall(caller: number, called: number, atMs: number): boolean {
    if (this.isAlwaysIntact) return true;
    return this.severed(caller, called).at(atMs) + this.severed(this.regionOf[caller], called).at(atMs) === 0;
  }

  /** The same for the answer to a call. */
  carriesAnswer(caller: number, called: number, atMs: number): boolean {
    if (this.isAlwaysIntact) return true;
    return this.severed(called, caller).at(atMs) + this.severed(called, this.regionOf[caller]).at(atMs) === 0;
  }

  private severed(from: number, to: number): Steps {
    this.cuts[from][to] ??= this.options.severed(from, to);
    return this.cuts[from][to];
  }

  private compose(from: number, to: number): Path {
    const { regionOf, campusDelayMs } = this;
    const cuts = this.severed(from, to);
    if (regionOf[from] === regionOf[to])
      return new Path(turnsOf([cuts]), (atMs) =>
        cuts.at(atMs) === 1 ? CUT : from === to ? 0 : campusDelayMs,
      );
    const route = this.options.route(regionOf[from], regionOf[to]);
    const toEdgesMs = campusDelayMs * [from, to].filter((end) => end !== regionOf[end]).length;
    return new Path(turnsOf([cuts, route]), (atMs) => {
      const delayMs = cuts.at(atMs) === 1 ? CUT : route.at(atMs);
      return delayMs < 0 ? delayMs : toEdgesMs + delayMs;
    });
  }
}
