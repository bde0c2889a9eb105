/** Turns a result of format version 1, as any release wrote it, into one of today's version. Only this folder knows version 1. */

import { z } from "zod";
import { ownerOf } from "../component-id.ts";
import { RESULT_VERSION, type Result, resultSchema } from "../result.ts";
import { withoutUnusedSteps } from "../steps.ts";
import { migratedGoal, oldGoalSchema } from "./budgets.ts";
import { migratedEvent, oldEventSchema } from "./events.ts";
import { inferredFaultPeriods, migratedIncidents, oldIncidentSchema } from "./incidents.ts";
import { migratedTrials, oldTrialMembers } from "./trials.ts";

export const version1Schema = resultSchema.extend({
  version: z.literal(1),
  headline: resultSchema.shape.headline.partial({ packetsDue: true }),
  timeline: z.array(oldEventSchema),
  goals: z.array(oldGoalSchema).optional(),
  incidents: z.array(oldIncidentSchema).optional(),
  ...oldTrialMembers,
});

export function migrated(stored: z.infer<typeof version1Schema>): Result {
  const { advice, runsWithoutCure, changesTried, reruns, cures, goals, incidents, ...shared } = stored;
  const { headline, series, topology } = shared;
  const result: Result = {
    ...shared,
    version: RESULT_VERSION,
    headline: { ...headline, packetsDue: headline.packetsDue ?? headline.packetsWon },
    series: { ...series, parts: migratedParts(series.parts) },
    // A cluster belonged to a carrier, "sz/mobile".
    topology: {
      ...topology,
      nodes: topology.nodes.map((node) =>
        node.kind === "cluster" ? { ...node, in: ownerOf(node.in) } : node,
      ),
    },
  };
  result.timeline = stored.timeline.map((event) => migratedEvent(result, event));
  if (goals) result.goals = goals.map((goal) => migratedGoal(result, goal));
  if (incidents) result.incidents = migratedIncidents(result, incidents);
  if (incidents?.length) result.faultPeriods ??= inferredFaultPeriods(result);
  return withoutUnusedSteps({ ...result, ...migratedTrials(result, stored) });
}

type Parts = Result["series"]["parts"];

/** As long as only the logic servers of a set could be saturated, its `utilisation` was theirs. */
function migratedParts(parts: Parts): Parts {
  const sets = Object.entries(parts.sets ?? {}).map(([set, metrics]) => [
    set,
    metrics.utilisation ? { logicUtilisation: metrics.utilisation, ...metrics } : metrics,
  ]);
  return parts.sets ? { ...parts, sets: Object.fromEntries(sets) } : parts;
}
