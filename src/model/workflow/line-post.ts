import type { Federation } from "../../kernel/federation.ts";
import type { RandomStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import { STEP_WINDOW_MS } from "../../scenario/windows.ts";
import { WindowedCounts } from "../../stats/time-series.ts";
import type { BlastCounts } from "../measure/blast-counts.ts";
import type { ChainCounts } from "../measure/chain-counts.ts";
import type { IncomingLine, Line } from "../network/line.ts";
import {
  USE_ANSWERS,
  USE_CALLS,
  USE_COPIES,
  USE_KEEP_ALIVE,
  USE_PROBES,
  USE_SHOWN,
  USE_TRANSIT,
} from "../network/line.ts";
import type { Route } from "../network/route.ts";
import { NO_PATH } from "../network/route.ts";
import type { Directory } from "./mail.ts";
import {
  address,
  CALL,
  ECHO,
  FAN_OUT,
  fromRegion,
  HANDSHAKE,
  kindOf,
  lineOf,
  M_BYTES,
  M_ON_LINE,
  M_PATH,
  M_PROBE,
  PROBE,
  SERVICE_CALL,
  toRegion,
} from "./mail.ts";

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

/** Receives the echo of a probe, or of a `HELLO`, for a path to a region. */
type EchoSink = (region: number, path: number, probe: number) => void;

/** Number of a hello among the probes. */
export const HELLO = -1;

/** Purpose of a message on a line, by kind. */
const USE_OF: readonly number[] = [
  USE_CALLS,
  USE_ANSWERS,
  USE_SHOWN,
  USE_PROBES,
  USE_PROBES,
  USE_CALLS,
  USE_ANSWERS,
  USE_CALLS,
  USE_ANSWERS,
  USE_COPIES,
  USE_ANSWERS,
  USE_CALLS,
  USE_ANSWERS,
];

/** Size of a handshake segment or a receipt, which consist of headers [bytes]. */
const HEADER_BYTES = 66;

/**
 * A region's ends of the lines: chooses the path of messages to other regions, and computes their loss and delay.
 *
 * If a route has no line left, messages go through a third region, which forwards them over one line of its own. No part is
 * notified when a line loses a message.
 */
export class LinePost {
  /** By region: messages without a path. */
  readonly unsent: Float64Array;
  /** By second: group members who were not shown a packet, so they could not grab. */
  readonly unseen = new WindowedCounts(1, STEP_WINDOW_MS);
  private readonly federation: Federation;
  private readonly sim: Simulation;
  private readonly region: number;
  private readonly district: number;
  private readonly directory: Directory;
  private readonly ways: readonly (WayTo | undefined)[];
  private readonly campusDelayMs: number;
  private readonly serviceBytes: number;
  private readonly batches: Batches | undefined;
  private readonly blasts: readonly BlastCounts[];
  private readonly chain: ChainCounts;
  private readonly stream: RandomStream;
  private readonly probeStream: RandomStream;
  private readonly showsAgain: boolean;
  private echoSink: EchoSink = () => {};

  constructor(options: {
    federation: Federation;
    region: number;
    district: number;
    directory: Directory;
    /** By region; undefined for this one. */
    ways: readonly (WayTo | undefined)[];
    /** One way between an edge and an IDC of its region [ms]. */
    campusDelayMs: number;
    /** Size of a message between services [bytes]. */
    serviceBytes: number;
    /** Only if messages are combined into batches. */
    batches?: Batches | undefined;
    /** Counts of each fault's effects. */
    blasts: readonly BlastCounts[];
    /** Counts of round trips and messages. */
    chain: ChainCounts;
    stream: RandomStream;
    /** Draws the losses of probes. They do not depend on the traffic, so a rehearsal of the routes has the same. */
    probeStream: RandomStream;
    /** Whether a message that shows a packet is sent again after a loss. */
    showsAgain: boolean;
  }) {
    this.federation = options.federation;
    this.sim = options.federation.district(options.district);
    this.region = options.region;
    this.district = options.district;
    this.directory = options.directory;
    this.ways = options.ways;
    this.unsent = new Float64Array(options.ways.length);
    this.campusDelayMs = options.campusDelayMs;
    this.serviceBytes = options.serviceBytes;
    this.batches = options.batches;
    this.blasts = options.blasts;
    this.chain = options.chain;
    this.stream = options.stream;
    this.probeStream = options.probeStream;
    this.showsAgain = options.showsAgain;
  }

  /** Sends a message at `leaveMs`, now or slightly later, over the current path to another region. */
  send(
    leaveMs: number,
    kind: number,
    from: number,
    to: number,
    step: number,
    f0 = 0,
    f1 = 0,
    f2 = 0,
    f3 = 0,
    f4 = 0,
    f5 = 0,
    f6 = 0,
  ): void {
    const paths = this.ways[to];
    const path = paths === undefined ? -1 : paths.route.current;
    if (paths === undefined || path < 0) {
      this.hasNoPath(to, kind, f1);
      return;
    }
    const hop = nextHop(paths, path, to);
    const use = hop === to && from === this.region ? USE_OF[kind] : USE_TRANSIT;
    const line = this.lineOn(path, hop, to);
    this.over(line, hop, use, leaveMs, kind, from, to, step, f0, f1, f2, f3, f4, f5, f6);
  }

  /**
   * Sends a write to a copy in another region. It uses bandwidth on the first line of the current path. The replica group
   * computes its arrival.
   */
  copy(nowMs: number, to: number): void {
    this.firstLine(to)?.send(nowMs, this.serviceBytes, this.stream, USE_COPIES);
  }

  /** Puts bytes of a database's log on the first line of the current path. Returns when they have left, or Infinity [ms]. */
  replicate(to: number, bytes: number): number {
    return this.firstLine(to)?.fill(this.sim.now, bytes, USE_COPIES) ?? Number.POSITIVE_INFINITY;
  }

  /** Sends keep-alives of connections to another region, which use bandwidth on the first line. */
  keepAlive(nowMs: number, to: number, bytes: number): void {
    this.firstLine(to)?.fill(nowMs, bytes, USE_KEEP_ALIVE);
  }

  /** The first line on the current path to a region. */
  private firstLine(to: number): Line | undefined {
    const paths = this.ways[to];
    const path = paths === undefined ? -1 : paths.route.current;
    if (paths === undefined || path < 0) return undefined;
    const hop = nextHop(paths, path, to);
    return this.ways[hop]?.lines[this.lineOn(path, hop, to)];
  }

  /** Forwards a message of another region to a third region. */
  relay(
    nowMs: number,
    kind: number,
    from: number,
    to: number,
    step: number,
    f0: number,
    f1: number,
    f2: number,
    f3: number,
    f4: number,
    f5: number,
    f6: number,
  ): void {
    const use = kind === PROBE || kind === ECHO ? USE_PROBES : USE_TRANSIT;
    this.over(this.lineTo(to), to, use, nowMs, kind, from, to, step, f0, f1, f2, f3, f4, f5, f6);
  }

  /** Sends a probe of `bytes`, or a `HELLO`, over a path to another region. */
  probe(nowMs: number, to: number, path: number, probe: number, bytes: number): void {
    const hop = nextHop(this.ways[to] as WayTo, path, to);
    const line = this.lineOn(path, hop, to);
    this.over(line, hop, USE_PROBES, nowMs, PROBE, this.region, to, 0, path, probe, bytes);
  }

  /** Sets the receiver of echoes, during set-up. */
  echoesTo(sink: EchoSink): void {
    this.echoSink = sink;
  }

  /** Handles a probe or an echo in the inbox. Another region's probe returns over the same path. */
  probeArrived(slot: number): void {
    const inbox = this.federation.inbox(this.district);
    const nowMs = this.sim.now;
    const arg = inbox.arg[slot];
    const hop = inbox.from[slot];
    const kind = kindOf(arg);
    if (this.died(hop, lineOf(arg), inbox.get(slot, M_ON_LINE), nowMs, kind, 0)) return;
    const from = fromRegion(arg);
    const path = inbox.get(slot, M_PATH);
    const probe = inbox.get(slot, M_PROBE);
    const bytes = inbox.get(slot, M_BYTES);
    if (toRegion(arg) !== this.region)
      this.relay(nowMs, kind, from, toRegion(arg), 0, path, probe, bytes, 0, 0, 0, 0);
    else if (kind === ECHO) this.echoSink(from, path, probe);
    else {
      const back = this.lineOn(lineOf(arg), hop, from);
      this.over(back, hop, USE_PROBES, nowMs, ECHO, this.region, from, 0, path, probe, bytes);
    }
  }

  /** Whether the route to a region has a path that this end believes to work. */
  hasPathTo(region: number): boolean {
    return (this.ways[region]?.route.current ?? NO_PATH) !== NO_PATH;
  }

  /** Whether a message from a region was lost because its line was cut meanwhile. */
  died(hop: number, line: number, sentMs: number, nowMs: number, kind: number, members: number): boolean {
    const paths = this.ways[hop] as WayTo;
    if (!paths.back[line].cuts.diedIn(sentMs, nowMs)) return false;
    this.swallowed(kind, members, hop);
    return true;
  }

  /** The line to the next region of a path. A direct path has the number of its line. */
  private lineOn(path: number, hop: number, to: number): number {
    return hop === to ? path : this.lineTo(hop);
  }

  /** The current line to a region, or -1. A message takes at most one detour. */
  private lineTo(region: number): number {
    const paths = this.ways[region] as WayTo;
    return paths.route.current < paths.lines.length ? paths.route.current : -1;
  }

  private over(
    index: number,
    hop: number,
    use: number,
    leaveMs: number,
    kind: number,
    from: number,
    to: number,
    step: number,
    f0: number,
    f1: number,
    f2: number,
    f3 = 0,
    f4 = 0,
    f5 = 0,
    f6 = 0,
  ): void {
    if (index < 0) {
      if (use !== USE_PROBES) this.hasNoPath(to, kind, f1);
      return;
    }
    const nowMs = this.sim.now;
    const line = (this.ways[hop] as WayTo).lines[index];
    const { batches } = this;
    let bytes = kind < HANDSHAKE ? this.serviceBytes : kind < SERVICE_CALL ? HEADER_BYTES : f2;
    let heldMs = 0;
    if (batches !== undefined && use !== USE_PROBES) {
      batches.join(line, leaveMs, bytes);
      ({ bytes, heldMs } = batches);
    }
    if (use !== USE_PROBES) this.chain.line(step, bytes);
    const dueMs =
      use === USE_PROBES
        ? line.probe(nowMs, f2, this.probeStream)
        : line.send(nowMs, bytes, this.stream, use);
    if (dueMs === Number.POSITIVE_INFINITY) {
      this.swallowed(kind, f1, to);
      return;
    }
    const { directory } = this;
    const isStraight = directory.callsGoStraight && kind === CALL && hop === to;
    // The hop from that region's edge to the campus is counted here, because the message bypasses the edge.
    if (isStraight) this.chain.hop(step);
    // The line accepts messages in the order of the clock. A message that leaves later arrives correspondingly later.
    const atEdgeMs = dueMs + heldMs + (leaveMs - nowMs);
    this.federation.send(
      this.district,
      (isStraight ? directory.setDistrict[f2] : directory.edgeDistrict[hop]) as number,
      isStraight ? atEdgeMs + this.campusDelayMs : atEdgeMs,
      (isStraight ? directory.setHandler[f2] : directory.edgeHandler[hop]) as number,
      address(kind, from, to, step, index),
      f0,
      f1,
      f2,
      f3,
      f4,
      f5,
      f6,
      leaveMs,
    );
  }

  private hasNoPath(to: number, kind: number, members: number): void {
    this.unsent[to] = this.unsent[to] + 1;
    this.swallowed(kind, members, to);
  }

  /** Handles a message that a line has lost. It may be sent again. */
  private swallowed(kind: number, members: number, region: number): void {
    if (!this.showsAgain) this.lost(kind, members, region);
  }

  /** Counts a message that is lost for good. If it would have shown a packet, all group members there are affected. */
  lost(kind: number, members: number, district: number): void {
    if (kind !== FAN_OUT) return;
    const nowMs = this.sim.now;
    this.unseen.add(0, nowMs, members);
    for (const blast of this.blasts) blast.countUnseen(district, members, nowMs);
  }
}

/** The next region on a path: the destination, or the region of a detour. */
function nextHop({ lines, via }: WayTo, path: number, to: number): number {
  return path < lines.length ? to : via[path - lines.length];
}

/**
 * Messages on a line leave together at fixed ticks, and share one header. The line itself receives each message when it is due,
 * so its bytes are right and in order, but not the burst at a tick.
 */
export class Batches {
  /** Size that the last message adds to its batch [bytes], and its wait for the tick [ms]. */
  bytes = 0;
  heldMs = 0;

  private readonly every: number;
  private readonly headers: number;
  private readonly scaleK: number;
  /** By line: the tick of the last batch. */
  private readonly last = new Map<object, number>();

  /** @param options.scaleK one simulated message stands for k: a batch holds k times as many, with one header */
  constructor(options: { every: number; headers: number; scaleK: number }) {
    this.every = options.every;
    this.headers = options.headers;
    this.scaleK = options.scaleK;
  }

  /** Adds a message of `bytes`, including headers, that is due on a line at `leaveMs`. */
  join(line: object, leaveMs: number, bytes: number): void {
    const tick = Math.ceil(leaveMs / this.every);
    const opens = this.last.get(line) !== tick;
    if (opens) this.last.set(line, tick);
    this.heldMs = tick * this.every - leaveMs;
    this.bytes = Math.max(0, bytes - this.headers) + (opens ? this.headers / this.scaleK : 0);
  }
}
