/** The few messages that wait in a healthy queue. An outage strands them, and a scaled run rarely has one of them. */
import { range } from "d3-array";
import { power } from "../../kernel/power.ts";
import type { QueueSpec } from "../parts/queues.ts";
import { NO_LIMIT } from "../units/unit.ts";
import { freeShare, waitingShare } from "./pools.ts";

type QueueKeys = Pick<QueueSpec, "failure" | "retries" | "retryPause"> &
  Partial<Pick<QueueSpec, "ackLoss" | "poison" | "backOff" | "retryPauseMax" | "readBy">>;

/** The real load of one instance of a queue. */
export interface QueueLoad {
  readonly ratePerMs: number;
  readonly consumers: number;
  /** Mean time that a consumer takes for a message. */
  readonly messageMs: number;
}

/** Messages that wait for the same reason: their mean number, and the range of their ages. */
export interface WaitingMessages {
  readonly count: number;
  readonly fromAgeMs: number;
  readonly toAgeMs: number;
}

/** By Little's law. */
const between = (ratePerMs: number, fromAgeMs: number, toAgeMs: number): WaitingMessages => ({
  count: ratePerMs * (toAgeMs - fromAgeMs),
  fromAgeMs,
  toAgeMs,
});

/** For each retry: the share of the messages that need it, and the pause before it. */
export function retriesOf(keys: QueueKeys): { share: number; pauseMs: number }[] {
  const { failure, ackLoss = 0, poison = 0, retries, retryPause, backOff = 1 } = keys;
  const pauseMaxMs = Math.max(retryPause, keys.retryPauseMax ?? Number.POSITIVE_INFINITY);
  return range(retries).map((retry) => ({
    share: poison + (1 - poison) * power(failure + (1 - failure) * ackLoss, retry + 1),
    pauseMs: Math.min(pauseMaxMs, retryPause * power(backOff, retry)),
  }));
}

/** For each retry: the messages that wait for it, or whose current attempt will fail. */
export function waitingForRetries(keys: QueueKeys, { ratePerMs, messageMs }: QueueLoad): WaitingMessages[] {
  const waiting: WaitingMessages[] = [];
  for (const { share, pauseMs } of retriesOf(keys)) {
    const fromAgeMs = waiting.at(-1)?.toAgeMs ?? 0;
    waiting.push(between(share * ratePerMs, fromAgeMs, fromAgeMs + messageMs + pauseMs));
  }
  return waiting;
}

/** The messages that find all consumers busy, or the owner of their partition. Only a batch waits for a poll, and batches need the scale 1/1. */
export function waitingForConsumers(
  { readBy }: QueueKeys,
  { ratePerMs, consumers, messageMs }: QueueLoad,
): WaitingMessages {
  const lines = readBy === "owner" ? consumers : 1;
  const utilisation = consumers === NO_LIMIT ? 0 : (ratePerMs * messageMs) / consumers;
  const backlogShare = utilisation < 1 ? utilisation * waitingShare(consumers / lines, utilisation) : 1;
  // A crashed broker strands only the messages that it has had time to flush.
  const meanWaitMs = (messageMs * lines) / consumers / freeShare(utilisation);
  // A Poisson number with this mean is above 0 as often as some line has a backlog.
  return { count: lines * Math.log(1 / (1 - backlogShare)), fromAgeMs: 0, toAgeMs: 2 * meanWaitMs };
}

/** The messages whose calls to a service are open. These calls fail if the consumers' data centre is lost. */
export const inOpenCalls = (
  { retries }: QueueKeys,
  { ratePerMs, messageMs }: QueueLoad,
): WaitingMessages[] => (retries === 0 ? [] : [between(ratePerMs, 0, messageMs)]);
