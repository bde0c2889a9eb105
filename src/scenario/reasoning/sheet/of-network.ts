/** The resources between the users and the services: carriers, access servers and lines. */
import { cross, sum } from "d3-array";
import { directionId, memberId } from "../../../result/component-id.ts";
import { instancesOf } from "../../databases/instances.ts";
import { usesCarriers } from "../../parts/traffic.ts";
import { coresOf, serversByCarrier } from "../../places/campus-weights.ts";
import { mainLine } from "../../places/locations.ts";
import { hostOf } from "../../places/service-places.ts";
import type { Scenario } from "../../scenario.ts";
import { messagesTo } from "../../services/operations.ts";
import { serviceOf } from "../../services/work.ts";
import { ACCESS_SERVERS, carrierLinkKey, isUndescribed, lineKey, WAYS } from "../../undescribed-sizes.ts";
import { NO_LIMIT } from "../../units/unit.ts";
import { busyCores, busyPlaces, type LoadEstimate, rateOf } from "../flow/flow.ts";
import { instanceShares } from "../flow/instance-shares.ts";
import type { StartRates } from "../flow/rates.ts";
import { consumersShares } from "../flow/region-shares.ts";
import { definedQueues } from "../flow/work-loads.ts";
import { bytesOfStep } from "../tested/links.ts";
import { type RegionalCalls, senders } from "./calls.ts";
import { regionText } from "./of-services.ts";
import { kindOf, type Resource } from "./resource.ts";

export function ofAccessServers(scenario: Scenario, { access: load }: LoadEstimate): Resource[] {
  if (isUndescribed(scenario, ACCESS_SERVERS)) return [];
  const { access, regions } = scenario;
  const servers = serversByCarrier(scenario).map((byCarrier) => sum(byCarrier));
  return regions.flatMap(({ users, campuses: [campus = ""] }, region): Resource[] => {
    const common = {
      name: "access",
      part: memberId(campus, "access"),
      component: "access servers",
      unit: "count",
      place: regionText(scenario, region),
      servers: servers[region] ?? 0,
      rateRps: users * rateOf(load),
      region,
    } as const;
    const ofCores = { kind: kindOf("clusters", "utilisation"), resource: "cores" };
    const ofWorkers = { kind: kindOf("clusters", "workersUtilisation"), resource: "workers" };
    const workers = access.blocking ? access.workers : NO_LIMIT;
    return [
      { ...common, ...ofCores, demand: users * busyCores(load), each: coresOf(access) },
      { ...common, ...ofWorkers, demand: users * busyPlaces(load), each: workers },
    ];
  });
}

/** The links of carriers, with the bandwidth that their other customers leave at the worst time. */
export function ofCarriers(scenario: Scenario, { access }: LoadEstimate): Resource[] {
  const { carriers, regions } = scenario;
  if (!usesCarriers(scenario)) return [];
  return WAYS.flatMap((way) => {
    const link = `${way}link` as const;
    const bitsPerSecond = sum(
      access.loads,
      ({ kind, rateRps }) => 8 * rateRps * bytesOfStep(scenario, kind)[way],
    );
    const described = carriers.entries.filter(
      (entry) => entry[link] !== undefined || !isUndescribed(scenario, carrierLinkKey(way)),
    );
    return cross(regions, described, (region, entry): Resource => {
      const { wifi } = region.mix ?? carriers.mix;
      const leftShare =
        (region.capacity ?? 1) * Math.min(1, ...entry.evening.map(({ capacity }) => capacity));
      const part = memberId(region.id, entry.id);
      return {
        kind: kindOf("carriers", `${way}Utilisation`),
        name: part,
        part,
        component: `carrier ${entry.id}`,
        resource: link,
        unit: "bandwidth",
        place: regionText(scenario, regions.indexOf(region)),
        demand: bitsPerSecond * region.users * (wifi * entry.wifi + (1 - wifi) * entry.cellular),
        each: leftShare * (entry[link] ?? carriers[link]).bandwidth,
        servers: 1,
      };
    });
  });
}

/** Bytes a second from one region to another. */
type Transfer = readonly [from: number, to: number, bytesPerSecond: number];

