import { describe, expect, test } from "vitest";
import { resizeOverrides } from "../../../src/analysis/changes/lacking.ts";
import { run } from "../../../src/run/run.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { notesOnIdle } from "../../../src/scenario/reasoning/notes/idle-keys.ts";
import { notesOnQueues } from "../../../src/scenario/reasoning/notes/queue-notes.ts";
import { type SizeParameter, sizeParametersOf } from "../../../src/scenario/reasoning/parameters/levers.ts";
import { recordOf } from "../../../src/scenario/write/canonical.ts";
import { runWorld, scenarioOf } from "../../system/laws/small-night.ts";

const PARCELS = `
version: 1
name: parcels
defaults: neutral
run: {from: 2026-03-01 06:00, to: 1min, drain: 3h}
traffic: {pack: {background: [{from: 0s, to: 1min, rate: 150/s}]}}
requests: {pack: {does: [publish: labels]}}
queues: {labels: {consumers: 20, serviceTime: 50ms, allowedLag: 5s, failure: 0%}}
`;

const labels = async (...set: string[]) => {
  const { books = {} } = await run(scenarioOf(PARCELS, set));
  return books.labels as NonNullable<(typeof books)[string]>;
};

const SCALES = ["run.scale=1/1", "run.scale=1/2"];

describe("A queue that the scenario defines", () => {
  test.each(SCALES)(
    "has no more working consumers than partitions, if it has partitions: %s",
    async (scale) => {
      // 5 partitions / 50 ms = 100/s for 150/s: 50 more messages wait each second.
      const { depthPeak, late } = await labels("queues.labels.partitions=5", scale);
      expect(Math.abs(depthPeak / 3000 - 1)).toBeLessThan(0.1);
      expect(late).toBeGreaterThan(5000);
      expect((await labels(scale)).late).toBe(0);
      expect((await labels("queues.labels.partitions=10", scale)).late).toBe(0);
    },
  );

  test("can have the name of a built-in queue, such as orders.", async () => {
    const text = PARCELS.replaceAll("labels", "orders");
    const budget = "budgets=[{id: soon, figure: lateRecords, of: orders, max: 1%}]";
    const { books = {}, goals = [] } = await run(scenarioOf(text, [budget, "queues.orders.consumers=5"]));
    // 100/s of 150/s are processed.
    expect(books.orders?.late).toBeGreaterThan(5000);
    expect(goals[0]?.isKept).toBe(false);
    const loaded = loadScenario({ text, name: "parcels.yaml" });
    expect(loaded.ok && notesOnIdle(loaded.scenario, loaded.source.tree).flat()).toEqual([]);
  });

  test.each(SCALES)("keeps a long pause before retries: %s", async (scale) => {
    const { owed, late, lagMs } = await labels(
      "queues.labels.failure=10%",
      "queues.labels.retryPause=20min",
      scale,
    );
    expect(Math.abs(late / owed - 0.1)).toBeLessThan(0.015);
    expect(lagMs?.max).toBeGreaterThan(20 * 60_000);
  });

  test("gives each consumer one message at a time, unless it has a batch.", async () => {
    // 64 labels at once for 16 consumers, 5 s each: four rounds. In batches of 16, four consumers take all of them.
    const atOnce = [
      "traffic.pack={batch: 64, background: [{from: 0s, to: 1min, rate: 64/min}]}",
      "queues.labels.consumers=16",
      "queues.labels.serviceTime=5s",
    ];
    expect((await labels(...atOnce)).lagMs?.max).toBeLessThan(45_000);
    expect((await labels(...atOnce, "queues.labels.batch={size: 16}")).lagMs?.max).toBeGreaterThan(75_000);
  });

  test.each([[], ["run.scale=1/10"]])(
    "can have a service time for the whole batch, as for bulk inserts: %s",
    async (...set) => {
      const bulk = [
        "queues.labels={consumers: 1, failure: 0%, batch: {size: 500, serviceTime: 200ms}}",
        ...set,
      ];
      // One consumer does at most 500 / 200 ms = 2,500/s.
      const rate = (perSecond: number) =>
        `traffic.pack.background=[{from: 0s, to: 20s, rate: ${perSecond}/s}]`;
      const kept = await labels(...bulk, rate(1000));
      expect(kept.late).toBe(0);
      expect(kept.lagMs?.max).toBeLessThan(1000);
      expect(kept.lagMs?.mean).toBeGreaterThan(200);
      const { depthPeak } = await labels(...bulk, rate(3000));
      expect(Math.abs(depthPeak / 10_000 - 1)).toBeLessThan(0.1);
    },
  );

  test("fills its batches from all messages that wait, unless its partitions have owners.", async () => {
    // Groups of ten form in 9 s on average. With four owners, each group takes four times as long.
    const groups = [
      "traffic.pack.background=[{from: 0s, to: 10min, rate: 1/s}]",
      "run.to=10min",
      "queues.labels.batch={size: 10, wait: 1min}",
      "queues.labels.allowedLag=25s",
    ];
    // The last group is not full.
    expect((await labels(...groups)).late).toBeLessThan(10);
    expect((await labels(...groups, "queues.labels.partitions=4")).late).toBeLessThan(10);
    expect(
      (await labels(...groups, "queues.labels.partitions=4", "queues.labels.readBy=owner")).late,
    ).toBeGreaterThan(100);
  });

  test("lets all consumers work if each user's messages stay in order, unless it has partitions.", async () => {
    const ordered = "queues.labels.order=user";
    expect((await labels(ordered)).late).toBe(0);
    expect((await labels(ordered, "queues.labels.partitions=4")).late).toBeGreaterThan(1000);
  });

  test.each(SCALES)("can lose its oldest messages when it is full: %s", async (scale) => {
    // 100/s of 150/s are processed. The newest 50 wait for half a second.
    const full = ["queues.labels.consumers=5", "queues.labels.depthMax=50", scale];
    const { owed, missing, lagMs } = await labels(...full, "queues.labels.whenFull=dropOldest");
    expect(Math.abs(missing / owed - 1 / 3)).toBeLessThan(0.05);
    expect(lagMs?.max).toBeLessThan(700);
    expect((await labels(...full)).lagMs?.max).toBeGreaterThan(20_000);
  });

  test("counts messages as wrong that were published twice.", async () => {
    const slow = [
      "client={timeout: {wifi: 2s, cellular: 2s}, retries: 1}",
      "requests.pack={unrecognised: 100%, does: [call: till, publish: labels]}",
      "partners={till: {serviceTime: {mixture: [{weight: 90%, of: 100ms}, {weight: 10%, of: 6s}]}, timeout: 20s}}",
      "budgets=[{id: once, figure: wrongRecords, of: labels, max: 0}]",
    ];
    const { books, goals, totals } = await run(scenarioOf(PARCELS, slow));
    // Each attempt of a tenth of all requests publishes, and a tenth of the second attempts is slow, too.
    const twice = books?.labels?.publishedTwice ?? 0;
    expect(Math.abs(twice / (0.1 * (totals.pack?.offered ?? 0)) - 1)).toBeLessThan(0.1);
    expect(goals?.[0]?.isKept).toBe(false);
  });
});

