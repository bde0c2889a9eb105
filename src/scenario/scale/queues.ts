/**
 * The coarsest scales that the consumers of queues allow. Only at scale 1/1 does each of them hold messages of its own. At a coarser
 * scale they are a pool, unless they call a service. `test/system/twins/properties/pool.ts` compares the two.
 */

import { max, sum } from "d3-array";
import { hasTrait } from "../../result/fault-traits.ts";
import { estimateLoad, type LoadEstimate } from "../flow/flow.ts";
import { messagesTo } from "../flow/operations.ts";
import { begunIn } from "../flow/rates.ts";
import { withSteadyTraffic } from "../flow/steady.ts";
import { meanMs } from "../flow/times.ts";
import { activeActions, activeFaults } from "../names.ts";
import { settingOfQueue } from "../parts/actions.ts";
import { BANK } from "../parts/bank.ts";
import { faultTarget } from "../parts/faults.ts";
import { isBuiltIn, type QueueSpec, queueCount, queuesByName } from "../parts/queues.ts";
import type { Fault, Scenario } from "../scenario.ts";
import { serviceOf } from "../services/work.ts";
import { isBuiltInBank } from "../steps.ts";
import { COARSE_BURST, callMsDuring } from "./partners.ts";
import { BUSY_MIN, MEAN_OVER, NOTICED, ofPool } from "./pools.ts";
import { valuesByHand } from "./services.ts";

export const ofSingleConsumers = (scenario: Scenario): number[] =>
  activeFaults(scenario).flatMap((fault) => ("consumers" in fault && fault.consumers !== undefined ? 1 : []));

export const ofPooledConsumers = (scenario: Scenario, flow: LoadEstimate): number[] =>
  [...queuesByName(scenario.queues)]
    .filter(([, { calls = "" }]) => !Object.hasOwn(scenario.services ?? {}, serviceOf(calls)))
    .map(([name, spec]) => pooledQueue(scenario, flow, name, spec))
    .filter(({ ratePerMs }) => ratePerMs > 0)
    .flatMap((queue) =>
      [
        ofHalts,
        ofLostBrokers,
        ofSlowdowns,
        ofCalls,
        ofDeadLetters,
        ofDepthLimit,
        ofGrowingBatches,
        ofPrefetch,
        ofLongHolds,
        ofOrder,
        ofOwners,
        ofScaleDowns,
        ofFreezes,
      ].flatMap((of) => of(queue)),
    );

/** One set's queue. */
interface PooledQueue {
  readonly spec: QueueSpec;
  readonly isBuiltIn: boolean;
  /** Number of such queues, and of the pools in each. */
  readonly count: number;
  readonly pools: number;
  /** Timeout of the consumers' calls. */
  readonly timeoutMs: number;
  readonly allowedLagMs: number;
  /** Rate of messages at the peak of all traffic, and its mean in a period. */
  readonly ratePerMs: number;
  rateDuring(atMs: number, forMs: number): number;
  /** Whether dead letters count only as late, as those of the gala's queues do with reconciliation. */
  readonly repairsDeadLetters: boolean;
  /** Mean time that a consumer takes for a message. */
  readonly usualMs: number;
  /** The faults that may leave a backlog, and those of them that lengthen the work. */
  readonly faults: readonly (Fault & { readonly forMs: number })[];
  readonly slowdowns: readonly { readonly messageMs: number; readonly at: number; readonly forMs: number }[];
  /** The numbers of consumers that actions set. */
  readonly sizes: readonly number[];
  /** Whether the consumers are busy, or a fault or action affects the queue. */
  readonly mayHaveBacklog: boolean;
}

