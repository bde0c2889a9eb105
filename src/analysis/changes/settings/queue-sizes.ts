/**
 * Proposes shorter queues as fixes for overloaded services. With too long a queue, a server works on calls whose callers have
 * already timed out. The size follows from Little's law:
 *
 *     size = acceptable wait / time between two calls leaving the queue
 *
 * The acceptable wait is a share of the caller's timeout. Each proposal is later tested by a run.
 */
import { allDigitsText } from "../../../result/number-text.ts";
import type { Result } from "../../../result/result.ts";
import { serviceKey } from "../../../result/service-key.ts";
import type { ServiceWork } from "../../../scenario/parts/services.ts";
import { timeoutOf } from "../../../scenario/patience.ts";
import { estimateLoad } from "../../../scenario/reasoning/flow/flow.ts";
import { outageEffectsOf } from "../../../scenario/reasoning/flow/silence.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { callersIn, traverseCalls } from "../../../scenario/services/call-graph.ts";
import { callsOfService } from "../../../scenario/services/work.ts";
import { combined } from "../change.ts";
import { partsWithoutHeadroom } from "../lacking.ts";
import { blockingCalls, callsTo, timeoutFor } from "./blocking-calls.ts";
import { shorterTimeouts } from "./calls.ts";
import type { SettingChange } from "./change.ts";
import { threadsChange } from "./cpu-limits.ts";

/** The acceptable wait in a queue, as a share of the caller's timeout. */
const WAIT_SHARE_MAX = 0.5;
/** A further size is worth a run if it is at least this many times the smallest size. */
const SIZE_RATIO_MIN = 2;

/** The queue at each server of a service. */
interface Queue {
  readonly service: string;
  readonly size: number;
  readonly dequeueIntervalMs: number;
  readonly isSaturated: boolean;
}

/** Proposals for the services that were saturated in a run, or that blocked their callers. */
export function queueSizes(scenario: Scenario, result: Result): SettingChange[] {
  const saturated = partsWithoutHeadroom(result, "services");
  // A service whose callers are stuck may look idle until a timeout frees them.
  const blocking = blockingCalls(scenario, result).flatMap((calls) => calls.map(({ to }) => to));
  return [...new Set([...saturated, ...blocking])].flatMap((service) => {
    const queue: Queue = {
      service,
      size: scenario.services?.[service]?.queue ?? 0,
      dequeueIntervalMs: dequeueIntervalOf(scenario, service),
      isSaturated: saturated.has(service),
    };
    if (queue.dequeueIntervalMs === 0) return [];
    return [...forCurrentTimeouts(scenario, queue), ...withShorterTimeouts(scenario, queue)];
  });
}

/** Shorter queues alone: one for the caller that gives up first, and others for far more patient callers. */
function forCurrentTimeouts(scenario: Scenario, queue: Queue): SettingChange[] {
  if (!queue.isSaturated) return [];
  const sizes = timeoutsOfCallers(scenario, queue.service).map((ms) => sizeFor(ms, queue.dequeueIntervalMs));
  const smallest = Math.min(...sizes);
  const isWorthARun = (size: number) => size === smallest || size >= SIZE_RATIO_MIN * smallest;
  return [...new Set(sizes)]
    .filter((size) => size < queue.size && isWorthARun(size))
    .map((size) => queueChange(scenario, queue.service, size));
}

/** Shorter timeouts for callers that wait needlessly long, together with a queue that fits the new timeouts. */
function withShorterTimeouts(scenario: Scenario, queue: Queue): SettingChange[] {
  const calls = callsTo(scenario, queue.service).map((call) => ({ ...call, ...timeoutFor(scenario, call) }));
  const shortestTimeoutMs = Math.min(...calls.map(({ ms }) => ms));
  const size = sizeFor(shortestTimeoutMs, queue.dequeueIntervalMs);
  if (size >= queue.size) return [];
  const callsToChange = calls.filter(({ overrides }) => overrides.length > 0);
  return shorterTimeouts(scenario, callsToChange).flatMap((timeoutChange) => {
    const bothChanges = combined([timeoutChange, queueChange(scenario, queue.service, size)]);
    // If the queue never filled up, the timeout alone may be enough.
    return queue.isSaturated ? [bothChanges] : [timeoutChange, bothChanges];
  });
}

