/**
 * Real-size queues with very many messages. A *bundle* is one message of the run that stands for several real ones, and takes their time. All
 * consumers, partitions and brokers remain, with their real capacity.
 */

import { range, sum } from "d3-array";
import type { Distribution } from "../../../kernel/distribution.ts";
import { hasTrait, takesCampuses } from "../../../result/fault-traits.ts";
import { isOn } from "../../../result/figures/budget-figures.ts";
import { hasOwners, type QueueSpec } from "../../parts/queues.ts";
import { planOfRung } from "../../rungs.ts";
import type { Fault, Scenario } from "../../scenario.ts";
import { quantileMs } from "../../services/times.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { freeShare } from "./pools.ts";
import { failedAttempts, LOSSES_NEGLIGIBLE, type QueueFacts, RARE_MESSAGES_MIN } from "./queue-facts.ts";

export interface Bundle {
  /** Number of real messages in it. */
  readonly size: number;
  /**
   * Whether bundles vary as little as the sum of their messages. Hardly any would then wait for a consumer, and an outage would strand none.
   * So bundles are even only if they wait for their batches, or if an autoscaler counts them and no broker is lost. The others vary like single messages, and so wait `size` times as long by chance.
   */
  readonly isEven: boolean;
}

/** A queue keeps about this many messages in a run, in all sets together. They take a few seconds. */
const KEPT_MESSAGES = 2_000_000;
/** It keeps as few as this, if its bundles then delay each other by no more than this time [ms]. */
const KEPT_MESSAGES_MIN = 100_000;
const UNNOTICED_MS = 200;

/** The smallest bundle that makes a run at the scale 1/k quick, or else the largest that leaves the queue's metrics right. */
export function bundleOf(scenario: Scenario, name: string, queue: QueueFacts, k: number): Bundle {
  const { batch, largest, order, calls, scaling } = queue.spec;
  const waitsForBatches = batch.size > 1 && batch.wait > 0;
  const mayBeEven = waitsForBatches || (scaling !== undefined && !queue.faults.some(strandsMessages));
  const isEven = mayBeEven && largest === undefined;
  // A failure would block an ordered queue as long as ever, but more rarely. A timeout of a call would take a bundle's time.
  if (k < 2 || order === "user" || calls !== undefined) return { size: 1, isEven };
  const messages = queue.count * queue.messagesInRun();
  const unnoticed = isEven ? 1 : UNNOTICED_MS / Math.max(queue.usualMessageMs, longestWaitMs(queue));
  const wanted = Math.max(
    messages / KEPT_MESSAGES,
    Math.floor(Math.min(messages / KEPT_MESSAGES_MIN, unnoticed)),
  );
  if (wanted <= 1) return { size: 1, isEven };
  const limits = [
    ...timeLimits(queue, isEven),
    ...rareEventLimits(queue, messages),
    ...strandedLimits(queue, isEven),
    ...(isEven ? [] : readingLimits(queue)),
    ...(isLoadRead(scenario, name) ? batchLoadLimits(queue) : []),
  ];
  const sizes = range(2, Math.floor(Math.min(k, ...limits)) + 1).filter((size) =>
    keepsCapacity(queue.spec, size),
  );
  return { size: sizes.find((size) => size >= wanted) ?? sizes.at(-1) ?? 1, isEven };
}

/** A consumer may work this long on a bundle [ms], and this share of any time limit of the queue. */
const WORK_MS = 250;
const WORK_SHARE = 0.01;
/** Waits by chance may reach this share of a time limit. The longest of two million is about 15 times their mean. */
const CHANCE_SHARE = 0.1;
const LONGEST_WAIT = 15;
/** Bundles in a full queue. */
const FULL_BUNDLES_MIN = 200;

/** The longest wait for a consumer that chance causes in a run without bundles [ms]. */
function longestWaitMs({ spec, usualMessageMs, skew, ratePerMs, capacityPerMs }: QueueFacts): number {
  const { readBy, prefetch = 1 } = spec;
  const gapMs = readBy === "owner" || prefetch > 1 ? usualMessageMs : 1 / capacityPerMs;
  return (LONGEST_WAIT * gapMs) / freeShare((skew * ratePerMs) / capacityPerMs);
}

function timeLimits(queue: QueueFacts, isEven: boolean): number[] {
  const { spec, usualMessageMs, allowedAgeMs } = queue;
  const { visibilityTimeout = NO_LIMIT, ttl = NO_LIMIT, depthMax = NO_LIMIT } = spec;
  const limitMs = Math.min(allowedAgeMs, visibilityTimeout, ttl);
  // A bundle multiplies the time of one message, also a rare long one.
  const growth = 1 + (CHANCE_SHARE * limitMs) / quantileMs(1 - 1 / KEPT_MESSAGES)(spec.serviceTime);
  return [
    isEven ? growth * growth : growth,
    Math.min(WORK_MS, WORK_SHARE * limitMs) / usualMessageMs,
    depthMax / FULL_BUNDLES_MIN,
    ...(isEven ? [] : [(CHANCE_SHARE * limitMs) / longestWaitMs(queue)]),
  ];
}

