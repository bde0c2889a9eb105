import { describe, expect, test } from "vitest";
import { allFailures, surveyedFailures } from "../../../src/scenario/reasoning/failures/catalogue.ts";
import { requiredFailures } from "../../../src/scenario/reasoning/failures/required.ts";
import { coarsestScale } from "../../../src/scenario/reasoning/scale/scale-notes.ts";
import { verdictsOf } from "../gallery/judged.ts";
import { scenarioOf, smallNight } from "../laws/small-night.ts";
import { CALLS, consumers, jobs, jobsScenario } from "./jobs.ts";

const most = (values: readonly (number | null)[] = []) => Math.max(...values.map(Number));
const BURST = "traffic.order.background=[{from: 0s, to: 60s, rate: 10/s}, {from: 10s, to: 20s, rate: 80/s}]";

describe("A prefetched message", () => {
  test.each(["1/1", "1/4"])("ages, and counts in the backlog, at scale %s", async (scale) => {
    const keys = [["prefetch=250"], [], BURST, `run.scale=${scale}`] as const;
    const { ageS, lagS, depthPeak, series } = jobs(...keys);
    expect(lagS).toBeGreaterThan(8);
    expect(ageS).toBeCloseTo(lagS, 0);
    expect(depthPeak).toBeGreaterThan(350);
    expect(most(series.ready)).toBe(0);
    expect(await verdictsOf(jobsScenario(...keys))).toEqual({ age: "fail" });
  });

  test("does not count for `depthMax`", () => {
    const refused = (prefetch: number) =>
      jobs([`prefetch=${prefetch}`, "depthMax=100", "whenFull=refuse"], [], BURST).failed;
    expect(refused(250)).toBe(0);
    expect(refused(1)).toBeGreaterThan(300);
  });

  test("waits for no batch", () => {
    expect(jobs(["prefetch=250"]).lagMs.p50).toBeCloseTo(100, -1);
  });

  test("returns to the queue when its consumer shuts down", () => {
    const { ageS } = jobs(
      ["prefetch=250"],
      [consumers("for: 20s")],
      BURST,
      "traffic.order.background.0.to=20s",
    );
    expect(ageS).toBeGreaterThan(20);
  });

  test("of a built-in queue keeps its age from passing", async () => {
    const verdict = async (consumers: number) =>
      await verdictsOf(
        smallNight(
          `queues.wallet={prefetch: 60k, consumers: ${consumers}, serviceTime: 100ms, failure: 0%}`,
          "run.drain=10min",
          "budgets=[{id: age, figure: queueAge, max: 20s}]",
        ),
      );
    expect((await verdict(1)).age).not.toBe("pass");
    expect((await verdict(10_000)).age).toBe("pass");
  });
});

const WAYS: Readonly<Record<string, readonly string[]>> = {
  alone: [],
  "with prefetch": ["queues.jobs.prefetch=20"],
  "in batches": ["queues.jobs.batch={size: 5, wait: 200ms}"],
  "in bulk": ["queues.jobs.batch={size: 5, wait: 200ms, serviceTime: {constant: 100ms}}"],
  "in order": ["queues.jobs.order=user"],
  "as owners": ["queues.jobs.partitions=4", "queues.jobs.readBy=owner"],
  "for a service": CALLS.service,
  "for a partner": CALLS.partner,
};

describe.each(Object.entries(WAYS))("Of consumers that work %s,", (_, way) => {
  const ONE = "consumers: 1, for: 30s";
  const lagWith = (queue: string[], fault: string) => {
    const { missing, ageS, lagS } = jobs(queue, [consumers(fault)], ...way);
    expect(missing).toBe(0);
    expect(ageS).toBeGreaterThan(lagS - 0.6);
    return lagS;
  };

  test("a frozen one keeps its messages until it thaws, or its session ends", () => {
    expect(lagWith([], `${ONE}, frozen: true`)).toBeGreaterThan(28);
    expect(Math.abs(lagWith(["sessionTimeout=10s"], `${ONE}, frozen: true`) - 10)).toBeLessThan(2);
  });

  test("a killed one returns its messages at once", () => {
    expect(lagWith([], ONE)).toBeLessThan(2);
  });

  test("a slow one delays its own messages", () => {
    expect(lagWith([], `${ONE}, slower: 100`)).toBeGreaterThanOrEqual(10);
  });
});

