/**
 * Finds how far a simulation may be scaled down before its queues behave differently from the real queues. Each rule is independent of the
 * others, and returns upper limits on the k of a scale 1/k.
 *
 * A queue that the scenario defines keeps its real size. It learns its rate from the simulated messages, and so needs enough of them.
 *
 * The consumers of the gala's *built-in* queues are a *pool*: one shared capacity, a k-th of the real one. A pool visits the partitions in
 * turn, and takes one batch from each. It needs enough simulated messages, too, and 1/1 if the outcome depends on what each consumer holds.
 */
import { actsOn, hasTrait } from "../../../result/fault-traits.ts";
import { activeFaults } from "../../names.ts";
import { isBuiltIn, queuesByName } from "../../parts/queues.ts";
import type { Fault, Scenario } from "../../scenario.ts";
import type { LoadEstimate } from "../flow/flow.ts";
import { ofConsumerCalls } from "./consumer-calls.ts";
import { COARSE_BURST, callMsDuring } from "./partners.ts";
import { BUSY_MIN, type NamedLimits, USUAL_MS } from "./pools.ts";
import {
  failedAttempts,
  LOSSES_NEGLIGIBLE,
  type QueueFacts,
  queueFacts,
  RARE_MESSAGES_MIN,
} from "./queue-facts.ts";

/** Upper limits on the k of a scale 1/k. */
type Limits = readonly number[];
const ANY_SCALE: Limits = [];
const FULL_SCALE: Limits = [1];

type Rule = (queue: QueueFacts) => Limits;

const COMMON_RULES: Rule[] = [stopLimits, slowdownLimits];
const OWN_RULES: Rule[] = [...COMMON_RULES, backlogLimits, lossLimits];
const BUILT_IN_RULES: Rule[] = [
  ...COMMON_RULES,
  depthLimits,
  deadLetterLimits,
  brokerDownLimits,
  prefetchLimits,
  orderLimits,
  freezeLimits,
];

/** The limits of all queues that get messages. */
export function ofQueues(scenario: Scenario, flow: LoadEstimate): NamedLimits[] {
  return [...queuesByName(scenario.queues)].flatMap(([name, spec]): NamedLimits[] => {
    const queue = queueFacts(scenario, flow, name, spec);
    if (queue.ratePerMs === 0) return [];
    const limits = (queue.isBuiltIn ? BUILT_IN_RULES : OWN_RULES).flatMap((rule) => rule(queue));
    return [
      [`queues.${name}`, limits],
      [`queues.${name}.calls`, ofConsumerCalls(scenario, flow, queue)],
    ];
  });
}

/** A fault that hits a given number of consumers of a built-in queue needs each consumer to be simulated. */
export function ofSingleConsumers(scenario: Scenario): number[] {
  const builtIn = [...queuesByName(scenario.queues)].flatMap(([name, spec]) =>
    isBuiltIn(name, spec) ? name : [],
  );
  return activeFaults(scenario).flatMap((fault) =>
    "consumers" in fault && fault.consumers !== undefined && builtIn.includes(fault.queue)
      ? FULL_SCALE
      : ANY_SCALE,
  );
}

const slowsConsumers = (fault: Fault): boolean =>
  fault.kind === "stopConsumers" && fault.slower !== undefined;

// Sample size

/** Simulated messages needed while consumers or brokers are stopped. The first then arrives within a tenth of the fault. */
const STOPPED_MESSAGES_MIN = 10;

/**
 * The lag during a stop is the age of the first message to arrive, so its error is the gap between two simulated messages. That gap may be a
 * tenth of the fault, or of the allowed lag if that is longer. A later spike does not make up for a quiet beginning.
 */
function stopLimits({ faults, isBuiltIn, rateWhereHit, allowedLagMs }: QueueFacts): Limits {
  const mayStopOwnQueue = (fault: Fault) => !isBuiltIn && actsOn(fault, "dataCentre", "region", "line");
  return faults
    .filter((fault) => hasTrait(fault, "stops consumers", "stops broker") || mayStopOwnQueue(fault))
    .map((fault) => {
      const { forMs } = fault;
      const initialRate = rateWhereHit(fault, forMs / STOPPED_MESSAGES_MIN);
      const messages = Math.min(rateWhereHit(fault, forMs), initialRate) * Math.max(forMs, allowedLagMs);
      return messages / STOPPED_MESSAGES_MIN;
    });
}

/** When a broker is down, new messages go to the others. So the lag depends on the few messages that were waiting there for a batch to fill. */
function brokerDownLimits({ spec, count: queueInstances, faults, rateDuring }: QueueFacts): Limits {
  const { batch, pollIdle, partitions, consumers } = spec;
  const brokers = Math.min(partitions, spec.brokers.count);
  if (batch.size === 1 || brokers === 1) return ANY_SCALE;
  const pollCycleMs = (pollIdle * partitions) / consumers;
  const meanWaitMs = (batch.wait + pollCycleMs) / 2;
  return faults
    .filter((fault) => hasTrait(fault, "stops broker"))
    .map(({ at }) => {
      const waitingMessages = queueInstances * rateDuring(at - meanWaitMs, meanWaitMs) * meanWaitMs;
      return waitingMessages / brokers / RARE_MESSAGES_MIN;
    });
}

/** Simulated messages that consumers must get, or be able to process, during a slowdown. With fewer, chance decides its backlog. */
const SLOWED_MESSAGES_MIN = 50;

