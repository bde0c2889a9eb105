import type { Federation } from "../../kernel/federation.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import { NEVER } from "../base/never.ts";
import type { RegionIndex } from "../base/numbers.ts";
import { type Line, USE_TRANSIT } from "./line.ts";
import { LossPace } from "./loss-pace.ts";
import type { RegionLines } from "./region-lines.ts";
import { RETRY_MS, type Stream, type StreamLines } from "./stream.ts";

/** A stream may be ahead of a detour's second line by the round trip to it, and by this time [ms]. */
const AHEAD_MS = 100;

/** What the mail between a stream's region and that of its detour says. */
const PIECE = 0;
const PASSED = 1;
const RETURNED = 2;

/** Fields of that mail: the stream's number in its region, a number of bytes, and the delay of the detour's first line [ms]. */
const M_STREAM = 0;
const M_BYTES = 1;
const M_DELAY = 2;
/** PIECE: the destination, and 1 if the stream has a `pace`. PASSED: the arguments of `Stream.passed` and `Stream.resume`, and the second line's loss. */
const M_TO = 3;
const M_PACED = 4;
const M_LEFT = 3;
const M_WINDOW = 4;
const M_LOSS = 5;

/** The bytes of another region's stream that wait for the second line of a detour. */
class Relay {
  from = 0;
  stream = 0;
  to = 0;
  bytes = 0;
  delayMs = -0;
  isPaused = false;
  pace: LossPace | undefined = undefined;
}

/** Size of a stream's next piece, of at most `bytes` [simulated bytes]. */
const pieceOf = (bytes: number, line: Line, pace: LossPace | undefined): number =>
  Math.min(bytes, line.pieceBytes, pace?.pieceBytes(line) ?? bytes);

interface StreamPostOptions {
  federation: Federation;
  region: RegionIndex;
  lines: RegionLines;
  /** The `handler` of a region. */
  handlerOf: (region: RegionIndex) => number;
}

/**
 * Puts the pieces of streams on a region's lines. On a detour, the region in between puts them on its own line, and reports back. So a
 * stream shares each line with all other traffic there, and is as slow as the slower one.
 */
export class StreamPost {
  readonly handler: number;
  private readonly options: StreamPostOptions;
  private readonly sim: Simulation;
  /** This region's streams that have taken a detour. */
  private readonly streams: Stream[] = [];
  private readonly relays: Relay[] = [];
  /** By region and stream: the number of its relay. */
  private readonly relayOf: number[][] = [];
  private readonly relayHandler: number;

  constructor(options: StreamPostOptions) {
    const { federation, region } = options;
    this.options = options;
    this.sim = federation.district(region);
    this.handler = federation.onMessage(region, (slot) => this.arrived(slot), "stream on a detour");
    this.relayHandler = this.sim.register((number) => {
      this.relays[number].isPaused = false;
      this.relay(number);
    }, "detour goes on");
  }

  /** The lines for streams with a purpose in `LINE_USES`. */
  linesFor(use: number): StreamLines {
    return { carry: (stream, to, bytes) => this.carry(stream, to, bytes, use) };
  }

  private carry(stream: Stream, to: number, bytesMax: number, use: number): number {
    const { lines } = this.options;
    const line = lines.firstLine(to);
    if (line === undefined) return NEVER;
    const { pace } = stream;
    const nowMs = this.sim.now;
    const bytes = pieceOf(bytesMax, line, pace);
    const leftMs = line.fill(nowMs, bytes, use);
    if (leftMs === NEVER) return NEVER;
    stream.took(bytes);
    const hop = lines.firstHop(to);
    // As for calls, the second line of a detour is taken to be as long as the first.
    const roundTripMs = (hop === to ? 2 : 4) * line.oneWayMs;
    if (hop === to) stream.passed(bytes, leftMs + stream.roundsMs(line.lossShare, roundTripMs));
    else {
      const paced = pace === undefined ? 0 : 1;
      this.mail(hop, leftMs + line.oneWayMs, PIECE, this.numberOf(stream), bytes, line.oneWayMs, to, paced);
    }
    return Math.max(line.nextPieceMs(leftMs), pace?.nextMs(nowMs, line, bytes, roundTripMs) ?? nowMs);
  }