test("The messages of a killed consumer wait for the visibility timeout.", () => {
  const busy = ["serviceTime={constant: 350ms}", "visibilityTimeout=15s"];
  const { lagS, missing } = jobs(busy, [consumers("consumers: 4, for: 1s")]);
  expect([Math.floor(lagS / 3), missing]).toEqual([5, 0]);
});

test.each([[["sessionTimeout=2min"]], [["partitions=4", "readBy=owner"]]])(
  "The messages of a killed consumer do not wait for the visibility timeout, with %s.",
  (keys) => {
    const queue = ["serviceTime={constant: 200ms}", "visibilityTimeout=30min", ...keys];
    const { ageS, missing, redelivered } = jobs(queue, [consumers("consumers: 4, for: 5s")]);
    expect(redelivered).toBeGreaterThan(0);
    expect(missing).toBe(0);
    expect(ageS).toBeLessThan(8);
  },
);

test("The call of a killed consumer takes effect, and its message is handled again.", () => {
  for (const calls of Object.values(CALLS))
    expect(jobs([], [consumers("consumers: 4, for: 1s")], BURST, ...calls).duplicatesStopped).toBe(4);
});

test("A consumer that stands by takes the partition of a killed one.", () => {
  const lagS = (all: number) =>
    jobs(
      ["partitions=2", "readBy=owner", "serviceTime={constant: 140ms}", `consumers=${all}`],
      [consumers("consumers: 1")],
    ).lagS;
  expect(lagS(3)).toBeLessThan(3);
  expect(lagS(2)).toBeGreaterThan(10);
});

test("Two faults hit two consumers.", () => {
  const one = consumers("consumers: 1, for: 20s");
  expect(jobs(["consumers=2"], [`name: a, ${one}`, `name: b, ${one}`]).lagS).toBeGreaterThan(19);
});

test("The work of a healthy consumer adds nothing to the age, whether or not another is killed.", () => {
  const long = ["consumers=200", "serviceTime={constant: 8s}"];
  expect(jobs(long).ageS).toBe(0);
  expect(jobs(long, ["kind: stopConsumers, queue: jobs, consumers: 1, at: 0s"]).ageS).toBe(0);
});

test.each(["1/1", "1/4"])("A fault of all consumers acts at scale %s.", (scale) => {
  const lagS = (keys: string) => jobs([], [consumers(`for: 20s, ${keys}`)], `run.scale=${scale}`).lagS;
  expect(lagS("frozen: true")).toBeGreaterThan(17);
  expect(lagS("slower: 20")).toBeGreaterThan(10);
});

test("A fault of single consumers needs scale 1/1 only in the gala's queues.", () => {
  const ofWallet = (keys: string) =>
    coarsestScale(smallNight(`faults=[{kind: stopConsumers, queue: wallet, at: 10s, for: 10s, ${keys}}]`));
  expect([ofWallet("consumers: 1") === 1, ofWallet("slower: 2") === 1]).toEqual([true, false]);
  expect(coarsestScale(jobsScenario(["consumers=500"], [consumers("consumers: 1")]))).toBeGreaterThan(1);
});

test("The wallet's prefetch does not limit the scale while nothing slows its consumers.", () => {
  expect(coarsestScale(smallNight("queues.wallet.prefetch=50"))).toBe(coarsestScale(smallNight()));
});

test("A fault cannot hit more consumers than there are, or both freeze and slow them.", () => {
  expect(() => jobsScenario([], [consumers("consumers: 5")])).toThrow("faults.0.consumers");
  expect(() => jobsScenario([], [consumers("frozen: true, slower: 2")])).toThrow("faults.0.slower");
});

