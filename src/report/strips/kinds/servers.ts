import type { FaultGroup } from "../../../findings/first-screen/fault-groups.ts";
import { faultsOf } from "../../../findings/first-screen/fault-words.ts";
import { partLabel } from "../../../findings/first-screen/words.ts";
import { lasting, present } from "../../../findings/form/cells.ts";
import { incidentsOf, isDuring, timeAfter } from "../../../findings/form/reactions.ts";
import { count, inNumber } from "../../../findings/run/count-text.ts";
import { calleeOf, placeIn } from "../../../result/component-id.ts";
import { hasTrait, takesCampuses } from "../../../result/fault-traits.ts";
import type { Incident, Result } from "../../../result/result.ts";
import { constant, msg, type SourcedNumber, sumAt } from "../../../result/text/message.ts";
import { serverCounts } from "../../server-counts.ts";
import {
  barLanes,
  clippedRates,
  extentOf,
  levelsOf,
  spanOf,
  summed,
  wholeRun,
  withScale,
} from "../columns.ts";
import type { Label, Lane, StripSource } from "../strip.ts";
import { eventsByCallee } from "./callees.ts";
import { faultsWith, gapsOf, isNotable, type Reaction, slowestOf, startsOf, timesFact } from "./reaction.ts";

const LANE_PX = 52;

/** A strip for each service of which single servers failed, or were taken out of use. */
export const serverStrips: StripSource = (result, faults) => {
  const masksOf = eventsByCallee(result, "mask");
  const isOfServers = (incident: Incident) =>
    incident.maskedSets === undefined &&
    (hasTrait(incident, "stops servers") ||
      incident.avoidedAfterMs !== null ||
      faultsOf(result, incident).some(
        ({ kind, servers }) => hasTrait({ kind }, "degrades servers") && servers,
      ));
  // The health checks of a lost region are lost with it.
  const lostRegions = faultsWith(result, faults, (one) => hasTrait(one, "stops region"));
  const lostCampuses = faultsWith(result, faults, ({ kind }) => takesCampuses(kind));
  return Object.keys(result.services ?? {}).flatMap((name) => {
    if (result.databases?.[name] !== undefined) return [];
    const masks = (masksOf.get(name) ?? []).filter(
      ({ atMs }) => !lostRegions.some((fault) => isDuring(fault, atMs)),
    );
    const notable = [
      ...faultsWith(result, faults, (one) => one.part === name && isOfServers(one)).map((fault) => {
        const place = fault.places.find(
          (at) => result.incidents?.[at]?.part === name && result.incidents[at].avoidedAfterMs !== null,
        );
        return {
          fault,
          after:
            place === undefined ? undefined : lasting(sumAt(result, "incidents", place, "avoidedAfterMs"), 2),
        };
      }),
      ...lostCampuses.flatMap((fault) => {
        const mask = masks.find(({ atMs }) => isDuring(fault, atMs));
        return mask === undefined ? [] : { fault, after: timeAfter(fault, mask.at) };
      }),
    ].filter((reaction) => isNotable(result, reaction));
    if (notable.length + masks.length === 0) return [];
    const own = notable.map(({ fault }) => fault);
    // Only the first server that is taken out has an event. The time for further servers is unknown.
    const reactions = notable.filter(({ fault, after }) => after || !endsOutOfUse(result, name, fault));
    const spans = reactions.flatMap(({ fault, after }) => (after ? [] : spanOf(result, fault)));
    return {
      ...startsOf(
        own,
        masks.map((mask) => spanOf(result, mask)),
      ),
      kind: "failover",
      title: "Health checks",
      about: msg`Servers of ${{ name: partLabel(result, name) }}`,
      lanes: [
        withScale({ ...serversLane(result, name, reactions, masks[0]?.atMs), faults: own }, ({ value }) =>
          serversText(constant(Math.round(value))),
        ),
        ...barLanes([{ spans, tone: "lost", texts: [["failed servers in use"]] }]),
      ],
      figure:
        slowestOf(reactions, {
          until: ["until health checks removed the servers"],
          never: ["removed the failed servers"],
        }) ?? timesFact(masks.length, "servers failed their health checks"),
      facts: [],
    };
  });
};

const serversText = (servers: SourcedNumber) => msg`${count(servers)} ${inNumber(servers, ["servers"])}`;

const partsOf = ({ series }: Result, name: string): string[] =>
  Object.keys(series.parts.services ?? {}).filter((part) => calleeOf(part) === name);

/** Whether as many servers as a fault hit were out of use in its last whole window. */
function endsOutOfUse(result: Result, name: string, fault: FaultGroup): boolean {
  const parts = partsOf(result, name);
  const regions = new Set(parts.map(placeIn)).size;
  const { value: out = 0 } =
    levelsOf(result, summed(result, "services", parts, "serversLeftOut")).findLast(({ toMs }) =>
      isDuring(fault, toMs),
    ) ?? {};
  return (
    incidentsOf(result, fault)
      .flatMap((incident) => (incident.part === name ? faultsOf(result, incident) : []))
      .every(
        ({ servers = Infinity, region }) => Math.round(out) >= Number(servers) * (region ? 1 : regions),
      ) && out > 0
  );
}

/** A failed server is in use until health checks take it out. */
function serversLane(result: Result, name: string, reactions: readonly Reaction[], firstMaskMs = 0): Lane {
  const parts = partsOf(result, name);
  const out = summed(result, "services", parts, "serversLeftOut");
  const windows = summed(result, "services", parts, "callsRps").map((_, w) => out[w] ?? 0);
  const sizes = serverCounts(result, name);
  const columns = clippedRates(result, windows, [{ fromMs: 0, toMs: firstMaskMs }]).map(
    ({ value, ...span }) => {
      const all = sizes.findLast(({ atMs }) => atMs <= span.fromMs)?.count ?? 0;
      return { ...span, served: Math.max(0, all - value), degraded: value };
    },
  );
  const unused = columns.filter(({ degraded }) => degraded > 0);
  const gaps = gapsOf(reactions);
  return {
    heightPx: LANE_PX,
    columns,
    gaps,
    labels: present<Label>([
      gaps[0] && {
        ...gaps[0],
        prefers: "start",
        tone: "lost",
        texts: [["failed servers still get calls"], ["not yet removed"]],
      },
      unused.length > 0 && { ...extentOf(unused), tone: "degraded", texts: [["removed"]] },
      { ...wholeRun(result), prefers: "start", tone: "served", texts: [["in use"]] },
    ]),
  };
}
