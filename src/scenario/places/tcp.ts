/** Size of a full packet [bytes]. */
export const PACKET_BYTES = 1500;

/** With a loss of p, a connection sends this number / sqrt(p) of packets in a round trip (Mathis et al. 1997). */
const MATHIS = 1.22;

/** The bytes that a connection sends in a round trip; Infinity without loss. */
export const roundBytes = (loss: number): number => (PACKET_BYTES * MATHIS) / Math.sqrt(loss);

/** Number of round trips after the first that a message needs, if TCP slows down at each loss, as CUBIC and Reno do. */
export function furtherRounds(bytes: number, loss: number): number {
  return Math.max(0, Math.ceil(bytes / roundBytes(loss)) - 1);
}
