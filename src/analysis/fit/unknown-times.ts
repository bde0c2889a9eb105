import type { Scenario } from "../../scenario/scenario.ts";
import {
  type Distributions,
  type Lognormal,
  lognormalAt,
  type RequestTime,
  timesOfRequest,
} from "./times.ts";

/** The times that have to be fitted. */
export interface UnknownTimes {
  /** The times that a request's latency shows. */
  readonly byRequest: ReadonlyMap<string, readonly RequestTime[]>;
  /** Where the search begins. */
  readonly distributions: Distributions;
}

/**
 * Assigns each unknown time to the request type whose latency is used to fit it. A time that several types share goes to the type with the
 * fewest unknown times.
 *
 * @param measured the request types whose latency is measured. Of other types, only the computing times can be fitted
 * @param processors the services whose CPU use is measured
 */
export function unknownTimes(
  scenario: Scenario,
  isUnknown: (time: RequestTime) => boolean,
  { measured, processors }: { measured: readonly string[]; processors: readonly string[] },
): UnknownTimes {
  const unknownTimesOf = (request: string) =>
    timesOfRequest(scenario, request).filter(
      (time) => isUnknown(time) && lognormalAt(scenario, time) !== undefined,
    );
  const fewestFirst = measured
    .map((request) => ({ request, times: unknownTimesOf(request) }))
    .sort((a, b) => a.times.length - b.times.length);

  const assignedPaths = new Set<string>();
  const byRequest = new Map<string, readonly RequestTime[]>();
  for (const { request, times } of fewestFirst) {
    const assigned = claimUnassigned(times, assignedPaths);
    const computing = assigned.find(({ kind, owner }) => kind === "logic" && hasCores(scenario, owner));
    // A latency may include waits besides computing. If the request type has no unknown wait, one is added.
    if (computing !== undefined && times.every(({ kind }) => kind === "logic"))
      assigned.push(waitBeside(computing));
    byRequest.set(request, assigned);
  }

  const showsInCpuUse = ({ kind, owner }: RequestTime) => kind === "logic" && processors.includes(owner);
  const otherComputingTimes = Object.keys(scenario.requests ?? {}).flatMap((request) =>
    claimUnassigned(unknownTimesOf(request).filter(showsInCpuUse), assignedPaths),
  );
  const allTimes = [...[...byRequest.values()].flat(), ...otherComputingTimes];
  const distributions = new Map(allTimes.map((time) => [time, lognormalAt(scenario, time) as Lognormal]));
  return { byRequest, distributions };
}

/** Returns the times whose paths are not yet in the set, and adds them to it. */
function claimUnassigned(times: readonly RequestTime[], assignedPaths: Set<string>): RequestTime[] {
  const unassigned = times.filter(({ path }) => !assignedPaths.has(path.join()));
  for (const { path } of unassigned) assignedPaths.add(path.join());
  return unassigned;
}

/** A new wait in the same list of steps. The path of a time ends with its index in that list and its key. */
const waitBeside = ({ path, owner }: RequestTime): RequestTime => ({
  path: path.slice(0, -2),
  kind: "wait",
  owner,
  isAdded: true,
});

const hasCores = ({ services = {} }: Scenario, owner: string): boolean =>
  services[owner]?.cores !== undefined;