  private numberOf(stream: Stream): number {
    const number = this.streams.indexOf(stream);
    return number >= 0 ? number : this.streams.push(stream) - 1;
  }

  private arrived(slot: number): void {
    const inbox = this.options.federation.inbox(this.options.region);
    const number = inbox.get(slot, M_STREAM);
    const bytes = inbox.get(slot, M_BYTES);
    if (inbox.arg[slot] === PIECE) {
      const isPaced = inbox.get(slot, M_PACED) === 1;
      this.hold(inbox.from[slot], number, bytes, inbox.get(slot, M_DELAY), inbox.get(slot, M_TO), isPaced);
      return;
    }
    const stream = this.streams[number];
    const windowBytes = inbox.get(slot, M_WINDOW);
    if (inbox.arg[slot] === PASSED) {
      const firstLoss = this.options.lines.directLine(inbox.from[slot])?.lossShare ?? 0;
      const loss = 1 - (1 - firstLoss) * (1 - inbox.get(slot, M_LOSS));
      stream.passed(bytes, inbox.get(slot, M_LEFT) + stream.roundsMs(loss, 4 * inbox.get(slot, M_DELAY)));
    } else stream.returned(bytes);
    stream.resume(windowBytes);
  }

  private hold(
    from: number,
    stream: number,
    bytes: number,
    delayMs: number,
    to: number,
    isPaced: boolean,
  ): void {
    this.relayOf[from] ??= [];
    this.relayOf[from][stream] ??= this.relays.push(new Relay()) - 1;
    const number = this.relayOf[from][stream];
    const relay = this.relays[number];
    relay.from = from;
    relay.stream = stream;
    relay.to = to;
    relay.delayMs = delayMs;
    if (isPaced) relay.pace ??= new LossPace();
    relay.bytes += bytes;
    this.relay(number);
  }

  private relay(number: number): void {
    const { sim } = this;
    const relay = this.relays[number];
    while (relay.bytes > 0 && !relay.isPaused) {
      const line = this.options.lines.directLine(relay.to);
      if (line === undefined || line.cuts.isCut) {
        this.mail(relay.from, sim.now + relay.delayMs, RETURNED, relay.stream, relay.bytes);
        relay.bytes = 0;
        return;
      }
      const nextMs = this.passOn(relay, line);
      relay.isPaused = nextMs > sim.now;
      if (relay.isPaused) sim.post(nextMs, this.relayHandler, number);
    }
  }

  /** Puts a piece on the second line. Returns when to go on [ms]. */
  private passOn(relay: Relay, line: Line): number {
    const nowMs = this.sim.now;
    const { from, stream, delayMs, pace } = relay;
    const bytes = pieceOf(relay.bytes, line, pace);
    const leftMs = line.fill(nowMs, bytes, USE_TRANSIT);
    if (leftMs === NEVER) return nowMs + RETRY_MS;
    relay.bytes -= bytes;
    const windowBytes = Math.min(line.bytesIn(2 * delayMs + AHEAD_MS), 2 * (pace?.pieceBytes(line) ?? NEVER));
    this.mail(
      from,
      nowMs + delayMs,
      PASSED,
      stream,
      bytes,
      delayMs,
      leftMs - delayMs,
      windowBytes,
      line.lossShare,
    );
    const roundTripMs = 2 * (delayMs + line.oneWayMs);
    return Math.max(line.nextPieceMs(leftMs), pace?.nextMs(nowMs, line, bytes, roundTripMs) ?? nowMs);
  }

  private mail(
    to: number,
    atMs: number,
    what: number,
    f0: number,
    f1: number,
    f2 = 0,
    f3 = 0,
    f4 = 0,
    f5 = 0,
  ): void {
    const { federation, region, handlerOf } = this.options;
    federation.send(region, to, atMs, handlerOf(to), what, f0, f1, f2, f3, f4, f5);
  }
}
