import { sum } from "d3-array";
import { expect, test } from "vitest";
import { customStep } from "../../../../src/result/steps.ts";
import { run } from "../../../../src/run/run.ts";
import { overloadMessage, queueOverload } from "../../../../src/run/settling/overload.ts";
import { admittedLoad } from "../../../../src/scenario/reasoning/flow/admitted-load.ts";
import {
  busyCores,
  busyPlaces,
  estimateLoad,
  estimateLowestLoad,
  type PartLoad,
} from "../../../../src/scenario/reasoning/flow/flow.ts";
import { notesOn } from "../../../../src/scenario/reasoning/notes/notes.ts";
import { load } from "../../small.ts";

const HEAD = "version: 1\nname: Limits\ndefaults: neutral\nrun: {from: 2026-01-01 20:00, to: 20s}\n";
const WHOLE_RUN = { fromMs: 0, toMs: 20_000 };

const rateOf = (part: PartLoad | undefined) => sum(part?.loads ?? [], ({ rateRps }) => rateRps);
/** The overrides that the notes on a scenario propose. */
const proposed = (text: string, set: readonly string[] = []) =>
  notesOn(load(text, set)).flatMap((note) => /: set (\S+=\d+)/.exec(note)?.[1] ?? []);

const BUCKET = `${HEAD}traffic: {buy: {background: [{rate: 2000/s}]}}
requests: {buy: {does: [call: shop], retries: 0}}
services:
  shop:
    servers: 2
    threads: 200
    cores: 1
    overload: {kind: tokenBucket, rate: 100/s, burst: 10}
    does: [logic: 2ms, call: stock, write: 1, publish: mails]
  stock: {servers: 1, threads: 4, queue: 1M, does: [wait: 5ms]}
queues: {mails: {consumers: {all: 4}, serviceTime: 10ms}}
`;

test("A token bucket limits the load of its service and of everything behind it.", () => {
  const { services, storage, queues } = admittedLoad(load(BUCKET), WHOLE_RUN);
  const parts = [services.get("shop"), services.get("stock"), storage, queues.get("mails")];
  expect(parts.map(rateOf)).toEqual(parts.map(() => expect.closeTo(200, 6)));
  expect(busyCores(services.get("shop") as PartLoad)).toBeCloseTo(0.4, 6);
});

test("No component behind a token bucket is called overloaded by the requests that the bucket refuses.", () => {
  const overloads = (set: string[]) => [
    proposed(BUCKET, set).length > 0,
    overloadMessage(load(BUCKET, set), WHOLE_RUN) !== undefined,
    queueOverload("mails", load(BUCKET, set), WHOLE_RUN) !== undefined,
  ];
  expect(overloads([])).toEqual([false, false, false]);
  expect(overloads(["services.shop.overload.rate=5000/s"])).toEqual([true, true, true]);
});

test("The token buckets of the access servers limit all load.", () => {
  const set = ["access.servers=3", "access.overload={kind: tokenBucket, rate: 50/s}"];
  const { services } = admittedLoad(load(BUCKET, set), WHOLE_RUN);
  expect(rateOf(services.get("stock"))).toBeCloseTo(150, 6);
});

const WAITING_ROOM = `${HEAD}traffic: {enter: {background: [{rate: 1000/s}]}}
requests:
  enter: {does: [call: room], then: [{request: buy}]}
  buy: {does: [call: checkout]}
partners:
  room: {serviceTime: 1ms, limit: 200/s}
  bank: {serviceTime: 300ms}
services:
  checkout: {servers: 4, threads: 50, does: [call: log, call: bank, call: receipt]}
  log: {threads: none, does: [wait: 10ms]}
  receipt: {threads: none, does: [wait: 10ms]}
`;

test("The limit of an external service holds back the requests that follow its calls.", () => {
  const { services, partners } = admittedLoad(load(WAITING_ROOM));
  expect([partners.get("room"), services.get("checkout")].map(rateOf)).toEqual([
    1000,
    expect.closeTo(200, 6),
  ]);
  expect(proposed(WAITING_ROOM)).toEqual([]);
  expect(proposed(WAITING_ROOM, ["partners.room.limit=1000/s"])).toEqual(["services.checkout.threads=100"]);
});

