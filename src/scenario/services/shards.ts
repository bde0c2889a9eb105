import { hasTrait } from "../../result/fault-traits.ts";
import { setCount, setNames } from "../names.ts";
import type { Fault, Scenario } from "../scenario.ts";

type Sharded = { readonly shards: number | "sets" } | undefined;

/** Whether each set has its own servers of a service. A set with these servers is a *cell*. */
export const isInCells = (service: Sharded): boolean => service?.shards === "sets";

/** The word for a group of a service's servers that has its own data. */
export const shardNoun = (service: Sharded): "set" | "shard" => (isInCells(service) ? "set" : "shard");

export const hasCells = ({ services = {} }: Scenario): boolean => Object.values(services).some(isInCells);

/** Number of shards of a service; 1 for a partner. Cells have the numbers of their sets, across all regions. */
export const shardCount = (service: Sharded, scenario: Pick<Scenario, "sets">): number =>
  service?.shards === "sets" ? setCount(scenario) : (service?.shards ?? 1);

/** The number, from 0, of the single shard or cell that a fault names; undefined if it names none. */
export const namedShard = (
  { shard, cell }: { readonly shard?: number | undefined; readonly cell?: string | undefined },
  scenario: Scenario,
): number | undefined => (cell === undefined ? shard && shard - 1 : setNames(scenario).indexOf(cell));

/** Number of the shards or cells to which a fault is limited; undefined if it is not. */
export function affectedShardCount(fault: Fault): number | undefined {
  if (!hasTrait(fault, "stops servers", "degrades servers")) return undefined;
  return (fault.shard ?? fault.cell) === undefined ? fault.shards : 1;
}

/** Number of groups of servers: a shard has one in each region, a cell only one. */
export const groupCount = (service: Sharded, scenario: Pick<Scenario, "sets" | "regions">): number =>
  shardCount(service, scenario) * (isInCells(service) ? 1 : scenario.regions.length);

/** Number of shards that each server of a caller uses. A server in a cell calls only its own cell. */
export const shardsCalledBy = (caller: Sharded, called: Sharded, scenario: Pick<Scenario, "sets">): number =>
  isInCells(caller) && isInCells(called) ? 1 : shardCount(called, scenario);
