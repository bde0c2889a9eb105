import { sum } from "d3-array";
import { expect, test } from "vitest";
import type { ObservedCount } from "../../src/result/result.ts";
import { run } from "../../src/run/run.ts";
import { load } from "../scenario/small.ts";

const SPIKE = "{background: [{rate: 10/s}, {from: 40s, to: 60s, rate: 32/s}]}";

/** The spike saturates `web`. */
const PAGE = `version: 1
name: page
defaults: neutral
run: {to: 100s}
client: {retries: 0}
traffic: {page: ${SPIKE}}
requests: {page: {does: [call: tips, call: web], timeout: 30s}}
services:
  web: {servers: 1, threads: 3, queue: 1000, does: [wait: 100ms]}
  tips: {servers: 4, threads: 200, does: [wait: 10ms]}
`;

/** The spike brings more writes than the replica can apply. */
const ORDERS = `version: 1
name: orders
defaults: neutral
run: {to: 120s}
client: {retries: 0}
regions:
  - {id: eu, users: 100%, campuses: [eu-a, eu-b, eu-c]}
  - {id: us, users: 0%, campuses: [us-a, us-b]}
  - {id: asia, users: 0%, campuses: [asia-a]}
lines:
  - {id: west, between: [eu, us], bandwidth: 100Mbps, delay: 40ms}
  - {id: east, between: [eu, asia], bandwidth: 100Mbps, delay: 40ms}
  - {id: far, between: [us, asia], bandwidth: 100Mbps, delay: 40ms}
routes:
  - {id: to-us, between: [eu, us], lines: [west]}
  - {id: to-asia, between: [eu, asia], lines: [east]}
  - {id: pacific, between: [us, asia], lines: [far]}
traffic: {order: ${SPIKE}}
requests: {order: {does: [call: web]}}
services:
  web: {servers: {eu: 2}, threads: 200, does: [call: db/order, wait: 2s, {call: db/read, from: replica}]}
databases:
  db: {replicas: [{in: eu-b, applyRate: 25/s}], writes: {order: [wait: 5ms]}, reads: {read: [wait: 2ms]}}
`;

async function listed(kind: ObservedCount["kind"], yaml: string, fault: string, ...set: string[]) {
  const { faultPeriods = [] } = await run(load(yaml, [`faults=[{kind: ${fault}}]`, ...set]));
  return sum(
    faultPeriods.flatMap(({ counts }) => counts),
    (one) => (one.kind === kind ? one.count : 0),
  );
}

test.each([20, 40, 45, 50])(
  "A harmless fault from %i s on gets no slow responses of a spike.",
  async (at) => {
    expect(await listed("slow", PAGE, `grayService, service: tips, delay: 1ms, at: ${at}s, for: 50s`)).toBe(
      0,
    );
  },
);

test("A fault keeps the share of slow responses that it showed before a spike.", async () => {
  const fault = "grayService, service: tips, delay: 2s, at: 20s, for: 50s";
  expect(await listed("slow", PAGE, fault)).toBeGreaterThan(0.9 * (50 * 10 + 20 * 32));
});

test("A fault that begins with a spike owns its slow responses if no component is busy.", async () => {
  const fault = "grayService, service: tips, delay: 2s, at: 40s, for: 20s";
  expect(await listed("slow", PAGE, fault, "services.web.threads=50")).toBeGreaterThan(0.9 * 20 * 42);
});

test("A fault owns the slow responses of a spike that the healthy system would bear.", async () => {
  const slow = (slower: number) =>
    listed(
      "slow",
      PAGE,
      `grayService, service: web, slower: ${slower}, at: 20s, for: 50s`,
      "services.web.threads=6",
    );
  expect(await slow(1.01)).toBe(0);
  expect(await slow(2)).toBeGreaterThan(0.7 * 20 * 42);
});

test("A fault gets the degraded responses that it causes, and none of a spike.", async () => {
  const degraded = (keys: string) =>
    listed(
      "degraded",
      PAGE,
      `grayService, service: web, ${keys}, at: 20s, for: 50s`,
      "requests.page.does=[call: tips]",
      "services.tips.does=[call: web]",
      "services.tips.calls={web: {timeout: 2s, whenFailed: goOn}}",
    );
  expect(await degraded("delay: 1ms")).toBe(0);
  expect(await degraded("failures: 50%")).toBeGreaterThan(200);
});

const ABROAD = "databases.db.replicas=[{in: us-a, applyRate: 25/s}]";

test.each([
  ["loseRegion, region: us"],
  ["cutCampuses, between: [us-a, us-b]"],
  ["grayService, service: db, in: eu-a, slower: 2"],
  ["cutLine, line: east", ABROAD],
  ["loseRegion, region: asia", ABROAD],
  ["partitionRegions, between: [us, asia]", ABROAD],
])("A harmless fault gets no stale reads of a spike: %s.", async (keys, ...set) => {
  expect(await listed("stale", ORDERS, `${keys}, at: 30s, for: 70s`, ...set)).toBe(0);
});

test.each([
  { own: "cutCampuses, between: [eu-a, eu-b]", other: "cutCampuses, between: [us-a, us-b]", set: [] },
  { own: "degradeLine, line: west, extraDelay: 3s", other: "cutLine, line: east", set: [ABROAD] },
])("Stale reads stay with the fault between the copies (%#).", async ({ own, other, set }) => {
  const faults = `faults=[{kind: ${own}, at: 20s, for: 40s}, {kind: ${other}, at: 30s, for: 20s}]`;
  const { faultPeriods = [] } = await run(
    load(ORDERS, [faults, "traffic.order.background=[{rate: 10/s}]", ...set]),
  );
  const owners = faultPeriods.flatMap(({ counts, incidents }) =>
    counts.some(({ kind }) => kind === "stale") ? incidents : [],
  );
  expect(owners).toEqual([0]);
});
