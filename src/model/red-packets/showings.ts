import { enlarge } from "../../kernel/enlarge.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import { CallDeadlines } from "../base/call-deadlines.ts";
import type { RegionIndex } from "../base/numbers.ts";

/** A packet to be shown in another region, without a receipt yet. */
interface Showing {
  to: number;
  packet: number;
  members: number;
  first: number;
  tries: number;
}

/** A packet for which no receipt came. Only the other region knows whether it was shown. */
export interface UnconfirmedShowing {
  to: number;
  number: number;
  members: number;
  /** When the sender gave up [ms]. */
  atMs: number;
}

/** Counts of packets shown in other regions, if they are resent until a receipt comes. */
export interface ShowingCounts {
  /** Number of packets times destination regions, and of repeated messages. */
  sent: number;
  again: number;
  /**
   * Packets given up after the last attempt, and their members. These have not seen the packet, unless only receipts were lost.
   */
  givenUp: number;
  unseen: number;
  /** Packets from other regions that were shown here, and repeated messages from there. */
  shown: number;
  twice: number;
}

/**
 * Packets shown to groups in other regions, resent until a receipt comes. The sending edge keeps each one, resends it
 * at its deadline a limited number of times, and then gives up. The other edge shows each number once, and sends a
 * receipt for each message.
 *
 * A message also names the oldest number that may still come. Older ones have been received or given up, so the
 * receiving edge shows them no more.
 */
export class Showings {
  readonly counts: ShowingCounts = { sent: 0, again: 0, givenUp: 0, unseen: 0, shown: 0, twice: 0 };

  /** Maximum number of attempts for one packet. */
  most = 1;
  readonly unconfirmed: UnconfirmedShowing[] = [];
  /** By sending region and number: 1 if the packet was shown here. */
  readonly isShown: Uint8Array[];

  private readonly retries: number;
  private readonly post: (to: number, packet: number, members: number, first: number, number: number) => void;
  private readonly giveUp: (to: number, members: number) => void;
  private readonly deadlines: CallDeadlines;
  /** By number, in ascending order. */
  private readonly open = new Map<number, Showing>();
  private numbered = 0;
  /** By region: the oldest number that may still come. */
  private readonly from: Float64Array;

  constructor(options: {
    sim: Simulation;
    /** Maximum number of retries. */
    retries: number;
    /** Timeout for a receipt [ms]. */
    timeoutMs: number;
    regions: number;
    /** Sends a message that shows a packet. */
    post: (to: number, packet: number, members: number, first: number, number: number) => void;
    /** Called for members who will not see a packet. */
    giveUp: (to: number, members: number) => void;
  }) {
    this.retries = options.retries;
    this.post = options.post;
    this.giveUp = options.giveUp;
    this.deadlines = new CallDeadlines(
      options.sim,
      options.timeoutMs,
      (number, tries) => this.open.get(number)?.tries === tries,
      (number) => this.overdue(number),
    );
    this.isShown = Array.from({ length: options.regions }, () => new Uint8Array(1024));
    this.from = new Float64Array(options.regions);
  }

  /** Packets without a receipt that have not been given up. */
  get underWay(): number {
    return this.open.size;
  }

  /** The oldest number without a receipt: no earlier one will be sent again. */
  get oldest(): number {
    const [first] = this.open.keys();
    return first ?? this.numbered;
  }

  /** Shows a packet to members in another region, now. */
  send(to: number, packet: number, members: number, first: number): void {
    const number = this.numbered++;
    const showing = { to, packet, members, first, tries: 1 };
    this.open.set(number, showing);
    this.counts.sent++;
    this.put(number, showing);
  }

  /** Handles a receipt. */
  received(number: number): void {
    this.open.delete(number);
  }

  /** Whether a packet from a region still has to be shown here. */
  isNew(region: RegionIndex, number: number, oldest: number): boolean {
    const { isShown, from } = this;
    from[region] = Math.max(from[region], oldest);
    if (number >= isShown[region].length) isShown[region] = enlarge(isShown[region], 2 * number);
    if (number < from[region] || isShown[region][number] === 1) {
      this.counts.twice++;
      return false;
    }
    isShown[region][number] = 1;
    this.counts.shown++;
    return true;
  }

  private overdue(number: number): void {
    const showing = this.open.get(number) as Showing;
    if (showing.tries > this.retries) {
      this.open.delete(number);
      this.counts.givenUp++;
      this.counts.unseen += showing.members;
      this.unconfirmed.push({ to: showing.to, number, members: showing.members, atMs: this.deadlines.nowMs });
      this.giveUp(showing.to, showing.members);
      return;
    }
    showing.tries++;
    this.most = Math.max(this.most, showing.tries);
    this.counts.again++;
    this.put(number, showing);
  }

  private put(number: number, { to, packet, members, first, tries }: Showing): void {
    this.deadlines.set(number, tries);
    this.post(to, packet, members, first, number);
  }
}