function slowdownLimits({ spec, rateWhereHit, slowdowns }: QueueFacts): Limits {
  return slowdowns.map((fault) => {
    const { messageMs, forMs } = fault;
    const capacityPerMs = spec.consumers / messageMs;
    const messages = forMs * Math.max(rateWhereHit(fault, forMs), capacityPerMs);
    return messages / SLOWED_MESSAGES_MIN;
  });
}

/** A bounded queue must have room for the simulated messages that arrive together by chance (`COARSE_BURST`). */
function depthLimits({ spec: { depthMax } }: QueueFacts): Limits {
  return depthMax === undefined ? ANY_SCALE : [depthMax / COARSE_BURST];
}

// Queues that a scenario defines

/** The backlog that counts as chance may last a second, or this share of the allowed age if that is longer. */
const AGE_SHARE = 0.1;

/** Up to `COARSE_BURST` simulated messages may be spread out as chance. That hides nothing in a queue that has much room and no fault. */
function backlogLimits(queue: QueueFacts): Limits {
  const { spec, skew, ratePerMs, capacityPerMs, allowedLagMs, allowedAgeMs, mayHaveBacklog } = queue;
  const hiddenMs = Math.max(Math.min(allowedLagMs, USUAL_MS), AGE_SHARE * allowedAgeMs);
  const ofAges = [spec.consumers, ...queue.consumersAfterActions]
    .map((consumers) => (consumers === spec.consumers ? capacityPerMs : consumers / queue.usualMessageMs))
    .filter((capacity) => capacity > 0 && skew * ratePerMs >= BUSY_MIN * capacity)
    .map((capacity) => (capacity * hiddenMs) / COARSE_BURST);
  return mayHaveBacklog ? [...ofAges, ...depthLimits(queue)] : ofAges;
}

/** Simulated messages needed in a run, so that real ones flow for most of it. */
const FLOWING_MESSAGES_MIN = 10;

/** A single lost message or dead letter can miss a budget. So a queue that may have some must get its real messages. */
function lossLimits({ spec, count, faults, messagesInRun }: QueueFacts): Limits {
  const lostShare = spec.loss + (failedAttempts(spec).at(-1)?.share ?? 0);
  const hasLossFault = faults.some((fault) => hasTrait(fault, "loses messages", "degrades partner"));
  if (lostShare === 0 && !hasLossFault) return ANY_SCALE;
  const messages = count * messagesInRun();
  return hasLossFault || messages * lostShare > LOSSES_NEGLIGIBLE
    ? [messages / FLOWING_MESSAGES_MIN]
    : ANY_SCALE;
}

// Calls of a built-in queue to an external service (a "partner"). A fault's `silent` is the share of calls that get no response.

/**
 * A message becomes a dead letter if all its attempts time out. Each attempt waits until the pool visits its partition again. With a k-th of
 * the capacity, that takes k times as long, but all attempts must still happen during the fault.
 */
function deadLetterLimits(queue: QueueFacts): Limits {
  const { spec, faults, timeoutMs, usualMessageMs, repairsDeadLetters } = queue;
  const { retries, retryPause, consumers, partitions, batch } = spec;
  if (repairsDeadLetters || retries === 0) return ANY_SCALE;
  return faults.flatMap((fault) => {
    const endsBeforeLastRetry = fault.forMs <= retries * (timeoutMs + retryPause);
    if (!hasTrait(fault, "degrades partner") || endsBeforeLastRetry) return ANY_SCALE;
    const callMs = Math.min(timeoutMs, callMsDuring(fault, usualMessageMs, timeoutMs));
    const respondsInTime = callMs < timeoutMs && (fault.silent ?? 0) === 0;
    if (respondsInTime) return ANY_SCALE;
    // Real retries also wait for whole batches, which a pool does not make.
    if (batch.size > 1) return FULL_SCALE;
    const msPerAttempt = fault.forMs / (retries + 1);
    const msBetweenTurns = (callMs * partitions) / consumers;
    return [msPerAttempt / msBetweenTurns];
  });
}

// Lost detail in built-in queues

/** A real prefetched message waits for its own consumer, even if others are free. A pool shares all messages, which hides that wait. */
function prefetchLimits({ spec, faults, slowdowns }: QueueFacts): Limits {
  if (spec.prefetch === undefined) return ANY_SCALE;
  // A pool plans its next fetches in advance, and keeps their times when its speed changes.
  if (faults.some(slowsConsumers)) return FULL_SCALE;
  // Prefetched messages age only while something slows their consumers.
  return spec.prefetch > 1 && slowdowns.length > 0 ? FULL_SCALE : ANY_SCALE;
}

/** A simulated message blocks an ordered partition only as long as one real message does, not k. So a pool is right only if order delays nothing. */
function orderLimits({ spec, ratePerMs, skew, usualMessageMs, mayHaveBacklog }: QueueFacts): Limits {
  const { order, failure, ackLoss, poison, retryPause } = spec;
  if (order !== "user") return ANY_SCALE;
  const retriedShare = failure + ackLoss;
  const blockedMs = usualMessageMs + retriedShare * retryPause;
  const hasBusyPartition = ((skew * ratePerMs) / spec.partitions) * blockedMs >= BUSY_MIN;
  return mayHaveBacklog || poison > 0 || hasBusyPartition ? FULL_SCALE : ANY_SCALE;
}

/** A frozen pool takes no messages, but frozen consumers do. That matters if the broker drops waiting messages. */
function freezeLimits({ spec, faults }: QueueFacts): Limits {
  const freezes = faults.some((fault) => fault.kind === "stopConsumers" && fault.frozen === true);
  return freezes && spec.whenFull === "dropOldest" ? FULL_SCALE : ANY_SCALE;
}
