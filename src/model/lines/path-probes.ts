import type { RandomStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";

export interface ProbeParams {
  /** Name in errors and events. */
  name: string;
  /** Time between two probes of a path [ms]. */
  every: number;
  /** By path: an echo that takes longer than this counts as lost [ms]. */
  late: readonly number[];
  /** Length of the window in which probes are counted [ms]. */
  window: number;
  /** A path counts as degraded from this share of lost and late probes on, 0..1. */
  brown: number;
  /** A degraded path counts as good again when its share of lost and late probes is at most this, 0..1. */
  clear: number;
  /** When to stop sending probes [ms]. */
  untilMs: number;
  /** Sends a probe on its path. */
  send: (path: number, probe: number) => void;
  /** Called when a path degrades or recovers. */
  judge: (path: number, brown: boolean, why: string) => void;
}

/**
 * Measures the quality of a route's paths with probes, which queue and get lost like messages. Hellos cannot measure
 * it, because they have priority.
 *
 * Each path gets a probe once per interval, `every`. A probe is bad if its echo has not arrived after `late`. The
 * window has n = window / every probes. A path becomes *brown* (degraded) when at least brown x n of them are bad, and
 * good again when at most clear x n are bad.
 *
 * So a path that delivers nothing is detected after m = ceil(brown x n) probes. This takes m - 1 to m intervals, plus
 * `late`, rounded up to whole intervals.
 */
export class PathProbes {
  private readonly sim: Simulation;
  private readonly params: ProbeParams;
  /** By path: number of newer probes after which a probe is evaluated. */
  private readonly evaluationLags: readonly number[];
  private readonly windowProbes: number;
  private readonly handler: number;
  /** By path: probes sent, and bad probes in the window. */
  private readonly sent: Int32Array;
  private readonly bad: Int32Array;
  private readonly brown: Uint8Array;
  /** By path and probe: when it was sent [ms], and whether its echo arrived in time. */
  private readonly sentMs: Float64Array;
  private readonly inTime: Uint8Array;
  private readonly ring: number;

  /** The first probe of each path is sent at a random time within the first interval. Takes one random number per path. */
  constructor(sim: Simulation, params: ProbeParams, stream: RandomStream) {
    const { name, every, late, window, clear, brown } = params;
    const paths = late.length;
    if (!(every > 0 && late.every((ms) => ms > 0) && window >= every && clear < brown)) {
      throw new RangeError(
        `${name}: every and late must be above 0, window at least every, and clear below brown`,
      );
    }
    this.sim = sim;
    this.params = params;
    this.evaluationLags = late.map((ms) => Math.ceil(ms / every));
    this.windowProbes = Math.round(window / every);
    this.ring = this.windowProbes + Math.max(0, ...this.evaluationLags) + 1;
    this.sent = new Int32Array(paths);
    this.bad = new Int32Array(paths);
    this.brown = new Uint8Array(paths);
    this.sentMs = new Float64Array(paths * this.ring);
    this.inTime = new Uint8Array(paths * this.ring);
    this.handler = sim.register((path) => this.tick(path), `${name} probe`);
    for (let path = 0; path < paths; path++) {
      this.schedule(sim.now + stream.uniform() * every, path);
    }
  }

  /** The echo of a probe arrived. */
  receiveEcho(path: number, probe: number): void {
    const index = path * this.ring + (probe % this.ring);
    const isStored = probe > this.sent[path] - this.ring;
    if (isStored && this.sim.now - this.sentMs[index] <= this.params.late[path]) this.inTime[index] = 1;
  }

  private tick(path: number): void {
    const nowMs = this.sim.now;
    const probe = this.sent[path];
    this.evaluate(path, probe - this.evaluationLags[path]);
    const index = path * this.ring + (probe % this.ring);
    this.sentMs[index] = nowMs;
    this.inTime[index] = 0;
    this.sent[path] = probe + 1;
    this.params.send(path, probe);
    this.schedule(nowMs + this.params.every, path);
  }

  /** Adds a probe to the window, and removes the oldest. */
  private evaluate(path: number, probe: number): void {
    if (probe < 0) return;
    const first = path * this.ring;
    const oldest = probe - this.windowProbes;
    let bad = this.bad[path];
    if (this.inTime[first + (probe % this.ring)] === 0) bad++;
    if (oldest >= 0 && this.inTime[first + (oldest % this.ring)] === 0) bad--;
    this.bad[path] = bad;
    const { brown, clear, judge } = this.params;
    const isBrown = this.brown[path] === 1;
    const changes = isBrown ? bad <= clear * this.windowProbes : bad >= brown * this.windowProbes;
    if (!changes) return;
    this.brown[path] = isBrown ? 0 : 1;
    judge(path, !isBrown, `${bad} of the last ${this.windowProbes} probes lost or late`);
  }

  private schedule(atMs: number, path: number): void {
    if (atMs <= this.params.untilMs) this.sim.at(atMs, this.handler, path);
  }
}
