import { hasTrait } from "../../../result/fault-traits.ts";
import { isActiveFault } from "../../names.ts";
import { totalOf } from "../../parts/access.ts";
import { faultTarget } from "../../parts/faults.ts";
import type { Scenario } from "../../scenario.ts";
import { serverCount } from "../../services/work.ts";
import type { KindOfNote } from "./kind-of-note.ts";

/** Notes on faults, by kind. */
export const notesOnFaults = (scenario: Scenario): KindOfNote[] => [
  notesOnKept(scenario),
  notesOnTooMany(scenario),
];

/** A number beyond all servers of a service is probably a mistake. */
function notesOnTooMany(scenario: Scenario): string[] {
  const { faults, services = {}, actions } = scenario;
  return faults.flatMap((fault, place) => {
    if (!hasTrait(fault, "stops servers", "degrades servers") || !isActiveFault(fault)) return [];
    const service = services[fault.service];
    if (service === undefined || actions.some(({ set }) => set === `services.${fault.service}.servers`))
      return [];
    const most =
      service.scaling !== undefined
        ? totalOf(service.scaling.max)
        : serverCount(service, scenario) + (scenario.databases?.[fault.service]?.replicas.length ?? 0);
    return (fault.servers ?? 0) > most
      ? [`faults.${place}.servers: ${fault.service} has only ${most}, so this fault hits all its servers`]
      : [];
  });
}

/** A cache that is emptied is back at once, without its entries. A cache that is lost without an end stays away until the run ends. */
export function notesOnFlushed({ faults }: Scenario): string[] {
  return faults.flatMap((fault, place) => {
    const { kind, name = kind, for: lasts } = fault;
    if (!hasTrait(fault, "stops callCache", "stops setCache") || lasts !== undefined || !isActiveFault(fault))
      return [];
    return [
      `faults.${place}.for: without it, "${name}" removes the cache of ${faultTarget(fault).part} until the run ends; to empty it once, set for: 1s`,
    ];
  });
}

/** Without a `location`, a cache outlives the servers of its service, as if it were a separate server. */
function notesOnKept(scenario: Scenario): string[] {
  return cachesThatOutlive(scenario).map(
    ({ service, key }) =>
      `${key}: ${service} loses or restarts servers, but keeps its whole cache. If the cache is in the servers' memory, set ${key}=server; otherwise set it to apart`,
  );
}

/**
 * Caches of services whose servers are lost or restart, if the file does not say where the caches are. With a fault for the cache it
 * need not.
 */
export function cachesThatOutlive({ faults, services = {} }: Scenario): { service: string; key: string }[] {
  const active = faults.filter(isActiveFault);
  const flushed = new Set(
    active.flatMap((fault) => (hasTrait(fault, "stops callCache") ? [fault.service] : [])),
  );
  const restarted = new Set(
    active.flatMap((fault) => (hasTrait(fault, "stops servers", "restarts servers") ? [fault.service] : [])),
  );
  return Object.entries(services).flatMap(([service, { calls }]) =>
    !restarted.has(service) || flushed.has(service)
      ? []
      : Object.entries(calls).flatMap(([to, terms]) =>
          terms?.cache === undefined || (terms.cache.location ?? terms.cache.in) !== undefined
            ? []
            : [{ service, key: `services.${service}.calls.${to}.cache.location` }],
        ),
  );
}
