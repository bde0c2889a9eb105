import type { Brokers } from "./brokers.ts";
import type { MessageRing } from "./message-ring.ts";

/** What happens to messages when their broker is lost. */
interface BrokerLoss {
  /** The publication was not acknowledged, and is repeated. */
  republish(number: number): void;
  /** The message was acknowledged but not flushed, and is lost. */
  lose(number: number): void;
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
      const number = ring.dequeue(partition);
      if (ring.publishedMs(number) <= flushedMs || ring.tries(number) > 0) ring.enqueue(number);
      else if (brokers.options.acknowledge === "flushed") loss.republish(number);
      else loss.lose(number);
    }
    brokers.forget(partition, nowMs, (message, publishedMs) =>
      loss.redeliver(message, publishedMs, partition),
    );
  }
  ring.dropFinished();
}
