import { incidentText } from "../../scenario/incident-text.ts";
import { activeFaults } from "../../scenario/names.ts";
import { faultTarget } from "../../scenario/parts/faults.ts";
import { campusesTakenBy, linesBetween } from "../../scenario/places/locations.ts";
import type { Fault, Scenario } from "../../scenario/scenario.ts";
import { setsHitBy } from "../../scenario/services/cells.ts";
import type { RegionIndex } from "../base/numbers.ts";
import { BlastCounts } from "../measure/blast-counts.ts";
import type { SetFault } from "../measure/set-requests.ts";
import type { SitePlan } from "../parameters/plan.ts";
import { regionsCutOff } from "../places/make-paths.ts";

/** How long after the end of a fault its effects are counted [ms]. */
const AFTERMATH_MS = 600_000;

/** A fault of the scenario, and the requests counted for it. */
export interface WatchedFault {
  /** Its index in the scenario's faults. */
  fault: number;
  kind: Fault["kind"];
  part: string;
  text: string;
  /** The name that the scenario gives the fault, or "", and `text` without it. */
  name: string;
  kindText: string;
  atMs: number;
  /** When the fault ends [ms]; absent if it never does. */
  untilMs?: number;
  /** Indices of the sets that are affected, or located in the affected part. */
  sets: readonly number[];
  /** Affected lines, and their route. */
  lines?: { ids: readonly string[]; route: string };
  /** Campuses that are lost or isolated. */
  idcs?: readonly string[];
  /** Service whose servers are affected. */
  service?: string;
  /** Names of the sets to which these servers belong, if the service is in cells. */
  cells: readonly string[];
  /** Absent unless it hits the data, the servers, a queue or the data centre of a set. */
  setFault?: SetFault;
  /** Names of all affected parts. */
  parts: ReadonlySet<string>;
  /** By region: ends of its requests. Empty for a fault that affects no set and no line, or begins after the end. */
  counts: readonly BlastCounts[];
}

/** A fault, what it breaks, and the names of the affected components. */
interface Hit extends Pick<WatchedFault, "atMs" | "parts"> {
  fault: Fault;
  scope: FaultScope;
}

/** Describes each fault, and prepares the counts of the requests that it may affect. */
export function makeIncidents(scenario: Scenario, plan: SitePlan, endMs: number): WatchedFault[] {
  const hits = activeFaults(scenario).map((fault): Hit => {
    const scope = blastRadiusOf(fault, scenario, plan);
    return { fault, scope, atMs: fault.at, parts: partsOf(scope, plan) };
  });
  return hits.map((hit) => {
    const { fault, scope, atMs, parts } = hit;
    const cells = scope.service === undefined ? [] : setsHitBy(fault, scenario);
    const incident: WatchedFault = {
      fault: scenario.faults.indexOf(fault),
      kind: fault.kind,
      part: faultTarget(fault).part,
      text: incidentText(fault, scenario),
      name: fault.name ?? "",
      kindText: incidentText({ ...fault, name: undefined }, scenario),
      atMs,
      ...scope,
      cells,
      parts,
      counts: countsOf(hit, hits, scenario, plan, endMs),
    };
    if (fault.for !== undefined) incident.untilMs = atMs + fault.for;
    const namedSets = "sets" in fault && fault.sets !== "all" ? fault.sets : cells;
    const isHit = Uint8Array.from(plan.sets, ({ index, name }) =>
      Number(scope.sets.includes(index) || namedSets.includes(name)),
    );
    if (isHit.includes(1)) incident.setFault = { fromMs: atMs, untilMs: incident.untilMs ?? endMs, isHit };
    return incident;
  });
}

