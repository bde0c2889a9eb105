import { group, min } from "d3-array";
import { isHiddenLimit } from "../../../findings/run/shortage.ts";
import { lateQueues } from "../../../result/derived/late-messages.ts";
import { hasTrait } from "../../../result/fault-traits.ts";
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
import { isRemembered } from "../../../scenario/failures/remembered-faults.ts";
import { isActiveFault, isWithin } from "../../../scenario/names.ts";
import { type SizeParameter, sizeParametersOf } from "../../../scenario/parameters/levers.ts";
import { serversOverride } from "../../../scenario/parts/access.ts";
import { queuesByName } from "../../../scenario/parts/queues.ts";
import { usualMs } from "../../../scenario/patience.ts";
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
import { shortTimeouts, TOO_SHORT } from "../settings/blocking-calls.ts";
import { shortVisibility } from "../settings/consumers.ts";
import { servicesWithCpuLimit } from "../settings/cpu-limits.ts";
import { costlyHedges } from "../settings/hedges.ts";
import { shortHolds } from "../settings/holds.ts";
import { queuesWithPoison } from "../settings/queues-and-retries.ts";
import { cappedServices, idleScalingRules, partsScaled } from "../settings/scaling-and-health.ts";
import { shortQueues } from "../settings/short-queues.ts";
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
  const isStriking = (fault: Fault, untilMs: number) => {
    const { at, for: lasts } = fault;
    const span = { fromMs, toMs: untilMs };
    const isStill = isWithin(at, lasts === undefined ? undefined : at + lasts, span);
    return isActiveFault(fault) && (isStill || isRemembered(scenario, at, fromMs));
  };
  const groups = new Map<string, number[]>();
  faults.forEach((fault, place) => {
    const { name, kind, at } = fault;
    if (!isStriking(fault, toMs)) return;
    const group = JSON.stringify([name ?? kind, at, fault.for]);
    groups.set(group, [...(groups.get(group) ?? []), place]);
  });
  const incidentOf = (place: number) =>
    faults.slice(0, place).filter((fault) => isStriking(fault, endedMs)).length;
  return [...groups.values()].map((places) => ({
    faults: places,
    incidents: places.map(incidentOf),
    sinceMs: faults[places[0] ?? 0]?.at ?? 0,
    name: nameOf(
      scenario,
      places.flatMap((place) => faults[place] ?? []),
    ),
    overrides: places.map((place) => `faults.${segmentOf(scenario, place)}.off=true`),
  }));
}

/** Enlarged by this factor, a part has more capacity than it can use. */
const AMPLE = 10;

/**
 * Bottlenecks as suspects: each is enlarged.
 *
 * @param full parts to consider instead
 */
export function partsUnderSuspicion(
  scenario: Scenario,
  result: Result,
  full = bottlenecks(result),
): Suspect[] {
  const usual = undersizedParameters(scenario, result, full).flatMap(
    // A different number of sets would rename them, and faults may refer to their names.
    (ways) => ways.find(({ key }) => key !== "sets.count") ?? ways[0] ?? [],
  );
  return [...new Set(usual)].flatMap((lever) => {
    const overrides = resizeOverrides(scenario, lever, AMPLE * lever.count);
    if (overrides.length === 0) return [];
    // Consumers without a partition have nothing to do.
    const partitions = sizeParametersOf(scenario).find(
      ({ key, count }) =>
        lever.key.endsWith(".consumers") && key === `queues.${lever.name}.partitions` && count <= lever.count,
    );
    const second = partitions ?? shieldedBy(scenario, result, lever);
    if (second !== undefined) {
      const both = [...overrides, ...resizeOverrides(scenario, second, AMPLE * second.count)];
      const name = `${second === partitions ? "consumers" : lever.what} and ${second.what}`;
      return [{ ...suspectOf(name, both), isMore: true }];
    }
    const exceeded = limitsExceededBy(scenario, lever, AMPLE * lever.count);
    const name =
      exceeded.length === 0
        ? lever.what
        : `${lever.what}, and the connection limit of ${listText(exceeded)} to match`;
    const limits = exceeded.map((to) => roomyLimit(scenario, to));
    const isAmplifier = isHiddenLimit(result, lever.key);
    return [{ ...suspectOf(name, [...overrides, ...limits]), isMore: true, isAmplifier }];
  });
}

