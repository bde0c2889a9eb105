import { greatest, groups } from "d3-array";
import { memberId, ownerOf } from "../../result/component-id.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import { queueMessagesText } from "../../result/figures/metric-text.ts";
import { allowedLagMs } from "../../result/parts/part-loads.ts";
import { isJsonRecord, routeOfLine, scenarioValue } from "../../result/resolved.ts";
import type { Incident, Result } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import { listText } from "../../result/text/listed.ts";
import {
  constant,
  joined,
  maxAt,
  msg,
  type PathIn,
  plus,
  type Sentence,
  sumAt,
  withTimeText,
} from "../../result/text/message.ts";
import { failoverText, isUnusedSet } from "../first-screen/failover-text.ts";
import type { FaultGroup } from "../first-screen/fault-groups.ts";
import { incidentsOf } from "../first-screen/fault-groups.ts";
import { partLabel, regionOfOnlySet } from "../first-screen/words.ts";
import { newWorkText } from "../moments/events.ts";
import { count, singularOrPlural } from "../run/count-text.ts";
import { type Observation, observedDuring } from "../run/impact-at-time.ts";
import { countIn, lasting } from "./cells.ts";
import { observedText, periodText } from "./fault-impacts.ts";
import { hasReplicaFault, hits, maskingOf, queueLagMetric, removalOf, reroutingOf } from "./reactions.ts";

/** What the system did about a fault, or what the fault did to it. */
interface Effect {
  readonly event: "route" | "masking" | "health" | "failover" | "repair" | "replicaLag" | "users";
  readonly text: Sentence;
}

/** Reads effects from the result's events and series. */
type Source = (result: Result, fault: FaultGroup) => Effect[];

const SOURCES: readonly Source[] = [
  routes,
  maskedSets,
  healthChecks,
  failovers,
  brokerFailover,
  reconciliation,
  replicaLag,
  users,
];

export const effectsOf: Source = (result, fault) => SOURCES.flatMap((source) => source(result, fault));

function routes(result: Result, fault: FaultGroup): Effect[] {
  const found = reroutingOf(result, fault);
  if (found === undefined) return [];
  const text =
    found.to === null
      ? ["none: the route has no working line left"]
      : msg`traffic moves to the path ${{ name: found.to }} after ${found.after}${holdDownText(result, fault)}`;
  return [{ event: "route", text }];
}

/** Explains why a repaired line stays unused. */
function holdDownText(result: Result, { places: [place = 0], untilMs }: FaultGroup): Sentence {
  const { part = "", atMs = 0, returnedAfterMs = null } = result.incidents?.[place] ?? {};
  const route = routeOfLine(result, part);
  const backMs = returnedAfterMs === null ? result.clock.endedMs : atMs + returnedAfterMs;
  if (untilMs === null || untilMs >= backMs || route?.holdDown === 0) return [];
  const time = (...path: PathIn<Incident>) => sumAt(result, "incidents", place, ...path);
  const back =
    returnedAfterMs === null
      ? []
      : msg`, and returns at ${withTimeText(result, plus(time("atMs"), time("returnedAfterMs")))}`;
  return msg`${back}; a repaired line must first stay up for a while (${{ name: "`holdDown`" }})`;
}

/** Whether masking can move the requests of some type. */
function hasMovableRequests(result: Result): boolean {
  const requests = scenarioValue(result, "requests");
  const own = isJsonRecord(requests) ? Object.values(requests) : [];
  return hasPackets(result) || own.some((request) => isJsonRecord(request) && request.home === "new");
}

function maskedSets(result: Result, fault: FaultGroup): Effect[] {
  const sets = incidentsOf(result, fault).flatMap(({ part, maskedSets }) => maskedSets ?? part);
  if (hasMovableRequests(result) && sets.every((set) => regionOfOnlySet(result, set) !== undefined))
    return [
      { event: "masking", text: ["none: masking stays within a region, and this region has no other set"] },
    ];
  const found = maskingOf(result, fault);
  if (found === undefined) return [];
  const which = found.sets === 1 ? "the set is" : msg`${count(constant(found.sets))} sets are`;
  const text = msg`${which} masked after ${found.after}, until ${found.until ?? "the end of the run"}: ${newWorkText(result)}`;
  return [{ event: "masking", text }];
}

function healthChecks(result: Result, fault: FaultGroup): Effect[] {
  const removals = Object.keys(result.services ?? {})
    .filter(
      (service) => !incidentsOf(result, fault).some(({ part, maskedSets }) => part === service && maskedSets),
    )
    .flatMap((service) => removalOf(result, fault, service) ?? []);
  const removal = greatest(removals, ({ afterMs }) => afterMs);
  if (!removal?.afterMs) return [];
  const names = removals.map(({ service }) => partLabel(result, service));
  const servers = msg`the affected servers of ${{ name: listText(names, 3) }}`;
  const what = removal.isByHealthChecks
    ? msg`health checks take ${servers} out of rotation`
    : msg`${servers} are removed`;
  const back = removal.isTemporary ? ", but they return before the fault ends" : "";
  return [{ event: "health", text: msg`${what} after ${removal.after}${back}` }];
}