/** Both directions of each line. All traffic between two regions takes the first line of their route. */
export function ofLines(
  scenario: Scenario,
  flow: LoadEstimate,
  rates: StartRates,
  calls: readonly RegionalCalls[],
): Resource[] {
  const { regions, lines } = scenario;
  const described = lines.filter(({ id }) => !isUndescribed(scenario, lineKey(id)));
  if (described.length === 0) return [];
  const transfers = [
    ...calls.flatMap((call) => transfersOfCalls(scenario, call)),
    ...transfersOfMessages(scenario, flow),
    ...transfersOfLogs(scenario, flow),
    ...transfersOfPackets(scenario, rates),
  ];
  return described.flatMap(({ id, between, bandwidth }) =>
    [between, between.toReversed()].map((ends): Resource => {
      const [from = 0, to = 0] = ends.map((end) => regions.findIndex((region) => region.id === end));
      const isUsed = mainLine(scenario, from, to)?.id === id;
      return {
        kind: kindOf("lines", "utilisation"),
        name: id,
        part: directionId(id, regions[from]?.id ?? "", regions[to]?.id ?? ""),
        component: `line ${id}`,
        resource: "bandwidth",
        unit: "bandwidth",
        place: `to ${regionText(scenario, to)}`,
        demand: isUsed ? 8 * sum(transfers, ([a, b, bytes]) => (a === from && b === to ? bytes : 0)) : 0,
        each: bandwidth,
        servers: 1,
      };
    }),
  );
}

function transfersOfCalls(scenario: Scenario, call: RegionalCalls): Transfer[] {
  const { services = {}, databases = {}, requests = {}, bytes } = scenario;
  const { region, rateRps } = call;
  const name = serviceOf(call.to);
  const [caller, called, database] = [services[call.service], services[name], databases[name]];
  if (called === undefined) return [];
  const { up = bytes.service, down = bytes.service } =
    (caller ? caller.calls[name]?.bytes : requests[call.kind]?.bytes) ?? {};
  const hosts =
    database === undefined
      ? [[hostOf(scenario, region, called), 1] as const]
      : instanceShares(scenario, database, region, caller, call.source).map(
          ([instance, share]) =>
            [instancesOf(scenario, database)[instance]?.region ?? region, share] as const,
        );
  return hosts.flatMap(([host, share]): Transfer[] => [
    [region, host, share * rateRps * up],
    [host, region, share * rateRps * down],
  ]);
}

/** A queue that all sets share gets the messages of the other regions over their lines. */
function transfersOfMessages(scenario: Scenario, flow: LoadEstimate): Transfer[] {
  const shared = definedQueues(scenario).filter(([, { isShared }]) => isShared);
  return cross(shared, senders(scenario, flow)).flatMap(([[name, queue], { work, rateRps, origins }]) => {
    const home = consumersShares(scenario, queue).indexOf(1);
    const bytesPerSecond = rateRps * messagesTo(name, work) * (queue.bytes ?? scenario.bytes.service);
    return origins.map((share, region): Transfer => [region, home, share * bytesPerSecond]);
  });
}

const transfersOfLogs = (scenario: Scenario, flow: LoadEstimate): Transfer[] =>
  Object.entries(scenario.databases ?? {}).flatMap(([name, database]) => {
    const [primary = 0, ...replicas] = instancesOf(scenario, database).map(({ region }) => region);
    const bytesPerSecond = (flow.databases.get(name)?.writesRps ?? 0) * database.logBytes;
    return replicas.map((replica): Transfer => [primary, replica, bytesPerSecond]);
  });

/** Members of a group who are in another region than its packet grab and open it there. */
function transfersOfPackets({ regions, packets, bytes }: Scenario, { steps }: StartRates): Transfer[] {
  const callsRps = packets.group.elsewhere * (steps.grab + steps.open);
  return cross([...regions.entries()], [...regions.entries()]).flatMap(
    ([[home, { users }], [other, guests]]) => {
      if (home === other || users === 1) return [];
      const rateRps = (callsRps * users * guests.users) / (1 - users);
      return [
        [other, home, rateRps * bytes.other.up],
        [home, other, rateRps * bytes.other.down],
      ] satisfies Transfer[];
    },
  );
}
