import { group, sum } from "d3-array";
import type { MeasuredCalls, Traffic } from "./calls.ts";
import { secondsOf } from "./saved-counters.ts";

/** Measurements of a service, from the calls between services. */
export interface MeasuredService {
  readonly name: string;
  /** Number of requests in the measured period. */
  readonly requests: number;
  readonly rate: number;
  /** Requests a second in the busiest 5 minutes: all, and those that enter the system here. */
  readonly atPeak: { readonly rate: number; readonly entering: number };
  /** Number of requests that come from outside the system, or for whose answer nobody waits. */
  readonly entering: number;
  /** Number of messages among these. */
  readonly messages: number;
  /** Whether the number of its requests was not measured, but estimated as that of its most frequent call. */
  readonly isAssumed: boolean;
  /** Time that it takes for a request, in the mean [ms]; undefined if it was not measured. */
  readonly latencyMs: number | undefined;
  /** Its latency without the calls that it waits for [ms]. Below 0, the calls were parallel, or the period was too short. */
  readonly ownMs: number | undefined;
  readonly calls: readonly MeasuredCall[];
  /** Whether it is a database or another system without measurements of its own. */
  readonly isUnseen: boolean;
}

interface MeasuredCall {
  readonly to: string;
  readonly count: number;
  /** Number of calls for each request of the caller. */
  readonly times: number;
  readonly waitMs: number | undefined;
  readonly tookMs: number | undefined;
}

/** The services of a system, from the calls between them, and the calls that were left out to avoid cycles. */
export function measuredServices(traffic: Traffic): {
  services: readonly MeasuredService[];
  cut: readonly MeasuredCalls[];
} {
  const { calls, period } = traffic;
  const waited = calls.filter(({ from, isMessage }) => from !== undefined && !isMessage);
  const cut = closingCalls(waited);
  const byCallee = group(calls, ({ to }) => to);
  const made = new Set(waited.filter((call) => !cut.includes(call)));
  const byCaller = group(made, ({ from }) => from);
  const requestsOf = (name: string) => sum(byCallee.get(name) ?? [], ({ count }) => count);
  const peaks = new Map<string, number>();
  /** The rate of a service at the peak, as a multiple of its mean. As in the scenario, calls grow with the requests of their caller. */
  const peakOf = (name = ""): number => {
    const countOf = (call: MeasuredCalls) =>
      made.has(call) ? call.count * peakOf(call.from) : call.peakCount;
    const peak = peaks.get(name) ?? sum(byCallee.get(name) ?? [], countOf) / requestsOf(name);
    peaks.set(name, peak);
    return peak;
  };
  const services = [...byCallee].map(([name, incoming]): MeasuredService => {
    const requests = requestsOf(name);
    const timed = incoming.filter(({ tookMs }) => tookMs !== undefined);
    const latencyMs =
      timed.length === 0
        ? undefined
        : sum(timed, ({ tookMs = 0, count }) => tookMs * count) / sum(timed, ({ count }) => count);
    const outgoing = byCaller.get(name) ?? [];
    // A caller waits at least as long as the called service takes.
    const waits = sum(outgoing, ({ waitMs, tookMs = 0, count }) => ((waitMs ?? tookMs) * count) / requests);
    const entering = incoming.filter((call) => !made.has(call));
    return {
      name,
      requests,
      latencyMs,
      rate: requests / secondsOf(period),
      atPeak: {
        rate: (peakOf(name) * requests) / secondsOf(period),
        entering: sum(entering, ({ peakCount }) => peakCount) / secondsOf(period),
      },
      entering: sum(entering, ({ count }) => count),
      messages: sum(entering, ({ count, isMessage }) => (isMessage ? count : 0)),
      isAssumed: incoming.some((call) => call.isAssumed),
      ownMs: latencyMs === undefined ? undefined : latencyMs - waits,
      calls: outgoing.map(({ to, count, waitMs, tookMs }) => ({
        to,
        count,
        times: count / requests,
        waitMs,
        tookMs,
      })),
      isUnseen: incoming.every((call) => call.isUnseen) && outgoing.length === 0,
    };
  });
  return { services: services.sort((a, b) => b.rate - a.rate || (a.name < b.name ? -1 : 1)), cut };
}

/** The rarest calls without which no service calls itself, directly or through others. */
function closingCalls(calls: readonly MeasuredCalls[]): MeasuredCalls[] {
  const next = new Map<string, string[]>();
  const leadsTo = (from: string, to: string): boolean => {
    const seen = new Set([from]);
    for (const name of seen) {
      if (name === to) return true;
      for (const called of next.get(name) ?? []) seen.add(called);
    }
    return false;
  };
  return [...calls]
    .sort((a, b) => b.count - a.count)
    .filter(({ from = "", to }) => {
      if (leadsTo(to, from)) return true;
      next.set(from, [...(next.get(from) ?? []), to]);
      return false;
    });
}
