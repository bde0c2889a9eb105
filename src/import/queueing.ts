import { mean, sum } from "d3-array";
import type { Result } from "../result/result.ts";
import { run } from "../run/run.ts";
import type { ModelService } from "./model.ts";
import { readBack } from "./read-back.ts";
import { scenarioText } from "./scenario-text.ts";

/** Calls that the run simulates, and its shortest length [ms]. */
const CALLS = 100_000;
const SHORTEST = 20_000;

/** Threads of a service without a limit: from its busy threads, the run shows how long requests take. */
const MANY_THREADS = 10_000;

/**
 * Subtracts simulated queueing from the measured waits: requests that wait for a core, or for the next period of a CPU limit. Only the rest
 * is written as a wait or as `network`. Otherwise the model would count a queue twice, and it would not grow with the load.
 */
export async function withoutQueues(all: readonly ModelService[]): Promise<ModelService[]> {
  const services = all.map(withMeasuredServers).map((service) => ({
    ...service,
    entering: meanEntering(service),
    threads: service.threads ?? MANY_THREADS,
  }));
  const scenario = readBack(scenarioText(services, { name: "queues", head: [] }));
  const calls = sum(services, ({ from }) => from.measured?.rate ?? 0);
  if (calls === 0) return [...all];
  const toMs = Math.min(scenario.run.to, Math.max(SHORTEST, (1000 * CALLS) / calls));
  const result = await run({ ...scenario, budgets: [] }, { toMs });
  const latencyOf = latencies(result, services);
  const queued = new Map(services.map((service) => [service.name, queueOf(service, latencyOf)]));
  return all.map((service) => {
    const { waitMs, calls } = service;
    return {
      ...service,
      waitMs: Math.max(0, waitMs - (queued.get(service.name) ?? 0)),
      calls: calls.map((call) => {
        const called = services.find(({ name }) => name === call.to);
        if (called === undefined) return call;
        // Work and queues beyond the called service's own latency are part of the caller's measured wait, not of the network time.
        const own = Math.max(0, called.from.measured?.ownMs ?? 0);
        const beyond = Math.max(0, called.workMs + (queued.get(call.to) ?? 0) - own);
        return { ...call, networkMs: Math.max(0, call.networkMs - beyond) };
      }),
    };
  });
}

/** The mean rate from outside, at which the waits were measured. */
const meanEntering = ({ from: { measured } }: ModelService): number =>
  measured === undefined ? 0 : (measured.rate * measured.entering) / measured.requests;

/** The service without its autoscaler, which would change the number of servers that were measured. */
function withMeasuredServers(service: ModelService): ModelService {
  const { workload } = service.from;
  if (workload === undefined) return service;
  return { ...service, from: { ...service.from, workload: { ...workload, scaling: undefined } } };
}

/** Mean time that the run's requests spend in each service [ms], by Little's law. */
function latencies(result: Result, services: readonly ModelService[]): ReadonlyMap<string, number> {
  const parts = result.series.parts.services ?? {};
  return new Map(
    services.flatMap(({ name, threads, from }): [string, number][] => {
      const { threadsUtilisation = [], callsRps = [] } = parts[name] ?? {};
      const busy = mean(numbers(threadsUtilisation));
      const rate = mean(numbers(callsRps));
      if (threads === undefined || busy === undefined || !rate) return [];
      return [[name, (1000 * busy * threads * (from.workload?.servers ?? 1)) / rate]];
    }),
  );
}

const numbers = (values: readonly (number | null)[]): number[] => values.filter((value) => value !== null);

/** How long a request waits in the queues of a service itself, in the mean [ms]. */
function queueOf(service: ModelService, latencyOf: ReadonlyMap<string, number>): number {
  const { name, workMs, waitMs, calls } = service;
  const latency = latencyOf.get(name);
  if (latency === undefined) return 0;
  const called = sum(calls, ({ to, times, networkMs }) => times * (networkMs + (latencyOf.get(to) ?? 0)));
  return Math.max(0, latency - workMs - waitMs - called);
}
