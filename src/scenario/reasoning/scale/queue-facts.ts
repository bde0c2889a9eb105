/** Collects the facts about a queue that its rules of scale need: the rate of messages, the time for each, and the faults and actions that affect it. */

import { range, sum } from "d3-array";
import { power } from "../../../kernel/power.ts";
import { hasTrait } from "../../../result/fault-traits.ts";
import type { Shape, Subject } from "../../../result/figures/budget-figures.ts";
import { isOn } from "../../../result/figures/budget-figures.ts";
import { limitedQueue } from "../../../result/figures/target.ts";
import { activeActions, activeFaults, valuesByHand } from "../../names.ts";
import { settingOfQueue } from "../../parts/actions.ts";
import { BANK } from "../../parts/bank.ts";
import { faultTarget } from "../../parts/faults.ts";
import { isBuiltIn, mostWorkingConsumers, type QueueSpec, queueCount } from "../../parts/queues.ts";
import { busiestSetShare } from "../../places/sets.ts";
import type { Budget, Fault, Scenario } from "../../scenario.ts";
import { messagesTo } from "../../services/operations.ts";
import { meanMs } from "../../services/times.ts";
import { isBuiltInBank } from "../../steps.ts";
import { type Count, NO_LIMIT } from "../../units/unit.ts";
import { busyPlaces, estimateLoad, type LoadEstimate, utilisationOf } from "../flow/flow.ts";
import { begunIn } from "../flow/rates.ts";
import { skewOfSets } from "../flow/set-loads.ts";
import { withSteadyTraffic } from "../flow/steady.ts";
import { crowdingOfSets } from "./crowded-set.ts";
import { callMsDuring } from "./partners.ts";
import { BUSY_MIN } from "./pools.ts";

/** Simulated messages needed, on average, in a rare event. Only 5 % of the runs then have none. */
export const RARE_MESSAGES_MIN = 3;

/** With fewer lost messages on average, the five runs of a check rarely have one even at 1/1. */
export const LOSSES_NEGLIGIBLE = 0.02;

/** One instance of a queue. Unless a queue is shared, each set (cell) has an instance. Rates and sizes are those of the real system. */
export interface QueueFacts {
  readonly spec: QueueSpec;
  readonly isBuiltIn: boolean;
  /** Number of instances. */
  readonly count: number;
  /** Share of the messages in the busiest instance. */
  readonly busiestShare: number;
  /** Timeout of the consumers' calls. */
  readonly timeoutMs: number;
  readonly allowedLagMs: number;
  /** The shortest of that, and of the limits of budgets on its age. */
  readonly allowedAgeMs: number;
  /** Rate of messages at the peak of all traffic, and its mean in a period. */
  readonly ratePerMs: number;
  rateDuring(atMs: number, forMs: number): number;
  /** Mean rate from the start of a fault. A fault of some sets may hit the quietest instance. */
  rateWhereHit(fault: Fault, forMs: number): number;
  /** The highest rate in an instance, as a multiple of the mean: see `crowdingOfSets`. In an own queue, unequal regions count, too. */
  readonly skew: number;
  messagesInRun(): number;
  /** For each budget that counts messages, such as late or dead ones: how many it allows in all instances. */
  allowedMessages(): number[];
  /** Whether dead letters count only as late, because reconciliation repairs them. */
  readonly repairsDeadLetters: boolean;
  /** Mean time that a consumer takes for a message. */
  readonly usualMessageMs: number;
  /** The faults that may leave a backlog. */
  readonly faults: readonly (Fault & { readonly forMs: number })[];
  /** The faults that slow the consumers, each with the time that a message then takes. */
  readonly slowdowns: readonly (Fault & { readonly messageMs: number; readonly forMs: number })[];
  /** The numbers of consumers that actions set, and the most of an autoscaler. */
  readonly consumersAfterActions: readonly number[];
  /** The rate of messages from which a backlog grows, in the whole instance, at its busiest owner or at its external service. */
  readonly capacityPerMs: number;
  /** Whether the consumers are busy, or a fault or action affects the queue. */
  readonly mayHaveBacklog: boolean;
}

