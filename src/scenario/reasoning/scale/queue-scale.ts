/** How a scaled run simulates a queue that the scenario defines: at its real size, with all real messages or with bundles of them. */

import { sum } from "d3-array";
import { oncePer } from "../../../result/once-per.ts";
import type { Span } from "../../../result/span.ts";
import { isBuiltIn, type QueueSpec, queuesByName } from "../../parts/queues.ts";
import { remember } from "../../remember.ts";
import type { Scenario } from "../../scenario.ts";
import { estimateLoad } from "../flow/flow.ts";
import { type Bundle, bundleOf } from "./bundles.ts";
import { COARSE_BURST } from "./partners.ts";
import { queueFacts } from "./queue-facts.ts";

/** Whether a queue gets messages of its own, beside those of the simulated requests. */
export const isRealSize = (name: string, spec: QueueSpec, k: number): boolean =>
  k > 1 && !isBuiltIn(name, spec);

export interface RealSizePlan {
  readonly bundle: Bundle;
  /** The expected real messages of an instance at the peak, and the rate that chance must not exceed [1/ms]. */
  readonly peakPerMs: number;
  readonly chanceMaxPerMs: number;
  /** The simulated publications that may exceed that rate by chance. More are a real burst. */
  readonly chanceBurst: number;
}

/** Even an overloaded queue may get this multiple of its expected peak, so that delayed messages catch up. */
const CATCHING_UP = 1.05;

/**
 * A backlog that is harmless for a queue's ages may still make an autoscaler add consumers. So chance may then add only this share to the
 * peak. It takes this many publications to absorb the rest.
 */
const FOR_AUTOSCALER = { share: 0.08, burst: 40 };

const plansOf = oncePer((_: Scenario) => remember<RealSizePlan>());

/** The plan for one of the scenario's queues. All its instances share it. */
export const realSizePlan = (scenario: Scenario, name: string, spec: QueueSpec, k: number): RealSizePlan =>
  plansOf(scenario)(`${k} ${name}`, () => makePlan(scenario, name, spec, k));

function makePlan(scenario: Scenario, name: string, spec: QueueSpec, k: number): RealSizePlan {
  const queue = queueFacts(scenario, estimateLoad(scenario), name, spec);
  const peakPerMs = queue.skew * queue.ratePerMs;
  const harmlessPerMs = Math.max(CATCHING_UP * peakPerMs, (peakPerMs + queue.capacityPerMs) / 2);
  const chance =
    spec.scaling === undefined
      ? { chanceMaxPerMs: harmlessPerMs, chanceBurst: COARSE_BURST }
      : { chanceMaxPerMs: (1 + FOR_AUTOSCALER.share) * peakPerMs, chanceBurst: FOR_AUTOSCALER.burst };
  return { bundle: bundleOf(scenario, name, queue, k), peakPerMs, ...chance };
}

/** The messages that a run at the scale 1/k simulates in all queues that the scenario defines. A bundle counts as one. */
export function simulatedMessages(scenario: Scenario, k: number, period: Partial<Span> = {}): number {
  const { fromMs = scenario.run.begin, toMs = scenario.run.to } = period;
  return sum(queuesByName(scenario.queues), ([name, spec]) => {
    if (isBuiltIn(name, spec)) return 0;
    const queue = queueFacts(scenario, estimateLoad(scenario), name, spec);
    const messages = queue.count * queue.rateDuring(fromMs, toMs - fromMs) * (toMs - fromMs);
    return messages / bundleOf(scenario, name, queue, k).size;
  });
}
