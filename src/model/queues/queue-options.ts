import type { Distribution } from "../../kernel/distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";
import type { Simulation } from "../../kernel/simulation.ts";
import type { DeliveryId } from "../base/numbers.ts";
import type { Partner } from "../services/partner.ts";
import type { BrokerOptions } from "./brokers.ts";

export interface MessageQueueOptions {
  name: string;
  simulation: Simulation;
  /** Number of real messages that a simulated message stands for. It is 1 in a queue that the scenario defines, which keeps its real size. */
  k: number;
  partitions: number;
  /** Number of real consumers, and how long a consumer takes for a message [ms]. */
  consumers: number;
  serviceMs: Distribution;
  /** Maximum number of consumers that work at a time, default unlimited, and further consumers that stand by, default none. */
  consumersMax?: number;
  spareConsumers?: number;
  /**
   * Whether the scenario defines the queue. Its messages then age until their work begins or, with `prefetch` or batches, until they
   * are acknowledged. Those of a built-in queue age until they are fetched.
   */
  isScenarioDefined?: boolean;
  /** Whether a fault kills, freezes or slows consumers. */
  hasConsumerFaults?: boolean;
  /** A batch is taken when it is full, or this long after its first message was published [ms]. */
  batchSize: number;
  batchWait: number;
  /** How long a consumer takes for a whole batch, instead of `serviceMs` for each message [ms]. */
  batchMs?: Distribution | undefined;
  /** How long a consumer sleeps after it found no message [ms]. */
  pollIdle: number;
  /** How long a consumer waits for the messages that it asked for [ms]; default 0. */
  fetch?: number;
  /** Unacknowledged messages that a consumer may hold; default: one batch, and it fetches the next afterwards. */
  prefetch?: number | undefined;
  /** Attempts after the first, and the pause before the first of them [ms]. After the last, the message is dead. */
  retries: number;
  retryPause: number;
  /** Factor from one pause to the next, default 1, and the maximum pause [ms]. */
  backOff?: number;
  retryPauseMax?: number;
  /** Chance that a published message vanishes without a trace. */
  loss: number;
  /** Chance that an attempt fails without effect. */
  failure: number;
  /** Share of the messages that fail at every attempt; default 0. */
  poison?: number;
  /** Chance that an attempt works but its acknowledgement is lost, so that the attempt is repeated; default 0. */
  ackLoss?: number;
  /**
   * Whether messages of a user stay in order. A partition then has one consumer at a time, and a failed message delays
   * the following messages.
   */
  ordered?: boolean;
  /** The user of a message. If an ordered queue with one partition has this function, it locks single users instead of that partition. */
  userOf?: ((message: number) => number) | undefined;
  /** Whether any free consumer reads a partition, or only the one that it is assigned to. Default: any. */
  readBy?: "any" | "owner";
  /** How long all owners pause when a consumer joins or leaves [ms]; default 0. */
  rebalance?: number | undefined;
  /** One message in this many goes to the partition of its user, and the others to all in turn; default 1. Bundles then spread as evenly as their messages. */
  keyedEvery?: number;
  /** Share of the messages that come from one customer, and are all in the first partition; default 0. */
  largest?: number | undefined;
  /** How long dead messages wait before they return to the queue [ms]; default: forever. */
  replayAfter?: number | undefined;
  /** Number of real messages from which the queue is full; default: unlimited. */
  depthMax?: number | undefined;
  /**
   * What a full queue does: `spill` keeps new messages on their publishers' disks, `refuse` rejects them, `stop` stops
   * consumers, `dropOldest` loses the oldest message that waits.
   */
  whenFull?: "spill" | "refuse" | "stop" | "dropOldest";
  /** How brokers store messages; default: brokers never fail. */
  brokers?: BrokerOptions | undefined;
  stream: RandomStream;
  /** External system that a consumer calls for each message, instead of working for `serviceMs`; default: none. */
  partner?: Partner | undefined;
  /**
   * Begins work on a message that takes an unknown time, such as a call of a service, instead of `serviceMs`. `finishDelivery` ends it.
   * @param deliveryId to be passed to `finishDelivery`
   */
  begin?: ((deliveryId: DeliveryId, message: number) => void) | undefined;
  /** Time after which a message that is not acknowledged is delivered again [ms]; default: never. */
  visibilityTimeout?: number | undefined;
  /** Time after which the broker drops a frozen consumer [ms]; default: never. */
  sessionTimeout?: number | undefined;
  /** Time in the queue after which a message that no consumer holds is lost [ms]; default: unlimited. */
  ttl?: number | undefined;
  /** Whether publishers wait for the broker. They must know which one, so the user decides the partition. */
  confirms?: boolean | undefined;
  /** Processes a message at atMs, which may lie in the future. Returns false for a duplicate. */
  consume: (message: number, atMs: number) => boolean;
}

/** Whether a consumer can hold several messages, which then stay in the queue and age until they are acknowledged. */
export const keepsMessagesUntilAck = ({
  isScenarioDefined,
  prefetch,
  batchSize,
}: MessageQueueOptions): boolean => isScenarioDefined === true && (prefetch !== undefined || batchSize > 1);

/** Whether a delivered message ages while a healthy consumer has it. */
export const agesAtWork = (options: MessageQueueOptions): boolean =>
  (options.begin ?? options.partner ?? options.prefetch) !== undefined || keepsMessagesUntilAck(options);

/** Whether consumers are connected to the broker, as in RabbitMQ and Kafka. A `visibilityTimeout` alone describes SQS or NATS. */
export const noticesKilledConsumers = ({
  visibilityTimeout,
  sessionTimeout,
  readBy,
}: MessageQueueOptions): boolean =>
  visibilityTimeout === undefined || sessionTimeout !== undefined || readBy === "owner";

/** Whether an acknowledgement after `visibilityTimeout` still counts, as in standard SQS and NATS. SQS FIFO, RabbitMQ and Kafka refuse it. */
export const acceptsLateAcknowledgements = (options: MessageQueueOptions): boolean =>
  options.ordered !== true && !noticesKilledConsumers(options);

/** Whether consumers are simulated one by one, which is slower than simulating them as a pool. */
export function hasSingleConsumers(options: MessageQueueOptions): boolean {
  if (options.isScenarioDefined === true) return true;
  // The gala's queues need them only for faults and calls, and have them only if the run is not scaled.
  return options.k === 1 && (options.hasConsumerFaults === true || options.partner !== undefined);
}
