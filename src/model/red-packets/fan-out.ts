import type { Distribution } from "../../kernel/distribution.ts";
import type { QuasiRandomDraws } from "../../kernel/even-draws.ts";
import type { RandomStream } from "../../kernel/random.ts";
import type { RegionIndex } from "../base/numbers.ts";

/**
 * Draws the members of a group who see a shared packet. A share of the members tries to grab it, but at least as many as the
 * packet has shares. Most members are in the sender's region; the others are distributed over the other regions like all users.
 */
export class FanOut {
  /** By region: members who try to grab the last packet. */
  readonly members: Int32Array;

  private readonly size: Distribution;
  private readonly sizeDraws: QuasiRandomDraws;
  private readonly max: number;
  private readonly taking: number;
  private readonly elsewhere: number;
  private readonly stream: RandomStream;
  /** By home region: the other regions with users, and the cumulative share of their users. */
  private readonly others: readonly { region: RegionIndex; upTo: number }[][];

  constructor(options: {
    /** Users of each region, in any unit. */
    users: readonly number[];
    /** Members of a group without the sender. */
    size: Distribution;
    sizeDraws: QuasiRandomDraws;
    max: number;
    /** Share of the members who try to grab the packet. */
    taking: number;
    /** Share of the members who are in another region. */
    elsewhere: number;
    stream: RandomStream;
  }) {
    const { users } = options;
    this.members = new Int32Array(users.length);
    this.others = users.map((homeUsers, home) => {
      const rest = users.reduce((sum, count) => sum + count, 0) - homeUsers;
      let sum = 0;
      return users.flatMap((count, region) => {
        if (region === home || count === 0) return [];
        sum += count;
        return [{ region, upTo: sum / rest }];
      });
    });
    this.size = options.size;
    this.sizeDraws = options.sizeDraws;
    this.max = options.max;
    this.taking = options.taking;
    this.elsewhere = users.length > 1 ? options.elsewhere : 0;
    this.stream = options.stream;
  }

  /** Draws the members for a packet with this many shares, shared by a user of region `home`. */
  draw(shares: number, home: number): void {
    const { stream, members } = this;
    const drawn = this.size.quantile(Math.min(this.sizeDraws.next(), LAST));
    const size = Math.min(this.max, Math.max(1, Math.round(drawn)));
    const taking = Math.max(shares, Math.round(size * this.taking));
    members.fill(0);
    const others = this.others[home] as readonly { region: RegionIndex; upTo: number }[];
    for (let i = 0; i < taking; i++) {
      const u = stream.uniform();
      let region = home;
      if (u < this.elsewhere && others.length > 0) {
        const x = u / this.elsewhere;
        let place = 0;
        while (place < others.length - 1 && x >= (others[place] as { upTo: number }).upTo) place++;
        region = (others[place] as { region: RegionIndex }).region;
      }
      members[region] = members[region] + 1;
    }
  }
}

/** Keeps the quantile of an unlimited distribution finite. */
const LAST = 1 - 2 ** -32;
