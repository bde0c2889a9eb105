/** The suspects of a search for causes. Each function lists one kind; `../../causes/suspect-stages.ts` has their order. */

import { min } from "d3-array";
import { isHiddenLimit } from "../../../findings/run/shortage.ts";
import { lateQueues } from "../../../result/derived/late-messages.ts";
import { hasTrait } from "../../../result/fault-traits.ts";
import { isOn } from "../../../result/figures/budget-figures.ts";
import { OF_REPLICAS } from "../../../result/figures/figure-groups.ts";
import { allDigitsText, durationText, percentText, rateText } from "../../../result/number-text.ts";
import type { Overrides } from "../../../result/override-path.ts";
import { bottlenecks } from "../../../result/parts/bottlenecks.ts";
import { outOfConnections } from "../../../result/parts/refused-connections.ts";
import { isGrowing } from "../../../result/parts/stuck-queues.ts";
import type { Result } from "../../../result/result.ts";
import { serviceKey } from "../../../result/service-key.ts";
import { timeOfDay } from "../../../result/text/clock-text.ts";
import { listText } from "../../../result/text/listed.ts";
import { prematureScaleDowns } from "../../../run/settling/scale-down.ts";
import { isActiveFault, isWithin } from "../../../scenario/names.ts";
import { serversOverride } from "../../../scenario/parts/access.ts";
import { queuesByName } from "../../../scenario/parts/queues.ts";
import { usualMs } from "../../../scenario/patience.ts";
import { isRemembered } from "../../../scenario/reasoning/failures/remembered-faults.ts";
import { type SizeParameter, sizeParametersOf } from "../../../scenario/reasoning/parameters/levers.ts";
import type { Fault, Scenario } from "../../../scenario/scenario.ts";
import { serviceOf } from "../../../scenario/services/work.ts";
import { faultNoun, namedFault } from "../../search/disturbance-words.ts";
import {
  limitsExceededBy,
  partsWithoutHeadroom,
  resizeOverrides,
  shieldedParts,
  undersizedParameters,
} from "../lacking.ts";
import { cappedServices, idleScalingRules, partsScaled } from "../settings/autoscaling.ts";
import { shortTimeouts, TOO_SHORT } from "../settings/blocking-calls.ts";
import { shortVisibility } from "../settings/consumers.ts";
import { servicesWithCpuLimit } from "../settings/cpu-limits.ts";
import { costlyHedges } from "../settings/hedges.ts";
import { shortHolds } from "../settings/holds.ts";
import { queuesWithPoison } from "../settings/queues-and-retries.ts";
import { shortQueues } from "../settings/short-queues.ts";
import { consumerSuspects } from "./consumer-suspects.ts";
import { slowReturnMs } from "./slow-return.ts";

/** A possible cause, and the overrides that remove it. */
export interface Suspect {
  /** The fault or rule that is left out, or the size that is enlarged tenfold: "the silent partner tax". */
  readonly name: string;
  /** Whether it is a size, which is enlarged instead of left out. */
  readonly isMore?: boolean;
  /** Whether it is traffic that is high for a short time. */
  readonly isBurst?: boolean;
  /** Whether it is a change by an operator. */
  readonly isAction?: boolean;
  /** Whether it multiplies the impact of a fault, as retries do, and caches that start empty. */
  readonly isAmplifier?: boolean;
  readonly overrides: Overrides;
  /** Start of the fault, or the rule's first action. */
  readonly sinceMs?: number;
  /** Indexes of its faults in the scenario, and in the result, which lists only active faults of the simulated period. */
  readonly faults: readonly number[];
  readonly incidents: readonly number[];
}

/** A suspect that is no fault. */
export const suspectOf = (name: string, overrides: Overrides): Suspect => ({
  name,
  overrides,
  faults: [],
  incidents: [],
});

/**
 * Faults that are active within a period. Faults of one kind, or of one name, that begin and end together are one suspect.
 *
 * @param endedMs the end of the run, after its traffic
 */
