import { connectionDemands } from "../../scenario/reasoning/flow/connections.ts";
import { estimateLoad, utilisationOf } from "../../scenario/reasoning/flow/flow.ts";
import { workRangeOf } from "../../scenario/reasoning/flow/work-range.ts";
import type { SizeParameter } from "../../scenario/reasoning/parameters/levers.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { lostServers } from "../changes/lacking.ts";

/** Servers and pools that are busier have no headroom for a busier day, or for another seed. */
const BUSY_MAX = 0.9;
/** If more than this many times a size is needed by calculation, the load is not the problem. */
const NEEDED_MAX = 3;

/**
 * The factor to advise for a size if a smaller one has just met the goals. It leaves headroom while servers are lost, and for the most work
 * that `workRange` allows.
 */
export function safeFactor(scenario: Scenario, lever: SizeParameter, enough: number): number {
  const used = utilisationAt(scenario, lever);
  const usedAtMost = utilisationAt(workRangeOf(scenario)?.ends[1] ?? scenario, lever);
  const { key, name = "", count } = lever;
  const lost = key.endsWith(".servers") ? Math.min(count, lostServers(scenario, name)) : 0;
  const needed = usedAtMost / BUSY_MAX + lost / count;
  const more = used > 0 ? usedAtMost / used : 1;
  return Math.max(needed <= NEEDED_MAX ? needed : 1, more * enough);
}

/** The utilisation of a service's servers or of a pool, computed without a simulation; 0 for other sizes. */
function utilisationAt(scenario: Scenario, { key, name = "" }: SizeParameter): number {
  const flow = estimateLoad(scenario);
  const service = flow.services.get(name);
  if (key.endsWith(".servers")) return service === undefined ? 0 : utilisationOf(service);
  const [, from, , to, size] = key.split(".");
  if (size !== "pool") return 0;
  const callers = connectionDemands(scenario, flow, () => 0).find((demand) => demand.to === to)?.pools;
  const pool = callers?.find((caller) => caller.from === from);
  return pool === undefined ? 0 : pool.used / (pool.servers * pool.poolEach);
}
