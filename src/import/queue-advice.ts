import { isDeepStrictEqual } from "node:util";
import { segmentsOf } from "../result/component-id.ts";
import {
  type ConsumerScaling,
  firstConsumers,
  type QueueSpec,
  queueCount,
} from "../scenario/parts/queues.ts";
import { definedQueues } from "../scenario/reasoning/flow/work-loads.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { NO_LIMIT } from "../scenario/units/unit.ts";
import { scenarioName } from "./model.ts";
import type { Obstacle, QueueAutoscaler } from "./queue-autoscalers.ts";

/** The keys that give a queue an autoscaler. */
export interface QueueKeys {
  readonly consumers?: number | { readonly all: number };
  readonly scaling: ConsumerScaling;
  readonly startS?: number;
}

/** What the user's file needs for an autoscaler. */
export type QueueAdvice = { readonly autoscaler: QueueAutoscaler } & (
  | { readonly kind: "none"; readonly why: Obstacle }
  | {
      /** The file has no queue that is clearly the autoscaler's. */
      readonly kind: "define";
      readonly queue: string;
      readonly keys: QueueKeys;
      /** A scenario can define queues only if it has `requests`, which an import without metrics lacks. */
      readonly hasRequests: boolean;
    }
  | {
      /** The queue has no `scaling`, the autoscaler's numbers, or other numbers. */
      readonly kind: "add" | "same" | "differs";
      readonly queue: string;
      readonly keys: QueueKeys;
      /** The number of sets among which the pods were divided. */
      readonly sets: number;
    }
);

type Queue = readonly [name: string, spec: QueueSpec];

/** Compares autoscalers with the queues of the user's scenario. */
export function queueAdvice(autoscalers: readonly QueueAutoscaler[], scenario: Scenario): QueueAdvice[] {
  const ties = tiedQueues(autoscalers, definedQueues(scenario));
  const takenNames = new Set(Object.keys(scenario.queues));
  return autoscalers.map((autoscaler): QueueAdvice => {
    const { rule, startS } = autoscaler;
    if ("obstacle" in rule) return { autoscaler, kind: "none", why: rule };
    const tie = ties.get(autoscaler);
    if (tie !== undefined) return adviceFor(autoscaler, rule, tie, scenario);
    const queue = freeName(autoscaler, takenNames);
    takenNames.add(queue);
    const keys = { consumers: { all: Math.max(1, rule.min) }, scaling: rule, ...(startS > 0 && { startS }) };
    return { autoscaler, kind: "define", queue, keys, hasRequests: scenario.requests !== undefined };
  });
}

function adviceFor(
  autoscaler: QueueAutoscaler,
  { min, max, backlog }: ConsumerScaling,
  [queue, spec]: Queue,
  scenario: Scenario,
): QueueAdvice {
  const sets = queueCount(spec, scenario);
  // Rounding down gives the sets no pods that the cluster lacks, but a set that may not scale to 0 needs a consumer.
  const perSet = (pods: number) => (pods === 0 ? 0 : Math.max(1, Math.floor(pods / sets)));
  const scaling = { min: perSet(min), max: perSet(max), backlog };
  const { startS } = autoscaler;
  const keys: QueueKeys = {
    // An autoscaler cannot begin with `consumers: none`.
    ...(firstConsumers(spec) >= NO_LIMIT && { consumers: Math.max(1, scaling.min) }),
    scaling,
    ...(startS > 0 && spec.start === undefined && { startS }),
  };
  if (spec.scaling === undefined) return { autoscaler, kind: "add", queue, keys, sets };
  const kind = isDeepStrictEqual(spec.scaling, scaling) ? "same" : "differs";
  return { autoscaler, kind, queue, keys: { scaling }, sets };
}

type Match = (autoscaler: QueueAutoscaler, queue: Queue) => boolean;

const hasTopic: Match = ({ topic }, [name]) => topic !== undefined && name === scenarioName(topic);
const callsWorkload: Match = ({ service }, [, { calls }]) =>
  calls !== undefined && segmentsOf(calls)[0] === service;

/** Signs that a queue is that of an autoscaler, the strongest first. */
const MATCHES: readonly Match[] = [
  (autoscaler, queue) => hasTopic(autoscaler, queue) && callsWorkload(autoscaler, queue),
  (autoscaler, [name]) => name === workloadQueueName(autoscaler),
  (autoscaler, queue) => hasTopic(autoscaler, queue) || callsWorkload(autoscaler, queue),
];

/** Ties an autoscaler to a queue only if neither has another match that is as strong. */
function tiedQueues(
  autoscalers: readonly QueueAutoscaler[],
  queues: readonly Queue[],
): ReadonlyMap<QueueAutoscaler, Queue> {
  const ties = new Map<QueueAutoscaler, Queue>();
  for (const matches of MATCHES) {
    const tied = new Set(ties.values());
    const pairs = autoscalers
      .filter((autoscaler) => !ties.has(autoscaler))
      .flatMap((autoscaler) =>
        queues
          .filter((queue) => !tied.has(queue) && matches(autoscaler, queue))
          .map((queue) => ({ autoscaler, queue })),
      );
    for (const { autoscaler, queue } of pairs) {
      const rivals = pairs.filter((pair) => pair.autoscaler === autoscaler || pair.queue === queue);
      if (rivals.length === 1) ties.set(autoscaler, queue);
    }
  }
  return ties;
}

/** The workload's own name would not do: a service "orders" often publishes to a queue "orders". */
const workloadQueueName = ({ workload }: QueueAutoscaler): string => `${scenarioName(workload)}-queue`;

/** A name for a new queue, if possible one by which the next import ties it. */
function freeName(autoscaler: QueueAutoscaler, taken: ReadonlySet<string>): string {
  const { topic } = autoscaler;
  if (topic !== undefined && !taken.has(scenarioName(topic))) return scenarioName(topic);
  const stem = workloadQueueName(autoscaler);
  let name = stem;
  for (let number = 2; taken.has(name); number++) name = `${stem}-${number}`;
  return name;
}