export function faultsUnderSuspicion(
  scenario: Scenario,
  fromMs: number,
  toMs: number,
  endedMs = toMs,
): Suspect[] {
  const { faults } = scenario;
  const actsBefore = (fault: Fault, untilMs: number) => {
    const endMs = fault.for === undefined ? undefined : fault.at + fault.for;
    const overlapsPeriod = isWithin(fault.at, endMs, { fromMs, toMs: untilMs });
    return isActiveFault(fault) && (overlapsPeriod || isRemembered(scenario, fault.at, fromMs));
  };
  const incidentIndexOf = (place: number) =>
    faults.slice(0, place).filter((fault) => actsBefore(fault, endedMs)).length;
  const acting = faults
    .map((fault, place) => ({ fault, place }))
    .filter(({ fault }) => actsBefore(fault, toMs));
  const faultGroups = Map.groupBy(acting, ({ fault }) =>
    JSON.stringify([fault.name ?? fault.kind, fault.at, fault.for]),
  );
  return [...faultGroups.values()].map((members) => {
    const places = members.map(({ place }) => place);
    const memberFaults = members.map(({ fault }) => fault);
    return {
      faults: places,
      incidents: places.map(incidentIndexOf),
      sinceMs: memberFaults[0]?.at ?? 0,
      name: nameOf(scenario, memberFaults),
      overrides: places.map((place) => `faults.${segmentOf(scenario, place)}.off=true`),
    };
  });
}

/** Enlarged by this factor, a component has more capacity than it can use. */
const AMPLE = 10;

/** Bottlenecks, or the given components, as suspects. A component cannot be left out, so one of its sizes is enlarged. */
export function partsUnderSuspicion(
  scenario: Scenario,
  result: Result,
  components = bottlenecks(result),
): Suspect[] {
  const sizes = undersizedParameters(scenario, result, components)
    // A different number of sets would rename them, and faults may refer to their names.
    .map((choices) => choices.find(({ key }) => key !== "sets.count") ?? choices[0])
    .filter((size) => size !== undefined);
  return [...new Set(sizes)]
    .filter((size) => enlarge(scenario, size).length > 0)
    .map((size) => sizeSuspect(scenario, result, size));
}

const enlarge = (scenario: Scenario, size: SizeParameter): Overrides =>
  resizeOverrides(scenario, size, AMPLE * size.count);

/** Enlarges a size, together with whatever would otherwise limit it: partitions, the service that consumers call, or connection limits. */
function sizeSuspect(scenario: Scenario, result: Result, size: SizeParameter): Suspect {
  const overrides = enlarge(scenario, size);
  if (size.key.endsWith(".consumers")) {
    const partitions = sizeParametersOf(scenario).find(
      ({ key, count }) => key === `queues.${size.name}.partitions` && count <= size.count,
    );
    const secondSize = partitions ?? sizeOfShieldedCallee(scenario, result, size);
    if (secondSize !== undefined) {
      const name = `${partitions === undefined ? size.what : "consumers"} and ${secondSize.what}`;
      return { ...suspectOf(name, [...overrides, ...enlarge(scenario, secondSize)]), isMore: true };
    }
  }
  const limitedCallees = limitsExceededBy(scenario, size, AMPLE * size.count);
  const note =
    limitedCallees.length === 0 ? "" : `, and the connection limit of ${listText(limitedCallees)} to match`;
  const limits = limitedCallees.map((callee) => ampleConnections(scenario, callee));
  const isAmplifier = isHiddenLimit(result, size.key);
  return { ...suspectOf(`${size.what}${note}`, [...overrides, ...limits]), isMore: true, isAmplifier };
}

/** The size of the service that a queue's consumers call, if more consumers would overload it. */
function sizeOfShieldedCallee(
  scenario: Scenario,
  result: Result,
  { name: queue = "" }: SizeParameter,
): SizeParameter | undefined {
  const callee = queuesByName(scenario.queues).get(queue)?.calls;
  if (callee === undefined) return undefined;
  const components = shieldedParts(scenario, result).filter(({ load }) => load.name === serviceOf(callee));
  return undersizedParameters(scenario, result, components)[0]?.[0];
}