/** The size of a service that more consumers would overload. */
function shieldedBy(
  scenario: Scenario,
  result: Result,
  { key, name = "" }: SizeParameter,
): SizeParameter | undefined {
  const called = key.endsWith(".consumers") ? queuesByName(scenario.queues).get(name)?.calls : undefined;
  if (called === undefined) return undefined;
  const parts = shieldedParts(scenario, result).filter(({ load }) => load.name === serviceOf(called));
  return undersizedParameters(scenario, result, parts)[0]?.[0];
}

const roomyLimit = ({ services }: Scenario, to: string): string =>
  `${serviceKey(to, services?.[to])}.maxConnections=${AMPLE * (services?.[to]?.maxConnections ?? 0)}`;

/** Scaling rules as suspects: those that stopped servers, perhaps needed ones, because waiting threads use no cores, those whose new servers came too late, and those with too low a maximum. */
export function rulesUnderSuspicion(scenario: Scenario, result: Result): Suspect[] {
  const { services = {} } = scenario;
  const sinceMs = (part: string) =>
    result.timeline.find((entry) => entry.part === part && entry.kind === "scale")?.atMs ?? 0;
  const returning = Object.entries(services).flatMap(([part, { start }]) => {
    const isOfPart = (fault: Fault) => hasTrait(fault, "stops servers") && fault.service === part;
    return slowReturnMs(scenario, result, isOfPart, start.takes) === undefined ? [] : part;
  });
  const late = [...new Set([...partsScaled(scenario, result, "starts"), ...returning])].flatMap(
    (part): Suspect[] => {
      const takes = services[part]?.start.takes ?? 0;
      const name = `the ${durationText(takes)} that new servers of ${part} need to start`;
      const overrides = [`${serviceKey(part, scenario.services?.[part])}.start.takes=0s`];
      return takes === 0 ? [] : [{ ...suspectOf(name, overrides), sinceMs: sinceMs(part) }];
    },
  );
  const stopped = partsScaled(scenario, result, "stops").map((part) => {
    const name = `the autoscaler’s scale-down of ${part}`;
    // A calm period longer than the run, so that no server is stopped.
    const calm = `services.${part}.scaling.calm=${Math.ceil(scenario.run.to / 3_600_000) + 1}h`;
    return { ...suspectOf(name, [calm]), sinceMs: sinceMs(part) };
  });
  const capped = cappedServices(scenario).map(({ name: part, servers, max, maxFor }) => {
    const name = `the maximum of ${max} ${servers}`;
    return { ...suspectOf(name, [maxFor(AMPLE * max)]), sinceMs: sinceMs(part) };
  });
  const stopping = prematureScaleDowns(scenario, result).map(({ name: part }) => {
    const name = `the autoscaler’s upcoming scale-down of ${part}`;
    return suspectOf(name, [`services.${part}.scaling=null`]);
  });
  const isNew = ({ overrides }: Suspect) =>
    !stopped.some((other) => other.overrides.join() === overrides.join());
  return [...stopped, ...stopping.filter(isNew), ...capped, ...late];
}

/** Timeouts that end calls which would have been answered. */
export const timeoutsUnderSuspicion = (scenario: Scenario, result: Result): Suspect[] => [
  ...shortTimeouts(scenario, result).map(({ from, to, timeout }) => {
    const name = `the timeout of ${durationText(timeout)} for calls from ${from} to ${to}`;
    return suspectOf(name, [`services.${from}.calls.${to}.timeout=null`]);
  }),
  ...Object.entries(scenario.partners ?? {}).flatMap(([to, { timeout }]) => {
    const name = `the timeout of ${durationText(timeout)} for calls to ${to}`;
    const isShort = timeout <= TOO_SHORT * usualMs(scenario, to);
    return isShort ? suspectOf(name, [`partners.${to}.timeout=none`]) : [];
  }),
];

/** Limits on open connections, because of which some calls or servers had none, and the scaling rules that added these servers. */
export function connectionsUnderSuspicion(scenario: Scenario, result: Result): Suspect[] {
  const { services = {} } = scenario;
  const refusers = outOfConnections(result);
  const limits = refusers.map((to) => {
    const name = `the limit of ${allDigitsText(services[to]?.maxConnections ?? 0)} connections to ${to}`;
    return suspectOf(name, [roomyLimit(scenario, to)]);
  });
  const rules = partsScaled(scenario, result, "starts").flatMap((name) => {
    const { scaling, calls = {} } = services[name] ?? {};
    return scaling === undefined || !refusers.some((to) => to in calls)
      ? []
      : suspectOf(`the autoscaler’s scale-up of ${name}`, [
          `services.${name}.scaling.max=${serversOverride(scaling.min)}`,
        ]);
  });
  return [...limits, ...rules].map((suspect) => ({ ...suspect, isAmplifier: true }));
}

