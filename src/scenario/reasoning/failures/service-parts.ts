import { groups, max, sum } from "d3-array";
import { callId, mapId } from "../../../result/component-id.ts";
import { isOfDatabase } from "../../../result/service-key.ts";
import { setNames } from "../../names.ts";
import { BANK } from "../../parts/bank.ts";
import { campusesWithServers, hostOf, serversPerShard } from "../../places/service-places.ts";
import { allSets, lossOfSet } from "../../places/sets.ts";
import type { Scenario } from "../../scenario.ts";
import { isInCells } from "../../services/shards.ts";
import { callsOfService, type ServiceSpec } from "../../services/work.ts";
import { isBuiltInBank } from "../../steps.ts";
import { MODES, type WrittenFault } from "./modes.ts";
import type { Part } from "./part.ts";
import { detectionMs, likenessOfRegion } from "./place-parts.ts";
import { reachOfSteps } from "./reach.ts";

/** The components of services that can fail: their servers, shards, sets, caches and calls, and the external services. */
export function serviceParts(scenario: Scenario): Part[] {
  const reaches = [...reachOfSteps(scenario).values()];
  // If every request type that uses a component has a fallback or can respond without it, its failure loses no requests.
  const lostShareOf = (name: string) => {
    const isUsed = reaches.some(({ uses }) => uses.has(name));
    const isNeeded = reaches.some(({ needs }) => needs.has(name));
    return isUsed && !isNeeded ? 0 : 1;
  };
  const likenesses = scenario.regions.map((_, region) => likenessOfRegion(scenario, region));
  const services = Object.entries(scenario.services ?? {})
    .filter(([, spec]) => !isOfDatabase(spec))
    .map(([name, spec]): Service => {
      return { name, spec, lostShare: lostShareOf(name), hosts: hostsOf(spec, likenesses, scenario) };
    });
  const partners = Object.keys(scenario.partners ?? {});
  if (isBuiltInBank(BANK, scenario)) partners.push(BANK);
  return [
    ...services.flatMap((service) => [
      ...service.hosts.flatMap((host) => partsInRegion(service, host, scenario)),
      ...wholeServiceParts(service),
      ...callParts(service, scenario),
    ]),
    ...setParts(services, likenesses, scenario),
    ...partners.map((partner) => partnerPart(partner, lostShareOf(partner))),
  ];
}

interface Service {
  readonly name: string;
  readonly spec: ServiceSpec;
  /** Share of its requests that fail while it is down: 0 or 1. */
  readonly lostShare: number;
  readonly hosts: readonly Host[];
}

/** A region with servers of a service. */
interface Host {
  readonly id: string;
  readonly region: number;
  /** Equal for regions that are alike. */
  readonly likeness: string;
  readonly servers: number;
  /** Its shards or sets that have servers. */
  readonly shards: readonly Shard[];
  /** The keys that restrict a fault to this region; none if the service has no other region. */
  readonly regionKeys: WrittenFault;
}

interface Shard {
  /** Index among the service's shards, or among the scenario's sets. */
  readonly number: number;
  readonly servers: number;
}

function hostsOf(spec: ServiceSpec, likenesses: readonly string[], scenario: Scenario): Host[] {
  const hosts = scenario.regions
    .map(({ id }, region) => {
      const shards = serversPerShard(scenario, region, spec)
        .map((servers, number) => ({ servers, number }))
        .filter(({ servers }) => servers > 0);
      const servers = sum(shards, (shard) => shard.servers);
      return { id, region, likeness: likenesses[region] as string, shards, servers };
    })
    .filter(({ shards }) => shards.length > 0);
  return hosts.map((host) => ({ ...host, regionKeys: hosts.length > 1 ? { region: host.id } : {} }));
}

const serversOf = ({ hosts }: Service): number => sum(hosts, ({ servers }) => servers);

/** What all components of a service have in common. */
const factsOf = ({ name, spec }: Service) => ({
  owner: mapId("services", name),
  reachedAs: [name],
  takeoverMs: detectionMs(spec),
});

