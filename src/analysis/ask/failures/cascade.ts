/**
 * Whether a failure has overloaded other components. A data centre also holds access servers, replicas and shared servers, and the errors from
 * their loss have not spread from its sets.
 */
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

/** The windows of the series in which failovers have had time to act, as a range. */
function settledWindows({ timing }: FailureExperiment, { series }: Result): [first: number, end: number] {
  const { fromMs, toMs } = windowsOf(timing).settled;
  return [
    Math.floor((fromMs - series.fromMs) / series.partWindowMs),
    Math.ceil((toMs - series.fromMs) / series.partWindowMs),
  ];
}

/** The shared services and databases whose remaining servers are saturated by their own work. A service without any server left is idle. */
export function overloadedServices(experiment: FailureExperiment, result: Result): string[] {
  const { failure, broken } = experiment;
  // A server that hangs or is slow looks saturated itself. The servers of an isolated data centre get no calls.
  if (failure.mode !== "down" && failure.mode !== "isolated") return [];
  const windows = settledWindows(experiment, result);
  const overloaded = partLoads(result).filter(
    (load) =>
      load.kind.family === "services" &&
      !isInCells(broken.scenario.services?.[load.name]) &&
      range(...windows).some((window) => wasSaturated(load, window)) &&
      blockingCallees(result, callerOf(load.kind, load.name), windows).length === 0,
  );
  return [...new Set(overloaded.map(({ name }) => name))];
}

/** Whether the loss of a data centre saturated a component or opened a breaker, and lost shared servers do not explain that. */
export function hasCascade(experiment: FailureExperiment, result: Result): boolean {
  const { failure, timing } = experiment;
  const { scenario } = experiment.broken;
  const { services = {} } = scenario;
  const { during } = windowsOf(timing);
  const [first, end] = settledWindows(experiment, result);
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
