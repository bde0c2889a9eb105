import { hasTrait, takesCampuses } from "../../../result/fault-traits.ts";
import { durationText, percentText } from "../../../result/number-text.ts";
import type { Overrides } from "../../../result/override-path.ts";
import type { Result } from "../../../result/result.ts";
import { withWrittenServices } from "../../../result/service-key.ts";
import { listText } from "../../../result/text/listed.ts";
import { prematureScaleDowns } from "../../../run/settling/scale-down.ts";
import { busyCores, busyPlaces, estimateLoad } from "../../../scenario/flow/flow.ts";
import { activeFaults } from "../../../scenario/names.ts";
import { sizeParametersOf } from "../../../scenario/parameters/levers.ts";
import { type ServerCounts, serversOverride } from "../../../scenario/parts/access.ts";
import { raisedTo, survivingHosts, survivingServers } from "../../../scenario/places/surviving.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { mostServers, type ServiceSpec, serverCount, serviceOf } from "../../../scenario/services/work.ts";
import { duration, share } from "../../../scenario/units/unit.ts";
import { lostServers, partsWithoutHeadroom, poolsToMatch } from "../lacking.ts";
import type { SettingChange } from "./change.ts";
import { partsHit } from "./disturbed-parts.ts";

/** Largest shares of servers that health checks may remove. The advice is the first share that covers the servers which faults take. */
const OUT_MAX = [0.3, 0.5];

/** The largest share of a service's servers that a single fault takes away. */
function lostServerShare(scenario: Scenario, name: string, service: ServiceSpec): number {
  const ofCampus = activeFaults(scenario).some(({ kind }) => takesCampuses(kind)) ? 1 / 2 : 0;
  return Math.max(ofCampus, lostServers(scenario, name) / serverCount(service, scenario));
}

/** Time between two health checks that many load balancers use. */
const CHECKED_MS = 2000;

/** Services whose servers a rule stopped or started. */
export const partsScaled = (
  { services = {} }: Scenario,
  { timeline }: Result,
  how: "stops" | "starts",
): string[] =>
  partsWith(timeline, ({ servers = 0 }) => (how === "starts" ? servers > 0 : servers < 0)).filter(
    (part) => services[part]?.scaling !== undefined,
  );

const partsWith = (timeline: Result["timeline"], is: (entry: Result["timeline"][number]) => boolean) => [
  ...new Set(timeline.filter(is).map(({ part }) => part)),
];

/** Other values for rules that removed servers. */
export function scalingAndHealthChanges(scenario: Scenario, result: Result): SettingChange[] {
  const { services = {} } = scenario;
  const health = partsWith(result.timeline, ({ kind }) => kind === "mask").flatMap(
    (name): SettingChange[] => {
      const service = services[name];
      if (service === undefined) return [];
      const hasSeveral = serverCount(service, scenario) > 1;
      const { outMax, answeredBy } = service.health;
      const key = `services.${name}.health`;
      const most = OUT_MAX.find((allowed) => allowed >= lostServerShare(scenario, name, service)) ?? 1;
      return [
        ...(answeredBy === "threads"
          ? [
              {
                what: `serving the health checks of ${name} outside its request threads`,
                overrides: [`${key}.answeredBy=others`],
              },
            ]
          : []),
        ...(hasSeveral && (outMax > most || outMax < lostServerShare(scenario, name, service))
          ? [
              {
                what: `health checks that ${outMax > most ? "remove at most" : "may remove"} ${percentText(most)} of the servers of ${name}${outMax > most ? "" : ` instead of ${percentText(outMax)}`}`,
                overrides: [`${key}.outMax=${share.print(most)}`],
              },
            ]
          : []),
      ];
    },
  );
  return [
    ...earlierChecks(scenario),
    ...higherMaximums(scenario),
    ...scalingChanges(scenario, result),
    ...lowerTargets(scenario, result),
    ...independentChecks(scenario, result),
    ...health,
  ];
}

