import { sum } from "d3-array";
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
  const awaited = calls.filter(({ from, isMessage }) => from !== undefined && !isMessage);
  const cut = closingCalls(awaited);
  // Only these calls stay calls in the model. All others become requests from outside.
  const internal = new Set(awaited.filter((call) => !cut.includes(call)));
  const byCallee = Map.groupBy(calls, ({ to }) => to);
  const byCaller = Map.groupBy(internal, ({ from }) => from);
  const peakFactorOf = peakFactors(byCallee, internal);
  const seconds = secondsOf(period);
  const services = [...byCallee].map(([name, incoming]): MeasuredService => {
    const requests = countOf(incoming);
    const entering = incoming.filter((call) => !internal.has(call));
    const outgoing = byCaller.get(name) ?? [];
    const latencyMs = meanLatencyMs(incoming);
    return {
      name,
      requests,
      latencyMs,
      rate: requests / seconds,
      atPeak: {
        rate: (peakFactorOf(name) * requests) / seconds,
        entering: sum(entering, ({ peakCount }) => peakCount) / seconds,
      },
      entering: countOf(entering),
      messages: countOf(entering.filter(({ isMessage }) => isMessage)),
      isAssumed: incoming.some((call) => call.isAssumed),
      ownMs: latencyMs === undefined ? undefined : latencyMs - waitPerRequestMs(outgoing, requests),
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

const countOf = (calls: readonly MeasuredCalls[]): number => sum(calls, ({ count }) => count);

function meanLatencyMs(calls: readonly MeasuredCalls[]): number | undefined {
  const timed = calls.filter(({ tookMs }) => tookMs !== undefined);
  if (timed.length === 0) return undefined;
  return sum(timed, ({ tookMs = 0, count }) => tookMs * count) / countOf(timed);
}

/** If a caller's wait was not measured, it is at least the time that the called service takes. */
function waitPerRequestMs(calls: readonly MeasuredCalls[], requests: number): number {
  return sum(calls, ({ waitMs, tookMs = 0, count }) => ((waitMs ?? tookMs) * count) / requests);
}

/**
 * Returns the function that gives a service's rate at the peak, as a multiple of its mean. Requests from outside have their measured peak.
 * Internal calls grow with the requests of their caller, as they do in the scenario.
 */
function peakFactors(
  byCallee: ReadonlyMap<string, readonly MeasuredCalls[]>,
  internal: ReadonlySet<MeasuredCalls>,
): (service: string) => number {
  const factors = new Map<string, number>();
  const countAtPeak = (call: MeasuredCalls): number =>
    internal.has(call) ? call.count * factorOf(call.from ?? "") : call.peakCount;
  const factorOf = (service: string): number => {
    const incoming = byCallee.get(service) ?? [];
    return factors.getOrInsertComputed(service, () => sum(incoming, countAtPeak) / countOf(incoming));
  };
  return factorOf;
}

/** The rarest calls without which no service calls itself, directly or through others. */
function closingCalls(calls: readonly MeasuredCalls[]): MeasuredCalls[] {
  const callees = new Map<string, string[]>();
  const leadsTo = (from: string, to: string): boolean => {
    const seen = new Set([from]);
    for (const name of seen) {
      if (name === to) return true;
      for (const called of callees.get(name) ?? []) seen.add(called);
    }
    return false;
  };
  const closing: MeasuredCalls[] = [];
  // The most frequent calls are added first, so a cycle is closed by its rarest call.
  for (const call of calls.toSorted((a, b) => b.count - a.count)) {
    const { from = "", to } = call;
    if (leadsTo(to, from)) closing.push(call);
    else callees.getOrInsert(from, []).push(to);
  }
  return closing;
}
