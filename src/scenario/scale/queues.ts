/**
 * Finds how far a simulation may be scaled down before its queues behave differently from the real queues.
 *
 * At scale 1/k, one simulated message represents k real messages. Only at 1/1 is each consumer simulated with messages of its own. At a
 * coarser scale, a queue's consumers are a *pool*: one shared capacity, a k-th of the real one (a fluid approximation). That goes wrong in two ways:
 *
 *     sample size   too few simulated messages take part in an event:   k <= real messages / simulated messages needed
 *     lost detail   the outcome depends on what each consumer holds:    usually k = 1
 *
 * A pool visits the queue's partitions in turn, and takes one batch from each. The gala's *built-in* queues are pools even at 1/1, unless their
 * consumers have faults or make calls.
 *
 * Each rule below is independent of the others, and returns upper limits on k. The caller takes the smallest. The thresholds are empirical:
 * `test/system/twins/properties/pool.ts` compares pools (`model/queues/pooled-consumers.ts`) with single consumers.
 */
import { max } from "d3-array";
import { hasTrait } from "../../result/fault-traits.ts";
import type { LoadEstimate } from "../flow/flow.ts";
import { meanMs } from "../flow/times.ts";
import { activeFaults } from "../names.ts";
import { type QueueSpec, queuesByName } from "../parts/queues.ts";
import type { Fault, Scenario } from "../scenario.ts";
import { serviceOf } from "../services/work.ts";
import { COARSE_BURST, callMsDuring } from "./partners.ts";
import { type PooledQueue, pooledQueue } from "./pooled-queue.ts";
import { BUSY_MIN, MEAN_OVER, NOTICED, ofPool } from "./pools.ts";

/** Upper limits on the k of a scale 1/k. */
type Limits = readonly number[];
const ANY_SCALE: Limits = [];
const FULL_SCALE: Limits = [1];

const SAMPLE_SIZE_RULES = [stopLimits, brokerDownLimits, slowdownLimits, depthLimits, growingBatchLimits];
const EXTERNAL_CALL_RULES = [callLimits, deadLetterLimits];
const LOST_DETAIL_RULES = [prefetchLimits, longHoldLimits, orderLimits, freezeLimits];
const SMALL_POOL_RULES = [ownerLimits, scaleDownLimits];
const RULES = [...SAMPLE_SIZE_RULES, ...EXTERNAL_CALL_RULES, ...LOST_DETAIL_RULES, ...SMALL_POOL_RULES];

/** The limits of all queues that get messages. Consumers that call a service of the scenario are never pooled. */
export const ofPooledConsumers = (scenario: Scenario, flow: LoadEstimate): number[] =>
  [...queuesByName(scenario.queues)]
    .filter(([, { calls = "" }]) => !Object.hasOwn(scenario.services ?? {}, serviceOf(calls)))
    .map(([name, spec]) => pooledQueue(scenario, flow, name, spec))
    .filter(({ ratePerMs }) => ratePerMs > 0)
    .flatMap((queue) => RULES.flatMap((rule) => rule(queue)));

/** A fault that hits a given number of consumers needs each consumer to be simulated. */
export const ofSingleConsumers = (scenario: Scenario): number[] =>
  activeFaults(scenario).flatMap((fault) =>
    "consumers" in fault && fault.consumers !== undefined ? FULL_SCALE : ANY_SCALE,
  );

const slowsConsumers = (fault: Fault): boolean =>
  fault.kind === "stopConsumers" && fault.slower !== undefined;

/** Maximum delay that a pool may hide or add, as a share of the allowed lag or of the visibility timeout. */
const DELAY_SHARE_MAX = 0.2;

// Sample size

/** Simulated messages needed while consumers or brokers are stopped. The first then arrives within a tenth of the fault. */
const STOPPED_MESSAGES_MIN = 10;

/**
 * The lag during a stop is the age of the first message to arrive, so its error is the gap between two simulated messages. That gap may be a
 * tenth of the fault, or of the allowed lag if that is longer. A later spike does not make up for a quiet beginning.
 */
function stopLimits({ faults, rateDuring, allowedLagMs }: PooledQueue): Limits {
  return faults
    .filter((fault) => hasTrait(fault, "stops consumers", "stops broker"))
    .map(({ at, forMs }) => {
      const initialRate = rateDuring(at, forMs / STOPPED_MESSAGES_MIN);
      const messages = Math.min(rateDuring(at, forMs), initialRate) * Math.max(forMs, allowedLagMs);
      return messages / STOPPED_MESSAGES_MIN;
    });
}

/** Simulated messages needed, on average, at a broker when it goes down. It then has none in only 5 % of the runs. */
const STRANDED_MESSAGES_MIN = 3;

