import { WaitingLines } from "../../../kernel/waiting-lines.ts";
import { Gauges } from "../levels.ts";
import { SLOTS } from "./sample-servers.ts";
import type { WaitLog } from "./waits.ts";

/** The pools of a shard's sample servers to one shard of another service. All members but `simulated` are by the slot of the server. */
export class SamplePools {
  readonly inUse = new Gauges(SLOTS);
  readonly waiting = new Gauges(SLOTS);
  /** The tries that wait for a connection. */
  readonly queue = new WaitingLines();
  readonly waits: (WaitLog | undefined)[] = [];
  /** The connections that simulated calls of the shard use. */
  readonly simulated = new Gauges(1);
  /** The connections of each server that the callee's limit, and blocked commits, leave. */
  usable = Number.POSITIVE_INFINITY;
  /** Whether a number of them is far more than usual. */
  areMany: (calls: number) => boolean = () => false;
}
