import { compileDistribution } from "../../../kernel/compile-distribution.ts";
import { countText, durationText } from "../../../result/number-text.ts";
import { ALLOWED_LAG, PARTITIONS_MAX, queueCount, queuesByName } from "../../parts/queues.ts";
import type { Scenario } from "../../scenario.ts";
import { callsOfService, serverCount } from "../../services/work.ts";
import { duration, NO_LIMIT } from "../../units/unit.ts";
import { estimateLoad, inPlaces } from "../flow/flow.ts";
import { definedQueues } from "../flow/work-loads.ts";
import { type KindOfNote, type WeighedNote, worstFirst } from "./kind-of-note.ts";

/** Notes on the total number of consumers, because `consumers` is per set, but dashboards show totals. */
export function notesOnConsumersInSets(scenario: Scenario): KindOfNote {
  const notes = definedQueues(scenario).flatMap(([name, spec]): WeighedNote[] => {
    const { scaling } = spec;
    const [key, consumers] = scaling ? ["scaling.max", scaling.max] : ["consumers", spec.consumers];
    const count = queueCount(spec, scenario);
    const text = `queues.${name}: ${scaling ? "up to " : ""}${countText(consumers)} consumers in each of ${countText(count)} sets, ${countText(consumers * count)} in all. For ${countText(consumers)} in all, set queues.${name}.${key}={all: ${consumers}}`;
    return count === 1 || consumers === NO_LIMIT ? [] : [{ text, weight: consumers * count }];
  });
  return worstFirst(notes);
}

/** Warnings on consumers that have no partition to read, and on batches whose messages are late before the batch is done. */
export function notesOnQueues(scenario: Scenario): KindOfNote[] {
  const { queues } = scenario;
  const custom = definedQueues(scenario);
  const withoutPartition = custom.flatMap(([name, { consumers }]): WeighedNote[] => {
    const set = (queues as unknown as Readonly<Record<string, { consumers: number | { all: number } }>>)[name]
      ?.consumers;
    const written = typeof set === "object" ? set.all : (set ?? consumers);
    const text = `queues.${name}: only ${countText(consumers)} of ${countText(written)} consumers work, one for each partition. To use ${written > PARTITIONS_MAX ? "more" : "them all"}, set queues.${name}.partitions=${Math.min(written, PARTITIONS_MAX)}`;
    return written === NO_LIMIT || Math.min(written, PARTITIONS_MAX) <= consumers
      ? []
      : [{ text, weight: written / consumers }];
  });
  const longBatches = custom.flatMap(([name, spec]): WeighedNote[] => {
    const { batch, calls, serviceTime, allowedLag = NO_LIMIT } = spec;
    const batchMs = batch.size * compileDistribution(serviceTime).mean;
    const isPlain = batch.size === 1 || batch.serviceTime !== undefined || calls !== undefined;
    const text = `queues.${name}: a full batch takes ${durationText(batchMs)}, ${countText(batch.size)} times the serviceTime of a message. For the time of a whole batch, set queues.${name}.batch.serviceTime`;
    return isPlain || batchMs <= allowedLag ? [] : [{ text, weight: batchMs / allowedLag }];
  });
  return [withoutPartition, longBatches].map(worstFirst);
}

/** Messages are often late without any wait if their mean time of handling is this share of the allowed lag. */
const SLOW = 0.5;

/** Notes on queues whose messages take so long to handle that the default of `allowedLag` says nothing about their backlog. */
export function notesOnSlowMessages(scenario: Scenario): string[] {
  const lagMs = duration.parse(ALLOWED_LAG);
  return [...queuesByName(scenario.queues)].flatMap(([name, { allowedLag, batch }]) => {
    if (allowedLag !== lagMs || batch.size > 1) return [];
    const heldMs = estimateLoad(scenario).queues.get(name)?.loads[0]?.heldMs ?? 0;
    return heldMs < SLOW * allowedLag
      ? []
      : `queues.${name}: a message takes ${durationText(heldMs, 2)} on average without any wait, and is late after ${durationText(allowedLag)}. Set queues.${name}.allowedLag to the delay that you accept`;
  });
}

/** Notes on partitions that any consumer reads, which is better than Kafka. */
export const notesOnPartitions = ({ queues }: Scenario): string[] =>
  [...queuesByName(queues)]
    .filter(
      ([, { consumersMax, partitions, readBy }]) =>
        consumersMax !== undefined && partitions > 1 && readBy === "any",
    )
    .map(
      ([name]) =>
        `queues.${name}.partitions: any free consumer reads any partition. In Kafka, each partition waits for its own consumer: set queues.${name}.readBy=owner`,
    );

/** Consumers that are busy for at least this share of a service's cores would slow it down. */
const BURDEN = 0.5;

/** Notes on consumers whose work would burden a service that calls no others, such as a database, if it happened there. */
export function notesOnConsumersApart(scenario: Scenario): string[] {
  const { services = {} } = scenario;
  const called = Object.values(services).flatMap((service) =>
    service.cores === undefined || callsOfService(service).length > 0
      ? []
      : [service.cores * serverCount(service, scenario)],
  );
  const apart = definedQueues(scenario).filter(([, spec]) => spec.calls === undefined);
  if (called.length === 0 || apart.length === 0) return [];
  const { queues: parts } = estimateLoad(scenario);
  return apart.flatMap(([name]) => {
    const part = parts.get(name);
    const busy = Math.min(1, inPlaces(part)) * (part?.places ?? 0);
    if (!called.some((cores) => busy >= BURDEN * cores)) return [];
    return `queues.${name}: its consumers put no load on any service. If they use a service or a database, add their work to it, and name it in queues.${name}.calls`;
  });
}