/** Another broker takes over, unless none can or the lost one is back first. A built-in queue always has a replica. */
function brokerFailover(result: Result, { places, atMs, untilMs }: FaultGroup): Effect[] {
  const lost = result.incidents?.find(
    (one, place) => hasTrait(one, "stops broker") && places.includes(place),
  );
  const time = lost && sumAt(result, "scenario", "resolved", "queues", lost.part, "brokers", "failover");
  if (!time?.value || atMs + time.value >= (untilMs ?? result.clock.endedMs)) return [];
  if (result.books?.[lost?.part ?? ""]?.brokers?.failoversMs.includes(atMs + time.value) === false) return [];
  return [{ event: "failover", text: msg`another broker takes over after ${lasting(time, 2)}` }];
}

function failovers(result: Result, fault: FaultGroup): Effect[] {
  const incidents = incidentsOf(result, fault);
  const primaries = incidents.flatMap((incident) => incident.hit.primaries);
  const place = (result.failovers ?? []).findIndex(
    ({ atMs, set, from }) =>
      atMs === fault.atMs &&
      (primaries.includes(from) || hits(result, fault, set)) &&
      !isUnusedSet(result, set),
  );
  if (place >= 0) return [{ event: "failover", text: failoverText(result, place) }];
  if (!incidents.some(({ part }) => primaries.includes(part) && !isUnusedSet(result, ownerOf(part))))
    return [];
  const end = (fault.untilMs ?? Infinity) < result.clock.endedMs ? "the primary is back" : "the run ends";
  return [{ event: "failover", text: [`none: no replica takes over before ${end}`] }];
}

/** A queue has one count for the whole run, so only its single loss of messages can have it. */
function reconciliation(result: Result, fault: FaultGroup): Effect[] {
  const losses = (result.incidents ?? []).filter((one) => hasTrait(one, "loses messages"));
  return incidentsOf(result, fault).flatMap((incident): Effect[] => {
    const { part } = incident;
    const [only, ...others] = losses.filter((loss) => loss.part === part);
    if (only !== incident || others.length > 0) return [];
    const recovered = sumAt(result, "books", part, "byReconciliation");
    // Reconciliation also writes records that were only late.
    if (recovered.value === 0 || recovered.value > sumAt(result, "books", part, "lost").value) return [];
    const messages = hasPackets(result) ? queueMessagesText(part) : "messages";
    const text = msg`a reconciliation job recovers ${countIn(result, recovered)} lost ${singularOrPlural(recovered, [messages])}`;
    return [{ event: "repair", text }];
  });
}

function replicaLag(result: Result, fault: FaultGroup): Effect[] {
  if (!hasReplicaFault(result, fault)) return [];
  const { fromMs, partWindowMs } = result.series;
  const windowOf = (ms: number) => Math.max(0, Math.floor((ms - fromMs) / partWindowMs));
  // The last writes of a fault arrive in the window after it.
  const span = [windowOf(fault.atMs), windowOf(fault.untilMs ?? result.clock.endedMs) + 2] as const;
  const lags = Object.keys(result.series.parts.replicas ?? {})
    .filter((replica) => hits(result, fault, ownerOf(replica)))
    .map((replica) => maxAt(result, "series", "parts", "replicas", replica, "lagMaxMs", span));
  const lag = greatest(lags, ({ value }) => value);
  return lag?.value ? [{ event: "replicaLag", text: msg`replica lag of up to ${lasting(lag, 2)}` }] : [];
}

/** The highest lag of the messages that were published until the end of a period, in the sets that the fault delayed. */
function queueLag(result: Result, { of: queue = "", sets, fromMs, toMs }: Observation): Sentence {
  const { series } = result;
  const metric = queueLagMetric(result, queue);
  const first = Math.floor((fromMs - series.fromMs) / series.partWindowMs);
  const lagOf = (part: string) => {
    const last = (series.parts.queues?.[part]?.[metric] ?? []).findLastIndex(
      (ageMs, w) => series.fromMs + w * series.partWindowMs - (ageMs ?? 0) < toMs,
    );
    return maxAt(result, "series", "parts", "queues", part, metric, [first, last + 1]);
  };
  const lags = sets.map((set) => lagOf(memberId(set, queue)));
  const lag = greatest(lags, ({ value }) => value) ?? lagOf(queue);
  return result.books?.[queue]?.late && lag.value > allowedLagMs(result, queue).value
    ? msg`, with a queue lag of up to ${lasting(lag, 2)}`
    : [];
}

/** A period that several faults share follows the last of them. */
function users(result: Result, fault: FaultGroup): Effect[] {
  const own = observedDuring(result, fault).filter(
    ({ faults }) => faults.at(-1)?.places[0] === fault.places[0],
  );
  return groups(own, ({ toMs, faults }) => [toMs, faults.length].join()).map(([, same]) => {
    const counts = same.map(
      (one) => msg`${observedText(result, one)}${one.kind === "late" ? queueLag(result, one) : []}`,
    );
    return { event: "users", text: msg`${periodText(result, same[0] as Observation)}: ${joined(counts)}` };
  });
}
