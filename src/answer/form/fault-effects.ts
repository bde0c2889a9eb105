import { greatest } from "d3-array";
import { withFacts } from "../../result/event-facts.ts";
import {
  constant,
  type FormattedNumber,
  maxAt,
  minus,
  msg,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withTimeText,
} from "../../result/message.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Incident, Result } from "../../result/result.ts";
import { harmAtTimeOf, harmText, othersText } from "../findings/harm-at-time.ts";
import { eventAt } from "../findings/moments/moment.ts";
import type { FaultGroup } from "../first/fault-groups.ts";
import { failoverText } from "../first/reactions.ts";
import { countIn, lasting } from "./cells.ts";

/** What the system did about a fault, or what the fault did to it. */
interface Effect {
  readonly event: "route" | "masking" | "health" | "failover" | "replicaLag" | "queueLag" | "users";
  readonly text: Sentence;
}

/** Reads effects from the result's events and series. */
type Source = (result: Result, fault: FaultGroup) => Effect[];

const SOURCES: readonly Source[] = [routes, maskedSets, healthChecks, failovers, replicaLag, queueLag, users];

export const effectsOf: Source = (result, fault) => SOURCES.flatMap((source) => source(result, fault));

const incidentsOf = ({ incidents = [] }: Result, { places }: FaultGroup): Incident[] =>
  places.flatMap((place) => incidents[place] ?? []);

/** Whether a part is another one, or lies within it: a replica within its set, a set within its data centre. */
function isPartOf({ topology }: Result, part: string, whole: string): boolean {
  // A set, because ids of different kinds may be equal: a line may have the name of its route.
  const places = new Set([part]);
  for (const place of places) places.add(topology.nodes.find(({ id }) => id === place)?.in || place);
  return places.has(whole);
}

const hits = (result: Result, fault: FaultGroup, part: string): boolean =>
  incidentsOf(result, fault).some(
    (one) =>
      one.maskedSets?.includes(part) || isPartOf(result, part, one.part) || isPartOf(result, one.part, part),
  );

const isDuring = ({ atMs, untilMs }: FaultGroup, ms: number): boolean => atMs <= ms && ms <= (untilMs ?? ms);

const after = ({ atMs }: FaultGroup, at: SourcedNumber): FormattedNumber =>
  lasting(minus(at, constant(atMs)), 2);

/** Each end of a route switches by itself, and the detour works once the last one has. */
function routes(result: Result, fault: FaultGroup): Effect[] {
  const switches = (result.network?.routes ?? []).flatMap(({ switches }, route) => {
    const place = switches.findIndex(({ from, atMs }) => hits(result, fault, from) && isDuring(fault, atMs));
    const to = switches[place]?.to;
    return to === undefined
      ? []
      : { to, route, at: sumAt(result, "network", "routes", route, "switches", place, "atMs") };
  });
  const last = greatest(switches, ({ at }) => at.value);
  if (last === undefined) return [];
  const isCutOff = result.timeline.some(
    (event) =>
      event.kind === "switch" &&
      result.network?.routes[last.route]?.id.startsWith(`${event.part}:`) &&
      event.atMs === last.at.value &&
      withFacts(event).to === null,
  );
  const text = isCutOff
    ? ["none: the route has no working line left"]
    : msg`${{ name: last.to }} takes over after ${after(fault, last.at)}`;
  return [{ event: "route", text }];
}

function maskedSets(result: Result, fault: FaultGroup): Effect[] {
  const masks = result.timeline.flatMap(({ kind, part, atMs, untilMs }, place) =>
    kind === "mask" && result.series.parts.sets?.[part] && isDuring(fault, atMs) && hits(result, fault, part)
      ? { place, untilMs: untilMs ?? Number.POSITIVE_INFINITY }
      : [],
  );
  const [first, last] = [masks[0], greatest(masks, ({ untilMs }) => untilMs)];
  // An only set has no other one that could take its work.
  if (first === undefined || last === undefined || scenarioValue(result, "sets", "count") === 1) return [];
  const until = Number.isFinite(last.untilMs)
    ? withTimeText(result, sumAt(result, "timeline", last.place, "untilMs"))
    : "the end";
  return [
    { event: "masking", text: msg`after ${after(fault, eventAt(result, first.place))}, until ${until}` },
  ];
}

function healthChecks(result: Result, { places }: FaultGroup): Effect[] {
  const place = places.find((at) => {
    const { part = "", avoidedAfterMs = null, maskedSets } = result.incidents?.[at] ?? {};
    return avoidedAfterMs !== null && maskedSets === undefined && result.services?.[part] !== undefined;
  });
  if (place === undefined) return [];
  return [
    {
      event: "health",
      text: msg`taken out of use after ${lasting(sumAt(result, "incidents", place, "avoidedAfterMs"), 2)}`,
    },
  ];
}

function failovers(result: Result, fault: FaultGroup): Effect[] {
  const place = (result.failovers ?? []).findIndex(
    ({ atMs, set }) => atMs === fault.atMs && hits(result, fault, set),
  );
  return place < 0 ? [] : [{ event: "failover", text: failoverText(result, place) }];
}

const OF_REPLICAS = ["slowReplicas", "partitionReplicas"];

function replicaLag(result: Result, fault: FaultGroup): Effect[] {
  if (!incidentsOf(result, fault).some(({ kind }) => OF_REPLICAS.includes(kind))) return [];
  const { fromMs, partWindowMs } = result.series;
  const windowOf = (ms: number) => Math.max(0, Math.floor((ms - fromMs) / partWindowMs));
  // The last writes of a fault arrive in the window after it.
  const span = [windowOf(fault.atMs), windowOf(fault.untilMs ?? result.clock.endedMs) + 2] as const;
  const lag = maxAt(result, "series", "parts", "replicas", "*", "lagMaxMs", span);
  return lag.value > 0 ? [{ event: "replicaLag", text: msg`up to ${lasting(lag, 2)}` }] : [];
}

function queueLag(result: Result, fault: FaultGroup): Effect[] {
  const { kind, of = "" } = harmAtTimeOf(result, fault)?.harm ?? {};
  // A queue has one maximum for the whole run.
  const isShared = result.incidents?.some(
    ({ harm }, place) => harm?.of === of && harm.count > 0 && !fault.places.includes(place),
  );
  if (kind !== "late" || !result.books?.[of]?.late || isShared) return [];
  return [{ event: "queueLag", text: msg`up to ${lasting(sumAt(result, "books", of, "lagMs", "max"), 2)}` }];
}

/** The harm at the time of a fault. Only a run without the fault proves it to be the cause. */
function users(result: Result, fault: FaultGroup): Effect[] {
  const found = harmAtTimeOf(result, fault);
  if (found === undefined) return [];
  const { harm, count } = found;
  const most =
    harm.mostOverMs === undefined ? [] : msg`, most of them over ${lasting(constant(harm.mostOverMs))}`;
  return [
    {
      event: "users",
      text: msg`${countIn(result, count)} ${harmText(result, harm, count)}${most}${othersText(found)}`,
    },
  ];
}
