import { describe, expect, test } from "vitest";
import { compileDistribution } from "../../../src/kernel/compile-distribution.ts";
import { openStream } from "../../../src/kernel/random.ts";
import { AccessLayer, type ClusterSnapshot, missedBefore } from "../../../src/model/access/access-layer.ts";
import { AccessRungs, AccessServer, VERDICT_ACCEPTED } from "../../../src/model/access/access-server.ts";
import { createRelease } from "../../../src/model/access/create-release.ts";
import { createOverloadControl } from "../../../src/model/overload/create-overload-control.ts";
import { Priorities } from "../../../src/model/overload/priorities.ts";

function server(name: string, rateRps = 0): AccessServer {
  return new AccessServer({
    name,
    workers: 1,
    queueMax: 100,
    speed: 1,
    createOverload: () => createOverloadControl({ kind: "none" }),
    priorities: new Priorities([0], 1),
    rungs: new AccessRungs(),
    release: createRelease({ rateRps, windows: [{ fromMs: 0, toMs: 10_000 }] }),
    stream: openStream("layer", name),
    windowMs: 1000,
  });
}

/** Two clusters of carrier 0, one with three times the servers of the other, and one of carrier 1; each server releases rateRps. */
function layer(shared = false, rateRps = 0) {
  const large = server("large", (shared ? 40 : 30) * rateRps);
  const small = server("small", 10 * rateRps);
  const other = server("other", 5 * rateRps);
  const cluster = (id: string, entry: number, servers: number, lane: AccessServer) => ({
    id,
    idc: id,
    entry,
    servers,
    lanes: [lane],
  });
  const made = new AccessLayer(
    [cluster("a", 0, 30, large), cluster("b", 0, 10, shared ? large : small), cluster("c", 1, 5, other)],
    2,
  );
  return { made, large, small, other };
}

const N = 20_000;
const stream = openStream("layer", "clients");
const share = (made: AccessLayer, server: AccessServer | undefined) =>
  Array.from({ length: N }, () => made.pick(0, stream.uniform())).filter((picked) => picked === server)
    .length / N;
/** Four standard errors of a share of one half at most. */
const NEAR = 4 * Math.sqrt(0.25 / N);

describe("a client", () => {
  test("connects only to its own carrier's clusters, in proportion to their servers", () => {
    const { made, large, small, other } = layer();
    expect(Math.abs(share(made, large) - 0.75)).toBeLessThan(NEAR);
    expect(Math.abs(share(made, small) - 0.25)).toBeLessThan(NEAR);
    expect(made.pick(1, stream.uniform())).toBe(other);
  });

  test("gets no answer from a lost cluster until its list of servers is updated", () => {
    const { made, large, small } = layer();
    made.setLost(0, true, 0);
    expect(Math.abs(share(made, undefined) - 0.75)).toBeLessThan(NEAR);
    made.setAvoided(0, true);
    expect(share(made, small)).toBe(1);
    made.setLost(0, false, 1000);
    expect(share(made, small)).toBe(1);
    made.setAvoided(0, false);
    expect(Math.abs(share(made, large) - 0.75)).toBeLessThan(NEAR);
  });

  test("gets no answer if all clusters of its carrier are lost, and other carriers are not affected", () => {
    const { made, other } = layer();
    for (const cluster of [0, 1]) {
      made.setLost(cluster, true, 0);
      made.setAvoided(cluster, true);
    }
    expect(made.pick(0, stream.uniform())).toBe(undefined);
    expect(made.pick(1, stream.uniform())).toBe(other);
  });
});

test("Clients without an answer are counted for each loss of a cluster.", () => {
  const { made } = layer();
  const meetNobody = (clients: number) => {
    for (let i = 0; i < clients; i++) made.pick(0, 0);
  };
  made.setLost(0, true, 1000);
  meetNobody(3);
  made.setLost(0, false, 2000);
  made.setLost(0, true, 5000);
  meetNobody(2);
  const [cluster] = made.snapshot.clusters as [ClusterSnapshot];
  expect([0, 1000, 1001, 5000, 5001].map((atMs) => missedBefore(cluster, atMs))).toEqual([0, 0, 3, 3, 5]);
});

test("A simulated server for several clusters has the capacity of the remaining clusters.", () => {
  const { made, large } = layer(true);
  const service = compileDistribution({ kind: "constant", value: 1 });
  made.setLost(0, true, 0);
  expect(large.serve(0, service)).toBe(VERDICT_ACCEPTED);
  expect(large.busyMs(10)).toBe(4);
  made.setLost(0, false, 10);
  large.serve(10, service);
  expect(large.busyMs(20)).toBe(5);
});

test("The time that a cluster was lost is the sum of all its losses.", () => {
  const { made } = layer();
  made.setLost(0, true, 1000);
  made.setLost(0, false, 3000);
  made.setLost(0, true, 5000);
  expect([2000, 6000].map((atMs) => made.goneUntil(0, atMs))[1]).toBe(3000);
  expect(made.goneUntil(1, 6000)).toBe(0);
});

test("The remaining clusters release a lost cluster's packets, even if one simulated server stands for both.", () => {
  const draws = Array.from({ length: 100 }, (_, i) => i / 100);
  for (const shared of [true, false]) {
    const { made } = layer(shared, 10);
    /** Packets released to clients that ask every millisecond. */
    const given = (fromMs: number, toMs: number) => {
      const met = new Set([0, 1].flatMap((entry) => draws.map((draw) => made.pick(entry, draw))));
      let count = 0;
      for (let ms = fromMs; ms < toMs; ms++) for (const lane of met) while (lane?.release.take(ms)) count++;
      return count;
    };
    expect(Math.abs(given(0, 1000) - 450)).toBeLessThanOrEqual(3);
    made.setLost(0, true, 1000);
    expect(Math.abs(given(1000, 2000) - 450)).toBeLessThanOrEqual(3);
    made.setLost(0, false, 2000);
    // The restored cluster has no backlog of packets.
    expect(Math.abs(given(2000, 3000) - 450)).toBeLessThanOrEqual(3);
  }
});

test("An unknown cluster throws an invariant error.", () => {
  expect(() => layer().made.setLost(7, true, 0)).toThrow(/access layer.*there is no cluster 7/);
});
