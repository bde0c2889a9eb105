/** Changes of the autoscalers of queues: a higher maximum, and a higher minimum. */

import { allDigitsText } from "../../../result/number-text.ts";
import type { Overrides } from "../../../result/override-path.ts";
import type { Result } from "../../../result/result.ts";
import { listText } from "../../../result/text/listed.ts";
import { laterBacklog } from "../../../run/settling/later-consumers.ts";
import {
  type ConsumerScaling,
  consumersOverride,
  firstConsumers,
  mostWorkingConsumers,
  PARTITIONS_MAX,
  type QueueSpec,
  queuesByName,
} from "../../../scenario/parts/queues.ts";
import { neededAtPeak } from "../../../scenario/reasoning/sheet/needed-consumers.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { SettingChange } from "./change.ts";

/** A queue whose autoscaler has added consumers in a run, or would need to. */
export interface GrowingQueue {
  readonly name: string;
  readonly spec: QueueSpec;
  readonly rule: ConsumerScaling;
  /** The consumers that the peak needs. */
  readonly needed: number;
  /** When the autoscaler first added consumers; undefined if it never did. */
  readonly grewAtMs: number | undefined;
}

export function growingQueues(scenario: Scenario, result: Result): GrowingQueue[] {
  const { timeline } = result;
  return [...queuesByName(scenario.queues)].flatMap(([name, spec]) => {
    if (spec.scaling === undefined) return [];
    const needed = neededAtPeak(scenario, name, spec);
    const grewAtMs = timeline.find(({ part, consumers = 0 }) => part === name && consumers > 0)?.atMs;
    const willGrow =
      needed > mostWorkingConsumers(spec) || laterBacklog(scenario, name, result) !== undefined;
    return grewAtMs !== undefined || willGrow ? { name, spec, rule: spec.scaling, needed, grewAtMs } : [];
  });
}

/** The overrides of an autoscaler's limits. The queue begins with at least its minimum. */
export function limitOverrides(
  name: string,
  spec: QueueSpec,
  limits: Partial<Pick<ConsumerScaling, "min" | "max">>,
): Overrides {
  const { min = 0 } = limits;
  return [
    ...Object.entries(limits).map(
      ([end, count]) => `queues.${name}.scaling.${end}=${consumersOverride(spec, count)}`,
    ),
    ...(min > firstConsumers(spec) ? [`queues.${name}.consumers=${consumersOverride(spec, min)}`] : []),
  ];
}

/** What lets an autoscaler reach this number of consumers: a higher maximum, and more partitions. */
export function roomFor(
  { name, spec, rule }: GrowingQueue,
  count: number,
): { what: string[]; overrides: Overrides } {
  const { consumersMax: partitions = count } = spec;
  const more = Math.min(count, PARTITIONS_MAX);
  const changes = [
    ...(count > rule.max
      ? [
          {
            what: `a maximum of ${consumersText(count, name, rule.max)}`,
            overrides: limitOverrides(name, spec, { max: count }),
          },
        ]
      : []),
    ...(more > partitions
      ? [
          {
            what: `${allDigitsText(more)} partitions of ${name} instead of ${allDigitsText(partitions)}`,
            overrides: [`queues.${name}.partitions=${more}`],
          },
        ]
      : []),
  ];
  return { what: changes.map(({ what }) => what), overrides: changes.flatMap(({ overrides }) => overrides) };
}

const consumersText = (count: number, queue: string, today: number): string =>
  `${allDigitsText(count)} ${count === 1 ? "consumer" : "consumers"} of ${queue} instead of ${allDigitsText(today)}`;

/** A higher minimum, with room for at least that many consumers. */
function withMinimum(queue: GrowingQueue, min: number): SettingChange {
  const { name, spec, rule, needed } = queue;
  const room = roomFor(queue, Math.max(needed, min));
  return {
    what: listText([`a minimum of ${consumersText(min, name, rule.min)}`, ...room.what]),
    overrides: [...limitOverrides(name, spec, { min }), ...room.overrides],
  };
}

/** A minimum of one consumer more than the peak needs. An autoscaler would stop a consumer that is only added. */
export function withSpareConsumer(
  scenario: Scenario,
  name: string,
  spec: QueueSpec,
  rule: ConsumerScaling,
): SettingChange {
  const needed = neededAtPeak(scenario, name, spec);
  return withMinimum({ name, spec, rule, needed, grewAtMs: undefined }, Math.max(needed, rule.min) + 1);
}

export function consumerScalingChanges(scenario: Scenario, result: Result): SettingChange[] {
  return growingQueues(scenario, result).flatMap((queue) => {
    const { rule, needed } = queue;
    const room = roomFor(queue, needed);
    const at = (min: number) => withMinimum(queue, min);
    return [
      ...(room.overrides.length > 0 ? [{ ...room, what: listText(room.what) }] : []),
      ...(needed > rule.min ? [{ ...at(needed), less: { from: rule.min, to: needed, at } }] : []),
    ];
  });
}
