import { expect, test } from "vitest";
import {
  busyCores,
  busyPlaces,
  estimateLoad,
  estimateLowestLoad,
  type PartLoad,
  partsOfFlow,
  utilisationOf,
} from "../../../../src/scenario/reasoning/flow/flow.ts";
import { load } from "../../small.ts";

const RUN = 'version: 1\ndefaults: neutral\nbudgets: []\nrun: {from: 2026-01-01 20:00, to: "20:10"}\n';
const SHOP = `${RUN}name: all kinds of work
traffic:
  buy:
    background: [{from: "20:00", to: "20:10", rate: 100/s}]
    rounds: [{name: rush, at: "20:05", frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 300/s}, {after: 20s, rate: 0/s}]}]
items: {seat: {count: 100, stock: 10, turn: 5ms}}
requests:
  buy:
    retries: 3
    does: [logic: 2ms, {part: look, share: 50%, does: [logic: 4ms, write: 3]}, call: front/list, {publish: mail, times: 2}]
    then: [{request: pay, share: 25%}]
  pay: {does: [take: seat, call: bank]}
access: {servers: 10, serviceTime: 1ms}
sets: {count: 2, logic: {servers: 5}, storage: {commits: 1k/s, work: 0ms, legs: {write: 2ms, ack: 1ms}}}
network: {campusDelay: 1ms}
services:
  front:
    servers: 4
    threads: 100
    cores: 0.5
    does:
      list:
        - logic: 5ms
        - all: [{call: store, times: 3}, {call: ads, times: 3}]
        - {part: rest, share: 20%, does: [{call: store, times: 2}, {wait: 50ms}]}
    calls:
      store: {network: 1ms, cache: {hit: 75%, entries: 100}}
      ads: {timeout: 20ms, retries: 1, made: 50%}
  store: {shards: 3, threads: 10, cores: 2, does: [logic: 3ms, write: 1]}
  ads: {threads: none, does: [call: bank]}
partners: {bank: {serviceTime: 100ms, connections: 50, limit: 1k/s}}
queues: {mail: {consumers: 8, calls: bank}}
`;

/** The load of a part: kind, rate, places held and busy cores. */
const rows = (part: PartLoad | undefined) =>
  part?.loads
    .filter(({ rateRps }) => rateRps > 0)
    .map((load) => [load.kind, load.rateRps, busyPlaces({ loads: [load] }), busyCores({ loads: [load] })]);

const near = (...rows: [string, number, number, number][]) =>
  rows.map(([kind, ...of]) => [kind, ...of.map((value) => expect.closeTo(value, 6))]);

test("The load of a part includes its callers' parts, parallel calls, caches and queues at the peak.", () => {
  const flow = estimateLoad(load(SHOP));
  // 400 buy/s at the peak. 400 x (3 + 2 x 20 %) calls of the store, of which its cache answers three quarters.
  const store = 400 * 3.4 * 0.25;
  // A visit to a set takes 2 ms, and a commit 3 ms.
  const storeMs = 3 + 2 + 3;
  expect(rows(flow.services.get("store"))).toEqual(
    near(["store", store, (store * storeMs) / 1000, store * 0.003]),
  );
  // Half of the calls of ads are made, three at the same time. Two tries of 20 ms are over before the bank answers.
  const ofStoreMs = 0.25 * (storeMs + 1);
  const ofAdsMs = 0.5 * 40;
  const frontMs = 5 + Math.max(ofStoreMs, ofAdsMs) + 0.2 * (2 * ofStoreMs + 50);
  expect(rows(flow.services.get("front"))).toEqual(near(["front/list", 400, 0.4 * frontMs, 2]));
  expect(rows(flow.services.get("ads"))).toEqual(near(["ads", 600, 60, 0]));
  // buy visits its set before and after the call. pay visits it once, and locks a seat for 5 ms.
  const buyMs = 1 + 2 * 2 + 2 + 0.5 * (4 + 3 * 3) + frontMs;
  const payMs = 1 + 2 + 5 + 3 + 100;
  expect(rows(flow.access)).toEqual(near(["buy", 400, 0.4 * buyMs, 0.4], ["pay", 100, 0.1 * payMs, 0.1]));
  expect(rows(flow.logic)).toEqual(near(["buy", 400, 1.6, 1.6], ["pay", 100, 0, 0]));
  expect(rows(flow.storage)).toEqual(near(["buy", 600, 0, 0], ["pay", 100, 0, 0], ["store", store, 0, 0]));
  expect(rows(flow.partners.get("bank"))).toEqual(near(["", 700, 70, 0], ["mail", 800, 80, 0]));
  expect(rows(flow.queues.get("mail"))).toEqual(near(["mail", 800, 80, 0]));
  expect(flow.services.get("front")?.loads[0]?.moreTries).toBe(2);
});

test("The load of a part is that of its tightest limit, over all its servers.", () => {
  const flow = estimateLoad(load(SHOP));
  const { front, store, bank, mail } = Object.fromEntries([
    ...flow.services,
    ...flow.partners,
    ...flow.queues,
  ]);
  const limits = [front, store, bank, mail, flow.storage].map((part) => [
    part?.places,
    part?.cores,
    part?.limitRps,
  ]);
  const none = Number.POSITIVE_INFINITY;
  expect(limits).toEqual([
    [400, 2, none],
    [30, 6, none],
    [50, none, 1000],
    [16, none, none],
    [none, none, 2000],
  ]);
  expect([front, bank, mail].map((part) => utilisationOf(part as PartLoad))).toEqual(
    [1, 3, 5].map((load) => expect.closeTo(load, 6)),
  );
});

test("The lowest load counts only lasting traffic, admitted requests and calls that actions leave.", () => {
  const scenario = load(SHOP, ["requests.buy.admit=50%"]);
  const rates = (toMs: number) =>
    estimateLowestLoad(scenario, { fromMs: 0, toMs }).access.loads.map(({ rateRps }) => rateRps);
  expect(rates(600_000).slice(0, 2)).toEqual([50, 12.5]);
  expect(rates(700_000).slice(0, 2)).toEqual([0, 0]);
});

test("The load of every part grows in proportion to the traffic.", () => {
  const loads = (...set: string[]) => partsOfFlow(estimateLoad(load(SHOP, set))).map(utilisationOf);
  const single = loads();
  const fourfold = loads("traffic.load=4");
  expect(single.length).toBe(8);
  expect(fourfold).toEqual(single.map((load) => expect.closeTo(4 * load, 9)));
});
