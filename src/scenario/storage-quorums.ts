import { ackTimeoutMs } from "./databases/ack-timeout.ts";
import type { Scenario } from "./scenario.ts";

/**
 * Whether every read asks a replica that shows all acknowledged writes, whatever fails. That takes R + W > N, and no setting that lets a
 * primary acknowledge alone, a minority elect a primary, a single replica answer, or a replica apply writes late. Named databases have no
 * read quorum.
 */
export function readsAreNeverStale({ sets, databases = {} }: Scenario): boolean {
  const { replicas, write, read, mode, applyRate, hedge, failover } = sets.storage;
  const isWeakened =
    ackTimeoutMs(sets.storage) !== undefined || applyRate !== undefined || hedge !== undefined;
  const hasOneHistory = mode === "leaderless" || (2 * write > replicas && failover.decidedBy !== "outside");
  return read + write > replicas && hasOneHistory && !isWeakened && Object.keys(databases).length === 0;
}
