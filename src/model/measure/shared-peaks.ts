/** Returns the highest value since its last call; null without a sample. */
export type PeakMeter = () => number | null;

/** Reading a component's peak resets it. This class lets series with different windows read the same peak. */
export class SharedPeaks {
  /** By peak and reader: the highest value that the reader has yet to get. */
  private readonly unread = new Map<string, (number | null)[]>();

  /** The peaks that later readers have taken from components since the first reader's last reading. */
  get unreadByFirst(): Map<string, number> {
    return new Map(
      [...this.unread].flatMap(([name, [peak]]) => (peak === null ? [] : [[name, peak] as const])),
    );
  }

  /** Returns a new reader of the peak with this name. */
  reader(name: string, take: PeakMeter): PeakMeter {
    const unread = this.unread.getOrInsert(name, []);
    const reader = unread.push(null) - 1;
    return () => {
      const taken = take();
      if (taken !== null)
        for (let i = 0; i < unread.length; i++) unread[i] = Math.max(unread[i] ?? taken, taken);
      const peak = unread[reader];
      unread[reader] = null;
      return peak;
    };
  }
}