const ampleConnections = ({ services }: Scenario, callee: string): string =>
  `${serviceKey(callee, services?.[callee])}.maxConnections=${AMPLE * (services?.[callee]?.maxConnections ?? 0)}`;

/** Scaling rules as suspects: those that stopped servers or were about to, those with too low a maximum, and those whose new servers came too late. */
export function rulesUnderSuspicion(scenario: Scenario, result: Result): Suspect[] {
  const since = (service: string, suspect: Suspect): Suspect => {
    const firstScaling = result.timeline.find(({ part, kind }) => part === service && kind === "scale");
    return { ...suspect, sinceMs: firstScaling?.atMs ?? 0 };
  };
  // A rule scales down only after its calm period, so one that is longer than the run stops no server.
  const calmHours = Math.ceil(scenario.run.to / 3_600_000) + 1;
  const scaleDowns = partsScaled(scenario, result, "stops").map((service) =>
    since(
      service,
      suspectOf(`the autoscaler’s scale-down of ${service}`, [
        `services.${service}.scaling.calm=${calmHours}h`,
      ]),
    ),
  );
  const upcomingScaleDowns = prematureScaleDowns(scenario, result).map(({ name: service }) =>
    suspectOf(`the autoscaler’s upcoming scale-down of ${service}`, [`services.${service}.scaling=null`]),
  );
  const maximums = cappedServices(scenario).map(({ name: service, serversText, max, overrideFor }) =>
    since(service, suspectOf(`the maximum of ${max} ${serversText}`, [overrideFor(AMPLE * max)])),
  );
  const startTimes = slowStarts(scenario, result).map(({ service, startMs }) => {
    const name = `the ${durationText(startMs)} that new servers of ${service} need to start`;
    return since(
      service,
      suspectOf(name, [`${serviceKey(service, scenario.services?.[service])}.start.takes=0s`]),
    );
  });
  const ofConsumers = consumerSuspects(scenario, result).map(({ name, overrides, sinceMs }) => ({
    ...suspectOf(name, overrides),
    sinceMs,
  }));
  return [...scaleDowns, ...upcomingScaleDowns, ...maximums, ...startTimes, ...ofConsumers];
}

/** Services whose servers need time to start, and that scaled up in the run, or came back late after a fault. */
function slowStarts(scenario: Scenario, result: Result): { service: string; startMs: number }[] {
  const { services = {} } = scenario;
  const startMsOf = (service: string) => services[service]?.start.takes ?? 0;
  const returnedLate = Object.keys(services).filter((service) => {
    const stopsService = (fault: Fault) => hasTrait(fault, "stops servers") && fault.service === service;
    return slowReturnMs(scenario, result, stopsService, startMsOf(service)) !== undefined;
  });
  return [...new Set([...partsScaled(scenario, result, "starts"), ...returnedLate])]
    .map((service) => ({ service, startMs: startMsOf(service) }))
    .filter(({ startMs }) => startMs > 0);
}

/** Timeouts that end calls which would have been answered. */
export function timeoutsUnderSuspicion(scenario: Scenario, result: Result): Suspect[] {
  const suspects = shortTimeouts(scenario, result).map(({ from, to, timeout }) => {
    const name = `the timeout of ${durationText(timeout)} for calls from ${from} to ${to}`;
    return suspectOf(name, [`services.${from}.calls.${to}.timeout=null`]);
  });
  for (const [partner, { timeout }] of Object.entries(scenario.partners ?? {})) {
    if (timeout > TOO_SHORT * usualMs(scenario, partner)) continue;
    const name = `the timeout of ${durationText(timeout)} for calls to ${partner}`;
    suspects.push(suspectOf(name, [`partners.${partner}.timeout=none`]));
  }
  return suspects;
}

