/**
 * The limits of a queue whose consumers call a service or a database. Only the calls of simulated messages are made, and the others copy
 * them (`model/queues/copied-calls.ts`). So the consumers see only what these few calls meet.
 */
import { cumsum, sum } from "d3-array";
import { power } from "../../../kernel/power.ts";
import { activeFaults } from "../../names.ts";
import { faultTarget } from "../../parts/faults.ts";
import type { Fault, Scenario } from "../../scenario.ts";
import { callsOf } from "../../services/operations.ts";
import { shareOfCallsOver } from "../../services/times.ts";
import { serverCount } from "../../services/work.ts";
import { type LoadEstimate, type PartLoad, utilisationOf } from "../flow/flow.ts";
import type { WorkLoad } from "../flow/work-loads.ts";
import { WHOLE_MIN } from "./pools.ts";
import { failedAttempts, LOSSES_NEGLIGIBLE, type QueueFacts, RARE_MESSAGES_MIN } from "./queue-facts.ts";

/** A service that the calls of consumers reach, with the kinds of work that they cause there. */
interface Callee {
  readonly name: string;
  readonly part: PartLoad<WorkLoad>;
  readonly loads: readonly WorkLoad[];
}

export function ofConsumerCalls(scenario: Scenario, flow: LoadEstimate, queue: QueueFacts): number[] {
  const callees = calleesOf(flow, queue.spec.calls);
  if (callees.length === 0) return [];
  const faults = activeFaults(scenario).filter(
    (fault) => fault.at < scenario.run.to && mayReach(fault, callees),
  );
  const mayDrain = queue.mayHaveBacklog || faults.length > 0;
  const ofSaturation = mayDrain && callees.some((callee) => maySaturate(queue, callee, faults));
  // Enough whole consumers behave like all of them, whatever their calls meet.
  const wholeK = queue.spec.consumers / WHOLE_MIN;
  return [
    ...ofLongCalls(scenario, queue).map((k) => Math.max(wholeK, k)),
    ...(ofSaturation ? [queue.spec.consumers / OPEN_CALLS_MIN] : []),
    ...faults.flatMap((fault) => {
      const forMs = fault.for ?? scenario.run.to - fault.at;
      const calls = queue.count * queue.rateDuring(fault.at, forMs) * forMs;
      const seenK = calls / Math.max(FAULT_CALLS_MIN, RARE_MESSAGES_MIN / hitShareOf(fault, scenario));
      return [Math.max(wholeK, seenK), ...ofCountedMessages(queue, calls)];
    }),
  ];
}

/** A call is long from this multiple of the usual time, and from this share of the allowed age. */
const LONG_CALL = { factor: 10, shareOfAge: 0.1 };

/** About k calls copy a long one, and must leave most consumers free. And a few simulated calls must be late, if any real ones are. */
function ofLongCalls(scenario: Scenario, queue: QueueFacts): number[] {
  const { spec, count, usualMessageMs, allowedAgeMs, messagesInRun } = queue;
  const callsOver = (ms: number) =>
    count * messagesInRun() * shareOfCallsOver(scenario, spec.calls ?? "", ms);
  if (
    callsOver(Math.max(LONG_CALL.factor * usualMessageMs, LONG_CALL.shareOfAge * allowedAgeMs)) <=
    LOSSES_NEGLIGIBLE
  )
    return [];
  const late = callsOver(allowedAgeMs);
  return [spec.consumers / OPEN_CALLS_MIN, ...(late > LOSSES_NEGLIGIBLE ? [late / RARE_MESSAGES_MIN] : [])];
}

function calleesOf({ services }: LoadEstimate, called: string | undefined): Callee[] {
  const allLoads = [...services.values()].flatMap(({ loads }) => loads);
  const kinds = new Set([called]);
  for (const kind of kinds)
    for (const { to } of callsOf(allLoads.find((load) => load.kind === kind)?.work ?? [])) kinds.add(to);
  return [...services].flatMap(([name, part]) => {
    const loads = part.loads.filter(({ kind }) => kinds.has(kind));
    return loads.length === 0 ? [] : { name, part, loads };
  });
}

/** Whether a fault may change what the calls of consumers meet. */
function mayReach(fault: Fault, callees: readonly Callee[]): boolean {
  const { to, names } = faultTarget(fault);
  if (to === "queue" || "carrier" in fault) return false;
  return to !== "service" || names === "all" || callees.some(({ name }) => names.includes(name));
}

/**
 * Simulated calls that must be open while all consumers wait for a saturated service. Its waits then limit the calls that cause them, and
 * fewer calls would swing between an idle service and a long backlog.
 */
const OPEN_CALLS_MIN = 4;
/** From this load on, a service's waits slow its callers noticeably. */
const SATURATED_LOAD = 0.9;

/** Whether consumers that work off a backlog can saturate a service. A fault of that service can make any load too much. */
function maySaturate(queue: QueueFacts, { name, part, loads }: Callee, faults: readonly Fault[]): boolean {
  const { spec, count, ratePerMs, usualMessageMs, consumersAfterActions } = queue;
  const consumers = Math.max(spec.consumers, ...consumersAfterActions);
  const extraRps = 1000 * count * Math.max(0, consumers / usualMessageMs - ratePerMs);
  const draining = [...part.loads, ...loads.map((load) => ({ ...load, rateRps: extraRps }))];
  const slower = sum(faults, (fault) =>
    fault.kind === "grayService" && fault.service === name ? (fault.slower ?? 1) - 1 : 0,
  );
  return (1 + slower) * utilisationOf({ ...part, loads: draining }) >= SATURATED_LOAD;
}

/** Simulated calls needed during a fault. A change then reaches the consumers within a fifth of it. */
const FAULT_CALLS_MIN = 20;

/** The share of a component's calls that a fault hits. */
function hitShareOf(fault: Fault, scenario: Scenario): number {
  const service = "service" in fault ? scenario.services?.[fault.service] : undefined;
  const victims = "servers" in fault && typeof fault.servers === "number" ? fault.servers : undefined;
  const ofServers =
    service === undefined || victims === undefined ? 1 : victims / serverCount(service, scenario);
  const ofCalls = ("failures" in fault && fault.failures) || ("loss" in fault && fault.loss) || 1;
  return Math.min(1, ofServers) * ofCalls;
}

/**
 * No formula says what share of the calls every fault fails. So a run must see the smallest share that can miss a budget on late or dead
 * messages. Such a message has failed all attempts within the allowed lag, which needs many failed calls unless that is only one attempt.
 */
function ofCountedMessages({ spec, allowedLagMs, allowedMessages }: QueueFacts, calls: number): number[] {
  const agesMs = cumsum(failedAttempts(spec), ({ pauseMs }) => pauseMs);
  const attempts = 1 + agesMs.filter((ageMs) => ageMs <= allowedLagMs).length;
  return allowedMessages().map((allowed) => {
    const failedShare = power(Math.min(1, Math.max(allowed, LOSSES_NEGLIGIBLE) / calls), 1 / attempts);
    return Math.max(allowed, failedShare * calls) / RARE_MESSAGES_MIN;
  });
}
