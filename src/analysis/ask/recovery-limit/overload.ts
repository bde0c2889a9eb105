import { greatest, max } from "d3-array";
import { hasRetries } from "../../../findings/run/caveat.ts";
import { areManyRequests } from "../../../findings/run/count-text.ts";
import type { OverloadedPart } from "../../../findings/run/recovery-text.ts";
import { REPORTED_MIN } from "../../../result/derived/loss-windows.ts";
import { unansweredRequests } from "../../../result/derived/unanswered.ts";
import { saturatedBottlenecks } from "../../../result/parts/bottlenecks.ts";
import { UTILISATION_CROWDED } from "../../../result/parts/headroom.ts";
import type { Result } from "../../../result/result.ts";
import { plus, sumAt } from "../../../result/text/message.ts";
import { estimateLoad, utilisationOf } from "../../../scenario/reasoning/flow/flow.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { type Boundary, findBoundary } from "../../search/limit/boundary.ts";
import type { DisturbanceRuns } from "./disturbance-runs.ts";

/** Factors on the current load that searches for another load try. They end between two of them, without bisection. */
export const LOAD_STEPS = {
  up: [1.5, 2.25],
  down: [1 / 1.5, 1 / 2.25, 1 / 4],
  close: Number.POSITIVE_INFINITY,
};

/** The system fails at the current load even without a disturbance, so it has no recovery limit. */
export interface Overload {
  readonly kind: "overload";
  /** The highest load at which it is healthy, and the lowest at which it is not. */
  readonly healthyLoad: Boundary;
  readonly component: OverloadedPart | undefined;
  /** The component's utilisation without retries, if only these overload it. */
  readonly utilisationWithoutRetries: number | undefined;
}

/** Finds a lower load at which an overloaded system is healthy, and the component that is overloaded. */
export async function explainOverload(
  runs: DisturbanceRuns,
  isHealthyAt: (load: number) => Promise<boolean>,
): Promise<Overload> {
  const healthyLoad = await findBoundary(
    false,
    async (load) => runs.keepsUp(load) && isHealthyAt(load),
    LOAD_STEPS,
  );
  const undisturbedRun = await runs.quietResult();
  const component = overloadedComponent(undisturbedRun);
  const utilisationWithoutRetries = hasRetries(undisturbedRun)
    ? uncrowdedUtilisation(runs.changed(), component)
    : undefined;
  return { kind: "overload", healthyLoad, component, utilisationWithoutRetries };
}

/** The bottleneck of a run; if nearly all requests get full responses, the queue with the longest backlog. */
function overloadedComponent(result: Result): OverloadedPart | undefined {
  const depthOf = (queue: string) => max(result.series.parts.queues?.[queue]?.depth ?? [], Number) ?? 0;
  const queue = greatest(Object.keys(result.books ?? {}), depthOf);
  const affectedRequests = plus(
    unansweredRequests(result),
    sumAt(result, "totals", "*", "answered", "degraded"),
  );
  if (queue && depthOf(queue) >= REPORTED_MIN * result.scale.k && !areManyRequests(result, affectedRequests))
    return { name: queue, isQueue: true };
  const bottleneck = saturatedBottlenecks(result).find(({ load }) =>
    ["services", "partners"].includes(load.kind.family),
  );
  return bottleneck && { name: bottleneck.load.name, isQueue: false };
}

/** The calculated utilisation of a service; undefined unless it leaves headroom. */
function uncrowdedUtilisation(scenario: Scenario, component: OverloadedPart | undefined): number | undefined {
  if (component === undefined || component.isQueue) return undefined;
  const load = estimateLoad(scenario).services.get(component.name);
  return load !== undefined && utilisationOf(load) < UTILISATION_CROWDED ? utilisationOf(load) : undefined;
}
