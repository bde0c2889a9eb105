import { describe, expect, test } from "vitest";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";

/** One thread that needs 0.1 s for each request, and users who wait for as long as it takes. */
const DESK = `
version: 1
name: a desk
defaults: neutral
run: {from: 2026-01-01 09:00, to: 30min, seed: "1"}
client: {timeout: {wifi: 1h, cellular: 1h}, retries: 0}
traffic: {ask: {background: []}}
requests: {ask: {does: [call: desk]}}
services: {desk: {threads: 1, cores: 1, queue: 100k, does: [logic: {exponential: 100ms}]}}
access: {serviceTime: 0.1ms}
`;
const RUN_S = 30 * 60;

/** Throughput and response time of N clients of one server, by mean value analysis: R(n) = S (1 + L(n - 1)). */
function meanValues(clients: number, thinkS: number, serviceS: number) {
  let inside = 0;
  let responseS = 0;
  let perS = 0;
  for (let n = 1; n <= clients; n++) {
    responseS = serviceS * (1 + inside);
    perS = n / (thinkS + responseS);
    inside = perS * responseS;
  }
  return { responseS, perS };
}

interface Repair {
  clients: number;
  thinkS: number;
  threads: number;
  queue: number;
  serviceS: number;
}

/** Rates of the machine repair model M/M/c/K//N, in which a client that finds the queue full goes back to its pause. */
function repairedMachines({ clients, thinkS, threads, queue, serviceS }: Repair) {
  // By number of requests at the server: its weight in the steady state.
  const weights = [1];
  for (let n = 1; n <= threads + queue; n++)
    weights.push(((weights[n - 1] ?? 0) * (clients - n + 1) * serviceS) / (thinkS * Math.min(n, threads)));
  const all = weights.reduce((sum, weight) => sum + weight, 0);
  const mean = (figureOf: (n: number) => number) =>
    weights.reduce((sum, weight, n) => sum + weight * figureOf(n), 0) / all;
  return {
    answeredPerS: mean((n) => Math.min(n, threads)) / serviceS,
    offeredPerS: mean((n) => clients - n) / thinkS,
  };
}

describe("Closed clients", () => {
  test.each([5, 12, 20])("send as many requests as mean value analysis says: %i clients", async (clients) => {
    const closed = `traffic.ask.closed={clients: ${clients}, think: {exponential: 1s}}`;
    const { totals, latencyMs } = await run(scenarioOf(DESK, [closed]));
    const exact = meanValues(clients, 1, 0.1);
    const answered = totals.ask?.answered.full ?? 0;
    expect(Math.abs(answered / RUN_S / exact.perS - 1)).toBeLessThan(0.02);
    expect(Math.abs((latencyMs.ask?.service.mean ?? 0) / 1000 / exact.responseS - 1)).toBeLessThan(0.05);
  });

  test("retry after a rejection: the number of answers agrees with the machine repair model with a limited queue.", async () => {
    const { totals } = await run(
      scenarioOf(DESK, [
        "traffic.ask.closed={clients: 20, think: {exponential: 400ms}}",
        "services.desk={threads: 2, cores: 2, queue: 3, does: [logic: {exponential: 100ms}]}",
      ]),
    );
    const { offered = 0, answered, refused } = totals.ask ?? {};
    const exact = repairedMachines({ clients: 20, thinkS: 0.4, threads: 2, queue: 3, serviceS: 0.1 });
    expect(Math.abs((answered?.full ?? 0) / RUN_S / exact.answeredPerS - 1)).toBeLessThan(0.02);
    expect(Math.abs(offered / RUN_S / exact.offeredPerS - 1)).toBeLessThan(0.02);
    expect(refused).toEqual({ service: offered - (answered?.full ?? 0) });
  });

  test("in the data centre can keep a server busy that would be idle with clients in a phone network.", async () => {
    // 32 clients keep 10 cores busy only if nothing but the server takes long: 10 cores / 1 ms = 10,000 a second.
    const rush = [
      "run.to=2s",
      "traffic.ask.closed={clients: 32}",
      "services.desk={threads: 100, cores: 10, does: [logic: {exponential: 1ms}]}",
    ];
    const perS = async (...set: string[]) =>
      ((await run(scenarioOf(DESK, [...rush, ...set]))).totals.ask?.answered.full ?? 0) / 2;
    expect(Math.abs((await perS()) / 10_000 - 1)).toBeLessThan(0.02);
    expect(await perS("carriers.cityRtt=8ms")).toBeLessThan(1500);
  });

  test("with equal pauses do not send their requests together: they wait no longer than M/D/1 says.", async () => {
    const devices = ["run.to=40s", "traffic.ask.closed={clients: 5000, think: 10s}"];
    const gateway = "services.desk={threads: none, cores: 1, does: [logic: 1ms]}";
    const { latencyMs } = await run(scenarioOf(DESK, [...devices, gateway]));
    // At a load of 0.5, M/D/1 has a mean of 1.5 services.
    expect(latencyMs.ask?.service.mean).toBeLessThan(1.6);
  });

  test("wait forever, unless the file sets a timeout.", async () => {
    const slow = ["run.to=10min", "traffic.ask.closed={clients: 4}", "services.desk.does=[logic: 20s]"];
    const failed = async (text: string, ...set: string[]) => {
      const { totals } = await run(scenarioOf(text, [...slow, ...set]));
      expect(totals.ask?.answered.full).toBeGreaterThan(0);
      return totals.ask?.failed.timeout ?? 0;
    };
    const silent = DESK.replace(/^client: .*\n/m, "");
    expect(await failed(silent)).toBe(0);
    expect(await failed(silent, "requests.ask.timeout=30s")).toBeGreaterThan(0);
    expect(await failed(silent, "client.timeout.wifi=30s")).toBeGreaterThan(0);
  });

  test("never have more requests in flight than there are clients, even if attempts fail.", async () => {
    const { series } = await run(
      scenarioOf(DESK, [
        "run.to=2min",
        "traffic.ask.closed={clients: 300}",
        "client={timeout: {wifi: 2s, cellular: 2s}, retries: 1}",
        "services.desk.threads=100",
        "services.desk.does=[logic: {exponential: 1s}]",
      ]),
    );
    const { offered, inFlight } = series.steps.ask as { offered: number[]; inFlight: number[] };
    expect(Math.max(...inFlight)).toBeLessThanOrEqual(300);
    // They are in step, so there are seconds in which nobody asks.
    expect(offered.slice(60, 70).some((count) => count > 0)).toBe(true);
  });
});

test("Requests that come ten at a time wait as M^X/M/1 says.", async () => {
  // At a load of 0.5 the mean time is 11 services.
  const rush = [
    "run.to=12min",
    "traffic.ask={batch: 10, background: [{from: 0s, to: 12min, rate: 25/s}]}",
    "services.desk.does=[logic: {exponential: 20ms}]",
  ];
  const { latencyMs } = await run(scenarioOf(DESK, rush));
  expect(Math.abs((latencyMs.ask?.service.mean ?? 0) / 220 - 1)).toBeLessThan(0.08);
});