describe.each([
  ["one by one", []],
  [
    "for a service",
    [...CALLS.service, "services.api.threads=500", "services.api.does=[wait: {constant: 1.5s}]"],
  ],
])("The late acknowledgement of consumers that work %s", (_, way) => {
  const LATE = ["serviceTime={constant: 1.5s}", "visibilityTimeout=1s", "consumers=100"];

  test("ends the redeliveries", () => {
    const { owed, written, duplicatesStopped, dead } = jobs(LATE, [], ...way);
    expect([written, dead]).toEqual([owed, 0]);
    expect(duplicatesStopped / owed).toBeCloseTo(1, 1);
  });

  test("drops the copy that still waits", () => {
    const alone = jobs([...LATE, "consumers=1"], [], ...way, "traffic.order.background.0.rate=0.2/s");
    expect([alone.written, alone.duplicatesStopped]).toEqual([alone.owed, 0]);
  });

  test("leaves no dead letter", () => {
    expect(jobs([...LATE, "retries=0"], [], ...way).dead).toBe(0);
  });

  test.each([[["order=user"]], [["sessionTimeout=2min"]], [["partitions=4", "readBy=owner"]]])(
    "is refused with %s",
    (broker) => {
      const rare = "traffic.order.background.0.rate=0.5/s";
      const late = jobs([...LATE, ...broker, "retries=2"], [], ...way, rare);
      expect(late.owed).toBeGreaterThan(0);
      expect([late.dead, late.duplicatesStopped]).toEqual([late.owed, 2 * late.owed]);
      const inTime = jobs([...LATE, ...broker, "visibilityTimeout=20s"], [], ...way, rare);
      expect([inTime.written, inTime.dead, inTime.duplicatesStopped]).toEqual([inTime.owed, 0, 0]);
    },
  );
});

test.each([
  ["a FIFO queue", ["order=user", "largest=50%"], 4],
  ["a standard queue", [], 0],
])("If a batch outlasts the visibility timeout of %s, its late messages come again.", (_, broker, again) => {
  const queue = ["consumers=1", "batch={size: 10, wait: 1s}", "serviceTime={constant: 150ms}"];
  const { owed, duplicatesStopped } = jobs(
    [...queue, "visibilityTimeout=1s", ...broker],
    [],
    "traffic.order={batch: 10, background: [{rate: 0.5/s}]}",
  );
  expect(owed).toBeGreaterThan(0);
  expect(duplicatesStopped).toBeGreaterThanOrEqual((again * owed) / 10);
  expect(duplicatesStopped > 0).toBe(again > 0);
});

test("Messages that outlive the `ttl` are lost work, and others are not.", async () => {
  const keys = (ttl: string): Parameters<typeof jobs> => [
    [`ttl=${ttl}`],
    [consumers("for: 20s")],
    "budgets=[{id: age, figure: queueAge, max: 1min}]",
  ];
  const { expired = 0, lost, missing, lagS } = jobs(...keys("5s"));
  expect([lost, missing]).toEqual([expired, expired]);
  expect(Math.abs(expired - 150)).toBeLessThan(4 * Math.sqrt(150));
  expect(lagS).toBeLessThan(5.2);
  expect(await verdictsOf(jobsScenario(...keys("5s")))).toEqual({ age: "fail" });
  expect(await verdictsOf(jobsScenario(...keys("30s")))).toEqual({ age: "pass" });
});

test("A message that a consumer holds does not expire.", () => {
  const { lost, lagS } = jobs(["ttl=1s", "prefetch=250"], [], BURST);
  expect([lost, lagS > 8]).toEqual([0, true]);
});

test("A survey fails one consumer, and a gate only if it names the group.", () => {
  const ids = (failures: readonly { id: string }[]) => failures.map(({ id }) => id);
  const gated = (group: string) =>
    ids(
      requiredFailures(jobsScenario([], [], `failures={survive: [${group}]}`)).map(({ failure }) => failure),
    );
  expect(ids(surveyedFailures(allFailures(jobsScenario([]))))).toEqual(
    expect.arrayContaining(["consumer/jobs/down", "consumer/jobs/hangs", "consumer/jobs/slow"]),
  );
  expect(gated("queue")).toEqual(["queue/jobs/down"]);
  expect(gated("consumer")).toEqual(["consumer/jobs/down", "consumer/jobs/hangs"]);
  expect(ids(allFailures(scenarioOf("version: 1\nextends: night.yaml"))).join()).not.toContain("consumer/");
});
