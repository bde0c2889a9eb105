import { max, sum } from "d3-array";
import { type FaultGroup, incidentsOf } from "../../../findings/first-screen/fault-groups.ts";
import { partLabel } from "../../../findings/first-screen/words.ts";
import { present } from "../../../findings/form/cells.ts";
import { isDuring, removalOf } from "../../../findings/form/reactions.ts";
import { count, singularOrPlural } from "../../../findings/run/count-text.ts";
import { calleeOf } from "../../../result/component-id.ts";
import { hasTrait } from "../../../result/fault-traits.ts";
import type { Incident, Result } from "../../../result/result.ts";
import type { Span } from "../../../result/span.ts";
import { constant, msg, type SourcedNumber } from "../../../result/text/message.ts";
import { serverPeriods } from "../../server-counts.ts";
import {
  barLanes,
  clippedRates,
  extentOf,
  overlaps,
  spanOf,
  splitAt,
  summed,
  wholeRun,
  withScale,
} from "../columns.ts";
import type { Column, Gap, Label, Lane, StripSource } from "../strip.ts";
import { eventsByCallee } from "./callees.ts";
import { faultsWith, gapsOf, isNotable, type Reaction, slowestOf, startsOf, timesFact } from "./reaction.ts";

const LANE_PX = 52;

/** A strip for each service of which single servers failed, or were taken out of use. */
export const serverStrips: StripSource = (result, faults) => {
  const masksOf = eventsByCallee(result, "mask");
  // The health checks of a lost region are lost with it.
  const lostRegions = faultsWith(result, faults, (one) => hasTrait(one, "stops region"));
  return Object.keys(result.services ?? {}).flatMap((name) => {
    if (result.databases?.[name] !== undefined) return [];
    const masks = (masksOf.get(name) ?? []).filter(
      ({ atMs }) => !lostRegions.some((fault) => isDuring(fault, atMs)),
    );
    const notable = faultsWith(result, faults, (incident) => hitsServersOf(name, incident))
      .map((fault) => ({ fault, after: removalOf(result, fault, name)?.after }))
      .filter((reaction) => isNotable(result, reaction));
    if (notable.length + masks.length === 0) return [];
    const own = notable.map(({ fault }) => fault);
    // Servers that were out of rotation before their fault needed no reaction.
    const reactions = notable.filter(({ after }) => after?.value !== 0);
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
          until: ["until the failed servers were removed"],
          never: ["removed the failed servers"],
        }) ?? timesFact(masks.length, "servers failed their health checks"),
      facts: [],
    };
  });
};

const serversText = (servers: SourcedNumber) =>
  msg`${count(servers)} ${singularOrPlural(servers, ["servers"])}`;

const partsOf = ({ series }: Result, name: string): string[] =>
  Object.keys(series.parts.services ?? {}).filter((part) => calleeOf(part) === name);

/** Whether a fault hit servers that health checks could remove. A masked set has a strip of its own. */
function hitsServersOf(name: string, { kind, part, hit, removals = [], maskedSets }: Incident): boolean {
  if (hit.isInferred || maskedSets !== undefined) return false;
  if (removals.some(({ service }) => service === name)) return true;
  return part === name && (hasTrait({ kind }, "stops servers") || hit.portion?.unit === "server");
}

/** The number of servers that a fault of the service hit. Undefined for the fault of a place, whose servers a result does not count. */
function failedServers(result: Result, name: string, fault: FaultGroup): number | undefined {
  const own = incidentsOf(result, fault).filter(({ part }) => part === name);
  if (own.length === 0) return undefined;
  const periods = serverPeriods(result, name);
  const { serving = 0, failed = 0 } = periods.findLast(({ fromMs }) => fromMs <= fault.atMs) ?? {};
  return sum(own, ({ hit }) => {
    const { unit, count = 1, of = 1 } = hit.portion ?? {};
    return unit === "server" ? count : ((serving + failed) * count) / of;
  });
}

/** The number of servers that left the rotation in a gap. A window has their mean, so only the window after the gap's last has them all. */
function removedAfter({ series }: Result, columns: readonly Column[], { fromMs, toMs }: Span): number {
  const before = columns.findLast((column) => column.toMs <= fromMs)?.degraded ?? 0;
  const next = columns.filter((column) =>
    overlaps(column, { fromMs: toMs, toMs: toMs + series.partWindowMs }),
  );
  return Math.round((max(next, ({ degraded }) => degraded) ?? 0) - before);
}

/** A failed server is in use until health checks take it out. */
function serversLane(result: Result, name: string, reactions: readonly Reaction[], firstMaskMs = 0): Lane {
  const parts = partsOf(result, name);
  const out = summed(result, "services", parts, "serversLeftOut");
  const windows = summed(result, "services", parts, "callsRps").map((_, w) => out[w] ?? 0);
  const periods = serverPeriods(result, name);
  // Replaced servers are no longer left out.
  const replacing = periods.filter(({ failed }, i) => failed === 0 && periods[i - 1]?.failed);
  const columns = clippedRates(result, windows, [{ fromMs: 0, toMs: firstMaskMs }, ...replacing])
    .flatMap((level) => splitAt(level, periods))
    .map(({ value, ...span }) => {
      const { serving = 0, failed = 0 } = periods.findLast(({ fromMs }) => fromMs <= span.fromMs) ?? {};
      return { ...span, served: Math.max(0, serving + failed - value), degraded: value };
    });
  const unused = columns.filter(({ degraded }) => degraded > 0);
  const gaps = reactions.flatMap((reaction) =>
    gapsOf([reaction]).map((gap): Gap => {
      const { served = 0 } = columns.find(({ toMs }) => toMs > gap.fromMs) ?? {};
      const failed = failedServers(result, name, reaction.fault) ?? removedAfter(result, columns, gap);
      return failed > 0 ? { ...gap, between: [Math.max(0, served - failed), served] } : gap;
    }),
  );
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
