import { Inbox, MESSAGE_FIELDS } from "../../kernel/inbox.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import { M_ON_LINE, toRegion } from "../base/mail.ts";
import { RETRANSMISSIONS_MAX, RETRANSMIT_MAX_MS, RETRANSMIT_MIN_MS } from "../network/retransmission.ts";
import type { Steps } from "../network/step-function.ts";
import type { RegionLines } from "./region-lines.ts";

/**
 * A cut uses up the open connections. These are Linux's pauses between the tries of a new connection, with the defaults of
 * `tcp_syn_linear_timeouts` and `tcp_syn_retries` [ms]. After the last pause Linux gives up, and the caller is assumed to connect again.
 */
const CONNECT_PAUSES_MS = [1000, 1000, 1000, 1000, 1000, 2000, 4000, 8000, 16_000, 32_000, 64_000];

/** Time between two checks whether messages without a deadline have a path again [ms]. */
const CHECK_MS = 50;

/** Stands for a missing deadline in a stamp [ms]. */
const UNTIL_MAX_MS = 2 ** 44;
const LOSSES = RETRANSMISSIONS_MAX + 1;
const STATES = LOSSES * CONNECT_PAUSES_MS.length;

/**
 * A stamp is the state of TCP for a message, in one number: when its sender gives up [ms], how many tries of its connection a cut has
 * lost, and how often it was lost by chance.
 */
export const firstStamp = (untilMs: number): number => STATES * Math.min(UNTIL_MAX_MS, Math.ceil(untilMs));
export const untilMsOf = (stamp: number): number => Math.floor(stamp / STATES);
const connectTriesOf = (stamp: number): number => Math.floor((stamp % STATES) / LOSSES);

/** The stamp for the next try. */
export function nextStamp(stamp: number, isCut: boolean): number {
  if (!isCut) return stamp % LOSSES === RETRANSMISSIONS_MAX ? stamp : stamp + 1;
  const tries = connectTriesOf(stamp);
  return stamp + LOSSES * (((tries + 1) % CONNECT_PAUSES_MS.length) - tries);
}

/** The time from a lost try to the next one [ms]. */
export const pauseMsOf = (stamp: number, isCut: boolean, roundTripMs: number): number =>
  isCut
    ? CONNECT_PAUSES_MS[connectTriesOf(stamp)]
    : Math.min(RETRANSMIT_MAX_MS, (RETRANSMIT_MIN_MS + roundTripMs) * 2 ** (stamp % LOSSES));

interface ResendsOptions {
  sim: Simulation;
  lines: RegionLines;
  /** 1 while the region is lost, and its connections with it. */
  lost: Steps;
  /** Sends a held message again, now; or counts it as lost for good. */
  send: (held: Inbox, slot: number) => void;
  giveUp: (held: Inbox, slot: number) => void;
}

/** The messages that a region's lines have lost, until TCP sends them again. */
export class Resends {
  /** The messages, with the fields that they have in the mail. */
  readonly held = new Inbox();
  private readonly options: ResendsOptions;
  private readonly dueHandler: number;
  private readonly checkHandler: number;
  /**
   * By region: messages without a deadline whose path is cut, each followed by the time of its last try [ms]. Their tries have no events,
   * which would grow with the square of the cut's length.
   */
  private readonly parked: number[][] = [];

  constructor(options: ResendsOptions) {
    this.options = options;
    this.dueHandler = options.sim.register((slot) => this.due(slot), "TCP sends again");
    this.checkHandler = options.sim.register((to) => this.check(to), "TCP looks for a path");
  }

  /** Holds a message until `atMs`. Returns its slot in `held`, whose fields the caller fills. */
  hold(atMs: number, address: number): number {
    const slot = this.held.take(0, address);
    this.options.sim.post(atMs, this.dueHandler, slot);
    return slot;
  }

  private due(slot: number): void {
    const { held } = this;
    const { sim, lost, send, giveUp } = this.options;
    const to = toRegion(held.arg[slot]);
    if (lost.at(sim.now) === 1) giveUp(held, slot);
    else if (untilMsOf(held.get(slot, M_ON_LINE)) < UNTIL_MAX_MS || !this.isCut(to)) send(held, slot);
    else {
      this.parked[to] ??= [];
      if (this.parked[to].push(slot, sim.now) === 2) sim.post(sim.now + CHECK_MS, this.checkHandler, to);
      return;
    }
    held.free(slot);
  }

  private check(to: number): void {
    const { sim, lost } = this.options;
    if (this.isCut(to) && lost.at(sim.now) === 0) {
      sim.post(sim.now + CHECK_MS, this.checkHandler, to);
      return;
    }
    const parked = this.parked[to];
    const { fields } = this.held;
    for (let i = 0; i < parked.length; i += 2) {
      const at = parked[i] * MESSAGE_FIELDS + M_ON_LINE;
      let tryMs = parked[i + 1];
      while (tryMs <= sim.now) {
        tryMs += pauseMsOf(fields[at], true, 0);
        fields[at] = nextStamp(fields[at], true);
      }
      sim.post(tryMs, this.dueHandler, parked[i]);
    }
    parked.length = 0;
  }

  private isCut(to: number): boolean {
    return this.options.lines.firstLine(to)?.losesAll ?? true;
  }
}