/** In queues whose messages were late: messages that fail at every attempt, and a customer whose messages all share a partition. */
export function messagesUnderSuspicion(scenario: Scenario, result: Result): Suspect[] {
  const isBehind = (name: string) =>
    lateQueues(result).some(({ queue }) => queue === name) || isGrowing(result, { load: { name } });
  return [
    ...queuesWithPoison(scenario, result).map(([queue]) =>
      suspectOf(`the messages in the queue ${queue} that always fail`, [`queues.${queue}.poison=0%`]),
    ),
    ...[...queuesByName(scenario.queues)].flatMap(([queue, { largest }]) =>
      largest !== undefined && isBehind(queue)
        ? suspectOf(`the hot partition of ${queue}`, [`queues.${queue}.largest=null`])
        : [],
    ),
  ];
}

/** What a queue loses even without a fault: messages on their way in, and acknowledgements, so that messages come again. */
export const queueLossesUnderSuspicion = ({ queues }: Scenario, { books = {} }: Result): Suspect[] =>
  [...queuesByName(queues)].flatMap(([queue, { loss, ackLoss }]) => {
    const { missing = 0, writtenTwice = 0 } = books[queue] ?? {};
    const lost = (what: string, share: number, key: string) =>
      suspectOf(`the loss of ${percentText(share)} of the ${what} of ${queue}`, [
        `queues.${queue}.${key}=0%`,
      ]);
    return [
      ...(loss > 0 && missing > 0 ? [lost("messages", loss, "loss")] : []),
      ...(ackLoss > 0 && writtenTwice > 0 ? [lost("acknowledgements", ackLoss, "ackLoss")] : []),
    ];
  });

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
  const figures = ["lag", "staleReads", "staleAge"];
  if (!goals.some(({ figure = "", isKept }) => !isKept && figures.includes(figure))) return [];
  const all = [
    { owner: "a set’s database", key: "sets.storage", limit: sets.storage.applyRate },
    ...Object.entries(databases).flatMap(([owner, { replicas }]) =>
      replicas.map(({ applyRate }, i) => ({
        owner,
        key: `databases.${owner}.replicas.${i}`,
        limit: applyRate,
      })),
    ),
  ].filter(({ limit }) => limit !== undefined);
  return [...group(all, ({ owner }) => owner)].map(([owner, replicas]) =>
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
    // A scaling rule without a request measures against the limit.
    const lacksRequest = scaling?.by === "cores" && scaling.request === undefined;
    return suspectOf(`the CPU limit of ${name}`, [
      `${serviceKey(name, scenario.services?.[name])}.cores=null`,
      ...(lacksRequest ? [`services.${name}.scaling.request=${cores}`] : []),
    ]);
  });

function nameOf(scenario: Scenario, faults: readonly Fault[]): string {
  const { faults: all, run } = scenario;
  const [first] = faults as [Fault, ...Fault[]];
  const { one } = faultNoun(first, scenario);
  const noun = namedFault(first, scenario, faults).one;
  const isRepeated = all.some((other) => other.at !== first.at && faultNoun(other, scenario).one === one);
  return isRepeated ? `${noun} at ${timeOfDay(run.from, first.at)}` : noun;
}

/** Overrides that switch off all faults but some. */
export const withoutFaults = (scenario: Scenario, kept: readonly Fault[] = []): Overrides =>
  scenario.faults.flatMap((fault, place) =>
    isActiveFault(fault) && !kept.includes(fault) ? [`faults.${segmentOf(scenario, place)}.off=true`] : [],
  );

/** How `--set` refers to a fault: by its kind if that is unique, else by its index. */
export function segmentOf({ faults }: Scenario, place: number): string {
  const kind = faults[place]?.kind ?? "";
  const isOnly = faults.every((fault, i) => i === place || (fault.kind !== kind && fault.name !== kind));
  return isOnly ? kind : String(place);
}

/** A shard with more than its share of the users is saturated while the others have room. */
export const hotShardsUnderSuspicion = ({ services = {} }: Scenario, result: Result): Suspect[] =>
  [...partsWithoutHeadroom(result, "services")].flatMap((name) => {
    const { largest } = services[name] ?? {};
    if (largest === undefined) return [];
    const what = `the hot shard of ${name} (${percentText(largest)} of the users)`;
    return { ...suspectOf(what, [`services.${name}.largest=null`]), isAmplifier: true };
  });
