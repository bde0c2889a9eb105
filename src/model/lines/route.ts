import type { RandomStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import type { TimelineSink } from "../measure/timeline.ts";
import type { IncomingLine, Line } from "./line.ts";

/** The name of the path of a route without a working line. */
export const NO_PATH_NAME = "no line";

/** A line as one end sees it, with both directions. */
export interface RouteLine {
  /** Name of the line in the timeline: "sz-sh-main". */
  name: string;
  out: Line;
  back: IncomingLine;
}

export interface RouteParams extends HoldDown {
  /** Name of the route in the timeline: "sz-sh from sz". */
  name: string;
  /** The main line, then the backups. */
  lines: readonly RouteLine[];
  /** Names of the paths through other regions, which are numbered after the lines. */
  via: readonly string[];
  /** Time between two hellos [ms], and the number of missed hellos in a row after which a path is dead. */
  hello: { every: number; dead: number };
  /** How long a switch to another path takes [ms]. */
  switchTime: number;
  /** When to stop sending hellos [ms], so that the simulation can end. */
  untilMs: number;
}

/** A change of the path in use. */
interface Switch {
  atMs: number;
  /** Indices in the route's list of paths, or `NO_PATH`. */
  from: number;
  to: number;
}

export const NO_PATH = -1;

/**
 * One end of a route: an ordered list of paths, first its lines, then paths through other regions. One of them is in
 * use.
 *
 * A path is *good*, *dead* or *brown*. It is dead if its *hellos* (keepalive messages) are missed. It is brown, as in a brownout,
 * if hellos arrive but probes of its quality are lost or late. The route uses the best good path. A brown path is used only if no
 * path is good, and never left for another brown path. If all paths are dead, no path is in use.
 *
 * A hello is sent over each line and back once in a period (`hello.every`). After `hello.dead` missed hellos in a row the line is
 * dead. With 3, for example, a cut is detected after 2 to 3 periods. Then the best good path takes over after the switch time.
 * Until then, messages are sent into the dead line and lost. The first hello that arrives shows that a line works again. The line
 * is used again once it has been good for the hold-down (`PathHealth`).
 *
 * On a path through another region, a real message with an echo serves as hello. It counts as missed if the echo has
 * not arrived a period later, because the delay of the path is not known in advance. So detection takes one period longer.
 *
 * Hellos over lines have priority over queues, but suffer cuts and the loss of either direction. So a line that loses many
 * packets can be taken for dead.
 */
export class Route {
  readonly name: string;
  /** Completed switches, in both directions. */
  readonly switches: Switch[] = [];

  private readonly sim: Simulation;
  private readonly params: RouteParams;
  private readonly stream: RandomStream;
  private readonly sink: TimelineSink | undefined;
  private readonly helloHandler: number;
  private readonly switchHandler: number;
  private readonly holdHandler: number;
  /** By path: hellos missed in a row. */
  private readonly missed: Int32Array;
  /** By path through another region: whether a hello was sent, and whether its echo arrived. */
  private readonly helloSent: Uint8Array;
  private readonly echoReceived: Uint8Array;
  private sendHello: (path: number) => void = () => {};
  private readonly paths: readonly PathHealth[];
  /** The paths in order of preference. */
  private preference: readonly number[];
  /** The path that operators have chosen, until the route has switched to it. */
  private requested = NO_PATH;
  private inUse = 0;
  private switchingTo = NO_PATH;

  /** The first hello of each path is sent at a random time within the first period. Takes one random number per path. */
  constructor(sim: Simulation, params: RouteParams, stream: RandomStream, sink?: TimelineSink) {
    const { name, lines, via, hello } = params;
    const paths = lines.length + via.length;
    if (lines.length === 0 || !(hello.every > 0 && hello.dead >= 1)) {
      throw new RangeError(
        `${name}: a route needs a line, and hellos with every above 0 and dead at least 1`,
      );
    }
    this.name = name;
    this.sim = sim;
    this.params = params;
    this.stream = stream;
    this.sink = sink;
    this.missed = new Int32Array(paths);
    this.helloSent = new Uint8Array(paths);
    this.echoReceived = new Uint8Array(paths);
    this.paths = Array.from({ length: paths }, () => new PathHealth(params));
    this.preference = [...this.paths.keys()];
    this.helloHandler = sim.register((path) => this.hello(path), `${name} hello`);
    this.switchHandler = sim.register((path) => this.completeSwitch(path), `${name} switch`);
    this.holdHandler = sim.register(() => this.choose(), `${name} hold-down`);
    for (let path = 0; path < paths; path++) {
      this.scheduleHello(sim.now + stream.uniform() * hello.every, path);
    }
  }

  /** Sets the function that sends a hello over a path through another region. To be called during set-up. */
  sendHellosBy(send: (path: number) => void): void {
    this.sendHello = send;
  }

  /** The echo of a hello arrived over a path through another region. */
  receiveEcho(path: number): void {
    this.echoReceived[path] = 1;
  }

  /** Index of the path in use, or `NO_PATH`. */
  get current(): number {
    return this.inUse;
  }

  /** The line in use; undefined if the path leads through another region, or all paths are dead. */
  line(): Line | undefined {
    return this.params.lines[this.inUse]?.out;
  }

  nameOf(path: number): string {
    const { lines, via } = this.params;
    return lines[path]?.name ?? via[path - lines.length] ?? NO_PATH_NAME;
  }

  /** Sets whether probes find a path degraded. Its hellos may still arrive. */
  setBrown(path: number, brown: boolean, why: string): void {
    const health = this.paths[path];
    if (health.isBrown === brown) return;
    health.setBrown(brown, this.sim.now);
    this.recordChange(path, brown, brown ? "degraded" : "healthy again", why);
  }

  /** Prefers a path to all others while it is good. Without `path`, restores the normal order. */
  prefer(path?: number): void {
    const all = [...this.paths.keys()];
    this.preference = path === undefined ? all : [path, ...all.filter((other) => other !== path)];
    this.requested = path === undefined || path === this.inUse ? NO_PATH : path;
    this.choose();
  }

  private hello(path: number): void {
    const line = this.params.lines[path];
    if (line === undefined) this.helloVia(path);
    else this.helloOver(line, path);
    this.scheduleHello(this.sim.now + this.params.hello.every, path);
  }

  private helloVia(path: number): void {
    if (this.helloSent[path] === 1) {
      if (this.echoReceived[path] === 1) this.gotHello(path);
      else this.missedHello(path);
    }
    this.helloSent[path] = 1;
    this.echoReceived[path] = 0;
    this.sendHello(path);
  }

  /** Checks the hello that was sent a round trip ago, and is due back now. */
  private helloOver({ out, back }: RouteLine, path: number): void {
    const nowMs = this.sim.now;
    const reachedMs = nowMs - back.oneWayMs;
    const survival = (1 - out.lossShare) * (1 - back.lossShare);
    const lost =
      out.cuts.diedIn(reachedMs - out.oneWayMs, reachedMs) ||
      back.cuts.diedIn(reachedMs, nowMs) ||
      (survival < 1 && this.stream.uniform() >= survival);
    if (lost) this.missedHello(path);
    else this.gotHello(path);
  }

  private missedHello(path: number): void {
    this.missed[path] = this.missed[path] + 1;
    if (this.missed[path] !== this.params.hello.dead) return;
    this.paths[path].setDead(true, this.sim.now);
    this.recordChange(path, true, "down", `${this.params.hello.dead} keepalive probes missed`);
  }

  private gotHello(path: number): void {
    this.missed[path] = 0;
    const health = this.paths[path];
    if (!health.isDead) return;
    health.setDead(false, this.sim.now);
    this.recordChange(path, false, "up again", "keepalive probes arrive again");
  }

  /** Records a change in a path's health, and chooses the path again. */
  private recordChange(path: number, isWorse: boolean, what: string, why: string): void {
    const kind = isWorse ? "detect" : "clear";
    this.sink?.({ atMs: this.sim.now, kind, part: this.nameOf(path), text: `${what}: ${why}`, what });
    this.choose();
    const { isGood, heldUntilMs } = this.paths[path];
    if (isGood) this.sim.at(heldUntilMs, this.holdHandler);
  }

  /** Chooses the path again, unless a switch is in progress. */
  private choose(): void {
    if (this.switchingTo !== NO_PATH) return;
    const best = this.best();
    if (best === this.inUse) return;
    if (best === NO_PATH) {
      this.use(NO_PATH);
      return;
    }
    this.switchingTo = best;
    this.sim.after(this.params.switchTime, this.switchHandler, best);
  }

  private completeSwitch(path: number): void {
    this.switchingTo = NO_PATH;
    if (!this.paths[path].isDead && path !== this.inUse) this.use(path);
    this.choose();
  }

  /**
   * The first good path. While the path in use is good, a better path replaces it only after its hold-down. If no path
   * is good, a brown one: that in use, or else the first.
   */
  private best(): number {
    const { paths, inUse, preference } = this;
    const first = (matches: (path: PathHealth) => boolean) =>
      preference.find((path) => matches(paths[path])) ?? NO_PATH;
    if (inUse !== NO_PATH && paths[inUse].isGood) {
      const better = preference.slice(0, preference.indexOf(inUse));
      return better.find((path) => paths[path].heldUntilMs <= this.sim.now) ?? inUse;
    }
    const good = first(({ isGood }) => isGood);
    if (good !== NO_PATH) return good;
    const isInUseAlive = inUse !== NO_PATH && !paths[inUse].isDead;
    return isInUseAlive ? inUse : first(({ isDead }) => !isDead);
  }

  private use(path: number): void {
    const from = this.inUse;
    // A switch that operators request is a return only if it follows the normal order.
    const rankOf = (other: number) => (path === this.requested ? other : this.preference.indexOf(other));
    const isBack = path !== NO_PATH && (from === NO_PATH || rankOf(path) < rankOf(from));
    if (path === this.requested) this.requested = NO_PATH;
    this.inUse = path;
    this.switches.push({ atMs: this.sim.now, from, to: path });
    const text = `from ${this.nameOf(from)} to ${this.nameOf(path)}`;
    const kind = isBack ? "switchBack" : "switch";
    const to = path === NO_PATH ? null : this.nameOf(path);
    this.sink?.({ atMs: this.sim.now, kind, part: this.name, text, to });
  }

  private scheduleHello(atMs: number, path: number): void {
    if (atMs <= this.params.untilMs) this.sim.at(atMs, this.helloHandler, path);
  }
}

interface HoldDown {
  /** How long a path must have been good before a route returns to it [ms]. */
  holdDown: number;
  /** Maximum hold-down after relapses [ms]. */
  holdDownMax: number;
}

/**
 * What one end of a route knows of a path. The path is dead (hellos are missed), brown (hellos arrive, but probes are
 * lost or late), or good, with the time from which it may be used again.
 *
 * If a path fails again within `holdDownMax` of its recovery, its next hold-down is twice as long, up to that maximum.
 * So a path that flaps causes fewer and fewer switches (the damping of RFC 2439, without its decay).
 */
export class PathHealth {
  /** When the path may be used again [ms]; Infinity while it is not good. */
  heldUntilMs = Number.NEGATIVE_INFINITY;
  isDead = false;
  isBrown = false;

  private readonly params: HoldDown;
  private holdMs: number;
  private recoveredMs = Number.NEGATIVE_INFINITY;

  constructor(params: HoldDown) {
    this.params = params;
    this.holdMs = params.holdDown;
  }

  get isGood(): boolean {
    return !this.isDead && !this.isBrown;
  }

  setDead(dead: boolean, nowMs: number): void {
    const wasGood = this.isGood;
    this.isDead = dead;
    this.changed(wasGood, nowMs);
  }

  setBrown(brown: boolean, nowMs: number): void {
    const wasGood = this.isGood;
    this.isBrown = brown;
    this.changed(wasGood, nowMs);
  }

  private changed(wasGood: boolean, nowMs: number): void {
    if (wasGood === this.isGood) return;
    if (this.isGood) {
      this.recoveredMs = nowMs;
      this.heldUntilMs = nowMs + this.holdMs;
      return;
    }
    const { holdDown, holdDownMax } = this.params;
    const isRelapse = nowMs - this.recoveredMs < holdDownMax;
    this.holdMs = isRelapse ? Math.max(holdDown, Math.min(2 * this.holdMs, holdDownMax)) : holdDown;
    this.heldUntilMs = Number.POSITIVE_INFINITY;
  }
}
