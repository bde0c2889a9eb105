import { groups, max, sum } from "d3-array";
import { isOfDatabase } from "../../result/service-key.ts";
import { BANK } from "../parts/bank.ts";
import { campusesWithServers, hostOf, namedCampuses, serversIn } from "../places/service-places.ts";
import type { Scenario } from "../scenario.ts";
import { isInCells } from "../services/shards.ts";
import { callsOfService, type ServiceSpec } from "../services/work.ts";
import { isBuiltInBank } from "../steps.ts";
import { firstSets } from "./data-parts.ts";
import { MODES } from "./modes.ts";
import type { Part } from "./part.ts";
import { detectionMs, likenessOfRegion } from "./place-parts.ts";
import { reachOfSteps } from "./reach.ts";

/** Services with their servers, shards, cells, caches and calls, and partners. */
export function serviceParts(scenario: Scenario): Part[] {
  const { services = {}, partners = {} } = scenario;
  const reaches = [...reachOfSteps(scenario).values()];
  // A fallback, or an answer without the part, counts as a spare.
  const shareOf = (name: string) =>
    reaches.some(({ uses }) => uses.has(name)) && !reaches.some(({ needs }) => needs.has(name)) ? 0 : 1;
  const likenesses = scenario.regions.map((_, region) => likenessOfRegion(scenario, region));
  const written = Object.entries(services).filter(([, spec]) => !isOfDatabase(spec));
  return [
    ...written.flatMap(([name, spec]) => [
      ...serverParts(name, spec, shareOf(name), likenesses, scenario),
      ...callParts(name, spec, scenario),
    ]),
    ...cellParts(written, likenesses, scenario),
    ...[...Object.keys(partners), ...(isBuiltInBank(BANK, scenario) ? [BANK] : [])].map(
      (partner): Part => ({
        group: "partner",
        part: partner,
        title: `Partner ${partner}`,
        owner: `partners/${partner}`,
        reachedAs: [partner],
        share: shareOf(partner),
        modes: MODES.partner,
        targets: [{ partner }],
      }),
    ),
  ];
}

/** The regions with servers of a service. A fault takes servers from the first shard there, and without `region` from each region. */
function hostsOf(spec: ServiceSpec, scenario: Scenario) {
  const hosts = scenario.regions.flatMap(({ id }, region) => {
    const all = serversIn(scenario, region, spec);
    const shards = all.filter((servers) => servers > 0);
    return shards.length === 0
      ? []
      : [{ id, region, shards, first: all.findIndex((servers) => servers > 0) }];
  });
  return hosts.map((host) => ({ ...host, where: hosts.length > 1 ? { region: host.id } : {} }));
}

function serverParts(
  service: string,
  spec: ServiceSpec,
  needed: number,
  likenesses: readonly string[],
  scenario: Scenario,
): Part[] {
  const hosts = hostsOf(spec, scenario);
  const total = sum(hosts.flatMap(({ shards }) => shards));
  const ofService = { owner: `services/${service}`, reachedAs: [service], takeoverMs: detectionMs(spec) };
  const whole = { ...ofService, group: "service", part: service, title: `Service ${service}` } as const;
  const parts = hosts.flatMap(({ id, region, shards, where }): Part[] => {
    const [part, name] = hosts.length > 1 ? [`${service}.${id}`, `${service} in ${id}`] : [service, service];
    const users = sum(scenario.regions, (from, i) => (hostOf(scenario, i, spec) === region ? from.users : 0));
    const share = needed * users * (spec.largest ?? 1 / shards.length);
    const here = { ...ofService, part, modes: MODES.servers, likeness: `${service} ${likenesses[region]}` };
    const isSmall = (spec.largest ?? 1) < 1 / shards.length;
    const server: Part = {
      ...here,
      hasWeakerPeer: isSmall || shards.some((servers) => servers < (shards[0] ?? 0)),
      group: "server",
      title: sum(shards) === 1 ? `The only server of ${name}` : `One of ${sum(shards)} servers of ${name}`,
      share: shards[0] === 1 ? share : 0,
      targets: [total === 1 ? { service } : { service, servers: 1, ...where }],
    };
    const zones = unlikeZones(service, spec, region, scenario);
    if (zones.length > 1)
      return zones.map((zone) => ({
        ...server,
        part: `${part}.${zone}`,
        title: `A server of ${service} in ${zone}`,
        targets: [{ service, servers: 1, in: zone, region: id }],
        likeness: undefined,
      }));
    if (shards.length === 1) return [server];
    const title = `One of ${shards.length} shards of ${name}`;
    const targets = [{ service, shards: 1, ...where }];
    return [
      shards[0] === 1 ? { ...server, targets } : server,
      { ...here, group: "shard", hasWeakerPeer: isSmall, title, share, targets },
    ];
  });
  parts.push({ ...whole, share: needed, modes: MODES.service, targets: [{ service }] });
  const half = Math.floor(total / hosts.length / 2);
  if (half > 1) {
    const modes = { half: { ...MODES.servers.down, label: "half the servers down" } };
    parts.push({ ...whole, share: 0, modes, targets: [{ service, servers: half }] });
  }
  return parts;
}

