import type { RandomStream } from "../../kernel/random.ts";
import { NEVER } from "../base/never.ts";
import { LAST_WRITES } from "./exposure.ts";
import type { ReplicaLogs } from "./replica-logs.ts";

/** Older writes say nothing about the rate at a stop [ms]. */
const RATE_MS = 10_000;

/**
 * A copy that is on its way when its sender stops keeps a replica behind. At scale 1/k, such a copy is rarely among the simulated writes.
 * The last of these show how likely it is among the other k - 1 in k.
 */
export class UnsampledCopies {
  private readonly k: number;
  private readonly stream: RandomStream;
  /** A copy is on its way if their expected number exceeds this, as in a Poisson process. */
  private threshold = NEVER;

  constructor(k: number, stream: RandomStream) {
    this.k = k;
    this.stream = stream;
  }

  /** Call it once for each stop. */
  draw(): void {
    this.threshold = this.stream.exponential(1);
  }

  /** When the oldest such write was acknowledged that a replica lacks at `stoppedMs`, and one of `keepers` has [ms]; `NEVER`: none. */
  oldestMs(logs: ReplicaLogs, replica: number, keepers: readonly number[], stoppedMs: number): number {
    const { log } = logs;
    let writes = 0;
    let firstMs = stoppedMs;
    let lackedMs = 0;
    let lagMs = 0;
    for (let version = Math.max(0, log.head - LAST_WRITES); version < log.head; version++) {
      const ackMs = log.acknowledgedMs[log.at(version)];
      const arrivalMs = logs.arrivalMs(version, replica);
      if (ackMs < stoppedMs - RATE_MS || Math.max(ackMs, arrivalMs) > stoppedMs) continue;
      const keptMs = Math.min(...keepers.map((i) => logs.arrivalMs(version, i)));
      writes++;
      firstMs = Math.min(firstMs, ackMs);
      lackedMs += Math.max(0, arrivalMs - Math.max(ackMs, keptMs));
      lagMs += Math.max(0, arrivalMs - ackMs);
    }
    const isCaught = (this.k - 1) * lackedMs > this.threshold * (stoppedMs - firstMs);
    return isCaught ? stoppedMs - lagMs / writes : NEVER;
  }
}