test.each([
  ["fail", 50],
  ["goOn", 200],
])(
  "With two limits in a row and whenFailed: %s, the work after the second gets %d/s.",
  (whenFailed, rateRps) => {
    const set = ["partners.bank.limit=50/s", `services.checkout.calls.bank.whenFailed=${whenFailed}`];
    const { services } = admittedLoad(load(WAITING_ROOM, set));
    expect(rateOf(services.get("log"))).toBeCloseTo(200, 6);
    expect(rateOf(services.get("receipt"))).toBeCloseTo(rateRps, 6);
  },
);

test("A quota for an hour does not limit the load of a peak.", () => {
  const set = ["partners.room.limit=100k/h", "partners.room.burst=100k"];
  expect(rateOf(admittedLoad(load(WAITING_ROOM, set)).services.get("checkout"))).toBe(1000);
});

const TWO_REGIONS = `${HEAD}regions: [{id: us, users: 50%, campuses: [us-a]}, {id: eu, users: 50%, campuses: [eu-a]}]
traffic: {search: {background: [{rate: 400/s}]}}
requests: {search: {does: [call: front]}}
services:
  front: {servers: {us: 2}, threads: 200, does: [call: index]}
  index: {servers: 6, threads: 100, cores: 1, does: [logic: 12ms]}
`;

test("Servers in a region without calls do not count for the load of another region.", () => {
  // All 4.8 busy cores are in us, which has three of the six servers.
  expect(proposed(TWO_REGIONS)).toEqual(["services.index.cores=2"]);
  expect(proposed(TWO_REGIONS, ["services.index.cores=4", "services.index.threads=1"])).toEqual([
    "services.index.threads=2",
  ]);
  expect(proposed(TWO_REGIONS, ["services.index.servers={us: 6}"])).toEqual([]);
});

test("The access servers of each region need workers for its own users.", () => {
  const workers = (servers: string) =>
    proposed(TWO_REGIONS, [`access.servers=${servers}`, "access.workers=1", "access.blocking=true"]).filter(
      (override) => override.startsWith("access."),
    );
  expect([workers("{us: 2, eu: 6}"), workers("{us: 4, eu: 4}")]).toEqual([["access.workers=2"], []]);
});

const IN_SETS = `${HEAD}traffic: {buy: {background: [{rate: 100/s}]}}
requests: {buy: {does: [logic: 1ms, read: 1, call: shop, write: 1]}}
services: {shop: {servers: 1, threads: 50, does: [logic: 1ms, read: 2, write: 1, publish: mails]}}
queues: {mails: {consumers: 4, serviceTime: 1ms}}
`;

test("The estimate includes the time of work in sets, as a run measures it.", async () => {
  const scenario = load(IN_SETS);
  const { latencyMs } = await run(scenario);
  const simulatedMs = latencyMs[customStep("buy")].service.mean ?? 0;
  const [leastMs, peakMs] = [estimateLowestLoad(scenario, WHOLE_RUN), estimateLoad(scenario)].map(
    ({ access }) => (1000 * busyPlaces(access)) / rateOf(access),
  ) as [number, number];
  // Three times 1 ms of computing, and four round trips of 1.5 ms.
  expect(leastMs).toBeCloseTo(9, 6);
  expect(simulatedMs).toBeGreaterThan(leastMs);
  expect(Math.abs(peakMs / simulatedMs - 1)).toBeLessThan(0.15);
});

const UNEVEN_BUCKETS = `${HEAD}regions: [{id: eu, users: 90%, campuses: [eu-a]}, {id: us, users: 10%, campuses: [us-a]}]
traffic: {buy: {background: [{rate: 100/s}]}}
requests: {buy: {does: [call: api]}}
services: {api: {servers: 2, threads: 8, does: [wait: 500ms]}}
`;

test.each([
  ["services.api", "threads", []],
  ["access", "workers", ["access.servers={eu: 2, us: 2}", "services.api.threads=none"]],
])("The token buckets of %s in a quiet region admit nothing for a busy one.", (key, places, more) => {
  // Each server in eu admits 11 requests a second, which keep 5.5 places busy.
  const bucket = `${key}.overload={kind: tokenBucket, rate: 10/s, burst: 10}`;
  const withPlaces = (count: number) =>
    proposed(UNEVEN_BUCKETS, [...more, bucket, `${key}.${places}=${count}`]);
  expect([withPlaces(8), withPlaces(4)]).toEqual([[], [`${key}.${places}=7`]]);
});
