import { expect, test } from "vitest";
import { crash, faults, LAG, measured, ONE_SET, UP } from "./set-replicas.ts";

/** A write needs 200 ms to replica 2. */
const DISTANT = [
  "run.to=40s",
  "regions=[{id: eu, users: 100%, campuses: [a, b]}, {id: us, users: 0%, campuses: [c]}]",
  "lines=[{id: main, between: [eu, us], bandwidth: 1Gbps, delay: 200ms}]",
  "traffic.order.background=[{rate: 100/s}]",
  "sets={count: 2, storage: {write: 1, placement: [0, 1, 0], regions: [0, 0, 1], asyncLag: 0ms, recovery: 0s}}",
  "sets.storage.failover={detection: 15s, election: 0s}",
];
const NO_NEAR_REPLICA = crash(1, "at: 5s");

test.each([
  ["a pause", 8, ["kind: loseIdc, idc: a, at: 20s, for: 8s"]],
  ["a pause that spares the primary", 0, [crash(0, "at: 0s"), "kind: loseIdc, idc: a, at: 20s, for: 8s"]],
  ["a failover", 15, [crash(0, "at: 20s")]],
  ["a short crash of their only holder", 8, [NO_NEAR_REPLICA, crash(0, "at: 20s, for: 8s")]],
  ["a long crash of their only holder", 18, [NO_NEAR_REPLICA, crash(0, "at: 20s, for: 18s")]],
  ["a failure that loses them", 0, [NO_NEAR_REPLICA, crash(0, "at: 20s")]],
])("at any scale, %s delays the writes on their way to a replica by %d s", async (_, seconds, all) => {
  const lag = `${LAG}, sets: [set-00], except: [set-00/0, set-00/1]`;
  for (const scale of ["1/1", "1/100"]) {
    const { values } = await measured(ONE_SET, [lag], ...DISTANT, `run.scale=${scale}`, faults(...all));
    expect.soft(values[0], scale).toBeGreaterThanOrEqual(1000 * seconds);
    expect.soft(values[0], scale).toBeLessThan(1000 * seconds + 500);
  }
});

test("copies to one region share their fate when the line is cut", async () => {
  const lagMs = async (write: number) => {
    const { values } = await measured(
      ONE_SET,
      [LAG],
      "run.to=12s",
      "regions=[{id: eu, users: 50%, campuses: [a, b]}, {id: us, users: 50%, campuses: [c, d]}]",
      "lines=[{id: main, between: [eu, us], bandwidth: 100Mbps, delay: 15ms}]",
      "traffic.order.background=[{from: 1s, to: 3s, rate: 2000/s}]",
      `sets={count: 2, storage: {write: ${write}, placement: [0, 0, 1], regions: [0, 1, 1], asyncLag: 0ms}}`,
      "sets.storage.failover.detection=30s",
      faults("kind: cutLine, line: main, at: 2s, for: 4s"),
    );
    return values[0];
  };
  expect(await lagMs(2)).toBeLessThan(100);
  expect(await lagMs(1)).toBeGreaterThan(3900);
});

test.each([
  ["a failover", [crash(0, "at: 20s")]],
  ["a primary that returns as the detection ends", [crash(0, "at: 20s, for: 3s")]],
  [
    "an election that waits for a rebuilt disk",
    [crash(1, "at: 15s, for: 1s, disk: lost"), crash(0, "at: 20s")],
  ],
])("a budget on the RTO changes no other number of %s", async (_, all) => {
  const numbersWith = async (budget: string) => {
    const { result } = await measured(
      ONE_SET,
      [budget],
      "run.to=30s",
      "items={row: {count: 1}}",
      "requests={order: {does: [write: row]}, look: {does: [read: row]}}",
      "traffic={order: {background: [{rate: 1/s}]}, look: {background: [{rate: 100/s}]}}",
      "sets.storage={write: 1, asyncLag: 8s, recovery: 10s, failover: {detection: 3s}}",
      faults(...all),
    );
    return [result.failovers, result.staleness, result.series];
  };
  expect(await numbersWith("figure: rto, of: sets, max: 1min")).toEqual(await numbersWith(UP));
});
