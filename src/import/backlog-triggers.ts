import type { Fields } from "./fields.ts";

/** A trigger of KEDA that watches a queue. */
export interface BacklogTrigger {
  readonly type: string;
  /** The name of its topic, queue or stream, without any address; undefined if there is no single plain name. */
  readonly topic: string | undefined;
  /** Messages for each pod, or else the field because of which the trigger has no such number. */
  readonly target: { readonly backlog: number } | { readonly blockedBy: string };
}

/** The fields in the metadata of one type of trigger. */
interface TriggerType {
  /** Fields with the name of the queue. The first that is present counts. */
  readonly topics: readonly string[];
  /** Fields with the backlog for each pod. The first that is present counts. */
  readonly thresholds: readonly string[];
  /** KEDA's default of that backlog. */
  readonly usual: number;
  /** The values of `mode` that mean a backlog. */
  readonly modes?: readonly string[];
}

const KAFKA: TriggerType = { topics: ["topic"], thresholds: ["lagThreshold"], usual: 10 };
const REDIS_LIST: TriggerType = { topics: ["listName"], thresholds: ["listLength"], usual: 5 };
const REDIS_STREAM: TriggerType = { topics: ["stream"], thresholds: ["lagCount", "streamLength"], usual: 5 };

const TYPES: ReadonlyMap<string, TriggerType> = new Map(
  Object.entries<TriggerType>({
    kafka: KAFKA,
    "apache-kafka": KAFKA,
    rabbitmq: {
      topics: ["queueName"],
      thresholds: ["value", "queueLength"],
      usual: 20,
      modes: ["QueueLength"],
    },
    "aws-sqs-queue": { topics: ["queueURL"], thresholds: ["queueLength"], usual: 5 },
    redis: REDIS_LIST,
    "redis-cluster": REDIS_LIST,
    "redis-sentinel": REDIS_LIST,
    "redis-streams": REDIS_STREAM,
    "redis-cluster-streams": REDIS_STREAM,
    "redis-sentinel-streams": REDIS_STREAM,
    "nats-jetstream": { topics: ["stream"], thresholds: ["lagThreshold"], usual: 10 },
    "azure-servicebus": { topics: ["queueName", "topicName"], thresholds: ["messageCount"], usual: 5 },
    "azure-queue": { topics: ["queueName"], thresholds: ["queueLength"], usual: 5 },
    pulsar: { topics: ["topic"], thresholds: ["msgBacklogThreshold"], usual: 10 },
    "gcp-pubsub": {
      topics: ["subscriptionName"],
      thresholds: ["value", "subscriptionSize"],
      usual: 10,
      modes: ["SubscriptionSize", "NumUndeliveredMessages"],
    },
  }),
);

export const isBacklogTrigger = (type: string): boolean => TYPES.has(type);

/** Fields that say where the broker is, how to log in, and whose backlog counts. Their values are never read. */
const CONNECTION =
  /FromEnv$|tls|ssl|^(?:host|port|address|bootstrap|vhost|protocol|timeout|user|password|sasl|auth|oauth|aws|identity|sentinel|database|nats|account|useHttps|namespace|cloud|endpoint|adminURL|version|fullMetadata|isPartitionedTopic|consumer|subscription(?:Name)?$|offsetResetPolicy)/i;

/** Defaults of the options that the model follows. For any other option, that is "false" or 0. */
const DEFAULTS: ReadonlyMap<string, string> = new Map([
  ["scaleOnInFlight", "true"],
  ["lagStrategy", "all"],
  ["queueLengthStrategy", "all"],
]);

/** Reads a trigger of a ScaledObject; undefined if its type does not watch a queue. */
export function backlogTriggerOf(trigger: Fields): BacklogTrigger | undefined {
  const type = trigger.skip("name", "authenticationRef").text("type") ?? "";
  const known = TYPES.get(type);
  if (known === undefined) return undefined;
  const metadata = trigger.part("metadata");
  const topic = known.topics.map((key) => metadata.text(key)).find(Boolean);
  const target = targetOf(trigger, known);
  trigger.oneOf("useCachedMetrics", false);
  metadata.skip(...metadata.keys().filter((key) => CONNECTION.test(key) || hasDefault(metadata, key)));
  return { type, topic: topic && plainName(topic), target };
}

function hasDefault(metadata: Fields, key: string): boolean {
  const value = String(metadata.peek(key));
  return DEFAULTS.has(key) ? value === DEFAULTS.get(key) : ["false", "0", ""].includes(value);
}

function targetOf(trigger: Fields, known: TriggerType): BacklogTrigger["target"] {
  const { thresholds, usual, modes = [] } = known;
  const metadata = trigger.part("metadata");
  if (trigger.has("metricType") && !trigger.oneOf("metricType", "AverageValue"))
    return { blockedBy: "triggers.metricType" };
  if (metadata.has("mode") && !metadata.oneOf("mode", ...modes))
    return { blockedBy: "triggers.metadata.mode" };
  // Without `lagCount`, the backlog of a group is only the entries that its consumers have already taken.
  if (known === REDIS_STREAM && metadata.has("consumerGroup") && !metadata.has("lagCount"))
    return { blockedBy: "triggers.metadata.pendingEntriesCount" };
  const key = thresholds.find((each) => metadata.has(each));
  if (key === undefined) return { backlog: usual };
  const backlog = metadata.read(key, messagesIn);
  return backlog === undefined ? { blockedBy: `triggers.metadata.${key}` } : { backlog };
}

/** Some triggers allow fractions, but a scenario counts whole messages. */
const messagesIn = (value: unknown): number | undefined =>
  /^\d{1,9}(?:\.\d+)?$/.test(String(value)) && Number(value) > 0
    ? Math.max(1, Math.round(Number(value)))
    : undefined;

/** The last segment of a path or URL. The other segments may have a password or the id of an account. */
const plainName = (text: string): string | undefined =>
  /^(?:[\w-]+:\/\/[^/]+\/)?(?:[\w.-]+\/)*([a-z][\w.-]*)$/i.exec(text)?.[1];
