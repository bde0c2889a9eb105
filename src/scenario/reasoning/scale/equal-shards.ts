/** Equal shards share a sample (`model/services/sample/equal-shards.ts`), which learns its flow from the simulated calls of them all. */
import { group, min } from "d3-array";
import type { Scenario } from "../../scenario.ts";
import { operationsOf } from "../../services/operations.ts";
import { isInCells } from "../../services/shards.ts";
import { listsOf, type ServiceSpec, serviceOf } from "../../services/work.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { type PartLoad, rateOf } from "../flow/flow.ts";
import { hasRareWork } from "./long-work.ts";
import { hasFaultyServers } from "./not-sampled.ts";

/** Each shard must still have enough calls to show that it differs. */
const POOLED_MAX = 8;

/** Busy sets part into about this many classes, and so do other busy shards with feedback. */
export const BANDS = 8;

/**
 * Whether an overload control or retries react to the waits of a service. Chance then decides whether an overload ends or lasts, and
 * a single sample would decide that for all shards.
 */
export const hasFeedback = ({ services = {} }: Scenario, name: string): boolean =>
  (services[name]?.overload?.kind ?? "none") !== "none" ||
  Object.values(services).some(({ calls }) => (calls[name]?.retries ?? 0) > 0);

/** Whether equal shards get several samples once they are busy. */
export const partsWhenBusy = (scenario: Scenario, name: string, spec: ServiceSpec): boolean =>
  isInCells(spec) || hasFeedback(scenario, name);

/** The fewest of a region's `shards` whose calls count together when they have a backlog. */
export function pooledShards(
  scenario: Scenario,
  name: string,
  spec: ServiceSpec,
  shards: readonly PartLoad[],
): number {
  const mayLackConnections = Object.keys(spec.calls).some(
    (callee) => scenario.services?.[callee]?.maxConnections !== undefined,
  );
  const mayDiffer = partsWhenBusy(scenario, name, spec) || hasFaultyServers(scenario, name);
  if (mayDiffer || mayLackConnections || !sharesSample(scenario, name, NO_LIMIT)) return 1;
  const classes = group(shards, (shard) => `${shard.cores} ${shard.places} ${rateOf(shard).toPrecision(6)}`);
  return Math.min(POOLED_MAX, min(classes.values(), ({ length }) => length) ?? 1);
}

/**
 * Whether the equal shards of a service may share a sample at scale 1/k. A call that waits for the slowest of all shards must not find them slow
 * together, and a rare stall must hit only one. Servers with `sameZone` or `threadsPerPeer` have state outside the sample.
 */
export function sharesSample(scenario: Scenario, name: string, k: number): boolean {
  const { services = {}, databases = {}, requests = {} } = scenario;
  const spec = services[name];
  if (spec === undefined || spec.shards === 1 || Object.hasOwn(databases, name)) return false;
  if (spec.routing === "sameZone" || (spec.threadsPerPeer ?? 0) > 0) return false;
  const allWork = [
    ...Object.values(services).flatMap(listsOf),
    ...Object.values(requests).map(({ does }) => does),
  ];
  const getsFanOut = operationsOf(allWork.flat())
    .flatMap(({ operation }) => operation.all ?? [])
    .some(({ call, shards }) => shards === "all" && serviceOf(call) === name);
  return !getsFanOut && !hasRareWork(scenario, name, k);
}
