/** Limits that a plan may need to raise, but cannot buy: those of other companies, and those of the design. */
import { callEnds } from "../../../result/component-id.ts";
import { units } from "../../../result/parts/kinds.ts";
import type { ResourceId } from "../../../result/parts/utilisation.ts";
import { isOfDatabase, serviceKey } from "../../../result/service-key.ts";
import { isDatabase } from "../../../scenario/databases/is-database.ts";
import type { SizeParameter } from "../../../scenario/reasoning/parameters/levers.ts";
import { APPLY_RATE, MAX_CONNECTIONS } from "../../../scenario/reasoning/sheet/resource.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { groupCount } from "../../../scenario/services/shards.ts";
import { type ServiceSpec, serverCount } from "../../../scenario/services/work.ts";
import { NO_LIMIT } from "../../../scenario/units/unit.ts";
import { isOfService, type Size, sizeOfLever } from "./size.ts";

export function limitsOf(scenario: Scenario, levers: readonly SizeParameter[]): Size[] {
  const isOf = (lever: SizeParameter, ...families: string[]) =>
    lever.kinds.some(({ family }) => families.includes(family));
  const ofItems = levers.filter((lever) => isOf(lever, "items"));
  // An item with hot rows has a second size, which leaves them as they are.
  const ofRows = ofItems.filter((lever) => ofItems.find(({ name }) => name === lever.name) === lever);
  const ofOthers = levers.filter((lever) => isOf(lever, "partners", "bank"));
  return [
    ...[...ofOthers, ...ofRows].map(sizeOfLever),
    ...applyRates(scenario),
    ...connectionLimits(scenario),
  ].map((size) => ({ ...size, isLimit: true }));
}

function applyRates({ databases = {}, sets }: Scenario): Size[] {
  const sizeOf = (key: string, of: string, today: number | undefined, part: string): Size | [] =>
    today === undefined || today === NO_LIMIT
      ? []
      : {
          key,
          what: `writes a second that ${of} applies`,
          one: `write a second that ${of} applies`,
          today,
          unit: 0,
          overridesAt: (rate) => [`${key}=${rate}/s`],
          relieves: (resource) => resource.kind === APPLY_RATE && resource.part === part,
        };
  return [
    ...Object.entries(databases).flatMap(([name, { replicas }]) =>
      replicas.flatMap(({ applyRate }, i) =>
        sizeOf(
          `databases.${name}.replicas.${i}.applyRate`,
          `a replica of ${name}`,
          applyRate,
          `${name}:${i}`,
        ),
      ),
    ),
    sizeOf("sets.storage.applyRate", "a replica", sets.storage.applyRate, "sets"),
  ].flat();
}

/** Pools that `maxConnections` keeps small are saturated because of it. */
const connectionLimits = ({ services = {} }: Scenario): Size[] =>
  Object.entries(services).flatMap(([name, service]): Size | [] => {
    if (service.maxConnections === undefined) return [];
    const key = `${serviceKey(name, service)}.maxConnections`;
    return {
      key,
      ...units("connection", ` that ${name} accepts`),
      today: service.maxConnections,
      unit: 1,
      overridesAt: (count) => [`${key}=${count}`],
      relieves: (resource) =>
        resource.kind === MAX_CONNECTIONS
          ? resource.name === name
          : resource.kind.family === "calls" && callEnds(resource.name).at(-1) === name,
    };
  });

/** Whether a database cannot use a second core. A service that is a database with one core and no threads is an event loop, like Redis. */
export function hasOneThread(scenario: Scenario, name: string): boolean {
  const { threads, cores } = scenario.services?.[name] ?? {};
  const ofDatabase = isOfDatabase(scenario.services?.[name]);
  return isDatabase(name, scenario) && (threads === 1 || (!ofDatabase && threads === "none" && cores === 1));
}

/** A database with one thread grows by shards. If the file cannot say that, more threads stand in for them, and count as a limit. */
export function shardsOf(scenario: Scenario, name: string, service: ServiceSpec): Size[] {
  const { shards, servers, largest, threads, cores, scaling } = service;
  const key = serviceKey(name, service);
  const relieves = (resource: ResourceId) => isOfService(name, resource);
  const canBeSharded =
    !isOfDatabase(service) &&
    (largest ?? scaling) === undefined &&
    typeof servers !== "object" &&
    serverCount(service, scenario) % groupCount(service, scenario) === 0;
  if (canBeSharded && shards !== "sets") {
    const overridesAt = (count: number) => [
      `${key}.shards=${count}`,
      ...(servers === undefined ? [] : [`${key}.servers=${(servers / shards) * count}`]),
    ];
    const words = units("shard", ` of ${name}`);
    return [{ key: `${key}.shards`, ...words, today: shards, unit: 1, overridesAt, relieves }];
  }
  const overridesAt = (count: number) => [
    ...(threads === "none" ? [] : [`${key}.threads=${count}`]),
    ...(cores === undefined ? [] : [`${key}.cores=${count * cores}`]),
  ];
  const words = units("shard", ` into which the busiest instance of ${name} is split`);
  const standIn = `${key}.${threads === "none" ? "cores" : "threads"}`;
  return [{ key: standIn, ...words, today: 1, unit: 1, isLimit: true, overridesAt, relieves }];
}