/** Connection limits that refused calls or servers, and the scaling rules that added servers which call these components. */
export function connectionsUnderSuspicion(scenario: Scenario, result: Result): Suspect[] {
  const { services = {} } = scenario;
  const fullCallees = outOfConnections(result);
  const suspects = fullCallees.map((callee) => {
    const name = `the limit of ${allDigitsText(services[callee]?.maxConnections ?? 0)} connections to ${callee}`;
    return suspectOf(name, [ampleConnections(scenario, callee)]);
  });
  for (const service of partsScaled(scenario, result, "starts")) {
    const { scaling, calls = {} } = services[service] ?? {};
    if (scaling === undefined || !fullCallees.some((callee) => callee in calls)) continue;
    const noScaleUp = `services.${service}.scaling.max=${serversOverride(scaling.min)}`;
    suspects.push(suspectOf(`the autoscaler’s scale-up of ${service}`, [noScaleUp]));
  }
  return suspects.map((suspect) => ({ ...suspect, isAmplifier: true }));
}

/** In queues whose messages were late: messages that fail at every attempt, and a customer whose messages all share a partition. */
export function messagesUnderSuspicion(scenario: Scenario, result: Result): Suspect[] {
  const isLagging = (name: string) =>
    lateQueues(result).some(({ queue }) => queue === name) || isGrowing(result, { load: { name } });
  const poisonMessages = queuesWithPoison(scenario, result).map(([queue]) =>
    suspectOf(`the messages in the queue ${queue} that always fail`, [`queues.${queue}.poison=0%`]),
  );
  const hotPartitions = [...queuesByName(scenario.queues)]
    .filter(([queue, { largest }]) => largest !== undefined && isLagging(queue))
    .map(([queue]) => suspectOf(`the hot partition of ${queue}`, [`queues.${queue}.largest=null`]));
  return [...poisonMessages, ...hotPartitions];
}

/** What a queue loses even without a fault: messages on their way in, and acknowledgements, so that messages come again. */
export function queueLossesUnderSuspicion({ queues }: Scenario, { books = {} }: Result): Suspect[] {
  const suspects: Suspect[] = [];
  for (const [queue, { loss, ackLoss }] of queuesByName(queues)) {
    const { missing = 0, writtenTwice = 0 } = books[queue] ?? {};
    const lossOf = (what: string, share: number, key: string) =>
      suspectOf(`the loss of ${percentText(share)} of the ${what} of ${queue}`, [
        `queues.${queue}.${key}=0%`,
      ]);
    if (loss > 0 && missing > 0) suspects.push(lossOf("messages", loss, "loss"));
    if (ackLoss > 0 && writtenTwice > 0) suspects.push(lossOf("acknowledgements", ackLoss, "ackLoss"));
  }
  return suspects;
}

/** Times that were too short: a visibility timeout that repeated messages, and a hold that expired before users paid. */
export const shortTimesUnderSuspicion = (scenario: Scenario, result: Result): Suspect[] => [
  ...shortVisibility(scenario, result).map(({ queue, ms }) => ({
    ...suspectOf(`the visibility timeout of ${durationText(ms)} for the queue ${queue}`, [
      `queues.${queue}.visibilityTimeout=null`,
    ]),
    isAmplifier: true,
  })),
  ...shortHolds(scenario, result).map(({ item, hold }) =>
    suspectOf(`the limit of ${durationText(hold)} on reservations of ${item}`, [`items.${item}.hold=null`]),
  ),
];

/** If a goal on replication is missed: the limits on the writes that the replicas of each database apply. */
export function replicasUnderSuspicion(
  { databases = {}, sets }: Scenario,
  { goals = [] }: Result,
): Suspect[] {
  if (!goals.some((goal) => !goal.isKept && isOn(goal, OF_REPLICAS))) return [];
  const limits = [
    { owner: "a set’s database", key: "sets.storage", limit: sets.storage.applyRate },
    ...Object.entries(databases).flatMap(([owner, { replicas }]) =>
      replicas.map(({ applyRate }, i) => ({
        owner,
        key: `databases.${owner}.replicas.${i}`,
        limit: applyRate,
      })),
    ),
  ].filter(({ limit }) => limit !== undefined);
  return [...Map.groupBy(limits, ({ owner }) => owner)].map(([owner, replicas]) =>
    suspectOf(
      `the limit of ${rateText(min(replicas, ({ limit }) => limit) ?? 0)} on the writes that a replica of ${owner} applies`,
      replicas.map(({ key }) => `${key}.applyRate=null`),
    ),
  );
}

