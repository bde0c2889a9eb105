import { expect, test } from "vitest";
import { failureLimits } from "../../../src/analysis/capacity/failure-limits.ts";
import type { SearchContext } from "../../../src/analysis/capacity/trying.ts";
import { shopTrials } from "./order/order-of.ts";

test.each([
  [2, { met: { load: 0.4 }, missed: { load: 1 } }],
  [3, { met: { load: 1 }, missed: null }],
])(
  "Today's load gets a verdict after a failure, although faults set a lower limit: %i servers",
  async (servers, limit) => {
    const trials = shopTrials([
      `services.web.servers=${servers}`,
      "faults=[{kind: grayService, service: web, slower: 5, at: 5s}]",
    ]);
    const searching = { trials, command: "hongbao capacity shop.yaml" } as SearchContext;
    expect(await failureLimits(searching, 0.4, 80)).toMatchObject([limit]);
  },
);

/** The loss of a leaves the least headroom, but c has the primary. */
const withReplica = (replica: string) =>
  ({
    trials: shopTrials([
      "regions=[{id: eu, campuses: [a, b, c], users: 100%}]",
      "traffic.page.background.0.rate=4/s",
      "services.web={servers: {a: 3, b: 2, c: 1}, cores: 1, threads: 20, health: {every: 1s}, does: [logic: 40ms, call: db/order]}",
      `databases={db: {primary: c, replicas: [${replica}], failover: 5s, ackTimeout: 1s, writes: {order: [wait: 5ms]}}}`,
    ]),
    command: "hongbao capacity shop.yaml",
  }) as SearchContext;

test("A load is met after the loss of a data centre only if each passes the gate, also one that only risks writes.", async () => {
  expect(await failureLimits(withReplica("{in: b}"), 1, 80)).toMatchObject([
    { id: "campus/c/down", met: null },
  ]);
});

test("A load is not met after the loss of a data centre if the runs do not suffice for the others.", async () => {
  const limitWith = async (runs: number) =>
    (await failureLimits(withReplica("{in: b, sync: true}"), 1, runs))[0];
  const whole = await limitWith(80);
  expect(whole).toMatchObject({ id: "campus/a/down", met: { load: 1 } });
  expect(await limitWith((whole?.runs ?? 0) - 1)).toMatchObject({ met: null, unknown: "too few runs" });
});
