/** Assumptions about limits that Kafka and RabbitMQ have by default. None of their rules was measured. */

import { max } from "d3-array";
import { limitedQueue } from "../../result/figures/target.ts";
import { durationText } from "../../result/number-text.ts";
import { allowedAgeOf } from "../../scenario/budgets/allowed-age.ts";
import { hasOwners, queuesByName, USUAL_REBALANCE_MS } from "../../scenario/parts/queues.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { clustersOf } from "../collect/collect-brokers.ts";
import type { ObservedRun } from "../observe/observed.ts";
import { measuredIn, outagesBehind, type QueueBehind, queuesBehind } from "../queues-behind.ts";
import type { AssumptionSource } from "./source.ts";

/** Defaults of Kafka's max.poll.interval.ms and of RabbitMQ's consumer_timeout [ms]. */
const POLL_INTERVAL_MS = 300_000;
const CONSUMER_TIMEOUT_MS = 1_800_000;
/** Kafka's usual replication factor. */
const COPIES = 3;
/** The prefetch count of a consumer of a RabbitMQ quorum queue that sets none. */
const UNLIMITED_PREFETCH = 2000;

const ofMessages = (budget: Budget, run: ObservedRun): QueueBehind[] =>
  queuesBehind(budget, run).filter(({ isOfMessages }) => isOfMessages);

const allowedAgeMs = (budget: Budget, { spec }: QueueBehind): number =>
  allowedAgeOf(budget, spec.allowedLag ?? 0);

/** With acks=all, a write waits for every in-sync replica, also for a lost one until it has left that set. */
export const unawaitedFollower: AssumptionSource = (budget, figure, run) =>
  queuesBehind(budget, run).flatMap((queue) => {
    const { name, spec, isOfMessages } = queue;
    const { count, failover, minInsyncReplicas } = spec.brokers;
    const isOpen = spec.consumersMax !== undefined && count > 1 && minInsyncReplicas === undefined;
    if (!isOpen || spec.confirms !== true) return [];
    const all = clustersOf(run.world.params, name).flatMap(({ undetectedLosses }) => undetectedLosses);
    const stalls = outagesBehind(all, queue, figure, run);
    const longestMs = max(stalls, ({ fromMs, toMs }) => toMs - fromMs);
    if (longestMs === undefined || (isOfMessages && longestMs <= allowedAgeMs(budget, queue))) return [];
    const key = `queues.${name}.brokers.minInsyncReplicas`;
    const override = `${key}=${Math.min(2, count - 1)}`;
    return {
      key,
      text: `writes to ${name} do not wait for a broker that is down and only has a copy of their partition`,
      advice: `In Kafka with acks=all, they wait until the failure is detected, here for ${durationText(failover)}. To simulate that, set ${override}.`,
      usual: [override],
    };
  });

/** The simulation keeps a copy of each partition on every broker. In a larger cluster, the lost brokers may have most copies of one. */
export const fewCopies: AssumptionSource = (budget, figure, run) =>
  queuesBehind(budget, run).flatMap((queue) => {
    const { name } = queue;
    const { count, minInsyncReplicas: needed } = queue.spec.brokers;
    if (needed === undefined || needed >= COPIES || count <= COPIES) return [];
    const periods = clustersOf(run.world.params, name).flatMap((cluster) =>
      cluster.periodsWith((living) => living >= needed && count - living > COPIES - needed),
    );
    if (outagesBehind(periods, queue, figure, run).length === 0) return [];
    return {
      key: `queues.${name}.brokers.count`,
      text: `each partition of ${name} has a copy on all ${count} brokers`,
      advice: `With ${COPIES} copies, the brokers that are down can stop a partition. Set queues.${name}.brokers.count to the replication factor.`,
    };
  });

/** A broker takes messages back from a consumer that holds them for too long, and refuses its acknowledgement. */
export const longHold: AssumptionSource = (budget, _, run) =>
  ofMessages(budget, run).flatMap(({ name, spec: { consumersMax, visibilityTimeout } }) => {
    const heldMs = max(measuredIn(run, name), ({ heldMaxMs }) => heldMaxMs) ?? 0;
    const isKafka = consumersMax !== undefined;
    const usualMs = isKafka ? POLL_INTERVAL_MS : CONSUMER_TIMEOUT_MS;
    if (visibilityTimeout !== undefined || heldMs <= usualMs) return [];
    const key = `queues.${name}.visibilityTimeout`;
    return {
      key,
      text: `a consumer of ${name} may hold a message for ${durationText(heldMs)}`,
      advice: isKafka
        ? `Kafka drops the consumer after max.poll.interval.ms, 5 min by default, and delivers its whole batch again. Lower queues.${name}.batch.size, or set ${key} to a longer interval.`
        : `RabbitMQ requeues it after consumer_timeout, 30 min by default. Set ${key} to your broker's limit, and queues.${name}.sessionTimeout to twice its heartbeat.`,
      usual: [`${key}=${usualMs / 1000}s`],
    };
  });

/** Without a prefetch count, RabbitMQ has dealt a backlog out before new consumers arrive. Batches and partitions mean another broker. */
export const sharedBacklog: AssumptionSource = (budget, _, run) =>
  ofMessages(budget, run).flatMap((queue) => {
    const { name, spec } = queue;
    if (spec.prefetch !== undefined || spec.consumersMax !== undefined || spec.batch.size > 1) return [];
    const ageMs = max(measuredIn(run, name), ({ unsharedAgeMs }) => unsharedAgeMs) ?? 0;
    if (ageMs <= allowedAgeMs(budget, queue)) return [];
    return {
      key: `queues.${name}.prefetch`,
      text: `new consumers of ${name} take over a part of its backlog`,
      advice: `In RabbitMQ without a prefetch count, the earlier consumers already hold these messages. Set queues.${name}.prefetch to your count, or to ${UNLIMITED_PREFETCH} if there is none.`,
      usual: [`queues.${name}.prefetch=${UNLIMITED_PREFETCH}`],
    };
  });

/** A pause of the consumers reaches beyond their queue if it can fill it, or if their backlog then hits a component that they call. */
export const instantRebalance: AssumptionSource = (budget, _, run) =>
  [...queuesByName(run.world.params.scenario.queues)].flatMap(([name, spec]) => {
    const matters = name === limitedQueue(budget) || (spec.depthMax ?? spec.calls) !== undefined;
    if (!matters || !hasOwners(spec) || spec.rebalance !== undefined) return [];
    if (!measuredIn(run, name).some(({ wasResized }) => wasResized)) return [];
    const key = `queues.${name}.rebalance`;
    return {
      key,
      text: `the consumers of ${name} do not pause when their number changes`,
      advice: `In Kafka's classic protocol, they pause for about one heartbeat, ${durationText(USUAL_REBALANCE_MS)}, or much longer. Set ${key} to your pause, or to 0s if there is none.`,
      usual: [`${key}=${USUAL_REBALANCE_MS / 1000}s`],
    };
  });
