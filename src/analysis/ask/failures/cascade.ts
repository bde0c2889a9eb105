/** A data centre also holds access servers, replicas and shared servers. The errors from their loss have not spread from its sets. */
import { range, rollup, sum } from "d3-array";
import { callEnds } from "../../../result/component-id.ts";
import { blockingCallees, callerOf } from "../../../result/parts/bottlenecks.ts";
import { type PartLoad, partLoads, wasSaturated } from "../../../result/parts/part-loads.ts";
import { setOfRow } from "../../../result/parts/utilisation.ts";
import type { Result } from "../../../result/result.ts";
import { dependenciesOf, SETS } from "../../../scenario/failures/reach.ts";
import { isInCells } from "../../../scenario/services/shards.ts";
import { kindsOfWork } from "../../../scenario/services/work.ts";
import type { FailureExperiment } from "../../experiment/failure.ts";
import { lostServers } from "../../experiment/lost-servers.ts";
import { windowsOf } from "../../experiment/timing.ts";

/** Whether the loss of a data centre saturated a component or opened a breaker, and lost shared servers do not explain that. */
export function hasCascade(
  { failure, timing, broken: { scenario } }: FailureExperiment,
  result: Result,
): boolean {
  const { services = {} } = scenario;
  const { during, settled } = windowsOf(timing);
  const { fromMs, partWindowMs } = result.series;
  const first = Math.floor((settled.fromMs - fromMs) / partWindowMs);
  const end = Math.ceil((settled.toMs - fromMs) / partWindowMs);
  const lostSets = result.incidents?.[0]?.hit?.sets ?? [];
  const serversThere = rollup(
    lostServers({ ...scenario, faults: [] }, { ...failure, mode: "down" }),
    (regions) => sum(regions, ({ lost }) => lost),
    ({ service }) => service,
  );
  // Whether the other sets still have all their servers of a service.
  const isIntact = (service = "") => isInCells(services[service]) || serversThere.get(service) === 0;
  const usesSetData = (name: string) =>
    [...kindsOfWork(services).values()].some(
      ({ service, work }) =>
        service === name &&
        dependenciesOf(work, undefined).some(({ to, isNeeded }) => to === SETS && isNeeded),
    );

  const isSaturatedByCascade = (load: PartLoad) => {
    const { kind, name } = load;
    const set = kind.family === "sets" ? load.part : setOfRow(result, load);
    if (kind.mayLag !== undefined || (set !== undefined && lostSets.includes(set))) return false;
    if (!range(first, end).some((window) => wasSaturated(load, window))) return false;
    const awaited = blockingCallees(result, callerOf(kind, name), [first, end]).at(-1);
    if (awaited !== undefined) return isIntact(awaited.to);
    if (kind.family !== "services") return set !== undefined;
    return isIntact(name) || (kind.what === "threads" && usesSetData(name));
  };
  return (
    partLoads(result).some(isSaturatedByCascade) ||
    // The breaker of a single set ends in "gift/0", which is no service.
    result.timeline.some(
      ({ kind, part, atMs }) =>
        kind === "breaker" && during.fromMs <= atMs && atMs < during.toMs && isIntact(callEnds(part)[1]),
    )
  );
}
