import { greatest } from "d3-array";
import { percentText } from "../../../result/number-text.ts";
import { withWrittenServices } from "../../../result/service-key.ts";
import { listText } from "../../../result/text/listed.ts";
import type { ScenarioSource } from "../../load.ts";
import { isActiveFault } from "../../names.ts";
import { isBuiltIn, queuesByName } from "../../parts/queues.ts";
import { customTraffic } from "../../parts/traffic.ts";
import { confinedServices } from "../../places/confined-services.ts";
import {
  campusesOfQueue,
  campusesOfReplicas,
  campusesOfSets,
  regionOfCampus,
} from "../../places/locations.ts";
import { isCalledFromAfar, namedCampuses, serversPerShard } from "../../places/service-places.ts";
import { furtherRounds, roundBytes } from "../../places/tcp.ts";
import type { Scenario } from "../../scenario.ts";
import { isInCells } from "../../services/shards.ts";
import type { ServiceSpec } from "../../services/work.ts";
import { childOf, isWritten } from "../../text/located.ts";
import { NO_LIMIT, size } from "../../units/unit.ts";
import { type LinkInUse, linksInUse, slowsLog } from "../tested/links.ts";
import type { PartsInUse } from "../tested/parts-in-use.ts";
import { crossingsInUse, partsInUse } from "../tested/parts-in-use.ts";
import { assumedRemoteData, evacuatedRegion } from "../tested/remote-data.ts";
import type { KindOfNote } from "./kind-of-note.ts";

/** Notes on what a file leaves open about places and paths, by kind. */
export function notesOnPlaces(scenario: Scenario, source?: ScenarioSource): KindOfNote[] {
  const use = partsInUse(scenario);
  const writes = (section: string, key: string) => {
    const node = childOf(childOf(source?.tree, section), key);
    return node !== undefined && isWritten(node);
  };
  return [
    onSingleServers(scenario),
    onQueues(use),
    onWrapping(scenario),
    onMovedUsers(use),
    onMovedSets(use),
    onIdleBytes(scenario),
    onIdleMessageBytes(use),
    onCongestionControl(scenario),
    writes("network", "campusDelay") ? onRouting(scenario) : [],
    writes("bytes", "service") ? [] : onBytes(use),
  ];
}

/** The faults that strike one of several campuses of a region. */
const faultsOfCampuses = (scenario: Scenario) =>
  scenario.faults.flatMap((fault, place) => {
    if (!("idc" in fault) || !isActiveFault(fault)) return [];
    const region = regionOfCampus(scenario, fault.idc);
    const campuses = scenario.regions[region]?.campuses ?? [];
    return campuses.length < 2 ? [] : [{ place, region, campuses }];
  });

/** Servers go to the campuses in turn, so a service with few of them survives the loss of some campuses only. */
function onSingleServers(scenario: Scenario): string[] {
  return faultsOfCampuses(scenario).flatMap(({ place, region, campuses }) => {
    const single = Object.entries(withWrittenServices(scenario).services ?? {}).flatMap(([name, service]) =>
      service.scaling === undefined &&
      !isInCells(service) &&
      namedCampuses(scenario, region, service).length === 0 &&
      serversPerShard(scenario, region, service).every((servers) => servers === 1)
        ? [name]
        : [],
    );
    return single.length === 0
      ? []
      : [
          `faults.${place}.idc: only one data centre has the server of ${listText(single)}, so the result depends on which data centre goes down. Try each: ${campuses.join(", ")}`,
        ];
  });
}

function onQueues({ scenario, queues }: PartsInUse): string[] {
  const struck = faultsOfCampuses(scenario);
  return [...queuesByName(scenario.queues)].flatMap(([name, queue]) => {
    if (!queues.has(name) || isBuiltIn(name, queue) || queue.in !== undefined) return [];
    const all = campusesOfQueue(scenario, queue);
    return struck.slice(0, 1).flatMap(({ campuses }) => {
      const here = campuses.filter((campus) => all.includes(campus));
      return here.length === 1
        ? [
            `queues.${name}.in: all brokers and consumers of this queue run in data centre ${here[0]}, with their set. If yours are spread over data centres, set in: [${campuses.join(", ")}]`,
          ]
        : [];
    });
  });
}

/** Places of replicas are distances, which wrap around. */
function onWrapping(scenario: Scenario): string[] {
  const { placement = [], regions = [] } = scenario.sets.storage;
  const homes = scenario.regions.filter(({ orders }) => orders === undefined);
  return [...new Set(campusesOfSets(scenario))].flatMap((home) =>
    campusesOfReplicas(scenario, home).flatMap((campus, replica) => {
      const { id = "", campuses = [] } = scenario.regions[regionOfCampus(scenario, campus)] ?? {};
      const effect = `wraps around, so replica ${replica} of the sets in ${home} runs in ${campus}`;
      if ((regions[replica] ?? 0) >= homes.length)
        return [
          `sets.storage.regions.${replica}: ${regions[replica]} ${effect}. Regions with sets: ${homes.map((region) => region.id).join(", ")}`,
        ];
      return (placement[replica] ?? 0) >= campuses.length
        ? [
            `sets.storage.placement.${replica}: ${placement[replica]} ${effect}. Data centres of ${id}: ${campuses.join(", ")}`,
          ]
        : [];
    }),
  );
}