function pooledQueue(scenario: Scenario, flow: LoadEstimate, name: string, spec: QueueSpec): PooledQueue {
  const { run, partners, bank, queues } = scenario;
  const calls = name === "wallet" && isBuiltInBank(BANK, scenario) ? BANK : spec.calls;
  const { timeout } = partners?.[spec.calls ?? ""] ?? bank;
  const load = flow.queues.get(name)?.loads[0];
  const count = queueCount(spec, scenario);
  const ratePerMs = messagesRps(scenario, flow, name) / 1000 / count;
  const rateDuring = (fromMs: number, forMs: number): number => {
    const steady = withSteadyTraffic(scenario, { fromMs, toMs: fromMs + forMs });
    // A period without traffic can only have the messages that a busier one has left.
    return messagesRps(steady, estimateLoad(steady), name) / 1000 / count || ratePerMs;
  };
  const usualMs = load?.heldMs ?? meanMs(spec.serviceTime);
  const messageMsDuring = (fault: Fault): number => {
    if (hasTrait(fault, "degrades partner")) return callMsDuring(fault, usualMs, timeout);
    return fault.kind === "stopConsumers" ? usualMs * (fault.slower ?? 1) : usualMs;
  };
  const faults = activeFaults(scenario)
    .filter((fault) => fault.at < run.to && touches(fault, name, { ...spec, calls }))
    .map((fault) => ({ ...fault, forMs: fault.for ?? run.to - fault.at }));
  const hasAction = activeActions(scenario).some(({ set }) =>
    [`queues.${name}.`, `partners.${calls}.`].some((key) => set.startsWith(key)),
  );
  return {
    spec,
    isBuiltIn: isBuiltIn(name, spec),
    count,
    pools: spec.readBy === "owner" ? spec.consumers : 1,
    timeoutMs: timeout,
    allowedLagMs: spec.allowedLag ?? queues.allowedLag,
    ratePerMs,
    rateDuring,
    repairsDeadLetters: isBuiltIn(name, spec) && queues.reconciliation.enabled,
    usualMs,
    faults,
    slowdowns: faults
      .map((fault) => ({ messageMs: messageMsDuring(fault), at: fault.at, forMs: fault.forMs }))
      .filter(({ messageMs }) => messageMs > usualMs),
    sizes: valuesByHand(scenario, settingOfQueue(name)),
    mayHaveBacklog: (ratePerMs * usualMs) / spec.consumers >= BUSY_MIN || faults.length > 0 || hasAction,
  };
}

const messagesRps = (scenario: Scenario, flow: LoadEstimate, name: string): number =>
  flow.queues.get(name)?.loads[0]?.rateRps ?? builtInRps(scenario, flow, name);

/** Messages to a built-in queue in all sets: one for each order or each opening, and those of the scenario's requests [1/s]. */
function builtInRps(scenario: Scenario, { access, services }: LoadEstimate, name: string): number {
  const { shake, send, open } = begunIn(scenario, undefined).steps;
  const won = Math.min(shake, scenario.packets.release.rate);
  const loads = [access, ...services.values()].flatMap((part) => part.loads);
  return (
    won +
    (name === "orders" ? send : open) +
    sum(loads, ({ rateRps, work }) => rateRps * messagesTo(name, work))
  );
}

/** Whether a fault may leave a backlog in a queue. Any place may have its consumers, or publishers that keep their messages. */
function touches(fault: Fault, queue: string, { calls, isShared }: QueueSpec): boolean {
  const { to, names } = faultTarget(fault);
  if (to === "queue") return names.includes(queue);
  if (to === "partner") return calls !== undefined && names.includes(calls);
  return to === "campus" || to === "region" || (to === "line" && isShared === true);
}

const slowsConsumers = (fault: Fault): boolean =>
  fault.kind === "stopConsumers" && fault.slower !== undefined;

/** Minimum number of simulated messages during a fault of consumers or brokers. The first of them misses a tenth of the fault. */
const HALTED_MIN = 10;

/** The first message becomes the oldest, so a spike later in the fault does not make up for a quiet beginning. */
const ofHalts = ({ faults, rateDuring, allowedLagMs }: PooledQueue): number[] =>
  faults
    .filter((fault) => hasTrait(fault, "stops consumers", "stops broker"))
    .map(({ at, forMs }) => {
      const ratePerMs = Math.min(rateDuring(at, forMs), rateDuring(at, forMs / HALTED_MIN));
      return (ratePerMs * Math.max(forMs, allowedLagMs)) / HALTED_MIN;
    });

/** Minimum mean number of simulated messages that wait at a broker when it is lost. It then has none in 5 % of the runs. */
const STRANDED_MIN = 3;

/** New messages go to other brokers. So the age depends on the few messages that were waiting for their batches to fill. */
function ofLostBrokers({ spec, count, faults, rateDuring }: PooledQueue): number[] {
  const { batch, pollIdle, partitions, consumers } = spec;
  const brokers = Math.min(partitions, spec.brokers.count);
  if (batch.size === 1 || brokers === 1) return [];
  const waitMs = (batch.wait + (pollIdle * partitions) / consumers) / 2;
  return faults
    .filter((fault) => hasTrait(fault, "stops broker"))
    .map(({ at }) => (count * rateDuring(at - waitMs, waitMs) * waitMs) / brokers / STRANDED_MIN);
}