/** A server holds these shares of the calls that it can finish before their callers give up. */
const BACKLOG_SHARES = [1, 1 / 4];

/** For each saturated service: a smaller backlog. Calls in progress share the cores, so they delay each other as waiting calls do. */
export const boundedBacklogs = (scenario: Scenario, result: Result): SettingChange[] =>
  [...partsWithoutHeadroom(result, "services")].flatMap((name) =>
    BACKLOG_SHARES.flatMap((share) =>
      backlogChange(scenario, name, Math.floor(share * longestQueue(scenario, name))),
    ),
  );

/** Limits the calls that a server holds: by its queue alone, if its threads leave room for one. */
function backlogChange(scenario: Scenario, name: string, callsMax: number): SettingChange[] {
  const { threads = "none", queue = 0 } = scenario.services?.[name] ?? {};
  if (threads === "none" || callsMax === 0 || threads + queue <= callsMax) return [];
  if (threads < callsMax) return [queueChange(scenario, name, callsMax - threads)];
  const half = Math.ceil(callsMax / 2);
  const fewerThreads = threadsChange(scenario, name, half);
  return [queue > half ? combined([fewerThreads, queueChange(scenario, name, half)]) : fewerThreads];
}

export const queueChange = ({ services }: Scenario, name: string, size: number): SettingChange => ({
  what: `a queue of ${allDigitsText(size)} ${size === 1 ? "call" : "calls"} at each server of ${name} instead of ${allDigitsText(services?.[name]?.queue ?? 0)}`,
  overrides: [`${serviceKey(name, services?.[name])}.queue=${size}`],
});

const sizeFor = (timeoutMs: number, dequeueIntervalMs: number): number =>
  Math.max(1, Math.floor((WAIT_SHARE_MAX * timeoutMs) / dequeueIntervalMs));

/** The longest queue before a service with which its least patient caller gets a response in time; 0 if the service needs no queue. */
export function longestQueue(scenario: Scenario, name: string): number {
  const dequeueIntervalMs = dequeueIntervalOf(scenario, name);
  const [timeoutMs = Number.POSITIVE_INFINITY] = timeoutsOfCallers(scenario, name);
  return dequeueIntervalMs === 0 ? 0 : sizeFor(timeoutMs, dequeueIntervalMs);
}

/** The mean time after which a busy server takes the next call from its queue [ms]; 0 without calls or without a limit on threads. */
function dequeueIntervalOf(scenario: Scenario, name: string): number {
  const { threads = "none", cores = Number.POSITIVE_INFINITY } = scenario.services?.[name] ?? {};
  if (threads === "none") return 0;
  // A call holds a thread for `heldMs` and a core for `workMs`. The scarcer resource sets the pace.
  const loads = estimateLoad(scenario).services.get(name)?.loads ?? [];
  return Math.max(0, ...loads.map(({ heldMs, workMs }) => Math.max(heldMs / threads, workMs / cores)));
}

/** The timeouts of a service's callers, the shortest first: of users whose requests need it, and of calls anywhere above it. */
function timeoutsOfCallers(scenario: Scenario, name: string): number[] {
  const { services = {}, requests = {}, client } = scenario;
  const dependenceOf = outageEffectsOf(scenario)(name);
  const userTimeouts = Object.entries(requests).flatMap(([requestType, { does }]) => {
    const { wifi, cellular } = timeoutOf(scenario, requestType);
    const needsService = dependenceOf(does as readonly ServiceWork[]).needed > 0;
    return needsService ? [Math.max(wifi, cellular)] : [];
  });
  const defaultTimeout = Math.max(client.timeout.wifi, client.timeout.cellular);
  const graph = new Map(Object.entries(services).map(([from, service]) => [from, callsOfService(service)]));
  const above = traverseCalls([name], callersIn(graph)).met;
  const serviceTimeouts = Object.values(services).flatMap(({ calls }) =>
    Object.entries(calls).flatMap(([to, terms]) => (above.has(to) ? (terms?.timeout ?? []) : [])),
  );
  if (userTimeouts.length === 0) userTimeouts.push(defaultTimeout);
  return [...userTimeouts, ...serviceTimeouts].filter(Number.isFinite).sort((a, b) => a - b);
}