/** When a broker is down, new messages go to the others. So the lag depends on the few messages that were waiting there for a batch to fill. */
function brokerDownLimits({ spec, count: queueInstances, faults, rateDuring }: PooledQueue): Limits {
  const { batch, pollIdle, partitions, consumers } = spec;
  const brokers = Math.min(partitions, spec.brokers.count);
  if (batch.size === 1 || brokers === 1) return ANY_SCALE;
  const pollCycleMs = (pollIdle * partitions) / consumers;
  const meanWaitMs = (batch.wait + pollCycleMs) / 2;
  return faults
    .filter((fault) => hasTrait(fault, "stops broker"))
    .map(({ at }) => {
      const waitingMessages = queueInstances * rateDuring(at - meanWaitMs, meanWaitMs) * meanWaitMs;
      return waitingMessages / brokers / STRANDED_MESSAGES_MIN;
    });
}

/** Simulated messages that a pool must get, or be able to process, during a slowdown. With fewer, chance decides its backlog. */
const SLOWED_MESSAGES_MIN = 50;

function slowdownLimits({ spec, pools, rateDuring, slowdowns }: PooledQueue): Limits {
  return slowdowns.map(({ messageMs, at, forMs }) => {
    const capacityPerMs = spec.consumers / messageMs;
    const messages = forMs * Math.max(rateDuring(at, forMs), capacityPerMs);
    return messages / pools / SLOWED_MESSAGES_MIN;
  });
}

/** A bounded queue must have room for the simulated messages that arrive together by chance (`COARSE_BURST`). */
function depthLimits({ spec: { depthMax } }: PooledQueue): Limits {
  return depthMax === undefined ? ANY_SCALE : [depthMax / COARSE_BURST];
}

/**
 * If a batch takes a fixed time, busy consumers keep up because their batches grow. A pool's batches grow late, so it builds up an extra
 * backlog. That backlog must fit into the queue, and be short compared with the allowed lag.
 */
function growingBatchLimits(queue: PooledQueue): Limits {
  const { spec, consumersAfterActions, slowdowns, ratePerMs, usualMessageMs, allowedLagMs } = queue;
  const { batch, partitions, depthMax = Number.POSITIVE_INFINITY } = spec;
  if (batch.serviceTime === undefined) return ANY_SCALE;
  const usualBatch = 1 + (ratePerMs * batch.wait) / partitions;
  const fewestConsumers = Math.min(spec.consumers, ...consumersAfterActions.filter((size) => size > 0));
  const worstSlowdown = max(slowdowns, ({ messageMs }) => messageMs / usualMessageMs) ?? 1;
  const utilisation = (worstSlowdown * ratePerMs * meanMs(batch.serviceTime)) / usualBatch / fewestConsumers;
  const isAlreadyFull = usualBatch >= batch.size;
  if (isAlreadyFull || utilisation < BUSY_MIN) return ANY_SCALE;
  // Only a second simulated message in a partition shows that real messages wait there. A burst may arrive by chance on top of that.
  const untilBatchesGrow = 2 * partitions + COARSE_BURST;
  // The pool's speed is a mean over its last `MEAN_OVER` messages. While it processes these, `utilisation` times as many arrive.
  const untilSpeedFollows = MEAN_OVER * Math.max(0, utilisation - 1);
  const allowedBacklog = Math.min(depthMax, DELAY_SHARE_MAX * allowedLagMs * ratePerMs);
  return [allowedBacklog / (untilBatchesGrow + untilSpeedFollows)];
}

// Calls to an external service (a "partner"). A fault's `silent` is the share of calls that get no response.

/**
 * A simulated message needs k calls. With fewer than k consumers, each makes several calls in a row while other messages wait. So k may
 * exceed the number of consumers only while these calls take a negligible share (`NOTICED`) of the allowed lag.
 */
function callLimits(queue: PooledQueue): Limits {
  const { spec, pools, faults, usualMessageMs, allowedLagMs } = queue;
  if (spec.calls === undefined) return ANY_SCALE;
  const callsInRowMax = Math.max(1, (NOTICED * allowedLagMs) / usualMessageMs);
  const withoutFaults = (spec.consumers / pools) * callsInRowMax;
  return [withoutFaults, ...faults.flatMap((fault) => faultyCallLimits(queue, fault))];
}

/** Simulated calls without a response needed, if other calls get one. They are most of the work, which then varies by 7 %. */
const SILENT_CALLS_MIN = 200;

/**
 * Calls that time out must not be made in a row. Each attempt would keep the consumers busy for several timeouts, so fewer retries would fit
 * into the fault, and the message would escape the dead letters.
 */
function faultyCallLimits(queue: PooledQueue, fault: PooledQueue["faults"][number]): Limits {
  if (!hasTrait(fault, "degrades partner")) return ANY_SCALE;
  const { spec, pools, faults, rateDuring, timeoutMs, usualMessageMs } = queue;
  const { silent = 0, at, forMs } = fault;
  // A slowed pool multiplies the whole time of a message, which wrongly includes the external service's delay.
  if (faults.some(slowsConsumers)) return FULL_SCALE;
  const oneCallPerConsumer = [spec.consumers / pools];
  if (silent === 1) return oneCallPerConsumer;
  if (silent === 0) {
    const timesOut = callMsDuring(fault, usualMessageMs, timeoutMs) > timeoutMs;
    return timesOut ? oneCallPerConsumer : ANY_SCALE;
  }
  // Calls that hang block real consumers one by one, but a pool knows only the mean duration of calls.
  const hangsForWholeFault = timeoutMs > forMs;
  if (hangsForWholeFault) return FULL_SCALE;
  const silentCalls = forMs * rateDuring(at, forMs) * silent;
  return [...oneCallPerConsumer, silentCalls / pools / SILENT_CALLS_MIN];
}