/** With `routing` among several data centres, a server in each of them can fail. Otherwise each shard can, and a server in it. */
function partsInRegion(service: Service, host: Host, scenario: Scenario): Part[] {
  const { name, spec, hosts } = service;
  const facts = { ...factsOf(service), modes: MODES.servers, region: host.id };
  const part = hosts.length > 1 ? `${name}.${host.id}` : name;
  const campuses = spec.routing === undefined ? [] : campusesWithServers(scenario, host.region, spec);
  if (campuses.length <= 1)
    return host.shards.flatMap((shard) => shardParts(service, host, shard, { ...facts, part }, scenario));
  return campuses.map((campus) => ({
    ...facts,
    group: "server",
    part: `${part}.${campus}`,
    title: `A server of ${name} in ${campus}`,
    share: 0,
    targets: [{ service: name, servers: 1, in: campus, region: host.id }],
  }));
}

type SharedFacts = Omit<Part, "group" | "title" | "share" | "targets">;

/** A server of a shard, and the whole shard if the region has several. For a service that runs in sets, each set is a shard. */
function shardParts(
  service: Service,
  host: Host,
  shard: Shard,
  ofRegion: SharedFacts,
  scenario: Scenario,
): Part[] {
  const { name, spec, lostShare } = service;
  const { servers } = shard;
  const isSet = isInCells(spec);
  const isFirst = shard === host.shards[0];
  const isOnlyShard = host.shards.length === 1;
  const set = isSet ? setNames(scenario)[shard.number] : undefined;
  const id = isSet ? (set ?? "") : shard.number + 1;

  // The first shard is the largest, and the others share the rest equally.
  const { largest = 1 / host.shards.length } = spec;
  const shardShare = isFirst ? largest : (1 - largest) / (host.shards.length - 1);
  const regionShare = usersServedBy(host, spec, scenario);
  const loss = isSet && lostShare > 0 ? lossOfSet(scenario) : { share: lostShare * regionShare * shardShare };

  let facts: SharedFacts = {
    ...ofRegion,
    likeness: `${name} ${host.likeness} ${servers} ${shardShare.toPrecision(6)}`,
  };
  if (isSet) facts = { ...facts, set };
  // The first shard keeps the plain name.
  if (!isFirst) facts = { ...facts, part: `${ofRegion.part}.${id}`, isLaterShard: true };

  const nameInRegion = service.hosts.length > 1 ? `${name} in ${host.id}` : name;
  const shardName = isSet ? `${name} in ${id}` : `${nameInRegion} in shard ${id}`;
  const whichServer = servers === 1 ? "The only server" : `One of ${servers} servers`;
  const shardTarget = { service: name, ...shardKeys(isSet, isFirst, id), ...host.regionKeys };
  const serverLoss = servers === 1 ? loss : { share: 0 };
  const server: Part = {
    ...facts,
    group: "server",
    title: `${whichServer} of ${isOnlyShard ? nameInRegion : shardName}`,
    ...serverLoss,
    targets: [serverTarget(service, host, shard, shardTarget)],
  };
  if (isOnlyShard) return [server];
  const whichShard = isFirst ? `One of ${host.shards.length} shards` : `Shard ${id}`;
  const title = isSet ? `Service ${shardName}` : `${whichShard} of ${nameInRegion}`;
  return [server, { ...facts, group: "shard", title, ...loss, targets: [shardTarget] }];
}

/** Share of all users whose calls to a service go to a region. */
function usersServedBy({ region }: Host, spec: ServiceSpec, scenario: Scenario): number {
  return sum(scenario.regions, ({ users }, from) => (hostOf(scenario, from, spec) === region ? users : 0));
}

function shardKeys(isSet: boolean, isFirst: boolean, id: string | number): WrittenFault {
  if (isSet) return { cell: id };
  return isFirst ? { shards: 1 } : { shard: id };
}

