import type { RandomStream } from "../../kernel/random.ts";
import type { CarrierEntry } from "../carriers/carrier.ts";
import type { AttemptDraw, DrawnAttempt } from "../traffic/crowd.ts";

/** Draws the carrier and the access network over which a group member grabs. */
export class MemberNetworks implements AttemptDraw {
  private readonly entries: readonly CarrierEntry[];
  /** Cumulative share of users by entry. */
  private readonly entryUpTo: readonly number[];
  private readonly stream: RandomStream;

  constructor(entries: readonly CarrierEntry[], entryUpTo: readonly number[], stream: RandomStream) {
    this.entries = entries;
    this.entryUpTo = entryUpTo;
    this.stream = stream;
  }

  /** The radio has been idle since the message that showed the packet, `idleMs` ago. */
  draw(idleMs: number, attempt: DrawnAttempt): void {
    const { entries, stream } = this;
    const entryDraw = stream.uniform();
    let entry = 0;
    while (entry < entries.length - 1 && entryDraw >= this.entryUpTo[entry]) entry++;
    const carrier = entries[entry];
    const airPath = carrier.draw(stream);
    const lossDraw = stream.uniform();
    attempt.entry = entry;
    attempt.airPath = airPath;
    attempt.isRetransmitted = carrier.isRetransmitted(airPath, lossDraw);
    attempt.airMs = carrier.airMsForLossDraw(airPath, lossDraw, stream);
    if (carrier.radiosSleep) attempt.airMs += carrier.wakeMs(airPath, idleMs, stream);
  }
}
