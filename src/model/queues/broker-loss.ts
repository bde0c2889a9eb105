import type { MessageId } from "../base/numbers.ts";
import type { Brokers } from "./brokers.ts";
import type { MessageRing } from "./message-ring.ts";

/** What happens to messages when their broker is lost. */
interface BrokerLoss {
  /** The publication was not acknowledged, and is repeated. */
  republish(id: MessageId): void;
  /** The message was acknowledged but not flushed, and is lost. */
  lose(id: MessageId): void;
  /** The acknowledgement is lost, so the message is delivered again. */
  redeliver(message: number, publishedMs: number, partition: number): void;
}

/**
 * Takes a broker down. Messages since its last flush are published again if they were not acknowledged, and lost
 * otherwise. Flushed messages wait for the broker's copy.
 */
export function loseBroker(
  brokers: Brokers,
  broker: number,
  ring: MessageRing,
  nowMs: number,
  loss: BrokerLoss,
): void {
  brokers.lose(broker, nowMs);
  const flushedMs = brokers.flushedMs(nowMs);
  for (const partition of brokers.partitionsOf(broker)) {
    for (let toCheck = ring.waiting[partition]; toCheck > 0; toCheck--) {
      const id = ring.dequeue(partition);
      if (ring.publishedMs(id) <= flushedMs || ring.tries(id) > 0) ring.enqueue(id);
      else if (brokers.options.acknowledge === "flushed") loss.republish(id);
      else loss.lose(id);
    }
    brokers.forget(partition, nowMs, (message, publishedMs) =>
      loss.redeliver(message, publishedMs, partition),
    );
  }
}