/** The keys of a fault for one server of a shard. A fault that names no shard takes a server of the first. */
function serverTarget(service: Service, host: Host, shard: Shard, shardTarget: WrittenFault): WrittenFault {
  if (serversOf(service) === 1) return { service: service.name };
  if (host.shards.length > 1 && shard.servers === 1) return shardTarget;
  if (shard === host.shards[0]) return { service: service.name, servers: 1, ...host.regionKeys };
  return { ...shardTarget, servers: 1 };
}

/** With fewer servers in a region, losing half of them is the same as losing one. */
const SERVERS_TO_HALVE = 4;

/** All servers of a service, and half of them. */
function wholeServiceParts(service: Service): Part[] {
  const { name, hosts, lostShare } = service;
  const facts = { ...factsOf(service), group: "service", part: name, title: `Service ${name}` } as const;
  const subject = serversOf(service) > 1 ? `Every server of ${name}` : facts.title;
  const whole = { ...facts, subject, share: lostShare, modes: MODES.service, targets: [{ service: name }] };
  if (serversOf(service) < SERVERS_TO_HALVE * hosts.length) return [whole];
  const half = {
    ...MODES.servers.down,
    label: "half the servers down",
    predicate: "has half its servers down",
  };
  const targets = hosts
    .map(({ servers, regionKeys }) => ({ service: name, servers: Math.floor(servers / 2), ...regionKeys }))
    .filter(({ servers }) => servers > 0);
  return [whole, { ...facts, share: 0, modes: { half }, targets }];
}

/** The calls of a service to each callee, and its cache. */
function callParts({ name: from, spec }: Service, scenario: Scenario): Part[] {
  const linkTo = (to: string) => callId(mapId("services", from), calleeId(to, scenario));
  const called = callsOfService(spec);
  const parts = called.map(
    (to): Part => ({
      group: "call",
      part: `${from}.${to}`,
      title: `Calls from ${from} to ${to}`,
      owner: linkTo(to),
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
      owner: linkTo(cached[0]),
      reachedAs: cached,
      share: 0,
      modes: MODES.callCache,
      targets: [{ service: from }],
    });
  return parts;
}

function calleeId(name: string, { databases = {}, partners = {} }: Scenario): string {
  if (Object.hasOwn(databases, name)) return mapId("databases", name);
  return mapId(Object.hasOwn(partners, name) ? "partners" : "services", name);
}

/** For each set, the servers of all services in it. */
function setParts(services: readonly Service[], likenesses: readonly string[], scenario: Scenario): Part[] {
  const allMembers = services
    .filter(({ spec }) => isInCells(spec))
    .flatMap(({ name, spec, hosts }) =>
      hosts.flatMap(({ shards, regionKeys }) =>
        shards.map((shard) => ({ ...shard, name, spec, regionKeys })),
      ),
    );
  const sets = allSets(scenario);
  const parts: Part[] = [];
  for (const [number, members] of groups(allMembers, (member) => member.number)) {
    const { set, region = 0 } = sets[number] ?? {};
    if (set === undefined) continue;
    parts.push({
      group: "cell",
      part: set,
      set,
      title: `All servers in ${set}`,
      subject: `Every server in ${set}`,
      owner: mapId("sets", set),
      reachedAs: members.map(({ name }) => name),
      ...lossOfSet(scenario),
      takeoverMs: max(members, ({ spec }) => detectionMs(spec)) ?? 0,
      modes: MODES.servers,
      targets: members.map(({ name, regionKeys }) => ({ service: name, cell: set, ...regionKeys })),
      region: scenario.regions[region]?.id,
      likeness: `${likenesses[region]} ${members.map(({ servers }) => servers)}`,
    });
  }
  return parts;
}

function partnerPart(partner: string, lostShare: number): Part {
  return {
    group: "partner",
    part: partner,
    title: `External service ${partner}`,
    subject: `External service “${partner}”`,
    owner: mapId("partners", partner),
    reachedAs: [partner],
    share: lostShare,
    modes: MODES.partner,
    targets: [{ partner }],
  };
}