/** Where servers are lost, a load balancer that checks more often sends them fewer requests. */
function earlierChecks(scenario: Scenario): SettingChange[] {
  const { services = {} } = withWrittenServices(scenario);
  const lost = activeFaults(scenario).flatMap((fault) =>
    hasTrait(fault, "stops servers") ? [fault.service] : [],
  );
  const everyOf = (name: string) => services[name]?.health.every ?? 0;
  // Probes do not decide when a lost pod is taken out.
  const isSlow = (name: string) =>
    everyOf(name) > CHECKED_MS && services[name]?.health.nodeMonitorGracePeriod === undefined;
  // A lost data centre takes servers of all services.
  const hasLostCampus = activeFaults(scenario).some(({ kind }) => takesCampuses(kind));
  const groups = [...[...new Set(lost)].map((name) => [name]), hasLostCampus ? Object.keys(services) : []];
  return groups.flatMap((group): SettingChange[] => {
    const names = group.filter(isSlow);
    const [every, ...others] = new Set(names.map(everyOf));
    if (every === undefined) return [];
    return [
      {
        what: `a health check of each server of ${listText(names)} every ${durationText(CHECKED_MS)}${others.length === 0 ? ` instead of ${durationText(every)}` : ""}`,
        overrides: names.map((name) => `services.${name}.health.every=${duration.print(CHECKED_MS)}`),
      },
    ];
  });
}

/** "servers of web", or "servers of web in eu" if faults take its other regions. */
function serversText(scenario: Scenario, name: string, service: ServiceSpec): string {
  const hosts = survivingHosts(scenario, service);
  return `servers of ${name}${hosts === undefined ? "" : ` in ${listText(hosts)}`}`;
}

/**
 * Services whose scaling rule would start more servers at the peak of the traffic than its maximum allows. Regions that a fault takes do
 * not count. `maxFor` returns the override of a maximum that allows a number of servers.
 */
export const cappedServices = (scenario: Scenario) =>
  Object.entries(scenario.services ?? {}).flatMap(([name, service]) => {
    if (service.scaling === undefined) return [];
    const { max } = service.scaling;
    const raised = (needed: number) => raisedTo(scenario, service, max, needed);
    const peak = serversAtPeak(scenario, name, service);
    if (raised(peak) === max) return [];
    return {
      name,
      servers: serversText(scenario, name, service),
      max: survivingServers(scenario, service, max),
      needed: survivingServers(scenario, service, raised(peak)),
      enough: `services.${name}.scaling.max=${serversOverride(raised(peak))}`,
      maxFor: (needed: number) => `services.${name}.scaling.max=${serversOverride(raised(needed))}`,
    };
  });

const higherMaximums = (scenario: Scenario): SettingChange[] =>
  cappedServices(scenario).map(({ servers, max, needed, enough }) => ({
    what: `a maximum of ${needed} ${servers} instead of ${max}`,
    overrides: [enough],
  }));

/** Factor on a target that lost servers kept out of reach. */
const TARGET_FACTOR = 3 / 4;

const lowerTargets = ({ services = {} }: Scenario, { timeline }: Result): SettingChange[] =>
  partsWith(timeline, ({ kind }) => kind === "scaleMissed").flatMap((name) => {
    const { target } = services[name]?.scaling ?? {};
    if (target === undefined) return [];
    const lower = Math.floor(100 * TARGET_FACTOR * target) / 100;
    return {
      what: `a scaling target of ${percentText(lower)} for ${name} instead of ${percentText(target)}`,
      overrides: [`services.${name}.scaling.target=${share.print(lower)}`],
    };
  });

/** Services whose rule measures cores and added no server, although traffic alone needs more threads than they have. */
export function idleScalingRules(scenario: Scenario, result: Result): string[] {
  const started = partsScaled(scenario, result, "starts");
  return [...partsWithoutHeadroom(result, "services")].filter((name) => {
    const service = scenario.services?.[name];
    if (service?.scaling?.by !== "cores" || started.includes(name)) return false;
    const load = estimateLoad(scenario).services.get(name);
    const hasRoom = mostServers(service, scenario) > serverCount(service, scenario);
    return hasRoom && load !== undefined && busyPlaces(load) > load.places;
  });
}

/** Smaller pools, if even the minimum of a scaling rule would need more connections than a database takes. */
function poolsForMinimum(scenario: Scenario, name: string, count: number): Overrides {
  const { services = {} } = scenario;
  const isTooMany = Object.entries(services[name]?.calls ?? {}).some(
    ([to, { pool = 0 } = {}]) => count * pool > (services[to]?.maxConnections ?? Number.POSITIVE_INFINITY),
  );
  const servers = sizeParametersOf(scenario).find(({ key }) => key === `services.${name}.servers`);
  return isTooMany && servers ? poolsToMatch(scenario, { ...servers, keepsMax: true }, count) : [];
}

const SCALED_BY = { cores: "CPU use", threads: "thread use" } as const;

