import type { Result } from "../../../src/result/result.ts";
import { run } from "../../../src/run/run.ts";
import { runWorld, scenarioOf } from "../laws/small-night.ts";

/** Ten orders a second for a minute, each of which publishes a message. */
const JOBS = `
version: 1
name: jobs
defaults: neutral
run: {to: 60s}
regions: [{id: us, users: 100%, campuses: [a, b, c]}]
traffic: {order: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {order: {does: [publish: jobs], timeout: 2s, retries: 0}}
queues: {jobs: {consumers: 4, serviceTime: {constant: 100ms}, failure: 0%}}
budgets: [{id: age, figure: queueAge, max: 5s}]
`;

/** @param queue keys of the queue, each as "key=value" */
export const jobsScenario = (queue: readonly string[], faults: readonly string[] = [], ...set: string[]) =>
  scenarioOf(JOBS, [
    ...queue.map((key) => `queues.jobs.${key}`),
    `faults=[${faults.map((fault) => `{${fault}}`).join(", ")}]`,
    ...set,
  ]);

/** A run of `jobsScenario`, with its figures in seconds. */
export function jobs(...keys: Parameters<typeof jobsScenario>) {
  const { result, world } = runWorld(jobsScenario(...keys));
  const book = result.books?.jobs as NonNullable<Result["books"]>[string];
  const series = result.series.parts.queues?.jobs ?? {};
  const { offered = 0, answered } = result.totals.order ?? {};
  return {
    ...book,
    result,
    world,
    series,
    offered,
    failed: offered - (answered?.full ?? 0),
    lagS: (book.lagMs.max ?? 0) / 1000,
    ageS: Math.max(...(series.peakAgeMs ?? []).map(Number)) / 1000,
  };
}

/** Whether a run of `jobsScenario` meets its first budget; null if that is undecided. */
export const isMet = async (...keys: Parameters<typeof jobsScenario>) =>
  (await run(jobsScenario(...keys))).goals?.[0]?.isKept;

export const traffic = (...periods: string[]): string =>
  `traffic.order.background=[${periods.map((period) => `{${period}}`).join(", ")}]`;
export const consumers = (keys: string): string => `kind: stopConsumers, queue: jobs, at: 20s, ${keys}`;
export const broker = (number: number, keys = "at: 20s, for: 20s"): string =>
  `kind: loseBroker, queue: jobs, broker: ${number}, ${keys}`;

/** Consumers that call a service, or a partner, for 100 ms. */
export const CALLS = {
  service: [
    "queues.jobs.calls=api",
    "services={api: {servers: 2, threads: 50, does: [wait: {constant: 100ms}]}}",
  ],
  partner: ["queues.jobs.calls=api", "partners={api: {serviceTime: {constant: 100ms}}}"],
};
