import { expect, test } from "vitest";
import { faults } from "../lines/three-regions.ts";
import { availability, figureWith, runWith } from "../places/one-region.ts";

const HALVES = ["at: 5s, for: 15s", "at: 20s, for: 15s"];
const split = (fault: string) => faults(...HALVES.map((when) => `${fault}, ${when}`));

test("a setting does not pass through the file's value between adjacent actions", async () => {
  const web = "services.web={servers: 1, threads: 5, queue: 2, does: [wait: 500ms], start: {takes: 10s}}";
  const actions = HALVES.map((when, i) => `{set: services.web.servers, to: ${8 + 2 * i}, ${when}}`);
  expect(await availability(20, 30, web, `actions=[${actions.join()}]`)).toBe(1);
});

test("users stay on their detour between adjacent losses of an entry", async () => {
  expect(await availability(20, 30, split("loseEntry, region: main, carrier: fixed"))).toBe(1);
});

test("consumers take no message between adjacent stops", async () => {
  const queue = [
    "requests.get.does=[publish: jobs]",
    "queues.jobs={consumers: 4, serviceTime: 1ms, batch: {size: 500}}",
  ];
  expect(
    await figureWith("queueAge, max: 1h", ...queue, split("stopConsumers, queue: jobs")),
  ).toBeGreaterThan(29_000);
});

test("a feature stays off between adjacent periods of operators", async () => {
  const { timeline } = await runWith(
    "services.web.does=[{part: tips, does: [wait: 1ms]}]",
    'ladder.rungs=[{name: no tips, gives: tips, "on": 90%, "off": 50%}]',
    `ladder.byHand=[${HALVES.map((when) => `{rung: no tips, ${when}}`).join()}]`,
  );
  expect(timeline.filter(({ kind }) => kind === "rung").map(({ atMs }) => atMs)).toEqual([5000, 35_000]);
});

const STORES = ["requests.get.does=[read: 1, write: 1]"];
const CACHES = [
  "services.db={servers: 1, threads: 50, does: [wait: 50ms]}",
  "services.web.does=[call: db]",
  "services.web.calls={db: {cache: {hit: 90%, entries: 20}}}",
];

test.each([
  ["loseCallCache, service: web, share: 50%", CACHES],
  ["slowReplicas, sets: all, factor: 100, lag: 2s", STORES],
  ["partitionReplicas, sets: all, replicas: [0]", STORES],
  ["crashReplica, set: set-00, replica: 0", STORES],
])("adjacent faults neither add up nor end each other: %s", async (fault, system) => {
  const whole = await runWith(...system, faults(`${fault}, at: 5s, for: 30s`));
  expect((await runWith(...system, split(fault))).series).toEqual(whole.series);
});

test("a set keeps its quorum if a replica returns just as another crashes", async () => {
  const crashes = (secondAt: string) =>
    faults(
      "crashReplica, set: set-00, replica: 1, at: 5s, for: 15s",
      `crashReplica, set: set-00, replica: 2, at: ${secondAt}`,
    );
  expect(await availability(15, 30, ...STORES, "sets.storage.recovery=0s", crashes("20s"))).toBe(1);
  expect(await availability(15, 30, ...STORES, "sets.storage.recovery=0s", crashes("15s"))).toBeLessThan(0.9);
});
