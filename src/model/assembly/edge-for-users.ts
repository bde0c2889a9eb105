import type { CallEnding, RegionIndex, RequestSlot } from "../base/numbers.ts";
import type { CarrierEntry } from "../carriers/carrier.ts";
import type { Router } from "../masking/router.ts";
import type { TimelineSink } from "../measure/timeline.ts";
import type { PlannedSet } from "../parameters/plan.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import type { StepParts } from "../red-packets/packet-step.ts";
import type { SharedQueues } from "./shared-queues.ts";

/** What users need of their region's edge. */
export interface EdgeForUsers extends StepParts {
  params: WorldParams;
  region: RegionIndex;
  name: string;
  entries: readonly CarrierEntry[];
  router: Router;
  /** Ends the call of a service by a queue's consumer, or by another region. */
  answerRemote: (slot: RequestSlot, ending: CallEnding, degraded: boolean, about: number) => void;
  /** Whether the region's ladder leaves out the part of a rung now. */
  leavesOut: (rung: number) => boolean;
  sharedQueues: SharedQueues;
  /** Receives the timeline's entries. */
  sink: TimelineSink;
  /** Sets that take the region's new orders. */
  ownSets: readonly PlannedSet[];
}

/** A carrier's users in this region, as a share of all users. */
export function userShare({ params, region }: EdgeForUsers, entry: number): number {
  const { scenario, plan } = params;
  const { users } = scenario.regions[region] as { users: number };
  return users * plan.entryShare[region]?.[entry];
}

/** Simulated traffic of a carrier's users, as a share of all real traffic. */
export function trafficShare(edge: EdgeForUsers, entry: number): number {
  return userShare(edge, entry) / edge.params.k;
}
