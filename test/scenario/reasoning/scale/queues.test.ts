import { describe, expect, test } from "vitest";
import { estimateLoad } from "../../../../src/scenario/reasoning/flow/flow.ts";
import { simulatedMessages } from "../../../../src/scenario/reasoning/scale/queue-scale.ts";
import { ofQueues } from "../../../../src/scenario/reasoning/scale/queues.ts";
import { coarsestScale } from "../../../../src/scenario/reasoning/scale/scale-notes.ts";
import { web } from "../../web.ts";

/** It gets 1,000 messages a second. */
const withQueue = (keys: string, ...set: string[]) =>
  web("requests.get.does=[publish: jobs]", `queues.jobs={${keys}}`, ...set);

function limitOf(keys: string, ...set: string[]): number {
  const scenario = withQueue(keys, ...set);
  const ofJobs = ofQueues(scenario, estimateLoad(scenario)).filter(([cause]) =>
    cause.startsWith("queues.jobs"),
  );
  return Math.floor(Math.min(...ofJobs.flatMap(([, limits]) => limits)));
}

const ANY = Number.POSITIVE_INFINITY;
const fault = (keys: string) => `faults=[{${keys}, at: 5s, for: 10s}]`;
const ROOMY = "partitions: 400, consumers: 400, serviceTime: 5ms";
const FREEZE = fault("kind: stopConsumers, queue: jobs, consumers: 1, frozen: true");

test.each([
  "order: user",
  "readBy: owner",
  "batch: {size: 10}, fetch: 20ms",
  "prefetch: 10",
  "visibilityTimeout: 30s, sessionTimeout: 5s, ttl: 5s",
  "unrecognised: 100%, brokers: {acknowledge: taken}",
])("A queue with room and {%s} needs only ten simulated messages during a fault.", (keys) => {
  expect([limitOf(`${ROOMY}, ${keys}`), limitOf(`${ROOMY}, ${keys}`, FREEZE)]).toEqual([ANY, 1000]);
});

test("A queue without messages does not limit the scale.", () => {
  expect(coarsestScale(web("queues.jobs={order: user}"))).toBe(coarsestScale(web()));
});

test("A busy queue needs twelve simulated messages in a tenth of its allowed age.", () => {
  const busy = "consumers: 120, serviceTime: 100ms";
  expect([limitOf(`${busy}, allowedLag: 10s`), limitOf(`${busy}, allowedLag: 1min`)]).toEqual([100, 600]);
});

test("The busiest owner, the busiest set or an external service can make a queue busy.", () => {
  const users = (east: number) => [
    "sets.count=2",
    `regions=[{id: a, users: ${east}%, campuses: [a1]}, {id: b, users: ${100 - east}%, campuses: [b1]}]`,
    "lines=[{id: ab, between: [a, b], bandwidth: 10Gbps, delay: 5ms}]",
  ];
  const ofSets = (east: number) => limitOf("consumers: 120, serviceTime: 100ms", ...users(east));
  const ofPartner = (limit: number) =>
    limitOf("calls: api", `partners.api={serviceTime: 5ms, limit: ${limit}/s}`);
  expect([ofSets(50), ofSets(90), ofPartner(5000), ofPartner(1200)]).toEqual([ANY, 100, ANY, 100]);
  expect(limitOf(`${ROOMY}, readBy: owner, largest: 15%`)).toBe(109);
});

test("An action that removes consumers needs the same scale as a file with fewer consumers.", () => {
  const shrunk = "actions=[{set: queues.jobs.consumers, to: 6, at: 10s}]";
  expect(limitOf("consumers: 100, serviceTime: 5ms", shrunk)).toBe(limitOf("consumers: 6, serviceTime: 5ms"));
});

test("A fault that begins at a quiet time needs a scale for the traffic of that time.", () => {
  const spikeLater = "traffic.get.background=[{to: 16s, rate: 4/s}, {from: 16s, rate: 1000/s}]";
  expect(limitOf(ROOMY, spikeLater, fault("kind: stopConsumers, queue: jobs"))).toBe(4);
});

test("A queue that may lose messages needs ten simulated ones in the run.", () => {
  const losses = [limitOf("loss: 0.1%"), limitOf("", fault("kind: loseMessages, queue: jobs, share: 0.1%"))];
  expect(losses).toEqual([2000, 2000]);
});

describe("Consumers that call a service", () => {
  const calling = (cores: number, keys: string, ...set: string[]) =>
    limitOf(
      `calls: worker, ${keys}`,
      `services.worker={servers: 10, threads: 100, cores: ${cores}, does: [logic: 5ms]}`,
      ...set,
    );
  const gray = (keys: string) => fault(`kind: grayService, service: worker, ${keys}`);

  test("need four simulated calls at a time if their backlog can saturate it.", () => {
    const stop = fault("kind: stopConsumers, queue: jobs");
    expect([calling(2, "consumers: 40", stop), calling(16, "consumers: 40", stop)]).toEqual([10, 1000]);
    expect(calling(2, "consumers: 40")).toBe(ANY);
  });

  test("need three simulated calls that a fault hits.", () => {
    const during = (keys: string) => calling(16, "consumers: 40", gray(keys));
    expect(["failures: 50%", "failures: 3%", "servers: 1, frozen: true"].map(during)).toEqual([
      500, 100, 333,
    ]);
  });

  test("need 1/1 for a budget without dead letters only if one failed call makes a dead letter.", () => {
    const budget = "budgets=[{id: none, figure: count, of: books.jobs.dead, max: 0}]";
    const withRetries = (retries: number) =>
      calling(16, `consumers: 40, retries: ${retries}`, gray("failures: 50%"), budget);
    // Of 10,000 calls, 376 must fail so that 0.02 messages fail four times.
    expect([withRetries(0), withRetries(3)]).toEqual([0, 125]);
  });
});

describe("A very busy queue", () => {
  const MESSAGES = 40_000_000;
  const bundleWith = (keys: string, ...set: string[]) =>
    Math.round(
      MESSAGES / simulatedMessages(withQueue(`allowedLag: 1min, ${keys}`, "traffic.load=2000", ...set), 1000),
    );
  const PLAIN = "consumers: 4000, serviceTime: 1ms";
  const BULK =
    "partitions: 1000, consumers: 1000, readBy: owner, batch: {size: 100, wait: 25ms, serviceTime: 25ms}";

  test("is simulated in two million bundles, or in fewer if they delay nothing, but whole at 1/1.", () => {
    expect([bundleWith(PLAIN), bundleWith(BULK)]).toEqual([200, 20]);
    expect(
      simulatedMessages(withQueue(PLAIN, "traffic.load=2000"), 1, { fromMs: 0, toMs: 10_000 }),
    ).toBeCloseTo(MESSAGES / 2);
  });

  test("has bundles small enough for its rare losses, and for a budget on its consumers' load.", () => {
    expect(bundleWith(`${PLAIN}, loss: 0.00004%`)).toBe(5);
    expect(bundleWith(BULK, "budgets=[{id: load, figure: utilisation, of: queues, max: 90%}]")).toBe(5);
    expect(bundleWith(`${PLAIN}, order: user`)).toBe(1);
  });
});

test("Sets that join later do not allow a coarser scale.", () => {
  const scaleWith = (...set: string[]) =>
    coarsestScale(web("requests.get.does=[write: 1]", "sets.storage.commits=1250/s", ...set));
  expect([scaleWith(), scaleWith("sets.joins=[{at: 15s, count: 3}]")]).toEqual([50, 50]);
});