/** Losses, dead letters, duplicates and long pauses before retries must still happen to a few bundles. */
function rareEventLimits(queue: QueueFacts, messages: number): number[] {
  const { spec, count, faults, allowedAgeMs, rateDuring } = queue;
  // A crash loses or repeats the messages of a few milliseconds.
  if (faults.length > 0 && (spec.unrecognised > 0 || spec.brokers.acknowledge !== "flushed")) return [1];
  const failedShares = failedAttempts(spec).flatMap(({ share, pauseMs }) =>
    pauseMs > CHANCE_SHARE * allowedAgeMs ? share : [],
  );
  const events = [
    ...[spec.loss, spec.ackLoss * spec.unrecognised, ...failedShares].map((share) => share * messages),
    ...faults.map((fault) =>
      hasTrait(fault, "loses messages")
        ? fault.share * count * rateDuring(fault.at, fault.forMs) * fault.forMs
        : 0,
    ),
  ];
  const counted = faults.length > 0 ? queue.allowedMessages() : [];
  return [...events.filter((real) => real > LOSSES_NEGLIGIBLE), ...counted].map(
    (real) => real / RARE_MESSAGES_MIN,
  );
}

/** The real messages that a reader collects for a batch. */
function usualBatchOf({ spec: { batch, readBy, consumers } }: QueueFacts, ratePerMs: number): number {
  return Math.min(batch.size, (ratePerMs * batch.wait) / (readBy === "owner" ? consumers : 1));
}

/** Busy consumers have up to about this many bundles waiting by chance: each owner, or all that share their partitions. */
const CHANCE_BUNDLES = 10;

/** Bundles that wait by chance must not make an autoscaler add consumers. */
const readingLimits = ({ spec }: QueueFacts): number[] =>
  spec.scaling === undefined
    ? []
    : [(spec.scaling.backlog * (hasOwners(spec) ? 1 : Math.max(1, spec.scaling.min))) / CHANCE_BUNDLES];

const strandsMessages = (fault: Fault): boolean =>
  hasTrait(fault, "stops broker") || takesCampuses(fault.kind);

/** If one of several brokers is lost, new messages go to the others. So the age depends on the bundles that waited there for a retry or a batch. */
function strandedLimits(queue: QueueFacts, isEven: boolean): number[] {
  const { readBy, consumers, partitions, brokers } = queue.spec;
  const shares = Math.min(partitions, brokers.count);
  if (shares === 1) return [];
  return queue.faults.filter(strandsMessages).flatMap((fault) => {
    const ratePerMs = queue.rateWhereHit(fault, fault.forMs);
    const readers = readBy === "owner" ? consumers : 1;
    const inBatches = isEven ? (readers * usualBatchOf(queue, ratePerMs)) / 2 : 0;
    const inPauses = sum(
      failedAttempts(queue.spec).slice(0, -1),
      ({ share, pauseMs }) => ratePerMs * share * pauseMs,
    );
    const stranded = (inBatches + inPauses) / shares;
    return stranded > LOSSES_NEGLIGIBLE ? stranded / RARE_MESSAGES_MIN : [];
  });
}

/** Whether a budget or a degradation rule reads how busy the consumers are. */
function isLoadRead(scenario: Scenario, queue: string): boolean {
  const watched = scenario.ladder.rungs.map((rung) => planOfRung(rung, scenario).watched);
  return (
    scenario.budgets.some((budget) => isOn(budget, "load") && budget.of === "queues") ||
    watched.some((part) => part?.kind === "queue" && part.name === queue)
  );
}

/** Whether a batch takes a time of its own, however many messages it has. */
const hasBatchTime = ({ batch, fetch }: QueueSpec): boolean => batch.serviceTime !== undefined || fetch > 0;

/** With fewer bundles in a usual batch, consumers would begin too few batches, and so seem less busy. */
const USUAL_BUNDLES_MIN = 10;

const batchLoadLimits = (queue: QueueFacts): number[] =>
  hasBatchTime(queue.spec) ? [usualBatchOf(queue, queue.ratePerMs) / USUAL_BUNDLES_MIN] : [];

/** A consumer that holds several messages must hold several bundles, because these then age until they are acknowledged. */
const HELD_BUNDLES_MIN = 2;

/** A batch with a time of its own must hold as many real messages as before. */
function keepsCapacity(spec: QueueSpec, size: number): boolean {
  const { batch, prefetch = batch.size } = spec;
  const isWhole = (messages: number) => messages % size === 0 && messages / size >= HELD_BUNDLES_MIN;
  return !hasBatchTime(spec) || (isWhole(batch.size) && isWhole(prefetch));
}

/** The keys that count messages, in bundles. */
export function inBundles(spec: QueueSpec, { size }: Bundle): QueueSpec {
  if (size === 1) return spec;
  const bundles = (messages: number) =>
    Math.max(Math.min(messages, HELD_BUNDLES_MIN), Math.round(messages / size));
  return {
    ...spec,
    batch: { ...spec.batch, size: bundles(spec.batch.size) },
    ...(spec.prefetch !== undefined && { prefetch: bundles(spec.prefetch) }),
    ...(spec.depthMax !== undefined && { depthMax: bundles(spec.depthMax) }),
  };
}

/** The time of a bundle, given that of a message. */
export function bundleTime(time: Distribution, { size, isEven }: Bundle): Distribution {
  if (size === 1) return time;
  const factor = isEven && Number.isFinite(time.mean) ? Math.sqrt(size) : size;
  const offset = factor === size ? 0 : (size - factor) * time.mean;
  return {
    mean: size * time.mean,
    sample: (stream) => offset + factor * time.sample(stream),
    quantile: (p) => offset + factor * time.quantile(p),
    cdf: (x) => time.cdf((x - offset) / factor),
  };
}