test("A result states the partitions and the batch of own queues, also by default.", () => {
  const resolved = (...set: string[]) => recordOf(scenarioOf(PARCELS, set)).resolved.queues;
  expect(resolved()).toMatchObject({ labels: { partitions: 1e15, batch: { size: 1 } } });
  expect(resolved("queues.labels.fetch=50ms")).toMatchObject({ labels: { batch: { size: 16 } } });
  expect(sizeParametersOf(scenarioOf(PARCELS)).map(({ key }) => key)).not.toContain(
    "queues.labels.partitions",
  );
});

test.each([
  ["work", "queues.labels.serviceTime=SLOW"],
  ["call a service", "queues.labels.calls=printer"],
])("A message is delivered again after its visibility timeout, while consumers still %s.", async (_, how) => {
  const slow = "{mixture: [{weight: 90%, of: 10ms}, {weight: 10%, of: 30s}]}";
  const { owed, writtenTwice = 0 } = await labels(
    "traffic.pack.background=[{from: 0s, to: 1min, rate: 20/s}]",
    "queues.labels.consumers=200",
    "queues.labels.visibilityTimeout=20s",
    "queues.labels.unrecognised=100%",
    `services={printer: {threads: none, does: [wait: ${slow}]}}`,
    how.replace("SLOW", slow),
  );
  // A tenth of all first deliveries take too long, and a tenth of the second ones.
  expect(Math.abs(writtenTwice / (0.111 * owed) - 1)).toBeLessThan(0.25);
});

test("Consumers that call a service burden it like as many clients that wait for their answers.", async () => {
  const meanMs = async (...set: string[]) => {
    const text = `
version: 1
name: invoices
defaults: neutral
run: {from: 2026-03-01 06:00, to: 2min, drain: 1h}
traffic:
  page: {background: [{from: 0s, to: 2min, rate: 40/s}]}
  bill: {background: []}
requests: {page: {does: [call: db/read]}, bill: {does: [publish: bills]}, job: {does: [call: db/bill]}}
services: {db: {threads: 100, cores: 4, does: {read: [logic: {exponential: 20ms}], bill: [logic: {exponential: 80ms}]}}}
queues: {bills: {consumers: 12, calls: db/bill, failure: 0%}}
`;
    const { latencyMs, books = {} } = await run(scenarioOf(text, set));
    expect(books.bills?.missing).toBe(0);
    return latencyMs.page?.service.mean ?? 0;
  };
  const alone = await meanMs();
  const withWorkers = await meanMs("traffic.bill.background=[{from: 0s, to: 2min, rate: 100/s}]");
  const withClients = await meanMs("traffic.job={closed: {clients: 12}}");
  expect(withWorkers).toBeGreaterThan(2 * alone);
  expect(Math.abs(withWorkers / withClients - 1)).toBeLessThan(0.1);
});