/**
 * A message becomes a dead letter if all its attempts time out. Each attempt waits until the pool visits its partition again. With a k-th of
 * the capacity, that takes k times as long, but all attempts must still happen during the fault.
 */
function deadLetterLimits(queue: PooledQueue): Limits {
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

// Lost detail

/** A real prefetched message waits for its own consumer, even if others are free. A pool shares all messages, which hides that wait. */
function prefetchLimits({ spec, isBuiltIn, faults, slowdowns, mayHaveBacklog }: PooledQueue): Limits {
  if (spec.prefetch === undefined) return ANY_SCALE;
  // A pool plans its next fetches in advance, and keeps their times when its speed changes.
  if (faults.some(slowsConsumers)) return FULL_SCALE;
  // The prefetched messages of a built-in queue age only while something slows their consumers.
  const mayWait = isBuiltIn ? slowdowns.length > 0 : mayHaveBacklog;
  return spec.prefetch > 1 && mayWait ? FULL_SCALE : ANY_SCALE;
}

/**
 * A backlog fills the batches. A pool hides how long a real consumer holds a full batch. After a visibility timeout, it also takes a message
 * again at once, although all real consumers may be busy. So a batch must take little time.
 */
function longHoldLimits(queue: PooledQueue): Limits {
  const { spec, isBuiltIn, allowedLagMs, usualMessageMs, slowdowns, mayHaveBacklog } = queue;
  const { batch, visibilityTimeout = Number.POSITIVE_INFINITY } = spec;
  if (isBuiltIn || !mayHaveBacklog) return ANY_SCALE;
  const fullBatchMs = batch.size * (max(slowdowns, ({ messageMs }) => messageMs) ?? usualMessageMs);
  const limitMs = batch.size > 1 ? Math.min(allowedLagMs, visibilityTimeout) : visibilityTimeout;
  return fullBatchMs > DELAY_SHARE_MAX * limitMs ? FULL_SCALE : ANY_SCALE;
}

/** Share of the messages in the busiest `count` partitions. The first gets the share `largest`, and the rest is spread over all. */
const shareOfPartitions = ({ partitions, largest = 0 }: QueueSpec, count: number): number =>
  largest + ((1 - largest) * count) / partitions;

/** A simulated message blocks an ordered partition only as long as one real message does, not k. So a pool is right only if order delays nothing. */
function orderLimits({ spec, ratePerMs, usualMessageMs, mayHaveBacklog }: PooledQueue): Limits {
  const { order, failure, ackLoss, poison, retryPause } = spec;
  if (order !== "user") return ANY_SCALE;
  const retriedShare = failure + ackLoss;
  const blockedMs = usualMessageMs + retriedShare * retryPause;
  const hasBusyPartition = ratePerMs * shareOfPartitions(spec, 1) * blockedMs >= BUSY_MIN;
  return mayHaveBacklog || poison > 0 || hasBusyPartition ? FULL_SCALE : ANY_SCALE;
}

/** A frozen pool takes no messages, but frozen consumers do. That matters if the broker takes held messages back, or drops waiting messages. */
function freezeLimits({ spec, faults }: PooledQueue): Limits {
  const freezes = faults.some((fault) => fault.kind === "stopConsumers" && fault.frozen === true);
  const takesBack = spec.visibilityTimeout !== undefined || spec.sessionTimeout !== undefined;
  const drops = spec.ttl !== undefined || spec.whenFull === "dropOldest";
  return freezes && (takesBack || drops) ? FULL_SCALE : ANY_SCALE;
}

// Small pools have random waits that a shared capacity does not show. `ofPool` gives the limit for a pool's size and utilisation.

/** A consumer that owns its partitions is a pool of one. The busiest consumer decides. */
function ownerLimits({ spec, allowedLagMs, ratePerMs, usualMessageMs, slowdowns }: PooledQueue): Limits {
  if (spec.readBy !== "owner") return ANY_SCALE;
  const share = shareOfPartitions(spec, Math.ceil(spec.partitions / spec.consumers));
  return [usualMessageMs, ...slowdowns.map(({ messageMs }) => messageMs)].flatMap((heldMs) =>
    ofPool(1, heldMs, ratePerMs * share * heldMs, allowedLagMs),
  );
}

/** A pool that an action shrinks has the same limit as a pool that begins with the smaller size. */
function scaleDownLimits(queue: PooledQueue): Limits {
  const { spec, isBuiltIn, ratePerMs, usualMessageMs, count: queueInstances, allowedLagMs } = queue;
  if (isBuiltIn) return ANY_SCALE;
  return queue.consumersAfterActions
    .filter((consumers) => consumers > 0 && consumers < spec.consumers)
    .flatMap((consumers) => {
      const utilisation = (ratePerMs * usualMessageMs) / consumers;
      return ofPool(queueInstances * consumers, usualMessageMs, utilisation, allowedLagMs);
    });
}
