/** Rare long times and failures, which a scaled run must neither lose nor multiply. */
import { mean, range } from "d3-array";
import { expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { coarsestScale } from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import { expectWithin } from "../cells/systems.ts";
import { scenarioOf } from "../laws/small-night.ts";

const BASE = `version: 1
name: Rare events
defaults: neutral
run: {to: 20s}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [a]}]
traffic: {page: {background: [{rate: 2000/s}]}}
requests: {page: {does: [publish: jobs]}}
queues: {jobs: {consumers: 50}}
budgets: [{id: age, figure: queueAge, queue: jobs, max: 5s}]
`;

const sometimes = (share: number, long: string) =>
  `{mixture: [{weight: ${100 - share}%, of: 2ms}, {weight: ${share}%, of: ${long}}]}`;

/** The mean value of the budget's metric at the coarsest valid scale. */
async function scaledValue(seeds: number, ...set: string[]): Promise<number> {
  const scenario = scenarioOf(BASE, set);
  const k = coarsestScale(scenario);
  expect(k).toBeGreaterThan(10);
  const results = await Promise.all(range(seeds).map((i) => run(scenario, { k, seed: String(i + 1) })));
  return mean(results, ({ goals }) => goals?.[0]?.value) ?? Number.NaN;
}

test("The probes of many sets after a fault do not overload the service that they call.", async () => {
  const ageMs = await scaledValue(
    1,
    "sets.count=40",
    "services.app={servers: 2, threads: 20, queue: 50, cores: 8, does: [logic: {exponential: 3ms}]}",
    "services.other={servers: 2, threads: 20, does: [logic: 1ms]}",
    "queues.jobs={consumers: 50, calls: app, failure: 0%}",
    "faults=[{kind: grayService, service: other, slower: 2, at: 8s, for: 6s}]",
  );
  expect(ageMs).toBeLessThan(500);
});

test("A rare long call makes only its own share of the messages late.", async () => {
  const late = await scaledValue(
    6,
    `services.app={servers: 10, threads: 200, does: [wait: ${sometimes(0.2, "3s")}]}`,
    "queues.jobs={in: [a], consumers: 100, calls: app, allowedLag: 2s, failure: 0%}",
    "budgets=[{id: late, figure: lateRecords, of: jobs, max: 1%}]",
  );
  expectWithin(late / 0.002, 0.5, 2);
});

test("A bundle does not multiply a rare long time beyond the allowed age.", async () => {
  const ageMs = await scaledValue(
    1,
    "requests.page.does=[{publish: jobs, times: 12}]",
    `queues.jobs={in: [a], consumers: 500, failure: 0%, serviceTime: ${sometimes(0.2, "1500ms")}}`,
  );
  expect(ageMs).toBeLessThan(2000);
});

test("A lost broker strands the messages that wait there for a retry, also in a busy queue.", async () => {
  const ageMs = await scaledValue(
    1,
    "run.to=12s",
    "requests.page.does=[{publish: jobs, times: 20}]",
    "queues.jobs={in: [a], partitions: 99, consumers: 1000, serviceTime: 1ms, retryPause: 400ms, brokers: {count: 3}}",
    "faults=[{kind: loseBroker, queue: jobs, broker: 0, at: 2s, for: 9s}]",
  );
  expect(ageMs).toBeGreaterThan(8000);
});

test("nginx needs simulated timeouts if rare slow calls eject its servers without a fault.", () => {
  const scaleWith = (timeout: string) =>
    coarsestScale(
      scenarioOf(BASE, [
        "requests.page.does=[call: web]",
        `services.web={servers: 4, threads: none, does: [call: app], calls: {app: {timeout: ${timeout}}}}`,
        `services.app={servers: 6, threads: 200, does: [logic: 1ms, wait: ${sometimes(0.05, "2s")}]}`,
        "services.app.health={answeredBy: nobody, passive: {rule: nginx, failures: 1, rest: 10s}}",
      ]),
    );
  expect(scaleWith("500ms")).toBe(1);
  expect(scaleWith("3s")).toBeGreaterThan(50);
});
