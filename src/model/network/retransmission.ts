import type { RandomStream } from "../../kernel/random.ts";
import { furtherRounds } from "../../scenario/places/tcp.ts";
import type { GilbertElliott } from "./gilbert-elliott.ts";
import type { Steps } from "./step-function.ts";

/** Maximum number of retransmissions, as in TCP on Linux. */
export const RETRANSMISSIONS_MAX = 15;

/** Linux waits for a round trip and this time before it sends a lost segment again, and never longer than the maximum [ms]. */
export const RETRANSMIT_MIN_MS = 200;
export const RETRANSMIT_MAX_MS = 120_000;

/** The time of a round on a line, with the mean time of its retransmissions if their pauses did not double [ms]. */
export const meanRoundMs = (loss: number, roundTripMs: number): number =>
  roundTripMs + ((RETRANSMIT_MIN_MS + roundTripMs) * loss) / (1 - loss);

/** A share of lost messages, which is constant or changes over time. */
type Loss = number | Steps;

const lossAt = (loss: Loss, atMs: number): number => (typeof loss === "number" ? loss : loss.at(atMs));

/** Maximum number of rounds of a message that are drawn. They stand for all its rounds. */
const DRAWS_MAX = 256;

/**
 * The delay of a large message by its further rounds under loss [ms]. Each takes a round trip, and can be lost like a small message. A
 * message of one round takes no random number.
 */
export function furtherRoundsMs(
  bytes: number,
  loss: Loss,
  roundTripMs: number,
  firstTimeoutMs: number,
  stream: RandomStream,
  sentMs = 0,
): number {
  const rounds = furtherRounds(bytes, lossAt(loss, sentMs));
  if (rounds === 0) return 0;
  const draws = Math.min(rounds, DRAWS_MAX);
  let waitedMs = 0;
  for (let i = 0; i < draws; i++) {
    const roundMs = sentMs + ((i * roundTripMs + waitedMs) * rounds) / draws;
    waitedMs += retransmissionMs(firstTimeoutMs, loss, stream.uniform(), roundMs);
  }
  return rounds * (roundTripMs + waitedMs / draws);
}

/**
 * The delay of a lost message by its retransmissions [ms]. The first timeout doubles until a transmission succeeds.
 * The mean over all messages is q / (1 - 2q) first timeouts.
 *
 * @param loss share of the messages that are lost; each transmission meets the share of its own time
 * @param draw a uniform draw below `loss`: draw / loss is uniform again, so one draw is enough
 */
export function retransmissionMs(firstTimeoutMs: number, loss: Loss, draw: number, sentMs = 0): number {
  let timeoutMs = firstTimeoutMs;
  let waitedMs = 0;
  let remaining = draw;
  // Bounded because a draw of 0, one in four billion, stays 0 after any division.
  for (let sent = 0; sent < RETRANSMISSIONS_MAX; sent++) {
    const share = lossAt(loss, sentMs + waitedMs);
    if (remaining >= share) break;
    waitedMs += timeoutMs;
    timeoutMs *= 2;
    remaining /= share;
  }
  return waitedMs;
}

/**
 * The delay of a message whose first transmission was lost on a channel with loss bursts [ms]. Each retransmission is
 * another message on the channel. Gilbert's channel loses all messages in its bad state and no others. So a retransmission is lost with
 * probability 1 - r, where r is the probability to turn good. The mean over all messages is p / (p + r) / (2r - 1) first timeouts.
 *
 * @param channel the client's channel, which keeps its state after the message
 */
export function burstRetransmissionMs(
  firstTimeoutMs: number,
  channel: GilbertElliott,
  stream: RandomStream,
): number {
  let timeoutMs = firstTimeoutMs;
  let waitedMs = 0;
  channel.settleAfterLoss(stream);
  for (let sent = 0; sent < RETRANSMISSIONS_MAX; sent++) {
    waitedMs += timeoutMs;
    timeoutMs *= 2;
    if (!channel.loses(stream)) break;
  }
  return waitedMs;
}
