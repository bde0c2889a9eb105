import { sum } from "d3-array";
import { idcIds, setCount } from "../names.ts";
import { queueCount, queuesByName } from "../parts/queues.ts";
import { clustersOfCampus } from "../places/campus-weights.ts";
import type { Scenario } from "../scenario.ts";
import { groupCount } from "../services/shards.ts";
import { callsOfService } from "../services/work.ts";
import { reportedSteps } from "../steps.ts";
import { PART_WINDOW_MS, STEP_WINDOW_MS } from "../windows.ts";
import { listedQueues } from "./references.ts";

/** The usual number of series that a result has for one of each kind. A line has two directions. */
const SERIES = { counts: 7, latencies: 13, set: 18, replica: 3, line: 22, call: 4, component: 6 };

/** About how many values the series of a result get in each simulated millisecond, whatever the traffic is. */
export function valuesPerMs(scenario: Scenario): number {
  const { regions, carriers, lines, sets, queues, services = {}, partners = {} } = scenario;
  const steps = reportedSteps(scenario).length;
  const usedQueues = listedQueues(scenario);
  const components =
    regions.length * (carriers.entries.length + Object.keys(partners).length) +
    idcIds(scenario).length * clustersOfCampus(scenario).length +
    sum(queuesByName(queues), ([name, queue]) =>
      usedQueues.includes(name) ? queueCount(queue, scenario) : 0,
    ) +
    sum(Object.values(services), (service) => groupCount(service, scenario));
  const calls =
    regions.length * sum(Object.values(services), (service) => new Set(callsOfService(service)).size);
  const ofParts =
    steps * SERIES.latencies +
    setCount(scenario) * (SERIES.set + sets.storage.replicas * SERIES.replica) +
    lines.length * SERIES.line +
    calls * SERIES.call +
    components * SERIES.component;
  return (steps * SERIES.counts) / STEP_WINDOW_MS + ofParts / PART_WINDOW_MS;
}
