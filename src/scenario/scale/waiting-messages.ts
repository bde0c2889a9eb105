/** The few messages that wait in a healthy queue. An outage strands them, and a scaled run rarely has one of them. */
import { power } from "../../kernel/power.ts";
import type { QueueSpec } from "../parts/queues.ts";
import { waitingShare } from "./pools.ts";

type QueueKeys = Pick<QueueSpec, "failure" | "retries" | "retryPause"> &
  Partial<Pick<QueueSpec, "ackLoss" | "poison" | "backOff" | "retryPauseMax">>;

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

/** For each retry: the messages that wait for it, or whose current attempt will fail. */
export function waitingForRetries(keys: QueueKeys, { ratePerMs, messageMs }: QueueLoad): WaitingMessages[] {
  const { failure, ackLoss = 0, poison = 0, retries, retryPause, backOff = 1 } = keys;
  const pauseMaxMs = Math.max(retryPause, keys.retryPauseMax ?? Number.POSITIVE_INFINITY);
  const waiting: WaitingMessages[] = [];
  for (let retry = 0; retry < retries; retry++) {
    const share = poison + (1 - poison) * power(failure + (1 - failure) * ackLoss, retry + 1);
    const fromAgeMs = waiting.at(-1)?.toAgeMs ?? 0;
    const pauseMs = Math.min(pauseMaxMs, retryPause * power(backOff, retry));
    waiting.push(between(share * ratePerMs, fromAgeMs, fromAgeMs + messageMs + pauseMs));
  }
  return waiting;
}

/** The messages that find all consumers busy. Only a batch waits for a poll, and batches need the scale 1/1. */
export function waitingForConsumers({ ratePerMs, consumers, messageMs }: QueueLoad): WaitingMessages {
  const utilisation = (ratePerMs * messageMs) / consumers;
  const backlogShare = utilisation < 1 ? utilisation * waitingShare(consumers, utilisation) : 1;
  // A Poisson number with this mean is above 0 as often as the queue has a backlog.
  return { count: Math.log(1 / (1 - backlogShare)), fromAgeMs: 0, toAgeMs: 0 };
}

/** The messages whose calls to a service are open. These calls fail if the consumers' data centre is lost. */
export const inOpenCalls = (
  { retries }: QueueKeys,
  { ratePerMs, messageMs }: QueueLoad,
): WaitingMessages[] => (retries === 0 ? [] : [between(ratePerMs, 0, messageMs)]);
