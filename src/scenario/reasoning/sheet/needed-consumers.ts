/** The consumers that one instance of a queue needs at the peak. */
import { range } from "d3-array";
import { CONSUMERS_MAX, PARTITIONS_MAX, type QueueSpec } from "../../parts/queues.ts";
import { busiestSetShare } from "../../places/sets.ts";
import type { Scenario } from "../../scenario.ts";
import { busyPlaces, estimateLoad } from "../flow/flow.ts";
import { workingConsumers } from "./resource.ts";

/** The utilisation that consumers are sized for. */
const UTILISATION = 0.8;

/** No number is enough for a hot partition. The consumers that evenly spread messages would need stand in for it. */
export function neededAtPeak(scenario: Scenario, name: string, spec: QueueSpec): number {
  const load = estimateLoad(scenario).queues.get(name) ?? { loads: [] };
  const wanted = (busyPlaces(load) * (spec.isShared ? 1 : busiestSetShare(scenario))) / UTILISATION;
  const { consumersMax } = spec;
  const most = consumersMax === undefined ? CONSUMERS_MAX : PARTITIONS_MAX;
  const least = Math.min(most, Math.max(1, Math.ceil(wanted)));
  const isEnough = (count: number) =>
    workingConsumers(spec, count, consumersMax && Math.max(count, consumersMax)) >= wanted;
  return range(least, most + 1).find(isEnough) ?? least;
}
