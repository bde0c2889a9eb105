/**
 * With `routing: sameZone`, the servers of a data centre get the calls that begin there, so they may be saturated while the others are idle. The
 * series have only the mean of a region's servers. This file calculates how much busier the busiest data centre is.
 */
import { greatest, sum } from "d3-array";
import type { WorldSnapshot } from "../../model/world-snapshot.ts";
import { callId, placedId } from "../../result/component-id.ts";
import { actsOn } from "../../result/fault-traits.ts";
import type { Result } from "../../result/result.ts";
import { activeFaults } from "../../scenario/names.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";
import { locationOfCampus } from "../../scenario/places/locations.ts";
import { isCalledFromAfar } from "../../scenario/places/service-places.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { serviceOf } from "../../scenario/services/work.ts";

type Parts = Result["series"]["parts"];

/** Shares by data centre, in the order of a region's `campuses`. */
type Shares = readonly number[];

/** A smaller difference from the mean is left out. */
const FACTOR_MIN = 1.05;

export function busiestDataCentres(world: WorldSnapshot, parts: Parts): Pick<Result["topology"], "busiest"> {
  const { scenario } = world.params;
  const isUsed = Object.values(scenario.services ?? {}).some(({ routing }) => routing === "sameZone");
  if (!isUsed || !hasFixedServers(scenario)) return {};
  const found = scenario.regions.flatMap((_, region) => busiestIn(world, parts, region));
  return found.length === 0 ? {} : { busiest: Object.fromEntries(found) };
}

/** One factor describes a whole run only if no server comes, goes or fails. */
const hasFixedServers = (scenario: Scenario): boolean =>
  !scenario.actions?.length &&
  Object.values(scenario.services ?? {}).every(({ scaling }) => scaling === undefined) &&
  !activeFaults(scenario).some((fault) => actsOn(fault, "servers", "access", "dataCentre", "region"));

function busiestIn({ params: { scenario, plan }, edges }: WorldSnapshot, parts: Parts, region: number) {
  const { services = {}, regions } = scenario;
  const { id = "", campuses = [] } = regions[region] ?? {};
  const names = Object.keys(services);
  const partOf = (name: string) => placedId(name, ...(regions.length > 1 ? [id] : []));
  const callsOf = (family: string, name: string) => sum(parts[family]?.[partOf(name)]?.callsRps ?? []);
  const ofConsumers = [...queuesByName(scenario.queues).values()].map(({ calls = "" }) => serviceOf(calls));
  const clusters = plan.clusters.filter((cluster) => cluster.region === region);
  const accessShares: Shares = campuses.map(
    (campus) =>
      sum(clusters, ({ idc, servers }) => (idc === campus ? servers : 0)) /
      sum(clusters, ({ servers }) => servers),
  );

  function serverShares(name: string): Shares {
    const locations = edges[region]?.services?.locations[names.indexOf(name)] ?? [];
    const countIn = (campus: string) =>
      sum(locations, (one) => Number(one === locationOfCampus(scenario, campus)));
    return campuses.map((campus) => countIn(campus) / locations.length);
  }

  /** Where a service does its work. Undefined if the series do not say where its calls begin. */
  function workShares(name: string, path: readonly string[]): Shares | undefined {
    const service = services[name];
    const servers = serverShares(name);
    if (service?.routing !== "sameZone") return servers;
    const all = callsOf("services", name);
    if (all === 0 || path.includes(name) || ofConsumers.includes(name) || isCalledFromAfar(scenario, service))
      return undefined;
    const callers = names.flatMap((caller) => {
      const calls = callsOf("calls", callId(caller, name));
      return calls === 0 ? [] : { calls, shares: workShares(caller, [...path, name]) };
    });
    if (callers.some(({ shares }) => shares === undefined)) return undefined;
    const ofServices = sum(callers, ({ calls }) => calls);
    // The other calls come from the access servers.
    const ofAccess = Math.max(0, all - ofServices);
    const begun = campuses.map(
      (_, i) =>
        (ofAccess * (accessShares[i] ?? 0) +
          sum(callers, ({ calls, shares }) => calls * (shares?.[i] ?? 0))) /
        (ofAccess + ofServices),
    );
    // Calls from a data centre without a server go to all servers.
    const spread = sum(begun, (share, i) => (servers[i] ? 0 : share));
    return servers.map((share, i) => share && (begun[i] ?? 0) + spread * share);
  }

  return names.flatMap((name) => {
    const work = services[name]?.routing === "sameZone" ? workShares(name, []) : undefined;
    const each = serverShares(name).map((share, i) => ({
      dataCentre: campuses[i] ?? "",
      factor: share && (work?.[i] ?? 0) / share,
    }));
    const busiest = greatest(each, ({ factor }) => factor);
    return busiest !== undefined && busiest.factor >= FACTOR_MIN ? [[partOf(name), busiest] as const] : [];
  });
}