/** Scaling rules that did not see an overload, because waiting threads use no cores. */
export const idleRulesUnderSuspicion = (scenario: Scenario, result: Result): Suspect[] =>
  idleScalingRules(scenario, result).map((name) =>
    suspectOf(`the autoscaling of ${name} by CPU use instead of thread use`, [
      `services.${name}.scaling.by=threads`,
    ]),
  );

/** Queues before services that were too short for bursts of calls. */
export const shortQueuesUnderSuspicion = (scenario: Scenario, result: Result): Suspect[] =>
  shortQueues(scenario, result).map(({ name, queue, longer }) =>
    suspectOf(`the limit of ${allDigitsText(queue)} waiting calls at each server of ${name}`, [
      `${serviceKey(name, scenario.services?.[name])}.queue=${longer}`,
    ]),
  );

/** Hedged calls that added to the load. */
export const hedgesUnderSuspicion = (scenario: Scenario, result: Result): Suspect[] =>
  costlyHedges(scenario, result).map(({ name, overrides }) => suspectOf(`the ${name}`, overrides));

/** CPU limits that made servers stand still. */
export const cpuLimitsUnderSuspicion = (scenario: Scenario, result: Result): Suspect[] =>
  servicesWithCpuLimit(scenario, result).map(({ name, cores }) => {
    const { scaling } = scenario.services?.[name] ?? {};
    const overrides = [`${serviceKey(name, scenario.services?.[name])}.cores=null`];
    // A scaling rule without a CPU request measures against the limit, so it needs a request in its place.
    if (scaling?.by === "cores" && scaling.request === undefined)
      overrides.push(`services.${name}.scaling.request=${cores}`);
    return suspectOf(`the CPU limit of ${name}`, overrides);
  });

/** The name of a group of faults, with its time if a fault of the same sort occurs at another time. */
function nameOf(scenario: Scenario, members: readonly Fault[]): string {
  const first = members[0] as Fault;
  const sortOf = (fault: Fault) => faultNoun(fault, scenario).one;
  const name = namedFault(first, scenario, members).one;
  const isRepeated = scenario.faults.some(
    (other) => other.at !== first.at && sortOf(other) === sortOf(first),
  );
  return isRepeated ? `${name} at ${timeOfDay(scenario.run.from, first.at)}` : name;
}

/** Overrides that switch off all faults but some. */
export const withoutFaults = (scenario: Scenario, kept: readonly Fault[] = []): Overrides =>
  [...scenario.faults.entries()]
    .filter(([, fault]) => isActiveFault(fault) && !kept.includes(fault))
    .map(([place]) => `faults.${segmentOf(scenario, place)}.off=true`);

/** How `--set` refers to a fault: by its kind if that is unique, else by its index. */
export function segmentOf({ faults }: Scenario, place: number): string {
  const kind = faults[place]?.kind ?? "";
  const isOnly = faults.every((fault, i) => i === place || (fault.kind !== kind && fault.name !== kind));
  return isOnly ? kind : String(place);
}

/** A shard with more than its share of the users is saturated while the others have headroom. */
export function hotShardsUnderSuspicion({ services = {} }: Scenario, result: Result): Suspect[] {
  const suspects: Suspect[] = [];
  for (const service of partsWithoutHeadroom(result, "services")) {
    const share = services[service]?.largest;
    if (share === undefined) continue;
    const name = `the hot shard of ${service} (${percentText(share)} of the users)`;
    suspects.push({ ...suspectOf(name, [`services.${service}.largest=null`]), isAmplifier: true });
  }
  return suspects;
}