export function queueFacts(
  scenario: Scenario,
  flow: LoadEstimate,
  name: string,
  written: QueueSpec,
): QueueFacts {
  const spec = asAtPeak(scenario, flow, name, written);
  const { run, partners, bank, queues } = scenario;
  // The built-in wallet queue calls the built-in bank without naming it.
  const calls = name === "wallet" && isBuiltInBank(BANK, scenario) ? BANK : spec.calls;
  const { timeout } = partners?.[spec.calls ?? ""] ?? bank;
  const usualMessageMs = flow.queues.get(name)?.loads[0]?.heldMs ?? meanMs(spec.serviceTime);

  const count = queueCount(spec, scenario);
  const { quietest, busiest, busiestShare } = count === 1 ? SINGLE_INSTANCE : spreadOverSets(scenario);
  const ratePerMs = messagesRps(scenario, flow, name) / 1000 / count;
  const rateDuring = (fromMs: number, forMs: number): number => {
    const steady = withSteadyTraffic(scenario, { fromMs, toMs: fromMs + forMs });
    // A period without traffic may still hold the backlog of a busier one, so the peak rate stands in.
    return messagesRps(steady, estimateLoad(steady), name) / 1000 / count || ratePerMs;
  };
  const rateWhereHit = (fault: Fault, forMs: number): number => {
    const isOfSomeSets = "sets" in fault && fault.sets !== "all";
    return rateDuring(fault.at, forMs) * (isOfSomeSets ? quietest : 1);
  };
  const runMs = run.to - run.begin;
  const messagesInRun = () => rateDuring(run.begin, runMs) * runMs;

  const faults = activeFaults(scenario)
    .filter((fault) => fault.at < run.to && mayCauseBacklog(fault, name, { ...spec, calls }))
    .map((fault) => ({ ...fault, forMs: fault.for ?? run.to - fault.at }));
  const slowdowns = faults
    .map((fault) => ({ ...fault, messageMs: messageMsDuring(fault, usualMessageMs, timeout) }))
    .filter(({ messageMs }) => messageMs > usualMessageMs);
  const skew = isBuiltIn(name, spec) ? busiest : Math.max(busiest, count * busiestShare);
  const allowedLagMs = spec.allowedLag ?? queues.allowedLag;
  const partner = flow.partners.get(spec.calls ?? "");
  const capacityPerMs = Math.min(
    1 / usualMessageMs / busiestConsumersShare(spec),
    partner === undefined || ratePerMs === 0 ? NO_LIMIT : ratePerMs / utilisationOf(partner),
  );
  return {
    spec,
    isBuiltIn: isBuiltIn(name, spec),
    count,
    busiestShare,
    timeoutMs: timeout,
    allowedLagMs,
    allowedAgeMs: Math.min(allowedLagMs, ...allowedAges(scenario, name)),
    ratePerMs,
    rateDuring,
    rateWhereHit,
    skew,
    messagesInRun,
    allowedMessages: () => allowedMessages(scenario, name, count * messagesInRun()),
    repairsDeadLetters: isBuiltIn(name, spec) && queues.reconciliation.enabled,
    usualMessageMs,
    capacityPerMs,
    faults,
    slowdowns,
    consumersAfterActions: [
      ...valuesByHand(scenario, settingOfQueue(name)),
      ...(spec.scaling ? [mostWorkingConsumers(written)] : []),
    ],
    mayHaveBacklog:
      skew * ratePerMs >= BUSY_MIN * capacityPerMs || faults.length > 0 || hasAction(scenario, name, calls),
  };
}

/** A backlog matters most at the peak, when an autoscaler has about as many consumers as are busy. */
function asAtPeak(scenario: Scenario, flow: LoadEstimate, name: string, spec: QueueSpec): QueueSpec {
  const load = flow.queues.get(name);
  if (spec.scaling === undefined || load === undefined) return spec;
  const busy = Math.ceil(busyPlaces(load) * (spec.isShared ? 1 : busiestSetShare(scenario)));
  return {
    ...spec,
    consumers: Math.min(mostWorkingConsumers(spec), Math.max(1, spec.scaling.min, busy)) as Count,
  };
}

