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
 * The unknown times of each request. A time that several requests share belongs to the request with the fewest unknown times.
 *
 * @param measured the requests whose latency is measured. Of other requests, only the work can be fitted
 * @param processors the services whose CPU use is measured
 */
export function unknownTimes(
  scenario: Scenario,
  isUnknown: (time: RequestTime) => boolean,
  { measured, processors }: { measured: readonly string[]; processors: readonly string[] },
): UnknownTimes {
  const taken = new Set<string>();
  const timesOf = (request: string) =>
    timesOfRequest(scenario, request).filter(
      (time) => isUnknown(time) && lognormalAt(scenario, time) !== undefined,
    );
  const take = (times: readonly RequestTime[]) => {
    const own = times.filter(({ path }) => !taken.has(path.join()));
    for (const { path } of own) taken.add(path.join());
    return own;
  };
  const byRequest = measured
    .map((request) => ({ request, times: timesOf(request) }))
    .sort((a, b) => a.times.length - b.times.length)
    .map(({ request, times }): [string, readonly RequestTime[]] => {
      const own = take(times);
      const work = own.find(({ kind, owner }) => kind === "logic" && hasCores(scenario, owner));
      // Latency may include waits besides work, so an unknown wait is added.
      const isAllWork = work !== undefined && times.every(({ kind }) => kind === "logic");
      const wait = { path: work?.path.slice(0, -2) ?? [], kind: "wait", owner: work?.owner ?? "" } as const;
      return [request, isAllWork ? [...own, { ...wait, isAdded: true }] : own];
    });
  const work = Object.keys(scenario.requests ?? {}).flatMap((request) =>
    take(timesOf(request).filter(({ kind, owner }) => kind === "logic" && processors.includes(owner))),
  );
  const all = [...byRequest.flatMap(([, times]) => times), ...work];
  return {
    byRequest: new Map(byRequest),
    distributions: new Map(all.map((time) => [time, lognormalAt(scenario, time) as Lognormal])),
  };
}

const hasCores = ({ services = {} }: Scenario, owner: string): boolean =>
  services[owner]?.cores !== undefined;
