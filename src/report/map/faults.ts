import { group } from "d3-array";
import { faultGroupsOf } from "../../findings/first-screen/fault-groups.ts";
import { faultyServersText } from "../../findings/first-screen/fault-words.ts";
import { callId, mapId, segmentsOf, splitCall } from "../../result/component-id.ts";
import { endMsOf } from "../../result/derived/end-of-fault.ts";
import { type FaultKind, hasTrait, isFaultKind } from "../../result/fault-traits.ts";
import { faultKindText } from "../../result/json/older-members.ts";
import { type JsonRecord, scenarioList, scenarioValue, textMember } from "../../result/resolved.ts";
import type { Incident, Result } from "../../result/result.ts";
import type { Condition } from "./condition.ts";
import { instanceNames } from "./diagram.ts";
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
  const unmatched = scenarioList(result, "faults").filter(({ off }) => off !== true);
  const ofFaults = incidents.flatMap((incident, place) => {
    const found = unmatched.findIndex((fault) => describes(fault, incident));
    const [fault] = found < 0 ? [] : unmatched.splice(found, 1);
    const text = faultKindText(result, incident);
    const condition: Omit<Condition, "id"> = {
      kind: "fault",
      text: faultyServersText(result, incident) ?? text,
      number: groups.findIndex(({ places }) => places.includes(place)) + 1 || undefined,
      fromMs: incident.atMs,
      toMs: endMsOf(result, incident) ?? Infinity,
      ...(isFaultKind(incident.kind) && STYLES[incident.kind]),
    };
    const targets = fault ? targetsOf(result, fault, text) : incident.part.split(", ").map((id) => ({ id }));
    return targets.map((target) => ({ ...condition, ...target }));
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

/** Incidents are in the order of the scenario's faults, but a fault without any effect has none. */
function describes(
  { kind, at, service, partner, line, set, carrier, to }: JsonRecord,
  incident: Incident,
): boolean {
  const name = service ?? partner ?? line ?? set ?? carrier ?? to;
  const isOfPart = name === undefined || splitCall(incident.part).flatMap(segmentsOf).includes(String(name));
  return kind === incident.kind && at === incident.atMs && isOfPart;
}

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

function targetsOf(result: Result, fault: JsonRecord, text: string): Target[] {
  const { line, idc, carrier, queue, partner, service, from, to, set, sets, between } = fault;
  const region = textMember(fault, "region") || undefined;
  if (line) return [{ id: mapId("lines", String(line)) }];
  if (idc) return [{ id: mapId("campuses", String(idc)), region: placeOf(result, "idc", String(idc)) }];
  if (carrier) return [{ id: mapId("carriers", String(region), String(carrier)) }];
  if (queue) return [{ id: mapId("queues", String(queue)) }];
  if (partner) return [{ id: mapId("partners", String(partner)) }];
  if (service) return [{ id: calledId(result, String(service)), ...serversHit(result, fault, text) }];
  if (to)
    return [
      {
        id: callId(from === "access" ? from : mapId("services", String(from)), calledId(result, String(to))),
        region,
      },
    ];
  if (hasTrait(fault, "partitions dataCentre"))
    return namesIn(between).map((campus) => ({ id: mapId("campuses", campus) }));
  if (between) return linesBetween(result, namesIn(between)).map((id) => ({ id }));
  if (region) return [{ id: mapId("regions", region) }];
  return (sets === "all" ? setNames(result) : namesIn(sets ?? [set])).flatMap((name) => [
    { id: mapId("sets", name) },
    { id: BUILT_IN_DATABASE, region: regionOfSet(result, name), members: [name] },
  ]);
}

/** The instances, cells or region that a fault of a service hits. Unless it names one, it counts from the first. */
function serversHit(result: Result, fault: JsonRecord, text: string): Partial<Condition> {
  const name = textMember(fault, "service");
  const region = textMember(fault, "region") || undefined;
  const cell = textMember(fault, "cell");
  const shards = fault.shard === undefined ? Number(fault.shards ?? Infinity) : 1;
  const servers = Number(fault.servers ?? Infinity);
  const isLoss = hasTrait(fault, "stops servers");
  if (scenarioValue(result, "databases", name) !== undefined) {
    const first = result.topology.nodes.find(({ kind }) => kind === "idc")?.id;
    const campuses = namesIn([
      scenarioValue(result, "databases", name, "primary") ?? first,
      ...scenarioList(result, "databases", name, "replicas").map((replica) => replica.in),
    ]);
    const isHit = (campus = "") =>
      (fault.in ?? campus) === campus && (region === undefined || placeOf(result, "idc", campus) === region);
    const members = instanceNames(campuses)
      .filter((_, i) => isHit(campuses[i]) && (fault.replica ?? i) === i)
      .slice(0, Math.min(shards, servers));
    return isLoss ? { members, kind: "down", text: "down" } : { members, text };
  }
  if (scenarioValue(result, "services", name, "shards") !== "sets")
    return { region, ...(isLoss && Math.min(shards, servers) === Infinity && { kind: "down" }) };
  // Servers are taken from the cells in turn.
  const byRegion = group(setNames(result), (set) => regionOfSet(result, set));
  const members = cell
    ? [cell]
    : [...byRegion.values()].flatMap((sets) => sets.slice(0, Math.min(shards, servers)));
  const memberText = isLoss ? "servers down" : text;
  const count = members.filter((set) => region === undefined || regionOfSet(result, set) === region).length;
  return { region, members, memberText, text: `fault in ${count} ${count === 1 ? "set" : "sets"}` };
}