describe("A queue of all sets", () => {
  const places = [
    "regions=[{id: east, users: 50%, campuses: [e1, e2]}, {id: west, users: 50%, campuses: [w1]}]",
    "sets.count=6",
    "queues.labels.serviceTime=100ms",
    "traffic.pack.background=[{from: 0s, to: 1min, rate: 40/s}]",
  ];

  test("has its consumers once, and all messages of all campuses.", async () => {
    // 2 consumers / 100 ms = 20/s for 40/s. With 2 in each of 6 sets there would be 120/s.
    const { owed, written, depthPeak } = await labels(...places, "queues.labels.consumers={all: 2}");
    expect(written).toBe(owed);
    expect(Math.abs(owed / 2400 - 1)).toBeLessThan(0.1);
    expect(Math.abs(depthPeak / 1200 - 1)).toBeLessThan(0.15);
    expect((await labels(...places, "queues.labels.consumers=2")).depthPeak).toBeLessThan(50);
  });

  test("gets the same messages if its regions are simulated apart.", () => {
    const scenario = scenarioOf(PARCELS, [...places, "queues.labels.consumers={all: 2}", "run.to=10s"]);
    const booksWith = (groups: number[]) => runWorld(scenario, { groups }).result.books;
    // Two regions, then their three campuses.
    expect(booksWith([0, 1, 0, 0, 1])).toEqual(booksWith([0, 0, 0, 0, 0]));
  });

  test("can get more consumers as a cure.", () => {
    const scenario = scenarioOf(PARCELS, [...places, "queues.labels.consumers={all: 2}"]);
    const lever = sizeParametersOf(scenario).find(({ key }) => key === "queues.labels.consumers");
    expect(lever).toMatchObject({ count: 2, what: "consumers of labels" });
    expect(resizeOverrides(scenario, lever as SizeParameter, 5)).toEqual([
      "queues.labels.consumers={all: 5}",
    ]);
  });
});

test("Notes say that `pollIdle` has no effect without batches, and the number of brokers none without partitions.", () => {
  const notesFor = (keys: string) => {
    const text = PARCELS.replace("consumers: 20", `consumers: 20, pollIdle: 3s${keys}`);
    const loaded = loadScenario({ text, name: "parcels.yaml" });
    return loaded.ok ? notesOnIdle(loaded.scenario, loaded.source.tree).flat() : ["it does not load"];
  };
  expect(notesFor("")).toEqual([expect.stringContaining("queues.labels.pollIdle: no effect")]);
  expect(notesFor(", batch: {size: 16}")).toEqual([]);
  const brokers = ", batch: {size: 16}, brokers: {count: 3}";
  expect(notesFor(brokers)).toEqual([expect.stringContaining("queues.labels.brokers.count: no effect")]);
  expect(notesFor(`${brokers}, partitions: 6`)).toEqual([]);
});

test("Notes distinguish the service time of a batch from that of a message.", () => {
  const bulk = scenarioOf(PARCELS, ["queues.labels.batch={size: 500}"]);
  expect(notesOnQueues(bulk).flat()).toEqual([
    expect.stringMatching(/a full batch takes 25 s.*queues\.labels\.batch\.serviceTime/),
  ]);
  const text = PARCELS.replace("consumers: 20", "consumers: 20, batch: {size: 500, serviceTime: 200ms}");
  const loaded = loadScenario({ text, name: "parcels.yaml" });
  expect(loaded.ok && notesOnIdle(loaded.scenario, loaded.source.tree).flat()).toEqual([
    "queues.labels.serviceTime: no effect, because queues.labels.batch.serviceTime replaces it",
  ]);
});

test("A note says how many consumers work if there are fewer partitions.", () => {
  expect(notesOnQueues(scenarioOf(PARCELS, ["queues.labels.partitions=5"])).flat()).toEqual([
    "queues.labels: only 5 of 20 consumers work, one for each partition. To use them all, set queues.labels.partitions=20",
  ]);
  expect(notesOnQueues(scenarioOf(PARCELS, ["queues.labels.partitions=20"])).flat()).toEqual([]);
});
