import { faultsOf } from "../../../answer/first/fault-words.ts";
import { partLabel } from "../../../answer/first/words.ts";
import { lasting, present } from "../../../answer/form/cells.ts";
import { isDuring, timeAfter } from "../../../answer/form/reactions.ts";
import { takesCampuses } from "../../../result/lost-places.ts";
import { msg, sumAt } from "../../../result/message.ts";
import type { Incident, Result } from "../../../result/result.ts";
import { barLanes, clippedRates, extentOf, spanOf, summed, wholeRun } from "../columns.ts";
import type { Label, Lane, StripSource } from "../strip.ts";
import { calleeOf, eventsByCallee } from "./callees.ts";
import { faultsWith, gapsOf, isNotable, type Reaction, slowestOf, startsOf, timesFact } from "./reaction.ts";
import { sizesOf } from "./scaling.ts";

const LANE_PX = 52;

/** A strip for each service of which single servers failed, or were taken out of use. */
export const serverStrips: StripSource = (result, faults) => {
  const masksOf = eventsByCallee(result, "mask");
  const isOfServers = (incident: Incident) =>
    incident.maskedSets === undefined &&
    (incident.kind === "loseServers" ||
      incident.avoidedAfterMs !== null ||
      faultsOf(result, incident).some(({ kind, servers }) => kind === "grayService" && servers));
  // The health checks of a lost region are lost with it.
  const lostRegions = faultsWith(result, faults, ({ kind }) => kind === "loseRegion");
  const lostCampuses = faultsWith(result, faults, ({ kind }) => takesCampuses(kind));
  return Object.keys(result.services ?? {}).flatMap((name) => {
    if (result.databases?.[name] !== undefined) return [];
    const masks = (masksOf.get(name) ?? []).filter(
      ({ atMs }) => !lostRegions.some((fault) => isDuring(fault, atMs)),
    );
    const reactions = [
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
    if (reactions.length + masks.length === 0) return [];
    const own = reactions.map(({ fault }) => fault);
    const spans = reactions.flatMap(({ fault, after }) => (after ? [] : spanOf(result, fault)));
    return {
      ...startsOf(
        own,
        masks.map((mask) => spanOf(result, mask)),
      ),
      kind: "failover",
      title: "Failover",
      about: msg`Servers of ${{ name: partLabel(result, name) }}`,
      lanes: [
        serversLane(result, name, reactions, masks[0]?.atMs),
        ...barLanes([{ spans, tone: "lost", texts: [["failed servers in use"]] }]),
      ],
      figure:
        slowestOf(reactions, {
          until: ["until health checks took servers out of use"],
          never: ["avoided the failed servers"],
        }) ?? timesFact(result, masks.length, "servers failed their health checks"),
      facts: [],
    };
  });
};

/** A failed server is in use until health checks take it out. */
function serversLane(result: Result, name: string, reactions: readonly Reaction[], firstMaskMs = 0): Lane {
  const parts = Object.keys(result.series.parts.services ?? {}).filter((part) => calleeOf(part) === name);
  const out = summed(result, "services", parts, "serversLeftOut");
  const windows = summed(result, "services", parts, "callsRps").map((_, w) => out[w] ?? 0);
  const sizes = sizesOf(result, name);
  const columns = clippedRates(result, windows, [{ fromMs: 0, toMs: firstMaskMs }]).map(
    ({ value, ...span }) => {
      const all = sizes.findLast(({ atMs }) => atMs <= span.fromMs)?.count ?? 0;
      return { ...span, served: Math.max(0, all - value), degraded: value };
    },
  );
  const unused = columns.filter(({ degraded }) => degraded > 0);
  return {
    heightPx: LANE_PX,
    columns,
    gaps: gapsOf(reactions),
    labels: present<Label>([
      unused.length > 0 && { ...extentOf(unused), tone: "degraded", texts: [["out of use"]] },
      { ...wholeRun(result), prefers: "start", tone: "served", texts: [["in use"]] },
    ]),
    faults: reactions.map(({ fault }) => fault),
  };
}