/** The campuses of a service, if calls stay in their campus, and its servers or those of a caller are spread unevenly. */
function unlikeZones(service: string, spec: ServiceSpec, region: number, scenario: Scenario): string[] {
  if (spec.routing !== "sameZone") return [];
  const campuses = scenario.regions[region]?.campuses ?? [];
  const isUneven = (one: ServiceSpec) => {
    const each = sum(serversIn(scenario, region, one)) / campuses.length;
    return (
      !Number.isInteger(each) || namedCampuses(scenario, region, one).some(([, count]) => count !== each)
    );
  };
  const callers = Object.values(scenario.services ?? {}).filter((one) =>
    callsOfService(one).includes(service),
  );
  return [spec, ...callers].some(isUneven) ? campusesWithServers(scenario, region, spec) : [];
}

function callParts(from: string, spec: ServiceSpec, { databases = {}, partners = {} }: Scenario): Part[] {
  const ownerOf = (to: string) =>
    `services/${from} > ${Object.hasOwn(databases, to) ? "databases" : Object.hasOwn(partners, to) ? "partners" : "services"}/${to}`;
  const called = callsOfService(spec);
  const parts = called.map(
    (to): Part => ({
      group: "call",
      part: `${from}.${to}`,
      title: `Calls from ${from} to ${to}`,
      owner: ownerOf(to),
      reachedAs: [to],
      share: (spec.calls[to]?.whenFailed ?? "fail") === "fail" ? 1 : 0,
      modes: MODES.call,
      targets: [{ from, to }],
    }),
  );
  const cached = called.filter((to) => spec.calls[to]?.cache !== undefined);
  if (cached[0] !== undefined)
    parts.push({
      group: "cache",
      part: from,
      title: `Cache of ${from}`,
      owner: ownerOf(cached[0]),
      reachedAs: cached,
      share: 0,
      modes: MODES.callCache,
      targets: [{ service: from }],
    });
  return parts;
}

/** The servers of all services in a cell. Faults can only name the first cell of a region. */
function cellParts(
  services: readonly (readonly [string, ServiceSpec])[],
  likenesses: readonly string[],
  scenario: Scenario,
): Part[] {
  const members = services.flatMap(([service, spec]) =>
    isInCells(spec) ? hostsOf(spec, scenario).map((host) => ({ ...host, service, spec })) : [],
  );
  const sets = firstSets(scenario);
  return groups(members, ({ first }) => first).map(([number, inCell]) => {
    const { set = "", share = 1, region = 0 } = sets[number] ?? {};
    return {
      group: "cell",
      part: set,
      title: `Cell ${set}`,
      owner: `sets/${set}`,
      reachedAs: inCell.map(({ service }) => service),
      share,
      takeoverMs: max(inCell, ({ spec }) => detectionMs(spec)) ?? 0,
      modes: MODES.servers,
      targets: inCell.map(({ service, where }) => ({ service, shards: 1, ...where })),
      likeness: likenesses[region],
    };
  });
}
