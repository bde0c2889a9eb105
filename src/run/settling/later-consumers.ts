/**
 * What the autoscaler of a queue will do if the last traffic of a run goes on. It sees only a backlog, so it stops consumers that keep up, and
 * adds them again once messages wait.
 */

import { range } from "d3-array";
import { longestScaledWaitMs } from "../../model/queues/scaled-backlog.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import { limitedQueue } from "../../result/figures/target.ts";
import type { Result } from "../../result/result.ts";
import { allowedAgeOf } from "../../scenario/budgets/allowed-age.ts";
import { activeFaults, periodOfFault } from "../../scenario/names.ts";
import { KEDA, mostWorkingConsumers, queuesByName } from "../../scenario/parts/queues.ts";
import { SCALING_TOLERANCE } from "../../scenario/parts/scaling-policies.ts";
import { busiestSetShare } from "../../scenario/places/sets.ts";
import { busyPlaces, estimateLowestLoad } from "../../scenario/reasoning/flow/flow.ts";
import { workingConsumers } from "../../scenario/reasoning/sheet/resource.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import { NO_LIMIT } from "../../scenario/units/unit.ts";

/** With fewer busy consumers on average, ten polls in a row find no message about once an hour, or more often. */
const IDLE_BUSY = 0.5;
const STEP_MS = 1000;

export interface LaterBacklog {
  /** The consumers that the autoscaler keeps without a backlog. */
  readonly kept: number;
  /** The age that messages reach until it has added enough again [ms]. */
  readonly ageMs: number;
  /** The messages that then wait in one instance of the queue. */
  readonly depth: number;
}

/** Undefined without an autoscaler, if the consumers that it keeps are enough, or if all that it may add are too few. */
export function laterBacklog(scenario: Scenario, name: string, { clock }: Result): LaterBacklog | undefined {
  const spec = queuesByName(scenario.queues).get(name);
  if (spec?.scaling === undefined) return undefined;
  const load = estimateLowestLoad(scenario, { fromMs: clock.toMs - 1, toMs: clock.toMs }).queues.get(name);
  const { scaling: rule, consumersMax: partitions } = spec;
  const busy = busyPlaces(load ?? { loads: [] }) * (spec.isShared ? 1 : busiestSetShare(scenario));
  const capacityWith = (consumers: number) => workingConsumers(spec, consumers, partitions);
  const kept = rule.min === 0 && busy < IDLE_BUSY ? 0 : Math.max(1, rule.min, Math.ceil(busy / rule.backlog));
  if (busy <= capacityWith(kept) || busy >= capacityWith(mostWorkingConsumers(spec))) return undefined;

  const messageMs = load?.loads[0]?.heldMs ?? 0;
  const startMs = spec.start?.takes ?? 0;
  const startsMs = range(0, KEDA.calmMs + startMs, STEP_MS);
  const messages = { startsMs, stepMs: STEP_MS, demand: startsMs.map(() => busy), messageMs };
  const fluidMs = longestScaledWaitMs(spec, messages, { rule, partitions, capacityWith }, kept);
  // A backlog that grows slowly takes longer than that to reach the autoscaler's target.
  const atTargetMs = busy > capacityWith(1) ? (1 + SCALING_TOLERANCE) * rule.backlog * messageMs : 0;
  const ageMs = Math.max(fluidMs, atTargetMs);
  return { kept, ageMs, depth: (ageMs * busy) / messageMs };
}

/** `laterBacklog`, if the backlog at the end of a run grows only until its autoscaler acts. The estimate knows no faults. */
export function backlogUntilScaled(
  scenario: Scenario,
  name: string,
  result: Result,
): LaterBacklog | undefined {
  if (activeFaults(scenario).some((fault) => periodOfFault(fault).toMs >= result.clock.toMs))
    return undefined;
  const later = laterBacklog(scenario, name, result);
  return later && comparedWithRun(later, name, result) <= 0 ? later : undefined;
}

/** A run's age may differ from the estimate by this factor. */
const ERROR = 1.25;

/** Whether a backlog stays clearly within a budget on its queue, and within the limits at which the queue gives up messages. */
export function isHarmless({ ageMs, depth }: LaterBacklog, budget: Budget, { queues }: Scenario): boolean {
  const spec = queuesByName(queues).get(limitedQueue(budget));
  const { allowedLag = queues.allowedLag, ttl = NO_LIMIT, depthMax = NO_LIMIT } = spec ?? {};
  const isCounter = isOn(budget, "counter");
  const ageMaxMs = isCounter ? allowedLag : allowedAgeOf(budget, allowedLag);
  const allowedDepth = isCounter && budget.of.endsWith(".depthPeak") ? (budget.max ?? NO_LIMIT) : NO_LIMIT;
  return ERROR * ageMs <= Math.min(ageMaxMs, ttl) && ERROR * depth <= Math.min(allowedDepth, depthMax);
}

/** -1 if the longest wait in a run is clearly shorter than the estimate, 1 if it is clearly longer, and otherwise 0. */
export function comparedWithRun({ ageMs }: LaterBacklog, queue: string, { books }: Result): -1 | 0 | 1 {
  const longestMs = books?.[queue]?.lagMs.max ?? 0;
  if (longestMs > ERROR * ageMs) return 1;
  return ERROR * longestMs < ageMs ? -1 : 0;
}
