import { durationText } from "../../result/number-text.ts";
import type { Result, Step } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import { type FormattedNumber, type SourcedNumber, sumAt, withText } from "../../result/text/message.ts";

/** A latency as users see it, and as a dashboard measures it: without the network between users and servers. */
interface Times {
  readonly user: SourcedNumber;
  readonly servers: SourcedNumber;
}

/**
 * Both latencies of a step. A reader who sees 42 ms for 2 ms of work would otherwise look for a fault. Undefined without answers, and for
 * the gala, whose users belong to the system.
 */
export function timesOf(result: Result, step: Step, quantile: "p50" | "p99"): Times | undefined {
  if (hasPackets(result) || result.latencyMs[step].service.count === 0) return undefined;
  const latency = (clock: "client" | "service") => sumAt(result, "latencyMs", step, clock, quantile);
  return { user: latency("client"), servers: latency("service") };
}

export const timeText = (time: SourcedNumber): FormattedNumber => withText(time, (ms) => durationText(ms, 2));
