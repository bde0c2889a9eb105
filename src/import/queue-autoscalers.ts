import { CONSUMERS_MAX, type ConsumerScaling, KEDA } from "../scenario/parts/queues.ts";
import { stoppingCondition } from "./autoscaler-status.ts";
import { annotatedFields, isPaused, targetOf } from "./autoscalers.ts";
import { backlogTriggerOf } from "./backlog-triggers.ts";
import { Fields } from "./fields.ts";
import type { Manifest } from "./manifests.ts";
import type { ModelService } from "./model.ts";
import { podGroupsIn } from "./pod-groups.ts";
import { probesOf } from "./probes.ts";
import { mayBeSameNamespace } from "./workloads.ts";

/** One trigger of a ScaledObject that watches a queue. */
export interface QueueAutoscaler {
  /** The name of the ScaledObject. */
  readonly name: string;
  /** The type of the trigger, such as "kafka". */
  readonly type: string;
  readonly topic: string | undefined;
  /** The name of the Deployment, or the like, that it scales. */
  readonly workload: string;
  /** The name of that workload's service in the scenario; undefined if the scenario does not have it. */
  readonly service: string | undefined;
  /** Its numbers, which count the pods of one cluster, or else why a queue cannot have them. */
  readonly rule: ConsumerScaling | Obstacle;
  /** The earliest time at which the probes let a new pod be ready [s]. */
  readonly startS: number;
  /** Paths of its fields that a queue has no key for. */
  readonly leftOut: readonly string[];
  readonly hasOtherTriggers: boolean;
}

/** An autoscaler is paused, its status says that it does not work, or a field gives its numbers another meaning. */
export type Obstacle =
  { readonly obstacle: "paused" | "status" } | { readonly obstacle: "field"; readonly path: string };

/** The triggers of all ScaledObjects that watch a queue, whether or not the scenario has their workloads. */
export function queueAutoscalersIn(
  manifests: readonly Manifest[],
  model: readonly ModelService[],
): QueueAutoscaler[] {
  const groups = podGroupsIn(manifests);
  return manifests
    .filter(({ kind }) => kind === "ScaledObject")
    .flatMap((object) => {
      const workload = targetOf(object);
      const isNear = ({ namespace, space }: { namespace?: string | undefined; space?: string | undefined }) =>
        mayBeSameNamespace(namespace ?? space, object.namespace ?? object.space);
      const group = groups.find((each) => each.name === workload && isNear(each));
      const service = model.find(({ from }) =>
        from.workload?.versions.some(({ group }) => group.name === workload && isNear(group)),
      );
      const startS = group === undefined ? 0 : probesOf(group.pod, undefined, workload).startS;
      return triggersOf(object, stopOf(object, manifests.filter(isNear))).map((trigger) => ({
        ...trigger,
        name: object.name,
        workload,
        service: service?.name,
        startS,
      }));
    });
}

/** Why a ScaledObject does not scale at present. Its status is that of the autoscaler which KEDA made from it. */
function stopOf(object: Manifest, manifests: readonly Manifest[]): Obstacle | undefined {
  if (isPaused(object)) return { obstacle: "paused" };
  const made = manifests.filter(({ owner }) => owner?.kind === object.kind && owner.name === object.name);
  return made.some(stoppingCondition) ? { obstacle: "status" } : undefined;
}

type TriggerRead = Pick<QueueAutoscaler, "type" | "topic" | "rule" | "leftOut" | "hasOtherTriggers">;

function triggersOf(object: Manifest, stop: Obstacle | undefined): TriggerRead[] {
  const spec = new Fields({ ...annotatedFields(object), ...object.spec }).skip("scaleTargetRef");
  const min = Math.min(CONSUMERS_MAX, spec.number("minReplicaCount") ?? 0);
  const max = Math.min(CONSUMERS_MAX, Math.max(1, min, spec.number("maxReplicaCount") ?? 100));
  spec.oneOf("pollingInterval", KEDA.pollMs / 1000);
  spec.oneOf("cooldownPeriod", KEDA.cooldownMs / 1000);
  spec.oneOf("initialCooldownPeriod", 0);
  const advanced = spec.part("advanced").skip("restoreToOriginalReplicaCount");
  advanced.part("horizontalPodAutoscalerConfig").skip("name");
  // A formula replaces the targets of all triggers.
  const hasFormula = advanced.part("scalingModifiers").has("formula");
  const obstacle = stop ?? (hasFormula ? byField("advanced.scalingModifiers") : undefined);
  const triggers = spec.parts("triggers");
  const pathsIn = (fields: Fields) => fields.leftOut(object.name).map(({ path }) => path);
  const shared = pathsIn(spec.skip("triggers"));
  return triggers.flatMap((fields) => {
    const trigger = backlogTriggerOf(fields);
    if (trigger === undefined) return [];
    const { type, topic, target } = trigger;
    const rule = obstacle ?? ("blockedBy" in target ? byField(target.blockedBy) : { min, max, ...target });
    const leftOut = [...shared, ...pathsIn(fields).map((path) => `triggers.${path}`)];
    return [{ type, topic, rule, leftOut, hasOtherTriggers: triggers.length > 1 }];
  });
}

const byField = (path: string): Obstacle => ({ obstacle: "field", path });
