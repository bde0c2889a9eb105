import { expect, test } from "vitest";
import { loadScenario } from "../../../src/scenario/load.ts";
import { notesOnIdle } from "../../../src/scenario/reasoning/notes/idle-keys.ts";
import { crash, faults, LAG, LOST, measured, ONE_SET, UP } from "./set-replicas.ts";

const valueFor = async (budget: string, ...overrides: string[]) =>
  (await measured(ONE_SET, [budget], ...overrides)).values[0];

const SLOW_THIRD = "kind: slowReplicas, sets: all, replica: 2, lag: 1s, at: 0s";
const LATE_COPIES = "sets.storage={write: 1, asyncLag: 5s, failover: {detection: 30s}}";

test.each([
  ["with the primary", "20s"],
  ["during the detection", "20.5s"],
  ["during the election", "20.8s"],
])("one of three replicas wins no election if the other voter fails %s", async (_, at) => {
  const set = ["sets.storage.write=1", faults(SLOW_THIRD, crash(0, "at: 20s"), crash(2, `at: ${at}`))];
  expect(await valueFor(UP, ...set)).toBeCloseTo(1 / 3, 1);
  expect(await valueFor(UP, ...set, "sets.storage.failover.decidedBy=outside")).toBeGreaterThan(0.97);
});

test.each([
  "kind: partitionReplicas, sets: all, replicas: [0], callers: 0%, at: 20s, for: 1s",
  crash(0, "at: 20s, for: 1s"),
])("a primary that is back before the detection ends continues, and loses nothing: %s", async (fault) => {
  const { values, result } = await measured(ONE_SET, [UP, LOST], LATE_COPIES, faults(fault));
  expect(values[0]).toBeGreaterThan(0.97);
  expect([values[1], result.failovers ?? []]).toEqual([0, []]);
});

test("replicas that were only down together with the primary need no recovery", async () => {
  const all = faults(...[0, 1, 2].map((replica) => crash(replica, "at: 20s, for: 500ms")));
  expect(await valueFor(UP, all)).toBeGreaterThan(0.97);
});

test.each([
  ["the election follows the detection", [crash(0, "at: 10s")]],
  ["the run ends during the detection", [crash(0, "at: 59s")]],
  ["the majority returns later", [crash(2, "at: 1s, for: 49s"), crash(0, "at: 10s")]],
  ["the majority never returns", [crash(2, "at: 1s"), crash(0, "at: 10s")]],
])("the writes that no replica had at the failure are lost if %s", async (_, all) => {
  // 5 s of 20 writes a second.
  const lost = await valueFor(LOST, LATE_COPIES, "run.drain=5s", faults(...all));
  expect(lost).toBeGreaterThan(70);
  expect(lost).toBeLessThan(130);
});

test("a lost write hides no later lag", async () => {
  const lagMs = await valueFor(
    `${LAG}, except: [set-00/0, set-00/4]`,
    "sets.storage={replicas: 5, write: 1, asyncLag: 500ms}",
    faults(crash(4, "at: 5s"), crash(0, "at: 10s"), "kind: slowReplicas, sets: all, lag: 30s, at: 20s"),
  );
  expect(lagMs).toBeCloseTo(30_500, -3);
});

test("the last disk takes all writes with it", async () => {
  const disks = [0, 1, 2].map((replica) => crash(replica, "at: 50s, disk: lost"));
  expect(await valueFor(LOST, faults(...disks))).toBeGreaterThan(900);
  expect(await valueFor(LOST, faults(...disks.slice(1)))).toBe(0);
});

test("with W = 1, a lost disk is rebuilt from the other replicas", async () => {
  const share = await valueFor(
    UP,
    "sets.storage={replicas: 2, write: 1, recovery: 5s, failover: {decidedBy: outside}}",
    faults(crash(1, "at: 10s, for: 5s, disk: lost"), crash(0, "at: 30s")),
  );
  expect(share).toBeGreaterThan(0.97);
});

test("a hedged read is stale only if the response that it uses is stale", async () => {
  const stale = (...more: string[]) =>
    valueFor(
      "figure: staleReads, max: 1%",
      "requests.order.does=[write: row, read: row]",
      "items={row: {count: 1000}}",
      "sets.storage.legs={write: 1ms, ack: 1ms, read: 1ms, reply: 1ms}",
      faults("kind: slowReplicas, sets: all, replica: 2, factor: 100, lag: 5s, at: 0s"),
      ...more,
    );
  expect(await stale("sets.storage.hedge=10ms")).toBe(0);
  expect(await stale()).toBeCloseTo(1 / 3, 1);
});

test("`readFallback` gets a note unless a read asks several replicas", () => {
  const notesFor = (read: number) => {
    const text = `${ONE_SET}sets: {storage: {read: ${read}, readFallback: primary}}`;
    const loaded = loadScenario({ text, name: "set.yaml" });
    return loaded.ok ? notesOnIdle(loaded.scenario, loaded.source.tree).flat() : undefined;
  };
  expect(notesFor(1)).toEqual([expect.stringContaining("sets.storage.readFallback")]);
  expect(notesFor(2)).toEqual([]);
});

test("sets whose region is briefly down only pause", async () => {
  const share = await valueFor(
    `${UP}, when: {from: 30s, to: 60s}`,
    "regions=[{id: eu, users: 50%, campuses: [a, b, c]}, {id: us, users: 50%, campuses: [d, e, f]}]",
    "sets.count=6",
    faults("kind: loseRegion, region: us, at: 10s, for: 2s"),
  );
  expect(share).toBe(1);
});

test.each(["forward", "backward"])("a commit feels a delay in the %s direction once", async (direction) => {
  const meanMs = await valueFor(
    "figure: meanLatency, clock: service, step: order, when: {from: 10s, to: 60s}, max: 100ms",
    "regions=[{id: eu, users: 100%, campuses: [a]}, {id: us, users: 0%, campuses: [b]}]",
    "sets={count: 2, storage: {replicas: 2, write: 2, placement: [0, 0], regions: [0, 1]}}",
    faults(`kind: degradeLine, line: eu-us-main, direction: ${direction}, extraDelay: 200ms, at: 1s`),
  );
  expect(meanMs).toBeCloseTo(238, -1);
});

test("a second failover of a database promotes no synchronous replica that lacks the writes of the first primary", async () => {
  const { values, result } = await measured(
    ONE_SET,
    [LOST],
    "requests.order={does: [call: db/put], timeout: 1s}",
    "databases.db={replicas: [{in: main-2, sync: true}, {in: main-3, sync: true}], failover: 5s, promotion: {candidates: sync}, maxConnections: 10000, writes: {put: [wait: 1ms]}}",
    faults(
      "kind: loseServers, service: db, replica: 2, at: 5s, for: 30s",
      "kind: loseServers, service: db, servers: 1, at: 15s",
      "kind: loseServers, service: db, replica: 1, at: 25s, for: 20s",
    ),
  );
  expect([values[0], result.databases?.db?.failovers]).toEqual([0, 1]);
});
