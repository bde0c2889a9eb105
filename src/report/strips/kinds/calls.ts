import { groups, sum } from "d3-array";
import { eventAt } from "../../../answer/findings/moments/moment.ts";
import type { FaultGroup } from "../../../answer/first/fault-groups.ts";
import { faultsOf } from "../../../answer/first/fault-words.ts";
import { partLabel } from "../../../answer/first/words.ts";
import { lasting, present } from "../../../answer/form/cells.ts";
import { hits, isDuring, timeAfter } from "../../../answer/form/reactions.ts";
import { withFacts } from "../../../result/event-facts.ts";
import { takesCampuses } from "../../../result/lost-places.ts";
import { msg, sumAt } from "../../../result/message.ts";
import type { Incident, Result } from "../../../result/result.ts";
import { mergedSpans, type Span } from "../../../result/span.ts";
import { barLanes, combined, extentOf, levelsOf, overlaps, spanOf, summed, wholeRun } from "../columns.ts";
import type { Label, Lane, StripSource } from "../strip.ts";
import { faultsWith, isNotable, slowestOf, startsOf, timesFact } from "./reaction.ts";

const LANE_PX = 44;
/** A smaller share of failed calls is too thin for a label. */
const FAILED_MIN = 0.02;

/** The service or partner of "shop > cards:eu", "shop > cards/2" or "cards:eu". */
export const calleeOf = (part: string): string => part.split(" > ").at(-1)?.split(/[:/]/)[0] ?? part;

/** The events of a kind by service or partner, each with its time as a figure. */
function eventsByCallee(result: Result, kind: "mask" | "breaker") {
  const events = result.timeline.flatMap((event, place) =>
    event.kind === kind ? { ...withFacts(event), at: eventAt(result, place) } : [],
  );
  return new Map(groups(events, ({ part }) => calleeOf(part)));
}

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
    const spans = outOfUse(
      result,
      name,
      masks.map((mask) => spanOf(result, mask)),
    );
    return {
      ...startsOf(
        own,
        masks.map((mask) => spanOf(result, mask)),
      ),
      kind: "failover",
      title: "Failover",
      about: msg`Calls a second to the servers of ${{ name: partLabel(result, name) }}`,
      lanes: [
        callsLane(result, name, own),
        ...barLanes([{ spans, tone: "degraded", texts: [["servers out of use"]] }]),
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

/** Servers that fail their checks still get requests if too many of them do. */
function outOfUse(result: Result, name: string, failing: readonly Span[]): Span[] {
  const parts = Object.keys(result.series.parts.services ?? {}).filter((part) => calleeOf(part) === name);
  const windows = mergedSpans(
    levelsOf(result, summed(result, "services", parts, "serversLeftOut")).filter(({ value }) => value > 0),
  );
  return windows.flatMap((a) =>
    failing
      .filter((b) => overlaps(a, b))
      .map((b) => ({ fromMs: Math.max(a.fromMs, b.fromMs), toMs: Math.min(a.toMs, b.toMs) })),
  );
}

/** A strip for each part whose circuit breaker opened, and for each failed partner that services call. */
export const breakerStrips: StripSource = (result, faults) => {
  const eventsOf = eventsByCallee(result, "breaker");
  const partners = Object.keys(result.partners ?? {}).filter((name) => callsTo(result, name).length > 0);
  return [...new Set([...eventsOf.keys(), ...partners])].flatMap((name) => {
    const events = eventsOf.get(name) ?? [];
    const spans = mergedSpans(
      groups(events, ({ part, observer }) => `${part} ${observer}`).flatMap(([, some]) =>
        some.flatMap(({ atMs, openedBy }, i) =>
          openedBy === undefined ? [] : spanOf(result, { atMs, untilMs: some[i + 1]?.atMs }),
        ),
      ),
    );
    const reactions = faults
      .filter(
        (fault) =>
          hits(result, fault, name) &&
          !spans.some(({ fromMs, toMs }) => fromMs < fault.atMs && fault.atMs < toMs),
      )
      .map((fault) => {
        const opening = events.find(({ atMs, openedBy }) => openedBy !== undefined && isDuring(fault, atMs));
        return { fault, after: opening && timeAfter(fault, opening.at) };
      })
      .filter((reaction) => isNotable(result, reaction));
    if (reactions.length + spans.length === 0) return [];
    const own = reactions.map(({ fault }) => fault);
    return {
      ...startsOf(own, spans),
      kind: "breaker",
      title: "Circuit breaker",
      about: msg`Calls to ${{ name: partLabel(result, name) }}`,
      lanes: [
        callsLane(result, name, own),
        ...barLanes([{ spans, tone: "degraded", texts: [["breaker open"], ["open"]] }]),
      ],
      figure:
        slowestOf(reactions, {
          until: ["until a circuit breaker opened"],
          never: ["stopped the calls during the fault"],
        }) ?? timesFact(result, spans.length, "open"),
      facts: [],
    };
  });
};

const callsTo = ({ series }: Result, name: string) =>
  Object.entries(series.parts.calls ?? {}).flatMap(([part, { callsRps, failShare = [] }]) =>
    callsRps !== undefined && calleeOf(part) === name ? { callsRps, failShare } : [],
  );

/** Successful and failed calls. Calls to sets have no such series, so their lane only marks the faults. */
function callsLane(result: Result, name: string, faults: readonly FaultGroup[]): Lane {
  const calls = callsTo(result, name);
  const failed = combined(
    calls.map(({ callsRps, failShare }) => callsRps.map((rate, w) => (rate ?? 0) * (failShare[w] ?? 0))),
    sum,
  );
  const columns = levelsOf(
    result,
    combined(
      calls.map(({ callsRps }) => callsRps),
      sum,
    ),
  ).map(({ value, ...span }, w) => {
    const lost = failed[w] ?? 0;
    return { ...span, served: value - lost, lost };
  });
  const bad = columns.filter(({ served, lost }) => lost > FAILED_MIN * served);
  return {
    heightPx: calls.length === 0 ? 0 : LANE_PX,
    columns,
    labels: present<Label>([
      bad.length > 0 && { ...extentOf(bad), tone: "lost", texts: [["failed"]] },
      columns.some(({ served }) => served > 0) && {
        ...wholeRun(result),
        prefers: "start",
        tone: "served",
        texts: [["succeeded"]],
      },
    ]),
    faults,
  };
}