/** The share of an instance's messages that its busiest consumer gets. */
function busiestConsumersShare({ readBy, order, partitions, consumers, largest = 0 }: QueueSpec): number {
  if (readBy === "owner") return largest + ((1 - largest) * Math.ceil(partitions / consumers)) / partitions;
  return Math.max(1 / consumers, order === "user" ? largest : 0);
}

/** For each attempt at a message: the share of the messages that fail it, and the pause that follows. After the last, they are dead. */
export function failedAttempts(spec: QueueSpec): { share: number; pauseMs: number }[] {
  const { failure, ackLoss, poison, retries, retryPause, retryPauseMax, backOff } = spec;
  return range(retries + 1).map((attempt) => ({
    share: poison + (1 - poison) * power(failure + (1 - failure) * ackLoss, attempt + 1),
    pauseMs:
      attempt === retries
        ? Number.POSITIVE_INFINITY
        : Math.min(Math.max(retryPause, retryPauseMax), retryPause * power(backOff, attempt)),
  }));
}

const SINGLE_INSTANCE = { quietest: 1, busiest: 1, busiestShare: 1 };

/** The lowest and highest rate in a set, as multiples of the mean, and the share of messages in the busiest set. */
const spreadOverSets = (scenario: Scenario) => ({
  quietest: skewOfSets(scenario).quietest,
  busiest: crowdingOfSets(scenario),
  busiestShare: busiestSetShare(scenario),
});

function messageMsDuring(fault: Fault, usualMs: number, timeoutMs: number): number {
  if (hasTrait(fault, "degrades partner")) return callMsDuring(fault, usualMs, timeoutMs);
  return fault.kind === "stopConsumers" ? usualMs * (fault.slower ?? 1) : usualMs;
}

/** Whether an action changes a setting of the queue, or of the external service that its consumers call. */
function hasAction(scenario: Scenario, queue: string, callee: string | undefined): boolean {
  return activeActions(scenario).some(
    ({ set: key }) => key.startsWith(`queues.${queue}.`) || key.startsWith(`partners.${callee}.`),
  );
}

/** The budgets on a queue whose metrics have a subject, and perhaps a shape. */
const budgetsOn = ({ budgets }: Scenario, queue: string, subject: Subject, shape?: Shape): Budget[] =>
  budgets.filter((budget) => isOn(budget, subject, shape) && limitedQueue(budget) === queue);

const allowedAges = (scenario: Scenario, queue: string): number[] =>
  budgetsOn(scenario, queue, "message age").flatMap(({ max }) => max ?? []);

const allowedMessages = (scenario: Scenario, queue: string, messages: number): number[] => [
  ...budgetsOn(scenario, queue, "counter").flatMap(({ max }) => max ?? []),
  ...budgetsOn(scenario, queue, "late messages", "share").map(({ max = 1 }) => max * messages),
];

const messagesRps = (scenario: Scenario, flow: LoadEstimate, name: string): number =>
  flow.queues.get(name)?.loads[0]?.rateRps ?? builtInRps(scenario, flow, name);

/**
 * Messages to a built-in queue in all sets: one for each red packet that is won, one for each that is sent (`orders`) or opened (other queues),
 * and the messages that requests and services publish [1/s].
 */
function builtInRps(scenario: Scenario, { access, services }: LoadEstimate, name: string): number {
  const { shake, send, open } = begunIn(scenario, undefined).steps;
  const won = Math.min(shake, scenario.packets.release.rate);
  const loads = [access, ...services.values()].flatMap((part) => part.loads);
  return (
    won +
    (name === "orders" ? send : open) +
    sum(loads, ({ rateRps, work }) => rateRps * messagesTo(name, work))
  );
}

/** Whether a fault may leave a backlog in a queue. Any data centre or region may have its consumers, or publishers that keep their messages. */
function mayCauseBacklog(fault: Fault, queue: string, { calls, isShared }: QueueSpec): boolean {
  const { to, names } = faultTarget(fault);
  if (to === "queue") return names.includes(queue);
  if (to === "partner") return calls !== undefined && names.includes(calls);
  return to === "campus" || to === "region" || (to === "line" && isShared === true);
}