/** Minimum number of simulated messages that a pool gets, or could process, during a slowdown. With fewer, chance decides its backlog. */
const SLOWED_MIN = 50;

function ofSlowdowns({ spec: { consumers }, pools, rateDuring, slowdowns }: PooledQueue): number[] {
  return slowdowns.map(
    ({ messageMs, at, forMs }) =>
      (forMs * Math.max(rateDuring(at, forMs), consumers / messageMs)) / pools / SLOWED_MIN,
  );
}

/** Minimum number of simulated calls without a response, if other calls get one. They are most of the work, which then varies by 7 %. */
const SILENT_MIN = 200;

/**
 * If a pool has fewer than k consumers, each makes several calls in a row for a simulated message. Other messages wait meanwhile, and
 * one that has timed out is tried less often than a real one, so it may escape the dead letters.
 */
function ofCalls({
  spec,
  pools,
  faults,
  rateDuring,
  timeoutMs,
  usualMs,
  allowedLagMs,
}: PooledQueue): number[] {
  if (spec.calls === undefined) return [];
  const consumers = spec.consumers / pools;
  const ofFaults = faults.flatMap((fault) => {
    if (!hasTrait(fault, "degrades partner")) return [];
    const { silent = 0, at, forMs } = fault;
    // A slow pool would lengthen the delay of a call, too.
    if (faults.some(slowsConsumers)) return 1;
    if (silent === 0) return callMsDuring(fault, usualMs, timeoutMs) > timeoutMs ? consumers : [];
    if (silent === 1) return consumers;
    // Calls that hang take the consumers out one by one, but the calls in a row have their mean duration.
    return timeoutMs > forMs ? 1 : [consumers, (forMs * rateDuring(at, forMs) * silent) / pools / SILENT_MIN];
  });
  return [consumers * Math.max(1, (NOTICED * allowedLagMs) / usualMs), ...ofFaults];
}

/**
 * Calls that time out can use up a message's retries. A pool makes k times fewer calls, so a retry waits k times as long for the turn of
 * its partition, and must still get all its turns during the fault. Real retries also wait for whole batches, which a pool does not make.
 */
function ofDeadLetters({ spec, faults, timeoutMs, usualMs, repairsDeadLetters }: PooledQueue): number[] {
  const { retries, retryPause, consumers, partitions, batch } = spec;
  if (repairsDeadLetters || retries === 0) return [];
  return faults.flatMap((fault) => {
    if (!hasTrait(fault, "degrades partner") || fault.forMs <= retries * (timeoutMs + retryPause)) return [];
    const callMs = Math.min(timeoutMs, callMsDuring(fault, usualMs, timeoutMs));
    if (callMs < timeoutMs && (fault.silent ?? 0) === 0) return [];
    const turnMs = (callMs * partitions) / consumers;
    return batch.size > 1 ? 1 : fault.forMs / (retries + 1) / turnMs;
  });
}

/** A queue must have room for the simulated messages that coincide by chance. */
const ofDepthLimit = ({ spec: { depthMax } }: PooledQueue): number[] =>
  depthMax === undefined ? [] : [depthMax / COARSE_BURST];

/**
 * A pool shares its prefetched messages. That hides the waits behind a long message, and lets new consumers help with a backlog that the
 * old ones hold. It also makes room for the next messages at the times that it has computed before a change of speed.
 */
function ofPrefetch({
  spec: { prefetch },
  isBuiltIn,
  faults,
  slowdowns,
  mayHaveBacklog,
}: PooledQueue): number[] {
  if (prefetch === undefined) return [];
  // The prefetched messages of a built-in queue age only while something slows their consumers.
  const hidesWaits = prefetch > 1 && (isBuiltIn ? slowdowns.length > 0 : mayHaveBacklog);
  return faults.some(slowsConsumers) || hidesWaits ? [1] : [];
}

/** Maximum time for which a consumer holds a full batch, as a share of the allowed lag and of the visibility timeout. */
const HELD_SHARE_MAX = 0.2;

/**
 * A backlog fills the batches. A pool works on a k-th of each, which hides how long the last message of a real batch is held. It also takes
 * a message that has become visible again at once, although all real consumers may be busy until its acknowledgement.
 */