/** Minimum numbers of servers where a rule stopped too many or started them too late, or a fault took some, and rules that measure something else. */
function scalingChanges(scenario: Scenario, result: Result): SettingChange[] {
  const stopping = prematureScaleDowns(scenario, result).map(({ name }) => name);
  const stopped = [...partsScaled(scenario, result, "stops"), ...stopping];
  const started = partsScaled(scenario, result, "starts");
  const losing = Object.keys(scenario.services ?? {}).filter((name) => lostServers(scenario, name) > 0);
  const blind = idleScalingRules(scenario, result);
  return [...new Set([...stopped, ...started, ...losing, ...blind])].flatMap((name): SettingChange[] => {
    const service = scenario.services?.[name];
    if (service?.scaling === undefined) return [];
    const { scaling } = service;
    const { by } = scaling;
    const min = survivingServers(scenario, service, scaling.min);
    const max = survivingServers(scenario, service, scaling.max);
    const servers = serversText(scenario, name, service);
    const raise = (path: string, counts: ServerCounts, count: number) => {
      const raised = raisedTo(scenario, service, counts, count);
      return raised === counts ? [] : [`${path}=${serversOverride(raised)}`];
    };
    const key = `services.${name}.scaling`;
    const other = by === "cores" ? "threads" : "cores";
    const withMin = (count: number): SettingChange => ({
      what:
        count > max
          ? `a fixed number of ${count} ${servers} instead of ${min === max ? min : `${min} to ${max}`}`
          : `a minimum of ${count} ${servers} instead of ${min}`,
      overrides: [
        `${key}.min=${serversOverride(raisedTo(scenario, service, scaling.min, count))}`,
        ...raise(`${key}.max`, scaling.max, count),
        // A service begins with `servers`, even if the minimum is larger. A run that ends before the scale-down would not test a smaller one.
        ...(typeof service.servers === "number" && (service.servers < count || stopping.includes(name))
          ? [`services.${name}.servers=${serversOverride(raisedTo(scenario, service, scaling.min, count))}`]
          : []),
        ...poolsForMinimum(scenario, name, count),
      ],
    });
    const most = Math.max(
      stopped.includes(name) ? Math.min(max, serverCount(service, scenario)) : 0,
      started.includes(name) ? serversAtPeak(scenario, name, service) : 0,
      losing.includes(name)
        ? Math.min(max, Math.max(min, serversAtPeak(scenario, name, service)) + lostServers(scenario, name))
        : 0,
    );
    return [
      ...(most > min ? [{ ...withMin(most), less: { from: min, to: most, at: withMin } }] : []),
      ...(stopped.includes(name) || blind.includes(name)
        ? [
            {
              what: `autoscaling ${name} by ${SCALED_BY[other]} instead of ${SCALED_BY[by]}`,
              overrides: [`${key}.by=${other}`],
            },
          ]
        : []),
    ];
  });
}

/** The number of servers that a scaling rule wants at the peak of the traffic, whatever its maximum. */
function serversAtPeak(
  scenario: Scenario,
  name: string,
  { scaling, cores = Number.POSITIVE_INFINITY, threads }: ServiceSpec,
): number {
  const load = estimateLoad(scenario).services.get(name);
  if (scaling === undefined || load === undefined) return 0;
  const { by, target, request = cores } = scaling;
  const needed =
    by === "cores" ? busyCores(load) / request : threads === "none" ? 0 : busyPlaces(load) / threads;
  return Math.ceil(needed / target);
}

/** Health checks that do not call a part that a fault has hit, or that is saturated: its problem takes out servers that work. */
function independentChecks(scenario: Scenario, result: Result): SettingChange[] {
  const faultyOrSaturated = new Set([...partsHit(scenario), ...partsWithoutHeadroom(result, "services")]);
  return Object.entries(scenario.services ?? {}).flatMap(([name, { health }]): SettingChange[] => {
    const needs = health.needs === undefined ? undefined : serviceOf(health.needs);
    if (needs === undefined || !faultyOrSaturated.has(needs)) return [];
    const key = `services.${name}.health`;
    return [
      { what: `health checks of ${name} that do not need ${needs}`, overrides: [`${key}.needs=null`] },
      ...(health.whenMore === "askNone"
        ? [
            {
              what: `keeping the servers of ${name} in use when all of them fail their health checks`,
              overrides: [`${key}.whenMore=askAll`],
            },
          ]
        : []),
    ];
  });
}