function onMovedUsers(use: PartsInUse): string[] {
  const { scenario, reads, writes, hasPackets } = use;
  const { sets, requests = {}, traffic } = scenario;
  const lost = evacuatedRegion(scenario);
  if (lost === undefined) return [];
  if (hasPackets || Object.keys(requests).some((name) => customTraffic(traffic, name)?.closed !== undefined))
    return [
      `access.elsewhere: only requests that the scenario defines with a rate move to another region. Closed clients, and users who shake or send packets, stay in ${lost.id}`,
    ];
  if (!reads && !writes) return [];
  const [assumed] = assumedRemoteData(use);
  if (assumed !== undefined)
    return [`${assumed.key}: this assumes that ${assumed.text}. ${assumed.advice.replace(/\.$/, "")}`];
  return sets.elsewhere === NO_LIMIT
    ? [
        `sets.elsewhere: the users of ${lost.id} move, but without this key no other data centre serves their sets`,
      ]
    : [];
}

/** `sets.elsewhere` moves only a set's database. Its services survive a data centre only with servers in another one. */
function onMovedSets({ scenario, called }: PartsInUse): string[] {
  if (scenario.sets.elsewhere === NO_LIMIT) return [];
  return confinedServices(scenario, called).flatMap(({ name, override }) => {
    const remedy =
      override !== undefined
        ? `To spread each set's servers, set ${override}`
        : "To spread them, their region needs a second data centre";
    return [
      `sets.elsewhere: this moves a set's database, but not its servers of ${name}, so the set stays down with their data centre. ${remedy}`,
    ];
  });
}

function onRouting({ services = {}, regions }: Scenario): string[] {
  const names = Object.keys(services);
  if (
    regions.every(({ campuses }) => campuses.length === 1) ||
    Object.values(services).some(({ routing }) => routing !== undefined)
  )
    return [];
  return names
    .slice(-1)
    .map(
      (name) =>
        `network.campusDelay: this delay does not apply to calls of services, unless the called service has \`routing\`, as in services.${name}.routing=anyZone`,
    );
}

/** The size of a request is not that of the calls and queries that it causes. */
function onBytes(use: PartsInUse): string[] {
  const { requests = {}, services = {}, bytes } = use.scenario;
  const crossesLine = (request: string) =>
    crossingsInUse(partsInUse(use.scenario, [request])).calls.length > 0;
  const name = use.firstRequests.find(
    (request) => requests[request]?.bytes !== undefined && crossesLine(request),
  );
  const isGiven = Object.values(services).some(({ calls }) =>
    Object.values(calls).some((terms) => terms?.bytes !== undefined),
  );
  return name === undefined || isGiven
    ? []
    : [
        `requests.${name}.bytes: lines between regions carry ${size.print(bytes.service)} for each read, write or call between services, not this size. Set bytes.service, or services.NAME.calls.NAME.bytes`,
      ];
}

function onIdleBytes(scenario: Scenario): string[] {
  const { services = {} } = scenario;
  const isAfar = (service?: ServiceSpec) => service !== undefined && isCalledFromAfar(scenario, service);
  return Object.entries(services).flatMap(([name, { calls }]) =>
    Object.entries(calls).flatMap(([to, terms]) =>
      terms?.bytes === undefined || isAfar(services[to]) || Object.hasOwn(scenario.databases ?? {}, to)
        ? []
        : [
            `services.${name}.calls.${to}.bytes: has no effect, because these calls cross no line between regions`,
          ],
    ),
  );
}

function onIdleMessageBytes(use: PartsInUse): string[] {
  return [...queuesByName(use.scenario.queues)].flatMap(([name, { bytes }]) =>
    bytes === undefined || crossingsInUse({ ...use, queues: new Set([name]) }).messages.length > 0
      ? []
      : [`queues.${name}.bytes: has no effect, because these messages cross no line between regions`],
  );
}

/** How much a large message or a log slows down under loss depends on the sender's congestion control. */
function onCongestionControl(scenario: Scenario): string[] {
  if (scenario.network.resend !== "tcp") return [];
  const links = linksInUse(scenario);
  const largest = ({ bytes, messageBytes }: LinkInUse) => Math.max(bytes, messageBytes);
  const roundsOf = (link: LinkInUse) => (link.loss < 1 ? furtherRounds(largest(link), link.loss) : 0);
  const note = ({ name, loss }: LinkInUse, effect: string) => [
    `network.resend: while ${name} loses ${percentText(loss)} of its packets, ${effect}. This assumes CUBIC, the default of Linux. BBR is far quicker`,
  ];
  const ofMessage = greatest(links, roundsOf);
  if (ofMessage !== undefined && roundsOf(ofMessage) > 0)
    return note(
      ofMessage,
      `${size.print(largest(ofMessage))} take at least ${1 + roundsOf(ofMessage)} round trips`,
    );
  const ofLog = greatest(
    links.filter((link) => slowsLog(scenario, link)),
    ({ loss }) => loss,
  );
  if (ofLog === undefined) return [];
  const bytes = Number(roundBytes(ofLog.loss).toPrecision(2));
  return note(ofLog, `a database's log sends at most ${size.print(bytes)} in a round trip`);
}