function ofLongHolds({
  spec,
  isBuiltIn,
  allowedLagMs,
  usualMs,
  slowdowns,
  mayHaveBacklog,
}: PooledQueue): number[] {
  const { batch, visibilityTimeout = Number.POSITIVE_INFINITY } = spec;
  if (isBuiltIn || !mayHaveBacklog) return [];
  const heldMs = batch.size * (max(slowdowns, ({ messageMs }) => messageMs) ?? usualMs);
  const limitMs = batch.size > 1 ? Math.min(allowedLagMs, visibilityTimeout) : visibilityTimeout;
  return heldMs > HELD_SHARE_MAX * limitMs ? [1] : [];
}

/**
 * With `batch.serviceTime`, busy consumers keep up because their batches grow. A pool's batches grow only once two simulated messages wait
 * in a partition, and its mean work follows later still. That backlog must fit into the queue, and be short beside the allowed lag.
 */
function ofGrowingBatches({
  spec,
  sizes,
  slowdowns,
  ratePerMs,
  usualMs,
  allowedLagMs,
}: PooledQueue): number[] {
  const { batch, partitions, depthMax = Number.POSITIVE_INFINITY } = spec;
  if (batch.serviceTime === undefined) return [];
  const usualBatch = 1 + (ratePerMs * batch.wait) / partitions;
  const consumers = Math.min(spec.consumers, ...sizes.filter((size) => size > 0));
  const slower = max(slowdowns, ({ messageMs }) => messageMs / usualMs) ?? 1;
  const load = (slower * ratePerMs * meanMs(batch.serviceTime)) / usualBatch / consumers;
  if (usualBatch >= batch.size || load < BUSY_MIN) return [];
  const backlog = 2 * partitions + COARSE_BURST + MEAN_OVER * Math.max(0, load - 1);
  return [Math.min(depthMax, HELD_SHARE_MAX * allowedLagMs * ratePerMs) / backlog];
}

/** Share of the messages in the first partition and in others, which make `count` partitions together. */
const shareOfPartitions = ({ partitions, largest = 0 }: QueueSpec, count: number): number =>
  largest + ((1 - largest) * count) / partitions;

/** A simulated message blocks an ordered partition only for the work and the retries of one real message. So order must delay nothing. */
function ofOrder({ spec, ratePerMs, usualMs, mayHaveBacklog }: PooledQueue): number[] {
  const { order, failure, ackLoss, poison, retryPause } = spec;
  if (order !== "user") return [];
  const blockedMs = usualMs + (failure + ackLoss) * retryPause;
  const load = ratePerMs * shareOfPartitions(spec, 1) * blockedMs;
  return mayHaveBacklog || poison > 0 || load >= BUSY_MIN ? [1] : [];
}

/** Each owner of partitions is a pool of one consumer, and the first is the busiest. */
function ofOwners({ spec, allowedLagMs, ratePerMs, usualMs, slowdowns }: PooledQueue): number[] {
  if (spec.readBy !== "owner") return [];
  const share = shareOfPartitions(spec, Math.ceil(spec.partitions / spec.consumers));
  return [usualMs, ...slowdowns.map(({ messageMs }) => messageMs)].flatMap((heldMs) =>
    ofPool(1, heldMs, ratePerMs * share * heldMs, allowedLagMs),
  );
}

/** A pool that an action shrinks has the same limit as a pool that the file gives that size. */
const ofScaleDowns = ({
  spec,
  isBuiltIn,
  sizes,
  ratePerMs,
  usualMs,
  count,
  allowedLagMs,
}: PooledQueue): number[] =>
  sizes
    .filter((size) => !isBuiltIn && size > 0 && size < spec.consumers)
    .flatMap((size) => ofPool(count * size, usualMs, (ratePerMs * usualMs) / size, allowedLagMs));

/** A frozen pool takes no messages, but frozen consumers do. That matters if the broker takes these back, or drops those that wait. */
function ofFreezes({ spec, faults }: PooledQueue): number[] {
  const { visibilityTimeout, sessionTimeout, ttl, whenFull } = spec;
  const matters = (visibilityTimeout ?? sessionTimeout ?? ttl) !== undefined || whenFull === "dropOldest";
  return matters && faults.some((fault) => fault.kind === "stopConsumers" && fault.frozen === true)
    ? [1]
    : [];
}
