import { describe, expect, test } from "vitest";
import { verdictsOf } from "../gallery/judged.ts";
import { AGE, faults, figureWith, QUEUE, runWith } from "../lines/three-regions.ts";
import { broker, consumers, jobs, jobsScenario } from "./jobs.ts";

const HANG = "hangs: true, at: 20s, for: 20s";
const lose = (...numbers: number[]) => numbers.map((number) => `name: b${number}, ${broker(number)}`);

test.each([
  ["a lone broker has no failover", ["brokers.count=1"], [0], 20],
  ["the standby of a pair takes over", [], [0], 10],
  ["the standby of a pair is not missed", [], [1], 0],
  ["a pair needs one broker", [], [0, 1], 20],
  ["two of three elect a leader", ["brokers.count=3"], [0], 10],
  ["a follower is not missed", ["brokers.count=3"], [2], 0],
  ["a leader alone is no majority", ["brokers.count=3"], [1, 2], 20],
  ["half of four are no majority", ["brokers.count=4"], [0, 1], 20],
  ["any living broker takes partitions over", ["brokers.count=3", "partitions=3", "order=user"], [0, 1], 10],
  ["partitions need a living broker", ["partitions=4"], [0, 1], 20],
  ["messages in order have no hidden partitions", ["order=user"], [1], 0],
])("When brokers are lost for 20 s, %s.", (_, queue, lost, waitS) => {
  const { lagS, missing, failed, brokers } = jobs(queue, lose(...lost));
  expect(Math.abs(lagS - waitS)).toBeLessThan(1.5);
  expect([missing, failed]).toEqual([0, 0]);
  expect(brokers?.failoversMs).toEqual(waitS === 10 ? [30_000] : []);
});

test("The loss of the next leader takes another failover.", () => {
  const faults = [`name: a, ${broker(0, "at: 10s, for: 15s")}`, `name: b, ${broker(1, "at: 40s")}`];
  expect(jobs(["brokers.count=3"], faults).brokers).toEqual({
    failoversMs: [20_000, 50_000],
    outages: [
      { fromMs: 10_000, toMs: 20_000 },
      { fromMs: 40_000, toMs: 50_000 },
    ],
  });
});

test("A zone with two of three brokers takes the majority with it.", () => {
  const lagS = (campuses: string) =>
    jobs(["brokers.count=3", `in=[${campuses}]`], ["kind: loseIdc, idc: b, at: 20s, for: 20s"]).lagS;
  expect(lagS("b, c")).toBeGreaterThan(19);
  expect(lagS("b, c, a")).toBeLessThan(11);
});

test("A broker that only hangs loses no message that it has not flushed.", () => {
  const queue = ["brokers={count: 1, flush: 8s, acknowledge: taken}", "serviceTime={constant: 1s}"];
  const at = "at: 19s, for: 5s";
  expect(jobs(queue, [broker(0, at)]).lost).toBeGreaterThan(0);
  expect(jobs(queue, [broker(0, `${at}, hangs: true`)]).lost).toBe(0);
});

const BY_SERVICE = [
  "requests.order.does=[call: web]",
  "services={web: {servers: {c: 1}, threads: 500, does: [publish: jobs]}}",
];

describe.each([
  ["a request publishes in its set", []],
  ["a request publishes to a shared queue", ["queues.jobs.consumers={all: 4}", "sets.count=2"]],
  ["a request publishes to a zone", ["queues.jobs.in=[b]"]],
  ["a service publishes in its set", BY_SERVICE],
  ["a service publishes to a zone", [...BY_SERVICE, "queues.jobs.in=[b]"]],
])("With `confirms`, where %s,", (_, way) => {
  const LONE = ["confirms=true", "brokers.count=1"];
  const expectAbout = (count: number, mean: number) =>
    expect(Math.abs(count - mean)).toBeLessThan(4 * Math.sqrt(mean));

  test("a healthy broker confirms everything", () => {
    const { failed, written, offered, unconfirmed } = jobs(LONE, [], ...way);
    expect([failed, written, unconfirmed]).toEqual([0, offered, undefined]);
  });

  test("requests fail while the broker is down, and leave no message", () => {
    const { failed, written, offered, unconfirmed = 0, missing } = jobs(LONE, [broker(0)], ...way);
    expectAbout(failed, 180);
    expect([written + unconfirmed, missing]).toEqual([offered, 0]);
    expect(failed - unconfirmed).toBeLessThan(5);
  });

  test("requests fail while the broker hangs, and their messages arrive later", () => {
    const { failed, written, offered, ageS } = jobs(LONE, [broker(0, HANG)], ...way);
    expectAbout(failed, 180);
    expect([written, ageS > 19]).toEqual([offered, true]);
  });

  test("a request with a long timeout waits for the failover", () => {
    const { failed, result } = jobs(["confirms=true"], [broker(0)], ...way, "requests.order.timeout=15s");
    expect(failed).toBe(0);
    expect(result.latencyMs.order?.client.p99).toBeGreaterThan(8000);
  });

  test("a retry publishes the message once, unless it is not recognised", () => {
    const written = (share: string) => {
      const run = jobs(
        LONE,
        [broker(0, HANG)],
        ...way,
        "requests.order.retries=1",
        `requests.order.unrecognised=${share}`,
      );
      return run.written - run.offered;
    };
    expect(written("0%")).toBe(0);
    expectAbout(written("100%"), 180);
  });
});

