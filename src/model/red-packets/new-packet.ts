import type { Distribution } from "../../kernel/distribution.ts";
import type { QuasiRandomDraws } from "../../kernel/even-draws.ts";
import type { RandomStream } from "../../kernel/random.ts";
import type { RequestSlot } from "../base/numbers.ts";
import type { RequestTable } from "../base/request-table.ts";
import type { OrderKeys } from "../base/ring.ts";

/** The distribution of the number of shares of one kind of packet. */
export interface ShareMix {
  /** Numbers of shares and their cumulative frequencies. */
  shares: readonly number[];
  upTo: readonly number[];
}

/** An amount is an int32. A heavy-tailed distribution may exceed this limit of 21 million yuan. */
const FEN_MAX = 2 ** 31 - 1;

interface NewPacketOptions {
  requests: RequestTable;
  wonShares: ShareMix;
  wonAmountFen: Distribution;
  sentShares: ShareMix;
  sentAmountFen: Distribution;
  keys: OrderKeys;
  /** Draws the number of shares. */
  shareDraws: QuasiRandomDraws;
  stream: RandomStream;
}

/**
 * Draws a new packet when it is won or sent: its amount in fen, its number of shares, and its creator's position on
 * the ring. Every share gets at least one fen.
 */
export class NewPacket {
  private readonly options: NewPacketOptions;

  constructor(options: NewPacketOptions) {
    this.options = options;
  }

  won(slot: RequestSlot): void {
    this.fill(slot, this.options.wonShares, this.options.wonAmountFen);
  }

  sent(slot: RequestSlot): void {
    this.fill(slot, this.options.sentShares, this.options.sentAmountFen);
  }

  /** Marks a shake that won nothing and only needs an answer. */
  none(slot: RequestSlot): void {
    const { requests } = this.options;
    requests.setNewPacket(slot, 0, 0);
    requests.setRingKey(slot, requests.member(slot));
  }

  private fill(slot: RequestSlot, mix: ShareMix, amountFen: Distribution): void {
    const { requests, keys, shareDraws, stream } = this.options;
    requests.setRingKey(slot, keys.next(requests.member(slot)));
    const u = shareDraws.next();
    let kind = 0;
    while (kind < mix.shares.length - 1 && u >= mix.upTo[kind]) kind++;
    const shares = mix.shares[kind];
    const wholeFen = Math.min(FEN_MAX, Math.max(shares, Math.round(amountFen.sample(stream))));
    requests.setNewPacket(slot, wholeFen, shares);
  }
}
