import { wholeText } from "../../../../result/number-text.ts";
import type { Result } from "../../../../result/result.ts";
import { serviceKey } from "../../../../result/service-key.ts";
import { estimateLoad } from "../../../../scenario/flow/flow.ts";
import { silencesIn } from "../../../../scenario/flow/silence.ts";
import type { ServiceWork } from "../../../../scenario/parts/services.ts";
import { timeoutOf } from "../../../../scenario/patience.ts";
import type { Scenario } from "../../../../scenario/scenario.ts";
import { combined } from "../../change.ts";
import { partsWithoutHeadroom } from "../lacking.ts";
import { blockingCalls, callsTo, timeoutFor } from "./blocking-calls.ts";
import { shorterTimeouts } from "./calls.ts";
import type { SettingChange } from "./change.ts";

/** Maximum wait in a queue, as a share of the caller's timeout. */
const WAITED = 0.5;
/** Two sizes of a queue are worth a run each if the larger one is at least this many times the smaller one. */
const APART = 2;

/**
 * Queues before saturated services that are short enough for an answer in time: for the caller that gives up first, and for more patient ones. If
 * callers have no short timeout, the queue is also tried together with one, and is made for it.
 */
export function queueSizes(scenario: Scenario, result: Result): SettingChange[] {
  const full = partsWithoutHeadroom(result, "services");
  // A part whose callers are stuck has nothing to do until a timeout frees them.
  const called = blockingCalls(scenario, result).flatMap((calls) => calls.map(({ to }) => to));
  return [...new Set([...full, ...called])].flatMap((name): SettingChange[] => {
    const { threads = "none", queue = 0 } = scenario.services?.[name] ?? {};
    const eachMs = turnMs(scenario, name);
    if (threads === "none" || eachMs === 0) return [];
    const sizeFor = (ms: number) => placesWithin(ms, eachMs);
    const [least = queue, ...others] = new Set(timeoutsOfCallers(scenario, name).map(sizeFor));
    const sizes = [least, ...others.filter((size) => size >= APART * least)].filter((size) => size < queue);
    const limits = callsTo(scenario, name).map((call) => ({ ...call, ...timeoutFor(scenario, call) }));
    const shorter = limits.filter(({ overrides }) => overrides.length > 0);
    const together = sizeFor(Math.min(...limits.map(({ ms }) => ms)));
    const timeouts = shorterTimeouts(scenario, shorter);
    return [
      ...(full.has(name) ? sizes : []).map((size) => queueChange(scenario, name, size)),
      ...(together >= queue ? [] : timeouts).flatMap((timeout) => [
        // A queue that never filled up may add nothing to the timeout.
        ...(full.has(name) ? [] : [timeout]),
        combined([timeout, queueChange(scenario, name, together)]),
      ]),
    ];
  });
}

export const queueChange = ({ services }: Scenario, name: string, size: number): SettingChange => ({
  what: `a queue of ${wholeText(size)} ${size === 1 ? "call" : "calls"} at each server of ${name} instead of ${wholeText(services?.[name]?.queue ?? 0)}`,
  overrides: [`${serviceKey(name, services?.[name])}.queue=${size}`],
});

const placesWithin = (timeoutMs: number, eachMs: number): number =>
  Math.max(1, Math.floor((WAITED * timeoutMs) / eachMs));

/** The longest queue before a service with which its least patient caller gets an answer in time; 0 if the service needs no queue. */
export function longestQueue(scenario: Scenario, name: string): number {
  const eachMs = turnMs(scenario, name);
  const [timeoutMs = Number.POSITIVE_INFINITY] = timeoutsOfCallers(scenario, name);
  return eachMs === 0 ? 0 : placesWithin(timeoutMs, eachMs);
}

/** The mean time after which a busy server takes the next request from its queue [ms]; 0 without requests. */
function turnMs(scenario: Scenario, name: string): number {
  const { threads = "none", cores = Number.POSITIVE_INFINITY } = scenario.services?.[name] ?? {};
  if (threads === "none") return 0;
  // With few cores, a server drains its queue only as fast as these work.
  const loads = estimateLoad(scenario).services.get(name)?.loads ?? [];
  return Math.max(0, ...loads.map(({ heldMs, workMs }) => Math.max(heldMs / threads, workMs / cores)));
}

/** The timeouts of a service's callers, the shortest first: of users whose requests need it, and of other services. */
function timeoutsOfCallers(scenario: Scenario, name: string): number[] {
  const { services = {}, requests = {}, client } = scenario;
  const needs = silencesIn(scenario)(name);
  const ofUsers = Object.entries(requests).flatMap(([step, { does }]) => {
    const { wifi, cellular } = timeoutOf(scenario, step);
    return needs(does as readonly ServiceWork[]).needed > 0 ? [Math.max(wifi, cellular)] : [];
  });
  const usual = Math.max(client.timeout.wifi, client.timeout.cellular);
  const ofCalls = Object.values(services).flatMap(({ calls }) => calls[name]?.timeout ?? []);
  const all = [...(ofUsers.length > 0 ? ofUsers : [usual]), ...ofCalls];
  return all.filter(Number.isFinite).sort((a, b) => a - b);
}
