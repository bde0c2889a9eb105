/** Before release 0.60, an incident did not record its fault, what it hit, or the periods of its impact. They follow from other members. */
import { greatest, groups, least } from "d3-array";
import { z } from "zod";
import { ownerOf } from "../component-id.ts";
import { errorSeries, faultPeriods } from "../derived/fault-periods.ts";
import { actsOn, hasTrait } from "../fault-traits.ts";
import { faultKeysOf, scenarioList, textMember } from "../resolved.ts";
import { type FaultPeriod, type Incident, type Result, resultSchema } from "../result.ts";
import type { FaultHit } from "../schema/fault-hit.ts";
import { usedSteps } from "../steps.ts";
import { withoutUndefined } from "../without-undefined.ts";

const incidentSchema = resultSchema.shape.incidents.unwrap().element;

/** Unlike the strict original, this schema drops `hasSpread`. */
const oldImpact = z.object(incidentSchema.shape.harm.unwrap().shape).optional();

export const oldIncidentSchema = incidentSchema
  .partial({ hit: true, name: true })
  .extend({ harm: oldImpact, unanswered: oldImpact });

type OldIncident = z.infer<typeof oldIncidentSchema>;

export const migratedIncidents = (result: Result, all: readonly OldIncident[]): Incident[] =>
  all.map((stored) => {
    const { hit, name, ...incident } = stored;
    const fault = incident.fault ?? faultIndexOf(result, all, stored);
    const names = name === undefined ? namesIn(result, incident.text) : { name };
    const migrated = { ...incident, ...names, fault, hit: hit ?? inferredHit(result, { ...stored, fault }) };
    return withoutUndefined(hit ? migrated : { ...migrated, reroutedTo: reroutedToOf(result, migrated) });
  });

/** Incidents are in the order of their faults. */
function faultIndexOf(
  result: Result,
  all: readonly OldIncident[],
  incident: OldIncident,
): number | undefined {
  const { kind, atMs } = incident;
  const together = all.filter((other) => other.kind === kind && other.atMs === atMs);
  const indexes = scenarioList(result, "faults").flatMap((one, i) =>
    one.off !== true && one.kind === kind && one.at === atMs ? i : [],
  );
  if (indexes.length === 1) return indexes[0];
  return indexes.length === together.length ? indexes[together.indexOf(incident)] : undefined;
}

/** Reads "line cut (digger)". */
function namesIn(result: Result, text: string): Pick<Incident, "name" | "kindText"> {
  const names = scenarioList(result, "faults").map((fault) => textMember(fault, "name"));
  const name = names.find((own) => own !== "" && (text === own || text.endsWith(` (${own})`)));
  return name === undefined ? { name: "" } : { name, kindText: text.replace(` (${name})`, "") };
}

function inferredHit(result: Result, incident: OldIncident): FaultHit {
  const { kind, part, atMs, maskedSets } = incident;
  const { topology, failovers = [] } = result;
  const { sets, queue } = faultKeysOf(result, incident);
  const listed = sets === "all" ? Object.keys(result.series.parts.sets ?? {}) : sets;
  const named = (family: string, name: string) =>
    topology.nodes.flatMap((node) =>
      node.kind === family && [node.id, node.in].includes(name) ? node.id : [],
    );
  return {
    sets: maskedSets ?? (Array.isArray(listed) && !queue ? listed : named("set", ownerOf(part))),
    lines: actsOn({ kind }, "line", "region") ? named("line", part) : [],
    replicas: hasTrait({ kind }, "stops replica", "stops setDatabase") ? named("replica", part) : [],
    primaries: failovers.some((one) => one.from === part && one.atMs === atMs) ? [part] : [],
    shards: [],
    isInferred: true,
  };
}

function reroutedToOf(result: Result, { hit, atMs, avoidedAfterMs }: Incident): Incident["reroutedTo"] {
  if (avoidedAfterMs === null) return undefined;
  const switches = (result.network?.routes ?? []).flatMap(({ switches }) =>
    switches.some(({ from }) => hit.lines.includes(from)) ? switches : [],
  );
  // Stored durations are rounded.
  return least(switches, (one) => Math.abs(one.atMs - atMs - avoidedAfterMs))?.to;
}

/** The series have the errors, and the incidents the largest of their other effects. */
export function inferredFaultPeriods(result: Result): FaultPeriod[] {
  const { incidents = [], clock } = result;
  const same = groups(incidents, ({ atMs, harm: impact }) =>
    [atMs, impact?.kind, impact?.kind === "late" && impact.of].join(),
  );
  const others = same.flatMap(([, faults]): FaultPeriod[] => {
    const { atMs = 0, harm: impact } = greatest(faults, (fault) => fault.harm?.count ?? 0) ?? {};
    if (!impact?.count) return [];
    const { kind, of, count, fromMs, windowMs, counts, mostOverMs } = impact;
    if (kind !== "late" && kind !== "stale" && kind !== "slow") return [];
    const span = {
      fromMs: Math.max(atMs, clock.fromMs),
      toMs: Math.min(fromMs + counts.length * windowMs, clock.endedMs),
    };
    const places = faults.map((fault) => incidents.indexOf(fault));
    return [
      withoutUndefined({
        incidents: places,
        ...span,
        counts: [withoutUndefined({ kind, of, count, before: 0 })],
        mostOverMs,
      }),
    ];
  });
  const errors = usedSteps(result).map((step) => errorSeries(result, step));
  return [...faultPeriods(result, incidents, errors), ...others];
}
