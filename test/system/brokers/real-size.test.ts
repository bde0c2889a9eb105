/** Queues that a scenario defines, in scaled runs. They keep their real size. */
import { max, range } from "d3-array";
import { describe, expect, test } from "vitest";
import { countIn } from "../../../src/findings/form/cells.ts";
import type { Result } from "../../../src/result/result.ts";
import { sumAt } from "../../../src/result/text/message.ts";
import { run } from "../../../src/run/run.ts";
import { expectWithin } from "../cells/systems.ts";
import { scenarioOf } from "../laws/small-night.ts";

const SHOP = `version: 1
name: A queue at its real size
defaults: neutral
run: {to: 20s}
client: {retries: 0}
traffic: {buy: {background: [{rate: 400/s}]}}
requests: {buy: {does: [publish: jobs]}}
queues: {jobs: {consumers: 16, serviceTime: {exponential: 20ms}, failure: 0%}}
`;

const runAt = (k: number, set: readonly string[], seed = "1") => run(scenarioOf(SHOP, [...set]), { k, seed });
const ageMs = ({ series }: Result) => max(series.parts.queues?.jobs?.peakAgeMs ?? [], Number) ?? 0;
const keys = (...all: string[]) => all.map((key) => `queues.jobs.${key}`);
const fault = (text: string) => `faults=[{${text}, at: 5s, for: 8s}]`;
const KAFKA = keys("partitions=16", "readBy=owner", "brokers={count: 3, failover: 5s}");
const WORKER = [
  "services.worker={servers: 4, threads: 100, does: [wait: {exponential: 20ms}]}",
  "queues.jobs={consumers: 16, calls: worker, failure: 0%}",
];

test.each([
  [
    "a frozen consumer with prefetch",
    [
      ...keys("prefetch=10", "sessionTimeout=4s"),
      fault("kind: stopConsumers, queue: jobs, consumers: 1, frozen: true"),
    ],
  ],
  [
    "a killed consumer of SQS",
    [
      ...keys("batch={size: 10}", "consumers=9", "visibilityTimeout=6s"),
      fault("kind: stopConsumers, queue: jobs, consumers: 3"),
    ],
  ],
  [
    "owners with a lost broker",
    [...KAFKA, ...keys("batch={size: 100, wait: 100ms}"), fault("kind: loseBroker, queue: jobs, broker: 0")],
  ],
  [
    "slow consumers of ordered messages",
    [...keys("order=user"), fault("kind: stopConsumers, queue: jobs, slower: 5")],
  ],
  ["consumers of a frozen service", [...WORKER, fault("kind: grayService, service: worker, frozen: true")]],
  ["consumers of a slow service", [...WORKER, fault("kind: grayService, service: worker, delay: 1s")]],
])("At 1/50, the queue has its real age with %s.", async (_, set) => {
  const realMs = ageMs(await runAt(1, set));
  expect(realMs).toBeGreaterThan(3000);
  expectWithin(ageMs(await runAt(50, set)) / realMs, 0.8, 1.25);
});

test("Chance causes no backlog in a quiet queue with room, and no message waits at the end.", async () => {
  const set = [
    "run.to=5min",
    "traffic.buy.background.0.rate=1000/s",
    "requests.buy.does=[{part: some, share: 5%, does: [publish: jobs]}]",
    ...keys("consumers=3"),
  ];
  for (const seed of range(3)) {
    const result = await runAt(200, set, String(seed));
    const { owed = 0, written } = result.books?.jobs ?? {};
    expect(ageMs(result)).toBeLessThan(500);
    expect(written).toBe(owed);
    expectWithin(owed / 15_000, 0.65, 1.35);
  }
});

test("A service that consumers call passes each message on once.", async () => {
  const chain = [...WORKER, "services.worker.does=[wait: 20ms, publish: next]", "queues.next={failure: 0%}"];
  const { books } = await runAt(50, chain);
  expectWithin((books?.next?.published ?? 0) / 8000, 0.95, 1.05);
});

test("Consumers keep the unit of each simulated message once.", async () => {
  const { items } = await runAt(10, [
    ...WORKER,
    "items.seats={count: 1000, stock: 100, hold: 5s}",
    "requests.buy.does=[take: seats, publish: jobs]",
    "services.worker.does=[wait: 20ms, keep: seats]",
  ]);
  expect(items?.seats).toMatchObject({ taken: expect.closeTo(8000, -3), kept: items?.seats?.taken });
});

test("A scaled run counts single lost messages, without the mark of a rough count.", async () => {
  const result = await runAt(100, [fault("kind: loseMessages, queue: jobs, share: 20%")]);
  const lost = sumAt(result, "books", "jobs", "lost");
  expectWithin(lost.value / 640, 0.8, 1.2);
  expect(countIn(result, lost).text).toMatch(/^\d/);
  expect(countIn(result, sumAt(result, "totals", "buy", "offered")).text).toMatch(/^~/);
});

describe("With bundles", () => {
  /** The whole run has four million messages, which load the consumers by half. */
  const BUSY = [
    "run.to=800s",
    "traffic.buy.background.0.rate=5k/s",
    ...keys("allowedLag=1min", "serviceTime={exponential: 1ms}", "consumers=10"),
  ];

  test("owners of bulk batches have their real backlog after a lost broker.", async () => {
    const scenario = scenarioOf(SHOP, [
      "run.to=10000s",
      "traffic.buy.background.0.rate=2k/s",
      ...KAFKA,
      ...keys("allowedLag=1min", "batch={size: 40, wait: 100ms, serviceTime: 200ms}"),
      fault("kind: loseBroker, queue: jobs, broker: 0"),
    ]);
    const [real, scaled] = await Promise.all([
      run(scenario, { toMs: 20_000 }),
      run(scenario, { k: 50, toMs: 20_000 }),
    ]);
    expect(scaled.books?.jobs?.weight).toBe(10);
    expectWithin(ageMs(scaled) / ageMs(real), 0.8, 1.25);
    expectWithin((scaled.books?.jobs?.depthPeak ?? 0) / (real.books?.jobs?.depthPeak ?? 0), 0.67, 1.5);
  });

  test("consumers fall behind by the capacity that they lack.", async () => {
    const result = await run(
      scenarioOf(SHOP, [...BUSY, fault("kind: stopConsumers, queue: jobs, slower: 4")]),
      { k: 50, toMs: 20_000 },
    );
    expect(result.books?.jobs?.weight).toBeGreaterThan(10);
    // They process half of the messages for 8 s.
    expectWithin(ageMs(result) / 4000, 0.9, 1.1);
    expectWithin((result.books?.jobs?.depthPeak ?? 0) / 20_000, 0.9, 1.1);
  });
});