test("Threads that wait for a broker are missing for other requests.", () => {
  const failed = (confirms: boolean) =>
    jobs(
      [`confirms=${confirms}`, "brokers.failover=1s"],
      [broker(0)],
      ...BY_SERVICE,
      "services.web.threads=1",
      "services.web.queue=2",
    ).failed;
  expect(failed(true)).toBeGreaterThan(failed(false) + 3);
});

test("A confirmation cannot cross a cut.", () => {
  const failed = (confirms: boolean) =>
    jobs(
      [`confirms=${confirms}`, "in=[b]"],
      ["kind: cutCampuses, between: [c, b], at: 20s, for: 20s"],
      ...BY_SERVICE,
    ).failed;
  expect(failed(true) - failed(false)).toBeGreaterThan(80);
});

test("The clients of a follower that hangs wait until their session ends.", () => {
  const failed = (...keys: string[]) =>
    jobs(["confirms=true", "brokers.count=3", ...keys], [broker(2, "hangs: true, at: 20s, for: 35s")]).failed;
  expect(failed()).toBeGreaterThan(80);
  expect(failed("sessionTimeout=5s")).toBeLessThan(35);
});

test("A publisher turns to the partitions of another broker, unless messages must stay in order.", () => {
  const failed = (order: string) =>
    jobs(["confirms=true", "partitions=4", `order=${order}`], [broker(0)]).failed;
  expect(failed("none")).toBe(0);
  expect(failed("user")).toBeGreaterThan(20);
});

test("The age of a queue gets no verdict while publishing still fails.", async () => {
  const verdict = async (keys: string) =>
    (await verdictsOf(jobsScenario(["confirms=true", "brokers.count=1"], [broker(0, keys)]))).age;
  expect(await verdict("at: 20s, for: 20s")).toBe("pass");
  expect(await verdict("at: 20s")).not.toBe("pass");
});

describe("Requests get no pass if they would have waited with their messages", () => {
  const ANSWERED = "budgets=[{id: answered, figure: availability, min: 95%}]";

  test("for a thin line", async () => {
    const isKept = async (confirms: boolean, bandwidth: string) => {
      const set = [`queues.events.confirms=${confirms}`, `lines.ac.bandwidth=${bandwidth}`];
      return (await runWith(...QUEUE, ANSWERED, ...set)).goals?.[0]?.isKept;
    };
    expect([await isKept(true, "2Mbps"), await isKept(true, "1kbps")]).toEqual([null, null]);
    expect([await isKept(true, "100Mbps"), await isKept(false, "2Mbps")]).toEqual([true, true]);
  });

  test("for a lossy line", async () => {
    const isKept = async (confirms: boolean, loss: string) => {
      const budget = "budgets=[{id: quick, figure: latency, step: page, quantile: p90, max: 1s}]";
      const set = [`queues.events.confirms=${confirms}`, `lines.ac.loss=${loss}`];
      return (await runWith(...QUEUE, budget, ...set)).goals?.[0]?.isKept;
    };
    expect(await isKept(true, "20%")).toBeNull();
    expect([await isKept(true, "0.1%"), await isKept(false, "20%")]).toEqual([true, true]);
  });

  test("for room in the queue", async () => {
    const verdict = async (...queue: string[]) =>
      (await verdictsOf(jobsScenario(["confirms=true", ...queue], [consumers("for: 20s")], ANSWERED)))
        .answered;
    expect(await verdict("depthMax=20")).toBe("undecided");
    expect([await verdict("depthMax=1000"), await verdict("depthMax=20", "whenFull=refuse")]).toEqual([
      "pass",
      "fail",
    ]);
  });
});

test("Messages from another region wait for a broker that hangs, and all arrive.", async () => {
  const { books } = await runWith(
    ...QUEUE,
    "queues.events.confirms=true",
    "queues.events.brokers.count=3",
    faults("loseBroker, queue: events, broker: 2, hangs: true, at: 10s, for: 20s"),
  );
  const { owed, written, lagMs } = books?.events ?? {};
  expect(written).toBe(owed);
  expect(lagMs?.max).toBeGreaterThan(18_000);
});

test.each([true, false])(
  "With confirms: %s, messages from two regions meet in the order of their arrival.",
  async (confirms) => {
    const queue = [`confirms=${confirms}`, "consumers=6", "serviceTime={constant: 100ms}", "failure=0%"];
    const set = ["regions.a.users=50%", "regions.c.users=50%", "services.web.servers={a: 1, c: 1}"];
    expect(
      await figureWith(AGE, ...QUEUE, ...set, ...queue.map((key) => `queues.events.${key}`)),
    ).toBeLessThan(100);
  },
);
