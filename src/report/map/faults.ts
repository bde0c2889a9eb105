import { faultGroupsOf } from "../../findings/first-screen/fault-groups.ts";
import { faultyServersText, hasUnknownServers } from "../../findings/first-screen/fault-words.ts";
import { callId, mapId } from "../../result/component-id.ts";
import { endMsOf } from "../../result/derived/end-of-fault.ts";
import { type FaultKind, hasTrait, isFaultKind } from "../../result/fault-traits.ts";
import { faultKeysOf, scenarioList, scenarioValue, textMember } from "../../result/resolved.ts";
import type { Incident, Result } from "../../result/result.ts";
import type { Condition } from "./condition.ts";
import { BUILT_IN_DATABASE } from "./parts.ts";
import { namesIn, placeOf } from "./places.ts";

type Target = Pick<Condition, "id"> & Partial<Condition>;

/** Some kinds of faults look special, or need fewer words because the map shows the part. */
const STYLES: Readonly<Record<FaultKind, Partial<Condition>>> = {
  cutLine: { kind: "down", text: "cut" },
  partitionRegions: { kind: "down" },
  loseEntry: { kind: "down", text: "down" },
  congestCarrier: { text: "congested" },
  loseIdc: { kind: "down", text: "down" },
  loseRegion: { kind: "down" },
  isolateCampus: { text: "isolated" },
  cutOffCampus: { text: "cut off" },
  crashReplica: { text: "replica down" },
  slowDatabase: { text: "slow database" },
  slowReplicas: { kind: "lag", text: "slow replicas" },
  flapLine: {},
  degradeLine: {},
  degradeCalls: {},
  cutCampuses: {},
  setDatabaseDown: {},
  graySet: {},
  partitionReplicas: {},
  loseCache: {},
  loseServers: {},
  restartServers: {},
  grayService: {},
  lockTable: {},
  loseCallCache: {},
  grayPartner: {},
  stopConsumers: {},
  loseBroker: {},
  loseMessages: {},
  duplicateMessages: {},
};

/** The faults of a run, on each part that they hit. */
export function faultConditions(result: Result): Condition[] {
  const { incidents, timeline } = result;
  if (incidents === undefined)
    return timeline.flatMap(({ kind, part, atMs, untilMs, text }) =>
      kind === "fault"
        ? part.split(", ").map((id) => ({ id, kind, text, fromMs: atMs, toMs: untilMs ?? Infinity }))
        : [],
    );
  const groups = faultGroupsOf(result);
  const ofFaults = incidents.flatMap((incident, place) => {
    const text = incident.kindText ?? incident.text;
    const condition: Omit<Condition, "id"> = {
      kind: "fault",
      text: faultyServersText(result, incident) ?? text,
      number: groups.findIndex(({ places }) => places.includes(place)) + 1 || undefined,
      fromMs: incident.atMs,
      toMs: endMsOf(result, incident) ?? Infinity,
      ...(isFaultKind(incident.kind) && STYLES[incident.kind]),
    };
    return targetsOf(result, incident, text).map((target) => ({ ...condition, ...target }));
  });
  return [...ofFaults, ...queuesWithoutBroker(result)];
}

/** A queue is down while no broker serves it, which may take several faults. */
const queuesWithoutBroker = ({ books = {} }: Result): Condition[] =>
  Object.entries(books).flatMap(([name, { brokers }]) =>
    (brokers?.outages ?? []).map(
      (span): Condition => ({
        id: mapId("queues", name),
        kind: "down",
        text: "no broker available",
        ...span,
      }),
    ),
  );

/** The id of the service, database or partner with a name. */
export const calledId = (result: Result, name: string): string =>
  mapId(["databases", "partners"].find((family) => scenarioValue(result, family, name)) ?? "services", name);

export const setNames = ({ topology }: Result): string[] =>
  topology.nodes.filter(({ kind }) => kind === "set").map(({ id }) => id);

export const regionOfSet = (result: Result, set: string): string =>
  placeOf(result, "idc", placeOf(result, "set", set));

export const linesBetween = (result: Result, ends: readonly string[]): string[] =>
  scenarioList(result, "lines")
    .filter(({ between }) => ends.every((end) => namesIn(between).includes(end)))
    .map(({ id }) => mapId("lines", String(id)));

/** The ids on the map of the parts that a fault names. */
function targetsOf(result: Result, incident: Incident, text: string): Target[] {
  const fault = faultKeysOf(result, incident);
  if (fault.kind === undefined) return incident.part.split(", ").map((id) => ({ id }));
  const { sets, lines } = incident.hit;
  const { idc, carrier, queue, partner, service, from, to, between } = fault;
  const region = textMember(fault, "region") || undefined;
  if (lines.length > 0) return lines.map((line) => ({ id: mapId("lines", line) }));
  if (idc) return [{ id: mapId("campuses", String(idc)), region: placeOf(result, "idc", String(idc)) }];
  if (carrier) return [{ id: mapId("carriers", String(region), String(carrier)) }];
  if (queue) return [{ id: mapId("queues", String(queue)) }];
  if (partner) return [{ id: mapId("partners", String(partner)) }];
  if (service)
    return [{ id: calledId(result, String(service)), region, ...onShards(result, incident, text) }];
  if (to)
    return [
      {
        id: callId(from === "access" ? from : mapId("services", String(from)), calledId(result, String(to))),
        region,
      },
    ];
  if (hasTrait(fault, "partitions dataCentre"))
    return namesIn(between).map((campus) => ({ id: mapId("campuses", campus) }));
  if (region) return [{ id: mapId("regions", region) }];
  return sets.flatMap((name) => [
    { id: mapId("sets", name) },
    { id: BUILT_IN_DATABASE, region: regionOfSet(result, name), members: [name] },
  ]);
}

/** How the fault of a service looks on its instances or sets. */
function onShards(result: Result, incident: Incident, text: string): Partial<Condition> {
  if (hasUnknownServers(result, incident)) return { members: [], shards: [incident.part] };
  if (incident.hit.isInferred) return {};
  const { sets, portion } = incident.hit;
  const shards = incident.hit.shards.map(({ part }) => part);
  const instances = incident.hit.shards.flatMap(({ instance }) => instance ?? []);
  const isLoss = hasTrait(incident, "stops servers");
  if (instances.length > 0)
    return { shards, members: instances, ...(isLoss ? { kind: "down", text: "down" } : { text }) };
  const isAll = portion === undefined && incident.hit.shards.some(({ isWhole }) => isWhole);
  if (sets.length === 0) return { shards, ...(isLoss && isAll && { kind: "down" }) };
  const inSets = `fault in ${sets.length} ${sets.length === 1 ? "set" : "sets"}`;
  return { shards, members: sets, memberText: isLoss ? "servers down" : text, text: inSets };
}
