import { describe, expect, test } from "vitest";
import { broker, CALLS, consumers, isMet, jobs, traffic } from "./jobs.ts";

const LONG = ["consumers=100", "serviceTime={constant: 30s}"];
const FEW = traffic("to: 10s, rate: 2/s");
const resize = (to: number, at: string) => `actions=[{set: queues.jobs.consumers, to: ${to}, at: ${at}}]`;

describe("An underloaded queue with long jobs", () => {
  test("has no depth and no age", () => {
    const { depthPeak, ageS, series } = jobs(LONG, [], FEW);
    expect([depthPeak, ageS, series.ready, new Set(series.depth)]).toEqual([0, 0, undefined, new Set([0])]);
  });

  test("meets its budget on age, even if the run ends before the jobs do", async () => {
    expect(
      await isMet([...LONG, "serviceTime={constant: 5min}", "allowedLag=10min"], [], FEW, "run.drain=1s"),
    ).toBe(true);
  });
});

describe.each(["batch.size=1", "batch.size=2", "prefetch=1"])("With %s, a message in progress", (key) => {
  const queue = [...LONG, key, "brokers.count=1"];

  test.each(["10s", "60s"])("is processed twice after a crash of %s", (length) => {
    const { duplicatesStopped, owed } = jobs(queue, [broker(0, `at: 15s, for: ${length}`)], FEW);
    expect(duplicatesStopped).toBe(owed);
  });

  test("is processed once if the broker only hangs", () => {
    expect(jobs(queue, [broker(0, "at: 15s, for: 10s, hangs: true")], FEW).duplicatesStopped).toBe(0);
  });
});

test("A forgotten message is delivered again when its broker returns, while its first consumer still works.", () => {
  const { series, owed } = jobs([...LONG, "brokers.count=1"], [broker(0, "at: 15s, for: 4s")], FEW);
  expect(series.utilisation?.[2]).toBeCloseTo((2 * owed) / 100, 2);
});

describe("A call to an external service", () => {
  const delayed = (delay: string): Parameters<typeof jobs> => [
    ["consumers=200"],
    [`kind: grayPartner, partner: api, delay: ${delay}, at: 10s, for: 5s`],
    ...CALLS.partner,
  ];

  test("ages its message in each window that it lasts", () => {
    const agesS = jobs(...delayed("35s"))
      .series.peakAgeMs?.slice(0, 5)
      .map((ms) => Math.round(Number(ms) / 1000));
    expect(agesS).toEqual([0, 10, 20, 30, 35]);
  });

  test("that outlasts the run keeps the age from passing, if it is too long", async () => {
    const isKept = (delay: string) => isMet(...delayed(delay), "run.drain=1s", "budgets.0.max=5min");
    expect([await isKept("10min"), await isKept("2min")]).toEqual([null, true]);
  });

  test("in a batch sees the service as it is when the call begins", () => {
    const { ageS } = jobs(
      ["consumers=1", "batch.size=50"],
      ["kind: grayPartner, partner: api, silent: 100%, at: 10s, for: 30s"],
      ...CALLS.partner,
      "partners.api={serviceTime: 20ms, timeout: 10s}",
    );
    expect(Math.abs(ageS - 31)).toBeLessThan(2);
  });
});

describe("New consumers", () => {
  test.each(["order=none", "order=user"])("take the backlog at once, with %s", (order) => {
    const { series } = jobs([...LONG, "consumers=1", order], [], FEW, resize(100, "12s"));
    expect(series.depth?.[0]).toBeGreaterThan(10);
    expect(series.depth?.[1]).toBe(0);
  });

  test.each([40, 400])("of an ordered queue all work, if they are %d", (count) => {
    const queue = ["order=user", `serviceTime={constant: ${count / 50}s}`];
    const load = traffic("from: 5s, to: 35s, rate: 40/s");
    const added = jobs([...queue, "consumers=1"], [], load, resize(count, "1s"));
    expect(added.ageS).toBeLessThan(1);
    expect(added.lagS).toBeCloseTo(jobs([...queue, `consumers=${count}`], [], load).lagS, 1);
  });
});

test.each(["1/1", "1/2"])("A full batch of an ordered queue does not wait, at scale %s.", (scale) => {
  const { late } = jobs(
    [
      "partitions=1",
      "order=user",
      "serviceTime={constant: 20ms}",
      "batch={size: 10, wait: 30s}",
      "allowedLag=15s",
    ],
    [],
    traffic("to: 2s, rate: 200/s"),
    `run.scale=${scale}`,
  );
  expect(late).toBeLessThanOrEqual(10);
});

describe("A slowdown", () => {
  test("delays a job that has begun by the work that it misses", () => {
    // In 5 s, a consumer does the work of 1 s.
    expect(jobs(LONG, [consumers("slower: 5, for: 5s")], FEW).lagS).toBeCloseTo(34, 1);
  });

  test.each(Object.entries({ nothing: [], ...CALLS }))(
    "is no worse than a stop, if consumers call %s",
    (_, calls) => {
      const ageS = (keys: string) => jobs([], [consumers(keys)], ...calls).ageS;
      expect(Math.abs(ageS("slower: 1000, for: 20s") - ageS("for: 20s"))).toBeLessThan(1);
    },
  );

  test("does not lengthen the wait for a frozen service beyond its own end", () => {
    const faults = [
      consumers("slower: 10, for: 20s"),
      "kind: grayService, service: api, frozen: true, at: 20s, for: 15s",
    ];
    expect(jobs([], faults, ...CALLS.service).ageS).toBeCloseTo(20, 0);
  });
});

test.each([
  "off: false",
  "consumers: 1",
  "consumers: 1, frozen: true",
  "frozen: true",
  "consumers: 1, slower: 500",
])("Two adjacent faults of consumers act as one, with %s.", (keys) => {
  const figures = (...periods: string[]) => {
    const faults = periods.map(
      (period, i) => `name: f${i}, kind: stopConsumers, queue: jobs, ${keys}, ${period}`,
    );
    const { ageS, redelivered } = jobs(["batch.size=50", "sessionTimeout=15s"], faults);
    return [ageS.toFixed(1), redelivered];
  };
  expect(figures("at: 20s, for: 10s", "at: 30s, for: 10s")).toEqual(figures("at: 20s, for: 20s"));
});
