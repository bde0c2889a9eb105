import { describe, expect, test } from "vitest";
import { broker, CALLS, consumers, isMet, jobs, traffic } from "./jobs.ts";

describe("A queue that drops its oldest messages", () => {
  const RING = ["depthMax=50", "whenFull=dropOldest"];

  test("keeps its limit after prefetched messages have returned", () => {
    const { owed, written, lost, spilled } = jobs(
      [...RING, "consumers=1", "prefetch=10"],
      [consumers("for: 41s")],
      traffic("rate: 20/s"),
    );
    // 200 are processed before the stop, and 50 fit.
    expect(Math.abs(written - 250)).toBeLessThan(5);
    expect([lost, spilled]).toEqual([owed - written, 0]);
  });

  test("records their age", () => {
    const bursts = traffic("from: 21s, to: 22s, rate: 20/s", "from: 39s, to: 40s, rate: 200/s");
    expect(jobs(RING, [consumers("for: 21s")], bursts).ageS).toBeCloseTo(18, 0);
  });
});

describe.each(["order=none", "order=user"])("With %s, messages for a broker that is down", (order) => {
  const LONE = [order, "brokers.count=1", "consumers=50"];
  const SMALL = [...LONE, "depthMax=50", "whenFull=refuse", "serviceTime=1ms"];

  test("age, but do not fill the queue", () => {
    const { failed, missing, ageS, series } = jobs(SMALL, [broker(0)]);
    expect([failed, missing, series.depth?.[2]]).toEqual([0, 0, 0]);
    expect(ageS).toBeCloseTo(20, 0);
    expect(jobs(SMALL, [consumers("for: 20s")]).failed).toBeGreaterThan(100);
  });

  test("do not expire", () => {
    expect(jobs([...LONE, "ttl=5s"], [broker(0)]).missing).toBe(0);
  });
});

test("A full queue refuses nothing while its broker is down.", () => {
  const full = ["brokers.count=1", "depthMax=5", "whenFull=refuse"];
  const { series } = jobs(full, [consumers("for: 40s"), broker(0, "at: 29s, for: 30s")]);
  expect([Number(series.refusedRps?.[2]) > 0, series.refusedRps?.[3]]).toEqual([true, 0]);
});

test("The age gets no pass if the run ends while publishers still keep messages.", async () => {
  const isKept = (drain: string) =>
    isMet(
      ["brokers.count=1", "allowedLag=1s"],
      [broker(0, "at: 20s, for: 2min")],
      `run.drain=${drain}`,
      "budgets.0.max=3min",
    );
  expect([await isKept("30s"), await isKept("3min")]).toEqual([null, true]);
});

test("A message whose acknowledgement a crash has erased can expire, which loses no work.", () => {
  const run = (ttl: string) =>
    jobs([`ttl=${ttl}`, "serviceTime=1ms", "brokers={count: 1, flush: 4s}"], [broker(0)]);
  expect(run("5s")).toMatchObject({ duplicatesStopped: 0, lost: 0, missing: 0 });
  expect(run("30s").duplicatesStopped).toBeGreaterThan(10);
});

test("A replay of dead letters does not hide later losses from reconciliation.", () => {
  const { replayed, lost, missing } = jobs(
    ["consumers=50", "prefetch=1", "replayAfter=20s", "retries=0"],
    [
      "kind: grayPartner, partner: api, failures: 100%, at: 1s, for: 1s",
      "kind: loseMessages, queue: jobs, share: 20%, at: 30s, for: 10s",
    ],
    ...CALLS.partner,
    "partners.api.serviceTime={constant: 1s}",
    "queues.reconciliation={enabled: true, every: 2s, lag: 5s, reach: 15s}",
  );
  expect([replayed > 0, lost > 0, missing]).toEqual([true, true, 0]);
});

test("The share of poison messages holds even near zero.", () => {
  expect(jobs(["poison=0.0001%"]).dead).toBe(0);
  const { dead, owed } = jobs(["poison=10%"]);
  expect(dead / owed).toBeCloseTo(0.1, 2);
});

const half = (kind: string, name = "a") => `name: ${name}, kind: ${kind}, queue: jobs, share: 50%, at: 0s`;

test.each([
  ["`failure` and `ackLoss`", ["failure=50%", "ackLoss=50%"], []],
  ["`ackLoss` and a fault", ["ackLoss=50%"], [half("duplicateMessages")]],
  ["two faults", [], [half("loseMessages"), half("loseMessages", "b")]],
])("A quarter of the messages survive %s, if each hits half.", (_, queue, faults) => {
  const { dead, lost, owed } = jobs([...queue, "retries=0"], faults);
  expect(Math.abs((dead + lost) / owed - 0.75)).toBeLessThan(4 * Math.sqrt((0.75 * 0.25) / owed));
});
