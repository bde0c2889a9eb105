import { throttledServices } from "../../../findings/moments/throttled.ts";
import type { Result } from "../../../result/result.ts";
import { serviceKey } from "../../../result/service-key.ts";
import { busyCores, busyPlaces, estimateLoad } from "../../../scenario/reasoning/flow/flow.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { callsForRequests } from "../../../scenario/services/work.ts";
import { onlyIf } from "../condition.ts";
import { partsWithoutHeadroom } from "../lacking.ts";
import type { SettingChange } from "./change.ts";

/** Threads for each request that the cores can work on, so that none of them idles. */
const SPARE = 2;

/** Services whose servers stood still because of a limit that is no whole number of cores. */
export const servicesWithCpuLimit = ({ services = {} }: Scenario, result: Result) =>
  throttledServices(result).flatMap((name) => {
    const { cores = 1 } = services[name] ?? {};
    return Number.isInteger(cores) ? [] : { name, cores };
  });

/** Whole cores instead of a CPU limit that made servers stand still. */
export const cpuLimitChanges = (scenario: Scenario, result: Result): SettingChange[] =>
  servicesWithCpuLimit(scenario, result).map(({ name, cores }) => {
    const whole = Math.ceil(cores);
    return {
      what: `${whole} core${whole === 1 ? "" : "s"} for each server of ${name} instead of a CPU limit of ${cores}`,
      overrides: [`${serviceKey(name, scenario.services?.[name])}.cores=${whole}`],
    };
  });

/** Fewer threads for saturated services whose requests slow each other down. The others wait in the queue, where they cost no core time. */
export function fewerThreads(scenario: Scenario, result: Result): SettingChange[] {
  return [...partsWithoutHeadroom(result, "services")].flatMap((name) => {
    const { threads = "none", cores, crowding } = scenario.services?.[name] ?? {};
    const load = estimateLoad(scenario).services.get(name);
    if (load === undefined || threads === "none" || cores === undefined || !crowding) return [];
    const enough = Math.ceil((SPARE * cores * busyPlaces(load)) / busyCores(load));
    return enough < threads ? threadsChange(scenario, name, enough) : [];
  });
}

/** Fewer threads for each server of a service. */
export function threadsChange(scenario: Scenario, name: string, threads: number): SettingChange {
  const service = scenario.services?.[name];
  // Few threads are soon all blocked by a slow call.
  const called = callsForRequests(scenario, name);
  return {
    what: `${threads} threads for each server of ${name} instead of ${service?.threads}`,
    overrides: [`${serviceKey(name, service)}.threads=${threads}`],
    ...(called.length > 0 && { condition: onlyIf("neverSlow", called) }),
  };
}