/** The counts of a fault for each region. They last until `AFTERMATH_MS` after its end, or until the next fault of the same component. */
function countsOf(
  { fault, scope, parts }: Hit,
  hits: readonly Hit[],
  scenario: Scenario,
  plan: SitePlan,
  endMs: number,
): BlastCounts[] {
  const affectsSetOrLine = scope.sets.length > 0 || scope.between !== undefined;
  if (fault.at >= endMs || !affectsSetOrLine) return [];
  const lastMs = fault.for === undefined ? endMs : Math.min(endMs, fault.at + fault.for + AFTERMATH_MS);
  const countedUntilMs = (part: string) => Math.min(lastMs, nextFaultMs(hits, fault.at, part));
  const countedParts = scope.lines === undefined ? [...parts] : [scope.lines.route];
  const untilMs = Math.max(...countedParts.map(countedUntilMs));
  const isShut = plan.idcs.map(({ id }) => scope.shut === id);
  return scenario.regions.map((_, region) => {
    const isBeyondLine = scenario.regions.map((_, other) => isAcross(scope.between, region, other));
    const isRegionAffected = scope.askers?.includes(region) ?? true;
    return new BlastCounts({
      fromMs: fault.at,
      untilMs,
      districts: Uint8Array.from([...isBeyondLine, ...isShut], Number),
      setsUntilMs: Float64Array.from(plan.sets, (set) => {
        if (isBeyondLine[set.region]) return untilMs;
        return isRegionAffected && scope.sets.includes(set.index) ? countedUntilMs(set.name) : 0;
      }),
    });
  });
}

/**
 * When the next fault after afterMs affects a part [ms]; Infinity if none does. From then on, problems there count for
 * that fault.
 */
export function nextFaultMs(
  faults: readonly Pick<WatchedFault, "atMs" | "parts">[],
  afterMs: number,
  part: string,
): number {
  const next = faults.filter(({ atMs, parts }) => atMs > afterMs && parts.has(part));
  return Math.min(...next.map(({ atMs }) => atMs));
}

function partsOf({ sets, lines, idcs = [], service }: FaultScope, plan: SitePlan): ReadonlySet<string> {
  return new Set([
    ...sets.map((set) => plan.sets[set]?.name ?? ""),
    ...(lines === undefined ? [] : [...lines.ids, lines.route]),
    ...idcs,
    ...(service === undefined ? [] : [service]),
  ]);
}

interface FaultScope {
  sets: readonly number[];
  /** Two regions whose requests to each other are affected. */
  between?: readonly [number, number];
  lines?: { ids: readonly string[]; route: string };
  idcs?: readonly string[];
  service?: string;
  /** Regions whose requests are affected; default: all. */
  askers?: readonly number[];
  /** A campus that works, but that packets cannot leave. */
  shut?: string;
}

/** The blast radius of a fault. */
function blastRadiusOf(fault: Fault, scenario: Scenario, plan: SitePlan): FaultScope {
  const idcs = campusesTakenBy(fault, scenario);
  if (idcs.length > 0)
    return {
      idcs,
      sets: plan.sets.filter(({ idc }) => idcs.includes(plan.idcs[idc].id)).map(({ index }) => index),
    };
  const { to, names } = faultTarget(fault);
  const isNamed = (name: string | undefined) => names === "all" || names.some((other) => other === name);
  switch (to) {
    case "line": {
      const line = scenario.lines.find(({ id }) => isNamed(id));
      return line === undefined ? { sets: [] } : linesOut(line.between, [line.id], scenario);
    }
    case "region":
      // All requests through a carrier's entry are affected, for any set.
      if (!("between" in fault)) return { sets: [] };
      return linesOut(
        fault.between,
        linesBetween(fault.between, scenario).map(({ id }) => id),
        scenario,
      );
    case "campus": {
      const sets = plan.sets.filter(({ idc }) => isNamed(plan.idcs[idc]?.id)).map(({ index }) => index);
      if ("regions" in fault) return { sets, askers: regionsCutOff(fault, scenario), shut: fault.idc };
      return { sets, askers: [plan.idcs.find(({ id }) => isNamed(id))?.region ?? 0] };
    }
    case "set":
      return { sets: plan.sets.filter(({ name }) => isNamed(name)).map(({ index }) => index) };
    case "service":
    case "service or access":
      return {
        sets: [],
        ...(Object.hasOwn(scenario.services ?? {}, names[0] ?? "") ? { service: names[0] } : {}),
      };
    default:
      return { sets: [] };
  }
}

function linesOut(
  [a, b]: readonly [string, string],
  ids: readonly string[],
  { regions, routes }: Scenario,
): FaultScope {
  const number = (id: string) => regions.findIndex((region) => region.id === id);
  const route = routes.find(({ lines }) => lines.some((id) => ids.includes(id)))?.id ?? "";
  return { sets: [], between: [number(a), number(b)], lines: { ids, route } };
}

function isAcross(
  between: readonly [number, number] | undefined,
  region: RegionIndex,
  other: number,
): boolean {
  return between !== undefined && region !== other && between.includes(region) && between.includes(other);
}
